// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.operations;

import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.abort;

import io.holdfast.chaos.cluster.SystemCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A missing history skips the test that needs a release. Other problems fail it. */
class ReleaseBuildIT {
    @TempDir
    private Path repository;

    @TempDir
    private Path cache;

    @Test
    void sourceArchive_skips() {
        assertThatThrownBy(() -> ReleaseBuild.of("abcdef0", repository, cache))
                .hasMessageStartingWith("Skipped")
                .hasMessageContaining("is not a git repository");
    }

    @Test
    void repositoryWithoutTheHistory_skips() throws IOException {
        commitBrokenProject();
        assertThatThrownBy(() -> ReleaseBuild.of("abcdef0", repository, cache))
                .hasMessageStartingWith("Skipped")
                .hasMessageContaining("git fetch --unshallow");
    }

    @Test
    void failedBuild_fails_andIsNotReused() throws IOException {
        String commit = commitBrokenProject();
        for (int attempt = 0; attempt < 2; attempt++) {
            assertThatThrownBy(() -> ReleaseBuild.of(commit, repository, cache))
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("Non-readable POM");
        }
    }

    private String commitBrokenProject() throws IOException {
        try {
            git("--version");
        } catch (IOException e) {
            abort("git does not run: " + e.getMessage());
        }
        Files.createFile(repository.resolve("pom.xml"));
        git("init");
        git("add pom.xml");
        git("-c user.name=test -c user.email=test@example.invalid -c commit.gpgSign=false commit -m broken");
        return git("rev-parse HEAD").strip();
    }

    private String git(String arguments) throws IOException {
        return SystemCommand.run(
                Stream.concat(Stream.of("git", "-C", repository.toString()), Stream.of(arguments.split(" ")))
                        .toArray(String[]::new));
    }
}
