// SPDX-License-Identifier: Apache-2.0
package io.holdfast.cli.object;

import io.holdfast.cli.common.UnitFormat;
import io.holdfast.client.HoldfastClient;
import io.holdfast.server.remote.CommandFailedException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Shows, sets or removes the time to live of a name. */
@Command(
        name = "ttl",
        description = "Prints the time after which a container is deleted. With a DURATION, sets or renews it.")
public final class TtlCommand extends ObjectSubcommand {
    @Parameters(
            index = "1",
            paramLabel = "DURATION",
            arity = "0..1",
            description = "The time to live from now, for example 30m.")
    private @Nullable Duration ttl;

    @Option(names = "--remove", description = "Removes the time to live, so that the object stays.")
    private boolean removes;

    @Override
    int run(HoldfastClient client) {
        if (ttl != null && removes) {
            throw usage("use either a DURATION or --remove");
        }
        if (ttl == null && !removes) {
            return show(client.ttl(name));
        }
        if (!(ttl == null ? client.removeTtl(name) : client.setTtl(name, ttl))) {
            throw new CommandFailedException("No object has the name '" + name + "'.");
        }
        return show(ttl);
    }

    private int show(@Nullable Duration left) {
        return left == null
                ? print("none", Map.of("name", name))
                : print(
                        UnitFormat.seconds(TimeUnit.NANOSECONDS.convert(left)),
                        Map.<String, Object>of("name", name, "ttl_millis", left.toMillis()));
    }
}
