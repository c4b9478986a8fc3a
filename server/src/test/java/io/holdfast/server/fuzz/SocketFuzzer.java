// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.fuzz;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.primitives.Bytes;
import io.holdfast.server.config.Endpoint;
import io.holdfast.server.fixture.SecureNode;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.util.List;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.protocol.RaftPeerId;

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

    /**
     * Sends frames of each type to a Raft port without TLS. They name another receiver: Raft trusts its peers, so a
     * well-formed request for this node could change its log.
     */
    int sendRaft() throws IOException {
        ByteArrayOutputStream frames = new ByteArrayOutputStream();
        DataOutputStream out = new DataOutputStream(frames);
        for (int i = 0; i < 10; i++) {
            RaftRpcRequestProto header = RaftRpcRequestProto.newBuilder()
                    .setRequestorId(RaftPeerId.valueOf("n2~1").toByteString())
                    .setReplyId(RaftPeerId.valueOf("n1~1").toByteString())
                    .build();
            long term = mutations.random().nextLong();
            List<byte[]> bodies = List.of(
                    AppendEntriesRequestProto.newBuilder()
                            .setServerRequest(header)
                            .setLeaderTerm(term)
                            .addEntries(LogEntryProto.newBuilder().setTerm(term))
                            .build()
                            .toByteArray(),
                    InstallSnapshotRequestProto.newBuilder()
                            .setServerRequest(header)
                            .setLeaderTerm(term)
                            .build()
                            .toByteArray(),
                    RequestVoteRequestProto.newBuilder()
                            .setServerRequest(header)
                            .setCandidateTerm(term)
                            .build()
                            .toByteArray(),
                    StartLeaderElectionRequestProto.newBuilder()
                            .setServerRequest(header)
                            .build()
                            .toByteArray(),
                    header.toByteArray());
            byte[] body = mutations.damage(mutations.pick(bodies));
            byte[] head = ByteBuffer.allocate(9)
                    .putInt(0x48465231)
                    .put((byte) mutations.random().nextInt(7))
                    .putInt(body.length)
                    .array();
            out.write(i == 9 ? mutations.damage(head) : head); // the node reads no frame after a damaged head
            out.write(body);
        }
        send(node.member.raft(), frames.toByteArray());
        return 10;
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
