// SPDX-License-Identifier: Apache-2.0
package io.holdfast.cli.security;

import io.holdfast.cli.common.CommandGroup;
import io.holdfast.cli.common.TextTable;
import io.holdfast.protocol.v1.AccessChange;
import io.holdfast.protocol.v1.AccessChanged;
import io.holdfast.protocol.v1.NewToken;
import io.holdfast.protocol.v1.Token;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Lists, adds and revokes tokens. */
@Command(
        name = "token",
        description = "Lists, adds or revokes tokens. A token stands for its user until it expires.",
        subcommands = {TokenCommand.Listing.class, TokenCommand.Add.class, TokenCommand.Revoke.class})
public final class TokenCommand extends CommandGroup {
    @Command(name = "list", description = "Shows the id, the user and the expiry of each token.")
    static final class Listing extends AccessSubcommand {
        @Override
        public Integer call() {
            List<Token> tokens = rules().getTokensList();
            TextTable table = new TextTable("ID", "USER", "EXPIRES", "DESCRIPTION");
            tokens.forEach(token -> table.row(
                    token.getId(),
                    token.getUser(),
                    Instant.ofEpochMilli(token.getExpiresMillis()).truncatedTo(ChronoUnit.SECONDS),
                    token.getDescription()));
            return print(table, tokens);
        }
    }

    @Command(
            name = "add",
            description = "Prints a new token. The cluster stores only its hash, and cannot show it again.")
    static final class Add extends AccessSubcommand {
        @Parameters(paramLabel = "USER", description = "The name of the user.")
        private String user = "";

        @Option(names = "--ttl", paramLabel = "DURATION", description = "The time until it expires. Default: 720h.")
        private Duration ttl = Duration.ofDays(30);

        @Option(names = "--description", paramLabel = "TEXT", description = "A note for 'token list'.")
        private String description = "";

        @Override
        public Integer call() {
            AccessChanged added = change(AccessChange.newBuilder()
                    .setAddToken(NewToken.newBuilder()
                            .setUser(user)
                            .setTtlMillis(ttl.toMillis())
                            .setDescription(description)));
            return print(added.getToken(), Map.of("id", Long.toString(added.getRevision()), "token", added.getToken()));
        }
    }

    @Command(name = "revoke", description = "Revokes a token, and ends the connections that use it.")
    static final class Revoke extends AccessSubcommand {
        @Parameters(paramLabel = "ID", description = "The id of the token.")
        private long id;

        @Override
        public Integer call() {
            return change(AccessChange.newBuilder().setRevokeToken(id), "token " + id + " revoked");
        }
    }
}
