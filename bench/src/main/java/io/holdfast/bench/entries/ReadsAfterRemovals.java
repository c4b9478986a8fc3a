// SPDX-License-Identifier: Apache-2.0
package io.holdfast.bench.entries;

import io.holdfast.protocol.v1.DictGet;
import io.holdfast.protocol.v1.DictPage;
import io.holdfast.protocol.v1.DictQuery;
import io.holdfast.protocol.v1.Query;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Locale;

/** Compares the reads of two dicts with two entries each: a new one, and one that had many entries between the two. */
final class ReadsAfterRemovals {
    private static final int REMOVED = 100_000;
    private static final int WINDOWS = 31;
    private static final long WINDOW_NANOS = 20_000_000;

    private ReadsAfterRemovals() {}

    /** Prints the medians of windows in which the dicts take turns. Each dict has its own store below the folder. */
    static void print(Path folder) {
        try (KernelBed fresh = new KernelBed(folder.resolve("new"));
                KernelBed used = new KernelBed(folder.resolve("used"))) {
            Dict base = Dict.create(fresh, 0);
            Dict other = Dict.create(used, REMOVED);
            System.out.printf(
                    Locale.ROOT,
                    "%nMicros to read a dict of two entries, new and after %,d puts and removals%n",
                    REMOVED);
            print(
                    base,
                    other,
                    DictQuery.newBuilder().setGet(DictGet.newBuilder().setKey(Commands.integer(-1))));
            print(
                    base,
                    other,
                    DictQuery.newBuilder().setPage(DictPage.newBuilder().setLimit(100)));
        }
    }

    private static void print(Dict base, Dict other, DictQuery.Builder query) {
        double[] fresh = new double[WINDOWS];
        double[] used = new double[WINDOWS];
        for (int i = 0; i < WINDOWS; i++) {
            fresh[i] = base.micros(query);
            used[i] = other.micros(query);
        }
        Arrays.sort(fresh);
        Arrays.sort(used);
        int median = WINDOWS / 2;
        System.out.printf(
                Locale.ROOT,
                "%10s %10.1f %9.1f  ratio %.2f%n",
                query.getQuestionCase(),
                fresh[median],
                used[median],
                used[median] / fresh[median]);
    }

    private record Dict(KernelBed bed, long id) {
        static Dict create(KernelBed bed, int removed) {
            long session = bed.openSession();
            long id = bed.openObject(session, States.dict());
            bed.fill(session, removed + 2, i -> Commands.put(id, i - 1L, Commands.binary(100)));
            bed.fill(session, removed, i -> Commands.remove(id, i));
            return new Dict(bed, id);
        }

        double micros(DictQuery.Builder question) {
            Query query = Query.newBuilder().setDict(question.setObject(id)).build();
            long began = System.nanoTime();
            long reads = 0;
            do {
                KernelBed.requireAnswered(bed.read(query));
                reads++;
            } while (System.nanoTime() - began < WINDOW_NANOS);
            return (System.nanoTime() - began) / 1e3 / reads;
        }
    }
}
