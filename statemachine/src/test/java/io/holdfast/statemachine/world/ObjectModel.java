// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.world;

import io.holdfast.protocol.v1.Answer;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.Kind;
import io.holdfast.protocol.v1.Parameters;
import io.holdfast.protocol.v1.Query;
import io.holdfast.protocol.v1.RefusalCode;
import io.holdfast.protocol.v1.Reply;
import io.holdfast.statemachine.store.View;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Model of one object: its state in plain Java, which changes as SEMANTICS.md defines. It shares no code with the
 * machines. It compares the outcomes that it expects with those of the kernel, in the same order.
 */
public abstract class ObjectModel {
    public final long id;
    public final Kind kind;
    public final Parameters parameters;
    /** Waiters, oldest first. */
    public final List<ModelWait> queue = new ArrayList<>();
    /** Name; null if the object has none. */
    String name;

    long references;
    /** Time at which the name is deleted; 0 if it has no time to live. */
    long deadline;

    protected ObjectModel(long id, Kind kind, Parameters parameters) {
        this.id = id;
        this.kind = kind;
        this.parameters = parameters;
    }

    /** Returns whether an open succeeds with other parameters than those of the creation. */
    public boolean opensWithOther(Parameters requested) {
        return false;
    }

    /** Returns the name; an empty string if there is none. */
    public String name() {
        return name == null ? "" : name;
    }

    /** Returns whether this is the lock of a key whose table was deleted. */
    public boolean isDeleted() {
        return false;
    }

    /** Applies a command, and compares its outcome. */
    public abstract void apply(WorldModel world, Command command);

    /** Returns whether waiters can be served whose outcomes are not reported yet. */
    public boolean isUnserved(WorldModel world) {
        return false;
    }

    /** Serves waiters, as far as the kernel did. */
    public void serve(WorldModel world) {
        throw new AssertionError("no command waits for a " + kind);
    }

    /** Removes a wait for the object, which was deleted. */
    public void waitRemoved(WorldModel world, ModelWait wait) {}

    /** Called when the object was created. */
    public void created(WorldModel world) {}

    /** Called when the name of the object is deleted. */
    public void nameDeleted(WorldModel world) {}

    /** Called when a wait has ended without a grant. The waiter is not in the queue any more. */
    public void waitEnded(WorldModel world, ModelWait wait) {}

    /** Ends a wait whose timeout has passed. */
    public void timedOut(WorldModel world, ModelWait wait) {
        world.unpark(wait);
        world.done(Invariant.TIMERS, wait.session(), wait.sequence(), CommonReplies.timedOut());
        waitEnded(world, wait);
    }

    /** Cancels a wait, and returns whether it was cancelled. */
    public boolean cancelled(WorldModel world, ModelWait wait) {
        world.unpark(wait);
        world.refused(wait, RefusalCode.CANCELLED);
        waitEnded(world, wait);
        return true;
    }

    /** Returns whether only another owner can end the wait, by a release. */
    public boolean isCertain(ModelWait wait) {
        return false;
    }

    /** Returns a command with which a session releases something that it holds; null if it holds nothing. */
    public Command.@Nullable Builder duty(SeededRandom random, long session, WorldModel world) {
        return null;
    }

    /** Releases what an ended session holds. */
    public void sessionEnds(WorldModel world, long session, boolean expired) {
        throw new AssertionError("sessions hold nothing of a " + kind);
    }

    /** Releases a part of the deliveries of an ended session. */
    public void sessionEndsPartly(WorldModel world, long session, Predicate<Long> isBack) {}

    /** Called when the client has acknowledged a returnable outcome. */
    public void received(WorldModel world, long session, Reply reply) {}

    /** Takes back the grant of an outcome that the client of an ending session has not acknowledged. */
    public void takeBack(WorldModel world, long session, Reply reply) {
        throw new AssertionError("nothing of a " + kind + " comes back");
    }

    /** Returns the number under which deliveries are kept; 0 for kinds without deliveries. */
    public long deliveries() {
        return 0;
    }

    /** Returns the number of elements of a list; 0 for other kinds. */
    public long elements() {
        return 0;
    }

    /** Called when the timer of the object fires. */
    public void onTimer(WorldModel world) {
        throw new AssertionError("a " + kind + " has no alarms");
    }

    /** Called when one of the {@link PartTimers} of the object fires. */
    public void onTimer(WorldModel world, long ticket) {
        throw new AssertionError("a " + kind + " has no parts with timers");
    }

    /** Returns the references of the object. An object that it refers to twice is in the list twice. */
    public List<Long> references() {
        return List.of();
    }

    /** Releases the contents of the object, which a garbage collection has condemned. */
    public void releaseContents(WorldModel world, View after) {}

    /** Called when the object is deleted. Its waiters are refused already. */
    public void destroy(WorldModel world) {}

    /**
     * Returns a copy of the state that must not change without an event, in the form of {@link EventMirror}; null if
     * only the creation and the deletion are checked.
     */
    public @Nullable Object watched() {
        return null;
    }

    /** Compares the rows of the object with the model. */
    public abstract void check(View view, WorldModel world);

    /** Checks that no row of the deleted object is left. */
    public abstract void checkGone(View view);

    /** Returns a random query for the object. */
    public abstract Query.Builder question(SeededRandom random);

    /** Checks the answer to a query. */
    public abstract void checkAnswer(Query query, Answer answer, WorldModel world);

    /** Returns what a condition of a transaction sees of a query of one value. */
    public Observation observe(Query query, boolean ofRevision) {
        throw new AssertionError("no condition reads a " + kind);
    }
}
