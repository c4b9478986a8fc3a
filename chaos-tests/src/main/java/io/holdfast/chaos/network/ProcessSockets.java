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

    private final Path process;
    private final Map<Socket, Boolean> answers = new ConcurrentHashMap<>();

    public ProcessSockets(long pid) {
        process = Path.of("/proc", Long.toString(pid));
    }

    /** Returns whether the process has opened the connection of an accepted socket. The first answer is final. */
    public boolean hasOpened(Socket accepted) {
        return answers.computeIfAbsent(accepted, this::lookUp);
    }

    private boolean lookUp(Socket accepted) {
        Set<String> peers = Stream.of("net/tcp", "net/tcp6")
                .map(process::resolve)
                .filter(Files::exists)
                .flatMap(ProcessSockets::rows)
                .filter(row -> row[LOCAL_ADDRESS].endsWith(":%04X".formatted(accepted.getPort()))
                        && row[REMOTE_ADDRESS].endsWith(":%04X".formatted(accepted.getLocalPort())))
                .map(row -> "socket:[" + row[INODE] + "]")
                .collect(Collectors.toSet());
        try (Stream<Path> descriptors = Files.list(process.resolve("fd"))) {
            return descriptors.map(ProcessSockets::target).anyMatch(peers::contains);
        } catch (IOException e) {
            return false; // the process has ended
        }
    }

    private static Stream<String[]> rows(Path table) {
        try {
            return Files.readAllLines(table).stream()
                    .skip(1)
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
