// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.admin;

import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.ForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.grpc.health.v1.HealthGrpc;
import io.holdfast.protocol.v1.AdminGrpc;
import io.holdfast.protocol.v1.Right;
import io.holdfast.protocol.v1.SessionsGrpc;
import io.holdfast.server.access.Authenticator;
import io.holdfast.server.access.Login;
import io.holdfast.server.access.LoginException;
import io.holdfast.server.access.NodePolicy;
import io.holdfast.server.access.UserShares;
import io.holdfast.server.audit.AuditEvent;
import io.holdfast.server.audit.AuditLog;
import io.holdfast.server.gateway.connection.ClientConnections;
import io.holdfast.statemachine.access.Policy;
import java.util.Objects;
import java.util.Set;

/**
 * Authenticates the calls of the client port, and checks their rights. A method that is not listed here needs the right
 * {@code admin}. The gateway checks session streams itself.
 */
public final class CallGuard implements ServerInterceptor {
    private static final Context.Key<Login> LOGIN = Context.key("holdfast-login");

    /** Services and methods without credentials. Nodes call these methods of each other. */
    private static final Set<String> OPEN = Set.of(
            SessionsGrpc.SERVICE_NAME,
            HealthGrpc.SERVICE_NAME,
            AdminGrpc.getIdentifyMethod().getFullMethodName(),
            AdminGrpc.getPreVoteMethod().getFullMethodName());

    private static final Set<String> FOR_USERS =
            Set.of("Status", "StaleRead", "GetUsage", "Watch", "Call", "ServerReflectionInfo");

    /** Methods for administrators that change nothing and contain no data of objects. */
    private static final Set<String> NOT_AUDITED = Set.of("GetAccess", "GetStateHash", "ListSessions");

    private final NodePolicy policies;
    private final Authenticator authenticator;
    private final AuditLog audit;

    /** Creates the guard of a node. */
    public CallGuard(NodePolicy policies, Authenticator authenticator, AuditLog audit) {
        this.policies = policies;
        this.authenticator = authenticator;
        this.audit = audit;
    }

    /** Returns the caller of the call that this thread serves. */
    public static Login login() {
        return Objects.requireNonNull(LOGIN.get(), "the call has not passed the guard");
    }

    /** Returns the id of the user of the call that this thread serves, which may need no credentials. */
    static long user() {
        Login login = LOGIN.get();
        return login == null ? UserShares.NO_USER : login.user();
    }

    /** Returns a context in which calls belong to that caller. */
    static Context withLogin(Context context, Login login) {
        return context.withValue(LOGIN, login);
    }

    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
        MethodDescriptor<Q, R> method = call.getMethodDescriptor();
        if (OPEN.contains(String.valueOf(method.getServiceName()))
                || OPEN.contains(method.getFullMethodName())
                // A recovering node may not have its users yet, and operators must see why it is not ready.
                || ("Status".equals(method.getBareMethodName()) && policies.isRecovering())) {
            return next.startCall(call, headers);
        }
        ClientConnections.Origin origin = Objects.requireNonNull(ClientConnections.ofThisCall());
        Context context = Context.current();
        DeferredListener<Q> listener = new DeferredListener<>();
        var _ = authenticator.authenticate(origin.credentials(), policies.get()).handle((login, failure) -> {
            Status status = failure != null ? statusOf(LoginException.of(failure)) : check(origin, login, method);
            listener.start(() -> status.isOk() ? start(context, login, call, headers, next) : refuse(call, status));
            return null;
        });
        return listener;
    }

    private Status statusOf(LoginException refusal) {
        if (policies.isRecovering()) {
            return Status.FAILED_PRECONDITION.withDescription(
                    "this node has not caught up, and cannot check the credentials yet; use another node");
        }
        return (refusal.isTemporary() ? Status.RESOURCE_EXHAUSTED : Status.UNAUTHENTICATED)
                .withDescription(refusal.detail());
    }

    private Status check(ClientConnections.Origin origin, Login login, MethodDescriptor<?, ?> method) {
        String tooMany = origin.connection().loggedIn(login);
        return tooMany != null ? Status.RESOURCE_EXHAUSTED.withDescription(tooMany) : checkRight(login, method);
    }

    private Status checkRight(Login login, MethodDescriptor<?, ?> method) {
        Policy policy = policies.get();
        String name = String.valueOf(method.getBareMethodName());
        if (FOR_USERS.contains(name) || policy.isAdmin(login.user())) {
            return Status.OK;
        }
        String detail =
                policy.denial(login.user(), Right.RIGHT_ADMIN, "the cluster").getDetail();
        audit.record(login.name(), login.address(), name, AuditEvent.Outcome.REFUSED, detail);
        return Status.PERMISSION_DENIED.withDescription(detail);
    }

    private <Q, R> ServerCall.Listener<Q> start(
            Context context, Login login, ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
        Context known = withLogin(context, login);
        String name = String.valueOf(call.getMethodDescriptor().getBareMethodName());
        if (FOR_USERS.contains(name) || NOT_AUDITED.contains(name)) {
            return checkedAgain(call, login, Contexts.interceptCall(known, call, headers, next));
        }
        AuditedCall<Q, R> audited = new AuditedCall<>(call, audit, login);
        return audited.observe(checkedAgain(audited, login, Contexts.interceptCall(known, audited, headers, next)));
    }

    /** Checks a call again when its method begins, because the caller can delay that until after a revocation. */
    private <Q, R> ServerCall.Listener<Q> checkedAgain(
            ServerCall<Q, R> call, Login login, ServerCall.Listener<Q> method) {
        return new ForwardingServerCallListener.SimpleForwardingServerCallListener<>(method) {
            @Override
            public void onHalfClose() {
                Status status = login.isValidForItsCall(policies.get())
                        ? checkRight(login, call.getMethodDescriptor())
                        : Status.UNAUTHENTICATED.withDescription("The credentials of this call are no longer valid.");
                if (status.isOk()) {
                    super.onHalfClose();
                } else {
                    call.close(status, new Metadata());
                }
            }
        };
    }

    private static <Q, R> ServerCall.Listener<Q> refuse(ServerCall<Q, R> call, Status status) {
        call.close(status, new Metadata());
        return new ServerCall.Listener<>() {};
    }
}
