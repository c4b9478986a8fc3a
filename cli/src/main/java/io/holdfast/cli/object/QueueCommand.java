// SPDX-License-Identifier: Apache-2.0
package io.holdfast.cli.object;

import io.holdfast.cli.common.CommandGroup;
import io.holdfast.cli.common.ExitCode;
import io.holdfast.client.HoldfastClient;
import io.holdfast.client.inspect.ObjectInfo;
import io.holdfast.client.queue.Delivery;
import io.holdfast.client.queue.QueueInfo;
import io.holdfast.client.queue.SharedQueue;
import io.holdfast.server.remote.CommandFailedException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Uses a queue. */
@Command(
        name = "queue",
        description = "Puts, gets, shows and counts the items of a queue.",
        subcommands = {
            QueueCommand.Put.class,
            QueueCommand.Get.class,
            QueueCommand.Peek.class,
            QueueCommand.Size.class,
            QueueCommand.Cancel.class,
            QueueCommand.Redrive.class
        })
public final class QueueCommand extends CommandGroup {
    abstract static class QueueSubcommand extends ObjectSubcommand {
        /** Opens an existing queue with its own options. */
        final SharedQueue<Object> open(HoldfastClient client, ObjectInfo found) {
            if (!(found instanceof QueueInfo queue)) {
                throw wrongKind(found, "a queue");
            }
            return client.queue(name, Object.class, queue.options());
        }

        final SharedQueue<Object> openOrCreate(HoldfastClient client) {
            return find(client).map(found -> open(client, found)).orElseGet(() -> created("queue", client.queue(name)));
        }
    }

    @Command(name = "put", description = "Adds an item. Waits while the queue is full. Creates the queue if necessary.")
    static final class Put extends QueueSubcommand {
        /** Time for the client to send a delayed put, so that a timeout of zero does not withdraw it before. */
        private static final long LEAST_WAIT_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

        @Mixin
        private ValueOption values = new ValueOption();

        @Parameters(index = "1", paramLabel = "VALUE", description = "The item.")
        private String item = "";

        @Option(
                names = "--timeout",
                paramLabel = "DURATION",
                description = "Ends with 75 after this time, for example 30s. Default: no limit.")
        private Duration timeout = FOREVER;

        @Option(
                names = "--delay",
                paramLabel = "DURATION",
                description = "Adds the item after this time, for example 5m, and prints its ticket.")
        private @Nullable Duration delay;

        @Override
        int run(HoldfastClient client) throws InterruptedException {
            Object value = values.value(values.text(item));
            if (delay != null) {
                return putDelayed(openOrCreate(client).putDelayedAsync(value, delay));
            }
            return openOrCreate(client).offer(value, timeout)
                    ? print("", Map.of("name", name))
                    : timedOut("'" + name + "' is full");
        }

        private int putDelayed(CompletableFuture<Long> put) {
            CompletableFuture.delayedExecutor(
                            Math.max(LEAST_WAIT_NANOS, TimeUnit.NANOSECONDS.convert(timeout)), TimeUnit.NANOSECONDS)
                    .execute(() -> put.cancel(false)); // the cluster decides whether the item was put
            try {
                String ticket = put.join().toString();
                return print(ticket, Map.of("name", name, "ticket", ticket));
            } catch (CancellationException e) {
                return timedOut("'" + name + "' is full");
            } catch (CompletionException e) {
                throw e.getCause() instanceof RuntimeException cause ? cause : e;
            }
        }
    }

    @Command(
            name = "get",
            description = {
                "Removes and prints the first item. Waits while the queue is empty.",
                "An item that cannot be printed returns to the queue."
            })
    static final class Get extends QueueSubcommand {
        @Option(
                names = "--timeout",
                paramLabel = "DURATION",
                description = "Ends with 75 after this time, for example 0s. Default: no limit.")
        private Duration timeout = FOREVER;

        @Override
        int run(HoldfastClient client) throws InterruptedException {
            Delivery<Object> delivery = openOrCreate(client).receive(timeout);
            if (delivery == null) {
                return timedOut("'" + name + "' is empty");
            }
            printValue(delivery.value());
            delivery.ack();
            return ExitCode.OK;
        }
    }

    @Command(name = "peek", description = "Prints the first item without removing it. Ends with 75 if there is none.")
    static final class Peek extends QueueSubcommand {
        @Override
        int run(HoldfastClient client) {
            Object first = open(client, client.inspect(name)).peek();
            return first == null ? timedOut("'" + name + "' is empty") : printValue(first);
        }
    }

    @Command(name = "cancel", description = "Removes a delayed item. Ends with 1 if it is not delayed any more.")
    static final class Cancel extends QueueSubcommand {
        @Parameters(index = "1", paramLabel = "TICKET", description = "The output of put --delay.")
        private long ticket;

        @Override
        int run(HoldfastClient client) {
            if (!open(client, client.inspect(name)).cancelDelayed(ticket)) {
                throw new CommandFailedException("'" + name + "' has no delayed item with the ticket " + ticket);
            }
            return print("", Map.of("name", name));
        }
    }

    @Command(
            name = "redrive",
            description = "Moves the dead letters of a queue back to it, until it is full. Prints their number.")
    static final class Redrive extends QueueSubcommand {
        @Option(names = "--max", paramLabel = "N", description = "Moves at most this many items. Default: all.")
        private long max = Long.MAX_VALUE;

        @Override
        int run(HoldfastClient client) {
            if (max < 1) {
                throw usage("--max is " + max + "; use at least 1");
            }
            SharedQueue<Object> queue = open(client, client.inspect(name));
            if (queue.options().deadLetter() == 0) {
                throw new CommandFailedException(
                        "'" + name + "' has no dead-letter queue; name the queue that the dead letters came from");
            }
            long moved = queue.redrive(max);
            if (moved < max
                    && queue.options().maxsize() > 0
                    && queue.inspect().size() >= queue.options().maxsize()) {
                warn("'" + name + "' is full, so dead letters may be left");
            }
            return print(Long.toString(moved), Map.<String, Object>of("name", name, "moved", moved));
        }
    }

    @Command(name = "size", description = "Prints the number of items.")
    static final class Size extends QueueSubcommand {
        @Override
        int run(HoldfastClient client) {
            return printValue(open(client, client.inspect(name)).sizeAsLong());
        }
    }
}
