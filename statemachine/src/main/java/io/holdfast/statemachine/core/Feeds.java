// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.core;

import io.holdfast.protocol.ClusterVersions;
import io.holdfast.protocol.Limits;
import io.holdfast.protocol.v1.Feed;
import io.holdfast.protocol.v1.FeedInspection;
import io.holdfast.protocol.v1.Refusal;
import io.holdfast.protocol.v1.Reply;
import io.holdfast.protocol.v1.Subscribed;
import io.holdfast.statemachine.history.FeedRules;
import io.holdfast.statemachine.history.HistoryReader;
import io.holdfast.statemachine.rows.FeedRow;
import io.holdfast.statemachine.store.Key;
import io.holdfast.statemachine.store.Tables;
import io.holdfast.statemachine.store.View;
import io.holdfast.statemachine.usage.Quotas;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Creates, renews and ends feeds: the names and prefixes whose events the history keeps. */
public final class Feeds {
    private final EntryContext context;
    private final FeedIndex index = new FeedIndex();

    /** Feed that the current item has written. The index follows after the item, because no rollback restores it. */
    private @Nullable Written written;

    private record Written(Feed feed, @Nullable FeedRow before) {}

    Feeds(EntryContext context) {
        this.context = context;
    }

    /** Continues from the state in the store. */
    void load() {
        for (View.Row<FeedRow> row : context.rows().scan(Tables.FEEDS, Tables.FEEDS.key(), Integer.MAX_VALUE)) {
            index.add(FeedRules.feed(row.key()), row.row());
        }
    }

    boolean isEmpty() {
        return index.size() == 0;
    }

    /** Returns {@link FeedRules#start} of each feed. Later changes do not affect the map. */
    Map<Key, Long> since() {
        return index.since();
    }

    /** Returns whether the events of the object with that name are kept; false for the empty name. */
    boolean covers(String name) {
        return !isEmpty() && !name.isEmpty() && index.covers(name);
    }

    /** Returns the user that created the narrowest feed of a covered name; without a user, the feed is the account. */
    long accountOf(String name) {
        FeedRow row =
                context.rows().require(Tables.FEEDS, FeedRules.key(Objects.requireNonNull(index.narrowest(name))));
        return row.getUser() > 0 ? row.getUser() : row.getSince();
    }

    /** Notes that the history has dropped events of these names, up to these revisions. No rollback may follow. */
    void raiseFloors(Map<String, Long> dropped) {
        List<Map.Entry<String, Long>> latestFirst = new ArrayList<>(dropped.entrySet());
        latestFirst.sort(Map.Entry.comparingByValue(Comparator.reverseOrder())); // so one visit suffices for each feed
        Set<Feed> visited = new LinkedHashSet<>();
        for (Map.Entry<String, Long> last : latestFirst) {
            for (Feed feed = index.narrowest(last.getKey());
                    feed != null && visited.add(feed);
                    feed = index.wider(feed)) {
                FeedRow row = context.rows().require(Tables.FEEDS, FeedRules.key(feed));
                if (FeedRules.start(row) < last.getValue()) {
                    FeedRow raised = row.toBuilder().setFloor(last.getValue()).build();
                    context.rows().upsert(Tables.FEEDS, FeedRules.key(feed), raised);
                    index.setStart(feed, raised);
                }
            }
        }
    }

    /** Returns the feeds that cover a name: its own, then those of its prefixes, the longest first. */
    public static List<FeedInspection> inspect(ReadContext context, String name) {
        if (name.isEmpty()) {
            return List.of();
        }
        Feed own = Feed.newBuilder().setName(name).build();
        FeedRow row = context.view().get(Tables.FEEDS, FeedRules.key(own));
        List<FeedInspection> found = new ArrayList<>(row == null ? List.of() : List.of(inspect(context, own, row)));
        Key end = prefixKey(name).next();
        for (View.Row<FeedRow> last; (last = context.view().last(Tables.FEEDS, prefixKey(""), end)) != null; ) {
            Feed feed = FeedRules.feed(last.key());
            if (FeedRules.covers(feed, name)) {
                found.add(inspect(context, feed, last.row()));
                end = last.key();
            } else {
                end = prefixKey(Quotas.commonPrefix(name, feed.getName())).next();
            }
        }
        return List.copyOf(found);
    }

    private static Key prefixKey(String prefix) {
        String whole = prefix.replaceFirst("\\p{Cs}$", ""); // a common prefix may end within a surrogate pair
        return FeedRules.key(Feed.newBuilder().setName(whole).setPrefix(true).build());
    }

    /** Describes one feed. */
    public static FeedInspection inspect(ReadContext context, Feed feed, FeedRow row) {
        return FeedInspection.newBuilder()
                .setFeed(feed)
                .setSince(row.getSince())
                .setLeftNanos(Math.max(0, row.getDeadline() - context.now()))
                .build();
    }

    /** Creates the feed, or renews it. */
    public CommandOutcome subscribe(Feed given) {
        if (context.version() < ClusterVersions.WATCHES) {
            return CommandOutcome.unsupported();
        }
        Refusal invalid = FeedRules.refusal(given);
        if (invalid != null) {
            return new CommandOutcome.Refused(invalid);
        }
        Key key = FeedRules.key(given);
        FeedRow before = context.rows().get(Tables.FEEDS, key);
        long user = context.rows()
                .require(Tables.SESSIONS, Sessions.key(context.session()))
                .getUser();
        CommandOutcome tooMany = before == null ? limitRefusal(user) : null;
        if (tooMany != null) {
            return tooMany;
        }
        FeedRow.Builder row = before == null
                ? FeedRow.newBuilder().setSince(context.revision()).setUser(user)
                : before.toBuilder();
        context.rows()
                .upsert(
                        Tables.FEEDS,
                        key,
                        row.setDeadline(context.now() + Limits.FEED_TTL_NANOS).build());
        written = new Written(FeedRules.feed(key), before);
        return subscribed(row.build());
    }

    private CommandOutcome subscribed(FeedRow feed) {
        long floor = HistoryReader.head(context.rows()).getFloor();
        return new CommandOutcome.Done(Reply.newBuilder()
                .setSubscribed(Subscribed.newBuilder()
                        .setSince(feed.getSince())
                        .setOldest(Math.max(FeedRules.start(feed), floor))
                        .setTtlNanos(Limits.FEED_TTL_NANOS)));
    }

    private @Nullable CommandOutcome limitRefusal(long user) {
        String advice = " feeds, which is the limit. Watch a prefix instead of many names. A feed ends ten minutes"
                + " after its last watch.";
        if (index.size() >= Limits.FEEDS) {
            return CommandOutcome.exhausted("feeds", "The cluster has " + index.size() + advice);
        }
        return user != 0 && index.createdBy(user) >= Limits.FEEDS_PER_USER
                ? CommandOutcome.exhausted("feeds-per-user", "The user has created " + index.createdBy(user) + advice)
                : null;
    }

    /** Returns whether the outcome is that of the current command, which has created a feed. */
    static boolean isCreation(EntryContext context, CommandOutcome outcome) {
        return outcome instanceof CommandOutcome.Done done
                && done.reply().getSubscribed().getSince() == context.revision();
    }

    /** Updates the index after an item, unless its change was undone. */
    void settle() {
        Written change = written;
        if (change == null) {
            return;
        }
        written = null;
        FeedRow after = context.rows().get(Tables.FEEDS, FeedRules.key(change.feed()));
        FeedRow before = change.before();
        if (after != null && before != null) {
            index.renew(change.feed(), before, after);
        } else if (after != null) {
            index.add(change.feed(), after);
        }
    }

    /** Ends overdue feeds, at least one and as long as there is work left. */
    void endOverdue() {
        for (var first = index.first(); first != null; first = index.first()) {
            if (first.getKey().getDeadline() > context.now()) {
                return;
            }
            context.rows().deleteUnread(Tables.FEEDS, FeedRules.key(first.getValue()));
            index.remove(first.getValue(), first.getKey());
            if (!context.mayContinue()) {
                return;
            }
        }
    }
}
