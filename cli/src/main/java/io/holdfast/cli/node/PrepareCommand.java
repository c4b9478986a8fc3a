// SPDX-License-Identifier: Apache-2.0
package io.holdfast.cli.node;

import io.holdfast.cli.common.Subcommand;
import io.holdfast.server.remote.CommandFailedException;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Creates the {@link ClassArchive} of an installation. */
@Command(
        name = "prepare",
        description = {
            "Archives classes and profiles beside the jars, so that nodes and commands start faster, and nodes reach"
                    + " their full speed sooner.",
            "Run it after each upgrade of Holdfast or Java. `holdfast up` does so itself, with a training of 4s."
        })
public final class PrepareCommand extends Subcommand {
    /** Upper bound. It must stay below the patience of {@code NodeTraining}, which waits for the whole load. */
    private static final Duration LONGEST_TRAINING = Duration.ofMinutes(5);

    /** Upper bound on the time of another build: the longest training, and the patience for each of its steps. */
    private static final Duration OTHER_BUILD = LONGEST_TRAINING.plusMinutes(5);

    @Option(
            names = "--training",
            paramLabel = "DURATION",
            description = "Time for which a temporary cluster serves calls, at most 5m. Default: 1m.")
    private Duration training = ClassArchive.FULL_TRAINING;

    @Override
    public Integer call() {
        if (training.compareTo(LONGEST_TRAINING) > 0) {
            throw usage("--training is longer than 5m; write a shorter duration");
        }
        ClassArchive archive = ClassArchive.of(NodeLaunch.classPath())
                .orElseThrow(() -> new CommandFailedException("the classes are not in jars; use bin/holdfast"));
        if (!archive.isWritable()) {
            throw new CommandFailedException(
                    "you may not write to " + archive.file().getParent()
                            + "; run the command as the owner of that folder. Nodes also run without archives");
        }
        try (StartLock lock = archive.lock(OTHER_BUILD, () -> warn("waiting for the training of another process"))) {
            if (lock == null) {
                throw new CommandFailedException("another training has not ended in " + OTHER_BUILD.toMinutes()
                        + " minutes; end its process, and run the command again");
            }
            warn("training on a temporary cluster; this takes about " + ClassArchive.secondsOfBuild(training) + " s");
            archive.create(training);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CommandFailedException("the training was interrupted; run the command again", e);
        } catch (IOException e) {
            throw new CommandFailedException(
                    archive.file() + " cannot be created (" + e
                            + "); check that you may write to its folder, and that the temporary folder has room."
                            + " Nodes also run without it",
                    e);
        }
        return print(
                "Wrote " + archive.file() + " and " + archive.ofCommands() + ".",
                Map.of("archive", archive.file().toString()));
    }
}
