// SPDX-License-Identifier: Apache-2.0
package io.holdfast.cli.security;

import io.holdfast.cli.common.ClusterSubcommand;
import io.holdfast.cli.common.StandardStreams;
import io.holdfast.protocol.text.TextInput;
import io.holdfast.protocol.v1.AccessChange;
import io.holdfast.protocol.v1.AccessChanged;
import io.holdfast.protocol.v1.AccessRules;
import io.holdfast.protocol.v1.GetAccessRequest;
import java.io.Console;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Command that reads or changes the access rules. */
abstract class AccessSubcommand extends ClusterSubcommand {
    /** Time for a change. A revocation examines all waits. */
    static final Duration CHANGE_PATIENCE = Duration.ofMinutes(1);

    final AccessRules rules() {
        return callLeader(PATIENCE, admin -> admin.getAccess(GetAccessRequest.getDefaultInstance()));
    }

    final AccessChanged change(AccessChange.Builder change) {
        return callLeader(CHANGE_PATIENCE, admin -> admin.changeAccess(change.build()));
    }

    /** Makes a change, and prints the text. */
    final int change(AccessChange.Builder change, String done) {
        return print(done, change(change));
    }

    /** Reads a new password: twice from the terminal, or else the first line of standard input. */
    final String newPassword() {
        Optional<Console> terminal =
                Optional.ofNullable(System.console()).filter(console -> StandardStreams.isInputTerminal());
        String password = terminal.isPresent() ? typed(terminal.get(), "New password: ") : piped();
        if (password.isEmpty()) {
            throw usage("the new password is empty; type it, or write it to standard input");
        }
        if (terminal.isPresent() && !password.equals(typed(terminal.get(), "The same again: "))) {
            throw usage("the two passwords differ");
        }
        return password;
    }

    private String piped() {
        try {
            return TextInput.firstLine(System.in);
        } catch (IOException e) {
            throw usage("the password on standard input " + TextInput.problem(e));
        }
    }

    private static String typed(Console terminal, String prompt) {
        return new String(Objects.requireNonNullElse(terminal.readPassword("%s", prompt), new char[0]));
    }

    static String listed(List<String> names) {
        return names.isEmpty() ? "-" : String.join(", ", names);
    }
}
