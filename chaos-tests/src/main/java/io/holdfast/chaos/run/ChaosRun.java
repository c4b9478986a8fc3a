// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.run;

import io.holdfast.chaos.checker.Checker;
import io.holdfast.chaos.checker.Findings;
import io.holdfast.chaos.checker.Verdict;
import io.holdfast.chaos.cluster.Await;
import io.holdfast.chaos.cluster.ClusterClients;
import io.holdfast.chaos.cluster.ClusterFaultException;
import io.holdfast.chaos.cluster.ClusterPlan;
import io.holdfast.chaos.cluster.ProcessCluster;
import io.holdfast.chaos.cluster.Program;
import io.holdfast.chaos.history.History;
import io.holdfast.chaos.history.HistoryFile;
import io.holdfast.chaos.history.HistoryReader;
import io.holdfast.chaos.history.Recorder;
import io.holdfast.chaos.history.RunKeys;
import io.holdfast.chaos.part.Parts;
import io.holdfast.chaos.report.HtmlReport;
import io.holdfast.chaos.report.JUnitReport;
import io.holdfast.chaos.report.RunResult;
import io.holdfast.chaos.schedule.Nemesis;
import io.holdfast.chaos.schedule.Schedule;
import io.holdfast.chaos.testbed.Capability;
import io.holdfast.chaos.testbed.Clients;
import io.holdfast.chaos.testbed.Equipment;
import io.holdfast.chaos.testbed.Nodes;
import io.holdfast.chaos.testbed.Testbed;
import io.holdfast.chaos.workload.HttpSteps;
import io.holdfast.chaos.workload.PythonProgram;
import io.holdfast.chaos.workload.WorkloadProgram;
import io.holdfast.client.HoldfastClient;
import io.holdfast.client.errors.ClusterUnavailableException;
import io.holdfast.server.remote.CommandFailedException;
import java.io.File;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.stream.Collectors;

/** One run: starts a cluster and clients, injects the faults of a schedule, checks the history, and writes a report. */
public final class ChaosRun {

    /** Duration of a round without any fault. */
    private static final Duration CALM_ROUND = Duration.ofSeconds(10);

    /** Number of faults up to which a run continues while a rule of its scenario is undecided. */
    private static final int MOST_STEPS_TO_DECIDE = 20;

    private final Scenario scenario;
    private final RunPlan plan;
    private final Path folder;
    private final Path historyFolder;
    private final PrintStream out;
    private final String prefix = "chaos/" + UUID.randomUUID().toString().substring(0, 8) + "/";
    private final List<String> remarks = new ArrayList<>();
    private Optional<PlantedBug> bug = Optional.empty();
    private Optional<PythonProgram> python = Optional.empty();

    /** Reason why the history lacks its audit; empty if it is complete. */
    private String incomplete = "The run ended before its audit.";

    /**
     * Bug in the nodes or the Java clients of a run.
     *
     * @param classes the folder of classes that their processes load instead of their own
     * @param rule the rule whose violation ends the run
     * @param command the command that repeats the run
     */
    public record PlantedBug(Path classes, String rule, String command) {
        Program in(Program client) {
            return client.behind(List.of(
                    "env", "CLASSPATH=" + classes + File.pathSeparator + System.getProperty("java.class.path")));
        }
    }

    public ChaosRun(RunPlan plan, Path reports, PrintStream out) throws IOException {
        this(Scenario.of(plan), reports, out);
    }

    /** @param reports the folder in which the run creates its own folder */
    public ChaosRun(Scenario scenario, Path reports, PrintStream out) throws IOException {
        String time =
                DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss-SSS").format(LocalDateTime.now(ZoneId.systemDefault()));
        this.scenario = scenario;
        this.plan = scenario.plan();
        this.folder = Files.createDirectories(reports.toAbsolutePath().resolve(time + "-seed-" + plan.seed()));
        this.historyFolder = folder.resolve("history");
        this.out = out;
    }

    /** Plants a bug. */
    public ChaosRun with(PlantedBug planted) {
        bug = Optional.of(planted);
        return this;
    }

    /** Executes the run, once. No process of the run remains afterwards. */
    public RunResult run() throws IOException, InterruptedException {
        RunResult result = execute();
        if (bug.isEmpty() && result.verdict() == Verdict.VALID) {
            result = result.with(Controls.run(scenario, folder, out));
        }
        HtmlReport.write(result);
        JUnitReport.write(result);
        return result;
    }

    private RunResult execute() throws IOException, InterruptedException {
        if (plan.python().isPresent()) {
            python =
                    Optional.of(PythonProgram.prepare(plan.python().get(), folder.resolve("python"), plan.workloads()));
            remarks.add("Python clients run: " + String.join(", ", python.get().workloads()) + ".");
        }
        if (plan.hasHttp()) {
            remarks.add("HTTP callers run: " + String.join(", ", HttpSteps.among(plan.workloads())) + ".");
        }
        Set<Capability> needed = scenario.faultNames().stream()
                .map(name -> scenario.fault(name).needs())
                .collect(Collectors.toSet());
        try (HistoryFile file = new HistoryFile(historyFolder, "run");
                Equipment equipment = new Equipment(plan.against().isPresent() ? Set.of() : needed, plan.nodes())) {
            List<String> faults = availableFaults(equipment);
            Recorder recorder = new Recorder(file, "run", () -> 0);
            Optional<Nodes> nodes = plan.against().isPresent()
                    ? Optional.empty()
                    : Optional.of(new Nodes(
                            equipment.start(
                                    plan.nodes(), this::settings, bug.map(PlantedBug::classes), plan.isSecure()),
                            equipment.network(),
                            recorder));
            try {
                exercise(nodes, equipment, recorder, faults);
                return judge(nodes, faults);
            } finally {
                nodes.ifPresent(Nodes::close);
            }
        }
    }

    private ClusterPlan settings(ClusterPlan cluster) {
        return scenario.cluster().apply(plan.hasHttp() ? cluster.withSettings("http-api: {enabled: true}\n") : cluster);
    }

    private List<String> availableFaults(Equipment equipment) {
        List<String> available = new ArrayList<>();
        Map<String, List<String>> leftOut = new TreeMap<>();
        for (String name : scenario.faultNames()) {
            Capability needs = scenario.fault(name).needs();
            Optional<String> reason = plan.against().isPresent() && needs != Capability.CLIENTS
                    ? Optional.of("needs a cluster that the run starts itself")
                    : equipment.whyMissing(needs);
            reason.map(text -> leftOut.computeIfAbsent(text, absent -> new ArrayList<>()))
                    .orElse(available)
                    .add(name);
        }
        leftOut.forEach(
                (reason, names) -> remarks.add("Left out: " + String.join(", ", names) + ". Each " + reason + "."));
        if (scenario.command().isPresent() && !leftOut.isEmpty()) {
            throw new ClusterFaultException("The scenario needs all its faults. " + String.join(" ", remarks));
        }
        out.println("Seed " + plan.seed() + ", workloads: " + plan.workloads().size() + ", faults: " + available.size()
                + ". Starting.");
        remarks.forEach(out::println);
        return available;
    }

    private void exercise(Optional<Nodes> nodes, Equipment equipment, Recorder recorder, List<String> faults)
            throws IOException, InterruptedException {
        String addresses =
                plan.against().orElseGet(() -> nodes.orElseThrow().cluster().addresses());
        IntFunction<Program> programs = number -> {
            Program program = WorkloadProgram.of(
                    historyFolder, prefix, number, plan.seed(), plan.workloads(), plan.thinkMillis());
            return bug.map(planted -> planted.in(program)).orElse(program);
        };
        Path logs = Files.createDirectories(folder.resolve("logs"));
        Optional<String> urls = nodes.filter(own -> plan.hasHttp())
                .map(own -> equipment.network().openHttp(own.cluster().config()));
        try (Clients clients =
                new Clients(addresses, logs, !plan.workloads().isEmpty(), programs, python, urls, recorder)) {
            Testbed bed = new Testbed(nodes, clients, equipment, recorder, prefix, new Random(plan.seed()));
            if (nodes.isEmpty()) {
                bed.connect().close(); // a wrong address is not a violation
            }
            try {
                if (scenario.driver().isPresent()) {
                    remarks.addAll(scenario.driver().get().drive(bed, out));
                    incomplete = "";
                } else {
                    followPlan(bed, faults);
                }
            } catch (ClusterFaultException | CommandFailedException | ClusterUnavailableException e) {
                recorder.note(RunKeys.STALL, "stall", String.valueOf(e.getMessage()));
                recorder.note(RunKeys.STALL, "diagnosis", HangDiagnosis.collect(bed, history()));
            } catch (ExecutionException | RuntimeException e) {
                incomplete = "The run itself failed: " + e;
                e.printStackTrace(out);
            }
            nodes.ifPresent(Nodes::recordExits);
        }
    }

    private void followPlan(Testbed bed, List<String> faults)
            throws IOException, ExecutionException, InterruptedException {
        bed.clients().start();
        if (injectFaults(bed, faults)) {
            bed.clients().finish();
            incomplete = "";
        } else if (bug.isPresent()) {
            return; // the bug is detected
        }
        bed.ownNodes().ifPresent(Nodes::recordHashes);
    }

    /** Returns false if the history already has the violation that ends the run. */
    private boolean injectFaults(Testbed bed, List<String> faults)
            throws IOException, ExecutionException, InterruptedException {
        Nemesis nemesis = new Nemesis(bed, scenario::fault, out);
        Schedule schedule = new Schedule(faults, plan.seed());
        List<Checker> rules = Parts.all(Checker.class).stream()
                .filter(rule -> bug.isEmpty() || bug.get().rule().equals(rule.name()))
                .toList();
        try (Progress progress = new Progress(historyFolder, rules, bed.clients(), nemesis, out)) {
            for (int steps = 0; !isOver(progress, steps, faults.size()); steps++) {
                if (faults.isEmpty()) {
                    Await.pause(500);
                    bed.clients().awaitOpenCalls();
                } else {
                    nemesis.execute(schedule.next());
                }
            }
            if (!isDecided(progress)) {
                Await.pause(1_000); // workers read the state that the last fault has left
            }
            return !isDecided(progress);
        }
    }

    private static boolean isDecided(Progress progress) {
        return !progress.violated().isEmpty();
    }

    private boolean isOver(Progress progress, int steps, int faults) throws IOException {
        if (isDecided(progress)) {
            return true;
        }
        boolean countsRounds = plan.duration().isEmpty() && faults > 0;
        return countsRounds
                ? steps >= plan.rounds() * faults && (steps >= MOST_STEPS_TO_DECIDE || !hasUndecidedRule())
                : progress.elapsed().compareTo(plan.duration().orElse(CALM_ROUND.multipliedBy(plan.rounds()))) >= 0;
    }

    private boolean hasUndecidedRule() throws IOException {
        return !scenario.rules().isEmpty()
                && scenario.check(history()).stream().anyMatch(each -> each.verdict() == Verdict.UNKNOWN);
    }

    private RunResult judge(Optional<Nodes> nodes, List<String> faults) throws IOException {
        History history = history();
        List<Findings> findings = new ArrayList<>(Findings.ofAll(history));
        findings.addAll(scenario.check(history));
        boolean isViolated = findings.stream().anyMatch(each -> each.verdict() == Verdict.VIOLATION);
        if (!isViolated) {
            Findings evidence = RunEvidence.of(
                    history, plan.workloads(), !scenario.faultNames().isEmpty());
            python.ifPresent(program ->
                    RunEvidence.addClients(history, "Python", Clients.PYTHON, program.workloads(), evidence));
            if (plan.hasHttp()) {
                RunEvidence.addClients(history, "HTTP", Clients.HTTP, HttpSteps.among(plan.workloads()), evidence);
            }
            Optional.of(incomplete).filter(reason -> !reason.isEmpty()).ifPresent(evidence::unknown);
            findings.add(evidence);
        }
        List<String> notReached = faults.stream()
                .filter(name -> history.of(RunKeys.FAULT).stream().noneMatch(fault -> fault.is(name)))
                .toList();
        if (!notReached.isEmpty()) {
            remarks.add("The run ended before these faults: " + String.join(", ", notReached) + ".");
        }
        boolean keepsState = bug.isEmpty() && isViolated;
        if (nodes.isPresent()) {
            keepLogs(nodes.get().cluster(), keepsState);
        } else if (keepsState || !deleteObjects()) {
            remarks.add("The objects of the run remain in the cluster. Their names begin with " + prefix + ".");
        }
        String command = bug.map(PlantedBug::command)
                .or(scenario::command)
                .orElseGet(() -> plan.withFaults(faults).command());
        return new RunResult(folder, command, history, findings, remarks);
    }

    private void keepLogs(ProcessCluster cluster, boolean withData) throws IOException {
        for (String node : cluster.nodes()) {
            Files.copy(cluster.log(node), folder.resolve("logs").resolve(node + ".log"));
        }
        cluster.keepFolder(withData);
        if (withData) {
            remarks.add("The data of the nodes is in " + cluster.folder() + ".");
        }
    }

    /** Deletes the objects of the run from the user's cluster. Returns false if that fails or hangs. */
    private boolean deleteObjects() {
        return CompletableFuture.runAsync(() -> {
                    try (HoldfastClient client =
                            ClusterClients.builder(plan.against().orElseThrow()).connect()) {
                        client.objects(prefix).forEach(object -> client.delete(object.name()));
                    }
                })
                .orTimeout(5, TimeUnit.MINUTES)
                .handle((nothing, failure) -> failure == null)
                .join();
    }

    private History history() throws IOException {
        return HistoryReader.read(historyFolder, System.nanoTime());
    }
}
