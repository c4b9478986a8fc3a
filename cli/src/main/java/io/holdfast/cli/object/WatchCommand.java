// SPDX-License-Identifier: Apache-2.0
package io.holdfast.cli.object;

import io.holdfast.cli.common.ExitCode;
import io.holdfast.client.Codecs;
import io.holdfast.client.HoldfastClient;
import io.holdfast.client.inspect.ObjectInfo;
import io.holdfast.client.inspect.ObjectKind;
import io.holdfast.client.queue.QueueInfo;
import io.holdfast.client.queue.SharedQueue;
import io.holdfast.client.watch.Change;
import io.holdfast.client.watch.ChangeBatch;
import io.holdfast.client.watch.Changes;
import io.holdfast.client.watch.Watch;
import io.holdfast.client.watch.WatchPosition;
import io.holdfast.protocol.v1.Reference;
import io.holdfast.protocol.v1.Value;
import io.holdfast.server.remote.CommandFailedException;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.time.Duration;
import java.util.Iterator;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Waits for an object that notifies its waiters, or prints changes. */
@Command(
        name = "watch",
        description = {
            "Waits until an event is set, a latch opens, or all items of a queue are finished.",
            "A new name becomes an event.",
            "With --changes, --prefix, --names, --after, --after-position, --positions or --count, prints each change of any object as a line."
        })
public final class WatchCommand extends LongLivedSubcommand {
    private static final String NEEDED = "an event, a latch or a queue; --changes prints the changes of any object";

    @Option(
            names = "--timeout",
            paramLabel = "DURATION",
            description = "Ends with 75 after this time, for example 30s. Default: no limit.")
    private Duration timeout = FOREVER;

    @Option(names = "--changes", description = "Prints the changes of NAME until the command is stopped.")
    private boolean printsChanges;

    @Option(names = "--names", description = "Prints the changes of all names that begin with NAME.")
    private boolean isNamePrefix;

    @Option(
            names = "--prefix",
            paramLabel = "TEXT",
            description = "Prints the changes of the keys of a dict that begin with this text.")
    private @Nullable String keyPrefix;

    @Option(
            names = "--after",
            paramLabel = "REVISION",
            description = "Prints the changes after this revision. Default: from now on.")
    private @Nullable Long after;

    @Option(
            names = "--after-position",
            paramLabel = "POSITION",
            description = "Prints the changes after this REVISION@CLUSTER, and fails in another cluster.")
    private @Nullable String afterPosition;

    @Option(
            names = "--positions",
            description =
                    "Begins each line of text with a position instead of a revision. Store that for --after-position.")
    private boolean printsPositions;

    @Option(
            names = "--count",
            paramLabel = "N",
            description = "Ends after the batch that has the N-th change. Default: no limit.")
    private @Nullable Long count;

    private UnaryOperator<Changes<?, ?>> start = UnaryOperator.identity();

    @Override
    public Integer call() throws InterruptedException {
        if (isNamePrefix && keyPrefix != null) {
            throw usage("--prefix selects keys of one dict, and --names selects objects; use one of them");
        }
        if ((count != null && count < 1) || (after != null && after < 0)) {
            throw usage("--count must be positive, and --after must not be negative");
        }
        start = parseStart();
        return super.call();
    }

    @Override
    Duration timeout() {
        return timeout;
    }

    @Override
    int run(HoldfastClient client) throws InterruptedException {
        Resumption resumption = resumption(client);
        if (printsChanges
                || printsPositions
                || isNamePrefix
                || keyPrefix != null
                || after != null
                || afterPosition != null
                || count != null) {
            try (Watch<?, ?> watch =
                    resumption.start(() -> start.apply(changes(client)).watch())) {
                return watch == null
                        ? timedOut("the watch of '" + name + "' has not begun in time")
                        : printChanges(watch);
            } catch (UnsupportedOperationException e) {
                throw new CommandFailedException(String.valueOf(e.getMessage()), e);
            }
        }
        return resumption.await(() -> open(client)) != null
                ? print("", Map.of("name", name))
                : timedOut("the wait for '" + name + "' has timed out");
    }

    private Resumption.Wait<ObjectInfo> open(HoldfastClient client) {
        ObjectInfo found = find(client)
                .orElseGet(() -> created("event", client.event(name)).inspect());
        if (found instanceof QueueInfo info) {
            SharedQueue<Object> queue = client.queue(name, Object.class, info.options());
            return time -> queue.join(time) ? found : null;
        }
        if (found.object().kind() == ObjectKind.CONDITION) {
            throw wrongKind(found, NEEDED); // its wait needs the lock
        }
        return time -> await(client, found, time) ? found : null;
    }

    private UnaryOperator<Changes<?, ?>> parseStart() {
        if (afterPosition == null) {
            return changes -> after == null ? changes : changes.after(after);
        }
        if (after != null) {
            throw usage("--after and --after-position both select the start; use one of them");
        }
        try {
            WatchPosition position = WatchPosition.parse(afterPosition);
            return changes -> changes.after(position);
        } catch (IllegalArgumentException e) {
            throw usage("--after-position: " + e.getMessage());
        }
    }

    private String progress(Watch<?, ?> watch) {
        return printsPositions ? "position " + watch.position() : "revision " + watch.revision();
    }

    private Changes<?, ?> changes(HoldfastClient client) {
        if (keyPrefix == null) {
            return isNamePrefix ? client.changesUnder(name) : client.changes(name);
        }
        ObjectInfo found = client.inspect(name);
        if (found.object().kind() != ObjectKind.DICT) {
            throw wrongKind(found, "a dict for --prefix");
        }
        return dict(client).changes(keyPrefix);
    }

    private int printChanges(Watch<?, ?> watch) throws InterruptedException {
        warn("watching after " + progress(watch));
        String cluster = watch.position().clusterId();
        long begun = System.nanoTime();
        for (long printed = 0; count == null || printed < count; ) {
            Duration left = timeout.minusNanos(System.nanoTime() - begun);
            ChangeBatch<?, ?> batch = left.isNegative() ? null : watch.poll(left);
            if (batch == null) {
                return timedOut("the watch of '" + name + "' has timed out at " + progress(watch));
            }
            for (Iterator<? extends Change<?, ?>> changes = batch.iterator(); changes.hasNext(); printed++) {
                ChangeLine line = new ChangeLine(changes.next(), changes.hasNext(), cluster);
                print(line.text(printsPositions), line.data());
            }
        }
        return ExitCode.OK;
    }

    /** Waits for an object of any kind that has the method {@code boolean await(Duration)}. */
    private boolean await(HoldfastClient client, ObjectInfo found, Duration time) throws InterruptedException {
        Value reference = Value.newBuilder()
                .setReference(Reference.newBuilder().setObject(found.object().id()))
                .build();
        Object object = client.codec().objects().decode(Codecs.parse(reference.toByteArray()));
        try {
            MethodType type = MethodType.methodType(boolean.class, Duration.class);
            return (boolean)
                    MethodHandles.publicLookup().bind(object, "await", type).invoke(time);
        } catch (NoSuchMethodException e) {
            throw wrongKind(found, NEEDED);
        } catch (InterruptedException | RuntimeException | Error e) {
            throw e;
        } catch (Throwable e) {
            throw new IllegalStateException("cannot wait for '" + name + "'", e);
        }
    }
}
