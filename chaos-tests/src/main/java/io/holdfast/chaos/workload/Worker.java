// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.workload;

import io.holdfast.chaos.cluster.Await;
import io.holdfast.chaos.history.Recorder;
import io.holdfast.chaos.history.RunKeys;
import io.holdfast.client.HoldfastClient;
import io.holdfast.client.errors.ClusterUnavailableException;
import io.holdfast.client.errors.SessionLostException;
import java.time.Duration;
import java.util.Arrays;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/** Thread of a client that repeats the steps of one workload. */
public final class Worker {

    /** Time after which workloads with expensive checks continue with new objects. */
    private static final long EPOCH_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final WorkloadProgram program;
    private final @Nullable HoldfastClient client;
    private final Workload workload;
    private final Recorder recorder;
    private final Random random;
    private long epoch = System.nanoTime() / EPOCH_NANOS;
    private long previousEpoch = epoch;
    private @Nullable Thread interruptible;

    Worker(WorkloadProgram program, @Nullable HoldfastClient client, Workload workload, Recorder recorder, long seed) {
        this.program = program;
        this.client = client;
        this.workload = workload;
        this.recorder = recorder;
        this.random = new Random(seed);
    }

    void run() {
        while (!program.isStopping()) {
            step();
            Await.pause(random.nextInt(program.thinkMillis()));
        }
    }

    void step() {
        contain(workload::step);
    }

    /** Runs the audit, and returns whether it is complete. */
    boolean audit() {
        return contain(workload::audit);
    }

    private boolean contain(Recorded.Action<Worker> action) {
        try {
            action.on(this);
            return true;
        } catch (CallFailedException | SessionLostException | ClusterUnavailableException e) {
            return false;
        } catch (Exception | AssertionError e) {
            recorder.note(
                    RunKeys.ERROR,
                    "step",
                    e + " at " + Arrays.stream(e.getStackTrace()).limit(5).toList());
            return false;
        }
    }

    HoldfastClient client() {
        return Objects.requireNonNull(client, "a worker of an HTTP caller has no client");
    }

    WorkloadProgram program() {
        return program;
    }

    Recorder recorder() {
        return recorder;
    }

    /** Opens the object with a name within this workload. */
    <T> Recorded<T> open(String name, BiFunction<HoldfastClient, String, T> factory) {
        String key = key(name);
        T object = new Recorded<>(client(), key, recorder)
                .call("open", opener -> factory.apply(opener, program.prefix() + key));
        return new Recorded<>(object, key, recorder);
    }

    String key(String name) {
        return workload.name() + "/" + name;
    }

    /**
     * Returns the name of the current epoch, or sometimes of this worker's previous one. So an object is used before
     * and after each outage, however long that is.
     */
    String epoch() {
        long now = System.nanoTime() / EPOCH_NANOS;
        if (now != epoch) {
            previousEpoch = epoch;
            epoch = now;
        }
        return Long.toString(oneIn(4) ? previousEpoch : epoch);
    }

    /** Returns a random number from 0 to {@code bound - 1}. */
    int choose(int bound) {
        return random.nextInt(bound);
    }

    boolean oneIn(int times) {
        return choose(times) == 0;
    }

    /** Returns a random timeout, which is sometimes zero. */
    Duration timeout() {
        return Duration.ofMillis(oneIn(4) ? 0 : choose(200));
    }

    /** Keeps a grant for a moment, or until a fault has struck the process. */
    void hold() {
        Await.pause(oneIn(30) ? 300 : choose(5));
        program.holdIfRequested();
    }

    /** Makes a call that a fault may interrupt. */
    <R> R interruptibly(Callable<R> call) throws Exception {
        synchronized (this) {
            interruptible = Thread.currentThread();
        }
        try {
            return call.call();
        } finally {
            synchronized (this) {
                interruptible = null;
                Thread.interrupted();
            }
        }
    }

    /** Interrupts the current call if it allows that, and returns whether it does. */
    synchronized boolean interrupt() {
        if (interruptible != null) {
            interruptible.interrupt();
        }
        return interruptible != null;
    }
}
