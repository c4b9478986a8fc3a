// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.world;

import io.holdfast.protocol.SessionId;
import io.holdfast.protocol.v1.Kind;
import io.holdfast.protocol.v1.SessionEnded;
import io.holdfast.statemachine.core.ApplyResult;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Ends the sessions of a model: first waits and grants that are not acknowledged, in the order of the commands, then
 * holdings in the order of the objects, then handles.
 */
final class SessionEndModel {
    private final WorldModel world;
    /** Handles of ended sessions, to be dropped. */
    final TreeMap<Long, TreeSet<Long>> remains = new TreeMap<>();
    /** Sessions that have ended with this entry, in order. */
    final List<ApplyResult.Ended> ended = new ArrayList<>();

    SessionEndModel(WorldModel world) {
        this.world = world;
    }

    void begin(long id, boolean expired) {
        ModelSession session = world.sessions.get(id);
        world.touchedSessions.add(id);
        if (session != null && session.ending == null) {
            session.ending = expired ? SessionEnded.Reason.EXPIRED : SessionEnded.Reason.CLOSED;
            resume(session);
        }
    }

    /** Continues the ends of all ending sessions, as far as the kernel did in this part of the entry. */
    void resume() {
        for (ModelSession session : List.copyOf(world.sessions.values())) {
            if (session.ending != null) {
                resume(session);
            }
        }
    }

    private void resume(ModelSession session) {
        world.touchedSessions.add(session.id);
        world.ending = session.id;
        if (endWaits(session) && world.returns.takeBack(session) && endHoldings(session) && !isEnding(session)) {
            world.sessions.remove(session.id);
            ended.add(new ApplyResult.Ended(new SessionId(session.id), session.ending));
            remains.put(session.id, session.handles);
        }
        world.ending = 0;
        removeHandles(session.id);
    }

    private boolean isEnding(ModelSession session) {
        ProgressSnapshot progress = world.serving.progress();
        return progress != null && progress.isEnding(session.id);
    }

    private boolean endWaits(ModelSession session) {
        ProgressSnapshot progress = world.serving.progress();
        for (long sequence : List.copyOf(session.waits.keySet())) {
            ModelWait wait = session.waits.get(sequence);
            if (wait == null) { // the end of another wait has completed the command
                continue;
            }
            if (progress != null && progress.isParked(wait)) {
                return false;
            }
            ObjectModel object = world.awaited(wait);
            world.unpark(wait);
            if (world.serving.deleted.containsKey(object.id)) {
                object.waitRemoved(world, wait);
            } else {
                object.waitEnded(world, wait);
            }
        }
        return true;
    }

    private boolean endHoldings(ModelSession session) {
        ProgressSnapshot progress = world.serving.progress();
        while (!session.holdings.isEmpty()) {
            for (long held : List.copyOf(session.holdings)) {
                if (!session.holdings.contains(held)) { // the end of another holding has deleted the object
                    continue;
                }
                world.touched(held);
                if (progress != null && progress.holds(session.id, held)) {
                    endPartly(session, world.objectOrKey(held), progress);
                    return false;
                }
                if (progress != null
                        && world.objectOrKey(held).kind == Kind.KIND_BARRIER
                        && progress.stopsBefore(session.id, held)) {
                    return false; // the end of another party has broken the barrier, and so removed this holding
                }
                session.holdings.remove(held);
                world.objectOrKey(held).sessionEnds(world, session.id, session.ending == SessionEnded.Reason.EXPIRED);
            }
        }
        return true;
    }

    private void endPartly(ModelSession session, ObjectModel held, ProgressSnapshot progress) {
        long contents = held.deliveries();
        if (contents != 0 || held.kind == Kind.KIND_DICT) {
            held.sessionEndsPartly(world, session.id, order -> !progress.isDelivered(contents, session.id, order));
        }
    }

    /** Drops handles of ended sessions, as far as the kernel did in this part of the entry. */
    void removeHandles() {
        List.copyOf(remains.keySet()).forEach(this::removeHandles);
    }

    private void removeHandles(long session) {
        ProgressSnapshot progress = world.serving.progress();
        TreeSet<Long> handles = remains.get(session);
        while (handles != null && !handles.isEmpty()) {
            long handle = handles.first();
            if (progress != null && progress.hasHandle(session, handle)) {
                return;
            }
            handles.remove(handle);
            world.touchedSessions.add(session);
            world.lives.release(handle);
        }
        remains.remove(session);
    }
}
