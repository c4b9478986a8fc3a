// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.health;

import io.holdfast.protocol.v1.InspectQuery;
import io.holdfast.protocol.v1.Inspection;
import io.holdfast.protocol.v1.Kind;
import io.holdfast.protocol.v1.NamesQuery;
import io.holdfast.protocol.v1.Query;
import io.holdfast.protocol.v1.Right;
import io.holdfast.protocol.v1.SessionSummary;
import io.holdfast.server.raft.RaftNode;
import io.holdfast.statemachine.StateCursor;
import io.holdfast.statemachine.access.Caller;
import io.holdfast.statemachine.access.Policy;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Metrics of waits, named queues and usage. They are read from a cursor, so they do not delay the log. */
final class StateMetrics {
    private static final Logger LOG = LoggerFactory.getLogger(StateMetrics.class);
    private static final int PAGE = 1_000;

    /** Factor between the duration of an update and the pause after it: updates use about 1 % of a processor. */
    private static final int PAUSE_FACTOR = 100;

    private static final long MAX_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final RaftNode raft;
    private final Optional<String> queuePrefix;
    private final LabelledGauges<Inspection> queues;
    private final UsageMetrics usage;
    private final AtomicLong waiters = new AtomicLong();
    private final AtomicLong oldestNanos = new AtomicLong();
    private volatile List<Inspection> inspected = List.of();
    private List<Inspection> shown = List.of();
    private long nextAt = System.nanoTime();

    StateMetrics(MeterRegistry registry, RaftNode raft, Optional<String> queuePrefix) {
        this.raft = raft;
        this.queuePrefix = queuePrefix;
        this.usage = new UsageMetrics(registry);
        this.queues = new LabelledGauges<>(registry, "queue", Inspection::getName)
                .add(
                        "queue.items",
                        "Items in the queue",
                        each -> each.getQueue().getSize())
                .add(
                        "queue.deliveries",
                        "Items that consumers have not acknowledged",
                        each -> each.getQueue().getDelivered())
                .add(
                        "queue.dead.letters",
                        "Items that have reached the limit of deliveries",
                        each -> each.getQueue().getDeadLetters());
        Gauge.builder("holdfast.waiters", waiters, AtomicLong::get)
                .description("Commands that wait for an object")
                .register(registry);
        Gauge.builder("holdfast.oldest.wait.seconds", oldestNanos, nanos -> nanos.get() / 1e9)
                .description("Time for which the oldest command has waited")
                .register(registry);
    }

    /** Reads the state again, unless the last update is too recent. One thread at a time calls this method. */
    void update() {
        long began = System.nanoTime();
        if (began - nextAt < 0) {
            return;
        }
        try (StateCursor state = raft.state().openCursor()) {
            countWaits(state);
            usage.read(state);
            queuePrefix.ifPresent(prefix -> inspected = inspectQueues(state, prefix));
        } catch (IOException | IllegalStateException e) {
            LOG.debug("state not readable, keeping its metrics cause={}", e.toString());
        }
        nextAt = began + Math.min(MAX_PAUSE_NANOS, PAUSE_FACTOR * (System.nanoTime() - began));
    }

    /** Leaves only the series of the queues and prefixes that a user may inspect, until the next call. */
    void show(Policy policy, long user) {
        usage.show(policy, user);
        List<Inspection> visible = inspected.stream()
                .filter(queue -> Stream.of(Right.RIGHT_READ, Right.RIGHT_WRITE, Right.RIGHT_MANAGE)
                        .anyMatch(right -> policy.allows(user, right, queue.getName())))
                .toList();
        if (!visible.equals(shown)) {
            queues.set(visible);
            shown = visible;
        }
    }

    private void countWaits(StateCursor state) {
        long count = 0;
        long oldest = 0;
        List<SessionSummary> page = state.sessions(0, PAGE);
        while (!page.isEmpty()) {
            for (SessionSummary session : page) {
                count += session.getWaits();
                oldest = Math.max(oldest, session.getOldestWaitNanos());
            }
            page = state.sessions(page.get(page.size() - 1).getSession(), PAGE);
        }
        waiters.set(count);
        oldestNanos.set(oldest);
    }

    /** Inspects the queues among the first page of names, which bounds the number of series. */
    private static List<Inspection> inspectQueues(StateCursor state, String prefix) {
        Query names = Query.newBuilder()
                .setNames(NamesQuery.newBuilder().setPrefix(prefix).setLimit(PAGE))
                .build();
        return state.answer(names, Caller.NODE).getNames().getObjectsList().stream()
                .filter(object -> object.getKind() == Kind.KIND_QUEUE)
                .map(queue -> InspectQuery.newBuilder().setObject(queue.getObject()))
                .map(inspect -> state.answer(
                                Query.newBuilder().setInspect(inspect).build(), Caller.NODE)
                        .getInspection())
                .filter(Inspection::hasQueue)
                .toList();
    }
}
