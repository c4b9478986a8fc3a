// SPDX-License-Identifier: Apache-2.0
package io.holdfast.cli;

import io.holdfast.cli.common.Subcommand;
import picocli.AutoComplete;
import picocli.CommandLine.Command;

/** Prints the script for shell completion. */
@Command(
        name = "completion",
        description = "Prints the completion script for bash and zsh: source <(holdfast completion)")
final class CompletionCommand extends Subcommand {
    @Override
    public Integer call() {
        String script = AutoComplete.bash("holdfast", spec.root().commandLine());
        return print(script, script);
    }
}
