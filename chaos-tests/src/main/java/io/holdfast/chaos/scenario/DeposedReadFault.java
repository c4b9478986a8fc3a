// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.scenario;

import io.holdfast.chaos.cluster.Await;
import io.holdfast.chaos.cluster.RawSession;
import io.holdfast.chaos.fault.Evidence;
import io.holdfast.chaos.fault.Fault;
import io.holdfast.chaos.history.HistoryRecord;
import io.holdfast.chaos.history.RecordType;
import io.holdfast.chaos.network.Link;
import io.holdfast.chaos.testbed.Capability;
import io.holdfast.chaos.testbed.Testbed;
import io.holdfast.client.HoldfastClient;
import io.holdfast.client.value.SharedValue;
import io.holdfast.client.value.Typecode;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/**
 * Reads from deposed leaders. Each try isolates or suspends the leader, writes at its successor, and then reads at the
 * old leader. That node receives no other request, so a round decides about the read.
 */
final class DeposedReadFault implements Fault {

    /** Number of tries in one injection. */
    static final int TRIES = 2;

    /** Key of the counter, with the workload whose reads the rule {@code fresh-read} checks. */
    private static final String KEY = "pinned-read/deposed";

    private static final Duration PATIENCE = Duration.ofSeconds(60);

    /** Time for which an isolated leader may answer before its links are restored. */
    private static final long ISOLATED_MILLIS = 100;

    /** The same time while replies are held back. Their requests time out 300 ms after the election begins. */
    private static final long HELD_MILLIS = 20;

    /** Time in which the leader sends a heartbeat on each of its connections. */
    private static final long HEARTBEAT_MILLIS = 130;

    @Override
    public String description() {
        return "Isolates one leader and suspends the next, and reads from each after a write at its successor.";
    }

    @Override
    public Capability needs() {
        return Capability.PROXIES;
    }

    @Override
    public Evidence inject(Testbed bed) {
        int exposed = (attempt(bed, false) ? 1 : 0) + (attempt(bed, true) ? 1 : 0);
        return new Evidence(exposed > 0, exposed + " of " + TRIES + " reads were sent to a deposed leader");
    }

    /** Returns whether the stream of the old leader was still open for the read. */
    private static boolean attempt(Testbed bed, boolean suspends) {
        bed.cluster().awaitAllReady();
        try (RawSession pinned = sessionAtLeader(bed, bed.nodes().all())) {
            String leader = node(bed, pinned);
            List<String> others = bed.nodes().except(leader);
            long counter = add(bed, pinned.address());
            await(read(bed, pinned, counter));

            boolean holdsReplies = !suspends && bed.random().nextBoolean();
            if (suspends) {
                bed.nodes().pause(List.of(leader));
            } else {
                isolate(bed, leader, others, holdsReplies);
            }
            String next;
            try (RawSession successor = sessionAtLeader(bed, others)) {
                next = node(bed, successor);
                add(bed, successor.address());
            }
            boolean isExposed = pinned.isOpen();
            CompletableFuture<?> answer = read(bed, pinned, counter);
            if (!suspends) {
                Await.pause(holdsReplies ? HELD_MILLIS : ISOLATED_MILLIS);
                // The other follower comes first, because each request of the successor deposes the old leader.
                List<String> follower =
                        others.stream().filter(node -> !node.equals(next)).toList();
                bed.network().links(leader, follower).forEach(link -> link.stall(connection -> false));
                Await.within(Duration.ofMillis(ISOLATED_MILLIS), answer::isDone);
            }
            bed.restore();
            await(answer);
            return isExposed;
        }
    }

    /**
     * Cuts the leader off, and may hold replies of its own term back. After a silence, a leader asks for terms
     * only if such a reply arrives. Otherwise it sends a heartbeat, whose reply deposes it before any round.
     */
    private static void isolate(Testbed bed, String leader, List<String> others, boolean holdsReplies) {
        // Ratis checks its majority 800 ms after the last commit. With a later reply, the leader passes that check.
        Await.pause(HEARTBEAT_MILLIS);
        if (holdsReplies) {
            others.forEach(follower -> bed.network().link(follower, leader).stall());
            Await.pause(HEARTBEAT_MILLIS);
        }
        bed.network().links(leader, others).forEach(Link::stall);
    }

    /** Increments the counter, and returns its id. An older client would send its requests to the old leader. */
    private static long add(Testbed bed, String address) {
        try (HoldfastClient client = HoldfastClient.connect(address)) {
            SharedValue<Long> counter = client.value(bed.prefix() + KEY, Typecode.INT64, 0L);
            HistoryRecord invocation = bed.recorder().invoke(KEY, "add", List.of());
            bed.recorder().complete(invocation, RecordType.OK, List.of(counter.addAndGet(1L)), "");
            return counter.id();
        }
    }

    private static CompletableFuture<?> read(Testbed bed, RawSession session, long counter) {
        HistoryRecord invocation = bed.recorder().invoke(KEY, "read", List.of());
        CompletableFuture<Optional<Long>> answer = new CompletableFuture<>();
        session.read(counter, answer::complete);
        return answer.thenAccept(value -> bed.recorder()
                .complete(
                        invocation,
                        value.isPresent() ? RecordType.OK : RecordType.FAIL,
                        value.stream().toList(),
                        ""));
    }

    private static void await(CompletableFuture<?> answer) {
        Await.until(PATIENCE, answer::isDone, "a node neither answers a read nor ends its stream");
    }

    private static RawSession sessionAtLeader(Testbed bed, List<String> nodes) {
        String addresses = nodes.stream().map(node -> address(bed, node)).collect(Collectors.joining(","));
        return Await.answer(PATIENCE, () -> RawSession.atLeader(addresses), () -> "none of " + nodes + " leads");
    }

    private static String node(Testbed bed, RawSession session) {
        return bed.nodes().all().stream()
                .filter(node -> address(bed, node).equals(session.address()))
                .findFirst()
                .orElseThrow();
    }

    private static String address(Testbed bed, String node) {
        return bed.cluster().config().requireMember(node).client().toString();
    }
}
