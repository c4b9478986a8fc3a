// SPDX-License-Identifier: Apache-2.0
package io.holdfast.bench.entries;

import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.DictCommand;
import io.holdfast.protocol.v1.DictParameters;
import io.holdfast.protocol.v1.DictPut;
import io.holdfast.protocol.v1.LockAcquire;
import io.holdfast.protocol.v1.LockCommand;
import io.holdfast.protocol.v1.LockParameters;
import io.holdfast.protocol.v1.LockRelease;
import io.holdfast.protocol.v1.Ownership;
import io.holdfast.protocol.v1.Parameters;
import io.holdfast.protocol.v1.Value;
import io.holdfast.protocol.v1.ValueAddAndGet;
import io.holdfast.protocol.v1.ValueCommand;
import io.holdfast.protocol.v1.ValueParameters;
import io.holdfast.server.raft.FileTrees;
import io.holdfast.statemachine.core.ApplyResult;
import io.holdfast.statemachine.log.LogItem;
import io.holdfast.statemachine.store.MemoryStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullUnmarked;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Warmup;

/**
 * Measures how long the kernel takes to apply one log entry. One thread of each node does only this, so it limits the
 * throughput of a cluster.
 *
 * <p>The items of a hundred entries are created beforehand, as on a leader. Commands go to a hundred objects
 * in turn, and each acknowledges the previous one, like those of a client.
 */
@NullUnmarked // JMH fills the fields by its own means, which NullAway cannot check
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.MICROSECONDS)
@Fork(1)
@Warmup(iterations = 5, time = 2)
@Measurement(iterations = 5, time = 2)
public class ApplyBenchmark {
    private static final int ENTRIES = 100;
    private static final int OBJECTS = 100;
    private static final int VALUE_BYTES = 100;

    /** Type of the store. */
    public enum Where {
        MEMORY,
        ROCKS
    }

    /** Type of the commands. */
    public enum What {
        ADD,
        LOCK,
        PUT
    }

    /** The store. */
    @Param
    public Where store;

    /** Type of the commands. LOCK acquires and releases in turn. */
    @Param
    public What operation;

    /** Number of commands in an entry. */
    @Param({"1", "100"})
    public int commands;

    private final List<List<LogItem>> entries = new ArrayList<>();
    private Path folder;
    private KernelBed bed;
    private long session;
    private long sent;
    private long[] objects;
    private ApplyResult last;

    /** Opens the store, a session and the objects. */
    @Setup
    public void open() throws IOException {
        folder = Files.createTempDirectory("holdfast-apply-");
        bed = store == Where.MEMORY ? new KernelBed(new MemoryStore()) : new KernelBed(folder.resolve("store"));
        session = bed.openSession();
        objects = IntStream.range(0, OBJECTS)
                .mapToLong(i -> bed.openObject(session, parameters()))
                .toArray();
    }

    private Parameters.Builder parameters() {
        Parameters.Builder parameters = Parameters.newBuilder();
        switch (operation) {
            case ADD ->
                parameters.setValue(ValueParameters.newBuilder()
                        .setTypecode("q")
                        .setInitial(Value.newBuilder().setInteger(0)));
            case LOCK -> parameters.setLock(LockParameters.newBuilder().setOwnership(Ownership.OWNERSHIP_SESSION));
            case PUT -> parameters.setDict(DictParameters.getDefaultInstance());
        }
        return parameters;
    }

    private Command.Builder command(long number) {
        // Acquire and release of the same lock follow each other.
        long object = objects[(int) ((operation == What.LOCK ? number / 2 : number) % OBJECTS)];
        return switch (operation) {
            case ADD ->
                Command.newBuilder()
                        .setValue(ValueCommand.newBuilder()
                                .setObject(object)
                                .setAddAndGet(ValueAddAndGet.newBuilder()
                                        .setDelta(Value.newBuilder().setInteger(1))));
            case LOCK ->
                Command.newBuilder()
                        .setLock(
                                number % 2 == 0
                                        ? LockCommand.newBuilder()
                                                .setObject(object)
                                                .setAcquire(LockAcquire.getDefaultInstance())
                                        : LockCommand.newBuilder()
                                                .setObject(object)
                                                .setRelease(LockRelease.getDefaultInstance()));
            case PUT ->
                Command.newBuilder()
                        .setDict(DictCommand.newBuilder()
                                .setObject(object)
                                .setPut(DictPut.newBuilder()
                                        .setKey(Value.newBuilder().setText("key-" + number / OBJECTS % 100))
                                        .setValue(Value.newBuilder().setText("x".repeat(VALUE_BYTES)))));
        };
    }

    /** Creates the entries of the next invocation. */
    @Setup(Level.Invocation)
    public void makeEntries() {
        entries.clear();
        for (int i = 0; i < ENTRIES; i++) {
            entries.add(IntStream.range(0, commands)
                    .mapToObj(each -> bed.item(session, command(sent++)))
                    .toList());
        }
    }

    /** Applies the entries. */
    @Benchmark
    @OperationsPerInvocation(ENTRIES)
    public ApplyResult applyEntry() {
        for (List<LogItem> entry : entries) {
            last = bed.finish(entry);
        }
        return last;
    }

    /** Checks that no command was refused, because refusals are faster. */
    @TearDown(Level.Iteration)
    public void requireDone() {
        last.completions().forEach(each -> {
            if (!each.outcome().hasDone()) {
                throw new IllegalStateException("refused: " + each);
            }
        });
    }

    /** Closes and removes the store. */
    @TearDown
    public void close() throws IOException {
        bed.close();
        FileTrees.delete(folder);
    }
}
