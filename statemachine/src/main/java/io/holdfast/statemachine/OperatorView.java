// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine;

import com.google.protobuf.MessageLite;
import io.holdfast.protocol.ObjectId;
import io.holdfast.protocol.v1.Answer;
import io.holdfast.protocol.v1.CallerRights;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.Feed;
import io.holdfast.protocol.v1.FeedPage;
import io.holdfast.protocol.v1.Guard;
import io.holdfast.protocol.v1.HeldLock;
import io.holdfast.protocol.v1.InspectQuery;
import io.holdfast.protocol.v1.Inspection;
import io.holdfast.protocol.v1.Kind;
import io.holdfast.protocol.v1.LockCommand;
import io.holdfast.protocol.v1.LockForceRelease;
import io.holdfast.protocol.v1.LockKeyPage;
import io.holdfast.protocol.v1.NamedObject;
import io.holdfast.protocol.v1.Query;
import io.holdfast.protocol.v1.QueueClear;
import io.holdfast.protocol.v1.QueueCommand;
import io.holdfast.protocol.v1.Refusal;
import io.holdfast.protocol.v1.Right;
import io.holdfast.protocol.v1.WatchedFeed;
import io.holdfast.statemachine.access.Caller;
import io.holdfast.statemachine.access.Policy;
import io.holdfast.statemachine.access.QueryCheck;
import io.holdfast.statemachine.contents.ContentAdapter;
import io.holdfast.statemachine.contents.RefusedReadException;
import io.holdfast.statemachine.core.Feeds;
import io.holdfast.statemachine.core.ObjectRegistry;
import io.holdfast.statemachine.core.ReadContext;
import io.holdfast.statemachine.history.FeedRules;
import io.holdfast.statemachine.lock.LockReports;
import io.holdfast.statemachine.rows.FeedRow;
import io.holdfast.statemachine.rows.LockRow;
import io.holdfast.statemachine.rows.ObjectRow;
import io.holdfast.statemachine.rows.QueueRow;
import io.holdfast.statemachine.store.Key;
import io.holdfast.statemachine.store.KeyLocks;
import io.holdfast.statemachine.store.Table;
import io.holdfast.statemachine.store.Tables;
import io.holdfast.statemachine.store.View;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.function.Consumer;
import java.util.function.ToIntFunction;

/**
 * State of a cursor as one user may see it in the console. Each method checks the rights, and throws a {@link
 * RefusedReadException} for a missing right, a missing object or a wrong argument. Not safe for several threads.
 */
public final class OperatorView {
    /** Maximum number of lines of a page. */
    public static final int PAGE = 50;

    /** Number of rows of one table after which a search ends. */
    static final int EXAMINED = 200_000;

    /** Maximum number of rows that a search reads at once. */
    static final int CHUNK = 250;

    final ReadContext context;
    final QueryCheck check;
    private final QueryHandler queries;
    private final Caller caller;
    private boolean incomplete;

    /**
     * Counters of a queue.
     *
     * @param size the number of items that can be taken
     * @param stored the number of all items, including deliveries and delayed ones
     * @param firstId lower bound of the ids of the items that can be taken
     * @param lastId the last id that an item or a ticket has received
     * @param added grows by one with each item that is put
     */
    public record QueueCounts(NamedObject object, long size, long stored, long firstId, long lastId, long added) {}

    private record Held(long object, LockRow lock, LockRow grant) {}

    OperatorView(ReadContext context, QueryHandler queries, Caller caller) {
        this.context = context;
        this.queries = queries;
        this.caller = caller;
        this.check = queries.check(context, caller);
    }

    Answer answer(Query.Builder query) {
        Answer answer = queries.answer(context, query.build(), caller);
        if (answer.hasRefused()) {
            throw new RefusedReadException(answer.getRefused());
        }
        return answer;
    }

    void require(Right right, long object) {
        Refusal denied = check.rights().refusal(right, object);
        if (denied != null) {
            throw new RefusedReadException(denied);
        }
    }

    /** Returns the inspection of an object or, unless {@code key} is empty, of one key of a lock table. */
    public Inspection inspect(long object, String key) {
        return answer(Query.newBuilder()
                        .setInspect(InspectQuery.newBuilder().setObject(object).setKey(key)))
                .getInspection();
    }

    /** Returns whether the caller may inspect an existing object. */
    public boolean mayInspect(long object) {
        return check.mayInspect(object);
    }

    void requireKind(long object, Kind kind) {
        if (inspect(object, "").getKind() != kind) {
            throw new RefusedReadException(ObjectRegistry.missing(context, new ObjectId(object), kind));
        }
    }

    NamedObject named(long object) {
        ObjectRow row = ObjectRegistry.require(context.view(), new ObjectId(object));
        return NamedObject.newBuilder()
                .setObject(object)
                .setName(row.getName())
                .setKind(row.getKind())
                .build();
    }

    /** Returns the rights of the caller to an object. */
    public CallerRights rights(long object) {
        return CallerRights.newBuilder()
                .setRead(check.rights().allows(Right.RIGHT_READ, object))
                .setWrite(check.rights().allows(Right.RIGHT_WRITE, object))
                .setManage(check.rights().allows(Right.RIGHT_MANAGE, object))
                .build();
    }

    /** Returns whether a search of this view has ended before the end of its table. */
    public boolean isIncomplete() {
        return incomplete;
    }

    <R extends MessageLite> void search(Table<R> table, Consumer<View.Row<R>> action) {
        Key from = table.key();
        for (int examined = 0; examined < EXAMINED; examined += CHUNK) {
            List<View.Row<R>> rows =
                    context.view().scan(table, from, table.key().afterPrefix(), CHUNK);
            rows.forEach(action);
            if (rows.size() < CHUNK) {
                return;
            }
            from = rows.get(CHUNK - 1).key().next();
        }
        incomplete = true;
    }

    /** Returns up to {@code limit} locks, in the order in which they were granted. */
    public List<HeldLock> longestLocks(int limit) {
        Comparator<Held> oldestFirst =
                Comparator.comparingLong(held -> held.grant().getToken());
        PriorityQueue<Held> oldest = new PriorityQueue<>(oldestFirst.reversed());
        search(Tables.LOCKS, row -> {
            LockRow grant = LockReports.oldestGrant(context.view(), row.row());
            long object =
                    row.row().getTable() != 0 ? row.row().getTable() : row.key().number(0);
            if (grant != null
                    && (oldest.size() < limit
                            || grant.getToken() < oldest.element().grant().getToken())
                    && isVisible(object)) {
                addWithin(oldest, limit, new Held(object, row.row(), grant));
            }
        });
        return oldest.stream()
                .sorted(oldestFirst)
                .map(held -> HeldLock.newBuilder()
                        .setObject(named(held.object()))
                        .setKey(held.lock().getKey())
                        .setState(LockReports.state(forInspection(held.object()), held.lock(), held.grant()))
                        .build())
                .toList();
    }

    /** Tests the row of the object too, because the rows of its kind may be removed by a later entry. */
    private boolean isVisible(long object) {
        return ObjectRegistry.find(context.view(), new ObjectId(object)) != null && mayInspect(object);
    }

    private static <T> void addWithin(PriorityQueue<T> best, int limit, T candidate) {
        best.add(candidate);
        if (best.size() > limit) {
            best.remove();
        }
    }

    private ReadContext forInspection(long object) {
        return new ReadContext(check.viewForInspection(object), context.now(), context.revision());
    }

    /** Returns the {@code limit} longest queues, in any order. */
    public List<QueueCounts> longestQueues(int limit) {
        PriorityQueue<QueueCounts> longest = new PriorityQueue<>(Comparator.comparingLong(QueueCounts::size));
        search(Tables.QUEUES, row -> {
            long object = row.key().number(0);
            if ((longest.size() < limit
                            || row.row().getSize() > longest.element().size())
                    && isVisible(object)) {
                addWithin(longest, limit, counts(object, row.row()));
            }
        });
        return List.copyOf(longest);
    }

    /** Returns the counters of a queue. */
    public QueueCounts queue(long object) {
        requireKind(object, Kind.KIND_QUEUE);
        return counts(object, context.view().require(Tables.QUEUES, Tables.QUEUES.key(object)));
    }

    private QueueCounts counts(long object, QueueRow row) {
        long stored = row.getSize() + row.getDelivered() + row.getDelayed();
        return new QueueCounts(
                named(object),
                row.getSize(),
                stored,
                row.getHead(),
                row.getLastOrder(),
                row.getLastOrder() - row.getAdmitted());
    }

    /** Returns the command that removes all items of a queue. */
    public Command purge(long object) {
        require(Right.RIGHT_WRITE, object);
        requireKind(object, Kind.KIND_QUEUE);
        return Command.newBuilder()
                .setQueue(QueueCommand.newBuilder().setObject(object).setClear(QueueClear.getDefaultInstance()))
                .build();
    }

    /** Returns the command that ends a grant by force; empty unless its lock is a key of a table. */
    public Optional<Command> releaseKey(Guard grant) {
        return Optional.ofNullable(KeyLocks.find(context.view(), grant.getLock()))
                .map(lock -> {
                    require(Right.RIGHT_MANAGE, lock.getTable());
                    LockCommand.Builder release = LockCommand.newBuilder()
                            .setObject(lock.getTable())
                            .setKey(lock.getKey())
                            .setForceRelease(LockForceRelease.getDefaultInstance());
                    return Command.newBuilder()
                            .addGuards(grant)
                            .setLock(release)
                            .build();
                });
    }

    /** Returns a page of the keys of a lock table. */
    public LockKeyPage lockKeys(long table, String prefix, String after) {
        requireKind(table, Kind.KIND_LOCK_TABLE);
        return LockReports.keys(forInspection(table), table, prefix, after, PAGE);
    }

    /** Returns a page of the feeds that the caller may watch. */
    public FeedPage feeds(String after, ToIntFunction<Feed> watches) {
        Policy policy = check.rights().policy();
        long skipped = ContentAdapter.position(after);
        List<View.Row<FeedRow>> rows = context.view().scan(Tables.FEEDS, Tables.FEEDS.key(), EXAMINED).stream()
                .filter(row -> policy.watchRefusal(caller.user(), FeedRules.feed(row.key())) == null)
                .skip(skipped)
                .limit(PAGE + 1)
                .toList();
        FeedPage.Builder page = FeedPage.newBuilder().setNext(rows.size() > PAGE ? Long.toString(skipped + PAGE) : "");
        for (View.Row<FeedRow> row : rows.subList(0, Math.min(PAGE, rows.size()))) {
            Feed feed = FeedRules.feed(row.key());
            page.addFeeds(WatchedFeed.newBuilder()
                    .setInspection(Feeds.inspect(context, feed, row.row()))
                    .setUser(
                            policy.isAdmin(caller.user())
                                    ? policy.nameOf(row.row().getUser())
                                    : "")
                    .setWatches(watches.applyAsInt(feed)));
        }
        return page.build();
    }
}
