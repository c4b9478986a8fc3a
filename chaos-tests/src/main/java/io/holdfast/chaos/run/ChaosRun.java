// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.run;

import io.holdfast.chaos.checker.Findings;
import io.holdfast.chaos.checker.Verdict;
import io.holdfast.chaos.cluster.Await;
import io.holdfast.chaos.cluster.ClusterClients;
import io.holdfast.chaos.cluster.ClusterFaultException;
import io.holdfast.chaos.cluster.ProcessCluster;
import io.holdfast.chaos.cluster.Program;
import io.holdfast.chaos.fault.Fault;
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
import io.holdfast.chaos.workload.WorkloadProgram;
import io.holdfast.client.HoldfastClient;
import io.holdfast.client.errors.ClusterUnavailableException;
import io.holdfast.server.remote.CommandFailedException;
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

    private final RunPlan plan;
    private final Path folder;
    private final Path historyFolder;
    private final PrintStream out;
    private final String prefix = "chaos/" + UUID.randomUUID().toString().substring(0, 8) + "/";
    private final List<String> remarks = new ArrayList<>();
    private Optional<PlantedBug> bug = Optional.empty();

    /** Reason why the history lacks its audit; empty if it is complete. */
    private String incomplete = "The run ended before its audit.";

    /**
     * Bug in the nodes of a run.
     *
     * @param classes the folder of classes that the nodes load instead of their own
     * @param rule the rule whose violation ends the run
     * @param command the command that repeats the run
     */
    public record PlantedBug(Path classes, String rule, String command) {}

    /** @param reports the folder in which the run creates its own folder */
    public ChaosRun(RunPlan plan, Path reports, PrintStream out) throws IOException {
        String time =
                DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss-SSS").format(LocalDateTime.now(ZoneId.systemDefault()));
        this.plan = plan;
        this.folder = Files.createDirectories(reports.toAbsolutePath().resolve(time + "-seed-" + plan.seed()));
        this.historyFolder = folder.resolve("history");
        this.out = out;
    }

    /** Plants a bug in the nodes. */
    public ChaosRun with(PlantedBug planted) {
        bug = Optional.of(planted);
        return this;
    }

    /** Executes the run, once. No process of the run remains afterwards. */
    public RunResult run() throws IOException, InterruptedException {
        Set<Capability> needed = plan.faults().stream()
                .map(name -> Parts.named(Fault.class, name).needs())
                .collect(Collectors.toSet());
        try (HistoryFile file = new HistoryFile(historyFolder, "run");
                Equipment equipment = new Equipment(plan.against().isPresent() ? Set.of() : needed, plan.nodes())) {
            List<String> faults = availableFaults(equipment);
            Recorder recorder = new Recorder(file, "run", () -> 0);
            Optional<Nodes> nodes = plan.against().isPresent()
                    ? Optional.empty()
                    : Optional.of(new Nodes(
                            equipment.start(plan.nodes(), bug.map(PlantedBug::classes), plan.isSecure()),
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

    private List<String> availableFaults(Equipment equipment) {
        List<String> available = new ArrayList<>();
        Map<String, List<String>> leftOut = new TreeMap<>();
        for (String name : plan.faults()) {
            Capability needs = Parts.named(Fault.class, name).needs();
            Optional<String> reason = plan.against().isPresent() && needs != Capability.CLIENTS
                    ? Optional.of("needs a cluster that the run starts itself")
                    : equipment.whyMissing(needs);
            reason.map(text -> leftOut.computeIfAbsent(text, absent -> new ArrayList<>()))
                    .orElse(available)
                    .add(name);
        }
        leftOut.forEach(
                (reason, names) -> remarks.add("Left out: " + String.join(", ", names) + ". Each " + reason + "."));
        out.println("Seed " + plan.seed() + ", workloads: " + plan.workloads().size() + ", faults: " + available.size()
                + ". Starting.");
        remarks.forEach(out::println);
        return available;
    }

    private void exercise(Optional<Nodes> nodes, Equipment equipment, Recorder recorder, List<String> faults)
            throws IOException, InterruptedException {
        String addresses =
                plan.against().orElseGet(() -> nodes.orElseThrow().cluster().addresses());
        IntFunction<Program> programs =
                number -> WorkloadProgram.of(historyFolder, prefix, number, plan.seed(), plan.workloads());
        try (Clients clients =
                new Clients(addresses, Files.createDirectories(folder.resolve("logs")), programs, recorder)) {
            Testbed bed = new Testbed(nodes, clients, equipment, recorder, prefix, new Random(plan.seed()));
            if (nodes.isEmpty()) {
                bed.connect().close(); // a wrong address is not a violation
            }
            try {
                clients.start();
                if (injectFaults(bed, faults)) {
                    clients.finish();
                    incomplete = "";
                }
                nodes.ifPresent(Nodes::recordHashes);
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

    /** Returns false if the history already has the violation that ends the run. */
    private boolean injectFaults(Testbed bed, List<String> faults) throws ExecutionException, InterruptedException {
        Nemesis nemesis = new Nemesis(bed, out);
        Schedule schedule = new Schedule(faults, plan.seed());
        try (Progress progress = new Progress(historyFolder, bed.clients(), nemesis, out)) {
            for (int steps = 0; !isOver(progress, steps, faults.size()); steps++) {
                if (faults.isEmpty()) {
                    Await.pause(500);
                    bed.clients().awaitOpenCalls();
                } else {
                    nemesis.execute(schedule.next());
                }
            }
            Await.pause(1_000); // workers read the state that the last fault has left
            return !isDecided(progress);
        }
    }

    private boolean isDecided(Progress progress) {
        return progress.violated().stream()
                .anyMatch(rule -> bug.isEmpty() || bug.get().rule().equals(rule));
    }

    private boolean isOver(Progress progress, int steps, int faults) {
        if (isDecided(progress)) {
            return true;
        }
        boolean countsRounds = plan.duration().isEmpty() && faults > 0;
        return countsRounds
                ? steps >= plan.rounds() * faults
                : progress.elapsed().compareTo(plan.duration().orElse(CALM_ROUND.multipliedBy(plan.rounds()))) >= 0;
    }

    private RunResult judge(Optional<Nodes> nodes, List<String> faults) throws IOException {
        History history = history();
        List<Findings> findings = new ArrayList<>(Findings.ofAll(history));
        boolean isViolated = findings.stream().anyMatch(each -> each.verdict() == Verdict.VIOLATION);
        if (!isViolated) {
            Findings evidence =
                    RunEvidence.of(history, plan.workloads(), !plan.faults().isEmpty());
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
        RunPlan replay = new RunPlan(
                plan.workloads(),
                faults,
                plan.seed(),
                plan.nodes(),
                plan.rounds(),
                plan.duration(),
                plan.against(),
                plan.isSecure());
        RunResult result = new RunResult(
                folder, bug.map(PlantedBug::command).orElse(replay.command()), history, findings, remarks);
        HtmlReport.write(result);
        JUnitReport.write(result);
        return result;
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
