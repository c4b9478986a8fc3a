// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.health;

import io.grpc.ServerServiceDefinition;
import io.grpc.health.v1.HealthCheckResponse.ServingStatus;
import io.grpc.protobuf.services.HealthStatusManager;
import io.grpc.protobuf.services.ProtoReflectionServiceV1;
import io.holdfast.protocol.v1.SessionsGrpc;
import java.util.List;

/**
 * Standard gRPC services for health and reflection. The node as a whole serves while it is ready, and the service
 * {@code holdfast.v1.Sessions} while it leads. Safe for any thread.
 */
public final class GrpcHealth {
    private final HealthStatusManager health = new HealthStatusManager();

    public GrpcHealth() {
        update(false, false);
    }

    public List<ServerServiceDefinition> services() {
        return List.of(
                health.getHealthService().bindService(),
                ProtoReflectionServiceV1.newInstance().bindService());
    }

    public void update(boolean isReady, boolean leads) {
        health.setStatus(HealthStatusManager.SERVICE_NAME_ALL_SERVICES, status(isReady));
        health.setStatus(SessionsGrpc.SERVICE_NAME, status(leads));
    }

    private static ServingStatus status(boolean serves) {
        return serves ? ServingStatus.SERVING : ServingStatus.NOT_SERVING;
    }

    /** Reports that the node does not serve, whatever later updates say. */
    public void stop() {
        health.enterTerminalState();
    }
}
