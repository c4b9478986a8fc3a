// SPDX-License-Identifier: Apache-2.0
package io.holdfast.bench.compare;

import io.holdfast.bench.driver.Window;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Table with a column for each system, and the ratios of Holdfast. Above 1, Holdfast is better. */
final class Figures {
    private final List<Product> systems;
    private final Map<String, Map<Product, Figure>> rows = new LinkedHashMap<>();

    /** Cell of the table. A higher score is better. */
    private record Figure(String text, double score) {}

    Figures(List<Product> systems) {
        this.systems = systems;
    }

    /** Adds a figure that is better if it is lower. */
    void addCost(String row, Product system, double value, String unit) {
        add(
                row,
                system,
                new Figure(String.format(Locale.ROOT, value < 20 ? "%.2f %s" : "%,.0f %s", value, unit), 1 / value));
    }

    /** Adds the rate of all windows together. */
    void addRate(String row, Product system, List<Window> windows) {
        long calls = windows.stream()
                .mapToLong(each -> each.latencies().getTotalCount())
                .sum();
        double rate = calls * 1e9 / windows.stream().mapToLong(Window::nanos).sum();
        add(row, system, new Figure(String.format(Locale.ROOT, "%,.0f /s", rate), rate));
    }

    /** Adds the rate and the latencies of a window. The ratio compares the rates. */
    void add(String row, Product system, Window window) {
        add(row, system, new Figure(describe(window), window.rate()));
    }

    private void add(String row, Product system, Figure figure) {
        rows.computeIfAbsent(row, absent -> new EnumMap<>(Product.class)).put(system, figure);
    }

    static String describe(Window window) {
        return String.format(
                Locale.ROOT,
                "%,.0f /s, p50 %.1f ms, p99 %.0f ms",
                window.rate(),
                window.millisAt(50),
                window.millisAt(99));
    }

    /** Returns the header and the rows. A cell without a figure is empty. */
    List<List<String>> rows() {
        Map<String, List<Product>> rivals = new LinkedHashMap<>();
        rivals.put(
                "ratio to the better peer",
                systems.stream().filter(system -> !system.isHoldfast()).toList());
        rivals.put(
                "ratio to before",
                systems.stream().filter(Product.BEFORE::equals).toList());
        rivals.values().removeIf(List::isEmpty);
        List<String> header = new ArrayList<>(List.of("measure"));
        systems.forEach(system -> header.add(system.toString()));
        header.addAll(rivals.keySet());
        List<List<String>> table = new ArrayList<>(List.of(header));
        rows.forEach((name, row) -> {
            List<String> cells = new ArrayList<>(List.of(name));
            systems.forEach(system -> cells.add(figure(row, system).text()));
            rivals.values().forEach(others -> cells.add(ratio(row, others)));
            table.add(cells);
        });
        return table;
    }

    private static Figure figure(Map<Product, Figure> row, Product system) {
        return row.getOrDefault(system, new Figure("", 0));
    }

    private static String ratio(Map<Product, Figure> row, List<Product> others) {
        double best = others.stream()
                .mapToDouble(other -> figure(row, other).score())
                .max()
                .orElseThrow();
        double ratio = figure(row, Product.HOLDFAST).score() / best;
        return ratio > 0 && Double.isFinite(ratio) ? String.format(Locale.ROOT, "%.2f", ratio) : "";
    }
}
