// SPDX-License-Identifier: Apache-2.0
package io.holdfast.compatibility;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.holdfast.client.HoldfastClient;
import io.holdfast.client.HoldfastClientBuilder;
import io.holdfast.client.lock.LockHandle;
import io.holdfast.client.queue.QueueOptions;
import io.holdfast.server.config.ClusterConfig;
import io.holdfast.server.node.LocalNodes;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;

/**
 * Runs each command and calls each route against real nodes, for the facts that only their answers show. A new command,
 * route or metric fails the build until it has a line here.
 */
final class Scenario {
    private final Map<String, Object> variables = new HashMap<>();
    private final CommandRuns commands = new CommandRuns(this::expand);
    private final HttpCalls http = new HttpCalls(this::expand);
    private final Metrics metrics = new Metrics();
    private final Facts audit = new Facts();
    private final Path folder;
    private String page = "";
    private Facts dump = new Facts();

    private Scenario(Path folder) {
        this.folder = folder;
    }

    static Scenario run(Path folder) throws Exception {
        Scenario scenario = new Scenario(folder);
        Properties properties = (Properties) System.getProperties().clone();
        InputStream in = System.in;
        try (LocalNodes nodes = new LocalNodes()) {
            System.setProperty("holdfast.config", folder.resolve("one.yaml").toString());
            System.setProperty("java.class.path", ""); // `up` would archive the classes of the jars
            System.setIn(new ByteArrayInputStream("a password of root\n".getBytes(UTF_8)));
            scenario.run(nodes);
        } finally {
            System.setIn(in);
            System.setProperties(properties);
        }
        return scenario;
    }

    Facts commandOutput() {
        return commands.facts();
    }

    Facts routes() throws ReflectiveOperationException {
        return http.facts();
    }

    Facts metrics() {
        return metrics.facts(page);
    }

    Facts dumpFormat() {
        return dump;
    }

    Facts auditLog() {
        return audit;
    }

    private String expand(String text) {
        String expanded = text;
        for (Map.Entry<String, Object> variable : variables.entrySet()) {
            expanded = expanded.replace(
                    "{" + variable.getKey() + "}", variable.getValue().toString());
        }
        return expanded;
    }

    private void run(LocalNodes nodes) throws Exception {
        NodeFiles files = new NodeFiles(folder);
        ClusterConfig one = files.configure("one", 1, "data");
        ClusterConfig two = files.configure("two", 2, "data");
        files.configure("restored", 1, "restored");
        variables.put("folder", folder);
        variables.put("http", one.members().get(0).http());
        commands.run("tls init -c {folder}/two.yaml");
        nodes.start(one.forNode("n1"));
        commands.await("status"); // `up` would start a node again whose first answer is late
        commands.run("up");
        objects();
        try (HoldfastClient client = connect(metrics.observe(HoldfastClient.builder()), one)) {
            locks(client);
        }
        sessions(one);
        maintenance();
        dump = DumpFormat.describe(commands);
        access();
        nodes.start(two.forNode("n2"));
        members();
        nodes.close();
        for (Path file :
                Sources.files(one.members().get(0).data().resolve("audit").toString())) {
            JsonFields.describe("audit log", Sources.text(file), audit);
        }
        withoutNodes();
    }

    private static HoldfastClient connect(HoldfastClientBuilder client, ClusterConfig config) {
        return client.addresses(config.members().get(0).client().toString())
                .ttl(Duration.ofMinutes(5))
                .connect();
    }

    private void objects() throws IOException {
        commands.run("set counter 1");
        commands.run("get counter");
        commands.run("set settings color red");
        commands.run("get settings");
        commands.run("get settings color");
        commands.run("delete settings color");
        commands.run("get missing", 1);
        commands.run("get --no-such-flag", 2);
        commands.run("watch ready --timeout 0s", 75);
        commands.run("set ready true");
        commands.run("watch ready");
        commands.run("watch ready --changes --timeout 0s", 75);
        commands.run("queue put jobs item");
        commands.run("queue size jobs");
        commands.run("queue peek jobs");
        commands.run("inspect jobs");
        commands.run("queue get jobs");
        commands.run("queue peek jobs", 75);
        variables.put(
                "ticket",
                commands.run("queue put jobs item --delay 1h").path("ticket").asText());
        commands.run("queue cancel jobs {ticket}");
        commands.run("queue cancel jobs 0", 1);
        commands.run("set routes a/1 x --sorted");
        commands.run("get routes --prefix a/");
        commands.run("register services web here -- {folder}/no-such-program", 127);
        commands.run("ls");
        commands.run("lock door -- {folder}/no-such-program", 127);
        commands.run("lock doors --lock-key a --lease 1m -- {folder}/no-such-program", 127);
        commands.run("inspect doors --lock-key a");
        commands.run("release doors --lock-key a --force");
        commands.run("lock catalog --read -- {folder}/no-such-program", 127);
        commands.run("elect chair -- {folder}/no-such-program", 127);
        commands.run("throttle gateway --rate 1 --per 1h");
        commands.run("throttle gateway --timeout 0s", 75);
        commands.run("throttle gateway --set --rate 2");
        commands.run("ttl settings 1h");
        commands.run("ttl settings");
        commands.run("dump settings");
        Files.writeString(folder.resolve("dump"), "{\"object\":\"loaded\",\"parameters\":{\"list\":{}}}");
        commands.run("load {folder}/dump");
        commands.run("ttl settings --remove");
        commands.run("txn if counter eq 1 then set settings size 2 then put jobs item then get counter");
        commands.run("txn if settings size absent then add counter 1 else get settings size", 4);
    }

    private void console(HoldfastClient client) throws Exception {
        variables.put("dict", client.dict("colors").id());
        variables.put("queue", client.queue("jobs").id());
        variables.put("table", client.locks("doors").id());
        for (String path : List.of(
                "problems",
                "browse?prefix=&kind=dict&sort=name&folders=yes",
                "rights?id={dict}",
                "queue?id={queue}",
                "lock-keys?id={table}",
                "watches",
                "series?after=999999999999999",
                "access",
                "usage")) {
            http.call("GET /api/v1/" + path);
        }
        var entry = new ObjectMapper()
                .readTree(http.call("GET /api/v1/contents?id={dict}"))
                .at("/entries/0");
        variables.put("at", entry.path("at").asText());
        variables.put("seen", entry.path("seen").asText());
        http.call("POST /api/v1/set-entry?id={dict}&key=1&value=2");
        http.call("POST /api/v1/remove-entry?id={dict}&at={at}&seen={seen}");
        http.call("POST /api/v1/purge?id={queue}");
        variables.put(
                "failing",
                client.queue("mail", Object.class, QueueOptions.DEFAULT.maxDeliveries(1, client.queue("jobs")))
                        .id());
        http.call("POST /api/v1/redrive?id={failing}");
        commands.run("queue redrive mail");
    }

    private void locks(HoldfastClient client) throws Exception {
        LockHandle held = client.lock("door").acquire();
        variables.put("lock", held.lock().id());
        variables.put("token", held.token());
        commands.run("lock door --timeout 0s -- {folder}/no-such-program", 75);
        commands.run("inspect door");
        variables.put("revision", client.dict("colors").baseline().revision());
        client.dict("colors").put("sky", "blue");
        commands.run("watch colors --prefix sky --count 1 --after {revision}");
        String all = http.call("GET /api/v1/objects");
        assertThat(all).contains("counter");
        assertThat(http.call("GET /api/v1/objects?prefix=door")).doesNotContain("counter");
        assertThat(http.call("GET /api/v1/objects?after=counter")).doesNotContain("counter");
        http.call("GET /api/v1/object?id={lock}");
        http.call("GET /api/v1/deadlocks");
        console(client);
        http.call("POST /api/v1/force-release?id={lock}&fencing-token={token}");
        commands.run("release door --force");
    }

    private void sessions(ClusterConfig config) throws Exception {
        try (HoldfastClient client = connect(HoldfastClient.builder(), config)) {
            client.lock("gate").acquire();
            variables.put("session", client.sessionId());
            commands.run("sessions list");
            http.call("GET /api/v1/sessions?after=0");
            http.call("GET /api/v1/sessions?after=text", 400);
            http.call("GET /api/v1/session?id={session}");
            commands.run("sessions end {session}");
        }
        try (HoldfastClient client = connect(HoldfastClient.builder(), config)) {
            variables.put("session", client.sessionId());
            http.call("POST /api/v1/end-session?id={session}");
        }
    }

    private void maintenance() throws Exception {
        commands.run("gc");
        commands.run("quota set jobs --bytes 1MiB --objects 100");
        commands.run("quota set door");
        commands.run("quota remove door");
        commands.run("usage");
        commands.run("usage jobs");
        commands.run("snapshot n1");
        commands.run("backup {folder}/backup");
        commands.run("leader transfer n1");
        http.call("POST /api/v1/snapshot");
        http.call("POST /api/v1/transfer-leadership?node=n1");
        http.call("GET /api/v1/counters");
        http.call("GET /api/v1/missing", 404);
        http.call("GET /api/v1/snapshot", 405);
        http.call("GET /health/live");
        http.call("GET /health/ready");
        http.call("GET /");
    }

    private void access() throws IOException {
        commands.run("role add workers");
        commands.run("grant add workers read,write --prefix jobs");
        commands.run("user add root");
        commands.run("user add worker --role workers");
        commands.run("user change worker --certificate CN=worker");
        JsonNode token = commands.run("token add root");
        variables.put("token-id", token.path("id").asText());
        Files.writeString(folder.resolve("token"), token.path("token").asText());
        commands.run("role list");
        commands.run("grant list");
        commands.run("user list");
        commands.run("token list");
        commands.run("auth recover");
        commands.run("auth enable");
        commands.run("auth disable --token-file {folder}/token");
        commands.run("auth status");
        commands.run("token revoke {token-id}");
        commands.run("grant remove workers write --prefix jobs");
        commands.run("user remove worker");
        commands.run("role remove workers");
    }

    /** Shows the fields and metrics that need a second member. */
    private void members() throws Exception {
        commands.run("member add n2 -c {folder}/two.yaml");
        commands.run("up -c {folder}/two.yaml");
        commands.run("member replace n2 -c {folder}/two.yaml");
        commands.run("member list");
        commands.run("status");
        commands.run("hash");
        http.call("GET /api/v1/cluster");
        page = http.call("GET /metrics");
        commands.run("member remove n2");
    }

    private void withoutNodes() throws IOException {
        commands.run("status -c {folder}/restored.yaml", 1);
        commands.run("down");
        commands.run("backup verify {folder}/backup");
        commands.run("restore {folder}/backup -c {folder}/restored.yaml");
        commands.run("recover --node n1 --force-new-cluster");
        commands.run("completion");
        commands.run("config check");
    }
}
