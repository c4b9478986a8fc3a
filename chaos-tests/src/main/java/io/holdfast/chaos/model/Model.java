// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.model;

import io.holdfast.chaos.model.Pair.Cause;
import io.holdfast.chaos.model.Pair.Observer;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Sequential specification of one scene: a dict, two resources with waiters, a list and a value. It holds while all
 * outcomes are known, and sessions end only by actions. One thread uses it.
 */
public final class Model {
    final DictModel dict = new DictModel();
    final List<ResourceModel> resources =
            IntStream.range(0, Effect.RESOURCES).mapToObj(ResourceModel::new).toList();

    /** Only element of the list; 0 if it is empty. */
    long element;

    boolean isReversed;

    /** Applies an action and the timers that it starts. */
    public Prediction apply(Action action) {
        Prediction next = new Prediction();
        for (Effect effect : action.effects()) {
            if (action.form().takesEffect()) {
                apply(action, effect, next);
            } else if (action.form() == Action.Form.REFUSED) {
                refuse(effect, next);
            }
        }
        dict.settle(next);

        next.add(View.RESULT, result(action));
        next.add(View.READ, dict.text(false));

        next.add(View.CACHE, dict.text(false));
        next.add(
                View.ATTEMPT,
                dict.exists
                        ? dict.text(true) + " " + element + (isReversed ? " [y, x]" : " [x, y]")
                        : Prediction.DELETED);
        for (ResourceModel resource : resources) {
            resource.settle(next);
            next.add(View.READ, resource.text());
            if (resource.holder != null && resource.kind.hasTokens()) {
                next.add(View.GUARD, resource.holder.id());
            }
        }
        return next;
    }

    private void apply(Action action, Effect effect, Prediction next) {
        Cause cause = action.form().isTransaction() ? Cause.COMMITTED : Cause.COMMAND;
        dict.apply(effect, action.isGuest(), cause, next);
        resources.forEach(resource -> resource.apply(effect, action.isGuest(), cause, next));
        switch (effect.verb()) {
            case APPEND -> element = effect.id();
            case POP -> element = 0;
            case REORDER -> isReversed = effect.choice() == 1;
            case WAIT, CANCEL, EXPIRE_HOLD, EXPIRE_DICT, EXPIRE_RESOURCE, END_SESSION -> next.delay();
            default -> {}
        }
    }

    private void refuse(Effect effect, Prediction next) {
        if (effect.verb() == Effect.Verb.PUT) {
            next.reach(Cause.REFUSED, Observer.READ, Observer.WATCH, Observer.CACHE);
        } else if (effect.verb() == Effect.Verb.RELEASE
                && !resources.get(effect.slot()).waiters.isEmpty()) {
            next.reach(Cause.REFUSED, Observer.WAITER);
        }
    }

    private static String result(Action action) {
        return switch (action.form()) {
            case REFUSED -> "refused";
            case SKIPPED, OTHERWISE -> "otherwise";
            case BESIDE_LEADERS -> "onElected onLost";
            default -> action.effects().get(0).verb() == Effect.Verb.RACE ? "owners=1" : "done";
        };
    }

    /** Returns the values that must leave the dict for good when the host loses its session, or the guest is closed. */
    public Set<Long> boundValues(boolean ofGuest) {
        return dict.entries.values().stream()
                .filter(entry -> entry.lifetime().isBound() && entry.isGuest() == ofGuest)
                .filter(entry -> ofGuest || !entry.equals(dict.registered))
                .map(DictModel.Entry::value)
                .collect(Collectors.toSet());
    }
}
