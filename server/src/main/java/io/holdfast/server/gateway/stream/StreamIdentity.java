// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.gateway.stream;

import io.holdfast.server.access.Credentials;
import io.holdfast.server.access.Login;
import io.holdfast.server.gateway.connection.ClientConnections;
import io.holdfast.statemachine.access.Caller;
import io.holdfast.statemachine.access.Policy;
import io.holdfast.statemachine.log.SessionMode;
import java.util.Objects;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/** Credentials of one session stream, and its user once they are checked. Safe for any thread. */
final class StreamIdentity {
    private final ClientConnections.@Nullable Origin origin = ClientConnections.ofThisCall();
    private volatile Login login = Login.anonymous("");
    private volatile Caller caller = new Caller(0, 0);
    private volatile Credentials credentials = origin == null ? new Credentials("", null, "") : origin.credentials();

    private volatile SessionMode mode = SessionMode.STREAM;
    private volatile LongFunction<@Nullable Login> senders = id -> null;

    /**
     * Declares, before Hello, that the stream carries single calls of one user. Each call has its own credentials.
     *
     * @param ofCalls returns the sender of the request with an id
     */
    void carryCalls(SessionMode ofSession, Login first, LongFunction<@Nullable Login> ofCalls) {
        mode = ofSession;
        senders = ofCalls;
        login = new Login(first.user(), first.name(), first.address(), policy -> policy.user(first.user()) != null);
    }

    SessionMode mode() {
        return mode;
    }

    /** Returns the sender of a request, for the audit log. */
    Login loginOf(long id) {
        return Objects.requireNonNullElse(senders.apply(id), login);
    }

    /** Sets the credentials of a stream without a connection, before its Hello. */
    void present(Credentials given) {
        credentials = given;
    }

    Credentials credentials() {
        return credentials;
    }

    Login login() {
        return login;
    }

    /** Returns the origin of the stream's commands and queries. */
    Caller caller() {
        return caller;
    }

    /** Notes the user. Returns why it may have no more connections; null if it may. */
    @Nullable
    String loggedIn(Login checked) {
        login = checked;
        return origin == null ? null : origin.connection().loggedIn(checked);
    }

    /** Notes the session, whose user may be another one while authentication is not enabled. */
    void attached(Caller ofSession) {
        caller = ofSession;
    }

    /** Returns whether the credentials are still valid for the attached session. */
    boolean isValid(Policy policy) {
        return login.isValid(policy) && mayOwn(caller.user(), policy);
    }

    /** Returns whether the stream may use a session of that user. */
    boolean mayOwn(long user, Policy policy) {
        return !policy.isEnabled() || (login.user() == user && user != 0);
    }

    /** Returns the number of bytes that have arrived over the TCP connection. */
    long receivedBytes() {
        return origin == null ? 0 : origin.connection().receivedBytes();
    }

    /** Returns the event loop of the TCP connection; null if the stream has none. */
    @Nullable
    ScheduledExecutorService eventLoop() {
        return origin == null ? null : origin.connection().eventLoop();
    }

    /** Closes the TCP connection, with all its streams, some moments later. */
    void closeConnection() {
        if (origin != null) {
            origin.connection().close();
        }
    }
}
