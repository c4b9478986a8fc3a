// SPDX-License-Identifier: Apache-2.0
package io.holdfast.contract.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.client.HoldfastClient;
import io.holdfast.client.errors.ClientClosedException;
import io.holdfast.client.errors.LeaseLostException;
import io.holdfast.client.errors.ObjectDeletedException;
import io.holdfast.client.errors.SessionLostException;
import io.holdfast.contract.Await;
import io.holdfast.contract.KindSample;
import io.holdfast.contract.OtherThread;
import io.holdfast.contract.SharedCluster;
import io.holdfast.contract.WaitKind;
import io.holdfast.testing.SessionEnds;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Ends each kind of wait in each way, and compares what the client then holds with the state of the cluster. */
class WaitEndsTest {
    @RegisterExtension
    static final SharedCluster shared = new SharedCluster();

    enum End {
        GRANTED,
        TIMED_OUT,
        /** An interrupt, or the cancellation of the future. */
        CANCELLED,
        DELETED_BEFORE,
        DELETED_MEANWHILE,
        /** The lock of a condition was released by force before the wait. */
        LOCK_FORCED_BEFORE,
        SESSION_ENDED,
        CLIENT_CLOSED
    }

    static Stream<Arguments> ends() {
        return Stream.of(End.values()).flatMap(end -> Stream.of(Arguments.of(end, false), Arguments.of(end, true)));
    }

    /** The kinds run side by side, so that their commands share entries of the log. */
    @ParameterizedTest(name = "{0}, async: {1}")
    @MethodSource("ends")
    @SuppressWarnings("try") // closing the client is one of the ends
    void afterTheWait_clientAndClusterAgreeOnWhatIsHeld(End end, boolean async) throws Exception {
        try (HoldfastClient client = shared.cluster().connect()) {
            List<Case> cases = KindSample.all().values().stream()
                    .flatMap(sample -> sample.waits().stream())
                    .filter(kind -> end != End.LOCK_FORCED_BEFORE || kind.isCondition())
                    .map(kind -> new Case(kind, end, async))
                    .toList();
            forAll(cases, each -> each.begin(client));

            switch (end) {
                case GRANTED -> forAll(cases, each -> each.wait.grant().run());
                case CANCELLED -> forAll(cases, Case::cancel);
                case DELETED_MEANWHILE -> forAll(cases, each -> shared.other().delete(each.name));
                case SESSION_ENDED -> SessionEnds.end(shared.cluster(), client.sessionId());
                case CLIENT_CLOSED -> client.close();
                case TIMED_OUT, DELETED_BEFORE, LOCK_FORCED_BEFORE -> {}
            }

            forAll(cases, Case::check);
        }
    }

    private interface Step {
        void run(Case each) throws Exception;
    }

    private static void forAll(List<Case> cases, Step step) {
        List<OtherThread<Void>> threads = cases.stream()
                .map(each -> OtherThread.runs(() -> step.run(each)))
                .toList();
        for (int i = 0; i < cases.size(); i++) {
            try {
                threads.get(i).result();
            } catch (Exception e) {
                throw new AssertionError(cases.get(i).kind.name() + ": " + e.getMessage(), e);
            }
        }
    }

    private static final class Case {
        private final WaitKind kind;
        private final End end;
        private final boolean async;
        private final String name = shared.name();
        private WaitKind.Wait wait;
        private CompletableFuture<?> future;
        private OtherThread<Object> thread;

        Case(WaitKind kind, End end, boolean async) {
            this.kind = kind;
            this.end = end;
            this.async = async;
        }

        void begin(HoldfastClient client) throws Exception {
            wait = kind.preparation().prepare(client, shared.other(), name);
            if (end == End.DELETED_BEFORE) {
                shared.other().delete(name);
            } else if (end == End.LOCK_FORCED_BEFORE) {
                kind.lock().apply(shared.other(), name).forceRelease();
            }
            Duration timeout = end == End.TIMED_OUT ? Duration.ofMillis(1) : Duration.ofHours(1);
            if (async) {
                future = wait.async().apply(timeout);
            } else {
                thread = OtherThread.calls(() -> wait.blocking().await(timeout));
            }
            if (end != End.TIMED_OUT && end != End.DELETED_BEFORE && end != End.LOCK_FORCED_BEFORE) {
                Await.until(() -> wait.waiters().getAsLong() == 1);
            }
        }

        void cancel() {
            if (async) {
                future.cancel(true);
            } else {
                thread.interrupt();
            }
        }

        void check() throws Exception {
            Object result = null;
            Throwable failure = null;
            try {
                result = async ? future.get() : thread.result();
            } catch (ExecutionException e) {
                failure = e.getCause();
            } catch (CancellationException e) {
                failure = e;
            }
            assertThat(failure == null ? null : failure.getClass()).isEqualTo(expectedFailure());
            if (!isDeleted()) {
                Await.until(() -> wait.waiters().getAsLong() == 0);
                if (end != End.GRANTED && !holds() && kind.grantsSomething()) {
                    wait.grant().run(); // a wait that has ended must not get it
                }
            }
            if (async && end == End.CANCELLED) { // the client returns a grant in the background
                Await.until(() -> wait.inCluster().getAsLong() == 0);
            }
            long inClient = wait.inClient().applyAsLong(result);
            long inCluster =
                    isDeleted() && !kind.isCondition() ? 0 : wait.inCluster().getAsLong();
            assertThat(inClient).as("the client's view").isEqualTo(inCluster);
            assertThat(inCluster != 0).as("holds something").isEqualTo(holds());
        }

        private boolean isDeleted() {
            return end == End.DELETED_BEFORE || end == End.DELETED_MEANWHILE;
        }

        private boolean holds() {
            return switch (end) {
                case GRANTED -> kind.grantsSomething();
                case TIMED_OUT, DELETED_BEFORE -> kind.isCondition();
                case CANCELLED -> kind.isCondition() && !async;
                case DELETED_MEANWHILE, LOCK_FORCED_BEFORE, SESSION_ENDED, CLIENT_CLOSED -> false;
            };
        }

        private Class<?> expectedFailure() {
            return switch (end) {
                case GRANTED -> null;
                case TIMED_OUT -> kind.timeoutFailure();
                case CANCELLED -> async ? CancellationException.class : InterruptedException.class;
                case DELETED_BEFORE, DELETED_MEANWHILE -> ObjectDeletedException.class;
                case LOCK_FORCED_BEFORE ->
                    kind.name().equals("CONDITION_OF_UNOWNED_LOCK")
                            ? IllegalMonitorStateException.class
                            : LeaseLostException.class;
                case SESSION_ENDED -> SessionLostException.class;
                case CLIENT_CLOSED -> ClientClosedException.class;
            };
        }
    }
}
