// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.gateway.admission;

import io.holdfast.protocol.ValueParts;
import io.holdfast.protocol.v1.Request;
import io.holdfast.protocol.v1.Result;
import io.holdfast.statemachine.access.Call;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicIntegerArray;

/**
 * Estimates the sizes of one stream's results from the sizes of earlier results. Each operation on each object has an
 * estimate: a put to a dict may return nothing, and a remove from it a large value. Several operations may share an
 * estimate, so a stream needs about one kilobyte for all estimates.
 *
 * <p>An estimate follows larger results fast, because an estimate that is too small admits too many requests. It
 * follows smaller results slowly. Its first value is high, so a stream begins with a few requests and continues with
 * many when their results are small.
 *
 * <p>Safe for any thread. If two threads learn at the same time, one result may have no effect; estimates need not be
 * exact.
 */
public final class ResultSizes {
    private static final int FIRST_BYTES = 512 << 10;
    private static final int SMALL_BYTES = 512;

    /** Heap size of a part of a value. It counts for answers, because the budget of an entry does not limit queries. */
    private static final int PART_BYTES = 64;

    /** Minimum size of an answer whose parts are counted. Counting would slow down smaller answers too much. */
    private static final int COUNTED_BYTES = 2 << 10;

    /** Number of estimates, a power of two. */
    private static final int ESTIMATES = 64;
    /** Number of requests whose estimates are remembered until their results follow, a power of two. */
    private static final int REMEMBERED = 256;

    /** Index for requests whose results are always small. */
    private static final int SMALL = -1;

    private static final int RECALL = 0;
    /** Number that is added to the kinds of queries, so that they differ from the kinds of commands. */
    private static final int FIRST_QUERY = 100;

    private final AtomicIntegerArray estimates;
    /** Index of the estimate of each remembered command, by the command's sequence. */
    private final byte[] ofCommands = new byte[REMEMBERED];
    /** Index of the estimate of each remembered query, by the query's id. */
    private final byte[] ofQueries = new byte[REMEMBERED];

    public ResultSizes() {
        int[] first = new int[ESTIMATES];
        Arrays.fill(first, FIRST_BYTES);
        estimates = new AtomicIntegerArray(first);
    }

    /** Returns the estimated bytes of the request's result. */
    public int estimate(Request request, Call<?, ?> call) {
        int index = indexOf(request, call);
        return index == SMALL ? SMALL_BYTES : estimates.get(index);
    }

    /** Remembers the estimate of a forwarded request until its result follows. */
    public void forwarded(Request request, Call<?, ?> call) {
        byte index = (byte) indexOf(request, call);
        switch (request.getRequestCase()) {
            case COMMAND -> ofCommands[slot(request.getCommand().getSequence())] = index;
            case RECALL -> ofCommands[slot(request.getRecall().getSequence())] = index;
            case QUERY -> ofQueries[slot(request.getQuery().getId())] = index;
            case ACKNOWLEDGE, REQUEST_NOT_SET -> {
                // These have no result.
            }
        }
    }

    /** Adjusts the estimate of a request to the size of its result. */
    public void learn(Result result, int bytes) {
        byte[] of = result.hasAnswer() ? ofQueries : ofCommands;
        int index = of[slot(result.getId())];
        if (index != SMALL) {
            int before = estimates.get(index);
            int size = bytes < COUNTED_BYTES ? bytes : bytes + PART_BYTES * ValueParts.in(result.getAnswer());
            estimates.set(index, before + (size - before) / (size > before ? 2 : 8));
        }
    }

    private static int slot(long number) {
        return (int) number & (REMEMBERED - 1);
    }

    private static int indexOf(Request request, Call<?, ?> call) {
        return switch (request.getRequestCase()) {
            case COMMAND -> indexOf(request.getCommand().getOperationCase().getNumber(), call);
            case QUERY ->
                indexOf(FIRST_QUERY + request.getQuery().getQuestionCase().getNumber(), call);
            case RECALL -> RECALL;
            case ACKNOWLEDGE, REQUEST_NOT_SET -> SMALL;
        };
    }

    private static int indexOf(int kind, Call<?, ?> call) {
        if (call.resultSize() == Call.ResultSize.SMALL) {
            return SMALL;
        }
        long mixed = ((call.firstObject() * 31 + kind) * 31 + call.operation()) * 0x9E3779B97F4A7C15L;
        return 1 + (int) (mixed >>> 40) % (ESTIMATES - 1);
    }
}
