// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class FairTasksTest {
    @Test
    void users_takeTurns_andARejectedTaskNeverRuns() {
        List<Runnable> accepted = new ArrayList<>();
        List<String> done = new ArrayList<>();
        FairTasks tasks = new FairTasks(task -> {
            if (accepted.size() == 6) {
                throw new RejectedExecutionException();
            }
            accepted.add(task);
        });
        Consumer<String> submit = name -> tasks.execute(name.charAt(0), () -> done.add(name));
        List.of("a1", "a2", "a3", "b1", "b2", "c1").forEach(submit);
        for (String late : List.of("c2", "d1")) {
            assertThatThrownBy(() -> submit.accept(late)).isInstanceOf(RejectedExecutionException.class);
        }

        accepted.forEach(Runnable::run);

        assertThat(done).containsExactly("a1", "b1", "c1", "a2", "b2", "a3");
    }
}
