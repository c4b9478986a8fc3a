// SPDX-License-Identifier: Apache-2.0
package io.holdfast.bench.entries;

import io.holdfast.protocol.v1.Answer;
import io.holdfast.protocol.v1.ListCommand;
import io.holdfast.protocol.v1.ListGet;
import io.holdfast.protocol.v1.ListInsert;
import io.holdfast.protocol.v1.ListParameters;
import io.holdfast.protocol.v1.ListPop;
import io.holdfast.protocol.v1.ListQuery;
import io.holdfast.protocol.v1.ListSet;
import io.holdfast.protocol.v1.Parameters;
import io.holdfast.protocol.v1.Query;
import io.holdfast.server.raft.FileTrees;
import io.holdfast.statemachine.core.ApplyResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullUnmarked;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Warmup;

/**
 * Measures an entry with one command to a list, by the size of the list and the position. An insertion and a removal at
 * the same position take turns, so the list keeps its size. {@link EntryCase} has the commands to a whole list.
 */
@NullUnmarked // JMH fills the fields by its own means, which NullAway cannot check
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.MICROSECONDS)
@Fork(value = 1, jvmArgs = "-Xmx2g")
@Warmup(iterations = 3, time = 2)
@Measurement(iterations = 5, time = 2)
public class ListApplyBenchmark {
    private static final int VALUES_A_COMMAND = 10_000;

    /** Position in the list. */
    public enum Place {
        FRONT,
        MIDDLE,
        END
    }

    /** Number of elements. */
    @Param({"1000", "100000", "1000000"})
    public int size;

    /** Position of the element. */
    @Param
    public Place place;

    private Path folder;
    private KernelBed bed;
    private long session;
    private long written;
    private long list;
    private long index;

    /** Opens the store and fills the list. */
    @Setup
    public void open() throws IOException {
        folder = Files.createTempDirectory("holdfast-list-");
        bed = new KernelBed(folder.resolve("store"));
        session = bed.openSession();
        list = bed.openObject(session, Parameters.newBuilder().setList(ListParameters.getDefaultInstance()));
        for (int begin = 0; begin < size; begin += VALUES_A_COMMAND) {
            done(Commands.extend(list, begin, Math.min(VALUES_A_COMMAND, size - begin))
                    .getListBuilder());
        }
        index = switch (place) {
            case FRONT -> 0;
            case MIDDLE -> size / 2;
            case END -> size - 1;
        };
    }

    private ApplyResult done(ListCommand.Builder command) {
        ApplyResult applied = bed.finish(List.of(bed.item(session, Commands.list(list, command))));
        if (!applied.completions().get(0).outcome().getDone().getList().getDone()) {
            throw new IllegalStateException("not done: " + applied.completions());
        }
        return applied;
    }

    /** Reads one element. */
    @Benchmark
    public Answer get() {
        Query query = Query.newBuilder()
                .setList(ListQuery.newBuilder()
                        .setObject(list)
                        .setGet(ListGet.newBuilder().setIndex(index)))
                .build();
        return bed.read(query);
    }

    /** Replaces one element. */
    @Benchmark
    public ApplyResult set() {
        return done(ListCommand.newBuilder()
                .setSet(ListSet.newBuilder().setIndex(index).setValue(Commands.integer(written++))));
    }

    /** Inserts and removes one element, with two entries. */
    @Benchmark
    public ApplyResult insertAndPop() {
        done(ListCommand.newBuilder()
                .setInsert(ListInsert.newBuilder().setIndex(index).addValues(Commands.integer(written++))));
        return done(ListCommand.newBuilder().setPop(ListPop.newBuilder().setIndex(index)));
    }

    /** Closes and removes the store. */
    @TearDown
    public void close() throws IOException {
        bed.close();
        FileTrees.delete(folder);
    }
}
