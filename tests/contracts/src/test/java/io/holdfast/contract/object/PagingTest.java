// SPDX-License-Identifier: Apache-2.0
package io.holdfast.contract.object;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.client.HoldfastClient;
import io.holdfast.contract.SharedCluster;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests iterators at the borders of their pages. */
class PagingTest {
    @RegisterExtension
    static final SharedCluster shared = new SharedCluster();

    private final HoldfastClient client = shared.client();

    @ParameterizedTest
    @ValueSource(ints = {0, 100, 101, 1_101})
    void iterator_returnsAll_althoughItRemovesTheLastRowOfAPage(int size) {
        List<Long> all = LongStream.rangeClosed(1, size).boxed().toList();
        for (Collection<Object> each :
                List.<Collection<Object>>of(client.set(shared.name()), client.queue(shared.name()))) {
            each.addAll(all);
            List<Object> seen = new ArrayList<>();
            for (Iterator<Object> rows = each.iterator(); rows.hasNext(); ) {
                seen.add(rows.next());
                if (seen.size() % 100 == 0) {
                    rows.remove();
                }
            }

            assertThat(seen).isEqualTo(all);
            assertThat(each.toArray())
                    .isEqualTo(all.stream().filter(row -> row % 100 != 0).toArray());
        }
    }
}
