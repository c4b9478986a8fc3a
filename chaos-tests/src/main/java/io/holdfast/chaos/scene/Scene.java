// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.scene;

import io.holdfast.chaos.model.Action;
import io.holdfast.chaos.model.Actions;
import io.holdfast.chaos.model.Effect;
import io.holdfast.chaos.model.Model;
import io.holdfast.chaos.model.Prediction;
import io.holdfast.chaos.model.View;
import io.holdfast.client.HoldfastClient;
import io.holdfast.client.dict.CachedDict;
import io.holdfast.client.errors.ClusterUnavailableException;
import io.holdfast.client.errors.HoldfastException;
import io.holdfast.client.errors.ObjectDeletedException;
import io.holdfast.client.errors.ResourceExhaustedException;
import io.holdfast.client.errors.SessionLostException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Objects that only one worker changes, with all their observers. That worker's thread uses it.
 *
 * <p>The scene has a copy of the {@link Model}, to draw possible actions and to wait for changes that arrive later. A
 * fault may end a session at any time, and so change the objects. So the scene reports a difference from the model only
 * after a command in each session has proved that the session still existed.
 */
public final class Scene {
    private static final long MOST_PAUSE_MILLIS = 200;

    /** Number of polls, about 5 s, after which a wait is reported. */
    private static final int LONG_WAIT = 40;

    /** Text that an observer has seen. */
    public record Observation(View view, String text) {}

    /** Ends an action at its first wrong observation, because further waits might not end. */
    private static final class Difference extends Exception {
        private static final long serialVersionUID = 1L;
    }

    private final Model model = new Model();
    private final Random random;
    private final Actions actions;
    private final Actor host;
    private final Performer performer;
    private final Journal journal;
    private final Consumer<String> longWaits;
    private final Runnable advances;
    private final List<Observation> seen = new ArrayList<>();
    private @Nullable DictObservers observers;
    private Set<Long> boundToHost = Set.of();
    private boolean differs;

    /**
     * Creates a scene without any call to the cluster.
     *
     * @param guests connects a further client, which the scene closes
     * @param prefix the beginning of its names, which no other scene has
     * @param longWaits receives the subject of each wait that takes long
     * @param advances runs after each observation and each wait of an action, so never while the action hangs
     */
    public Scene(
            HoldfastClient client,
            Supplier<HoldfastClient> guests,
            String prefix,
            long seed,
            Consumer<String> longWaits,
            Runnable advances) {
        this.random = new Random(~seed);
        this.actions = new Actions(model, new Random(seed));
        this.host = new Actor(client, prefix);
        this.performer = new Performer(host, guests);
        this.journal = new Journal(host);
        this.longWaits = longWaits;
        this.advances = advances;
    }

    /** Draws the action for the next call of {@link #act}. */
    public Action next() {
        return actions.next();
    }

    /** Returns whether an observation has differed from the model. The scene cannot continue then. */
    public boolean differs() {
        return differs;
    }

    /**
     * Performs an action, waits for its consequences, and returns the observations.
     *
     * @throws HoldfastException if the state is unknown; only {@link #converge} and {@link #end} may follow
     */
    public List<Observation> act(Action action) {
        seen.clear();
        boundToHost = model.boundValues(false); // the action itself may already run in the next session
        try {
            observe(action, model.apply(action));
        } catch (Exception e) {
            Throwable cause = e;
            while ((cause instanceof ExecutionException || cause instanceof CompletionException)
                    && cause.getCause() != null) {
                cause = cause.getCause();
            }
            if (cause instanceof SessionLostException
                    || cause instanceof ClusterUnavailableException
                    || cause instanceof ResourceExhaustedException) {
                throw (HoldfastException) cause;
            }
            performer.actors().forEach(Actor::proveSession);
            differs = true;
            if (!(cause instanceof Difference)) {
                seen.add(new Observation(
                        View.RESULT,
                        cause + " at "
                                + Arrays.stream(cause.getStackTrace()).limit(8).toList()));
            }
        }
        performer.actors().forEach(Actor::requireSession);
        return List.copyOf(seen);
    }

    private void observe(Action action, Prediction expected) throws Exception {
        journal.open();
        if (random.nextInt(16) == 0) {
            journal.close();
        }
        if (action.effects().get(0).verb() == Effect.Verb.CREATE_DICT) {
            closeObservers();
            change(action, expected);
        } else if (random.nextInt(5) == 0 || action.effects().stream().anyMatch(Overtaken::isOnlyObserverOf)) {
            see(expected, View.ATTEMPT, List.of(Overtaken.by(() -> change(action, expected), host, performer.dict())));
        } else if (random.nextInt(8) == 0 && !expected.of(View.CACHE).contains(Prediction.DELETED)) {
            changeWhileCacheLoads(action, expected);
        } else {
            change(action, expected);
        }
        boolean hasReleased = false;
        for (Map.Entry<View, List<String>> events : journal.take(this::until).entrySet()) {
            see(expected, events.getKey(), events.getValue());
            hasReleased |=
                    events.getValue().contains("RELEASED") || events.getValue().contains(Prediction.DELETED);
        }
        if (hasReleased || action.form() == Action.Form.REFUSED) {
            see(expected, View.GUARD, performer.requests.current(host.client));
        }
        observeListeners(expected);
    }

    /** Performs the action, and reads the state. It waits only for changes that the model marks as delayed. */
    private boolean change(Action action, Prediction expected) throws Exception {
        see(expected, View.RESULT, List.of(performer.perform(action, this::until)));
        if (!expected.isDelayed()) {
            see(expected, View.CACHE, cached(observers().cache, action.isGuest()));
        }
        Requests requests = performer.requests;
        int ending = expected.of(View.WAITER).size();
        until("WAITER " + expected.of(View.WAITER), () -> requests.collect() >= ending);
        List<String> state = new ArrayList<>();
        until("READ " + expected.of(View.READ), () -> {
            state.clear();
            state.addAll(read());
            return requests.collect() > ending || !expected.isDelayed() || state.equals(expected.of(View.READ));
        });
        see(expected, View.WAITER, requests.takeEnded());
        see(expected, View.READ, state);
        if (expected.isDelayed()) {
            see(expected, View.CACHE, cached(observers().cache, true));
        }
        return true;
    }

    private void changeWhileCacheLoads(Action action, Prediction expected) throws Exception {
        CompletableFuture<CachedDict<String, Long>> loading = performer.dict().cachedAsync();
        try {
            change(action, expected);
            see(expected, View.CACHE, cached(loading.get(), true));
        } finally {
            Future<?> _ = loading.thenAccept(CachedDict::close);
        }
    }

    /** Waits for the predicted number of calls. A surplus call shows now, or with a later action. */
    private void observeListeners(Prediction expected) throws Exception {
        see(expected, View.KEY_WATCH, take(observers().keyEvents, expected.of(View.KEY_WATCH)));
        see(
                expected,
                View.CACHE_LISTENER,
                take(observers().cacheChanges, expected.of(View.CACHE_LISTENER)).stream()
                        .sorted()
                        .toList());
        for (String state : Set.copyOf(take(observers().cacheStates, List.of()))) {
            if (!expected.isDelayed()) {
                see(expected, View.CACHE, List.of(state));
            }
        }
        if (expected.of(View.CACHE).contains(Prediction.DELETED)) { // a sync fails even if the cache has not ended
            see(expected, View.CACHE, cached(observers().cache, false));
        }
    }

    private List<String> take(BlockingQueue<String> calls, List<String> expected) throws Exception {
        until("a listener's calls " + expected, () -> calls.size() >= expected.size());
        List<String> taken = new ArrayList<>();
        calls.drainTo(taken);
        return taken;
    }

    private List<String> read() {
        return List.of(
                orDeleted(() -> performer.dict().copy()),
                orDeleted(() -> performer.readResource(0)),
                orDeleted(() -> performer.readResource(1)));
    }

    private List<String> cached(CachedDict<String, Long> cache, boolean syncs) throws Exception {
        List<String> state = new ArrayList<>();
        until("the cache", () -> {
            try {
                return state.add(orDeleted(() -> {
                    if (syncs) {
                        cache.sync();
                    }
                    return cache.copy().state();
                }));
            } catch (ClusterUnavailableException e) { // only a fault excuses a cache that stays behind
                return false;
            }
        });
        return state;
    }

    private static String orDeleted(Supplier<Object> read) {
        try {
            return read.get().toString();
        } catch (ObjectDeletedException e) {
            return Prediction.DELETED;
        }
    }

    private void see(Prediction expected, View view, List<?> items) throws Difference {
        seen.add(new Observation(view, items.toString()));
        if (!expected.allows(view, items.toString())) {
            throw new Difference();
        }
        advances.run();
    }

    private DictObservers observers() {
        if (observers == null) {
            observers = new DictObservers(performer.dict());
        }
        return observers;
    }

    private void closeObservers() {
        if (observers != null) {
            observers.close();
            observers = null;
        }
    }

    private void until(String awaited, Callable<Boolean> condition) throws Exception {
        inAnySession(awaited, () -> {
            performer.actors().forEach(Actor::requireSession);
            return condition.call();
        });
        advances.run();
    }

    private void inAnySession(String awaited, Callable<Boolean> condition) throws Exception {
        for (long polls = 1; !condition.call(); polls++) {
            if (polls == LONG_WAIT) {
                longWaits.accept(awaited);
            }
            Thread.sleep(Math.min(2 * polls * polls, MOST_PAUSE_MILLIS));
        }
    }

    /**
     * Waits for the state that must follow any outcome of the last action: the entries of ended sessions are gone, the
     * key of an open registration exists, and the watch and the cache agree with a read.
     */
    public void converge() throws Exception {
        performer.closeGuest();
        if (observers == null) {
            return;
        }
        CachedDict<String, Long> cache = observers.cache;
        Set<Long> orphans = new HashSet<>(model.boundValues(true));
        orphans.addAll(host.hasLostSession() ? boundToHost : Set.of());
        try {
            inAnySession(
                    "the removal of the values " + orphans,
                    () -> Collections.disjoint(performer.dict().copy().values(), orphans));
            inAnySession(
                    "the registered entry",
                    () -> !performer.hasRegistration()
                            || performer.dict().containsKey(Effect.KEYS.get(Effect.REGISTERED)));
            inAnySession("a watch and a cache that agree with a read", () -> {
                Map<String, Long> entries = performer.dict().copy();
                journal.take(this::inAnySession);
                return journal.leadsTo(entries) && cache.copy().state().equals(entries);
            });
        } catch (ObjectDeletedException e) {
            // The last action has deleted the dict.
        }
    }

    /** Closes the observers and the guest, and deletes the objects, which ends their waits. */
    public void end() throws Exception {
        performer.closeGuest();
        closeObservers();
        journal.close();
        performer.unregister(Action.Form.BLOCKING);
        host.client.objects(host.prefix).forEach(object -> host.client.delete(object.name()));
    }
}
