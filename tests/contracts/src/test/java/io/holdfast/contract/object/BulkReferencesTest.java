// SPDX-License-Identifier: Apache-2.0
package io.holdfast.contract.object;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.client.HoldfastClient;
import io.holdfast.client.queue.SharedQueue;
import io.holdfast.contract.SharedCluster;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests that bulk calls are split at the limit of references. */
@Tag("slow")
class BulkReferencesTest {
    @RegisterExtension
    static final SharedCluster shared = new SharedCluster();

    @Test
    void moreReferencesThanOneCommandTakes_areStored() {
        HoldfastClient client = shared.client();
        Object value = Map.of("k", Collections.nCopies(2_048, client.event(shared.name())));
        Map<Object, Object> dict = client.dict(shared.name());
        List<Object> list = client.list(shared.name());
        SharedQueue<Object> queue = client.queue(shared.name());

        dict.putAll(Map.of(1, value, 2, value, 3, value));
        list.addAll(Collections.nCopies(3, value));
        list.addAll(1, Collections.nCopies(3, value));
        queue.addAll(Collections.nCopies(3, value));

        assertThat(List.of(dict.size(), list.size(), queue.size())).containsExactly(3, 6, 3);
    }
}
