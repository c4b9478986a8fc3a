// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.store;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the direct memory of the cache. Only a new JVM can have a low limit for it. */
class EncodedRowsMemoryTest {
    @Test
    void fewRows_takeLittleMemory_andMostAreCached() throws Exception {
        assertThat(cachedRows("20m", 80, 30_000, false)).isGreaterThan(26_000);
    }

    @Test
    void fullCache_staysWithinItsSize() throws Exception {
        assertThat(cachedRows("4200k", 4, 100_000, false)).isBetween(25_000, 35_000);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void pageWithoutMemory_endsTheCache_withoutAnError(boolean areRead) throws Exception {
        assertThat(cachedRows("1m", 4, 10_000, areRead)).isZero();
    }

    @ParameterizedTest
    @CsvSource({"80, 10, 0", "80, 128, 0", "80, 160, 32", "80, 512, 80", "848, 2048, 848", "848, 1024, 512"})
    void lowLimit_leavesDirectMemoryToOthers(long wanted, long limit, long expected) {
        assertThat(new StoreMemory(100, wanted << 20).withinDirect(limit << 20))
                .isEqualTo(new StoreMemory(100, expected << 20));
    }

    private static int cachedRows(String limit, int mebibytes, int rows, boolean areRead)
            throws IOException, InterruptedException {
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:MaxDirectMemorySize=" + limit,
                        "-cp",
                        System.getProperty("java.class.path"),
                        Load.class.getName(),
                        Integer.toString(mebibytes),
                        Integer.toString(rows),
                        Boolean.toString(areRead))
                .redirectErrorStream(true)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
        return Integer.parseInt(output.lines().reduce("", (earlier, later) -> later));
    }

    /** Program that passes rows of 100 bytes to a cache, and prints how many of them it has afterwards. */
    static final class Load {
        private Load() {}

        public static void main(String[] arguments) {
            EncodedRows cache = new EncodedRows(Long.parseLong(arguments[0]) << 20);
            int rows = Integer.parseInt(arguments[1]);
            cache.add(Tables.SESSIONS.key(rows), new byte[1]);
            for (int i = 0; i < rows; i++) {
                if (Boolean.parseBoolean(arguments[2])) {
                    cache.add(Tables.SESSIONS.key(i), new byte[100]);
                } else {
                    cache.update(new Store.Change(Tables.SESSIONS.key(i), Tables.SESSIONS, null, new byte[100], true));
                }
            }
            System.out.println(IntStream.range(0, rows)
                    .filter(i -> cache.get(Tables.SESSIONS.key(i)) != null)
                    .count());
        }
    }
}
