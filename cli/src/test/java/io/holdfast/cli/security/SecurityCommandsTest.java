// SPDX-License-Identifier: Apache-2.0
package io.holdfast.cli.security;

import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.cli.HoldfastCommand;
import io.holdfast.protocol.v1.AccessChange;
import io.holdfast.server.access.Credentials;
import io.holdfast.server.config.ConfigReader;
import io.holdfast.server.config.FreePorts;
import io.holdfast.server.node.Node;
import io.holdfast.server.node.Polling;
import io.holdfast.server.remote.AdminLogin;
import io.holdfast.server.remote.ClusterConnection;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Follows the steps of the documentation, from new certificates to a lost password of root. */
@Timeout(180)
@Tag("slow")
class SecurityCommandsTest {
    @TempDir
    private Path folder;

    /** Runs a command, and returns its exit code, a space and its output. */
    private String run(String line, String input) {
        StringWriter output = new StringWriter();
        InputStream before = System.in;
        String full = line.replace("ROOT", "--cert @/tls/client-root.pem --key @/tls/client-root.key")
                + " --config @/holdfast.yaml";
        try {
            System.setIn(new ByteArrayInputStream(input.getBytes(UTF_8)));
            int code = HoldfastCommand.commandLine(line.split(" ", 2)[0])
                    .setOut(new PrintWriter(output, true))
                    .setErr(new PrintWriter(line.startsWith("tls init --client") ? new StringWriter() : output, true))
                    .execute(Stream.of(full.split(" "))
                            .map(word -> word.replace("@", folder.toString()))
                            .toArray(String[]::new));
            return (code + " " + output).strip();
        } finally {
            System.setIn(before);
        }
    }

    /** Runs one command for each line, and requires that its result begins with a match of the pattern. */
    private void play(String lines) {
        lines.lines()
                .map(line -> line.split(" *\\| ", 2))
                .forEach(step -> assertThat(
                                run(step[0], "\uFEFFa new password\r\n").replaceAll("\\s+", " "))
                        .as(step[0])
                        .matches(step[1] + ".*"));
    }

    private Path configure() throws IOException {
        return Files.writeString(
                folder.resolve("holdfast.yaml"), """
                cluster: secure
                nodes:
                  n1: {client: %s, raft: %s, http: %s, data: n1}
                disk: {low: 2MiB, critical: 1MiB}
                """.formatted(FreePorts.next(), FreePorts.next(), FreePorts.next()));
    }

    @Test
    void cluster_isSecuredAndAdministered() throws Exception {
        Path config = configure();
        Files.writeString(config, run("tls init --client ann", "").substring(2), StandardOpenOption.APPEND);
        assertThat(Files.getPosixFilePermissions(folder.resolve("tls/ca.key")))
                .isEqualTo(PosixFilePermissions.fromString("rw-------"));
        try (Node node = Node.start(ConfigReader.read(config, "n1"), (reason, cause) -> {})) {
            assertThat(Polling.within(
                            Duration.ofMinutes(2), () -> node.notReady().isEmpty()))
                    .isTrue();
            play("""
                    tls init                                  | 2 .* is not empty
                    auth enable                               | 1 .* needs the user 'root'
                    user add root --certificate CN=root       | 0 user root added
                    auth enable                               | 0
                    status                                    | 1 .* refuses the credentials
                    get x                                     | 1 .* needs authentication
                    auth status ROOT                          | 0 authentication is enabled
                    role add jobs ROOT                        | 0
                    grant add jobs read ROOT                  | 2 .* either --name or --prefix
                    grant add jobs read,write,create --prefix jobs/ ROOT | 0
                    user add ann --role jobs --password ROOT  | 0
                    user list ROOT                            | 0 .* ann jobs set - root \\(all rights\\) - CN=root
                    user list -o json ROOT                    | 0 .*"name":"ann","password_hash":"set"
                    role list ROOT                            | 0 .* jobs 3 ann
                    grant list ROOT                           | 0 .* jobs write prefix jobs/
                    """);
            Files.writeString(
                    folder.resolve("token"),
                    "\uFEFF" + run("token add ann --ttl 1h ROOT", "").substring(2) + "\r\n",
                    UTF_16LE);
            play("""
                    set jobs/n 7 --token-file @/token         | 0
                    set other 7 --token-file @/token          | 1 .* 'ann' lacks the right
                    set other/n 7 ROOT                        | 0
                    quota set jobs/ --bytes lots ROOT         | 2 .* --bytes is 'lots'
                    quota set jobs/ --bytes 1KiB --objects 1 ROOT | 0 quota of 'jobs/' set
                    set jobs/m 7 --token-file @/token         | 1 .* 'jobs/' has a quota of 1 objects and uses 1
                    usage --token-file @/token                | 0 PREFIX [A-Z ]* jobs/ 262 B 1.0 KiB 1 1$
                    usage jobs/n -o json --token-file @/token | 0 .."prefix":"jobs/n","bytes":"262","objects":"1"
                    usage job --token-file @/token            | 1 .* lacks the right 'read'
                    usage ROOT                                | 0 .* .all. 525 B - 2 - jobs/ .* other/ 263 B
                    quota remove jobs/ --token-file @/token   | 1 .* lacks the right 'admin'
                    quota remove jobs/ ROOT                   | 0
                    quota remove jobs/ ROOT                   | 1 .* has no quota
                    user list --token-file @/token            | 1 .* lacks the right 'admin'
                    grant remove jobs read,write --prefix jobs/ ROOT | 0
                    get jobs/n --token-file @/token           | 1 .* lacks the right 'read'
                    """);
            String id = run("token list ROOT", "").lines().toList().get(1).split(" ", -1)[0];
            play("token revoke " + id + " ROOT | 0\nstatus --token-file @/token | 1 .* was revoked");

            play("auth recover | 0 root has the new password");
            assertThat(folder.resolve("n1/recovery-token")).doesNotExist();
            AdminLogin root =
                    AdminLogin.of(ConfigReader.read(config)).with(Credentials.basic("root", "a new password"));
            try (ClusterConnection cluster = ClusterConnection.to(ConfigReader.read(config), root)) {
                cluster.changeAccess(AccessChange.newBuilder().setRemoveUser("ann"), Duration.ofSeconds(30));
            }
            play("role remove jobs ROOT | 0\nauth disable ROOT | 0\nget jobs/n | 0 7");
        }
    }
}
