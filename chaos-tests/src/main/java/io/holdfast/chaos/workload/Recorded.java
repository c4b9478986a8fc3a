// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.workload;

import io.holdfast.chaos.history.HistoryRecord;
import io.holdfast.chaos.history.RecordType;
import io.holdfast.chaos.history.Recorder;
import io.holdfast.chaos.history.RunKeys;
import io.holdfast.chaos.http.UnknownOutcomeException;
import io.holdfast.client.election.Leadership;
import io.holdfast.client.errors.ClusterUnavailableException;
import io.holdfast.client.errors.LeaseLostException;
import io.holdfast.client.errors.ResourceExhaustedException;
import io.holdfast.client.errors.SessionLostException;
import io.holdfast.client.errors.StaleTokenException;
import io.holdfast.client.lock.LockHandle;
import io.holdfast.client.object.SharedObject;
import io.holdfast.client.queue.Delivery;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.BrokenBarrierException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;

/**
 * Shared object whose calls go into the history. A call that throws ends the step with a {@link CallFailedException}.
 */
record Recorded<T>(T object, String key, Recorder recorder) {

    /** Exceptions after which a call certainly had no effect. */
    private static final List<Class<?>> REFUSALS = List.of(
            ClusterUnavailableException.class,
            LeaseLostException.class,
            StaleTokenException.class,
            BrokenBarrierException.class,
            TimeoutException.class);

    /** Call with a result. */
    interface Call<T, R> {
        R on(T object) throws Exception;
    }

    /** Call without a result. */
    interface Action<T> {
        void on(T object) throws Exception;
    }

    /** Records a call without a result. */
    void run(String name, Action<T> action, Long... arguments) {
        call(
                name,
                target -> {
                    action.on(target);
                    return List.of();
                },
                arguments);
    }

    /** Records a call, and returns its result. */
    <R> R call(String name, Call<T, R> call, Long... arguments) {
        return attempt(name, target -> Optional.of(call.on(target)), arguments).orElseThrow();
    }

    /** Records a call that returns false if it had no effect. */
    boolean succeeds(String name, Call<T, Boolean> call, Long... arguments) {
        return attempt(name, target -> Optional.of(call.on(target)).filter(done -> done), arguments)
                .isPresent();
    }

    /** Records a call that had no effect if it returns no result or is interrupted. */
    <R> Optional<R> attempt(String name, Call<T, Optional<R>> call, Long... arguments) {
        HistoryRecord invocation = recorder.invoke(key, name, List.of(arguments));
        try {
            Optional<R> result = call.on(object);
            recorder.complete(
                    invocation,
                    result.isPresent() ? RecordType.OK : RecordType.FAIL,
                    result.map(Recorded::numbers).orElse(List.of()),
                    result.orElse(null) instanceof Trial.Seen seen ? seen.difference() : "");
            return result;
        } catch (InterruptedException e) {
            recorder.complete(invocation, RecordType.FAIL, List.of(), "interrupted");
            return Optional.empty();
        } catch (Exception e) {
            failed(invocation, e instanceof ExecutionException ? Objects.requireNonNullElse(e.getCause(), e) : e);
            throw new CallFailedException(e);
        }
    }

    private void failed(HistoryRecord invocation, Throwable failure) {
        boolean isRefused = REFUSALS.contains(failure.getClass())
                || (failure instanceof ResourceExhaustedException full
                        && full.bound().equals("disk.low"));
        recorder.complete(invocation, isRefused ? RecordType.FAIL : RecordType.INFO, List.of(), failure.toString());
        if (!isRefused && !(failure instanceof SessionLostException || failure instanceof UnknownOutcomeException)) {
            recorder.note(RunKeys.ERROR, invocation.name(), failure.toString());
        }
    }

    /** Records that the worker owns its last grant, if the client library confirms it now. */
    void confirm(BooleanSupplier isHeld) {
        long before = System.nanoTime(); // the process may be paused after the confirmation
        if (isHeld.getAsBoolean()) {
            recorder.noteAt(before, key, "held", "");
        }
    }

    /** Returns the numbers that represent a result in the history. */
    private static List<Long> numbers(Object result) {
        return switch (result) {
            case Number number -> List.of(number.longValue());
            case Boolean flag -> List.of(flag ? 1L : 0L);
            case Trial.Seen seen -> List.of(seen.hash());
            case LockHandle handle -> List.of(handle.token(), handle.ticket());
            case HttpHolds.Grant grant -> grant.numbers();
            case Leadership<?> term -> List.of(term.token());
            case Delivery<?> delivery -> numbers(Objects.requireNonNull(delivery.value()));
            case Collection<?> elements
            when !(result instanceof SharedObject) ->
                elements.stream().map(Long.class::cast).toList();
            case null, default -> List.of();
        };
    }
}
