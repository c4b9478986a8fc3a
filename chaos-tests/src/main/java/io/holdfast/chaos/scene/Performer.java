// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.scene;

import io.holdfast.chaos.model.Action;
import io.holdfast.chaos.model.Action.Form;
import io.holdfast.chaos.model.Effect;
import io.holdfast.chaos.model.Prediction;
import io.holdfast.chaos.model.ResourceKind;
import io.holdfast.client.HoldfastClient;
import io.holdfast.client.dict.Registration;
import io.holdfast.client.dict.SharedDict;
import io.holdfast.client.errors.WouldWaitException;
import io.holdfast.client.step.Read;
import io.holdfast.client.step.Step;
import io.holdfast.client.transaction.Attempt;
import io.holdfast.client.transaction.Transaction;
import io.holdfast.client.transaction.TransactionResult;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Sends the actions of a scene through the public API of its two clients. */
final class Performer {
    final Actor host;
    final Requests requests = new Requests();

    private final Supplier<HoldfastClient> guests;
    private final Map<Integer, ResourceKind> kinds = new HashMap<>();
    private @Nullable Actor guest;
    private @Nullable Registration registration;
    private boolean isGuestRegistered;
    private boolean isSorted;

    Performer(Actor host, Supplier<HoldfastClient> guests) {
        this.host = host;
        this.guests = guests;
    }

    /** Returns the clients that are open. */
    List<Actor> actors() {
        return guest == null ? List.of(host) : List.of(host, guest);
    }

    SharedDict<String, Long> dict() {
        return host.dict(isSorted);
    }

    String readResource(int slot) {
        return kinds.containsKey(slot) ? resource(host, slot).read() : Prediction.DELETED;
    }

    boolean hasRegistration() {
        return registration != null;
    }

    /** Sends an action, and returns its {@link View#RESULT}. */
    String perform(Action action, Patience patience) throws Exception {
        Effect first = action.effects().get(0);
        if (first.verb() == Effect.Verb.END_SESSION) {
            List<Actor> before = actors();
            closeGuest();
            before.forEach(Actor::requireSession); // a second session of the guest may have registered again
            return "done";
        }
        Actor actor = action.isGuest() ? guest() : host;
        if (action.form().isTransaction()) {
            return transaction(actor, action);
        } else if (action.form() == Form.BESIDE_LEADERS) {
            return LibraryThreads.besideLeaders(actor.client, call(actor, first), first.id() % 3 == 0, patience);
        } else if (first.verb() == Effect.Verb.RACE) {
            return LibraryThreads.race(actor.client);
        }
        command(actor, action, first);
        return "done";
    }

    private void command(Actor actor, Action action, Effect effect) throws Exception {
        switch (effect.verb()) {
            case CREATE_DICT -> {
                unregister(action.form());
                actors().forEach(each -> each.forget(Actor.DICT));
                isSorted = effect.choice() == 1;
                actor.dict(isSorted);
            }
            case CREATE_RESOURCE -> {
                actors().forEach(each -> each.forget(Actor.RESOURCE + effect.slot()));
                kinds.put(effect.slot(), ResourceKind.of(effect));
                if (resource(actor, effect.slot()) instanceof Resource.OfQueue items) {
                    items.queue().put(effect.id());
                }
            }
            case DELETE_DICT -> actor.client.delete(actor.prefix + Actor.DICT);
            case DELETE_RESOURCE -> actor.client.delete(actor.prefix + Actor.RESOURCE + effect.slot());
            case EXPIRE_DICT -> actor.client.setTtl(actor.prefix + Actor.DICT, Actor.BRIEF);
            case EXPIRE_RESOURCE ->
                actor.client
                        .setTtlAsync(actor.prefix + Actor.RESOURCE + effect.slot(), Actor.BRIEF)
                        .get();
            case REGISTER -> {
                SharedDict<String, Long> dict = actor.dict(isSorted);
                isGuestRegistered = action.isGuest();
                registration = action.form() == Form.BLOCKING
                        ? dict.register(effect.key(), effect.id())
                        : dict.registerAsync(effect.key(), effect.id()).get();
            }
            case UNREGISTER -> unregister(action.form());
            case ACQUIRE -> requests.granted(effect, call(actor, effect).send(action.form()));
            case WAIT ->
                requests.begin(
                        effect, action.isGuest(), resource(actor, effect.slot()).await(effect));
            case CANCEL -> requests.cancel(effect.id());
            case FORCE_RELEASE -> resource(actor, effect.slot()).forceRelease();
            default -> call(actor, effect).send(action.form());
        }
    }

    private String transaction(Actor actor, Action action) throws Exception {
        Step<?>[] steps = action.effects().stream()
                .map(effect -> call(actor, effect).step().get())
                .toArray(Step<?>[]::new);
        Read<Long> size = actor.dict(isSorted).step().size();
        Function<Attempt, String> function = attempt -> {
            attempt.read(size);
            attempt.then(steps);
            return "done";
        };
        Transaction transaction = actor.client.transaction();
        return switch (action.form()) {
            case TRANSACT -> actor.client.transact(function);
            case TRANSACT_ASYNC -> actor.client.transactAsync(function).get();
            case COMMIT -> ran(action, steps, transaction.then(steps).commit());
            case COMMIT_ASYNC ->
                ran(action, steps, transaction.then(steps).commitAsync().get());
            case OTHERWISE ->
                ran(
                        action,
                        steps,
                        transaction.when(size.isLessThan(0L)).otherwise(steps).commit());
            case SKIPPED ->
                branch(transaction.when(size.isLessThan(0L)).then(steps).commit());
            default -> refuse(actor, action, transaction.then(steps));
        };
    }

    private String ran(Action action, Step<?>[] steps, TransactionResult result) {
        for (int i = 0; i < steps.length; i++) {
            if (action.effects().get(i).verb() == Effect.Verb.ACQUIRE) {
                requests.granted(action.effects().get(i), result.get(steps[i]));
            }
        }
        return branch(result);
    }

    private static String branch(TransactionResult result) {
        return result.succeeded() ? "done" : "otherwise";
    }

    /** Commits with a last step that would wait, or that reads past the end of the list. */
    private static String refuse(Actor actor, Action action, Transaction transaction) {
        Step<?> last = action.effects().get(0).id() % 2 == 0
                ? actor.empty().step().acquire(1)
                : actor.list().step().at(1);
        try {
            return branch(transaction.then(last).commit());
        } catch (WouldWaitException | IndexOutOfBoundsException e) {
            return "refused";
        }
    }

    private Call call(Actor actor, Effect effect) {
        Long id = effect.id();
        Map<String, Long> map = Actor.map(effect.choice() == 1);
        return switch (effect.verb()) {
            case ACQUIRE -> resource(actor, effect.slot()).acquire(effect);
            case RELEASE -> resource(actor, effect.slot()).release(requests.grant(effect));
            case EXPIRE_HOLD -> resource(actor, effect.slot()).expire(requests.grant(effect));
            case APPEND ->
                new Call(
                        () -> actor.list().add(id),
                        () -> actor.list().addAsync(id),
                        () -> actor.list().step().add(id));
            case POP ->
                new Call(
                        Call.run(actor.list()::clear),
                        actor.list()::clearAsync,
                        () -> actor.list().step().pop(0));
            case REORDER ->
                new Call(
                        Call.run(() -> actor.value().set(map)),
                        () -> actor.value().setAsync(map),
                        () -> actor.value().step().set(map));
            default -> write(actor.dict(isSorted), effect);
        };
    }

    private static Call write(SharedDict<String, Long> plain, Effect effect) {
        SharedDict<String, Long> bound = effect.lifetime().isBound() ? plain.boundToSession() : plain;
        SharedDict<String, Long> dict =
                Actor.time(effect).map(bound::expiringAfter).orElse(bound);
        String key = effect.key();
        Long value = effect.id();
        return switch (effect.verb()) {
            case PUT ->
                new Call(
                        () -> dict.put(key, value),
                        () -> dict.putAsync(key, value),
                        () -> dict.step().put(key, value));
            case PUT_IF_ABSENT ->
                new Call(
                        () -> dict.putIfAbsent(key, value),
                        () -> dict.putIfAbsentAsync(key, value),
                        () -> dict.step().putIfAbsent(key, value));
            case REPLACE ->
                new Call(
                        () -> dict.replace(key, value),
                        () -> dict.replaceAsync(key, value),
                        () -> dict.step().replace(key, value));
            case REMOVE ->
                new Call(
                        () -> dict.remove(key),
                        () -> dict.removeAsync(key),
                        () -> dict.step().remove(key));
            case CLEAR ->
                new Call(
                        Call.run(dict::clear),
                        dict::clearAsync,
                        () -> dict.step().clear());
            default -> throw new IllegalArgumentException("no write to a dict: " + effect);
        };
    }

    private Resource resource(Actor actor, int slot) {
        return actor.resource(slot, Objects.requireNonNull(kinds.get(slot)));
    }

    private Actor guest() {
        if (guest == null) {
            guest = new Actor(guests.get(), host.prefix);
        }
        return guest;
    }

    void unregister(Form form) throws Exception {
        Registration open = registration;
        registration = null;
        if (open != null) {
            Call.of(Call.run(open::close), open::closeAsync).send(form);
        }
    }

    /** Closes the guest with all that it holds. Its session expires if the cluster does not receive that. */
    void closeGuest() {
        if (guest != null) {
            guest.client.close();
            guest = null;
            requests.forgetGuest();
            registration = isGuestRegistered ? null : registration;
        }
    }
}
