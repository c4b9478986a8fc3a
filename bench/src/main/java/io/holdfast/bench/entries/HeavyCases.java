// SPDX-License-Identifier: Apache-2.0
package io.holdfast.bench.entries;

import io.holdfast.protocol.Limits;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.Query;
import io.holdfast.protocol.v1.QueueClear;
import io.holdfast.protocol.v1.QueueCommand;
import io.holdfast.protocol.v1.QueueNack;
import io.holdfast.protocol.v1.Value;
import io.holdfast.statemachine.values.ValueWeight;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * Cases in which a small command or query names many heavy values.
 *
 * @param value the stored value
 * @param count the number of stored values
 */
record HeavyCases(KernelBed bed, Value value, int count) {
    /** Returns the cases with values of 1000 KiB. */
    static HeavyCases large(KernelBed bed, int size) {
        return new HeavyCases(bed, Commands.binary(1_000 << 10), 8 + size / 2_000);
    }

    /** Returns the cases with values of nearly the most parts. Two of them are within the limit of a command. */
    static HeavyCases nested(KernelBed bed, int size) {
        Value.Builder value = Value.newBuilder();
        value.getListBuilder().addAllElements(Collections.nCopies(60_000, Commands.integer(1)));
        return new HeavyCases(bed, value.build(), 2 + size / 2_000);
    }

    /** Replaces all values of a dict, lets them expire, and reads, takes, returns and clears those of a queue. */
    KernelBed.Entries all() {
        List<KernelBed.Entries> steps = new ArrayList<>(dict(bed.openSession()));
        steps.addAll(queue(bed.openSession()));
        return new KernelBed.Entries(
                steps.stream().flatMap(step -> step.timings().stream()).toList());
    }

    private List<KernelBed.Entries> dict(long session) {
        long dict = bed.openObject(session, States.dict());
        List<KernelBed.Entries> steps = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            Command.Builder put = Commands.put(dict, i, value);
            put.getDictBuilder().getPutBuilder().setTtlNanos(1L << 40);
            steps.add(bed.settle(session, put));
        }
        steps.add(bed.settle(session, Commands.update(dict, 0, count)));
        for (int i = 0; i < count; i++) {
            steps.add(bed.pass(1L << 41));
        }
        return steps;
    }

    private List<KernelBed.Entries> queue(long session) {
        long queue = bed.openObject(session, States.queue());
        bed.fill(session, count, i -> Commands.put(queue, value, 1));
        Query.Builder page = Query.newBuilder();
        page.getQueueBuilder().setObject(queue).getPageBuilder().setLimit(count);
        List<KernelBed.Entries> steps = new ArrayList<>(List.of(bed.answer(page)));
        QueueNack.Builder most = QueueNack.newBuilder();
        for (long id = 1; id <= Limits.WEIGHT_PER_COMMAND / ValueWeight.moved(value); id++) {
            steps.add(bed.settle(session, Commands.get(queue, count, true)));
            most.addIds(id);
        }
        steps.add(bed.settle(
                session, Commands.queue(queue, QueueCommand.newBuilder().setNack(most))));
        steps.add(bed.settle(
                session, Commands.queue(queue, QueueCommand.newBuilder().setClear(QueueClear.getDefaultInstance()))));
        return steps;
    }
}
