// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.world;

import static io.holdfast.statemachine.world.Violation.unless;

import com.google.protobuf.InvalidProtocolBufferException;
import io.holdfast.statemachine.Kernel;
import io.holdfast.statemachine.core.ApplyListener;
import io.holdfast.statemachine.core.ApplyResult;
import io.holdfast.statemachine.log.LogEntry;
import io.holdfast.statemachine.store.BufferedStore;
import io.holdfast.statemachine.store.MemoryStore;
import io.holdfast.statemachine.store.StateDigest;
import io.holdfast.statemachine.store.Store;
import java.util.List;
import java.util.Objects;

/**
 * Follower that applies the same log later, from its beginning or from a snapshot, and is restarted between entries.
 */
final class Replica {
    private final List<Logged> log;
    private final SeededRandom random;
    private Store store;
    private Kernel kernel;

    /** Entry of the log, with the result of the primary. */
    record Logged(long term, LogEntry entry, ApplyResult applied) {
        /** Returns an entry as another node parses it from its log. */
        static Logged of(long term, LogEntry entry, ApplyResult applied) {
            try {
                return new Logged(term, LogEntry.parseFrom(entry.toByteArray()), applied);
            } catch (InvalidProtocolBufferException e) {
                throw new AssertionError(e);
            }
        }
    }

    Replica(List<Logged> log, MemoryStore store, SeededRandom random) {
        this.log = log;
        this.random = random;
        this.store = new BufferedStore(store); // the primary has no buffer, so a difference shows in the results
        this.kernel = new Kernel(this.store);
    }

    Kernel kernel() {
        return kernel;
    }

    /** Applies the log to its end, and compares the state with that of the primary. */
    void catchUp(StateDigest primary) {
        while (kernel.appliedIndex() < log.size()) {
            if (random.oneIn(30)) {
                restart();
            }
            Logged logged = log.get((int) kernel.appliedIndex());
            ApplyResult applied =
                    kernel.apply(kernel.appliedIndex() + 1, logged.term(), logged.entry(), ApplyListener.NONE);
            ApplyResult first = logged.applied();
            unless(
                    applied.completions().equals(first.completions())
                            && applied.opened().equals(first.opened())
                            && applied.ended().equals(first.ended())
                            && applied.violations().equals(first.violations())
                            && applied.batches().equals(first.batches())
                            && applied.marks() == first.marks()
                            && applied.backlog() == first.backlog()
                            && applied.parked().equals(first.parked())
                            && Objects.equals(applied.collected(), first.collected()),
                    Invariant.SAME_STATE,
                    "entry %s reported %s, on another node %s",
                    applied.index(),
                    first.completions(),
                    applied.completions());
        }
        StateDigest hash = StateDigest.of(store);
        unless(hash.equals(primary), Invariant.SAME_STATE, "%s after replay, not %s", hash, primary);
    }

    private void restart() {
        store = new BufferedStore((MemoryStore) store.snapshot());
        kernel = new Kernel(store);
    }
}
