// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.workload;

import io.holdfast.chaos.cluster.Await;
import io.holdfast.client.HoldfastClient;
import io.holdfast.client.codec.Codec;
import io.holdfast.client.errors.ClusterUnavailableException;
import io.holdfast.client.errors.ObjectDeletedException;
import io.holdfast.client.errors.ResourceExhaustedException;
import io.holdfast.client.errors.SessionLostException;
import io.holdfast.client.event.SharedEvent;
import io.holdfast.client.inspect.WaiterList;
import io.holdfast.client.lock.LockHandle;
import io.holdfast.client.lock.SharedLock;
import io.holdfast.client.object.Guard;
import io.holdfast.client.object.SharedObject;
import io.holdfast.client.object.StaleAnswer;
import io.holdfast.client.step.Step;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One run of a script. Results are compared by their texts, and an exception by its class.
 *
 * <p>Predictions hold only within one session, and only if all earlier outcomes are known. So a command follows each
 * call, and proves that the session still existed. The trial ends at the first call without this proof, or with a wrong
 * result. Its objects are never used again.
 */
public final class Trial {

    /** Timeout of a wait that must not time out. */
    static final Duration LONG = Duration.ofHours(1);

    /** Timeout of a wait that cannot succeed. */
    static final Duration SHORT = Duration.ofMillis(50);

    /** Call of a script. */
    interface Call {
        @Nullable
        Object get() throws Exception;
    }

    /** Call without a result. */
    interface Action {
        void run() throws Exception;
    }

    /** Outcome of a call for the history: its hash, and a text if it differs from the prediction. */
    record Seen(long hash, String difference) {}

    private final Stage stage;
    private final int valueBytes;
    private final String script;
    private final long session;
    private final SharedEvent probe;
    private final List<SharedObject> objects = new ArrayList<>();

    private Trial(Stage stage, Script script, int valueBytes) {
        this.stage = stage;
        this.valueBytes = valueBytes;
        this.script = script.name();
        this.session = stage.client().sessionId();
        this.probe = stage.call(script.name() + ": probe", "create", stage.client()::newEvent);
        objects.add(probe);
    }

    /**
     * Runs a script, and then removes its objects, which also ends their waits.
     *
     * @param valueBytes the size of the largest value; 0 for plain numbers
     * @throws Exception if the trial ends early, because of a fault or a wrong result
     */
    public static void run(Stage stage, Script script, int valueBytes) throws Exception {
        Trial trial = new Trial(stage, script, valueBytes);
        try {
            script.run(trial);
        } finally {
            for (SharedObject object : trial.objects) {
                stage.call(script.name() + ": end", "remove", () -> remove(stage.client(), object));
            }
        }
    }

    private static boolean remove(HoldfastClient client, SharedObject object) {
        return object.name().isEmpty() ? client.drop(object) : client.delete(object.name());
    }

    Stage stage() {
        return stage;
    }

    HoldfastClient client() {
        return stage.client();
    }

    int valueBytes() {
        return valueBytes;
    }

    /** Returns the codec that gives numbers the size of this trial; see {@link PaddedNumbers}. */
    Codec<Long> values() {
        return PaddedNumbers.codec(valueBytes);
    }

    /** Returns a name that no object of the run has, and that is no prefix of another one. */
    String newName() {
        return stage.prefix() + stage.unique() + "/";
    }

    /** Creates an object, which the end of the trial removes. */
    <T extends SharedObject> T create(Function<HoldfastClient, T> factory) {
        return get("create", () -> {
            T object = factory.apply(client());
            objects.add(object);
            return object;
        });
    }

    /** Returns a guard whose lock was released. */
    Guard staleGuard() {
        SharedLock lock = create(HoldfastClient::newLock);
        return get("acquire and release", () -> {
            try (LockHandle handle = lock.acquire()) {
                return handle.guard();
            }
        });
    }

    /** Returns the result of a call that must not throw. */
    <T> T get(String what, Callable<T> call) {
        List<T> result = new ArrayList<>();
        expect(what, true, () -> result.add(call.call()));
        return result.get(0);
    }

    /** Predicts the state after an action. */
    void expect(String what, Action action, @Nullable Object expected, Call state) {
        expect(what, expected, () -> {
            action.run();
            return state.get();
        });
    }

    /** Predicts the result of a read that follows a change in one transaction. */
    void commits(Step<?> change, Object expected, Step<?> read) {
        expect(
                "commit",
                expected,
                () -> client().transaction().then(change, read).commit().get(read));
    }

    /** Predicts a stale read, unless its age admits that it misses an earlier call. */
    void readsStale(Object expected, Supplier<StaleAnswer<?>> read) {
        long unchangedSince = System.nanoTime();
        expect("stale read", expected, () -> {
            Duration unchanged = Duration.ofNanos(System.nanoTime() - unchangedSince);
            StaleAnswer<?> answer = read.get();
            return answer.age().compareTo(unchanged) < 0 ? answer.value() : expected;
        });
    }

    /** Waits within a call for a result that the end of the session may prevent. */
    <T> T await(Future<T> result) throws ExecutionException, InterruptedException {
        while (!result.isDone()) {
            requireSession();
            Await.pause(25);
        }
        return result.get();
    }

    /** Predicts that an action throws. */
    void refuses(String what, Class<? extends Exception> expected, Action action) {
        expect(what, action, expected, () -> "no exception");
    }

    /** Predicts the result of a wait with the timeout {@link #SHORT}. Log time is never faster than real time. */
    void timesOut(String what, @Nullable Object expected, Call wait) {
        expect(what, expected, () -> {
            long began = System.nanoTime();
            String outcome = outcome(wait);
            return System.nanoTime() - began < SHORT.toNanos() ? outcome + " before the timeout" : outcome;
        });
    }

    /** Begins a wait, and predicts that it is listed with the tag of this thread. */
    <T> Future<T> waits(String what, Callable<Future<T>> begin, Supplier<WaiterList> waiters) {
        List<Future<T>> wait = new ArrayList<>();
        expect(what, "waits with the tag " + Thread.currentThread().threadId(), () -> {
            wait.add(begin.call());
            List<WaiterList.Waiter> listed = waiters.get().first();
            // The future tells whether a fault has kept the wait from the list.
            return listed.isEmpty()
                    ? wait.get(0).get()
                    : "waits with the tag " + listed.get(0).owner().tag();
        });
        return wait.get(0);
    }

    /** Predicts the result of a call, or the class of its exception. */
    void expect(String what, @Nullable Object expected, Call call) {
        stage.pause();
        String prediction = String.valueOf(expected);
        Seen seen = stage.call(script + ": " + what, "expect", () -> see(call, prediction), hash(prediction));
        if (!seen.difference().isEmpty()) {
            throw new CallFailedException(new IllegalStateException(what + ": " + seen.difference()));
        }
    }

    private Seen see(Call call, String prediction) {
        String outcome = outcome(call);
        try {
            probe.clear();
        } catch (ObjectDeletedException e) {
            requireSession();
            throw e;
        }
        requireSession();
        return new Seen(hash(outcome), outcome.equals(prediction) ? "" : "expected " + prediction + ", got " + outcome);
    }

    private void requireSession() {
        if (session == 0 || client().sessionId() != session) {
            throw new SessionLostException("The session of the trial has ended.");
        }
    }

    /** Returns the text of a result or of the class of an exception. Throws the exceptions that a fault may cause. */
    static String outcome(Call call) {
        try {
            return String.valueOf(call.get());
        } catch (Exception e) {
            Throwable cause = e instanceof ExecutionException ? Objects.requireNonNullElse(e.getCause(), e) : e;
            if (cause instanceof SessionLostException
                    || cause instanceof ClusterUnavailableException
                    || cause instanceof ResourceExhaustedException) {
                throw (RuntimeException) cause;
            }
            return cause.getClass().toString();
        }
    }

    private static long hash(String text) {
        return UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8)).getMostSignificantBits();
    }
}
