// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.protocol.ClusterVersions;
import io.holdfast.protocol.Limits;
import io.holdfast.protocol.SessionId;
import io.holdfast.protocol.v1.AccessRules;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.Outcome;
import io.holdfast.protocol.v1.Right;
import io.holdfast.statemachine.RestoredState;
import io.holdfast.statemachine.Script;
import io.holdfast.statemachine.access.CommandCheck;
import io.holdfast.statemachine.access.Policy;
import io.holdfast.statemachine.log.LogItem;
import io.holdfast.statemachine.store.Tables;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The life of feeds, their limits and rights, and the bounds of the history. */
class FeedsTest {
    private final Script script = new Script().play("a open D dict | a created");

    @Test
    void subscribe_invalidFeedOrOldVersion_isRefused() {
        script.play("a subscribe ~* | a INVALID_ARGUMENT\na subscribe " + "n".repeat(513) + " | a TOO_LARGE");
        assertThat(script.call(script.session("a"), Watcher.subscribing("")).hasRefused())
                .isTrue();
        assertThat(script.kernel().history().feeds()).isEmpty();
        new Script().version(ClusterVersions.WATCHES - 1).play("a subscribe D | a UNSUPPORTED");
    }

    @Test
    void feed_outlivesItsSession_andEndsTenMinutesAfterItsRenewal() {
        Watcher watcher = Watcher.of(script, "D");
        script.play("close watcher | -\ntick 599s | -\na subscribe D | a renewed\ntick 599s | -\nrestart | -");
        script.answer("a dict.put D 1 2");
        assertThat(watcher.next()).isEqualTo("D put 1=2");

        script.answer("tick 1s");
        assertThat(watcher.next()).isEqualTo("COMPACTED");
        script.play("a subscribe D | a subscribed");
        assertThat(watcher.next()).isEqualTo("COMPACTED");
    }

    @Test
    void subscribe_aboveALimit_refusesOnlyNewFeeds() {
        SessionId ann = script.open("ann", 7);
        subscribe(ann, "ann/", Limits.FEEDS_PER_USER);
        assertThat(script.call(ann, Watcher.subscribing("more")).getRefused().getBound())
                .isEqualTo("feeds-per-user");
        subscribe(script.session("a"), "any/", Limits.FEEDS - Limits.FEEDS_PER_USER);
        script.restart();

        assertThat(script.call(script.session("a"), Watcher.subscribing("more"))
                        .getRefused()
                        .getBound())
                .isEqualTo("feeds");
        script.play("ann subscribe any/0 | ann renewed");
        assertThat(script.kernel().history().feeds()).hasSize(Limits.FEEDS);
    }

    private void subscribe(SessionId session, String prefix, int feeds) {
        script.applyAll(IntStream.range(0, feeds)
                .mapToObj(i -> script.item(session, Watcher.subscribing(prefix + i)))
                .toArray(LogItem[]::new));
    }

    @Test
    void subscribe_whileADiskIsLow_onlyRenews() {
        script.play("a subscribe D | a subscribed");

        assertThat(onLowDisk("D").hasDone()).isTrue();
        assertThat(onLowDisk("E").getRefused().getBound()).isEqualTo("disk.low");
        assertThat(script.kernel().history().feeds()).hasSize(1);
    }

    private Outcome onLowDisk(String feed) {
        LogItem.Builder item = script.item(script.session("a"), Watcher.subscribing(feed)).toBuilder();
        item.getCommandBuilder().setLowDisk("n1");
        return script.apply(item.build()).completions().get(0).outcome();
    }

    @Test
    void subscribe_needsOneGrantToReadAllItsNames() {
        AccessRules.Builder rules = AccessRules.newBuilder().setEnabled(true);
        rules.addUsersBuilder().setId(7).setName("ann").addRoles("readers");
        var role = rules.addRolesBuilder().setName("readers");
        role.addGrantsBuilder().setRight(Right.RIGHT_READ).setName("jobs/").setPrefix(true);
        role.addGrantsBuilder().setRight(Right.RIGHT_READ).setName("one");
        role.addGrantsBuilder().setRight(Right.RIGHT_WRITE).setName("written");
        Policy policy = new Policy(rules.build());

        assertThat(Stream.of("jobs/*", "jobs/a*", "jobs/a", "jobs*", "*", "one", "one*", "written")
                        .filter(feed -> CommandCheck.nameRefusal(
                                        policy, 7, Watcher.subscribing(feed).build())
                                == null))
                .containsExactly("jobs/*", "jobs/a*", "jobs/a", "one");
    }

    @Test
    void history_afterFiveMinutes_endsOnlyWatchesThatLackTheEvent() {
        Watcher late = Watcher.of(script, "D");
        script.answer("a dict.put D 1 2");
        Watcher current = new Watcher(script, "D", "", script.kernel().revision());
        script.answer("tick 299s");
        script.answer("a dict.remove D 1");
        assertThat(script.kernel().history().floor()).isZero();
        script.answer("tick 1s");

        assertThat(late.next()).isEqualTo("COMPACTED");
        assertThat(current.next()).isEqualTo("D removed 1 by command");
    }

    @Test
    @Tag("slow")
    void history_inEntriesWithoutWork_staysWithinItsBytes() {
        Watcher late = Watcher.of(script, "D");
        script.work(1);
        Command.Builder put = Command.newBuilder();
        put.getDictBuilder()
                .setObject(script.object("D").value())
                .getPutBuilder()
                .setKey(script.value("1"))
                .getValueBuilder()
                .setText("x".repeat(1_000_000));
        for (int i = 1; i <= 70; i++) {
            script.apply(script.item(script.session("a"), put.clone().addAcknowledged(i)));
            assertThat(script.kernel().history().bytes()).isLessThanOrEqualTo(Limits.HISTORY_BYTES);
        }

        assertThat(late.next()).isEqualTo("COMPACTED");
        long oldest = script.call(script.session("a"), Watcher.subscribing("D"))
                .getDone()
                .getSubscribed()
                .getOldest();
        assertThat(new Watcher(script, "D", "", oldest).read(Long.MAX_VALUE).batches())
                .hasSize(67);
    }

    @Test
    void restore_endsAllWatches_andKeepsNoEvents() {
        Watcher watcher = Watcher.of(script, "D");
        script.answer("a dict.put D 1 2");

        RestoredState.prepare(script.store(), 1_000, ClusterVersions.LATEST);
        script.restart();

        assertThat(script.view().scan(Tables.HISTORY, Tables.HISTORY.key(), 1)).isEmpty();
        assertThat(script.kernel().history().floor()).isEqualTo(1_000);
        script.play("b subscribe D | b subscribed");
        assertThat(watcher.next()).isEqualTo("COMPACTED");
        Watcher fresh = new Watcher(script, "D", "", script.kernel().revision());
        script.answer("b dict.put D 3 4");
        assertThat(fresh.next()).isEqualTo("D put 3=4");
    }

    @Test
    void inspection_listsTheFeedsThatCoverTheObject() {
        script.answer("a open jobs/7 dict");
        Stream.of("*", "jobs/*", "jobs/6*", "jobs/7", "jobs/70*", "jobs/").forEach(feed -> Watcher.of(script, feed));

        assertThat(script.inspect(script.object("jobs/7")).getFeedsList())
                .extracting(feed -> feed.getFeed())
                .containsExactly(Watcher.feed("jobs/7"), Watcher.feed("jobs/*"), Watcher.feed("*"));
    }
}
