// SPDX-License-Identifier: Apache-2.0
package io.holdfast.bench.compare;

import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

/**
 * Figures of Holdfast and a peer. Figures with the same index were measured one after the other.
 *
 * @param isTime whether the figures are milliseconds; otherwise they are calls per second
 * @param othersShare the share of the processors that other programs used meanwhile, from 0 to 1
 */
record Comparison(
        Product peer,
        String name,
        boolean isTime,
        List<Double> ours,
        List<Double> theirs,
        double othersShare,
        boolean isWarm) {
    static final double MAX_OTHERS = 0.10;

    /** Returns the ratio of each pair, in ascending order. Above 1, Holdfast is faster. */
    List<Double> ratios() {
        return IntStream.range(0, ours.size())
                .mapToObj(i -> isTime ? theirs.get(i) / ours.get(i) : ours.get(i) / theirs.get(i))
                .sorted()
                .toList();
    }

    static double median(List<Double> values) {
        List<Double> sorted = values.stream().sorted().toList();
        return (sorted.get((sorted.size() - 1) / 2) + sorted.get(sorted.size() / 2)) / 2;
    }

    String verdict() {
        if (othersShare > MAX_OTHERS) {
            return "none: busy machine";
        }
        if (!isWarm) {
            return "none: not warm";
        }
        if (Collections.min(ratios()) > 1) {
            return "faster";
        }
        return Collections.max(ratios()) < 1 ? "slower" : "no clear difference";
    }

    static List<String> header() {
        return List.of("peer", "load", "Holdfast", "peer", "ratio (range)", "others", "verdict");
    }

    List<String> cells() {
        String figure = isTime ? "%,.2f ms" : "%,.0f /s";
        return List.of(
                peer.toString(),
                name,
                String.format(Locale.ROOT, figure, median(ours)),
                String.format(Locale.ROOT, figure, median(theirs)),
                String.format(
                        Locale.ROOT,
                        "%.2f (%.2f-%.2f)",
                        median(ratios()),
                        Collections.min(ratios()),
                        Collections.max(ratios())),
                Math.round(100 * othersShare) + " %",
                verdict());
    }
}
