// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.admin;

import com.google.protobuf.DebugFormat;
import com.google.protobuf.Message;
import io.grpc.ForwardingServerCall;
import io.grpc.ForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.Status;
import io.holdfast.server.access.Login;
import io.holdfast.server.audit.AuditEvent;
import io.holdfast.server.audit.AuditLog;
import java.util.concurrent.atomic.AtomicBoolean;

/** Administrative call that records its request and its result in the audit log. */
final class AuditedCall<Q, R> extends ForwardingServerCall.SimpleForwardingServerCall<Q, R> {
    private final AuditLog audit;
    private final Login login;
    private final AtomicBoolean recorded = new AtomicBoolean();
    private volatile String request = "";

    AuditedCall(ServerCall<Q, R> call, AuditLog audit, Login login) {
        super(call);
        this.audit = audit;
        this.login = login;
    }

    /** Returns a listener that reports the request, and a cancellation, to this call. */
    Listener<Q> observe(Listener<Q> listener) {
        return new ForwardingServerCallListener.SimpleForwardingServerCallListener<>(listener) {
            @Override
            public void onMessage(Q message) {
                // This format omits the fields with the option debug_redact.
                request = DebugFormat.singleLine().toString((Message) message);
                super.onMessage(message);
            }

            @Override
            public void onCancel() {
                record(Status.CANCELLED.withDescription("the caller has not waited for the result"));
                super.onCancel();
            }
        };
    }

    @Override
    public void close(Status status, Metadata trailers) {
        record(status);
        super.close(status, trailers);
    }

    private void record(Status status) {
        if (recorded.compareAndSet(false, true)) {
            audit.record(
                    login.name(),
                    login.address(),
                    String.valueOf(getMethodDescriptor().getBareMethodName()),
                    status.isOk() ? AuditEvent.Outcome.DONE : AuditEvent.Outcome.FAILED,
                    status.isOk() ? request : request + ": " + status.getDescription());
        }
    }
}
