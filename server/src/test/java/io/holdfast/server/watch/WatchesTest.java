// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Status;
import io.holdfast.protocol.Limits;
import io.holdfast.protocol.v1.AccessRules;
import io.holdfast.protocol.v1.Grant;
import io.holdfast.protocol.v1.RefusalCode;
import io.holdfast.protocol.v1.Right;
import io.holdfast.protocol.v1.Role;
import io.holdfast.protocol.v1.StartWatch;
import io.holdfast.protocol.v1.User;
import io.holdfast.protocol.v1.WatchEvent;
import io.holdfast.server.access.Login;
import io.holdfast.server.gateway.stream.LimitMeters;
import io.holdfast.server.metrics.LimitMetrics;
import io.holdfast.statemachine.access.Policy;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class WatchesTest {
    private final WatchRig rig = new WatchRig();
    private final long start = rig.subscribe("a");

    @AfterEach
    void close() {
        rig.close();
    }

    private FakeWatch watch() {
        return rig.drain(rig.watch("a", start));
    }

    private StartWatch.Builder request() {
        return StartWatch.newBuilder().setFeed(WatchRig.feed("a")).setAfter(start);
    }

    @Test
    void pendingBatches_travelInOneMessage_whoseBytesWatchersShare() {
        FakeWatch one = watch();
        FakeWatch other = watch();
        List<WatchEvent> events = List.of(rig.put("a", 1), rig.put("a", 2));
        rig.run();

        assertThat(one.unread).singleElement().isSameAs(other.unread.peek());
        assertThat(rig.drain(one).events()).isEqualTo(events);
    }

    @Test
    void progress_comesEachSecond_andAsSoonAsARequestedRevisionIsApplied() {
        FakeWatch watch = watch();
        watch.requestProgress(start + 1);
        watch.requestProgress(start + 3);
        watch.requestProgress(start + 2);
        assertThat(rig.drain(watch).responses).hasSize(1);
        for (int i = 0; i < 3; i++) {
            long applied = rig.applyOther();
            assertThat(rig.drain(watch).through).isEqualTo(applied);
        }

        long last = rig.applyOther();
        assertThat(rig.drain(watch).through).isEqualTo(last - 1);
        rig.staleness = OptionalLong.of(77);
        rig.ticks(3);
        assertThat(rig.drain(watch).through).isEqualTo(last);
        assertThat(watch.responses.get(watch.responses.size() - 1).getAgeNanos())
                .isEqualTo(77);
    }

    @Test
    void nodeThatIsBehind_sendsNoOldEventsAndNoOldProgress() {
        FakeWatch watch = rig.drain(rig.watch("a", start + 2));
        rig.put("a", 1);
        rig.ticks(4);
        assertThat(rig.drain(watch).responses).hasSize(2);
        rig.put("a", 1);
        WatchEvent next = rig.put("a", 1);

        assertThat(rig.drain(watch).events()).containsExactly(next);
    }

    @Test
    void starvedWatcher_holdsOneMessage_andLaterGetsAllEventsFromTheStore() {
        FakeWatch slow = watch();
        FakeWatch fast = watch();
        List<WatchEvent> events = new ArrayList<>();
        while (events.size() * 500_000L < 2 * RecentBatches.BYTES) {
            events.add(rig.put("a", 500_000));
            assertThat(rig.drain(fast).through).isEqualTo(rig.revision);
            rig.ticks(1);
        }

        assertThat(slow.unread).hasSize(1).allMatch(message -> message.length <= WatchLimits.MESSAGE_BYTES);
        assertThat(rig.meters.get("holdfast.watch.history.reads").counter().count())
                .isZero();
        assertThat(rig.drain(slow).events().equals(events)).as("has all events").isTrue();
        assertThat(rig.meters.get("holdfast.watch.history.reads").counter().count())
                .isPositive();
    }

    @Test
    void stalledWatchers_shrinkTheMessagesOfOthers_butStopNone() {
        List<FakeWatch> stalled = IntStream.range(0, 600).mapToObj(i -> watch()).toList();
        FakeWatch reading = watch();
        WatchEvent large = rig.put("a", 100_000);
        rig.run();

        assertThat(rig.meters.used(WatchLimits.UNSENT))
                .isBetween(WatchLimits.POOL_BYTES * 0.99, (double) WatchLimits.POOL_BYTES);
        assertThat(reading.unread.element().length).isLessThan(2 * WatchLimits.OWN_BYTES);
        assertThat(rig.drain(reading).events()).containsExactly(large);
        stalled.forEach(watch -> watch.listener.onCancel());
        rig.run();
        assertThat(rig.meters.used(WatchLimits.UNSENT)).isZero();
        assertThat(rig.watches.count()).isEqualTo(1);
    }

    @Test
    void feedThatLapsesAndReturns_endsItsWatches() {
        FakeWatch watch = watch();
        rig.feeds.clear();
        rig.applyOther();
        rig.subscribe("a");
        rig.put("a", 1);

        assertThat(rig.drain(watch).through).isEqualTo(start);
        assertThat(watch.ended.getCode()).isEqualTo(RefusalCode.COMPACTED);
    }

    @Test
    void trimmedHistory_endsOnlyTheWatchersThatNeedIt() {
        rig.subscribe("b");
        FakeWatch idle = rig.drain(rig.watch("b", rig.revision));
        FakeWatch slow = rig.watch("a", start);
        long trimmed = rig.put("a", 1).getRevision();
        rig.ticks(1);
        rig.floor = trimmed;
        rig.applyOther();
        rig.ticks(1);

        assertThat(rig.drain(slow).ended.getCode()).isEqualTo(RefusalCode.COMPACTED);
        assertThat(rig.drain(idle).status).isNull();
    }

    private static Policy policy(String readable) {
        return new Policy(AccessRules.newBuilder()
                .setEnabled(true)
                .addUsers(User.newBuilder()
                        .setId(WatchRig.USER.user())
                        .setName("app")
                        .addRoles("role"))
                .addRoles(Role.newBuilder()
                        .setName("role")
                        .addGrants(Grant.newBuilder().setRight(Right.RIGHT_READ).setName(readable)))
                .build());
    }

    @Test
    void revokedRight_endsTheWatch_beforeTheNextEvent() {
        rig.policy = policy("a");
        FakeWatch watch = watch();
        WatchEvent allowed = rig.put("a", 1);
        rig.drain(watch);
        rig.policy = policy("b");
        rig.put("a", 1);

        assertThat(rig.drain(watch).events()).containsExactly(allowed);
        assertThat(watch.ended.getCode()).isEqualTo(RefusalCode.PERMISSION_DENIED);
    }

    @Test
    void nodeThatMayLackANewGrant_holdsTheEventsBack_untilItHasCaughtUp() {
        rig.policy = policy("b");
        rig.staleness = OptionalLong.of(TimeUnit.SECONDS.toNanos(1));
        WatchEvent event = rig.put("a", 1);
        FakeWatch watch = watch();
        assertThat(watch.through).isEqualTo(start);
        assertThat(watch.status).isNull();

        rig.policy = policy("a");
        rig.ticks(1);
        assertThat(rig.drain(watch).events()).containsExactly(event);
    }

    @Test
    void nodeThatCannotServe_sendsItsClientsElsewhere() {
        FakeWatch foreign = rig.watch(request().setCluster("other"));
        FakeWatch running = rig.watch(request().setCluster("own"));
        assertThat(running.status).isNull();
        rig.staleness = OptionalLong.of(TimeUnit.MINUTES.toNanos(1));
        rig.ticks(1);
        rig.staleness = OptionalLong.empty();
        FakeWatch early = watch();
        rig.staleness = OptionalLong.of(0);
        FakeWatch last = watch();
        rig.watches.close();

        assertThat(List.of(foreign, running, early, last, watch()))
                .extracting(watch -> watch.status.getCode())
                .containsOnly(Status.Code.UNAVAILABLE);
    }

    @Test
    void wrongRequests_endTheWatch_withTheirCause() {
        FakeWatch silent = rig.open();
        FakeWatch unstarted = rig.open();
        unstarted.requestProgress(0);
        FakeWatch negative = watch();
        negative.requestProgress(-1);
        rig.ticks(21);

        assertThat(List.of(silent, unstarted, negative, rig.watch(request().clearAfter()), rig.watch("", start)))
                .extracting(watch -> rig.drain(watch).ended.getCode())
                .containsOnly(RefusalCode.INVALID_ARGUMENT);
        FakeWatch tooLong = rig.watch(request().setKeyPrefix("k".repeat(Limits.KEY_PREFIX_BYTES + 1)));
        assertThat(rig.drain(tooLong).ended.getBound()).isEqualTo("key-prefix-bytes");
    }

    @Test
    void watchThatFailsToSend_endsAlone() {
        FakeWatch failing = watch();
        FakeWatch other = watch();
        failing.failsToSend = true;
        WatchEvent event = rig.put("a", 1);

        assertThat(rig.drain(other).events()).containsExactly(event);
        assertThat(failing.status.getCode()).isEqualTo(Status.Code.INTERNAL);
    }

    @Test
    void watchAboveTheLimitOfItsConnection_isRefused_untilAnotherOneHasEnded() {
        List<FakeWatch> open = IntStream.range(0, WatchLimits.WATCHES_PER_CONNECTION)
                .mapToObj(i -> watch())
                .toList();
        assertThat(watch().ended.getBound()).isEqualTo(WatchLimits.PER_CONNECTION);
        open.get(0).listener.onCancel();
        assertThat(watch().ended).isNull();
        rig.connection = new Object();
        assertThat(watch().ended).isNull();
    }

    @Test
    void limitsOfUsersAndOfTheNode_areNamed_andLeaveAReserve() {
        LimitMeters meters = new LimitMeters();
        WatchLimits limits = new WatchLimits(3, 2, new LimitMetrics(meters));
        List<Login> users = IntStream.range(1, 4)
                .mapToObj(id -> new Login(id, "user" + id, "", policy -> true))
                .toList();
        assertThat(limits.take(users.get(0), this)).isNull();
        assertThat(limits.take(users.get(0), this)).isNull();
        assertThat(limits.take(users.get(0), this).getBound()).isEqualTo(WatchLimits.PER_USER);
        assertThat(limits.take(users.get(1), this)).isNull();
        assertThat(limits.take(users.get(1), this).getBound()).isEqualTo(WatchLimits.PER_NODE);
        assertThat(limits.take(users.get(2), this)).isNull();
        assertThat(meters.used(WatchLimits.PER_NODE)).isEqualTo(4);
        assertThat(meters.refused(WatchLimits.PER_NODE)).isEqualTo(1);
    }
}
