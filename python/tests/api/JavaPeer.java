// SPDX-License-Identifier: Apache-2.0

import io.holdfast.client.HoldfastClient;
import io.holdfast.client.ratelimiter.Rate;
import io.holdfast.client.value.Typecode;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.Period;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/** Java side of test_api_java.py. Its arguments are the addresses and a prefix for names. */
public final class JavaPeer {
    public record Job(String name, int tries) {}

    public static void main(String[] arguments) throws InterruptedException {
        Thread.currentThread().setContextClassLoader(JavaPeer.class.getClassLoader());
        String at = arguments[1] + "/";
        try (HoldfastClient client = HoldfastClient.builder()
                .addresses(arguments[0])
                .connectTimeout(Duration.ofSeconds(60))
                .connect()) {
            check(List.of(List.of(1L, 2L), Set.of(1L, 2L), Set.of(1L)), client.list(at + "collections"));
            Map<Object, Object> keys = client.dict(at + "keys");
            check(List.of(1L, 2L, 3L), Arrays.asList(keys.get("text"), keys.get(2L), keys.get(List.of(1L, "a"))));
            keys.put(List.of(2L, "b"), 4L);
            List<Object> echo = new ArrayList<>(client.list(at + "scalars"));
            client.list(at + "echo").add(echo);

            List<?> opaque = List.of(
                    new Job("a", 2),
                    DayOfWeek.MONDAY,
                    new int[] {1, 2},
                    Optional.of("x"),
                    Period.ofDays(1),
                    URI.create("urn:a"));
            List<?> objects = objects(client, at);
            client.queue(at + "to-python").put(List.of(values(Set.of(2L, 1L)), opaque, objects, echo));
            List<List<?>> back = client.<List<List<?>>>queue(at + "to-java").take();
            check(values(List.of(1L, 2L)), back.get(0));
            check(opaque, back.get(1));
            check(objects, back.get(2));
        }
    }

    private static List<?> values(Object set) {
        Map<Object, Object> map = new LinkedHashMap<>(Map.of("b", Map.of()));
        map.put(2L, null);
        return Arrays.<Object>asList(
                null,
                true,
                Long.MIN_VALUE,
                BigInteger.TWO.pow(63),
                BigInteger.TWO.pow(71).negate(),
                -0.0,
                Double.NaN,
                Double.POSITIVE_INFINITY,
                "\u00e9\ud83d\ude00\0",
                new byte[] {0, -1},
                List.of(1L, List.of()),
                map,
                new UUID(0, 1),
                new BigDecimal("1.10"),
                LocalDate.of(2026, 1, 2),
                LocalTime.of(3, 4),
                LocalDateTime.parse("2026-01-02T03:04:05.006"),
                Instant.EPOCH,
                OffsetDateTime.parse("2026-01-02T00:00+01:00"),
                Duration.ofMillis(-60_500),
                set);
    }

    /** Opens the objects that Python has created, which fails if a default of the two clients differs. */
    private static List<?> objects(HoldfastClient client, String at) {
        return List.<Object>of(
                client.lock(at + "lock"),
                client.rlock(at + "rlock"),
                client.locks(at + "locks"),
                client.readWriteLock(at + "read_write_lock"),
                client.semaphore(at + "semaphore", 1),
                client.election(at + "election"),
                client.event(at + "event"),
                client.value(at + "value", Typecode.INT64, 0L),
                client.dict(at + "dict"),
                client.sortedDict(at + "sorted_dict"),
                client.set(at + "set"),
                client.queue(at + "queue"),
                client.list(at + "list"),
                client.namespace(at + "namespace"),
                client.barrier(at + "barrier", 2),
                client.latch(at + "latch", 2),
                client.rateLimiter(at + "rate_limiter", Rate.perSecond(2)),
                client.array(at + "array", Typecode.INT64, 2),
                client.condition(at + "condition", client.lock(at + "lock")));
    }

    private static void check(List<?> expected, List<?> found) {
        if (!Arrays.deepEquals(expected.toArray(), found.toArray())) {
            throw new AssertionError("expected " + expected + ", found " + found);
        }
    }
}
