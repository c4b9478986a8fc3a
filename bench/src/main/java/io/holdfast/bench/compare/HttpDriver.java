// SPDX-License-Identifier: Apache-2.0
package io.holdfast.bench.compare;

import io.holdfast.bench.driver.Driver;
import io.holdfast.bench.driver.DriverMain;
import io.holdfast.bench.driver.Operation;
import java.io.BufferedReader;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Client for the HTTP API of Holdfast and for the JSON gateway of etcd. Each caller has its own entry and connection,
 * and the connections lead to all nodes in turn, as those of a balancer do. The JDK's HTTP client would take much of
 * the processors that the nodes share with it, so this one uses sockets.
 */
public final class HttpDriver implements Driver {

    private static final String VALUE = "v".repeat(Operation.VALUE_BYTES);

    private final boolean isEtcd;
    private final List<String> nodes;
    private final AtomicInteger connections = new AtomicInteger();

    private HttpDriver(boolean isEtcd, String addresses) {
        this.isEtcd = isEtcd;
        this.nodes = List.of(addresses.split(","));
    }

    /** Takes {@code holdfast} or {@code etcd}, and the HTTP addresses with commas between them. */
    public static void main(String[] args) {
        DriverMain.serve(() -> new HttpDriver(args[0].equals("etcd"), args[1]));
    }

    @Override
    public Call open(Operation operation, String name) throws Exception {
        Connection node = new Connection(nodes.get(connections.getAndIncrement() % nodes.size()));
        String key = isEtcd ? "'key':'" + base64(name) + "'" : "'name':'" + name + "','key':'key'";
        String value = isEtcd ? base64(VALUE) : VALUE;
        String entry = key + ",'value':'" + value + "'";
        String put = isEtcd ? "/v3/kv/put" : "/v1/dict/put";
        node.post(put, isEtcd ? entry : entry + ",'create':{}", "revision").run();
        return switch (operation) {
            case PUT -> node.post(put, entry, "revision");
            case READ -> node.post(isEtcd ? "/v3/kv/range" : "/v1/dict/get", key, value);
            default -> throw new UnsupportedOperationException(operation.toString());
        };
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.US_ASCII));
    }

    /** Persistent connection, which ends with the process. */
    private static final class Connection {

        private static final String LENGTH = "content-length:";

        private final String address;
        private final OutputStream out;
        private final BufferedReader in;

        Connection(String address) throws IOException {
            URI uri = URI.create("http://" + address);
            Socket socket = new Socket(uri.getHost(), uri.getPort());
            socket.setTcpNoDelay(true);
            this.address = address;
            this.out = socket.getOutputStream();
            this.in = new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.ISO_8859_1));
        }

        /** Returns a call that fails unless its answer is a success with the expected text. */
        Call post(String path, String members, String expected) {
            String body = "{" + members.replace('\'', '"') + "}";
            byte[] request = String.join(
                            "\r\n",
                            "POST " + path + " HTTP/1.1",
                            "Host: " + address,
                            "Content-Type: application/json",
                            "Content-Length: " + body.length(),
                            "",
                            body)
                    .getBytes(StandardCharsets.US_ASCII);
            return () -> {
                out.write(request);
                String status = readLine();
                String answer = readBody();
                if (!status.startsWith("HTTP/1.1 200") || !answer.contains(expected)) {
                    throw new IOException(path + " returned " + status + " " + answer);
                }
            };
        }

        private String readBody() throws IOException {
            char[] body = {};
            for (String header = readLine(); !header.isEmpty(); header = readLine()) {
                if (header.regionMatches(true, 0, LENGTH, 0, LENGTH.length())) {
                    body = new char
                            [Integer.parseInt(header.substring(LENGTH.length()).strip())];
                }
            }
            for (int filled = 0; filled < body.length; ) {
                int count = in.read(body, filled, body.length - filled);
                if (count < 0) {
                    throw new EOFException(address + " has cut an answer");
                }
                filled += count;
            }
            return new String(body);
        }

        private String readLine() throws IOException {
            String line = in.readLine();
            if (line == null) {
                throw new EOFException(address + " has closed the connection");
            }
            return line;
        }
    }
}
