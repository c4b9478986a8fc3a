// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.client.internal.transport.Route;
import io.holdfast.protocol.v1.Member;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ClusterRoutesTest {
    @Test
    void forWatches_behindABalancer_triesItBeforeTheFollowers() {
        assertThat(forWatches("lb:1"))
                .containsExactly("b:1 through lb:1", "b:1 through lb:1", "lb:1", "a:1", "a:1 through lb:1");
    }

    @Test
    void forWatches_withADirectRoute_triesEachNodeOnce() {
        assertThat(forWatches("b:1")).containsExactly("b:1", "a:1");
    }

    private static Stream<String> forWatches(String entry) {
        List<Member> members = Stream.of("a", "b")
                .map(name -> Member.newBuilder()
                        .setNode(name)
                        .setAddress(name + ":1")
                        .build())
                .toList();
        ClusterRoutes routes = new ClusterRoutes(List.of(entry), members, "b", Route.direct(entry), true, false);
        return routes.forWatches().stream().map(Route::toString);
    }
}
