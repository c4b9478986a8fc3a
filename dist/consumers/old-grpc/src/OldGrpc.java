// SPDX-License-Identifier: Apache-2.0
import io.grpc.ManagedChannel;
import io.grpc.ManagedChannelBuilder;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthCheckResponse;
import io.grpc.health.v1.HealthGrpc;
import io.holdfast.client.HoldfastClient;
import io.holdfast.client.lock.LockHandle;

/** Calls a node with the gRPC of this project, and stores the response with the client. */
public final class OldGrpc {
    public static void main(String[] args) throws InterruptedException {
        ManagedChannel channel = ManagedChannelBuilder.forTarget(args[0]).usePlaintext().build();
        try (HoldfastClient client = HoldfastClient.connect(args[0]);
                LockHandle held = client.lock("consumers/lock").acquire()) {
            HealthCheckResponse health =
                    HealthGrpc.newBlockingStub(channel).check(HealthCheckRequest.getDefaultInstance());
            String version = ManagedChannel.class.getPackage().getImplementationVersion();
            client.dict("consumers").guardedBy(held).put("old-grpc", version + " " + health.getStatus());
        } finally {
            channel.shutdownNow();
        }
    }
}
