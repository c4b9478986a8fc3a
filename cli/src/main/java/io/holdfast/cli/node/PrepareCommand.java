// SPDX-License-Identifier: Apache-2.0
package io.holdfast.cli.node;

import io.holdfast.cli.common.Subcommand;
import io.holdfast.server.remote.CommandFailedException;
import java.io.IOException;
import java.util.Map;
import picocli.CommandLine.Command;

/** Creates the {@link ClassArchive} of an installation. */
@Command(
        name = "prepare",
        description = {
            "Archives classes beside the jars, so that nodes and commands start faster.",
            "Run it after each upgrade of Holdfast or Java. `holdfast up` does so itself."
        })
public final class PrepareCommand extends Subcommand {
    @Override
    public Integer call() throws InterruptedException {
        ClassArchive archive = ClassArchive.of(NodeLaunch.classPath())
                .orElseThrow(() -> new CommandFailedException("the classes are not in jars; use bin/holdfast"));
        try {
            archive.create();
        } catch (IOException e) {
            throw new CommandFailedException(
                    archive.file() + " cannot be created (" + e
                            + "); check that you may write to its folder. Nodes also run without it",
                    e);
        }
        return print(
                "Wrote " + archive.file() + " and " + archive.ofCommands() + ".",
                Map.of("archive", archive.file().toString()));
    }
}
