// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.model;

import io.holdfast.chaos.model.Pair.Cause;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Holder and waiters of a resource, and the events of their changes. */
final class ResourceModel {
    /** @param isBrief whether a lease ends the hold soon after its grant */
    record Request(long id, boolean isGuest, boolean isBrief) {}

    final int slot;
    final List<Request> waiters = new ArrayList<>();
    ResourceKind kind = ResourceKind.LOCK;
    boolean exists;

    @Nullable
    Request holder;

    ResourceModel(int slot) {
        this.slot = slot;
    }

    void apply(Effect effect, boolean isGuest, Cause cause, Prediction next) {
        if (effect.slot() != slot && effect.verb() != Effect.Verb.END_SESSION) {
            return;
        }
        Request request = new Request(effect.id(), isGuest, effect.lifetime().isBrief());
        switch (effect.verb()) {
            case CREATE_RESOURCE -> {
                exists = true;
                kind = ResourceKind.of(effect);
                holder = kind == ResourceKind.EVENT || kind == ResourceKind.LATCH ? request : null;
                next.add(View.watchOf(slot), "CREATED");
                if (kind == ResourceKind.LATCH || kind == ResourceKind.QUEUE) { // the count, or the item
                    event(next);
                }
            }
            case ACQUIRE -> {
                holder = request;
                event(next);
            }
            case WAIT -> waiters.add(request);
            case CANCEL -> waiters.removeIf(each -> each.id == effect.id());
            case RELEASE, FORCE_RELEASE -> release(cause, next);
            case EXPIRE_HOLD -> release(Cause.EXPIRY, next);
            case DELETE_RESOURCE, EXPIRE_RESOURCE -> {
                if (holder != null && kind.hasTokens() && kind != ResourceKind.KEY) { // a table does not visit its keys
                    next.add(View.watchOf(slot), "RELEASED");
                }
                exists = false;
                holder = null;
                next.add(View.watchOf(slot), Prediction.DELETED);
                while (!waiters.isEmpty()) {
                    wake(Prediction.DELETED, Cause.DELETION, next);
                }
            }
            case END_SESSION -> {
                waiters.removeIf(Request::isGuest);
                if (holder != null && holder.isGuest && kind.isOwned()) {
                    release(Cause.SESSION_END, next);
                }
            }
            default -> {}
        }
    }

    /** Applies the changes that follow an action by themselves. */
    void settle(Prediction next) {
        while (holder != null && holder.isBrief) {
            next.delay();
            release(Cause.EXPIRY, next);
        }
    }

    private void release(Cause cause, Prediction next) {
        holder = null;
        event(next);
        while (holder == null && !waiters.isEmpty()) {
            Request first = wake("served", cause, next);
            if (!kind.isSignal()) {
                holder = first;
                event(next);
            }
        }
        if (holder != null && kind == ResourceKind.QUEUE) { // its size is the same, so it needs no event
            next.allowAny(View.watchOf(slot));
        }
    }

    private Request wake(String outcome, Cause cause, Prediction next) {
        Request first = waiters.remove(0);
        next.add(View.WAITER, first.id + " " + outcome);
        next.reach(cause, Pair.Observer.WAITER);
        return first;
    }

    private void event(Prediction next) {
        boolean isFree = holder == null;
        String event = switch (kind) {
            case EVENT -> "SET " + isFree;
            case LATCH -> isFree ? "SET 0" : "SET 1";
            case SEMAPHORE, QUEUE, FULL_QUEUE, JOINED_QUEUE -> "CHANGED";
            default -> isFree ? "RELEASED" : "GRANTED";
        };
        if (!next.of(View.watchOf(slot)).contains("CHANGED")) { // the number of these events is not specified
            next.add(View.watchOf(slot), event);
        }
    }

    String text() {
        return exists ? "free=" + (holder == null ? 1 : 0) + " waiters=" + waiters.size() : Prediction.DELETED;
    }
}
