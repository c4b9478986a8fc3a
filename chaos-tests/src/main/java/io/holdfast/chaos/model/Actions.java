// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.model;

import io.holdfast.chaos.model.Action.Form;
import io.holdfast.chaos.model.Effect.Lifetime;
import io.holdfast.chaos.model.Effect.Verb;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/** Draws actions that have exactly one right outcome in the current state of a model. */
public final class Actions {
    private static final int REGISTERED_KEY = Effect.KEYS.size() - 1;
    private static final int MOST_WAITERS = 3;

    private final Model model;
    private final DictModel dict;
    private final ResourceModel resource;
    private final Random random;
    private long lastId;

    public Actions(Model model, Random random) {
        this.model = model;
        this.dict = model.dict;
        this.resource = model.resource;
        this.random = random;
    }

    /** Returns the next action. The caller applies it to the model. */
    public Action next() {
        if (!dict.exists) {
            return command(false, effect(Verb.CREATE_DICT, random.nextInt(2), Lifetime.PERMANENT));
        } else if (!resource.exists) {
            return command(
                    false,
                    effect(Verb.CREATE_RESOURCE, random.nextInt(ResourceKind.values().length), Lifetime.PERMANENT));
        }
        boolean isGuest = random.nextBoolean();
        int percent = random.nextInt(100);
        if (percent < 44) {
            return ofResource(isGuest);
        } else if (percent < 74) {
            return anyForm(isGuest, write());
        } else if (percent < 84) {
            return anyForm(
                    isGuest,
                    random.nextBoolean()
                            ? effect(model.element == 0 ? Verb.APPEND : Verb.POP)
                            : effect(Verb.REORDER, model.isReversed ? 0 : 1, Lifetime.PERMANENT));
        } else if (percent < 88) {
            return dict.registered == null
                    ? command(isGuest, effect(Verb.REGISTER, REGISTERED_KEY, Lifetime.BOUND))
                    : command(dict.registered.isGuest(), effect(Verb.UNREGISTER));
        } else if (percent < 92) {
            return command(true, effect(Verb.END_SESSION));
        } else if (percent < 94) {
            return command(isGuest, effect(any(Verb.DELETE_DICT, Verb.EXPIRE_DICT)));
        } else if (percent < 98) {
            boolean mayExpire = resource.kind.isSignal() || resource.kind == ResourceKind.QUEUE;
            return command(isGuest, effect(mayExpire && oneIn(2) ? Verb.EXPIRE_RESOURCE : Verb.DELETE_RESOURCE));
        }
        return oneIn(2) ? command(false, effect(Verb.RACE)) : new Action(false, Form.BESIDE_LEADERS, List.of(write()));
    }

    private Action ofResource(boolean isGuest) {
        ResourceKind kind = resource.kind;
        ResourceModel.Request holder = resource.holder;
        Lifetime lease = kind.isLock() && oneIn(2) ? any(Lifetime.LONG, Lifetime.BRIEF) : Lifetime.PERMANENT;
        if (holder == null) {
            Effect acquire = effect(Verb.ACQUIRE, 0, lease);
            return kind == ResourceKind.ELECTION || kind == ResourceKind.QUEUE
                    ? command(isGuest, acquire)
                    : anyForm(isGuest, acquire);
        } else if (random.nextInt(MOST_WAITERS + 1) > resource.waiters.size()) {
            return command(isGuest, effect(Verb.WAIT, 0, lease));
        } else if (!resource.waiters.isEmpty() && oneIn(10)) {
            ResourceModel.Request waiter = resource.waiters.get(random.nextInt(resource.waiters.size()));
            return command(waiter.isGuest(), ending(Verb.CANCEL, waiter));
        } else if (kind.hasTokens() && oneIn(8)) {
            return command(isGuest, ending(Verb.FORCE_RELEASE, holder));
        } else if ((kind.isLock() || kind == ResourceKind.QUEUE) && oneIn(4)) {
            return command(holder.isGuest(), ending(Verb.EXPIRE_HOLD, holder));
        }
        Effect release = ending(Verb.RELEASE, holder);
        return kind == ResourceKind.ELECTION ? command(holder.isGuest(), release) : anyForm(holder.isGuest(), release);
    }

    private Effect write() {
        int key = random.nextInt(Effect.KEYS.size());
        if (dict.registered != null && key == REGISTERED_KEY) {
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
        boolean needsHandle = effect.verb() == Verb.ACQUIRE && resource.kind.isLock(); // transact returns none
        return new Action(isGuest, !needsHandle && oneIn(4) ? any(Form.TRANSACT, Form.TRANSACT_ASYNC) : form, effects);
    }

    private Action command(boolean isGuest, Effect effect) {
        return new Action(isGuest, any(Form.BLOCKING, Form.ASYNC), List.of(effect));
    }

    private static Effect ending(Verb verb, ResourceModel.Request request) {
        return new Effect(verb, 0, Lifetime.PERMANENT, request.id());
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
