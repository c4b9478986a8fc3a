// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.model;

import io.holdfast.chaos.model.Action.Form;
import io.holdfast.chaos.model.Effect.Lifetime;
import io.holdfast.chaos.model.Effect.Verb;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;

/** Draws actions that have exactly one right outcome in the current state of a model. */
public final class Actions {
    private static final int MOST_WAITERS = 2;

    private final Model model;
    private final DictModel dict;
    private final Random random;
    private long lastId;
    private int lastKind;

    public Actions(Model model, Random random) {
        this.model = model;
        this.dict = model.dict;
        this.lastKind = random.nextInt(ResourceKind.values().length);
        this.random = random;
    }

    /** Returns the next action. The caller applies it to the model. */
    public Action next() {
        if (!dict.exists) {
            return command(false, effect(Verb.CREATE_DICT, random.nextInt(2), Lifetime.PERMANENT));
        }
        for (ResourceModel resource : model.resources) {
            if (!resource.exists) { // in turn, so that a short run has all kinds
                lastKind = (lastKind + 1) % ResourceKind.values().length;
                return command(
                        false,
                        effect(Verb.CREATE_RESOURCE, lastKind * Effect.RESOURCES + resource.slot, Lifetime.PERMANENT));
            }
        }
        boolean isGuest = random.nextBoolean();
        int percent = random.nextInt(100);
        if (percent < 54) {
            return releaseAll(isGuest)
                    .orElseGet(() -> ofResource(model.resources.get(random.nextInt(Effect.RESOURCES)), isGuest));
        } else if (percent < 80) {
            return anyForm(isGuest, write());
        } else if (percent < 87) {
            return anyForm(
                    isGuest,
                    random.nextBoolean()
                            ? effect(model.element == 0 ? Verb.APPEND : Verb.POP)
                            : effect(Verb.REORDER, model.isReversed ? 0 : 1, Lifetime.PERMANENT));
        } else if (percent < 91) {
            return ofRegistration(isGuest);
        } else if (percent < 95) {
            return command(true, effect(Verb.END_SESSION));
        } else if (percent < 97) {
            return command(isGuest, effect(any(Verb.DELETE_DICT, Verb.EXPIRE_DICT)));
        }
        return oneIn(2) ? command(false, effect(Verb.RACE)) : new Action(false, Form.BESIDE_LEADERS, List.of(write()));
    }

    private Action ofRegistration(boolean isGuest) {
        if (dict.registered == null) {
            return command(isGuest, effect(Verb.REGISTER, Effect.REGISTERED, Lifetime.BOUND));
        }
        // The removal is alone in its action, because the return of the entry would race with a timer.
        return oneIn(3)
                ? command(isGuest, effect(any(Verb.REMOVE, Verb.CLEAR), Effect.REGISTERED, Lifetime.PERMANENT))
                : command(dict.registered.isGuest(), effect(Verb.UNREGISTER));
    }

    /** Returns a transaction that releases all resources, if the client can do that and each has a waiter. */
    private Optional<Action> releaseAll(boolean isGuest) {
        List<Effect> releases = new ArrayList<>();
        for (ResourceModel resource : model.resources) {
            ResourceModel.Request holder = resource.holder;
            if (holder == null
                    || resource.waiters.isEmpty()
                    || resource.kind == ResourceKind.ELECTION
                    || (resource.kind.isOwned() && holder.isGuest() != isGuest)) {
                return Optional.empty();
            }
            releases.add(ending(Verb.RELEASE, resource, holder));
        }
        return Optional.of(new Action(isGuest, any(Form.COMMIT, Form.TRANSACT, Form.REFUSED), releases));
    }

    private Action ofResource(ResourceModel resource, boolean isGuest) {
        ResourceKind kind = resource.kind;
        ResourceModel.Request holder = resource.holder;
        Lifetime lease = kind.isLock() && oneIn(2) ? any(Lifetime.LONG, Lifetime.BRIEF) : Lifetime.PERMANENT;
        if (oneIn(resource.waiters.isEmpty() ? 40 : 4)) {
            Verb verb = kind.mayExpire() && oneIn(2) ? Verb.EXPIRE_RESOURCE : Verb.DELETE_RESOURCE;
            return command(isGuest, effect(verb, resource.slot, Lifetime.PERMANENT));
        } else if (holder == null) {
            Effect acquire = effect(Verb.ACQUIRE, resource.slot, lease);
            return kind == ResourceKind.ELECTION || kind == ResourceKind.QUEUE
                    ? command(isGuest, acquire)
                    : anyForm(isGuest, acquire);
        } else if (kind.isOwned()
                && holder.isGuest()
                && !resource.waiters.stream().allMatch(ResourceModel.Request::isGuest)
                && oneIn(2)) {
            return command(true, effect(Verb.END_SESSION));
        } else if (random.nextInt(MOST_WAITERS + 1) > resource.waiters.size()) {
            return command(isGuest, effect(Verb.WAIT, resource.slot, lease));
        } else if (!resource.waiters.isEmpty() && oneIn(10)) {
            ResourceModel.Request waiter = resource.waiters.get(random.nextInt(resource.waiters.size()));
            return command(waiter.isGuest(), ending(Verb.CANCEL, resource, waiter));
        } else if (kind.hasTokens() && oneIn(8)) {
            return command(isGuest, ending(Verb.FORCE_RELEASE, resource, holder));
        } else if ((kind.isLock() || kind == ResourceKind.QUEUE) && oneIn(4)) {
            return command(holder.isGuest(), ending(Verb.EXPIRE_HOLD, resource, holder));
        }
        Effect release = ending(Verb.RELEASE, resource, holder);
        return kind == ResourceKind.ELECTION ? command(holder.isGuest(), release) : anyForm(holder.isGuest(), release);
    }

    private Effect write() {
        int key = random.nextInt(Effect.KEYS.size());
        if (dict.registered != null && key == Effect.REGISTERED) {
            return oneIn(4) ? effect(Verb.PUT, key, Lifetime.PERMANENT) : write();
        } else if (dict.registered == null && oneIn(12)) {
            return effect(Verb.CLEAR);
        }
        return effect(
                any(Verb.PUT, Verb.PUT, Verb.PUT, Verb.PUT_IF_ABSENT, Verb.REPLACE, Verb.REMOVE),
                key,
                oneIn(2) ? any(Lifetime.PERMANENT, Lifetime.BOUND) : any(Lifetime.values()));
    }

    /** Returns a command, or a transaction in which writes to the dict surround the effect. */
    private Action anyForm(boolean isGuest, Effect effect) {
        if (oneIn(3)) {
            return command(isGuest, effect);
        }
        List<Effect> effects = new ArrayList<>(List.of(effect));
        for (int more = random.nextInt(3); more > 0; more--) {
            effects.add(random.nextInt(effects.size() + 1), write());
        }
        Form form = any(Form.COMMIT, Form.COMMIT_ASYNC, Form.OTHERWISE, Form.SKIPPED, Form.REFUSED, Form.REFUSED);
        boolean needsHandle = effect.verb() == Verb.ACQUIRE
                && model.resources.get(effect.slot()).kind.isLock();
        return new Action(isGuest, !needsHandle && oneIn(4) ? any(Form.TRANSACT, Form.TRANSACT_ASYNC) : form, effects);
    }

    private Action command(boolean isGuest, Effect effect) {
        return new Action(isGuest, any(Form.BLOCKING, Form.ASYNC), List.of(effect));
    }

    private static Effect ending(Verb verb, ResourceModel resource, ResourceModel.Request request) {
        return new Effect(verb, resource.slot, Lifetime.PERMANENT, request.id());
    }

    private Effect effect(Verb verb) {
        return effect(verb, 0, Lifetime.PERMANENT);
    }

    private Effect effect(Verb verb, int choice, Lifetime lifetime) {
        return new Effect(verb, choice, lifetime, ++lastId);
    }

    private boolean oneIn(int times) {
        return random.nextInt(times) == 0;
    }

    @SafeVarargs
    private <T> T any(T... choices) {
        return choices[random.nextInt(choices.length)];
    }
}
