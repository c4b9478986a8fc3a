// SPDX-License-Identifier: Apache-2.0
package io.holdfast.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.holdfast.cli.HoldfastCommand;
import io.holdfast.client.HoldfastClient;
import io.holdfast.client.HoldfastClientBuilder;
import io.holdfast.client.errors.AuthenticationException;
import io.holdfast.client.errors.ClusterUnavailableException;
import io.holdfast.client.errors.HoldfastException;
import io.holdfast.client.errors.OtherClusterException;
import io.holdfast.client.errors.PermissionDeniedException;
import io.holdfast.client.watch.WatchPosition;
import io.holdfast.server.config.ConfigReader;
import io.holdfast.server.config.FreePorts;
import io.holdfast.server.node.LocalNodes;
import io.holdfast.server.node.NodeStartException;
import io.holdfast.shedlock.HoldfastLockProvider;
import io.holdfast.spring.integration.HoldfastLockRegistry;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.ConcurrentModificationException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.locks.Lock;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.SimpleLock;
import org.awaitility.Awaitility;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.dao.CannotAcquireLockException;

/** Exposes the lock registry, the lock provider and the long-lived commands together to each cause of a failure. */
@Timeout(180)
@Tag("long")
class LongLivedIT {
    private final LocalNodes nodes = new LocalNodes();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<HoldfastClient> clients = new ArrayList<>();
    private final InputStream standardInput = System.in;

    @TempDir
    private Path folder;

    private Path config;
    private String address;
    private String rootLogin = "";
    private HoldfastClient operator;

    /** Command that runs in this JVM. */
    private record Run(Future<Integer> code, StringWriter output) {
        void prints(String text) {
            eventually(() -> assertThat(output.toString()).contains(text));
        }

        String ends(int expected, String text) {
            eventually(() -> assertThat(code.isDone()).as("%s", output).isTrue());
            assertThat(code).as("%s", output).succeedsWithin(Duration.ZERO).isEqualTo(expected);
            assertThat(output.toString()).contains(text);
            return output.toString().strip();
        }
    }

    /** One of each. The operator can hold the objects "lock" and "election". */
    private final class Users {
        final HoldfastLockRegistry registry;
        final HoldfastLockProvider provider;
        final Run lock;
        final Run elect;
        final Run event;
        final Run register;
        final Run watch;
        final List<Run> holders;

        Users(String login, HoldfastClientBuilder builder) {
            HoldfastClient client = connect(builder.connectTimeout(Duration.ofMillis(300)));
            registry = new HoldfastLockRegistry(client, "registry");
            provider = new HoldfastLockProvider(client);
            String options = " --lazy --connect-timeout 300ms -e " + address + login;
            lock = run("lock lock" + options + " -- true");
            elect = run("elect election" + options + " -- true");
            event = run("watch event" + options);
            register = run("register services me here" + options + " -- sleep 180");
            watch = run("watch settings --positions" + options);
            holders =
                    List.of(run("lock held" + options + " -- sleep 180"), run("elect led" + options + " -- sleep 180"));
        }

        Users started() {
            watch.prints("watching after");
            eventually(() -> {
                assertThat(operator.lock("lock").hasQueuedThreads()).isTrue();
                assertThat(operator.election("election").inspect().candidates().total())
                        .isPositive();
                assertThat(operator.event("event").inspect().waiters().total()).isPositive();
                assertThat(ProcessHandle.current().children()).hasSize(3);
            });
            requireLocks();
            return this;
        }

        Optional<SimpleLock> lockJob() {
            return provider.lock(new LockConfiguration(Instant.now(), "job", Duration.ofSeconds(30), Duration.ZERO));
        }

        Lock hold() {
            Lock held = registry.obtain("key");
            assertThat(held.tryLock()).isTrue();
            return held;
        }

        void requireLocks() {
            eventually(() -> hold().unlock());
            eventually(() -> lockJob().orElseThrow().unlock());
        }

        void requireWaiting(String cause) {
            List.of(lock, elect, event).forEach(each -> each.prints("still waiting: " + cause));
        }

        void requireStoppedHolders() {
            holders.forEach(each -> each.ends(76, "while its command ran"));
        }

        void requireWork() {
            requireLocks();
            watch.prints("watching after");
            operator.event("event").set();
            operator.dict("settings").put("colour", "red");
            List.of(lock, elect, event).forEach(each -> each.ends(0, ""));
            watch.prints("value=\"red\"");
            eventually(() -> assertThat(operator.dict("services").get("me")).isEqualTo("here"));
            assertThat(register.code()).isNotDone();
        }

        void requireEnd(Class<?> exception, String cause) {
            requireStoppedHolders();
            List.of(lock, elect, event, register).forEach(each -> each.ends(1, cause));
            watch.ends(1, "");
            eventually(() -> assertThatThrownBy(this::lockJob).isInstanceOf(exception));
            assertThatThrownBy(registry.obtain("key")::lock).isInstanceOf(exception);
            assertThat(ProcessHandle.current().children()).isEmpty();
        }
    }

    @BeforeEach
    void configure() throws IOException {
        address = FreePorts.next().toString();
        config = Files.writeString(folder.resolve("holdfast.yaml"), """
                cluster: test
                sessions: {ttl: 5s, min-ttl: 5s, max-ttl: 5s, grace: 4s}
                disk: {low: 64MiB, critical: 16MiB}
                nodes:
                  n1: {client: "%s", raft: "%s", http: "%s", data: "%s"}
                """.formatted(
                        address, FreePorts.next(), FreePorts.next(), folder.resolve("data")));
    }

    @AfterEach
    void stop() {
        System.setIn(standardInput);
        threads.shutdownNow();
        clients.forEach(HoldfastClient::close);
        try (nodes) {
            eventually(() -> assertThat(threads.isTerminated()).isTrue());
        }
    }

    private static void eventually(ThrowingRunnable assertion) {
        Awaitility.await()
                .atMost(Duration.ofMinutes(1))
                .pollDelay(Duration.ZERO)
                .ignoreExceptionsInstanceOf(HoldfastException.class)
                .untilAsserted(assertion);
    }

    private Run run(String line) {
        StringWriter output = new StringWriter();
        PrintWriter writer = new PrintWriter(output, true);
        return new Run(
                threads.submit(() -> HoldfastCommand.commandLine()
                        .setOut(writer)
                        .setErr(writer)
                        .execute(line.split(" "))),
                output);
    }

    private String administer(String line) {
        return run(line + " --config " + config + rootLogin).ends(0, "");
    }

    private HoldfastClient connect(HoldfastClientBuilder builder) {
        HoldfastClient client = builder.addresses(address).connectLazily();
        clients.add(client);
        return client;
    }

    private void startNode() throws NodeStartException {
        nodes.start(ConfigReader.read(config).forNode("n1"));
        eventually(() -> assertThat(nodes.serving()).isNotEmpty());
    }

    private void occupy(HoldfastClientBuilder builder) throws InterruptedException {
        operator = connect(builder);
        assertThat(operator.lock("lock").tryLock()).isTrue();
        assertThat(operator.election("election").campaign("operator")).isNotNull();
    }

    private void vacate() {
        assertThat(operator.lock("lock").forceRelease()).isTrue();
        operator.election("election").depose();
    }

    private Users startUsers() throws Exception {
        startNode();
        occupy(HoldfastClient.builder());
        return new Users("", HoldfastClient.builder()).started();
    }

    /** Returns the id and the text of a token of the user "app". */
    private JsonNode startWithAuthentication() throws Exception {
        startNode();
        administer("user add root --certificate CN=root");
        administer("role add all");
        administer("grant add all read,write,create --prefix=");
        administer("user add app --role all");
        Path root = Files.writeString(folder.resolve("root"), administer("token add root"));
        administer("auth enable");
        rootLogin = " --token-file " + root;
        occupy(HoldfastClient.builder().tokenFile(root));
        return new ObjectMapper().readTree(administer("token add app -o json"));
    }

    @Test
    void startBeforeTheCluster_waitsForIt() throws Exception {
        Users users = new Users("", HoldfastClient.builder());
        users.requireWaiting("No session");
        assertThatThrownBy(users::lockJob).isInstanceOf(ClusterUnavailableException.class);
        run("lock a --lazy --timeout 100ms -e " + address + " -- true").ends(75, "No session");
        run("lock a --connect-timeout 100ms -e " + address + " -- true").ends(1, "No session");

        startNode();
        operator = connect(HoldfastClient.builder());

        users.requireWork();
    }

    @Test
    void outageLongerThanTheTtl_endsOnlyTheHolds() throws Exception {
        Users users = startUsers();
        Lock held = users.hold();

        nodes.stop("n1");
        users.requireWaiting("No session");
        users.requireStoppedHolders();
        assertThatThrownBy(held::unlock).isInstanceOf(ConcurrentModificationException.class);
        eventually(() -> assertThat(operator.sessionId()).isZero());
        startNode();

        users.requireWork();
    }

    @Test
    void lateToken_andWithdrawnRight_endOnlyTheHolds() throws Exception {
        JsonNode token = startWithAuthentication();
        Path file =
                Files.writeString(folder.resolve("token"), token.get("token").asText());
        Users users =
                new Users(" --token-file " + file, HoldfastClient.builder().tokenFile(file)).started();
        HoldfastClient reader = connect(HoldfastClient.builder().tokenFile(file));
        var stale = reader.dict("services").stale();
        assertThat(stale.get("none")).isNotNull();

        administer("token revoke " + token.get("id").asText());
        users.requireWaiting("The cluster refused the credentials");
        users.requireStoppedHolders();
        Files.writeString(file, administer("token add app"));
        users.requireLocks();
        assertThat(stale.get("none")).isNotNull();

        Lock held = users.hold();
        administer("grant remove all write --prefix=");
        assertThatThrownBy(users::lockJob).isInstanceOf(PermissionDeniedException.class);
        run("lock lock -e " + address + " --token-file " + file + " -- true").ends(1, "write");
        held.unlock();
        administer("grant add all write --prefix=");
        vacate();

        users.requireWork();
        administer("grant remove all read --prefix=");
        users.watch.ends(1, "read");
    }

    @Test
    void revokedFixedToken_endsAll() throws Exception {
        JsonNode token = startWithAuthentication();
        String text = token.get("token").asText();
        System.setIn(new InputForEachThread(text));
        Users users = new Users(" --token-file -", HoldfastClient.builder().token(text)).started();

        administer("token revoke " + token.get("id").asText());

        users.requireEnd(AuthenticationException.class, "refused the credentials");
    }

    @Test
    void deletion_endsTheUsersOfObjects_andAGapEndsAWatch() throws Exception {
        Users users = startUsers();
        Lock held = users.hold();
        SimpleLock job = users.lockJob().orElseThrow();
        operator.dict("settings").put("colour", "blue");
        run("watch settings --after 0 -e " + address).ends(1, "revision");

        operator.objects("").forEach(each -> operator.delete(each.name()));

        users.requireStoppedHolders();
        List.of(users.lock, users.elect, users.event, users.register).forEach(each -> each.ends(1, "deleted"));
        assertThatThrownBy(held::tryLock).isInstanceOf(CannotAcquireLockException.class);
        assertThatThrownBy(held::unlock).isInstanceOf(ConcurrentModificationException.class);
        assertThat(job.extend(Duration.ofHours(1), Duration.ZERO)).isEmpty();
        users.hold().unlock();
        assertThat(users.lockJob()).isPresent();
        operator.dict("settings").put("colour", "red");
        users.watch.prints("value=\"red\"");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void restoredOrNewCluster_endsAll_andRefusesAStoredPosition(boolean isRestored) throws Exception {
        Users users = startUsers();
        String position = users.watch.output().toString().replaceAll("(?s).*after position (\\S+).*", "$1");
        String resume = "watch settings --count 1 -o json --after-position " + position + " -e " + address;
        operator.dict("settings").put("colour", "red");
        run(resume).ends(0, "@" + WatchPosition.parse(position).clusterId());
        administer("backup " + folder.resolve("backup"));

        nodes.stop("n1");
        Files.move(folder.resolve("data"), folder.resolve("old"));
        if (isRestored) {
            administer("restore " + folder.resolve("backup"));
        }
        startNode();

        users.requireEnd(OtherClusterException.class, "belongs to the cluster");
        run(resume).ends(1, WatchPosition.parse(position).clusterId());
    }

    /** Standard input from which each command reads the same text. */
    @SuppressWarnings("InputStreamSlowMultibyteRead") // the text is short
    private static final class InputForEachThread extends InputStream {
        private final Map<Thread, InputStream> copies = new ConcurrentHashMap<>();
        private final byte[] bytes;

        InputForEachThread(String text) {
            this.bytes = text.getBytes(StandardCharsets.UTF_8);
        }

        @Override
        public int read() throws IOException {
            return copies.computeIfAbsent(Thread.currentThread(), any -> new ByteArrayInputStream(bytes))
                    .read();
        }
    }
}
