// SPDX-License-Identifier: Apache-2.0
package io.holdfast.cli;

import io.holdfast.cli.common.ExitCode;
import io.holdfast.cli.node.StdinWatch;
import io.holdfast.client.HoldfastClient;
import io.holdfast.client.ObjectFactory;
import io.holdfast.client.dict.SharedDict;
import io.holdfast.client.lock.SharedLock;
import io.holdfast.client.lock.SharedLockTable;
import io.holdfast.client.object.SharedObject;
import io.holdfast.client.queue.SharedQueue;
import io.holdfast.server.config.ConfigReader;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;

/** Process that the JVM records for the archive of the commands. It is also the load of {@link NodeTraining}. */
public final class CommandTraining {
    private static final int CALLERS = 4;
    private static final List<String> COMMANDS = List.of(
            "status",
            "set dict key value",
            "get dict key",
            "get dict",
            "inspect dict",
            "queue put queue item",
            "queue get queue",
            "objects",
            "leader transfer n1",
            "snapshot n1");

    private CommandTraining() {}

    /** Runs the training. The arguments are the folder of the cluster, and the seconds of the load. */
    public static void main(String[] arguments) {
        StdinWatch.haltAtEnd();
        try {
            Path config = NodeTraining.offered(Path.of(arguments[0]));
            Main.run("get", "--version"); // while the cluster starts
            NodeTraining.await(() -> Files.exists(config));
            // On a busy machine, a command may time out. It has still loaded most of its classes.
            COMMANDS.forEach(
                    command -> Main.run(Stream.concat(Stream.of(command.split(" ")), Stream.of("--config=" + config))
                            .toArray(String[]::new)));
            Path dump = config.resolveSibling("dump.jsonl");
            Files.writeString(dump, "{\"object\":\"dict\",\"parameters\":{\"dict\":{}}}\n{\"key\":1,\"value\":1}");
            Main.run("load", "--merge", dump.toString(), "--config=" + config);
            try (HoldfastClient client = HoldfastClient.connect(
                    ConfigReader.read(config, "n1").self().client().toString())) {
                createObjects(client);
                useObjects(client);
                load(client, Duration.ofSeconds(Long.parseLong(arguments[1])));
            }
            Files.delete(config);
            System.exit(ExitCode.OK);
        } catch (Exception e) {
            LoggerFactory.getLogger(CommandTraining.class).error("training failed", e);
            System.exit(ExitCode.FAILED);
        }
    }

    /** Creates and inspects an object of each kind that needs no other parameters than numbers. */
    private static void createObjects(HoldfastClient client) throws ReflectiveOperationException {
        for (Method method : ObjectFactory.class.getMethods()) {
            if (method.getName().startsWith("new")
                    && Stream.of(method.getParameterTypes()).allMatch(type -> type == int.class)) {
                Object[] ones =
                        Collections.nCopies(method.getParameterCount(), 1).toArray();
                ((SharedObject) method.invoke(client, ones)).inspect();
            }
        }
    }

    private static void useObjects(HoldfastClient client) throws Exception {
        client.newRLock().acquire().close();
        client.newSemaphore(1).acquire();
        client.newBarrier(1).await();
        var _ = client.newEvent().await(Duration.ofMillis(1));
        client.dict("dict").put("key", client.newNamespace());
        client.newList().add(client.dict("dict").get("key"));
    }

    /** Repeats the most common calls, so that the JVM of the nodes collects their profiles. */
    private static void load(HoldfastClient client, Duration time) throws Exception {
        SharedLock lock = client.lock("lock");
        SharedLockTable locks = client.locks("locks");
        SharedDict<String, Object> dict = client.dict("dict");
        SharedQueue<Object> queue = client.queue("queue");
        long end = System.nanoTime() + time.toNanos();
        Callable<Integer> caller = () -> {
            int rounds = 0;
            do {
                String key = "key" + rounds++;
                lock.acquire().close();
                locks.get(key).acquire().close();
                dict.put(key, key);
                queue.put(String.valueOf(dict.get(key)));
                queue.take();
            } while (System.nanoTime() - end < 0);
            return rounds;
        };
        for (Future<Integer> done :
                Executors.newFixedThreadPool(CALLERS).invokeAll(Collections.nCopies(CALLERS, caller))) {
            System.out.println("caller ended rounds=" + done.get());
        }
    }
}
