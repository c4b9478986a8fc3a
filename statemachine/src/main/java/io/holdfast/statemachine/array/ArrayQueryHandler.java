// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.array;

import io.holdfast.protocol.Limits;
import io.holdfast.protocol.ObjectId;
import io.holdfast.protocol.v1.Answer;
import io.holdfast.protocol.v1.ArrayAnswer;
import io.holdfast.protocol.v1.ArrayGetRange;
import io.holdfast.protocol.v1.ArrayPage;
import io.holdfast.protocol.v1.ArrayQuery;
import io.holdfast.protocol.v1.Refusal;
import io.holdfast.protocol.v1.Value;
import io.holdfast.statemachine.core.Conditions;
import io.holdfast.statemachine.core.QueryRefusals;
import io.holdfast.statemachine.core.ReadContext;
import io.holdfast.statemachine.rows.ArrayRow;
import io.holdfast.statemachine.values.Selection;
import org.jspecify.annotations.Nullable;

/** Answers queries for arrays. */
public final class ArrayQueryHandler {
    private ArrayQueryHandler() {}

    static Answer.Builder answer(ReadContext context, ArrayRow row, ArrayQuery query) {
        CellArray array = CellArray.of(context.view(), new ObjectId(query.getObject()), row);
        return switch (query.getQuestionCase()) {
            case GET -> get(array, query.getGet().getIndex());
            case LENGTH -> answer(ArrayAnswer.newBuilder().setLength(array.length()));
            case GET_RANGE -> page(array, query.getGetRange());
            case QUESTION_NOT_SET -> QueryRefusals.unsupported();
        };
    }

    private static Answer.Builder get(CellArray array, long index) {
        Refusal refusal = array.refusal(index);
        return refusal != null
                ? Answer.newBuilder().setRefused(refusal)
                : answer(ArrayAnswer.newBuilder().setValue(array.get(index)));
    }

    private static Answer.Builder page(CellArray array, ArrayGetRange range) {
        String problem = Selection.problem(range.getSlice());
        if (problem != null) {
            return QueryRefusals.malformed(problem);
        }
        Selection selected = Selection.of(range.getSlice(), array.length());
        Selection part = selected.part(range.getSkip(), Limits.PAGE_CELLS, Limits.ARRAY_SPAN);
        long behind = range.getSkip() + part.count();
        return answer(ArrayAnswer.newBuilder()
                .setPage(ArrayPage.newBuilder()
                        .setCells(array.codec().decode(array.chunks().read(part)))
                        .setNext(part.count() > 0 && behind < selected.count() ? behind : 0)));
    }

    private static Answer.Builder answer(ArrayAnswer.Builder answer) {
        return Answer.newBuilder().setArray(answer);
    }

    /** Returns how a condition reads the answer; null if a transaction cannot contain the query. */
    public static Conditions.@Nullable Reading reading(ArrayQuery query) {
        return query.hasGet() || query.hasLength() ? ArrayQueryHandler::observed : null;
    }

    private static Value observed(Answer.Builder answer, boolean ofRevision) {
        return answer.getArray().hasValue()
                ? answer.getArray().getValue()
                : Conditions.of(answer.getArray().getLength());
    }
}
