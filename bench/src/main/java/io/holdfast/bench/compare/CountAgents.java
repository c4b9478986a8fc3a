// SPDX-License-Identifier: Apache-2.0
package io.holdfast.bench.compare;

import io.holdfast.server.raft.FileTrees;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Connections to {@code count-agent.c} in the measured JVMs. Not thread-safe. */
final class CountAgents implements AutoCloseable {
    private final Path folder = Files.createTempDirectory("holdfast-cost-");
    private final Path library = folder.resolve("agent.so");
    private final Path socket = folder.resolve("socket");
    private final ServerSocketChannel listening = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
    private final Map<Long, SocketChannel> agents = new HashMap<>();

    /** Compiles the agent. The working folder must be the checkout. */
    CountAgents() throws IOException, InterruptedException {
        String headers = "-I" + System.getProperty("java.home") + "/include";
        String source = "bench/src/main/c/count-agent.c";
        ProcessBuilder compiler = new ProcessBuilder(
                "cc", "-O2", "-shared", "-fPIC", headers, headers + "/linux", source, "-o" + library);
        if (compiler.inheritIO().start().waitFor() != 0) {
            throw new IOException("cc cannot compile " + source + "; it needs the headers of a JDK");
        }
        listening.bind(UnixDomainSocketAddress.of(socket)).configureBlocking(false);
    }

    String jvmOption() {
        return "-agentpath:" + library + "=" + socket;
    }

    long allocatedBytes(long process) throws IOException {
        return Long.parseLong(request(process, 'a').get(0));
    }

    void beginMethods(long process) throws IOException {
        request(process, 'b');
    }

    /** Returns how often the process has entered each method since {@link #beginMethods}. */
    Map<String, Long> endMethods(long process) throws IOException {
        return request(process, 'e').stream()
                .map(line -> line.split(" ", 2))
                .collect(Collectors.toMap(words -> words[1], words -> Long.valueOf(words[0]), Long::sum));
    }

    private List<String> request(long process, char request) throws IOException {
        for (SocketChannel next = listening.accept(); next != null; next = listening.accept()) {
            agents.put(Long.valueOf(answer(next).get(0)), next);
        }
        SocketChannel agent = agents.get(process);
        if (agent == null) {
            throw new IOException("the agent of process " + process + " has not connected");
        }
        agent.write(ByteBuffer.wrap(new byte[] {(byte) request}));
        return answer(agent);
    }

    private static List<String> answer(SocketChannel agent) {
        return new BufferedReader(Channels.newReader(agent, StandardCharsets.UTF_8))
                .lines()
                .takeWhile(line -> !line.isEmpty())
                .toList();
    }

    @Override
    public void close() throws IOException {
        for (SocketChannel agent : agents.values()) {
            agent.close();
        }
        listening.close();
        FileTrees.delete(folder);
    }
}
