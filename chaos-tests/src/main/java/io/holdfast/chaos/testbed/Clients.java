// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.testbed;

import io.holdfast.chaos.checker.LivenessChecker;
import io.holdfast.chaos.cluster.Await;
import io.holdfast.chaos.cluster.ClientProcess;
import io.holdfast.chaos.cluster.ClusterFaultException;
import io.holdfast.chaos.cluster.Program;
import io.holdfast.chaos.history.Recorder;
import io.holdfast.chaos.history.RunKeys;
import io.holdfast.chaos.workload.PythonProgram;
import io.holdfast.chaos.workload.WorkloadProgram;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;
import java.util.stream.LongStream;

/**
 * Client processes of a run, which execute {@link WorkloadProgram}. One thread controls them; any thread may read their
 * progress.
 */
public final class Clients implements AutoCloseable {

    /** Beginning of the names of Python processes. */
    public static final String PYTHON = "py";

    /** Beginning of the names of processes with HTTP callers. */
    public static final String HTTP = "http";

    private static final int PROCESSES = 2;
    private static final Duration START_PATIENCE = Duration.ofMinutes(2);

    /** Time after which a call that still runs has exceeded the bound of liveness. */
    private static final Duration PATIENCE = LivenessChecker.BOUND.plusSeconds(1);

    /** Bound of a wait that slow actions extend. Those of one worker must not hide the hang of another. */
    private static final Duration MOST_PATIENCE = PATIENCE.multipliedBy(4);

    private static final String UNSERVED = "a healthy majority has acknowledged no call of a client";

    // Words of a status line.
    private static final int ACKNOWLEDGED = 1;
    private static final int OLDEST_OPEN = 2;
    private static final int NEWEST_ACKNOWLEDGED = 3;
    private static final int ALL_SERVED = 4;

    private final String addresses;
    private final Path logs;
    private final int processes;
    private final IntFunction<Program> programs;
    private final Optional<PythonProgram> python;
    private final Optional<String> urls;
    private final Recorder recorder;
    private final List<ClientProcess> all = new CopyOnWriteArrayList<>();
    private final List<ClientProcess> running = new CopyOnWriteArrayList<>();

    /**
     * Creates clients that do not run yet.
     *
     * @param hasWorkloads whether the run needs any process
     * @param programs returns the program of the process with a number
     * @param python replaces the program in all other processes but the first, with the same arguments
     * @param urls lets one process after the first call these URLs; with Python, it is an additional process
     */
    public Clients(
            String addresses,
            Path logs,
            boolean hasWorkloads,
            IntFunction<Program> programs,
            Optional<PythonProgram> python,
            Optional<String> urls,
            Recorder recorder) {
        this.addresses = addresses;
        this.logs = logs;
        this.processes = hasWorkloads ? PROCESSES + (python.isPresent() && urls.isPresent() ? 1 : 0) : 0;
        this.programs = programs;
        this.python = python;
        this.urls = urls;
        this.recorder = recorder;
    }

    /** Returns the addresses at which clients reach the nodes. */
    public String addresses() {
        return addresses;
    }

    /** Starts the missing processes, and waits until each has an acknowledged call. */
    public void start() {
        while (running.size() < processes) {
            add(addresses);
        }
        Await.until(
                START_PATIENCE,
                () -> status(running, ACKNOWLEDGED).filter(count -> count > 0).count() == running.size(),
                "a new client has no acknowledged call");
    }

    /** Starts a further process with these addresses, without waiting for it. */
    public ClientProcess add(String given) {
        int number = all.size() + 1;
        Program program = programs.apply(number);
        ClientProcess process;
        boolean hasHttp = running.stream().anyMatch(other -> other.name().startsWith(HTTP));
        if (number > 1 && urls.isPresent() && !hasHttp && given.equals(addresses)) {
            process = ClientProcess.start(urls.get(), logs, HTTP + number, program);
        } else if (number > 1 && python.isPresent()) {
            process = startPython(given, PYTHON + number, program.arguments());
        } else {
            process = ClientProcess.start(given, logs, "p" + number, program);
        }
        all.add(process);
        running.add(process);
        return process;
    }

    private ClientProcess startPython(String given, String name, List<String> arguments) {
        List<String> command = new ArrayList<>(python.orElseThrow().command());
        command.addAll(List.of(given, name));
        command.addAll(arguments);
        return ClientProcess.start(logs, name, command);
    }

    /** Stops the workers of a process, closes its clients, and ends it. */
    public void remove(ClientProcess process) {
        send(process, "stop");
        awaitStopped(process);
        send(process, "close");
        end(process, 0);
    }

    /** Returns a random running process. In a run with Python or HTTP, it is such a process. */
    public ClientProcess any(Random random) {
        int first = python.isPresent() || urls.isPresent() ? 1 : 0;
        return running.get(first + random.nextInt(running.size() - first));
    }

    /** Sends a command to a process, and returns the number in its response. */
    public long send(ClientProcess process, String command) {
        return process.ask(command, PATIENCE).number(1);
    }

    /** Sends a command to all processes, and returns the sum of the numbers in their responses. */
    public long sendAll(String command) {
        return running.stream()
                .filter(ClientProcess::isAlive)
                .mapToLong(process -> send(process, command))
                .sum();
    }

    /** Kills a process with SIGKILL. */
    public void kill(ClientProcess process) {
        end(process, WorkloadProgram.CLIENTS);
    }

    private void end(ClientProcess process, long openSessions) {
        running.remove(process);
        process.kill9();
        recorder.note(RunKeys.EXIT, process.name(), "", openSessions);
    }

    /** Returns the number of acknowledged calls. */
    public long acknowledged() {
        return status(all, ACKNOWLEDGED).sum();
    }

    /** Returns the start of the oldest call that has not ended, by {@link System#nanoTime()}. */
    public long oldestOpen() {
        return status(running, OLDEST_OPEN).min().orElse(System.nanoTime());
    }

    /** Returns whether the cluster has acknowledged a call that began after that instant. */
    public boolean isServedSince(long nanos) {
        return status(running, NEWEST_ACKNOWLEDGED).anyMatch(start -> start > nanos);
    }

    /** Waits until the cluster acknowledges a call that begins from now on. */
    public void awaitService() {
        long now = System.nanoTime();
        awaitWorkers(() -> isServedSince(now), "a healthy majority has acknowledged no call");
    }

    /**
     * Waits until the calls that run now have ended, and each client has a new acknowledged call. Otherwise the next
     * fault could end a call that hangs, or repair a client that the cluster no longer serves.
     */
    public void awaitOpenCalls() {
        long now = System.nanoTime();
        awaitWorkers(() -> oldestOpen() > now, "calls have not ended");
        awaitWorkers(() -> areAllServedSince(now), UNSERVED);
    }

    /** Waits until the cluster acknowledges a call of each client that begins from now on. */
    public void awaitAllServed() {
        long now = System.nanoTime();
        awaitWorkers(() -> areAllServedSince(now), UNSERVED);
    }

    /** Waits until the cluster has acknowledged a call of each client that began after that instant. */
    public void awaitAllServed(long sinceNanos, Duration patience) {
        Await.until(patience, () -> areAllServedSince(sinceNanos), UNSERVED);
    }

    private boolean areAllServedSince(long nanos) {
        return status(running, ALL_SERVED).allMatch(start -> start > nanos);
    }

    private void awaitStopped(ClientProcess process) {
        awaitWorkers(
                () -> process.last("stopped").isPresent(), "the workers of " + process.name() + " have not stopped");
    }

    /** Waits for the bound of liveness, counted from now or from the last advance of a slow action. */
    private void awaitWorkers(BooleanSupplier condition, String otherwise) {
        long began = System.nanoTime();
        Await.until(
                MOST_PATIENCE,
                () -> {
                    long advanced = running.stream()
                            .flatMap(process -> process.last("advances").stream())
                            .mapToLong(ClientProcess.Event::nanos)
                            .reduce(began, Math::max);
                    boolean isOverdue = System.nanoTime() - advanced > PATIENCE.toNanos();
                    boolean holds = condition.getAsBoolean();
                    if (isOverdue && !holds) {
                        throw new ClusterFaultException("after " + PATIENCE.toMillis() + " ms: " + otherwise);
                    }
                    return holds;
                },
                otherwise);
    }

    /** Stops the workers, lets one client read the final state, and ends the processes. */
    public void finish() {
        if (processes == 0) {
            return;
        }
        sendAll("stop");
        running.forEach(this::awaitStopped);
        send(running.get(0), "audit");
        if (running.get(0).await("audited ", PATIENCE).number(1) == 0) {
            throw new ClusterFaultException("a call of the audit failed although the cluster is healthy");
        }
        sendAll("close");
        running.forEach(process -> end(process, 0));
    }

    private static LongStream status(List<ClientProcess> processes, int word) {
        return processes.stream()
                .flatMap(process -> process.last("status ").stream())
                .mapToLong(line -> line.number(word));
    }

    @Override
    public void close() {
        running.forEach(ClientProcess::close);
    }
}
