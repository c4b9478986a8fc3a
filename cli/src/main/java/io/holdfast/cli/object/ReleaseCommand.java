// SPDX-License-Identifier: Apache-2.0
package io.holdfast.cli.object;

import io.holdfast.client.HoldfastClient;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Releases the lock of another client. */
@Command(
        name = "release",
        description = {
            "Takes a lock away from its holder.",
            "The holder is not notified, and may continue to work. Only fencing tokens protect against that."
        })
public final class ReleaseCommand extends ObjectSubcommand {
    @Option(names = "--force", description = "Accepts this risk. Without it, nothing is changed.")
    private boolean forced;

    @Override
    int run(HoldfastClient client) {
        if (!forced) {
            throw usage("the holder may still rely on '" + name + "'; add --force to release it nevertheless");
        }
        boolean released = mutex(client, client.inspect(name)).forceRelease();
        return print("'" + name + (released ? "' was released" : "' was free"), Map.of("released", released));
    }
}
