// SPDX-License-Identifier: Apache-2.0
package io.holdfast.cli.object;

import io.holdfast.client.HoldfastClient;
import io.holdfast.client.inspect.ObjectInfo;
import io.holdfast.client.latch.LatchInfo;
import io.holdfast.client.queue.QueueInfo;
import java.time.Duration;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Waits for an object that notifies its waiters. */
@Command(
        name = "watch",
        description = {
            "Waits until an event is set, a latch opens, or all items of a queue are finished.",
            "A new name becomes an event. The cluster sends no notifications for changes of shared data."
        })
public final class WatchCommand extends ObjectSubcommand {
    @Option(
            names = "--timeout",
            paramLabel = "DURATION",
            description = "Ends with 75 after this time, for example 30s. Default: no limit.")
    private Duration timeout = FOREVER;

    @Override
    int run(HoldfastClient client) throws InterruptedException {
        ObjectInfo found = find(client).orElseGet(() -> client.event(name).inspect());
        boolean happened = switch (found.object().kind()) {
            case EVENT -> client.event(name).await(timeout);
            case LATCH -> client.latch(name, ((LatchInfo) found).initialCount()).await(timeout);
            case QUEUE ->
                client.queue(name, Object.class, ((QueueInfo) found).options()).join(timeout);
            default -> throw wrongKind(found, "an event, a latch or a queue");
        };
        return happened ? print("", Map.of("name", name)) : timedOut("the wait for '" + name + "' has timed out");
    }
}
