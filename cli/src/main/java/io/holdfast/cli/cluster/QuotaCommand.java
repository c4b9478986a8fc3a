// SPDX-License-Identifier: Apache-2.0
package io.holdfast.cli.cluster;

import io.holdfast.cli.common.ClusterSubcommand;
import io.holdfast.cli.common.CommandGroup;
import io.holdfast.protocol.text.Printable;
import io.holdfast.protocol.v1.PrefixQuota;
import io.holdfast.protocol.v1.QuotaChange;
import io.holdfast.server.config.UnitParser;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Sets and removes the quotas of prefixes. */
@Command(
        name = "quota",
        description = "Sets or removes the quota of a name prefix. 'usage' shows the quotas.",
        subcommands = {QuotaCommand.Setting.class, QuotaCommand.Removal.class})
public final class QuotaCommand extends CommandGroup {
    /** Command that changes the quota of one prefix. */
    abstract static class Change extends ClusterSubcommand {
        @Parameters(paramLabel = "PREFIX", description = "The prefix of names, such as 'billing/'; '' for all names.")
        String prefix = "";

        final int change(QuotaChange.Builder change, String done) {
            return print(
                    "quota of '" + Printable.line(prefix) + "' " + done,
                    callLeader(PATIENCE, admin -> admin.changeQuota(change.build())));
        }
    }

    @Command(
            name = "set",
            description = {
                "Limits what the objects with a prefix may store. It replaces both limits of an existing quota.",
                "Without a limit, the prefix only appears in 'usage' and in the metrics."
            })
    static final class Setting extends Change {
        @Option(names = "--bytes", paramLabel = "SIZE", description = "For example 500MiB or 10GiB. Default: no limit.")
        private @Nullable String bytes;

        @Option(names = "--objects", paramLabel = "NUMBER", description = "The number of objects. Default: no limit.")
        private @Nullable Long objects;

        @Override
        public Integer call() {
            PrefixQuota.Builder quota = PrefixQuota.newBuilder().setPrefix(prefix);
            if (bytes != null) {
                quota.setBytes(UnitParser.size(bytes)
                        .orElseThrow(() -> usage("--bytes is '" + bytes + "', which " + UnitParser.NO_SIZE)));
            }
            if (objects != null) {
                if (objects < 0) {
                    throw usage("--objects is " + objects + "; it must be at least 0");
                }
                quota.setObjects(objects);
            }
            return change(QuotaChange.newBuilder().setSet(quota), "set");
        }
    }

    @Command(name = "remove", description = "Removes the quota of a prefix.")
    static final class Removal extends Change {
        @Override
        public Integer call() {
            return change(QuotaChange.newBuilder().setRemove(prefix), "removed");
        }
    }
}
