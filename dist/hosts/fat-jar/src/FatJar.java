// SPDX-License-Identifier: Apache-2.0
import io.grpc.ManagedChannel;
import io.grpc.ManagedChannelBuilder;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthCheckResponse;
import io.grpc.health.v1.HealthGrpc;
import io.holdfast.client.HoldfastClient;
import io.holdfast.client.dict.SharedDict;
import io.holdfast.embedded.HoldfastNode;
import java.nio.file.Path;
import org.springframework.boot.CommandLineRunner;
import org.springframework.boot.SpringApplication;
import org.springframework.context.annotation.Bean;

/** Counts its runs in a node of its own, and calls that node with the gRPC of this project. */
public class FatJar {
    public static void main(String[] args) {
        SpringApplication.run(FatJar.class, args).close();
    }

    @Bean
    HoldfastNode node() {
        return HoldfastNode.single(Path.of("holdfast-data"));
    }

    @Bean
    CommandLineRunner count(HoldfastNode node) {
        return args -> {
            ManagedChannel channel = ManagedChannelBuilder.forTarget(node.connectString()).usePlaintext().build();
            try (HoldfastClient client = node.client().connect()) {
                SharedDict<String, Long> runs = client.dict("runs", String.class, Long.class);
                runs.put("7", runs.getOrDefault("7", 0L) + 1);
                node.console().resolve("/preact.js").toURL().openStream().close(); // a file of a nested jar
                HealthCheckResponse health =
                        HealthGrpc.newBlockingStub(channel).check(HealthCheckRequest.getDefaultInstance());
                System.out.println("run " + runs.get("7") + " " + health.getStatus());
            } finally {
                channel.shutdownNow();
            }
        };
    }
}
