// SPDX-License-Identifier: Apache-2.0
package io.holdfast.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HoldfastNodeBuilderTest {
    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource({
        "sessions.tll, 5s, sessions.tll: unknown key",
        "sessions.ttl, soon, sessions.ttl: 'soon'",
        "sessions, 5s, sessions: must be a group",
        "cluster.name, a, cluster: must be a single value",
        "nodes.n1.client, 127.0.0.1:99999, nodes.n1.client",
        "nodes.n2.client, 127.0.0.1:1, nodes.n2: the key 'raft' is missing",
        "'', a, unknown key"
    })
    void wrongSetting_isNamed_andNothingIsWritten(String key, String value, String message) {
        assertThatThrownBy(HoldfastNode.builder().single(folder).set(key, value)::start)
                .isInstanceOf(HoldfastNodeException.class)
                .hasMessageContaining(message);
        assertThat(folder).isEmptyDirectory();
    }

    @Test
    void wrongSource_isNamed() {
        assertThatThrownBy(HoldfastNode.builder()::start).hasMessageContaining("exactly one");
        assertThatThrownBy(() -> HoldfastNode.builder().single(folder).member("a", folder))
                .hasMessageContaining("exactly one");
        assertThatThrownBy(HoldfastNode.builder().config(folder.resolve("no.yaml"), "n1")::start)
                .hasMessageContaining("no.yaml");
        assertThatThrownBy(HoldfastNode.builder()
                        .member("b", folder)
                        .peer("a", "127.0.0.1:1", "127.0.0.1:2", "127.0.0.1:3")::start)
                .hasMessageContaining("there is no node 'b'");
        assertThatThrownBy(() -> HoldfastNode.builder().memory(512)).hasMessageContaining("memory is 512 bytes");
    }

    /** {@code dist/check} runs it. */
    @Test
    void readme_hasAProgramThatCompiles() throws IOException {
        String program = Files.readString(Path.of("../../README.md")).replaceFirst("(?s).*?```java(.*?)```.*", "$1");
        Path source = Files.writeString(folder.resolve("Hello.java"), program);
        ByteArrayOutputStream errors = new ByteArrayOutputStream();

        int status = ToolProvider.getSystemJavaCompiler()
                .run(null, null, errors, "-proc:none", "-cp", System.getProperty("java.class.path"), source.toString());

        assertThat(status).as(errors.toString(StandardCharsets.UTF_8)).isZero();
    }
}
