// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.session;

import io.holdfast.client.internal.transport.Route;
import io.holdfast.protocol.v1.Member;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The routes to the nodes, as the client knows them since its last {@code Welcome}. Immutable.
 *
 * @param proven the configured addresses, and the addresses of members that the client has reached directly
 * @param members the members that have an address
 * @param leader the name of the node that has accepted the session; empty before the first one
 * @param session the route of that connection
 * @param relays whether that node relays connections
 * @param prefersRelays whether the client has needed a relay, and has never reached the address of a member
 */
public record ClusterRoutes(
        List<String> proven,
        List<Member> members,
        String leader,
        Route session,
        boolean relays,
        boolean prefersRelays) {

    /** Returns all known addresses, beginning with the configured ones. */
    public List<String> addresses() {
        return Stream.concat(proven.stream(), members.stream().map(Member::getAddress))
                .distinct()
                .toList();
    }

    /** Returns whether a node that reports this leader knows of a newer one. The name is empty if it reports none. */
    boolean isReplacedBy(String reported) {
        return !reported.isEmpty() && !reported.equals(leader);
    }

    private Optional<String> leaderAddress() {
        return members.stream()
                .filter(member -> member.getNode().equals(leader))
                .map(Member::getAddress)
                .findFirst();
    }

    /** Returns whether the session uses a relay, or an address that may lead to any node, like that of a balancer. */
    boolean isIndirect() {
        return session.isRelayed()
                || leaderAddress()
                        .filter(address -> !address.equals(session.address()))
                        .isPresent();
    }

    /** Returns the route that leads to the same node as the session's connection, as far as there is one. */
    Route toLeader() {
        return relays && isIndirect() ? leaderAddress().map(session::onTo).orElse(session) : session;
    }

    /** Returns the routes to the other members. There are two for a member if either may be the one that works. */
    List<Route> toFollowers() {
        List<Route> routes = new ArrayList<>();
        for (Member member : members) {
            if (!member.getNode().equals(leader)) {
                boolean isProven = proven.contains(member.getAddress());
                if (isProven || !prefersRelays) {
                    routes.add(Route.direct(member.getAddress()));
                }
                if (!isProven && relays && isIndirect()) {
                    routes.add(session.onTo(member.getAddress()));
                }
            }
        }
        return routes;
    }

    /** Returns the address of the follower with the smallest peer id, which is elected if the logs are equal. */
    Optional<String> likelySuccessor() {
        return members.stream()
                .filter(member -> !member.getNode().equals(leader))
                .min(Comparator.comparing(member -> member.getNode() + "~"))
                .map(Member::getAddress);
    }

    /**
     * Returns the routes that a watch tries, beginning with that to the leader. A balancer may pass an attempt to a
     * frozen node, so it gets further ones before the followers, which may be frozen or unreachable.
     */
    public List<Route> forWatches() {
        List<Route> all = Stream.of(
                        List.of(toLeader()), isIndirect() ? forReads() : List.<Route>of(), toFollowers(), forReads())
                .flatMap(List::stream)
                .distinct()
                .toList();
        return isIndirect() ? Stream.concat(Stream.of(toLeader()), all.stream()).toList() : all;
    }

    /** Returns the routes over which stale reads are spread. */
    public List<Route> forReads() {
        return (isIndirect() ? proven : addresses()).stream().map(Route::direct).toList();
    }

    /** Returns the routes for a stale read that no route of {@link #forReads} could answer. */
    public List<Route> reserveForReads() {
        if (!isIndirect()) {
            return List.of();
        }
        List<String> others = addresses().stream()
                .filter(address -> !proven.contains(address))
                .toList();
        return Stream.of(
                        Stream.of(Route.direct(session.entry())), // a balancer may choose another node now
                        others.stream().filter(address -> relays).map(session::onTo),
                        others.stream().filter(address -> !prefersRelays).map(Route::direct))
                .flatMap(routes -> routes)
                .toList();
    }
}
