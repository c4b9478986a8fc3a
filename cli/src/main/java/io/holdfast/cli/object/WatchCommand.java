// SPDX-License-Identifier: Apache-2.0
package io.holdfast.cli.object;

import io.holdfast.client.Codecs;
import io.holdfast.client.HoldfastClient;
import io.holdfast.client.inspect.ObjectInfo;
import io.holdfast.client.queue.QueueInfo;
import io.holdfast.protocol.v1.Reference;
import io.holdfast.protocol.v1.Value;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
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
    private static final String NEEDED = "an event, a latch or a queue";

    @Option(
            names = "--timeout",
            paramLabel = "DURATION",
            description = "Ends with 75 after this time, for example 30s. Default: no limit.")
    private Duration timeout = FOREVER;

    @Override
    int run(HoldfastClient client) throws InterruptedException {
        ObjectInfo found = find(client).orElseGet(() -> client.event(name).inspect());
        boolean happened = switch (found.object().kind()) {
            case QUEUE ->
                client.queue(name, Object.class, ((QueueInfo) found).options()).join(timeout);
            case CONDITION -> throw wrongKind(found, NEEDED); // its wait needs the lock
            default -> await(client, found);
        };
        return happened ? print("", Map.of("name", name)) : timedOut("the wait for '" + name + "' has timed out");
    }

    /** Waits for an object of any kind that has the method {@code boolean await(Duration)}. */
    private boolean await(HoldfastClient client, ObjectInfo found) throws InterruptedException {
        Value reference = Value.newBuilder()
                .setReference(Reference.newBuilder().setObject(found.object().id()))
                .build();
        Object object = client.codec().objects().decode(Codecs.parse(reference.toByteArray()));
        try {
            MethodType type = MethodType.methodType(boolean.class, Duration.class);
            return (boolean)
                    MethodHandles.publicLookup().bind(object, "await", type).invoke(timeout);
        } catch (NoSuchMethodException e) {
            throw wrongKind(found, NEEDED);
        } catch (InterruptedException | RuntimeException | Error e) {
            throw e;
        } catch (Throwable e) {
            throw new IllegalStateException("cannot wait for '" + name + "'", e);
        }
    }
}
