// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.scene;

import io.holdfast.chaos.model.Effect;
import io.holdfast.chaos.model.Prediction;
import io.holdfast.chaos.model.View;
import io.holdfast.client.watch.Change;
import io.holdfast.client.watch.ChangeBatch;
import io.holdfast.client.watch.Changes;
import io.holdfast.client.watch.Watch;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Watch of all names of a scene. A write to the mark shows when it has delivered all earlier events. */
final class Journal implements AutoCloseable {

    private final Actor host;
    private final Map<Object, Object> mirror = new HashMap<>();
    private @Nullable Watch<Object, Object> watch;
    private long position;

    Journal(Actor host) {
        this.host = host;
    }

    /** Starts the watch, or resumes it from its position. */
    Watch<Object, Object> open() {
        if (watch == null) {
            Changes<Object, Object> changes = host.client.changesUnder(host.prefix);
            watch = (position == 0 ? changes : changes.after(position)).watch();
        }
        return watch;
    }

    /** Returns the events of all changes that are complete, since the last call, as the model prints them. */
    Map<View, List<String>> take(Patience patience) throws Exception {
        Long mark = host.mark().addAndGet(1L);
        List<ChangeBatch<Object, Object>> batches = new ArrayList<>();
        patience.until("the mark in the watch", () -> receive(mark, batches));
        Map<View, List<String>> events = new EnumMap<>(View.class);
        events.put(View.DICT_WATCH, ofDict(batches));
        for (int slot = 0; slot < Effect.RESOURCES; slot++) {
            events.put(View.watchOf(slot), ofResource(Actor.RESOURCE + slot, batches));
        }
        return events;
    }

    private List<String> ofDict(List<ChangeBatch<Object, Object>> batches) {
        List<String> events = new ArrayList<>();
        for (ChangeBatch<Object, Object> batch : batches) {
            boolean isFurther = !events.isEmpty();
            for (Change<Object, Object> change : batch) {
                if (isOf(Actor.DICT, change)) {
                    boolean isOfCommand = change.cause() == null || change.cause() == Change.Cause.COMMAND;
                    events.add(text(change) + (isFurther && isOfCommand ? Prediction.LATER : ""));
                }
            }
        }
        return events;
    }

    private List<String> ofResource(String name, List<ChangeBatch<Object, Object>> batches) {
        List<String> events = new ArrayList<>();
        for (ChangeBatch<Object, Object> batch : batches) {
            for (Change<Object, Object> change : batch) {
                if (isOf(name, change) && !(change.type() == Change.Type.CHANGED && events.contains("CHANGED"))) {
                    events.add(text(change));
                }
            }
        }
        return events;
    }

    private boolean receive(Long mark, List<ChangeBatch<Object, Object>> batches) throws InterruptedException {
        for (ChangeBatch<Object, Object> batch; (batch = open().poll(Duration.ofMillis(100))) != null; ) {
            batches.add(batch);
            batch.changes().stream().filter(change -> isOf(Actor.DICT, change)).forEach(this::mirror);
            if (batch.changes().stream()
                    .anyMatch(change -> change.objectId() == host.mark().id() && mark.equals(change.value()))) {
                return true;
            }
        }
        return false;
    }

    private void mirror(Change<Object, Object> change) {
        switch (change.type()) {
            case PUT -> mirror.put(Objects.requireNonNull(change.key()), Objects.requireNonNull(change.value()));
            case REMOVED -> mirror.remove(change.key());
            default -> mirror.clear();
        }
    }

    /** Returns whether the events that were taken lead to these entries. */
    boolean leadsTo(Map<?, ?> entries) {
        return mirror.equals(entries);
    }

    private boolean isOf(String name, Change<?, ?> change) {
        return change.name().equals(host.prefix + name);
    }

    static String text(Change<?, ?> change) {
        return change.type()
                + switch (change.type()) {
                    case PUT -> " " + change.key() + " " + change.value();
                    case REMOVED -> " " + change.key() + " " + change.cause();
                    case SET -> " " + change.value();
                    default -> "";
                };
    }

    /** Stops the watch, like a program that stores its position and restarts. */
    @Override
    public void close() {
        if (watch != null) {
            watch.close();
            position = watch.revision();
            watch = null;
        }
    }
}
