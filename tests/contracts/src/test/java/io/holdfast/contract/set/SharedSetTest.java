// SPDX-License-Identifier: Apache-2.0
package io.holdfast.contract.set;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.client.HoldfastClient;
import io.holdfast.client.errors.DecodingException;
import io.holdfast.client.set.SetSteps;
import io.holdfast.client.set.SharedSet;
import io.holdfast.client.step.Read;
import io.holdfast.client.transaction.TransactionResult;
import io.holdfast.client.watch.Baseline;
import io.holdfast.client.watch.Watch;
import io.holdfast.contract.KindSample;
import io.holdfast.contract.SharedCluster;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests the methods and limits of a set beyond the contract of {@link Set}. */
class SharedSetTest {
    @RegisterExtension
    static final SharedCluster shared = new SharedCluster();

    static final KindSample<SharedSet<Object>> SAMPLE = KindSample.of(HoldfastClient::set, set -> set.add("element"));

    private final HoldfastClient client = shared.client();
    private final SharedSet<Long> set = client.set(shared.name(), Long.class);

    @Test
    void example() {
        // example: set
        SharedSet<String> seen = client.set("example/seen", String.class);
        for (String page : List.of("/", "/about", "/")) {
            if (seen.add(page)) { // true for only one client
                System.out.println("fetching " + page);
            }
        }
        seen.update(List.of("/about"), List.of("/team")); // removes and adds atomically
        System.out.println(seen); // [/, /team]
        // end
        assertThat(seen).hasToString("[/, /team]");
    }

    @Test
    void asynchronousCalls_keepTheirOrder() {
        List<CompletableFuture<?>> calls = List.of(
                set.addAsync(1L),
                set.addAsync(1L),
                set.updateAsync(List.of(), List.of(2L, 3L, 4L)),
                set.removeAsync(2L),
                set.popAsync());
        assertThat(calls).<Object>map(CompletableFuture::join).containsExactly(true, false, true, true, 4L);
        assertThat(set.containsAsync(3L).join()).isTrue();
        assertThat(set.copyAsync().join()).containsExactly(1L, 3L);
        assertThat(set.inspect().size()).isEqualTo(2);
        set.clearAsync().join();
        assertThat(set.sizeAsLongAsync().join()).isZero();
        assertThatThrownBy(set::pop).isInstanceOf(NoSuchElementException.class);
    }

    @Test
    @Tag("slow")
    void manyElements_areSplitByBulkMethods_andRefusedByUpdate() {
        List<Long> many = LongStream.rangeClosed(0, 5_000).boxed().toList();
        assertThatThrownBy(() -> set.update(List.of(), many)).hasMessageContaining("at most 5000 elements");

        assertThat(set.addAll(many)).isTrue();
        assertThat(List.copyOf(set.copy())).isEqualTo(many);
        assertThat(set.stream().toList()).isEqualTo(many);
        assertThat(set.retainAll(Set.of(7L, -1L))).isTrue();
        assertThat(set.copy()).containsExactly(7L);
    }

    @Test
    @Tag("slow")
    void largeElements_areSplitByTheirBytes_andInvalidOnesChangeNothing() {
        SharedSet<Object> any = client.newSet();
        any.addAll(IntStream.range(0, 55).mapToObj(i -> i + "x".repeat(60_000)).toList());
        for (Object invalid : List.of(Double.NaN, set, "x".repeat(70_000))) {
            assertThatThrownBy(() -> any.addAll(List.of("valid", invalid)))
                    .isInstanceOf(IllegalArgumentException.class);
            assertThat(any.contains(invalid)).isFalse();
        }
        assertThat(any.copy().size()).isEqualTo(55);
        client.drop(any);
    }

    @Test
    void bulkOperations_withItself_areThoseOfASet() {
        set.addAll(List.of(1L, 2L));
        SharedSet<Long> same = client.set(set.name(), Long.class);
        assertThat(List.of(set.equals(same), set.addAll(same), set.retainAll(same), set.removeAll(same)))
                .containsExactly(true, false, false, true);
        assertThat(set.copy()).isEmpty();
    }

    @Test
    void poppedElementThatCannotBeDecoded_isInTheException() {
        client.set(set.name()).add("text");
        assertThatThrownBy(set::pop)
                .isInstanceOfSatisfying(
                        DecodingException.class, e -> assertThat(e.raw()).hasSize(1));
    }

    @Test
    void steps_runOnlyWhileTheirConditionsHold() {
        SetSteps<Long> steps = set.step();
        Read<Long> size = steps.size();
        TransactionResult first = client.transaction()
                .when(steps.version().isEqualTo(0L), steps.contains(1L).isEqualTo(false))
                .then(steps.add(9L), steps.clear(), steps.update(List.of(), List.of(1L, 2L)), steps.remove(2L), size)
                .commit();
        client.transaction()
                .when(steps.version().isEqualTo(0L))
                .then(steps.clear())
                .commit();

        assertThat(first.get(size)).isEqualTo(1);
        assertThat(set.copy()).containsExactly(1L);
    }

    @Test
    void changes_continueTheBaseline_withoutElementsThatWerePresent() throws InterruptedException {
        set.add(1L);
        Baseline<Set<Long>> start = set.baselineAsync().join();
        set.addAll(List.of(1L, 2L));
        set.remove(1L);
        set.clear();

        assertThat(start.state()).containsExactly(1L);
        try (Watch<Long, Void> watch = set.changes().after(start.revision()).watch()) {
            for (String expected : List.of("PUT 2 null", "REMOVED 1 null", "CLEARED null null")) {
                assertThat(watch.take().changes())
                        .map(each -> each.type() + " " + each.key() + " " + (each.value() == null ? "null" : "a value"))
                        .containsExactly(expected);
            }
        }
    }
}
