// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.session;

import io.holdfast.client.errors.AuthenticationException;
import io.holdfast.client.errors.ClusterUnavailableException;
import io.holdfast.client.errors.OtherClusterException;
import io.holdfast.client.internal.concurrent.Timeouts;
import java.util.Set;
import java.util.function.LongFunction;

/**
 * The cluster that a client belongs to, which is the one that has opened its first session. It never changes, because
 * the client's ids of objects, sessions and grants have another meaning in another cluster. This class is thread-safe.
 */
public final class HomeCluster {
    private volatile String id = "";
    private volatile String successor = "";
    private volatile boolean hasWelcomed;

    /** Reason why the leader has refused the credentials since the last session; empty if it has not. */
    private volatile String unauthenticated = "";

    /** Returns the id of the cluster, or an empty string if no session was opened yet or the cluster has no id. */
    public String id() {
        return id;
    }

    /** Records that the cluster has opened or resumed a session of this client. */
    void welcomed(String cluster) {
        if (id.isEmpty()) {
            id = cluster;
        }
        successor = "";
        unauthenticated = "";
        hasWelcomed = true;
    }

    /** Returns the exception for the connect timeout of the first session. */
    RuntimeException connectTimedOut(ConnectAttempts attempts, long waitedNanos) {
        LongFunction<RuntimeException> unavailable = unavailable(attempts); // first, because Welcome clears them
        return hasWelcomed
                ? new ClusterUnavailableException("The cluster opened a session, but it was not ready within "
                        + Timeouts.words(waitedNanos) + ". Nothing was sent. Check whether this process or the "
                        + "cluster is overloaded, or raise the connect timeout.")
                : unavailable.apply(waitedNanos);
    }

    /** Records that the leader has refused the credentials, and returns the exception for calls. */
    AuthenticationException refusedCredentials(String detail) {
        unauthenticated = detail;
        return authenticationFailure(detail);
    }

    private static AuthenticationException authenticationFailure(String detail) {
        return new AuthenticationException("The cluster refused the credentials: " + detail + " Nothing was sent.");
    }

    /**
     * Returns whether this is the id of another cluster. Nodes of early releases have no cluster id; they are assumed
     * to belong to this cluster.
     */
    public boolean isOther(String cluster) {
        return !id.isEmpty() && !cluster.isEmpty() && !cluster.equals(id);
    }

    /** Records that another cluster has replaced this one. The record is cleared when this cluster answers again. */
    void replacedBy(String other) {
        successor = other;
    }

    boolean isReplaced() {
        return !successor.isEmpty();
    }

    /**
     * Fails the calls that have waited too long for a session. If another cluster has replaced this one, fails all
     * waiting calls.
     *
     * @param session the session that is not open yet
     * @param nanos maximum waiting time of a call
     */
    void failUnsent(Session session, ConnectAttempts attempts, long now, long nanos) {
        if (session.hasUnsent()) {
            session.failUnsent(now, isReplaced() ? 0 : nanos, unavailable(attempts));
        }
    }

    /**
     * Returns a function that creates the exception of a call that found no session, from its waiting time in
     * nanoseconds.
     *
     * @param attempts the attempts at each address
     */
    LongFunction<RuntimeException> unavailable(ConnectAttempts attempts) {
        String seen = attempts.text();
        String other = isReplaced() ? successor : onlyOther(attempts.clusters());
        String refused = unauthenticated;
        if (other.isEmpty() && !refused.isEmpty()) {
            return waited -> authenticationFailure(refused);
        }
        return waited -> other.isEmpty()
                ? new ClusterUnavailableException("No session could be opened within " + Timeouts.words(waited)
                        + ". Nothing was sent. At each address: " + seen + ". Check that the addresses are the "
                        + "nodes' client addresses, and that a majority of the nodes runs (bin/holdfast status).")
                : otherCluster(other, seen);
    }

    /**
     * Returns the exception of a stale read that no node could answer.
     *
     * @param answered the ids of the clusters that have answered
     * @param seen the results at each address
     */
    public RuntimeException unread(Set<String> answered, String seen) {
        String other = onlyOther(answered);
        return other.isEmpty()
                ? new ClusterUnavailableException("No node could answer a stale read. At each address: " + seen
                        + ". Check that the addresses are right and that the nodes run.")
                : otherCluster(other, seen);
    }

    /**
     * Returns the id of another cluster that has answered, or an empty string if there is none or this cluster has
     * answered.
     */
    private String onlyOther(Set<String> answered) {
        return answered.contains(id)
                ? ""
                : answered.stream().filter(this::isOther).findFirst().orElse("");
    }

    private OtherClusterException otherCluster(String other, String seen) {
        return new OtherClusterException("This client belongs to the cluster " + id + ", but the cluster " + other
                + " answers at its addresses: the cluster was created again, or the addresses are wrong. Nothing was "
                + "sent. At each address: " + seen
                + ". Close this client, connect a new one, and open the objects again by their names; or correct the "
                + "addresses.");
    }
}
