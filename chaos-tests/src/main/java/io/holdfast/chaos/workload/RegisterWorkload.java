// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.workload;

import io.holdfast.client.HoldfastClient;
import java.util.List;

/** Base of the workloads that use an object as a register with the initial value 0. */
abstract class RegisterWorkload<T> implements Workload {

    /** Distance between written values, so that increments do not lead from one to another. */
    static final long SPACING = 100;

    private final OpenObjects<T> registers = new OpenObjects<>(this::open);

    abstract T open(HoldfastClient client, String name);

    abstract long read(T register);

    abstract void write(T register, long value);

    /** Makes a conditional call if the kind has one, after the worker has read {@code seen}. */
    void update(Worker worker, Recorded<T> register, long seen, long next) {}

    @Override
    public List<String> essentialCalls() {
        return List.of("read", "write");
    }

    @Override
    public final void step(Worker worker) {
        Recorded<T> register = registers.get(worker, worker.epoch());
        long next = worker.program().unique() * SPACING;
        switch (worker.choose(3)) {
            case 0 -> register.run("write", object -> write(object, next), next);
            case 1 -> register.call("read", this::read);
            default -> {
                update(worker, register, register.call("read", this::read), next);
                register.call("read", this::read); // otherwise the next write could hide a wrong result
            }
        }
    }
}
