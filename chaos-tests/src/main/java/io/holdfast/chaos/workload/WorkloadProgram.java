// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.workload;

import io.holdfast.chaos.cluster.Await;
import io.holdfast.chaos.cluster.ClusterClients;
import io.holdfast.chaos.cluster.Program;
import io.holdfast.chaos.history.HistoryFile;
import io.holdfast.chaos.history.Recorder;
import io.holdfast.chaos.history.RunKeys;
import io.holdfast.chaos.http.HttpCaller;
import io.holdfast.chaos.http.LossyProxy;
import io.holdfast.chaos.part.Parts;
import io.holdfast.client.ConnectionState;
import io.holdfast.client.HoldfastClient;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;

/**
 * Client process of a run. Each of its clients has one worker for each workload. It halts when its input closes.
 * If its addresses are URLs, its clients are HTTP callers.
 *
 * <pre>
 * input       effect                                              output
 *             every 100 ms                                        status ACKNOWLEDGED OLDEST_OPEN NEWEST ALL_SERVED
 *             after the loss of a session                         lost
 *             when a slow action of mixed completes a part        advances
 * hold        workers keep their next grants for a while          hold WORKERS_THAT_HOLD
 * grants      counts the grants of all workers so far             grants NUMBER
 * take        a client waits at the process's abandoned queue     take 0
 * resume      they continue                                       resume 0
 * interrupt   interrupts workers that wait for a grant            interrupt WORKERS
 * dump        writes all stacks to standard error                 dump THREADS
 * stop        workers end after their steps                       stop 0; later: stopped
 * audit       one client reads the final state                    audit 0; later: audited COMPLETE
 * close       closes the clients                                  close 0
 * </pre>
 *
 * <p>NEWEST is the latest start of an acknowledged call. Each client has such a call that began at ALL_SERVED or later.
 */
public final class WorkloadProgram {

    /** Number of clients, and so of sessions, in one process. */
    public static final int CLIENTS = 2;

    /** TTL of the sessions: the default of the client. */
    public static final Duration TTL = Duration.ofSeconds(10);

    private static final long GRACE_MILLIS = 2_000;
    private static final long UNIQUE_PER_PROCESS = 100_000_000;

    private final String addresses;
    private final String name;
    private final HistoryFile history;
    private final String prefix;
    private final Random seeds;
    private final List<String> workloads;
    private final int thinkMillis;
    private final AtomicLong unique;
    private final List<HoldfastClient> clients = new CopyOnWriteArrayList<>();
    private final List<HttpCaller> callers = new CopyOnWriteArrayList<>();
    private final List<Worker> workers = new CopyOnWriteArrayList<>();
    private final AtomicInteger holders = new AtomicInteger();
    private final AtomicLong grants = new AtomicLong();
    private volatile CompletableFuture<Boolean> resumed = CompletableFuture.completedFuture(true);
    private volatile boolean stopping;

    WorkloadProgram(String[] args) throws IOException {
        addresses = args[0];
        name = args[1];
        history = new HistoryFile(Path.of(args[2]), name);
        prefix = args[3];
        unique = new AtomicLong(Long.parseLong(args[4]) * UNIQUE_PER_PROCESS);
        seeds = new Random(Long.parseLong(args[5]) + unique.get());
        workloads = List.of(args[6].split(","));
        thinkMillis = Integer.parseInt(args[7]);
    }

    /**
     * Returns the program of one process.
     *
     * @param prefix the beginning of the names of all objects
     * @param number a positive number that no other process of the run has
     */
    public static Program of(
            Path history, String prefix, int number, long seed, List<String> workloads, int thinkMillis) {
        return Program.of(
                WorkloadProgram.class,
                List.of(
                        history.toString(),
                        prefix,
                        Integer.toString(number),
                        Long.toString(seed),
                        String.join(",", workloads),
                        Integer.toString(thinkMillis)));
    }

    public static void main(String[] args) throws IOException {
        WorkloadProgram program = new WorkloadProgram(args);
        Thread.setDefaultUncaughtExceptionHandler(
                (thread, failure) -> new Recorder(program.history, program.name, () -> 0)
                        .note(RunKeys.ERROR, thread.getName(), failure.toString()));
        new Thread(program::work, "workers").start();
        new Thread(program::report, "status").start();
        try (BufferedReader in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8))) {
            in.lines().forEach(command -> System.out.println(command + " " + program.execute(command)));
        } finally {
            Runtime.getRuntime().halt(0);
        }
    }

    private void work() {
        for (int i = 0; i < CLIENTS; i++) {
            if (addresses.startsWith("http://")) {
                addCaller(name + "." + i);
            } else {
                addClient(name + "." + i);
            }
        }
        workers.stream()
                .map(worker -> CompletableFuture.runAsync(
                        worker::run, task -> new Thread(task, worker.recorder().worker()).start()))
                .toList()
                .forEach(CompletableFuture::join);
        System.out.println("stopped");
    }

    private void addClient(String clientName) {
        HoldfastClient client = connect(clientName);
        clients.add(client);
        Recorder recorder = new Recorder(history, clientName, client::sessionId);
        AtomicLong session = new AtomicLong(client.sessionId());
        client.addListener((now, before) -> {
            if (now == ConnectionState.LOST) {
                recorder.note(
                        RunKeys.SESSION, "lost", before.name(), session.getAndSet(0), TTL.toMillis(), GRACE_MILLIS);
                System.out.println("lost");
            } else if (now == ConnectionState.CONNECTED) {
                session.compareAndSet(0, client.sessionId());
            }
        });
        for (Workload workload : Parts.all(Workload.class)) {
            if (workloads.contains(workload.name())) {
                workers.add(new Worker(
                        this,
                        client,
                        workload,
                        new Recorder(history, clientName + "." + workload.name(), client::sessionId),
                        seeds.nextLong()));
            }
        }
    }

    private void addCaller(String callerName) {
        HttpCaller caller = new HttpCaller(
                new LossyProxy(addresses, seeds.nextLong()), new Recorder(history, callerName, () -> 0), TTL);
        callers.add(caller);
        new Thread(() -> caller.keepSessions(() -> System.out.println("lost")), callerName).start();
        for (String workload : HttpSteps.among(workloads)) {
            // A key is reentrant, so two tasks of one session must not have the same owner.
            for (String task : workload.equals("lock-table") ? List.of("-a", "-b") : List.of("")) {
                Recorder recorder = new Recorder(history, callerName + "." + workload + task, caller::sessionId);
                workers.add(new Worker(this, null, new HttpSteps(workload, caller), recorder, seeds.nextLong()));
            }
        }
    }

    HoldfastClient connect(String clientName) {
        return ClusterClients.builder(addresses)
                .clientName(clientName)
                .hostName("chaos")
                .ttl(TTL)
                .connect();
    }

    private void report() {
        while (true) {
            long allServed = LongStream.concat(
                            clients.stream().mapToLong(client -> history.newestAcknowledged(client.sessionId())),
                            callers.stream().mapToLong(HttpCaller::servedSince))
                    .min()
                    .orElse(Long.MIN_VALUE);
            System.out.println("status " + history.acknowledged() + " " + history.oldestOpen() + " "
                    + history.newestAcknowledged() + " " + allServed);
            Await.pause(100);
        }
    }

    private long execute(String command) {
        switch (command) {
            case "hold" -> {
                resumed = new CompletableFuture<>();
                Await.pause(1_000);
                Await.within(Duration.ofSeconds(3), () -> holders.get() > 0 || grants.get() == 0);
                return holders.get();
            }
            case "grants" -> {
                return grants.get();
            }
            case "take" -> {
                if (!callers.isEmpty()) {
                    AbandonedQueue.beginReceive(callers.get(0).session(), prefix, name);
                    return 0;
                }
                return new AbandonedQueue(clients.get(0), prefix, name, new Recorder(history, name, () -> 0))
                        .beginTake();
            }
            case "interrupt" -> {
                return workers.stream().filter(Worker::interrupt).count();
            }
            case "dump" -> {
                return dump();
            }
            case "resume" -> resumed.complete(true);
            case "stop" -> stopping = true;
            case "audit" -> new Thread(this::audit, "audit").start();
            case "close" -> {
                clients.forEach(HoldfastClient::close);
                callers.forEach(HttpCaller::close);
            }
            default -> throw new IllegalArgumentException("no such command: " + command);
        }
        return 0;
    }

    private void audit() {
        boolean isComplete = workers.stream().limit(workloads.size()).allMatch(Worker::audit);
        System.out.println("audited " + (isComplete ? 1 : 0));
    }

    private static long dump() {
        Map<Thread, StackTraceElement[]> stacks = Thread.getAllStackTraces();
        stacks.forEach((thread, stack) -> {
            System.err.println("\n\"" + thread.getName() + "\" " + thread.getState());
            Arrays.stream(stack).forEach(frame -> System.err.println("\tat " + frame));
        });
        return stacks.size();
    }

    void holdIfRequested() {
        grants.incrementAndGet();
        holders.incrementAndGet();
        resumed.join();
        holders.decrementAndGet();
    }

    /** Returns a positive number that no other call returns in any process of the run. */
    long unique() {
        return unique.incrementAndGet();
    }

    /** Returns the maximum pause between two steps. */
    int thinkMillis() {
        return thinkMillis;
    }

    boolean isStopping() {
        return stopping;
    }

    String addresses() {
        return addresses;
    }

    String prefix() {
        return prefix;
    }
}
