// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.workload;

import io.holdfast.chaos.cluster.Await;
import io.holdfast.chaos.history.Recorder;
import io.holdfast.chaos.model.Action;
import io.holdfast.chaos.scene.Scene;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Records the actions of a {@link Scene}, and begins another scene when a fault has made its state unknown. */
final class MixedWorkload implements Workload {
    /** Time after which an action records its advances. Most actions end long before, and need no such notes. */
    private static final long SLOW_NANOS = TimeUnit.SECONDS.toNanos(2);

    private @Nullable Recorded<Scene> current;
    private long actionBegan;

    @Override
    public String description() {
        return "Changes objects by every cause, while they have reads, waiters, watches, caches and callbacks.";
    }

    @Override
    public List<String> essentialCalls() {
        return List.of("act");
    }

    @Override
    public void step(Worker worker) {
        Await.pause(worker.choose(2 * worker.program().thinkMillis())); // an action has about 15 round trips
        Recorded<Scene> scene = current != null ? current : begin(worker);
        current = null;
        try {
            actionBegan = System.nanoTime();
            act(scene);
            current = scene.object().differs() ? null : scene;
        } catch (CallFailedException e) {
            scene.run("converge", same -> {
                same.converge();
                ask(worker);
            });
        } finally {
            if (current == null) {
                scene.run("end", Scene::end);
            }
        }
    }

    private Recorded<Scene> begin(Worker worker) {
        String key = worker.key(worker.program().unique() + "/");
        Recorder recorder = worker.recorder();
        Scene scene = new Scene(
                worker.client(),
                () -> worker.program().connect(recorder.worker() + ".guest"),
                worker.program().prefix() + key,
                worker.choose(Integer.MAX_VALUE),
                awaited -> recorder.note(key, "awaits", awaited),
                () -> advance(recorder, key));
        return new Recorded<>(scene, key, recorder);
    }

    /** Restarts the bound of liveness, which is meant for one call. An action may have a hundred. */
    private void advance(Recorder recorder, String key) {
        if (System.nanoTime() - actionBegan > SLOW_NANOS) {
            recorder.note(key, "advances", "");
            System.out.println("advances");
        }
    }

    private static void act(Recorded<Scene> scene) {
        Action action = scene.object().next();
        List<Scene.Observation> seen = new ArrayList<>();
        scene.run("act", same -> seen.addAll(same.act(action)), action.numbers().toArray(Long[]::new));
        seen.forEach(each -> scene.recorder().note(scene.key(), each.view().name(), each.text()));
    }

    /** Sends a query, because the rules take each call that succeeds for an answer of the cluster. */
    private static void ask(Worker worker) {
        worker.client().objects(worker.program().prefix() + worker.key("absent"));
    }
}
