// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.report;

import io.holdfast.chaos.checker.Findings;
import io.holdfast.chaos.checker.Verdict;
import io.holdfast.chaos.history.Operation;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.HdrHistogram.Histogram;

/** Writes the report of a run as one page without scripts or external resources. */
public final class HtmlReport {

    private final RunResult result;
    private final Markup page = new Markup();

    private HtmlReport(RunResult result) {
        this.result = result;
    }

    /** Writes the page to {@link RunResult#report()}. */
    public static void write(RunResult result) throws IOException {
        HtmlReport report = new HtmlReport(result);
        Charts charts = new Charts(result.history());
        report.summary();
        result.findings().forEach(report::examples);
        report.page.add("<h2>Over time</h2>%s", charts.overview());
        report.rules();
        report.faults();
        report.latencies();
        report.page.add("<h2>Workers</h2>%s", charts.workers());
        try (InputStream in = Objects.requireNonNull(HtmlReport.class.getResourceAsStream("page.html"))) {
            String template = new String(in.readAllBytes(), StandardCharsets.UTF_8);
            Files.writeString(
                    result.report(),
                    template.replace("{verdict}", result.verdict().toString())
                            .replace("{body}", report.page.toString()));
        }
    }

    private void summary() {
        page.add("<p>%s</p><pre>%s</pre>", result.figures(), result.command());
        result.remarks().forEach(remark -> page.add("<p class='remark'>%s</p>", remark));
    }

    private void examples(Findings findings) {
        if (findings.verdict() != Verdict.VALID) {
            page.add(
                    "<h2>%s <span class='badge %s'>%s</span></h2>",
                    findings.rule().name(), findings.verdict(), findings.verdict());
        }
        findings.examples()
                .forEach(example -> page.add(
                        "<div class='example'><p>%s</p>%s</div>",
                        example.text(), Charts.intervals(example.operations())));
    }

    private void rules() {
        page.add("<h2>Rules</h2><table><tr><th>Rule<th>Verdict<th>Promise<th class='n'>Checks<th class='n'>ms");
        for (Findings each : result.findings()) {
            page.add(
                    "<tr><td>%s<td><span class='badge %s'>%s</span><td>%s<td class='n'>%,d<td class='n'>%,d",
                    each.rule().name(),
                    each.verdict(),
                    each.verdict(),
                    each.rule().description(),
                    each.checks(),
                    each.millis());
        }
        page.add("</table>");
    }

    private void faults() {
        List<FaultGap> gaps = FaultGap.all(result.history());
        if (gaps.isEmpty()) {
            return;
        }
        page.add("<h2>Faults</h2><p class='hint'>The gap is the longest time without an "
                + "acknowledgement. The last column is the time from the end of the fault until"
                + " the next acknowledgement.</p>");
        page.add("<table><tr><th>Fault<th class='n'>At, s<th class='n'>For, s<th>Evidence<th "
                + "class='n'>Gap, ms<th class='n'>Resumed, ms");
        for (FaultGap gap : gaps) {
            Operation fault = gap.fault();
            page.add(
                    "<tr><td>%s<td class='n'>%.1f<td class='n'>%.1f<td>%s%s<td class='n'>%,d<td class='n'>%,d",
                    fault.name(),
                    fault.start() / 1e9,
                    (fault.end() - fault.start()) / 1e9,
                    fault.isOk() ? "" : "Not conclusive. ",
                    fault.detail(),
                    gap.longestMillis(),
                    gap.resumedMillis());
        }
        page.add("</table>");
    }

    private void latencies() {
        page.add("<h2>Workloads</h2><p class='hint'>Latencies are those of acknowledged calls,"
                + " including the time that they wait for other workers. Most calls without an "
                + "effect have timed out.</p><table><tr><th>Workload");
        List.of("Acknowledged", "No effect", "Unknown", "p50, ms", "p99, ms", "Max, ms")
                .forEach(title -> page.add("<th class='n'>%s", title));
        result.history().calls().stream()
                .collect(Collectors.groupingBy(Operation::workload, TreeMap::new, Collectors.toList()))
                .forEach((workload, calls) -> {
                    Histogram micros = Charts.latencies(calls);
                    page.add(
                            "<tr><td>%s<td class='n'>%,d<td class='n'>%,d<td class='n'>%,d",
                            workload,
                            micros.getTotalCount(),
                            calls.stream().filter(Operation::isFailed).count(),
                            calls.stream().filter(Operation::isUnknown).count());
                    List.of(50, 99, 100)
                            .forEach(percentile ->
                                    page.add("<td class='n'>%,.1f", micros.getValueAtPercentile(percentile) / 1e3));
                });
        page.add("</table>");
    }
}
