// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.transport;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.holdfast.client.observe.CallObserver;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Observers of one client. They receive RPCs through this interceptor. Their exceptions do not reach the client. */
public record Observers(List<CallObserver> all) implements ClientInterceptor {
    /** Observers of a client that has none. */
    public static final Observers NONE = new Observers(List.of());

    private static final Logger LOG = LoggerFactory.getLogger(Observers.class);

    /** Reports the beginning of a call to all observers. */
    public CallObserver.Call begin(String operation) {
        List<CallObserver.Call> calls = new ArrayList<>();
        all.forEach(observer -> contain(() -> calls.add(observer.begin(operation))));
        return result -> calls.forEach(call -> contain(() -> call.end(result)));
    }

    private static void contain(Runnable report) {
        try {
            report.run();
        } catch (RuntimeException e) {
            LOG.warn("observer failed; the call continues", e);
        }
    }

    @Override
    public <Q, R> ClientCall<Q, R> interceptCall(MethodDescriptor<Q, R> method, CallOptions options, Channel next) {
        ClientCall<Q, R> rpc = next.newCall(method, options);
        return all.isEmpty()
                ? rpc
                : new SimpleForwardingClientCall<>(rpc) {
                    @Override
                    public void start(Listener<R> listener, Metadata headers) {
                        super.start(ending(begin("rpc." + method.getBareMethodName()), listener), headers);
                    }
                };
    }

    private static <R> ClientCall.Listener<R> ending(CallObserver.Call call, ClientCall.Listener<R> listener) {
        return new SimpleForwardingClientCallListener<>(listener) {
            @Override
            public void onClose(Status status, Metadata trailers) {
                call.end(status.isOk() ? "done" : status.getCode().name().toLowerCase(Locale.ROOT));
                super.onClose(status, trailers);
            }
        };
    }
}
