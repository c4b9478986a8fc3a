// SPDX-License-Identifier: Apache-2.0
package io.holdfast.cli.node;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.holdfast.cli.common.ExitCode;
import io.holdfast.client.HoldfastClient;
import io.holdfast.client.ObjectFactory;
import io.holdfast.client.object.SharedObject;
import io.holdfast.protocol.v1.ClientFrame;
import io.holdfast.protocol.v1.ServerFrame;
import io.holdfast.server.config.ConfigReader;
import io.holdfast.server.config.FreePorts;
import io.holdfast.server.node.Node;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;
import picocli.CommandLine;

/** Loads the classes for a {@link ClassArchive}: runs a temporary cluster on loopback, and changes its leader. */
public final class ArchiveTraining {
    private static final List<String> NAMES = List.of("n1", "n2", "n3");

    private ArchiveTraining() {}

    /** Runs the training in the folder that the argument names. Ends the process while the nodes still run. */
    public static void main(String[] arguments) {
        StdinWatch.haltAtEnd();
        try {
            train(configure(Path.of(arguments[0])));
            System.exit(ExitCode.OK);
        } catch (Exception e) {
            LoggerFactory.getLogger(ArchiveTraining.class).error("training failed", e);
            System.exit(ExitCode.FAILED);
        }
    }

    private static Path configure(Path folder) throws IOException {
        StringBuilder yaml = new StringBuilder("cluster: training\nnodes:\n");
        for (String name : NAMES) {
            yaml.append("  %s: {data: %1$s, client: %s, raft: %s, http: %s}\n"
                    .formatted(name, FreePorts.next(), FreePorts.next(), FreePorts.next()));
        }
        return Files.writeString(folder.resolve("holdfast.yaml"), yaml);
    }

    private static void train(Path config) throws Exception {
        new CommandLine(new NodeCommand()).parseArgs("--config", config.toString(), "--node", "n1");
        loadMessages(ClientFrame.getDefaultInstance(), new HashSet<>());
        loadMessages(ServerFrame.getDefaultInstance(), new HashSet<>());
        List<Node> nodes = new ArrayList<>();
        for (String name : NAMES) {
            nodes.add(Node.start(ConfigReader.read(config, name)));
        }
        try (HoldfastClient client = HoldfastClient.connect(
                ConfigReader.read(config, "n1").self().client().toString())) {
            createObjects(client);
            useObjects(client);
            int leader = IntStream.range(0, nodes.size())
                    .filter(i -> nodes.get(i).isServing())
                    .findFirst()
                    .orElse(0);
            nodes.get(leader).close();
            nodes.add(Node.start(ConfigReader.read(config, NAMES.get(leader))));
            useObjects(client);
        }
    }

    private static void loadMessages(Message message, Set<Descriptor> loaded) {
        if (loaded.add(message.getDescriptorForType())) {
            Message.Builder builder = message.newBuilderForType();
            message.getDescriptorForType().getFields().stream()
                    .filter(field -> field.getJavaType() == FieldDescriptor.JavaType.MESSAGE)
                    .forEach(field ->
                            loadMessages(builder.newBuilderForField(field).build(), loaded));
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
        client.newLock().acquire().close();
        client.newRLock().acquire().close();
        client.newSemaphore(1).acquire();
        client.newBarrier(1).await();
        boolean unused = client.newEvent().await(Duration.ofMillis(1));
        client.dict("dict").put("key", client.newNamespace());
        client.newList().add(client.dict("dict").get("key"));
        client.queue("queue").put("item");
        client.queue("queue").take();
    }
}
