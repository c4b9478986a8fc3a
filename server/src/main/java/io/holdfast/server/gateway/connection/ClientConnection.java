// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.gateway.connection;

import io.holdfast.server.access.Login;
import io.holdfast.server.access.Quota;
import java.security.cert.X509Certificate;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** TCP connection at the client port. Safe for any thread. */
public final class ClientConnection {
    private final String address;
    private final Runnable close;
    private final Quota ofUsers;
    private final ConnectionReserve reserve;
    private final SecondConnections secondConnections;
    private final boolean isInReserve;
    private final Set<String> users = new HashSet<>();
    private final AtomicLong received = new AtomicLong();
    private boolean closed;
    private boolean isCounted;
    private volatile @Nullable X509Certificate certificate;
    private volatile @Nullable String refusal;
    private volatile @Nullable ScheduledExecutorService eventLoop;
    private volatile boolean used;
    private volatile boolean trusted;

    ClientConnection(
            String address,
            Runnable close,
            Quota ofUsers,
            ConnectionReserve reserve,
            SecondConnections secondConnections,
            boolean isInReserve) {
        this.secondConnections = secondConnections;
        this.reserve = reserve;
        this.isInReserve = isInReserve;
        this.address = address;
        this.close = close;
        this.ofUsers = ofUsers;
    }

    String address() {
        return address;
    }

    /** Closes the connection some moments later, so that a client that reads by then receives a last status. */
    public void close() {
        close.run();
    }

    /** Notes the event loop that reads and writes the connection. */
    public void runsOn(ScheduledExecutorService loop) {
        eventLoop = loop;
    }

    /** Returns the event loop of a connection that has begun a call. */
    public ScheduledExecutorService eventLoop() {
        return Objects.requireNonNull(eventLoop, "the connection has no event loop yet");
    }

    /** Notes the certificate that TLS has verified. */
    public void verified(X509Certificate verified) {
        certificate = verified;
    }

    @Nullable
    X509Certificate certificate() {
        return certificate;
    }

    /** Refuses all calls of the connection. */
    void refuseCalls(String detail) {
        refusal = detail;
    }

    /** Notes that a call begins. Returns why it is refused; null if it is not. */
    public @Nullable String beginCall() {
        used = true;
        return refusal;
    }

    /** Counts bytes that have arrived. */
    public void received(int bytes) {
        received.addAndGet(bytes);
    }

    /** Returns the number of bytes that have arrived. */
    public long receivedBytes() {
        return received.get();
    }

    /** Returns whether the client has begun a call. */
    public boolean isUsed() {
        return used;
    }

    /** Notes that the client needs no credentials, or has shown valid ones. */
    public synchronized void trust() {
        if (!trusted && !closed) {
            isCounted = true;
            secondConnections.countTrusted(+1);
        }
        trusted = true;
    }

    /** Notes that the connection is about to end, so that no other one must make room for it. */
    synchronized void leaves() {
        if (isCounted) {
            isCounted = false;
            secondConnections.countTrusted(-1);
        }
    }

    /** Returns whether the client needs no credentials, or has shown valid ones. */
    public boolean isTrusted() {
        return trusted;
    }

    /** Counts the connection for a user. Returns why the user may have no more connections; null if it may. */
    public synchronized @Nullable String loggedIn(Login login) {
        trust();
        if (closed || users.contains(login.name())) {
            return null;
        }
        if (ofUsers.take(login.name()) > 0) {
            ofUsers.release(login.name());
            return "The user " + ofUsers.refuse(login.name());
        }
        String full = reserve.take(login.name(), isInReserve);
        if (full != null) {
            ofUsers.release(login.name());
            refuseCalls(full);
            close();
            return full;
        }
        users.add(login.name());
        return null;
    }

    synchronized void closed() {
        closed = true;
        leaves();
        users.forEach(ofUsers::release);
        users.forEach(reserve::release);
        users.clear();
    }
}
