// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.checker;

import io.holdfast.chaos.history.History;
import io.holdfast.chaos.history.Operation;
import io.holdfast.chaos.history.RecordType;
import io.holdfast.chaos.model.Action;
import io.holdfast.chaos.model.Model;
import io.holdfast.chaos.model.Prediction;
import io.holdfast.chaos.model.View;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Replays each scene on the {@link Model}. The arguments of a call {@code act} are an {@link Action}, and the notes
 * after it are its {@linkplain View views}. A call waits for the predicted changes, so it hangs if one is lost.
 */
final class MixedChecker implements Checker {
    /** Number of actions in a counter-example. */
    private static final int SHOWN = 6;

    @Override
    public String description() {
        return "Reads, waiters, watches and caches agree with one model, whatever has caused a change.";
    }

    @Override
    public void check(History history, Findings findings) {
        Predicate<Operation> hangs = LivenessChecker.hangs(history);
        history.objects("mixed").forEach(scene -> replay(scene, hangs, findings));
    }

    private static void replay(List<Operation> scene, Predicate<Operation> hangs, Findings findings) {
        Model model = new Model();
        List<Action> actions = new ArrayList<>();
        Prediction prediction = null;
        for (Operation each : scene) {
            if (each.is("act")) {
                Action action = Action.of(each.arguments());
                actions.add(action);
                prediction = model.apply(action);
            }
            if (hangs.test(each)) {
                Stream<Operation> waits =
                        Select.named(scene, "awaits").stream().filter(note -> note.start() >= each.start());
                findings.require(
                        false,
                        "A change has not reached an observer." + last(actions),
                        Stream.concat(Stream.of(each), waits.limit(SHOWN)).toList());
            } else if (prediction != null
                    && each.type() == RecordType.NOTE
                    && !each.is("awaits")
                    && !each.is("advances")) {
                View view = View.valueOf(each.name());
                boolean isRight = prediction.allows(view, each.detail());
                findings.require(
                        isRight, isRight ? "" : view + " must be " + prediction.of(view) + "." + last(actions), each);
            }
        }
    }

    private static String last(List<Action> actions) {
        return " The last actions were " + actions.subList(Math.max(0, actions.size() - SHOWN), actions.size()) + ".";
    }
}
