// SPDX-License-Identifier: Apache-2.0
package io.holdfast.examples.counter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.h2.jdbcx.JdbcConnectionPool;
import org.h2.tools.Server;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.jdbc.core.JdbcTemplate;

/** Runs three processes of {@link Counter}, each with a member, and kills and restarts them in turn. */
@Tag("nightly")
class CounterIT {
    private static final List<String> NAMES = List.of("n1", "n2", "n3");
    private static final Duration PATIENCE = Duration.ofMinutes(3);

    private final Map<String, Process> instances = new HashMap<>();
    private final List<String> arguments = new ArrayList<>();
    private Server server;
    private JdbcTemplate database;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path folder;

    @BeforeEach
    void configure() throws SQLException, IOException {
        System.setProperty("h2.bindAddress", "127.0.0.1");
        database = new JdbcTemplate(JdbcConnectionPool.create("jdbc:h2:mem:counter", "", ""));
        database.execute("create table counter(visits bigint) as select 0");
        database.execute("create table history(visits bigint, token bigint, pid bigint)");
        server = Server.createTcpServer("-tcpPort", "0").start();
        arguments.add("--database=jdbc:h2:tcp://127.0.0.1:" + server.getPort() + "/mem:counter");
        arguments.add("--logging.level.io.holdfast.examples=info");
        List<ServerSocket> reserved = new ArrayList<>();
        for (String name : NAMES) {
            for (String port : List.of("client", "raft", "http")) {
                ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                reserved.add(socket);
                arguments.add("--holdfast.node.peers." + name + "." + port + "=127.0.0.1:" + socket.getLocalPort());
            }
        }
        for (ServerSocket socket : reserved) {
            socket.close();
        }
    }

    @AfterEach
    void stop() {
        instances.keySet().forEach(this::kill);
        server.stop();
    }

    @Test
    void instancesThatAreKilledInTurn_loseNoUpdate() throws IOException {
        for (String name : NAMES) {
            start(name); // each must finish its start before the next one exists
        }
        awaitUpdatesOfEach();
        for (String name : NAMES) {
            kill(name);
            awaitUpdatesOfEach(name);
            start(name);
            awaitUpdatesOfEach();
        }
        NAMES.forEach(this::kill);

        List<Integer> history = database.queryForList("select visits from history order by token", Integer.class);
        assertThat(history)
                .isEqualTo(IntStream.rangeClosed(1, history.size()).boxed().toList());
        assertThat(number("select visits - (select count(*) from history) from counter"))
                .isZero();
        System.out.println(history.size() + " updates, none lost");
    }

    private void start(String name) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx512m",
                "-XX:TieredStopAtLevel=1",
                "-Djava.io.tmpdir=" + folder,
                "-cp",
                System.getProperty("java.class.path"),
                Counter.class.getName(),
                "--holdfast.node.name=" + name,
                "--holdfast.node.directory=" + folder.resolve(name)));
        command.addAll(arguments);
        Path log = Files.createTempFile(folder, name + "-", ".log");
        Process process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        instances.put(name, process);
        await().atMost(PATIENCE)
                .until(() -> !process.isAlive() || Files.readString(log).contains("Started Counter"));
        assertThat(process.isAlive()).as(Files.readString(log)).isTrue();
    }

    private void kill(String name) {
        instances.get(name).destroyForcibly().onExit().join();
    }

    private void awaitUpdatesOfEach(String... except) {
        long token = number("select coalesce(max(token), 0) from history");
        instances.forEach((name, process) -> await("updates of " + name + "; logs are in " + folder)
                .atMost(PATIENCE)
                .until(() -> List.of(except).contains(name)
                        || number("select count(*) from history where token > ? and pid = ?", token, process.pid())
                                >= 5));
    }

    private long number(String query, Object... values) {
        return database.queryForObject(query, Long.class, values);
    }
}
