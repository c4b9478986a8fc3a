// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.session;

import io.holdfast.client.internal.transport.Route;
import io.holdfast.protocol.v1.Member;
import io.holdfast.protocol.v1.Welcome;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Determines the next route on which to search for the leader. It leads to the address that a node has reported, if
 * there is one. Otherwise it leads to the next known address that has not failed recently. This class belongs to the
 * session thread and is not thread-safe.
 *
 * <p>A reported address is used even if it has failed recently. It comes from a node that is available, and the client
 * must reconnect to the leader within the grace period of its session. If the client cannot connect to that address,
 * the reporting node relays the connection.
 *
 * <p>An address is <em>unproven</em> if only the cluster has named it, and the client has never reached it. It may be
 * in another network, so unproven addresses get at most half of the time of a search.
 */
final class LeaderCandidates {
    /** Time for which an address that did not answer is skipped, unless a node reports it as the leader's. */
    private static final long SUSPECT_NANOS = Duration.ofSeconds(2).toNanos();

    /** Time for which unproven addresses wait after the end of a connection that may have led through a balancer. */
    private static final long HEAD_START_NANOS = Duration.ofMillis(250).toNanos();

    /** Time after which a leader that accepted no connection is tried again, if no relay leads to it. */
    private static final long RETRY_NANOS = Duration.ofSeconds(4).toNanos();

    private final List<String> given;
    private final Set<String> reached = new LinkedHashSet<>();
    /** Addresses that a node has reported as the leader's in this search, and when they last accepted no connection. */
    private final Map<String, Long> unreachable = new HashMap<>();

    private final Map<Route, Long> suspectUntil = new HashMap<>();
    private List<Member> learned = List.of();
    private Welcome welcome = Welcome.getDefaultInstance();
    private Route session;
    private boolean prefersRelays;
    private @Nullable Hint hint;
    /** The hint of the current attempt. */
    private @Nullable Hint followed;

    /** Route that gets a second attempt before any other route. */
    private @Nullable Route repeated;

    /** Route that gets one more attempt after an unproven address has failed too. */
    private @Nullable Route fallback;

    private @Nullable Long unprovenAfter;
    private long attemptAt;
    private int turn;

    /** A route to try next, and the route of the node that has reported it; null if none has. */
    private record Hint(Route route, @Nullable Route source) {}

    LeaderCandidates(List<String> given) {
        this.given = List.copyOf(given);
        this.session = Route.direct(given.get(0));
    }

    /** Replaces the addresses that the cluster has reported. The configured addresses are kept. */
    void learn(List<Member> members) {
        if (!members.isEmpty()) {
            learned = members.stream()
                    .filter(member -> !member.getAddress().isEmpty())
                    .toList();
            reached.retainAll(all());
        }
    }

    /** Sets the route of the next attempt. */
    void hint(Route route) {
        hint = new Hint(route, null);
    }

    /**
     * Records the address of the leader that a node has reported.
     *
     * @param source the route to that node
     * @param relays whether that node relays connections
     * @return false if the report is of no use
     */
    boolean reported(String address, Route source, boolean relays, long now) {
        if (address.isEmpty() || address.equals(source.address())) {
            return false;
        }
        Route direct = Route.direct(address);
        Route relayed = source.onTo(address);
        boolean isRetryDue = now - unreachable.getOrDefault(address, now) >= RETRY_NANOS;
        if (isRetryDue && (!relays || isSuspect(relayed, now))) {
            hint = new Hint(direct, source); // the failure may have been temporary, and there is no other way
        } else if (!isProven(address) && (unreachable.containsKey(address) || (prefersRelays && relays))) {
            // A proxy that ends TLS passes no relay on. The choice is random, because a fixed pattern of attempts could
            // match that of a round robin, and never reach the leader.
            if (!relays
                    || (isSuspect(relayed, now) && ThreadLocalRandom.current().nextBoolean())) {
                delayUnproven(now, SUSPECT_NANOS);
                return false;
            }
            hint = new Hint(relayed, source);
            if (!isSuspect(relayed, now) && !address.equals(routes().toLeader().address())) {
                repeated = relayed; // a balancer may pass the attempt to the frozen node that this leader has replaced
            }
        } else {
            boolean needsRelay = relays && unreachable.containsKey(address) && !isSuspect(relayed, now);
            hint = new Hint(needsRelay ? relayed : direct, source);
        }
        return true;
    }

    /** Records that a node has accepted a transport. */
    void reached(Route route) {
        if (!route.isRelayed()) {
            reached.add(route.address());
            unreachable.remove(route.address());
        }
    }

    /** Records that a route has failed. */
    void suspect(Route route, long now) {
        suspectUntil.values().removeIf(until -> now - until >= 0);
        suspectUntil.put(route, now + SUSPECT_NANOS);
        if (route.equals(repeated)) {
            repeated = null;
            hint(route);
        } else if (hint != null && hint.route().equals(route)) {
            hint = null;
        }
    }

    /** Records that the current attempt has ended before a node accepted its transport. */
    void notReached(Route route, long now) {
        if (route.isRelayed()) {
            return;
        }
        if (!isProven(route.address())) {
            delayUnproven(now, now - attemptAt);
        }
        Route source = followed == null ? null : followed.source();
        if (source != null && unreachable.put(route.address(), now) == null) {
            hint(Route.direct(source.entry())); // if it still reports that leader, it can relay the connection
        } else if (source == null && fallback != null && !isProven(route.address())) {
            hint(fallback);
            fallback = null;
        }
    }

    private void delayUnproven(long now, long nanos) {
        if (unprovenAfter == null || now + nanos - unprovenAfter > 0) {
            unprovenAfter = now + nanos;
        }
    }

    /** Records that the leader has accepted the session. */
    void welcomed(Route route, Welcome accepted) {
        learn(accepted.getMembersList());
        reached(route);
        boolean isOutside = learned.stream().noneMatch(member -> reached.contains(member.getAddress()));
        welcome = accepted;
        session = route;
        // A balancer may have led to the leader by chance, after its own address had failed.
        prefersRelays = isOutside
                && (prefersRelays || unreachable.containsKey(routes().toLeader().address()));
        endSearch();
    }

    /** Records that the client uses the route of the last {@code Welcome}. */
    void endSearch() {
        hint = null;
        suspectUntil.remove(session);
        unreachable.clear();
        unprovenAfter = null;
        repeated = null;
        fallback = null;
    }

    /** Records the end of the connection to the leader. */
    void disconnected(long now) {
        if (routes().isIndirect()) {
            delayUnproven(now, prefersRelays ? SUSPECT_NANOS : HEAD_START_NANOS);
        } else {
            turn = routes().likelySuccessor().map(all()::indexOf).orElse(turn);
        }
    }

    /**
     * Tries the last leader next. Behind a balancer it gets two attempts, because one slow attempt and a search of
     * unproven addresses would outlast the grace period. A third follows the first of those addresses.
     */
    void returnToLeader() {
        Route leader = routes().toLeader();
        hint(leader);
        repeated = routes().isIndirect() ? leader : null;
        fallback = repeated;
    }

    ClusterRoutes routes() {
        return new ClusterRoutes(proven(), learned, welcome.getNode(), session, welcome.getRelays(), prefersRelays);
    }

    /** Returns whether there is a hint that has not failed recently, so that it can be used without a delay. */
    boolean hasHint(long now) {
        return hint != null && !isSuspect(hint.route(), now);
    }

    /** Returns the addresses of the cluster's members, or all known addresses if the cluster has not reported any. */
    List<String> members() {
        return learned.isEmpty()
                ? given
                : learned.stream().map(Member::getAddress).toList();
    }

    /** Returns all known addresses, beginning with the configured ones. */
    List<String> all() {
        return Stream.concat(given.stream(), members().stream()).distinct().toList();
    }

    private List<String> proven() {
        return all().stream().filter(this::isProven).toList();
    }

    private boolean isProven(String address) {
        return given.contains(address) || reached.contains(address);
    }

    /** Returns the route for the next attempt. */
    Route next(long now) {
        attemptAt = now;
        followed = hint;
        hint = null;
        if (followed != null) {
            return followed.route();
        }
        List<String> all = unprovenAfter != null && now - unprovenAfter < 0 ? proven() : all();
        for (int i = 0; i < all.size(); i++) {
            Route candidate = Route.direct(all.get(Math.floorMod(turn++, all.size())));
            if (!isSuspect(candidate, now)) {
                return candidate;
            }
        }
        return Route.direct(all.get(Math.floorMod(turn++, all.size())));
    }

    private boolean isSuspect(Route route, long now) {
        Long until = suspectUntil.get(route);
        return until != null && now - until < 0;
    }
}
