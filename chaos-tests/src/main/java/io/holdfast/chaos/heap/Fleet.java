// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.heap;

import io.holdfast.chaos.cluster.Await;
import io.holdfast.chaos.cluster.ClientProcess;
import io.holdfast.chaos.cluster.ClusterFaultException;
import io.holdfast.chaos.cluster.ProcessCluster;
import io.holdfast.chaos.cluster.Program;
import io.holdfast.chaos.heap.load.BystanderProgram;
import io.holdfast.chaos.heap.load.LoadProgram;
import io.holdfast.chaos.heap.load.Manner;
import io.holdfast.chaos.history.HistoryRecord;
import io.holdfast.chaos.history.RecordType;
import io.holdfast.chaos.history.Recorder;
import io.holdfast.chaos.history.RunKeys;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Runs the client processes of a run, and injects their faults by the seed. */
final class Fleet {
    /** Duration of a freeze: the TTL of the clients' sessions, 10 s, and time for a busy leader to expire them. */
    private static final long FREEZE_MILLIS = 13_000;

    private static final Duration PATIENCE = Duration.ofMinutes(3);
    /**
     * Maximum time until a hoarder owns its objects. It makes thousands of calls, and the nodes have a higher priority.
     */
    private static final Duration HOARDING_PATIENCE = Duration.ofMinutes(10);

    private static final int BYSTANDERS = 4;

    /** Time that no call of a bystander may take. */
    private static final long CALL_LIMIT_MILLIS = 1_000;

    private record Member(ClientProcess process, Manner manner, int clients) {}

    /** The number of calls of an operation that took effect, and of those that were refused. */
    record Count(long done, long refused) {
        Count plus(Count other) {
            return new Count(done + other.done, refused + other.refused);
        }
    }

    private final ProcessCluster cluster;
    private final Random random;
    private final Recorder recorder;
    private final List<Member> running = new ArrayList<>();
    private final List<ClientProcess> all = new ArrayList<>();
    private final ClientProcess bystanders;
    private int kills;
    private int freezes;
    private int hoardersKilled;

    /** Starts the bystanders, and waits until they hold their locks. */
    Fleet(ProcessCluster cluster, Random random, Recorder recorder) {
        this.cluster = cluster;
        this.random = random;
        this.recorder = recorder;
        this.bystanders = ClientProcess.start(
                cluster, "bystanders", Program.of(BystanderProgram.class, List.of(Integer.toString(BYSTANDERS))));
        bystanders.await("ready", PATIENCE);
    }

    /** Starts the other clients, and waits until they have their sessions. */
    void start(HeapLoad load) {
        for (HeapLoad.Group group : load.groups()) {
            if (load.isMixed() && group.manner().needsOneSession()) {
                awaitSessions(); // this group uses all processors, and the others would need minutes to start
            }
            start(group.manner(), group.clients());
        }
        awaitSessions();
    }

    private void awaitSessions() {
        all.forEach(this::awaitSessions);
    }

    private void awaitSessions(ClientProcess process) {
        Await.answer(LoadProgram.CONNECT_TIMEOUT, () -> ready(process), () -> process.name() + " has no sessions");
    }

    private void start(Manner manner, int clients) {
        String name = manner.name().toLowerCase(Locale.ROOT) + "-" + all.size();
        Program program = Program.of(
                        LoadProgram.class,
                        List.of(Long.toString(random.nextLong()), manner.name(), Integer.toString(clients)))
                .withHeap(manner == Manner.GREEDY ? "2g" : "512m");
        // A client at the lowest priority may lose its session, and work that takes minutes would never be finished.
        ClientProcess process =
                ClientProcess.start(cluster, name, manner.needsOneSession() ? program : program.yielding());
        all.add(process);
        running.add(new Member(process, manner, clients));
    }

    /** Injects a fault that the seed selects into a client process. It may first wait for that process. */
    void fault() {
        switch (random.nextInt(5)) {
            case 0, 1 -> kill(Manner.HOARDING);
            case 2 -> kill(Manner.STEADY);
            case 3 -> kill(Manner.GREEDY);
            default -> freeze(random.nextBoolean() ? Manner.HOARDING : Manner.STEADY);
        }
    }

    /** Kills a process, once a hoarder owns what it wants, and starts another one in its place. */
    void kill(Manner manner) {
        Member victim = any(manner);
        if (manner == Manner.HOARDING) {
            Await.answer(HOARDING_PATIENCE, () -> hoarded(victim), () -> "hoarders do not own what they want");
            hoardersKilled += victim.clients();
        }
        running.remove(victim);
        inject("kill-client", victim, ClientProcess::kill9);
        kills++;
        start(manner, victim.clients());
    }

    /** Stops a process for longer than its sessions live, and continues it. */
    void freeze(Manner manner) {
        Member victim = any(manner);
        awaitSessions(victim.process()); // it may have just replaced a killed one, and would have nothing to lose
        int before = victim.process().events().size();
        inject("pause-client", victim, process -> {
            process.stop();
            Await.pause(FREEZE_MILLIS);
            process.cont();
        });
        freezes++;
        Await.answer(PATIENCE, () -> lostSince(victim, before), () -> "a frozen client has not lost its session");
    }

    private void inject(String name, Member victim, Consumer<ClientProcess> fault) {
        HistoryRecord invocation = recorder.invoke(RunKeys.FAULT, name, List.of(0L));
        fault.accept(victim.process());
        recorder.complete(invocation, RecordType.OK, List.of(), victim.process().name());
    }

    private Optional<ClientProcess.Event> ready(ClientProcess process) {
        requireRunning(process);
        return process.last("ready");
    }

    private Optional<Boolean> hoarded(Member hoarders) {
        requireRunning(hoarders.process());
        return hoarders.process().count("owns ") >= hoarders.clients() ? Optional.of(true) : Optional.empty();
    }

    private Optional<Boolean> lostSince(Member frozen, int before) {
        requireRunning(frozen.process());
        return frozen.process().events().stream()
                        .skip(before)
                        .anyMatch(event -> event.text().startsWith("lost "))
                ? Optional.of(true)
                : Optional.empty();
    }

    /** Checks that all nodes and that process still run. Otherwise the process reports no further event. */
    private void requireRunning(ClientProcess process) {
        if (!cluster.endedByThemselves().isEmpty()) {
            throw new ClusterFaultException("a node has ended by itself");
        }
        requireAlive(process);
    }

    private static void requireAlive(ClientProcess process) {
        if (!process.isAlive()) {
            throw new ClusterFaultException("the client process " + process.name() + " ended by itself");
        }
    }

    private Member any(Manner manner) {
        List<Member> some =
                running.stream().filter(member -> member.manner() == manner).toList();
        Member member = some.get(random.nextInt(some.size()));
        requireAlive(member.process());
        return member;
    }

    int kills() {
        return kills;
    }

    int freezes() {
        return freezes;
    }

    int hoardersKilled() {
        return hoardersKilled;
    }

    /** Returns the counts of all processes, including those that were killed. */
    Map<String, Count> operations() {
        Map<String, Count> total = new TreeMap<>();
        all.forEach(process -> process.last("ops ").ifPresent(event -> {
            for (String word : event.text().substring("ops ".length()).split(" ", -1)) {
                String[] parts = word.split("[=/]", -1);
                if (parts.length == 3) {
                    total.merge(parts[0], new Count(Long.parseLong(parts[1]), Long.parseLong(parts[2])), Count::plus);
                }
            }
        }));
        return total;
    }

    /**
     * Returns the number of the bystanders' operations, and their median, 99th percentile and maximum in microseconds.
     */
    List<Long> bystanderTimes() {
        return bystanders
                .last("times ")
                .map(event -> List.of(event.number(1), event.number(2), event.number(3), event.number(4)))
                .orElse(List.of(0L, 0L, 0L, 0L));
    }

    /** Returns the faults that clients reported, and the clients that ended by themselves; empty if there are none. */
    List<String> violations() {
        Map<String, Integer> found = new LinkedHashMap<>();
        lines(bystanders)
                .filter(text -> text.startsWith("fault ") || text.endsWith(" SUSPENDED") || text.endsWith(" LOST"))
                .forEach(text -> found.merge("a bystander printed: " + text, 1, Integer::sum));
        all.stream()
                .flatMap(Fleet::lines)
                .filter(text -> text.startsWith("fault "))
                .forEach(text -> found.merge("a client printed: " + text, 1, Integer::sum));
        List<String> violations = new ArrayList<>();
        found.forEach((text, times) -> violations.add(times == 1 ? text : times + " times: " + text));
        slowCalls(lines(bystanders)).ifPresent(violations::add);
        running.stream()
                .filter(member -> !member.process().isAlive())
                .forEach(member ->
                        violations.add("the client process " + member.process().name() + " ended by itself"));
        return violations;
    }

    /** Returns the violation in the lines of a {@link BystanderProgram} if calls took too long. */
    static Optional<String> slowCalls(Stream<String> lines) {
        LongSummaryStatistics millis = lines.filter(text -> text.startsWith("slow "))
                .mapToLong(text -> Long.parseLong(text.substring(text.lastIndexOf(' ') + 1)))
                .filter(each -> each >= CALL_LIMIT_MILLIS)
                .summaryStatistics();
        return millis.getCount() == 0
                ? Optional.empty()
                : Optional.of(millis.getCount() + " calls of bystanders took " + CALL_LIMIT_MILLIS
                        + " ms or more, the longest " + millis.getMax() + " ms");
    }

    private static Stream<String> lines(ClientProcess process) {
        return process.events().stream().map(ClientProcess.Event::text);
    }

    /** Ends all clients. */
    void close() {
        bystanders.close();
        running.forEach(member -> member.process().close());
    }
}
