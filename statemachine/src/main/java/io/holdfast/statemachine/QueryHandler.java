// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine;

import io.holdfast.protocol.Limits;
import io.holdfast.protocol.ObjectId;
import io.holdfast.protocol.v1.Answer;
import io.holdfast.protocol.v1.InspectQuery;
import io.holdfast.protocol.v1.Inspection;
import io.holdfast.protocol.v1.Kind;
import io.holdfast.protocol.v1.NamedObject;
import io.holdfast.protocol.v1.NamesAnswer;
import io.holdfast.protocol.v1.NamesQuery;
import io.holdfast.protocol.v1.Query;
import io.holdfast.protocol.v1.Refusal;
import io.holdfast.protocol.v1.RefusalCode;
import io.holdfast.statemachine.access.Call;
import io.holdfast.statemachine.access.Caller;
import io.holdfast.statemachine.access.ObjectRights;
import io.holdfast.statemachine.access.Policy;
import io.holdfast.statemachine.access.QueryCheck;
import io.holdfast.statemachine.core.Feeds;
import io.holdfast.statemachine.core.NameLookup;
import io.holdfast.statemachine.core.ObjectRegistry;
import io.holdfast.statemachine.core.QueryRefusals;
import io.holdfast.statemachine.core.ReadContext;
import io.holdfast.statemachine.core.SingleValue;
import io.holdfast.statemachine.lock.LockTableMachine;
import io.holdfast.statemachine.rows.NameRow;
import io.holdfast.statemachine.rows.ObjectRow;
import io.holdfast.statemachine.store.Key;
import io.holdfast.statemachine.store.Tables;
import io.holdfast.statemachine.store.View;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/** Answers queries. An answer depends on the state and the query alone. */
final class QueryHandler {
    /** Maximum number of names of a page, even if the query allows more: each needs a read, which delays the log. */
    private static final int PAGE_NAMES = 1_000;

    private final Kinds kinds;

    private final Supplier<Policy> policy;

    /** @param policy returns the current rules, which also apply to the older state of a cursor */
    QueryHandler(Kinds kinds, Supplier<Policy> policy) {
        this.kinds = kinds;
        this.policy = policy;
    }

    Policy policy() {
        return policy.get();
    }

    QueryCheck check(ReadContext context, Caller caller) {
        return new QueryCheck(
                new ObjectRights(policy.get(), context.view(), caller),
                kind -> kinds.of(kind).inspectsValues());
    }

    /** Answers the query from the state of the context. */
    Answer answer(ReadContext context, Query asked, Caller caller) {
        NameLookup names = new NameLookup(context.view(), policy.get(), caller.user());
        Query query = names.resolve(asked);
        QueryCheck check = check(context, caller);
        Call<ReadContext, Answer.Builder> call = kinds.describe(query);
        Refusal denied = names.refusal() != null ? names.refusal() : check.refusal(query, call);
        if (denied != null) {
            return Answer.newBuilder()
                    .setRevision(context.revision())
                    .setRefused(denied)
                    .build();
        }
        Answer.Builder answer = switch (query.getQuestionCase()) {
            case INSPECT -> inspect(context, query.getInspect(), check);
            case NAMES -> names(context.view(), query.getNames(), check);
            case OPEN_CURSOR, CLOSE_CURSOR ->
                QueryRefusals.refused(
                        RefusalCode.INVALID_ARGUMENT,
                        "This query opens or closes a cursor. It is only valid on the stream of a session.");
            default -> call.machine().apply(context);
        };
        return answer.setRevision(context.revision()).build();
    }

    private Answer.Builder inspect(ReadContext context, InspectQuery query, QueryCheck check) {
        ObjectId object = new ObjectId(query.getObject());
        if (query.getObject() == 0) {
            NameRow bound = context.view().get(Tables.NAMES, Tables.NAMES.key(query.getName()));
            if (bound == null) {
                return QueryRefusals.refused(
                        RefusalCode.NO_SUCH_OBJECT, "No object has the name '" + query.getName() + "'.");
            }
            object = new ObjectId(bound.getObject());
        }
        ObjectRow row = ObjectRegistry.find(context.view(), object);
        if (row == null) {
            return Answer.newBuilder().setRefused(ObjectRegistry.missing(context, object, null));
        }
        Inspection.Builder inspection = Inspection.newBuilder()
                .setObject(object.value())
                .setName(row.getName())
                .setKind(row.getKind())
                .setParameters(row.getParameters())
                .setCreated(object.value())
                .addAllFeeds(Feeds.inspect(context, row.getName()));
        if (row.getAttached()) {
            inspection.getParametersBuilder().setAttachment(SingleValue.ATTACHMENT.of(context.view(), object));
        }
        if (row.getDeadline() != 0) {
            inspection.setTtlNanos(Math.max(0, row.getDeadline() - context.now()));
        }
        ReadContext visible =
                new ReadContext(check.viewForInspection(object.value()), context.now(), context.revision());
        if (query.getKey().isEmpty()) {
            kinds.of(row.getKind()).inspect(visible, object, inspection);
        } else if (row.getKind() == Kind.KIND_LOCK_TABLE) {
            inspection.setLockTable(LockTableMachine.inspectKey(visible, object, query.getKey()));
        } else {
            return Answer.newBuilder().setRefused(ObjectRegistry.missing(context, object, Kind.KIND_LOCK_TABLE));
        }
        return Answer.newBuilder().setInspection(inspection);
    }

    private static Answer.Builder names(View view, NamesQuery query, QueryCheck check) {
        if (query.getLimit() < 1 || query.getLimit() > Limits.PAGE_ROWS) {
            return QueryRefusals.refused(
                    RefusalCode.INVALID_ARGUMENT,
                    "A page has 1 to " + Limits.PAGE_ROWS + " names, not " + query.getLimit() + ".");
        }
        int limit = Math.min(query.getLimit(), PAGE_NAMES);
        Key prefix = Tables.NAMES.key(query.getPrefix());
        Key from = query.getAfter().isEmpty()
                ? prefix
                : Tables.NAMES.key(query.getAfter()).next();
        List<View.Row<NameRow>> rows = scan(view, check.visibleNames(), max(from, prefix), prefix.afterPrefix(), limit);
        NamesAnswer.Builder names = NamesAnswer.newBuilder();
        for (View.Row<NameRow> row : rows) {
            ObjectId object = new ObjectId(row.row().getObject());
            names.addObjects(NamedObject.newBuilder()
                    .setName(row.key().text(0))
                    .setObject(object.value())
                    .setKind(ObjectRegistry.require(view, object).getKind()));
        }
        if (rows.size() == limit) {
            names.setNext(rows.get(rows.size() - 1).key().text(0));
        }
        if (query.getAllowance() && query.getPrefixBytes().size() <= Limits.NAME_BYTES) {
            var rights = check.rights();
            names.setAllowance(new UsageReports(view)
                    .allowance(rights.policy(), rights.caller().user(), query.getPrefix()));
        }
        return Answer.newBuilder().setNames(names);
    }

    /** Reads only the visible ranges. A filter after the scan would reveal a hidden name as the end of a page. */
    static List<View.Row<NameRow>> scan(View view, List<QueryCheck.NameRange> ranges, Key from, Key to, int limit) {
        List<View.Row<NameRow>> rows = new ArrayList<>();
        Key next = from;
        for (QueryCheck.NameRange range : ranges) {
            Key begin = max(next, range.from());
            Key end = range.to().compareTo(to) < 0 ? range.to() : to;
            if (rows.size() < limit && begin.compareTo(end) < 0) {
                rows.addAll(view.scan(Tables.NAMES, begin, end, limit - rows.size()));
                next = end;
            }
        }
        return rows;
    }

    static Key max(Key one, Key other) {
        return one.compareTo(other) < 0 ? other : one;
    }
}
