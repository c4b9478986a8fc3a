// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.list;

import io.holdfast.protocol.Limits;
import io.holdfast.protocol.v1.Answer;
import io.holdfast.protocol.v1.ListAnswer;
import io.holdfast.protocol.v1.ListCount;
import io.holdfast.protocol.v1.ListCounted;
import io.holdfast.protocol.v1.ListElements;
import io.holdfast.protocol.v1.ListExtent;
import io.holdfast.protocol.v1.ListFind;
import io.holdfast.protocol.v1.ListFound;
import io.holdfast.protocol.v1.ListPage;
import io.holdfast.protocol.v1.ListQuery;
import io.holdfast.protocol.v1.RefusalCode;
import io.holdfast.protocol.v1.Slice;
import io.holdfast.protocol.v1.Value;
import io.holdfast.statemachine.core.Conditions;
import io.holdfast.statemachine.core.QueryRefusals;
import io.holdfast.statemachine.core.ReadContext;
import io.holdfast.statemachine.list.ListNodes.Leaf;
import io.holdfast.statemachine.rows.ListRow;
import io.holdfast.statemachine.values.Selection;
import io.holdfast.statemachine.values.ValueRules;
import io.holdfast.statemachine.values.ValueWeight;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Answers queries for lists. An answer reads at most one page of elements, and the rest of the last leaf. */
public final class ListQueryHandler {
    private static final Leaf NONE = new Leaf(0, List.of());

    private ListQueryHandler() {}

    static Answer.Builder answer(ReadContext context, ListRow list, ListQuery query) {
        ListNodes nodes = new ListNodes(context.view(), list.getContents());
        return switch (query.getQuestionCase()) {
            case GET -> get(nodes, list, query.getGet().getIndex());
            case SIZE ->
                answer(ListAnswer.newBuilder()
                        .setExtent(
                                ListExtent.newBuilder().setSize(list.getSize()).setVersion(list.getVersion())));
            case PAGE -> page(nodes, list, query.getPage());
            case FIND -> find(nodes, list, query.getFind());
            case COUNT -> count(nodes, list, query.getCount());
            case QUESTION_NOT_SET -> QueryRefusals.unsupported();
        };
    }

    private static Answer.Builder get(ListNodes nodes, ListRow list, long index) {
        long place = index < 0 ? index + list.getSize() : index;
        return place < 0 || place >= list.getSize()
                ? QueryRefusals.refused(RefusalCode.OUT_OF_BOUNDS, ListMachine.outOfBoundsDetail(list.getSize(), index))
                : answer(ListAnswer.newBuilder().setValue(nodes.get(place)));
    }

    private static Answer.Builder page(ListNodes nodes, ListRow list, ListPage page) {
        if (page.getLimit() < 1 || page.getLimit() > Limits.PAGE_ROWS) {
            return QueryRefusals.malformed(
                    "a page must have 1 to " + Limits.PAGE_ROWS + " elements, not " + page.getLimit());
        }
        String problem = Selection.problem(page.getSlice());
        if (problem != null) {
            return QueryRefusals.malformed(problem);
        }
        Selection slice = Selection.of(page.getSlice(), list.getSize());
        ListElements.Builder elements =
                ListElements.newBuilder().setTotal(slice.count()).setVersion(list.getVersion());
        long bytes = 0;
        Leaf leaf = NONE;
        for (long place = page.getSkip(); place >= 0 && place < slice.count(); place++) {
            if (elements.getElementsCount() == page.getLimit()) {
                break;
            }
            long index = slice.at(place);
            if (!leaf.has(index)) {
                if (bytes >= Limits.PAGE_BYTES) {
                    break;
                }
                leaf = nodes.leafAt(index);
                bytes += weight(leaf); // including the elements that a slice skips
            }
            elements.addElements(leaf.get(index));
        }
        return answer(ListAnswer.newBuilder().setElements(elements));
    }

    private static Answer.Builder find(ListNodes nodes, ListRow list, ListFind find) {
        String problem = ValueRules.problem(find.getValue());
        if (problem != null) {
            return QueryRefusals.malformed(problem);
        }
        Slice.Builder range = Slice.newBuilder();
        if (find.hasStart()) {
            range.setStart(find.getStart());
        }
        if (find.hasStop()) {
            range.setStop(find.getStop());
        }
        Selection slice = Selection.of(range.build(), list.getSize());
        Predicate<Value> wanted = ValueRules.equalTo(find.getValue());
        return find.getBackwards() ? findLast(nodes, slice, wanted) : findFirst(nodes, slice, wanted);
    }

    private static Answer.Builder findFirst(ListNodes nodes, Selection slice, Predicate<Value> wanted) {
        PageBudget budget = new PageBudget();
        for (long at = slice.first(); at < slice.end(); ) {
            if (budget.isSpent()) {
                return found(ListFound.newBuilder().setNext(at));
            }
            Leaf leaf = budget.spend(nodes.nextLeafAt(at));
            for (; at < Math.min(leaf.end(), slice.end()); at++) {
                if (wanted.test(leaf.get(at))) {
                    return found(ListFound.newBuilder().setIndex(at));
                }
            }
        }
        return found(ListFound.newBuilder());
    }

    private static Answer.Builder findLast(ListNodes nodes, Selection slice, Predicate<Value> wanted) {
        PageBudget budget = new PageBudget();
        for (long behind = slice.end(); behind > slice.first(); ) {
            if (budget.isSpent()) {
                return found(ListFound.newBuilder().setNext(behind));
            }
            Leaf leaf = budget.spend(nodes.nextLeafAt(behind - 1));
            for (; behind > Math.max(leaf.start(), slice.first()); behind--) {
                if (wanted.test(leaf.get(behind - 1))) {
                    return found(ListFound.newBuilder().setIndex(behind - 1));
                }
            }
        }
        return found(ListFound.newBuilder());
    }

    private static Answer.Builder count(ListNodes nodes, ListRow list, ListCount count) {
        String problem = ValueRules.problem(count.getValue());
        if (problem != null) {
            return QueryRefusals.malformed(problem);
        }
        ListCounted.Builder counted = ListCounted.newBuilder();
        PageBudget budget = new PageBudget();
        Predicate<Value> wanted = ValueRules.equalTo(count.getValue());
        long many = 0;
        for (long at = count.getStart(); at >= 0 && at < list.getSize(); ) {
            if (budget.isSpent()) {
                counted.setNext(at);
                break;
            }
            Leaf leaf = budget.spend(nodes.nextLeafAt(at));
            for (; at < leaf.end(); at++) {
                many += wanted.test(leaf.get(at)) ? 1 : 0;
            }
        }
        return answer(ListAnswer.newBuilder().setCounted(counted.setCount(many)));
    }

    private static long weight(Leaf leaf) {
        return leaf.elements().stream()
                .mapToLong(element -> ValueWeight.PART + ValueWeight.read(element))
                .sum();
    }

    /** Counts the elements that a search has read, up to the size of a page. */
    private static final class PageBudget {
        private long elements;
        private long bytes;

        /** Counts the elements of a leaf, and returns the leaf. */
        Leaf spend(Leaf leaf) {
            elements += leaf.elements().size();
            bytes += weight(leaf);
            return leaf;
        }

        boolean isSpent() {
            return elements >= Limits.PAGE_ROWS || bytes >= Limits.PAGE_BYTES;
        }
    }

    private static Answer.Builder found(ListFound.Builder found) {
        return answer(ListAnswer.newBuilder().setFound(found));
    }

    private static Answer.Builder answer(ListAnswer.Builder answer) {
        return Answer.newBuilder().setList(answer);
    }

    /** Returns how a condition reads the answer; null if a transaction cannot contain the query. */
    public static Conditions.@Nullable Reading reading(ListQuery query) {
        return query.hasGet() || query.hasSize() ? ListQueryHandler::observed : null;
    }

    private static Value observed(Answer.Builder answer, boolean ofRevision) {
        ListAnswer list = answer.getList();
        ListExtent extent = list.getExtent();
        return list.hasValue() ? list.getValue() : Conditions.of(ofRevision ? extent.getVersion() : extent.getSize());
    }
}
