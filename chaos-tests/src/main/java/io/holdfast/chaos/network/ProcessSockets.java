// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.network;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Identifies the TCP connections of one local process, from the tables in {@code /proc}. All clients use the same
 * proxies, because a node advertises one address to them. Safe for any thread.
 */
public final class ProcessSockets {

    // Columns of /proc/net/tcp.
    private static final int LOCAL_ADDRESS = 1;
    private static final int REMOTE_ADDRESS = 2;
    private static final int INODE = 9;

    /** State of an open connection, between its neighbouring columns. */
    private static final String ESTABLISHED = " 01 ";

    private final Path process;
    private final Map<Socket, Boolean> answers = new ConcurrentHashMap<>();

    /** Number of readings of the tables that have begun. */
    private final AtomicLong readings = new AtomicLong();

    /** Local and remote port of each connection in the last reading, in hexadecimal. */
    private Set<String> connections = Set.of();

    public ProcessSockets(long pid) {
        process = Path.of("/proc", Long.toString(pid));
    }

    /** Returns whether the process has opened the connection of an accepted socket. The first answer is final. */
    public boolean hasOpened(Socket accepted) {
        Boolean known = answers.get(accepted);
        if (known != null) {
            return known;
        }
        // Outside the map, whose locks would also delay connections that are known.
        boolean isOwn = connectionsAfter(readings.get())
                .contains("%04X %04X".formatted(accepted.getPort(), accepted.getLocalPort()));
        return answers.computeIfAbsent(accepted, socket -> isOwn);
    }

    /**
     * Returns the result of a later reading than the given one. Threads that wait together share it, because the tables
     * have all sockets of the machine. Otherwise clients time out, and their new connections cause more readings.
     */
    private synchronized Set<String> connectionsAfter(long reading) {
        if (readings.compareAndSet(reading, reading + 1)) {
            connections = readConnections();
        }
        return connections;
    }

    private Set<String> readConnections() {
        Set<String> open;
        try (Stream<Path> descriptors = Files.list(process.resolve("fd"))) {
            open = descriptors.map(ProcessSockets::target).collect(Collectors.toSet());
        } catch (IOException e) {
            return Set.of(); // the process has ended
        }
        return Stream.of("net/tcp", "net/tcp6")
                .map(process::resolve)
                .filter(Files::exists)
                .flatMap(ProcessSockets::rows)
                .filter(row -> open.contains("socket:[" + row[INODE] + "]"))
                .map(row -> port(row[LOCAL_ADDRESS]) + " " + port(row[REMOTE_ADDRESS]))
                .collect(Collectors.toSet());
    }

    private static String port(String address) {
        return address.substring(address.indexOf(':') + 1);
    }

    private static Stream<String[]> rows(Path table) {
        try {
            return Files.readAllLines(table).stream()
                    .filter(line -> line.contains(ESTABLISHED))
                    .map(line -> line.strip().split(" +", -1));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + table, e);
        }
    }

    private static String target(Path descriptor) {
        try {
            return Files.readSymbolicLink(descriptor).toString();
        } catch (IOException e) {
            return ""; // the process has closed it
        }
    }
}
