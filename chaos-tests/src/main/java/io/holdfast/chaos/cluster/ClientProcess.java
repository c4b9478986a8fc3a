// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.cluster;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A client in its own process, which can be killed. It runs a {@link ClientProgram}; each line that the program prints
 * is an event.
 */
public final class ClientProcess implements AutoCloseable {
    /**
     * One line that the client printed.
     *
     * @param nanos the time when this JVM read it, by {@link System#nanoTime()}
     */
    public record Event(long nanos, String text) {
        /** Returns the number at the given word, counted from 0. */
        public long number(int word) {
            return Long.parseLong(text.split(" ", -1)[word]);
        }
    }

    private final String name;
    private final Process process;
    private final List<Event> events = new ArrayList<>();

    private ClientProcess(String name, Process process) {
        this.name = name;
        this.process = process;
    }

    /**
     * Starts a client of the cluster. It ends with the cluster at the latest.
     *
     * @param ttl the TTL of its session
     * @param task the task and its arguments, as {@link ClientProgram} describes
     */
    public static ClientProcess start(ProcessCluster cluster, String name, Duration ttl, String... task) {
        List<String> arguments = new ArrayList<>(List.of(Long.toString(ttl.toMillis())));
        arguments.addAll(List.of(task));
        return start(cluster, name, Program.of(ClientProgram.class, arguments));
    }

    /** Starts a client that runs another program. It ends with the cluster at the latest. */
    public static ClientProcess start(ProcessCluster cluster, String name, Program program) {
        ClientProcess client = start(cluster.addresses(), cluster.folder(), name, program);
        cluster.add(client);
        return client;
    }

    /** Starts a client of any cluster, whose standard error goes into the folder. The caller must close it. */
    public static ClientProcess start(String addresses, Path folder, String name, Program program) {
        return start(folder, name, program.command(addresses, folder, name));
    }

    /** Starts a client in any language, whose standard error goes into the folder. The caller must close it. */
    public static ClientProcess start(Path folder, String name, List<String> command) {
        ProcessBuilder builder = new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.appendTo(
                        folder.resolve(name + ".err").toFile()));
        builder.environment().put("CLASSPATH", System.getProperty("java.class.path"));
        ClusterClients.export(builder.environment());
        ClientProcess client = new ClientProcess(name, Children.start(builder));
        Thread reader = new Thread(client::read, "events-of-" + name);
        reader.setDaemon(true);
        reader.start();
        return client;
    }

    private void read() {
        try (BufferedReader lines = process.inputReader(StandardCharsets.UTF_8)) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                synchronized (events) {
                    events.add(new Event(System.nanoTime(), line));
                }
            }
        } catch (IOException e) {
            // The process was killed, so there are no further lines.
        }
    }

    public String name() {
        return name;
    }

    public long pid() {
        return process.pid();
    }

    /** Returns all events until now. */
    public List<Event> events() {
        synchronized (events) {
            return List.copyOf(events);
        }
    }

    /** Returns the number of events that begin with this text. */
    public long count(String beginning) {
        synchronized (events) {
            return events.stream()
                    .filter(event -> event.text().startsWith(beginning))
                    .count();
        }
    }

    /** Returns the unexpected failures of the client. It does nothing more after one. */
    public List<String> failures() {
        return events().stream()
                .map(Event::text)
                .filter(text -> text.startsWith("failed "))
                .map(text -> name + " has " + text)
                .toList();
    }

    /** Waits for an event that begins with this text, and returns the first one. It may have happened before. */
    public Event await(String beginning, Duration patience) {
        return awaitAfter(0, beginning, patience);
    }

    /** Does the same as {@link #await}, but ignores the first events. */
    public Event awaitAfter(int aside, String beginning, Duration patience) {
        return Await.answer(
                patience,
                () -> {
                    // Check the process before the events, so that its last events are not missed.
                    boolean ended = !process.isAlive();
                    Optional<Event> event = events().stream()
                            .skip(aside)
                            .filter(candidate -> candidate.text().startsWith(beginning))
                            .findFirst();
                    if (event.isEmpty() && ended) {
                        throw new ClusterFaultException("client " + name + " ended before it printed '" + beginning
                                + "'; it printed " + lastLines());
                    }
                    return event;
                },
                () -> "client " + name + " has not printed '" + beginning + "'; it printed " + lastLines());
    }

    /** Sends a line to the client, and waits for an event that begins with the same word. */
    public Event ask(String question, Duration patience) {
        int aside = events().size();
        try {
            process.getOutputStream().write((question + "\n").getBytes(StandardCharsets.UTF_8));
            process.getOutputStream().flush();
        } catch (IOException e) {
            throw new UncheckedIOException("client " + name + " is gone", e);
        }
        return awaitAfter(aside, question + " ", patience);
    }

    /** Returns whether its process runs. */
    public boolean isAlive() {
        return process.isAlive();
    }

    /** Returns the last line with this beginning that the process has printed. */
    public Optional<Event> last(String beginning) {
        synchronized (events) {
            for (int i = events.size() - 1; i >= 0; i--) {
                if (events.get(i).text().startsWith(beginning)) {
                    return Optional.of(events.get(i));
                }
            }
        }
        return Optional.empty();
    }

    /** Suspends the process, with SIGSTOP. */
    public void stop() {
        Children.signal(process, "STOP");
    }

    /** Continues the process, with SIGCONT. */
    public void cont() {
        Children.signal(process, "CONT");
    }

    private String lastLines() {
        List<Event> all = events();
        return all.subList(Math.max(0, all.size() - 5), all.size()).stream()
                .map(Event::text)
                .toList()
                .toString();
    }

    /** Kills the process with SIGKILL. */
    public void kill9() {
        Children.kill9(process);
    }

    /** Kills the process with SIGKILL if it still runs. */
    @Override
    public void close() {
        Children.kill9(process);
    }
}
