// SPDX-License-Identifier: Apache-2.0
package io.holdfast.bench.driver;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class CallsTest {
    private int clients;

    @Test
    void callersApart_keepTheirOwnClients_andShareKeysAndQueue() throws Exception {
        List<String> opened = new ArrayList<>();
        Calls calls = new Calls(() -> {
            int client = clients++;
            return (operation, name) -> {
                opened.add(client + " " + name);
                return () -> {};
            };
        });

        for (Operation operation : List.of(Operation.KEYED, Operation.KEYED, Operation.RANDOM, Operation.QUEUE)) {
            assertThat(calls.apart(operation, 2)).hasSize(2);
        }

        assertThat(opened)
                .containsExactly("0 keyed-0", "1 keyed-1", "0 random-0", "1 random-0", "0 queue-0", "1 queue-0");
    }
}
