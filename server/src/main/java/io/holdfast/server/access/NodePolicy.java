// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.access;

import io.holdfast.protocol.v1.AccessRules;
import io.holdfast.statemachine.access.Policy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Access rules by which a node answers callers itself: those of the state that it has applied.
 *
 * <p>A node that starts from an old snapshot, or from an empty folder, passes states from before {@code auth enable}.
 * So a file in the data folder records that the cluster needs authentication. With that file, the node refuses
 * everybody until its state needs authentication too, or until it has caught up. Safe for any thread.
 */
public final class NodePolicy {
    private static final Logger LOG = LoggerFactory.getLogger(NodePolicy.class);

    /** Rules without users. */
    private static final Policy CLOSED =
            new Policy(AccessRules.newBuilder().setEnabled(true).build());

    private final Path marker;
    private final Supplier<@Nullable Policy> applied;
    private final BooleanSupplier hasCaughtUp;
    private volatile boolean marked;
    private volatile Policy last = Policy.OPEN;

    /**
     * Reads the file.
     *
     * @param applied returns the rules in the node's state; null while it has none
     * @param hasCaughtUp returns whether the node has caught up with a leader since it started
     */
    public NodePolicy(Path data, Supplier<@Nullable Policy> applied, BooleanSupplier hasCaughtUp) {
        this.marker = data.resolve("authentication-enabled");
        this.applied = applied;
        this.hasCaughtUp = hasCaughtUp;
        this.marked = Files.exists(marker);
    }

    /** Returns the rules. It does not block. */
    public Policy get() {
        // must be read first: the rules are then at least as new
        boolean mayBeOld = marked && !hasCaughtUp.getAsBoolean();
        Policy now = applied.get();
        if (now == null) {
            return marked && !last.isEnabled() ? CLOSED : last;
        }
        last = now;
        return mayBeOld && !now.isEnabled() ? CLOSED : now;
    }

    /** Returns whether the rules may be much older than those of the cluster. */
    public boolean isRecovering() {
        return !hasCaughtUp.getAsBoolean();
    }

    /** Writes or deletes the file after a change of the rules. Housekeeping calls this method periodically. */
    public void update() {
        mark(get().isEnabled());
    }

    /** Records whether the cluster needs authentication. */
    public synchronized void mark(boolean enabled) {
        if (enabled == marked) {
            return;
        }
        try {
            if (enabled) {
                Files.write(marker, new byte[0], StandardOpenOption.CREATE, StandardOpenOption.SYNC);
            } else {
                Files.deleteIfExists(marker);
            }
            marked = enabled;
        } catch (IOException e) {
            LOG.warn("state of authentication not stored; will retry cause={}", e.toString());
        }
    }
}
