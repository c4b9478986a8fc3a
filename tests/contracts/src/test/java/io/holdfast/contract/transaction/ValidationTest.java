// SPDX-License-Identifier: Apache-2.0
package io.holdfast.contract.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.client.HoldfastClient;
import io.holdfast.client.dict.SharedDict;
import io.holdfast.client.errors.ObjectDeletedException;
import io.holdfast.client.list.SharedList;
import io.holdfast.client.namespace.SharedNamespace;
import io.holdfast.client.step.Read;
import io.holdfast.client.transaction.Attempt;
import io.holdfast.client.value.SharedValue;
import io.holdfast.client.value.Typecode;
import io.holdfast.contract.SharedCluster;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that optimistic updates notice each change that their function could observe. */
class ValidationTest {
    @RegisterExtension
    static final SharedCluster shared = new SharedCluster();

    private final HoldfastClient client = shared.client();
    private final SharedList<Object> list = client.list(shared.name());
    private final SharedDict<Object, Object> dict = client.dict(shared.name());
    private int calls;

    private void inFirstCall(Runnable change) {
        if (calls++ == 0) {
            change.run();
        }
    }

    @ParameterizedTest
    @CsvSource({"0,0", "-1,0", "2,2", "-3,2"})
    void missingElement_isACondition(int index, int size) {
        list.addAll(Collections.nCopies(size, "old"));
        Function<Attempt, Boolean> claim = attempt -> {
            try {
                return attempt.read(list.step().at(index)) == null;
            } catch (IndexOutOfBoundsException e) {
                attempt.then(list.step().add("new"));
                return true;
            }
        };

        boolean hasClaimed = client.transact(attempt -> {
            boolean result = claim.apply(attempt);
            inFirstCall(() -> client.transact(1, claim));
            return result;
        });

        assertThat(hasClaimed).isFalse();
        assertThat(list).hasSize(size + 1);
    }

    @Test
    void exceptionOfARead_repeatsTheAttempt_ifTheElementIsBack() {
        list.add("first");

        Object read = client.transact(attempt -> {
            attempt.read(list.step().size());
            inFirstCall(list::clear);
            try {
                return attempt.read(list.step().at(0));
            } finally {
                if (calls == 1) {
                    list.add("second");
                }
            }
        });

        assertThat(read).isEqualTo("second");
        assertThatThrownBy(() ->
                        client.transact(1, attempt -> attempt.read(list.step().at(1))))
                .isInstanceOf(IndexOutOfBoundsException.class);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void elementOrListThatVanishes_repeatsTheAttempt(boolean deletes) {
        list.add("job");

        client.transact(attempt -> {
            try {
                attempt.then(dict.step().put("seen", attempt.read(list.step().at(0))));
            } catch (IndexOutOfBoundsException | ObjectDeletedException e) {
                attempt.then(dict.step().put("seen", "nothing"));
            }
            inFirstCall(deletes ? () -> client.delete(list.name()) : list::clear);
            return true;
        });

        assertThat(dict.get("seen")).isEqualTo("nothing");
    }

    @Test
    void errorFromAnInconsistentView_repeatsTheAttempt() {
        client.transact(attempt -> {
            long size = attempt.read(list.step().size());
            inFirstCall(() -> list.add("x"));
            return assertThat(attempt.read(list.step().size())).isEqualTo(size);
        });

        assertThat(calls).isEqualTo(2);
    }

    @Test
    void reorderedMap_repeatsTheFunction() {
        SharedValue<Object> value = client.value(shared.name(), Typecode.ANY, 0L);
        SharedNamespace names = client.namespace(shared.name());
        list.add(0L);

        assertOrderCounts(map -> dict.put("k", map), reading(dict.step().get("k")));
        assertOrderCounts(map -> list.set(0, map), reading(list.step().at(0)));
        assertOrderCounts(map -> names.set("k", map), reading(names.step().get("k")));
        assertOrderCounts(value::set, reading(value.step().get()));
        assertOrderCounts(value::set, value::update);
        assertOrderCounts(map -> dict.put("k", map), see -> dict.computeIfPresent("k", (key, old) -> see.apply(old)));
        assertOrderCounts(
                map -> dict.put("k", map),
                see -> dict.computeIfPresent("k", (key, old) -> {
                    var _ = see.apply(old);
                    return null;
                }));
    }

    private Consumer<UnaryOperator<Object>> reading(Read<?> read) {
        return see -> client.transact(attempt -> {
            attempt.then(dict.step().put("copy", see.apply(Objects.requireNonNull(attempt.read(read)))));
            return true;
        });
    }

    private void assertOrderCounts(Consumer<Object> store, Consumer<UnaryOperator<Object>> update) {
        TreeMap<String, Long> rota = new TreeMap<>(Map.of("x", 1L, "y", 2L));
        List<String> seen = new ArrayList<>();
        calls = 0;
        store.accept(rota);

        update.accept(old -> {
            seen.add(old.toString());
            inFirstCall(() -> store.accept(rota.descendingMap()));
            return old;
        });

        assertThat(seen).containsExactly("{x=1, y=2}", "{y=2, x=1}");
    }

    @Test
    void viewsOfADict_removeOnlyTheValueThatTheyHaveTested() {
        List<Predicate<Collection<?>>> removals = List.of(dict.values()::retainAll, dict.entrySet()::retainAll);
        for (Predicate<Collection<?>> removal : removals) {
            dict.put("k", "old");

            assertThat(removal.test(new ArrayList<Object>() {
                        @Override
                        public boolean contains(@Nullable Object tested) {
                            dict.put("k", "new");
                            return false;
                        }
                    }))
                    .isFalse();
            assertThat(dict.get("k")).isEqualTo("new");
        }
    }
}
