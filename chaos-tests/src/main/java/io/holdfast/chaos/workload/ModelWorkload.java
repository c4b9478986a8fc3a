// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.workload;

import io.holdfast.chaos.cluster.Await;
import io.holdfast.chaos.part.Parts;
import io.holdfast.client.HoldfastClient;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;

/** Runs the scripts in turn. Together with the other workloads, they use each operation and option of the protocol. */
final class ModelWorkload implements Workload {

    private final List<Script> scripts = Parts.instances(Script.class);
    private int next = -1;

    @Override
    public String description() {
        return "Uses the operations and options of all kinds on objects of its own, and predicts each result.";
    }

    @Override
    public List<String> essentialCalls() {
        return List.of("expect");
    }

    @Override
    public void step(Worker worker) throws Exception {
        next = next < 0 ? worker.choose(scripts.size()) : (next + 1) % scripts.size();
        Trial.run(new InHistory(worker), scripts.get(next), 0);
    }

    /** Stage whose calls go into the history. */
    private record InHistory(Worker worker) implements Stage {
        @Override
        public HoldfastClient client() {
            return worker.client();
        }

        @Override
        public String addresses() {
            return worker.program().addresses();
        }

        @Override
        public String prefix() {
            return worker.program().prefix() + worker.key("");
        }

        @Override
        public long unique() {
            return worker.program().unique();
        }

        @Override
        public int choose(int bound) {
            return worker.choose(bound);
        }

        @Override
        public Duration patience() {
            return Duration.ofSeconds(1);
        }

        @Override
        public void pause() {
            Await.pause(choose(worker.program().thinkMillis() / 2));
            if (worker.program().isStopping()) {
                throw new CallFailedException(new IllegalStateException("the run ends"));
            }
        }

        @Override
        public <R> R call(String subject, String name, Supplier<R> call, Long... arguments) {
            return new Recorded<>(call, worker.key(subject), worker.recorder()).call(name, Supplier::get, arguments);
        }
    }
}
