// SPDX-License-Identifier: Apache-2.0
package io.holdfast.jackson;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonIdentityInfo;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.ObjectIdGenerators;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.holdfast.client.Codecs;
import io.holdfast.client.codec.Codec;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.DayOfWeek;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Checks that values return equal or are refused, and that exactly the equal values have equal encodings. */
class JacksonPropertiesTest {
    private static final int SEEDS = 100;

    record Box<T>(T value) {}

    record Plan(Set<DayOfWeek> days, Map<Integer, Long> counts, JsonNode notes) {}

    record Plans(Plan first, Set<Plan> others, List<Box<Long>> boxes, Instant due, BigDecimal price, double real) {}

    /** Returns equal values for one seed, with the classes and orders that the style selects. */
    private static Plans plans(long seed, long styleSeed) {
        Random content = new Random(seed * 7_919);
        Random style = new Random(seed * 104_729 + styleSeed * 15_485_863);
        List<Plan> others = new ArrayList<>(List.of(plan(content, style), plan(content, style)));
        Collections.shuffle(others, style);
        return new Plans(
                plan(content, style),
                new LinkedHashSet<>(others),
                List.of(new Box<>((long) content.nextInt(9))),
                Instant.ofEpochSecond(content.nextInt(), content.nextInt(1_000_000_000)),
                BigDecimal.valueOf(content.nextLong(), content.nextInt(9)),
                content.nextDouble());
    }

    private static Plan plan(Random content, Random style) {
        List<Integer> numbers = new ArrayList<>(content.ints(3, 1, 8).boxed().toList());
        Collections.shuffle(numbers, style);
        Set<DayOfWeek> days = style.nextBoolean() ? EnumSet.noneOf(DayOfWeek.class) : new LinkedHashSet<>();
        Map<Integer, Long> counts =
                style.nextBoolean() ? new TreeMap<>(Comparator.reverseOrder()) : new LinkedHashMap<>();
        ObjectNode notes = JsonNodeFactory.instance.objectNode();
        for (int number : numbers) {
            days.add(DayOfWeek.of(number));
            counts.put(number * 3, (long) number);
            notes.put("n" + number, number);
        }
        return new Plan(days, counts, notes);
    }

    @SuppressWarnings("unchecked") // each codec gets values of its type
    private static List<Codec<Object>> codecs(Class<?> type) {
        return List.of(
                (Codec<Object>) JacksonCodec.strict("x", type),
                JacksonCodec.registerStrict(Codecs.standard(), "x", type).objects());
    }

    @Test
    void values_returnEqual_andHaveEqualEncodingsIfTheyAreEqual() {
        for (Codec<Object> codec : codecs(Plans.class)) {
            for (int seed = 0; seed < SEEDS; seed++) {
                Plans plans = plans(seed, 0);
                assertThat(codec.decode(codec.encode(plans)))
                        .as("seed %d", seed)
                        .isEqualTo(plans);
                assertThat(codec.encode(plans(seed, 1)))
                        .as("seed %d", seed)
                        .isEqualTo(codec.encode(plans))
                        .hasSameHashCodeAs(codec.encode(plans))
                        .isNotEqualTo(codec.encode(plans(seed + 1, 0)));
            }
        }
    }

    @Test
    void json_isThatOfTheReleaseF43cbf8() {
        Map<Integer, Long> counts = new TreeMap<>(Comparator.reverseOrder());
        counts.putAll(Map.of(1, 1L, 2, 2L));
        JsonNode notes = JsonNodeFactory.instance.objectNode().put("b", 1).put("a", 2);
        Plan plan = new Plan(EnumSet.of(DayOfWeek.MONDAY, DayOfWeek.FRIDAY), counts, notes);
        byte[] stored = "{'counts':{'2':2,'1':1},'days':['MONDAY','FRIDAY'],'notes':{'b':1,'a':2}}"
                .replace('\'', '"')
                .getBytes(StandardCharsets.UTF_8);
        JsonFormat<Plan> format = new JsonFormat<>("json:x", Plan.class, true);

        assertThat(format.write(plan)).isEqualTo(stored);
        assertThat(format.read(stored)).isEqualTo(plan);
        assertThat(new String(format.canonical(stored), StandardCharsets.UTF_8).replace('"', '\''))
                .as("clusters store its hash")
                .isEqualTo("{'counts':{'1':1,'2':2},'days':['FRIDAY','MONDAY'],'notes':{'a':2,'b':1}}");
    }

    /** A class without equals. */
    public static class Plain {
        public int count = 1;
    }

    public static final class Labelled extends Plain {
        public String label = "";
    }

    /** A class whose equals compares something that Jackson does not see. */
    public static final class Hidden {
        public int count;
        private int secret;

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Hidden that && that.count == count && that.secret == secret;
        }

        @Override
        public int hashCode() {
            return count;
        }
    }

    public static final class NoCreator {
        public final int count;

        NoCreator(int count, int more) {
            this.count = count + more;
        }
    }

    public static final class Cell<T> {
        public @Nullable T content;
    }

    record Mail(Collection<String> to) {}

    record Amount(Number number) {}

    record Crowd(Set<Plain> all) {}

    record Prices(Map<BigDecimal, String> names) {}

    record Outer(Plain plain, Set<Amount> amounts) {}

    @Test
    void valuesThatWouldChange_areRefused_withTheirPlace() {
        Plain twin = new Plain();
        Hidden hidden = new Hidden();
        hidden.secret = 1;
        Cell<Long> cell = new Cell<>();
        cell.content = 1L;
        Map.ofEntries(
                        Map.entry(new Box<>(1L), "Box.value is a java.lang.Long"),
                        Map.entry(new Box<>(List.of(1.5f)), "Box.value[] is a java.lang.Float"),
                        Map.entry(new Box<>(Set.of("a")), "Box.value is"),
                        Map.entry(new Box<>(Map.of(1, "a")), "Box.value.key is"),
                        Map.entry(new Box<>(new Plain()), "Box.value is"),
                        Map.entry(cell, "Cell.content is"),
                        Map.entry(new Mail(Set.of("a")), "Mail.to is"),
                        Map.entry(new Outer(new Plain(), Set.of(new Amount(1L))), "Outer.amounts[].number is"),
                        Map.entry(new Crowd(Set.of(new Plain(), twin)), "Crowd.all is"),
                        Map.entry(
                                new Prices(Map.of(new BigDecimal("1.0"), "a", new BigDecimal("1.00"), "b")),
                                "Prices.names is"),
                        Map.entry(hidden, "Hidden is"),
                        Map.entry(new NoCreator(1, 2), "could not be read"))
                .forEach((value, place) -> codecs(value.getClass())
                        .forEach(codec -> assertThatThrownBy(() -> codec.encode(value), place)
                                .isInstanceOf(IllegalArgumentException.class)
                                .hasMessageContaining(place)));
    }

    @SuppressWarnings("ArrayRecordComponent")
    record Samples(int[] numbers, Plain[] plains, Set<Plain> set, Map<String, Plain> map) {}

    record Loose(Object any, Map<String, Object> map, Box<?> box, JsonNode node) {}

    record Login(String user, @JsonIgnore String password) {}

    @JsonIgnoreProperties("cache")
    record Cached(String user, String cache) {}

    @JsonIdentityInfo(generator = ObjectIdGenerators.IntSequenceGenerator.class)
    public static final class Ring {
        public @Nullable Ring next;
    }

    record Account(String user, @JsonIgnore @Nullable String password) {
        public boolean isSecured() {
            return password != null;
        }
    }

    /** A class that is equal only to itself until it has an id. */
    public static final class Entity {
        public @Nullable Long id;
        public String name = "new";

        @Override
        public boolean equals(@Nullable Object other) {
            return other == this || (other instanceof Entity that && id != null && id.equals(that.id));
        }

        @Override
        public int hashCode() {
            return 1;
        }
    }

    public static class Response<T> {
        public @Nullable T body;
    }

    public static final class Report extends Response<Map<String, Object>> {}

    @Test
    void valuesThatDoNotAskToReturnEqual_areAccepted() {
        Report report = new Report();
        report.body = Map.of("count", 1L);
        Ring ring = new Ring();
        ring.next = ring;
        for (Object value : List.of(
                new Plain(),
                new Samples(new int[] {1}, new Plain[] {new Plain()}, Set.of(new Plain()), Map.of("k", new Plain())),
                new Loose(1L, Map.of("k", Set.of(1L)), new Box<>(1L), JsonNodeFactory.instance.numberNode(1L)),
                new Login("ann", "secret"),
                new Cached("ann", "cache"),
                new Account("ann", "secret"),
                new Entity(),
                report,
                ring)) {
            for (Codec<Object> codec : codecs(value.getClass())) {
                assertThat(codec.decode(codec.encode(value))).hasSameClassAs(value);
            }
        }
    }

    @Test
    void valuesThatDifferInWhatIsNotRead_stayDifferent() {
        Labelled labelled = new Labelled();
        Codec<Outer> codec = JacksonCodec.of("x", Outer.class);
        assertThat(codec.encode(new Outer(labelled, Set.of())))
                .isNotEqualTo(codec.encode(new Outer(new Plain(), Set.of())));
    }
}
