// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.protocol.ClusterVersions;
import io.holdfast.protocol.ObjectId;
import io.holdfast.protocol.SessionId;
import io.holdfast.protocol.v1.EventParameters;
import io.holdfast.protocol.v1.Parameters;
import io.holdfast.protocol.v1.Value;
import io.holdfast.statemachine.core.ApplyResult;
import io.holdfast.statemachine.event.EventDsl;
import io.holdfast.statemachine.log.LogItem;
import io.holdfast.statemachine.queue.QueueDsl;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests that many long tasks delay a short one by few entries. The old rules show what the load can do. */
class SharedWorkTest {
    private static final int LONG_TASKS = 20;
    private static final int WAITS = 250;
    private static final int WORK = 4_000;
    private static final int SMALL = 20;
    private static final int BEFORE = ClusterVersions.SHARED_WORK - 1;
    private static final Parameters EVENT = Parameters.newBuilder()
            .setEvent(EventParameters.getDefaultInstance())
            .build();

    /** Sessions that each wait for their own event. The last one has few waits. */
    private static final class Load {
        final Script script;
        final List<SessionId> sessions = new ArrayList<>();
        final List<ObjectId> events = new ArrayList<>();

        Load(int version, int waitsOfTheLast) {
            script = new Script().version(version);
            for (int i = 0; i <= LONG_TASKS; i++) {
                SessionId session = script.session("s" + i);
                ObjectId event = script.openObject(session, "E" + i, EVENT);
                script.applyAll(IntStream.range(0, i < LONG_TASKS ? WAITS : waitsOfTheLast)
                        .mapToObj(_ -> script.item(session, EventDsl.await(event)))
                        .toArray(LogItem[]::new));
                sessions.add(session);
                events.add(event);
            }
            script.work(WORK);
        }

        SessionId last() {
            return sessions.get(LONG_TASKS);
        }

        /** Sets all events with one entry, from that index on and then the rest. */
        void setAll(int first) {
            script.apply(IntStream.rangeClosed(first, first + LONG_TASKS)
                    .map(i -> i % sessions.size())
                    .mapToObj(i -> script.item(sessions.get(i), EventDsl.set(events.get(i))))
                    .toArray(LogItem[]::new));
        }

        /** Finishes all work, and returns the number of the last entry that matches, counted from 1. */
        int lastEntryWith(Predicate<ApplyResult> wanted) {
            List<ApplyResult> entries = script.finish();
            return IntStream.rangeClosed(1, entries.size())
                    .filter(number -> wanted.test(entries.get(number - 1)))
                    .max()
                    .orElseThrow();
        }
    }

    private static int entriesUntilTheLastIsAnswered(int version, int itsWaits, int firstSet) {
        Load load = new Load(version, itsWaits);
        load.setAll(firstSet);
        return load.lastEntryWith(entry ->
                entry.completions().stream().anyMatch(each -> each.session().equals(load.last())));
    }

    private static int entriesUntilTheLastHasEnded(int version) {
        Load load = new Load(version, 1);
        load.script.expire(load.sessions.toArray(SessionId[]::new));
        return load.lastEntryWith(
                entry -> entry.ended().stream().anyMatch(each -> each.session().equals(load.last())));
    }

    /** Begins the end of a session whose steps each rewrite a waiting put, which takes more work than an entry has. */
    private static void beginLargeSteps(Script script) {
        SessionId ending = script.session("ending");
        ObjectId full = script.openObject(ending, "full", QueueDsl.parameters(1, 0, 0));
        List<Value> large = List.of(TestValues.text("x".repeat(100 * WORK)));
        IntStream.range(0, 3 * SMALL).forEach(i -> script.send(ending, QueueDsl.put(full, large, null)));
        script.work(WORK);
        script.close(ending);
    }

    private static long entriesThatAnswer(Script script, SessionId session) {
        return script.finish().stream()
                .filter(entry -> entry.completions().stream()
                        .anyMatch(each -> each.session().equals(session)))
                .count();
    }

    private static long entriesForItemsBesideLargeSteps(int version) {
        Script script = new Script().version(version);
        SessionId other = script.session("other");
        ObjectId free = script.openObject(other, "free", QueueDsl.parameters(0, 0, 0));
        beginLargeSteps(script);

        script.apply(IntStream.range(0, SMALL)
                .mapToObj(i -> script.item(other, QueueDsl.put(free, List.of(TestValues.integer(i)), null)))
                .toArray(LogItem[]::new));
        return entriesThatAnswer(script, other);
    }

    private static long entriesForWaitersBesideLargeSteps(int version) {
        Script script = new Script().version(version);
        SessionId other = script.session("other");
        ObjectId event = script.openObject(other, "event", EVENT);
        IntStream.range(0, WAITS).forEach(i -> script.send(other, EventDsl.await(event)));
        beginLargeSteps(script);

        script.send(other, EventDsl.set(event));
        return entriesThatAnswer(script, other);
    }

    @Test
    void items_keepTheirShare_besideStepsThatExceedTheBudget() {
        assertThat(entriesForItemsBesideLargeSteps(ClusterVersions.KEPT_SHARES)).isOne();
        assertThat(entriesForItemsBesideLargeSteps(ClusterVersions.KEPT_SHARES - 1))
                .isEqualTo(SMALL);
    }

    @Test
    void waiters_keepTheirShare_besideStepsThatExceedTheBudget() {
        assertThat(entriesForWaitersBesideLargeSteps(ClusterVersions.KEPT_SHARES))
                .isLessThan(3 * SMALL);
        assertThat(entriesForWaitersBesideLargeSteps(ClusterVersions.KEPT_SHARES - 1))
                .isGreaterThan(3 * SMALL);
    }

    @Test
    void item_behindItemsThatServeManyWaiters_isAppliedSoon() {
        assertThat(entriesUntilTheLastIsAnswered(ClusterVersions.SHARED_WORK, 0, 0))
                .isLessThanOrEqualTo(3);
        assertThat(entriesUntilTheLastIsAnswered(BEFORE, 0, 0)).isGreaterThan(15);
    }

    @Test
    void objectWithFewWaiters_isServedBetweenThoseWithMany() {
        assertThat(entriesUntilTheLastIsAnswered(ClusterVersions.SHARED_WORK, 40, LONG_TASKS))
                .isBetween(2, 20);
    }

    @Test
    void smallSession_endsBetweenLargeOnes() {
        assertThat(entriesUntilTheLastHasEnded(ClusterVersions.SHARED_WORK)).isLessThanOrEqualTo(12);
        assertThat(entriesUntilTheLastHasEnded(BEFORE)).isGreaterThan(24);
    }
}
