// SPDX-License-Identifier: Apache-2.0
package io.holdfast.bench.compare;

import io.holdfast.bench.driver.Window;
import io.holdfast.chaos.report.Markup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Results of a run: lines on standard output, {@code report.html}, and every figure in {@code raw.tsv}. */
final class Report {
    private static final String STYLE = """
            :root { color-scheme: light dark; font: 15px system-ui, sans-serif }
            body { max-width: 76rem; margin: 2rem auto; padding: 0 1rem }
            div { overflow-x: auto }
            table { border-collapse: collapse; white-space: nowrap; font-variant-numeric: tabular-nums }
            td, th { padding: .25rem .7rem; text-align: left; border-bottom: 1px solid #8884 }
            caption { text-align: left; font-weight: bold; padding: 1rem .7rem .25rem }
            circle { fill: #2f81f7; opacity: .7 }
            path { stroke: #888 }
            """;

    private final Path folder;
    private final Markup tables = new Markup();
    private final Markup ratios = new Markup();
    private final Markup costs = new Markup();
    private final Markup notes = new Markup();
    private final List<String> raw = new ArrayList<>(List.of("product\tload\tnanos\tfewest\tmost\thistogram\tusage"));

    Report(Path folder) {
        this.folder = folder;
        row(
                costs,
                "th",
                List.of(
                        "product",
                        "load",
                        "calls/s",
                        "p50 ms",
                        "p99 ms",
                        "CPU µs: nodes, client",
                        "RSS MiB",
                        "flushes",
                        "segments",
                        "most / fewest calls"));
    }

    /** Begins the table of the warm loads. */
    void beginRatios() {
        print(Comparison.header());
        ratios.add("<caption>Warm nodes</caption>");
        row(ratios, "th", Comparison.header()).add("<th>each pair, from 0.1 to 10");
    }

    /** Adds a table whose first row is the header, and prints it as Markdown. Leaves out a table without data. */
    void addTable(String title, List<List<String>> rows) {
        if (rows.size() < 2) {
            return;
        }
        System.out.printf("%n%s%n%n", title);
        tables.add("<div><table><caption>%s</caption>", title);
        for (int i = 0; i < rows.size(); i++) {
            row(tables, i == 0 ? "th" : "td", rows.get(i));
            System.out.println("| " + String.join(" | ", rows.get(i)) + " |");
            if (i == 0) {
                System.out.println("|---".repeat(rows.get(0).size()) + "|");
            }
        }
        tables.add("</table></div>");
        System.out.println();
    }

    void note(String text) {
        System.out.println(text);
        notes.add("<li>%s", text);
    }

    void add(Comparison comparison) {
        print(comparison.cells());
        row(ratios, "td", comparison.cells()).add("<td><svg width='220' height='16'><path d='M10 8H210M110 0V16'/>");
        comparison
                .ratios()
                .forEach(ratio -> ratios.add(
                        "<circle cx='%.1f' cy='8' r='4'/>", 110 + 100 * Math.max(-1, Math.min(1, Math.log10(ratio)))));
        ratios.add("</svg>");
    }

    void add(Product product, String event, double millis) {
        raw.add(product + "\t" + event + "\t" + Math.round(millis * 1e6));
    }

    void addIdle(Product product, Usage usage, long millis) {

        note(product + " without calls: nodes and client use " + usage.percentages(millis) + " % of a core");
    }

    /** Adds links to the flame graphs of a load. */
    void addProfiles(String load, Map<String, Path> pages) {
        notes.add("<li>Flame graphs of %s:", load);
        pages.forEach((role, page) ->
                notes.add(" <a href='%s'>%s</a>", folder.toAbsolutePath().relativize(page), role));
    }

    /** Adds the raw data of all windows, and the costs of the window with the median rate. */
    void add(Product product, String load, List<Sample> samples) {
        samples.forEach(
                each -> raw.add(product + "\t" + load + "\t" + each.window().encode() + "\t" + each.usage()));
        Sample sample = samples.stream()
                .sorted(Comparator.comparingDouble(each -> each.window().rate()))
                .toList()
                .get(samples.size() / 2);
        Window window = sample.window();
        Usage usage = sample.usage();
        String cpu = usage.own().stream()
                .map(ticks -> Long.toString(Math.round(sample.perCall(ticks * Usage.TICK_MICROS))))
                .collect(Collectors.joining(", "));
        costs.add(
                "%n<tr><td>%s<td>%s<td>%,.0f<td>%.2f<td>%.2f<td>%s<td>%d<td>%.2f<td>%.2f<td>%d / %d",
                product,
                load,
                window.rate(),
                window.millisAt(50),
                window.millisAt(99),
                cpu,
                usage.residentMebibytes(),
                sample.perCall((double) usage.flushes()),
                sample.perCall((double) usage.segments()),
                window.most(),
                window.fewest());
    }

    private static void print(List<String> cells) {
        System.out.printf("%-10s %-20s %13s %13s  %-20s %6s  %s%n", cells.toArray());
    }

    private static Markup row(Markup table, String tag, List<String> cells) {
        table.add("%n<tr>");
        cells.forEach(cell -> table.add("<%s>%s", tag, cell));
        return table;
    }

    /** Writes the files, and returns the page. */
    Path write() throws IOException {
        Files.write(folder.resolve("raw.tsv"), raw);
        return Files.writeString(
                folder.resolve("report.html"),
                new Markup().add("""
                <!doctype html><html lang='en'><meta charset='utf-8'><title>Holdfast: comparison</title>
                <meta name='viewport' content='width=device-width'><style>%s</style>
                <h1>Holdfast and its peers</h1><ul>%s</ul>
                <h2>Ratios</h2><p>Above 1, Holdfast is better. Times are medians.</p>%s<div><table>%s</table></div>
                <h2>Costs</h2><p>CPU time, disk flushes and TCP segments are per call.<div><table>%s</table></div>
                """, STYLE, notes, tables, ratios, costs).toString());
    }
}
