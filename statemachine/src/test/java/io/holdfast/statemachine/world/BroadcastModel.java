// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.world;

import io.holdfast.protocol.v1.Kind;
import io.holdfast.protocol.v1.Outcome;
import io.holdfast.protocol.v1.Parameters;
import java.util.LinkedHashSet;
import java.util.Set;

/** Model of an object that wakes all its waiters with one command. */
public abstract class BroadcastModel extends ObjectModel {
    /** Woken waits whose outcomes are not reported yet. */
    private final Set<ModelWait> woken = new LinkedHashSet<>();

    protected BroadcastModel(long id, Kind kind, Parameters parameters) {
        super(id, kind, parameters);
    }

    protected void wakeAll(WorldModel world) {
        woken.addAll(queue);
        serve(world);
    }

    /** Applies a wait command; {@code timeout} is null if it has none. */
    protected void await(WorldModel world, boolean isOpen, Long timeout) {
        if (isOpen) {
            world.acknowledged();
        } else if (timeout != null && timeout == 0) {
            world.timedOut();
        } else {
            world.park(this, 0, timeout);
        }
    }

    @Override
    public boolean isUnserved(WorldModel world) {
        return !woken.isEmpty();
    }

    @Override
    public void serve(WorldModel world) {
        while (!woken.isEmpty()) {
            ModelWait next = woken.iterator().next();
            if (!world.isServed(next, Outcome::hasDone)) {
                return;
            }
            wake(world, Invariant.NO_LOST_WAKE_UP, next);
        }
    }

    private void wake(WorldModel world, Invariant invariant, ModelWait wait) {
        woken.remove(wait);
        world.unpark(wait);
        world.done(invariant, wait.session(), wait.sequence(), CommonReplies.acknowledged());
    }

    @Override
    public void timedOut(WorldModel world, ModelWait wait) {
        if (woken.contains(wait)) {
            wake(world, Invariant.TIMERS, wait);
        } else {
            super.timedOut(world, wait);
        }
    }

    @Override
    public boolean cancelled(WorldModel world, ModelWait wait) {
        if (woken.contains(wait)) {
            wake(world, Invariant.SEMANTICS, wait);
            return false;
        }
        return super.cancelled(world, wait);
    }

    @Override
    public void waitEnded(WorldModel world, ModelWait wait) {
        woken.remove(wait);
    }
}
