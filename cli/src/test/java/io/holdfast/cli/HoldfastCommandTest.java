// SPDX-License-Identifier: Apache-2.0
package io.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.cli.common.ExitCode;
import io.holdfast.server.config.FreePorts;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

class HoldfastCommandTest {
    @TempDir
    Path folder;

    private final StringWriter errors = new StringWriter();

    private static Stream<CommandLine> all(CommandLine command) {
        return Stream.concat(
                Stream.of(command), command.getSubcommands().values().stream().flatMap(HoldfastCommandTest::all));
    }

    @Test
    void everyCommand_hasHelpWithoutTerminalCodes() {
        assertThat(all(HoldfastCommand.commandLine()))
                .allSatisfy(command -> assertThat(command.getUsageMessage())
                        .contains("--help")
                        .doesNotContain(Character.toString(27)));
    }

    @Test
    void parserForOneCommand_hasTheSameHelp_andNoOtherCommand() {
        HoldfastCommand.commandLine().getSubcommands().forEach((word, command) -> {
            var built = HoldfastCommand.commandLine(word).getSubcommands();
            assertThat(built.get(word).getUsageMessage()).isEqualTo(command.getUsageMessage());
            assertThat(built.containsKey("up")).as(word).isEqualTo(word.equals("up") || word.equals("completion"));
        });
        assertThat(HoldfastCommand.commandLine("stats").getSubcommands()).containsKeys("up", "status");
    }

    @Test
    void logOfACommand_hasOnlyWarnings_withoutTerminalCodes() {
        var log = new CommandLog().getLoggerFactory().getLogger("part");
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        PrintStream before = System.err;
        System.setErr(new PrintStream(printed, true, StandardCharsets.UTF_8));
        try {
            log.info("hidden");
            log.warn("lost name={}", "a\033", new IllegalStateException("the cause"));
        } finally {
            System.setErr(before);
        }
        assertThat(printed.toString(StandardCharsets.UTF_8))
                .contains("WARN part: lost name=a", "the cause")
                .doesNotContain("hidden", "\033");
    }

    @Test
    void everyCommandWithAResult_canPrintJson() {
        assertThat(all(HoldfastCommand.commandLine())
                        .filter(command -> command.getSubcommands().isEmpty())
                        .filter(command -> command.getCommandSpec().findOption("--output") == null))
                .extracting(CommandLine::getCommandName)
                .containsExactly("node");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            bogus        | '''bogus'' is not a command; the commands are up, down'
            status --foo | '''--foo'' is not an option of ''holdfast status'''
            status n1    | '''holdfast status'' takes no further argument; remove ''n1'''
            ls -e n1     | '''n1'' has no port; write host:port'
            node         | Missing required option: '--node=NAME'
            snapshot     | Missing required parameter: 'NODE'
            inspect      | Missing required parameter: 'NAME'
            member       | name a command: list, add, remove, replace
            leader       | name a command: transfer
            up --timeout=soon | Invalid value for option '--timeout': 'soon' is not a duration
            prepare --training=5m1ms | --training is longer than 5m
            """)
    void badUsage_isOneLineAndAHint_andEndsWith2(String command, String message) {
        assertThat(execute(command.split(" "))).isEqualTo(ExitCode.UNUSABLE);
        assertThat(errors.toString()).startsWith("holdfast: " + message).contains("--help'.");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "node -n n1",
                "up",
                "down",
                "config check",
                "up --timeout 30s",
                "token add a --ttl 30d",
                "status",
                "member list",
                "leader transfer",
                "hash",
                "ls",
                "objects jobs/",
                "get x"
            })
    @Tag("slow")
    void badConfiguration_isOneLine_andEndsWith2(String command) throws IOException {
        Path file = Files.writeString(folder.resolve("bad.yaml"), "cluster: x\n");

        assertThat(execute((command + " --config " + file).split(" "))).isEqualTo(ExitCode.UNUSABLE);
        assertThat(errors.toString()).isEqualTo("holdfast: " + file + ": the key 'nodes' is missing\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"node -n n1", "up"})
    @Tag("slow")
    void portInUse_isOneLine_andEndsWith2(String command) throws IOException {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Path file = config(taken.getLocalPort());

            assertThat(execute((command + " --config " + file).split(" "))).isEqualTo(ExitCode.UNUSABLE);
            assertThat(errors.toString())
                    .isEqualTo("holdfast: nodes.n1.client: 127.0.0.1:" + taken.getLocalPort()
                            + " is in use; another program uses it, or this node already runs\n");
            assertThat(folder.resolve("n1")).doesNotExist();
        }
    }

    @Test
    void objects_isAnAliasOfLs() {
        CommandLine.ParseResult parsed = HoldfastCommand.commandLine().parseArgs("objects", "-c", "a.yaml", "jobs/");

        assertThat(parsed.subcommand().commandSpec().name()).isEqualTo("ls");
        assertThat(parsed.subcommand().matchedPositionalValue(0, "")).isEqualTo("jobs/");
    }

    @Test
    void status_whenNothingRuns_endsWith1() throws IOException {
        assertThat(execute("status", "--config", config(FreePorts.next().port()).toString()))
                .isEqualTo(ExitCode.FAILED);
        assertThat(errors.toString()).contains("Start the cluster with 'holdfast up'");
    }

    @Test
    void unknownNode_isReported_withTheKnownNodes() throws IOException {
        Path file = config(FreePorts.next().port());

        assertThat(execute("member", "add", "n7", "--config", file.toString())).isEqualTo(ExitCode.UNUSABLE);
        assertThat(errors.toString())
                .isEqualTo("holdfast: " + file + ": nodes: there is no node 'n7'; the nodes are n1\n");
    }

    @Test
    void down_neverSignalsAProcessThatIsNotItsNode() throws IOException {
        Path file = config(FreePorts.next().port());
        // The process id of a node that has ended and that this process has now.
        Files.writeString(folder.resolve("n1.pid"), ProcessHandle.current().pid() + "\n");

        assertThat(execute("down", "--config", file.toString())).isZero();
    }

    @Test
    void help_describesACommand_andNeverRunsIt() {
        assertThat(HoldfastCommand.withHelpOption("help", "queue", "put", "--", "a"))
                .containsExactly("queue", "put", "--help");
    }

    @ParameterizedTest
    @CsvSource({"90, 90", "1m30s, 90", "1ms, 1"})
    void timeoutOfUp_hasAUnitOrIsSeconds(String text, int seconds) {
        assertThat(HoldfastCommand.commandLine()
                        .parseArgs("up", "--timeout", text)
                        .subcommand()
                        .matchedOptionValue("--timeout", 0))
                .isEqualTo(seconds);
    }

    @Test
    void configCheck_printsTheSettings_andReadsTheFilesOfANode() throws IOException {
        Path file = Files.writeString(
                config(1), "tls: {http: {certificate: $node.pem, key: k}}", StandardOpenOption.APPEND);
        StringWriter out = new StringWriter();

        assertThat(HoldfastCommand.commandLine()
                        .setOut(new PrintWriter(out))
                        .execute("config", "check", "-c", file.toString()))
                .isZero();
        assertThat(out.toString()).containsPattern("sessions.ttl +10s");
        assertThat(execute("config", "check", "-c", file.toString(), "-n", "n1"))
                .isEqualTo(ExitCode.UNUSABLE);
        assertThat(errors.toString()).contains("tls.http", "n1.pem cannot be read");
        assertThat(folder.resolve("n1")).doesNotExist();
    }

    private int execute(String... args) {
        CommandLine command = HoldfastCommand.commandLine().setErr(new PrintWriter(errors, true));
        return command.execute(args);
    }

    private Path config(int clientPort) throws IOException {
        return Files.writeString(folder.resolve("holdfast.yaml"), """
                cluster: test
                nodes:
                  n1: {client: 127.0.0.1:%d, raft: 127.0.0.1:%d, http: 127.0.0.1:%d, data: n1}
                """.formatted(
                        clientPort, FreePorts.next().port(), FreePorts.next().port()));
    }
}
