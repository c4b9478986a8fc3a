// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.fuzz;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.primitives.Bytes;
import io.holdfast.server.config.Endpoint;
import io.holdfast.server.fixture.SecureNode;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketException;
import java.util.List;

/** Sends damaged bytes to ports, with one connection for each input or for a few. Each method returns their number. */
record SocketFuzzer(SecureNode node, Mutations mutations) {
    private static final List<String> REQUESTS = List.of(
            "GET /health/ready",
            "GET /",
            "HEAD /console.js",
            "GET /api/v1/objects?prefix=%C3%A9&after=a",
            "GET /api/v1/object?id=7",
            "GET /api/v1/session?id=3",
            "POST /api/v1/force-release?id=7&fencing-token=1",
            "GET /api/v1/deadlocks",
            "PUT /../metrics");

    /** Sends requests to an HTTP port without TLS. */
    int sendHttp(String authorization) throws IOException {
        for (int i = 0; i < 100; i++) {
            String request = mutations.pick(REQUESTS) + " HTTP/1.1\r\nHost: localhost\r\nHoldfast-Confirm: yes\r\n"
                    + mutations.pick(List.of(
                            "",
                            "Content-Length: 99999999999\r\n",
                            "Transfer-Encoding: chunked\r\n",
                            "X: " + "y".repeat(9_000)));
            // The credentials stay intact, because each refusal of them takes 300 ms.
            int line = request.indexOf('\n') + 1;
            boolean isLineDamaged = mutations.random().nextBoolean();
            byte[] first = request.substring(0, line).getBytes(UTF_8);
            byte[] rest = request.substring(line).getBytes(UTF_8);
            send(
                    node.member.http(),
                    Bytes.concat(
                            isLineDamaged ? mutations.damage(first) : first,
                            ("Authorization: " + authorization + "\r\n").getBytes(UTF_8),
                            isLineDamaged ? rest : mutations.damage(rest),
                            "\r\n\r\n".getBytes(UTF_8)));
        }
        return 100;
    }

    /** Sends the damaged beginning of a TLS handshake to the client port. */
    int sendHandshakes(byte[] clientHello) throws IOException {
        for (int i = 0; i < 20; i++) {
            send(node.member.client(), mutations.damage(clientHello));
        }
        return 20;
    }

    /** Sends frames of each type to a Raft port without TLS. */
    int sendRaft(RaftFrames source) throws IOException {
        ByteArrayOutputStream frames = new ByteArrayOutputStream();
        for (int i = 0; i < 10; i++) {
            frames.write(source.next(i == 9)); // the node reads no frame after a damaged head
        }
        send(node.member.raft(), frames.toByteArray());
        return 10;
    }

    /** Requires that Ratis replies to an intact request. Otherwise the damaged ones would not reach it either. */
    void requireReply(RaftFrames source) throws IOException {
        try (Socket socket =
                new Socket(node.member.raft().host(), node.member.raft().port())) {
            socket.getOutputStream().write(source.intactVote());
            assertThat(socket.getInputStream().readNBytes(5)[4])
                    .as("type of the reply")
                    .isZero();
        }
    }

    /** Requires that the node closes the connection, and reports no internal error. */
    private static void send(Endpoint port, byte[] input) throws IOException {
        try (Socket socket = new Socket(port.host(), port.port())) {
            socket.setSoTimeout(60_000);
            socket.setSoLinger(true, 0); // leaves no local port in TIME_WAIT
            try {
                socket.getOutputStream().write(input);
                socket.shutdownOutput();
                assertThat(new String(socket.getInputStream().readAllBytes(), UTF_8))
                        .doesNotStartWith("HTTP/1.1 500");
            } catch (SocketException e) {
                // The node has closed the connection before it has read all input.
            }
        }
    }
}
