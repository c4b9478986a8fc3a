// SPDX-License-Identifier: Apache-2.0
package io.holdfast.cli.object;

import io.holdfast.client.HoldfastClient;
import io.holdfast.client.election.ElectionInfo;
import io.holdfast.client.inspect.ObjectInfo;
import io.holdfast.protocol.text.Printable;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Releases the lock of another client. */
@Command(
        name = "release",
        description = {
            "Takes a lock away from its holder, or deposes the leader of an election.",
            "The holder of a lock is not notified, and may continue to work. Only fencing tokens protect against that."
        })
public final class ReleaseCommand extends ObjectSubcommand {
    @Option(names = "--force", description = "Accepts this risk. Without it, nothing is changed.")
    private boolean forced;

    @Option(names = "--lock-key", paramLabel = "KEY", description = "Releases this key of the lock table NAME.")
    private @Nullable String key;

    @Override
    int run(HoldfastClient client) {
        if (!forced) {
            throw usage("the holder may still rely on '" + name + "'; add --force to release it nevertheless");
        }
        ObjectInfo found = client.inspect(name);
        if (key == null && found instanceof ElectionInfo) {
            boolean deposed = election(client, found).depose();
            return print(
                    "'" + Printable.line(name) + (deposed ? "' has lost its leader" : "' had no leader"),
                    Map.of("released", deposed));
        }
        boolean released = (key == null ? mutex(client, found) : mutex(client, found, key)).forceRelease();
        String label = key == null ? name : name + "[" + key + "]";
        return print(
                "'" + Printable.line(label) + (released ? "' was released" : "' was free"),
                Map.of("released", released));
    }
}
