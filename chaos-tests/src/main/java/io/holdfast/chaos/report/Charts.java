// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.report;

import io.holdfast.chaos.history.History;
import io.holdfast.chaos.history.Operation;
import io.holdfast.chaos.history.RunKeys;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.HdrHistogram.Histogram;

/**
 * Draws a history on a common time axis. Plots are SVG of 100 by 100 units that stretches to any width; labels are
 * HTML, so they keep their size.
 */
final class Charts {

    private static final int BUCKETS = 200;

    /** Powers of ten on the axis of latencies, which begins at 1 ms. */
    private static final int DECADES = 4;

    /** Styles of the calls of a worker. A bucket shows the last style that any of its calls has. */
    private static final List<String> STYLES = List.of("idle", "failed", "ok", "slow", "open");

    private final History history;
    private final double end;

    Charts(History history) {
        this.history = history;
        this.end = history.end() + 1.0;
    }

    /** Returns the latencies of the acknowledged calls in microseconds. */
    static Histogram latencies(List<Operation> calls) {
        Histogram micros = new Histogram(3);
        calls.stream().filter(Operation::isOk).forEach(call -> micros.recordValue((call.end() - call.start()) / 1_000));
        return micros;
    }

    /** Returns the faults, the leaders, the rate and the latencies. */
    Markup overview() {
        Map<Integer, List<Operation>> byEnd =
                history.calls().stream().collect(Collectors.groupingBy(call -> bucket(call.end())));
        List<Histogram> buckets = IntStream.range(0, BUCKETS)
                .mapToObj(i -> latencies(byEnd.getOrDefault(i, List.of())))
                .toList();
        Markup chart = new Markup()
                .add("<p class='hint'><i class='fault'></i>fault <i "
                        + "class='recovery'></i>recovery</p><div class='chart'>");
        lane(chart, "fault", RunKeys.FAULT, Operation::name);
        lane(chart, "leader, term", RunKeys.LEADER, leader -> leader.name() + ", " + leader.argument(0));
        rate(chart, buckets);
        latency(chart, buckets);
        return axis(chart).add("</div>");
    }

    private void lane(Markup chart, String title, String key, Function<Operation, String> label) {
        List<Operation> marks = history.of(key);
        chart.add("<span>%s</span><div class='lane'>", title);
        for (int i = 0; i < marks.size(); i++) {
            Operation mark = marks.get(i);
            double until = i + 1 < marks.size() ? x(marks.get(i + 1).start()) : 100;
            chart.add(
                    "<b class='%s' style='left:%.2f%%;width:%.2f%%' title='%s'>%s</b>",
                    mark.name(), x(mark.start()), until - x(mark.start()), label.apply(mark), label.apply(mark));
        }
        chart.add("</div>");
    }

    private void rate(Markup chart, List<Histogram> buckets) {
        double seconds = end / 1e9 / BUCKETS;
        long most = roundUp(buckets.stream()
                                .mapToLong(Histogram::getTotalCount)
                                .max()
                                .orElse(0)
                        / seconds
                        / 4)
                * 4;
        Markup bars = new Markup();
        for (int i = 0; i < BUCKETS; i++) {
            bars.add(
                    "V%.1fH%.1f",
                    100 - 100 * buckets.get(i).getTotalCount() / seconds / most, 100.0 * (i + 1) / BUCKETS);
        }
        chart.add("<h3>Acknowledged calls per second</h3>");
        plot(
                chart,
                List.of(most, most * 3 / 4, most / 2, most / 4, 0L),
                new Markup().add("<path class='ok' d='M0 100%sV100'/>", bars));
    }

    private void latency(Markup chart, List<Histogram> buckets) {
        Markup dots = new Markup();
        for (int percentile : List.of(99, 50)) {
            dots.add("<path class='dots p%d' d='", percentile);
            IntStream.range(0, BUCKETS)
                    .filter(i -> buckets.get(i).getTotalCount() > 0)
                    .forEach(i -> {
                        double decades = Math.log10(Math.max(1, buckets.get(i).getValueAtPercentile(percentile) / 1e3));
                        dots.add(
                                "M%.2f %.1fh.001",
                                100 * (i + 0.5) / BUCKETS, 100 - 100 * Math.min(1, decades / DECADES));
                    });
            dots.add("'/>");
        }
        chart.add("<h3>Latency <i class='p50'></i>p50 <i class='p99'></i>p99</h3>");
        plot(chart, List.of("≥ 10 s", "1 s", "100 ms", "10 ms", "1 ms"), dots);
    }

    private void plot(Markup chart, List<Object> scale, Markup content) {
        chart.add("<div class='scale'>");
        scale.forEach(label -> chart.add("<span>%s</span>", label));
        chart.add("</div><svg class='plot' viewBox='0 0 100 100' preserveAspectRatio='none'>%s", bands());
        chart.add("<path class='grid' d='M0 0H100M0 25H100M0 50H100M0 75H100M0 100H100'/>%s</svg>", content);
    }

    private Markup bands() {
        Markup bands = new Markup();
        for (String key : List.of(RunKeys.FAULT, RunKeys.RECOVERY)) {
            history.of(key)
                    .forEach(band -> bands.add(
                            "<rect class='%s' x='%.2f' width='%.2f' height='100'><title>%s</title></rect>",
                            key.equals(RunKeys.FAULT) ? "fault" : "recovery",
                            x(band.start()),
                            x(band.end() - band.start()),
                            band.name()));
        }
        return bands;
    }

    private Markup axis(Markup chart) {
        chart.add("<span></span><div class='axis'>");
        long step = roundUp(end / 1e9 / 9);
        for (long second = 0; second * 1e9 < end * 0.97; second += step) {
            chart.add("<b style='left:%.2f%%'>%d s</b>", x(TimeUnit.SECONDS.toNanos(second)), second);
        }
        return chart.add("</div>");
    }

    /** Returns one row for each worker, grouped by workload. */
    Markup workers() {
        Markup chart = new Markup()
                .add("<p class='hint'><i class='ok'></i>acknowledged <i class='failed'></i>no "
                        + "effect <i class='slow'></i>longer than 1 s <i class='open'></i>unknown "
                        + "outcome</p><div class='chart rows'>");
        lane(chart, "fault", RunKeys.FAULT, Operation::name);
        history.calls().stream()
                .collect(Collectors.groupingBy(
                        Operation::workload,
                        TreeMap::new,
                        Collectors.groupingBy(Operation::worker, TreeMap::new, Collectors.toList())))
                .forEach((workload, workers) -> {
                    chart.add("<span>%s</span><div>", workload);
                    workers.forEach((worker, calls) -> row(chart, worker, calls));
                    chart.add("</div>");
                });
        return axis(chart).add("</div>");
    }

    private void row(Markup chart, String worker, List<Operation> calls) {
        int[] styles = new int[BUCKETS + 1];
        for (Operation call : calls) {
            int style = STYLES.indexOf(!call.isUnknown() && call.end() - call.start() > 1e9 ? "slow" : style(call));
            IntStream.rangeClosed(bucket(call.start()), bucket(call.end()))
                    .forEach(i -> styles[i] = Math.max(styles[i], style));
        }
        chart.add("<svg viewBox='0 0 %d 1' preserveAspectRatio='none'><title>%s</title>", BUCKETS, worker);
        for (int from = 0, to = 1; to <= BUCKETS; to++) {
            if (styles[to] != styles[from]) {
                chart.add("<path class='%s' d='M%d 0H%dV1H%d'/>", STYLES.get(styles[from]), from, to, from);
                from = to;
            }
        }
        chart.add("</svg>");
    }

    /** Returns the operations of a counter-example, each with a bar for its interval. */
    static Markup intervals(List<Operation> operations) {
        long from = operations.stream().mapToLong(Operation::start).min().orElse(0);
        double percent = (operations.stream().mapToLong(Operation::end).max().orElse(0) - from + 1) / 99.0;
        Markup bars = new Markup();
        operations.forEach(each -> bars.add(
                "<code>%s</code><div class='track'><i class='%s' style='margin-left:%.2f%%;width:%.2f%%'></i></div>",
                each, style(each), (each.start() - from) / percent, (each.end() - each.start()) / percent));
        return bars;
    }

    private static String style(Operation call) {
        return call.isUnknown() ? "open" : call.isFailed() ? "failed" : "ok";
    }

    /** Returns the next number of the series 1, 2, 3, 5, 10, 20, and so on. */
    private static long roundUp(double value) {
        long unit = (long) Math.pow(10, Math.floor(Math.log10(Math.max(1, value))));
        return LongStream.of(1, 2, 3, 5)
                .map(factor -> factor * unit)
                .filter(each -> each >= value)
                .findFirst()
                .orElse(10 * unit);
    }

    private double x(long nanos) {
        return 100 * (nanos / end);
    }

    private int bucket(long nanos) {
        return (int) (BUCKETS * (nanos / end));
    }
}
