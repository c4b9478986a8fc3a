// SPDX-License-Identifier: Apache-2.0
package io.holdfast.cli;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.holdfast.cli.common.ExitCode;
import io.holdfast.cli.node.StdinWatch;
import io.holdfast.protocol.v1.ClientFrame;
import io.holdfast.protocol.v1.ServerFrame;
import io.holdfast.server.config.ConfigReader;
import io.holdfast.server.config.Endpoint;
import io.holdfast.server.config.FreePorts;
import io.holdfast.server.node.Node;
import io.holdfast.server.node.Polling;
import io.holdfast.server.threads.NodeThreads;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.slf4j.LoggerFactory;

/**
 * Process that the JVM records for the archive of a node. It runs a temporary cluster on loopback for {@link
 * CommandTraining}, and then restarts a node.
 */
public final class NodeTraining {
    /** Time for each wait of a training. The process that has started it ends it earlier. */
    static final Duration PATIENCE = Duration.ofMinutes(10);

    /** Node without plain frames. While it leads, the Java client uses gRPC, as all other clients do. */
    static final String GRPC_NODE = "n2";

    /** Settings with which the cluster fits a small temporary folder. */
    private static final String SETTINGS = """
            cluster: training
            snapshots: {log-bytes: 16MiB}
            disk: {low: 32MiB, critical: 16MiB}
            """;

    private NodeTraining() {}

    /** Runs the training in the folder that the argument names. Ends the process while the nodes still run. */
    public static void main(String[] arguments) {
        StdinWatch.haltAtEnd();
        try {
            train(Path.of(arguments[0]));
            Runtime.getRuntime().halt(ExitCode.OK); // the shutdown hook of a node would choose another exit code
        } catch (Exception e) {
            LoggerFactory.getLogger(NodeTraining.class).error("training failed", e);
            Runtime.getRuntime().halt(ExitCode.FAILED);
        }
    }

    /** Returns the configuration. The file exists from when the cluster is ready until the commands are done. */
    static Path offered(Path folder) {
        return folder.resolve("ready.yaml");
    }

    static void await(Polling.Condition<RuntimeException> condition) {
        if (!Polling.within(PATIENCE, condition)) {
            throw new IllegalStateException("the training has made no progress for " + PATIENCE);
        }
    }

    private static void train(Path folder) throws Exception {
        Path config = configure(folder);
        Main.run("node", "--version"); // sets the properties of a node
        Node first = Node.start(ConfigReader.read(config, "n1"));
        String grpcOnly = Files.readString(config) + "sessions: {plain-frames: false}\n";
        Node second =
                Node.start(ConfigReader.read(Files.writeString(folder.resolve("grpc.yaml"), grpcOnly), GRPC_NODE));
        NodeThreads.create("n3", () -> Runtime.getRuntime().halt(Main.run("node", "-c", config.toString(), "-n", "n3")))
                .start();
        loadMessages(ClientFrame.getDefaultInstance(), new HashSet<>());
        loadMessages(ServerFrame.getDefaultInstance(), new HashSet<>());
        await(() -> first.notReady().isEmpty() && second.notReady().isEmpty());
        Files.move(Files.copy(config, folder.resolve("copy")), offered(folder));
        await(() -> !Files.exists(offered(folder)));
        first.close();
        Node restarted = Node.start(ConfigReader.read(config, "n1"));
        probe(ConfigReader.read(config, "n1").self().http());
        await(() -> restarted.notReady().isEmpty());
    }

    private static Path configure(Path folder) throws IOException {
        StringBuilder yaml = new StringBuilder(SETTINGS).append("nodes:\n");
        for (String name : List.of("n1", "n2", "n3")) {
            yaml.append("  %s: {data: %1$s, client: %s, raft: %s, http: %s}\n"
                    .formatted(name, FreePorts.next(), FreePorts.next(), FreePorts.next()));
        }
        return Files.writeString(folder.resolve("holdfast.yaml"), yaml);
    }

    private static void probe(Endpoint http) throws IOException {
        try (Socket socket = new Socket(http.host(), http.port())) {
            socket.getOutputStream()
                    .write(("GET /health/ready HTTP/1.1\r\nHost: " + http + "\r\n\r\n")
                            .getBytes(StandardCharsets.UTF_8));
            var _ = socket.getInputStream().read();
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
}
