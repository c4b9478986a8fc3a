// SPDX-License-Identifier: Apache-2.0
package io.holdfast.cli;

import io.holdfast.cli.common.ExitCode;
import io.holdfast.cli.node.StdinWatch;
import io.holdfast.client.HoldfastClient;
import io.holdfast.client.ObjectFactory;
import io.holdfast.client.object.SharedObject;
import io.holdfast.server.config.ConfigReader;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;

/** Process that the JVM records for the archive of the commands. It is also the load of {@link NodeTraining}. */
public final class CommandTraining {
    private static final int TRANSFER_ATTEMPTS = 3;
    private static final List<String> COMMANDS = List.of(
            "status",
            "set dict key value",
            "get dict key",
            "get dict",
            "inspect dict",
            "queue put queue item",
            "queue get queue",
            "objects",
            "snapshot n1");

    private CommandTraining() {}

    /** Runs the training. The arguments are the folder of the cluster, and the milliseconds of the load. */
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
            String address = ConfigReader.read(config, "n1").self().client().toString();
            try (HoldfastClient client = HoldfastClient.connect(address)) {
                createObjects(client);
                useObjects(client);
            }
            Duration third = Duration.ofMillis(Long.parseLong(arguments[1])).dividedBy(3);
            transfer("n1", config);
            TrainingLoad.run(address, third.multipliedBy(2));
            transfer(NodeTraining.GRPC_NODE, config);
            TrainingLoad.run(address, third);
            Files.delete(config);
            System.exit(ExitCode.OK);
        } catch (Exception e) {
            LoggerFactory.getLogger(CommandTraining.class).error("training failed", e);
            System.exit(ExitCode.FAILED);
        }
    }

    /** Makes a node the leader, which decides the transport of the load. A failure only costs profiles. */
    private static void transfer(String node, Path config) {
        for (int attempt = 0; attempt < TRANSFER_ATTEMPTS; attempt++) {
            if (Main.run("leader", "transfer", node, "--config=" + config) == ExitCode.OK) {
                return;
            }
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
}
