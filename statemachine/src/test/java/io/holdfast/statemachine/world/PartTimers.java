// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.world;

import static io.holdfast.statemachine.world.Violation.unless;

import io.holdfast.statemachine.store.Tables;
import io.holdfast.statemachine.store.View;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Timers that objects arm for their parts, such as the leases of readers. The ticket of a part is a revision. */
public final class PartTimers {
    private record Part(long object, long ticket) {}

    private final WaitModel waits;
    /** Position of each ticket among those of the waiters, which orders timers with the same deadline. */
    private final Map<Long, Long> orders = new HashMap<>();

    private final Map<Part, WaitModel.Alarm> armed = new HashMap<>();
    /** Parts that a sweep removes. Their timers do nothing. */
    private final Set<Part> swept = new LinkedHashSet<>();

    PartTimers(WaitModel waits) {
        this.waits = waits;
    }

    /** Adds a part whose ticket is the current revision. */
    public void add(long ticket) {
        orders.put(ticket, waits.nextOrder());
    }

    /** Arms the timer of a part, or moves it. */
    public void arm(long object, long ticket, long deadline) {
        disarm(object, ticket);
        WaitModel.Alarm alarm = new WaitModel.Alarm(deadline, object, orders.get(ticket), null, ticket);
        armed.put(new Part(object, ticket), alarm);
        waits.alarms.add(alarm);
    }

    /** Removes the timer of a part, if it has one. */
    public void disarm(long object, long ticket) {
        WaitModel.Alarm alarm = armed.remove(new Part(object, ticket));
        if (alarm != null) {
            waits.alarms.remove(alarm);
        }
    }

    /** Leaves all current timers of the object's parts to a sweep. */
    public void sweepLater(long object) {
        armed.keySet().stream().filter(part -> part.object() == object).forEach(swept::add);
    }

    /** Fires the timer if it belongs to a part, and returns whether it does. */
    boolean fire(WaitModel.Alarm alarm, WorldModel world) {
        Part part = new Part(alarm.object(), alarm.ticket());
        if (!armed.remove(part, alarm)) {
            return false;
        }
        if (!swept.remove(part)) {
            world.object(alarm.object()).onTimer(world, alarm.ticket());
        }
        return true;
    }

    /** Removes the timers that the kernel has swept. */
    void sweep(View after) {
        for (Part part : List.copyOf(swept)) {
            if (after.get(Tables.TIMERS, Tables.TIMERS.key(armed.get(part).deadline(), part.object(), part.ticket()))
                    == null) {
                swept.remove(part);
                disarm(part.object(), part.ticket());
            }
        }
        unless(
                swept.isEmpty()
                        || !after.scan(Tables.SWEEPS, Tables.SWEEPS.key(), 1).isEmpty(),
                Invariant.NOTHING_LEFT,
                "the timers of %s are left, but no sweep is",
                swept);
    }
}
