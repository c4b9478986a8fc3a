// SPDX-License-Identifier: Apache-2.0
package io.holdfast.cli;

import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.client.HoldfastClient;
import io.holdfast.server.json.ValueReader;
import io.holdfast.testing.HoldfastExtension;
import io.holdfast.testing.HoldfastTestCluster;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the standard streams of commands against a real node. */
@Timeout(120)
class InputAndOutputTest {
    @RegisterExtension
    static final HoldfastExtension holdfast = HoldfastExtension.of(
            HoldfastTestCluster.builder().nodes(1).ttl(Duration.ofMinutes(1)).grace(Duration.ofSeconds(20)));

    private final HoldfastClient client = holdfast.connect();

    private record Result(int code, String out, String errors) {}

    private static Result run(String line) {
        return run(line, "");
    }

    private static Result run(String line, String input) {
        return run(line + " -e " + holdfast.cluster().connectString(), input.getBytes(UTF_8));
    }

    private static Result run(String line, byte[] input) {
        StringWriter out = new StringWriter();
        StringWriter errors = new StringWriter();
        InputStream before = System.in;
        System.setIn(new ByteArrayInputStream(input));
        try {
            int code = HoldfastCommand.commandLine(line.split(" ", 2)[0])
                    .setOut(new PrintWriter(out))
                    .setErr(new PrintWriter(errors))
                    .execute(line.split(" "));
            return new Result(code, out.toString(), errors.toString());
        } finally {
            System.setIn(before);
        }
    }

    @Test
    void dash_isStandardInput() {
        assertThat(run("queue put mail -", "hello").errors()).contains("read 5 bytes from standard input");
        run("set piped a -", "\uFEFFtwo\r\nlines\n\r\n");
        run("txn then set piped b - then set piped c - --json", "[1]\n");
        run("set piped empty - --from-file");
        run("set count -", "  17\n");

        assertThat(run("set piped dash -").errors()).contains("the value is the text '-'");
        assertThat(client.queue("mail").peek()).isEqualTo("hello");
        assertThat(client.dict("piped").copy())
                .isEqualTo(Map.of("a", "two\r\nlines\n", "b", List.of(1L), "c", List.of(1L), "empty", "", "dash", "-"));
        assertThat(run("get count").out()).isEqualTo("17\n");
    }

    @Test
    void file_mayBeLargerThanAnArgument(@TempDir Path folder) throws IOException {
        String text = "é".repeat(400_000);
        run("set files a --from-file " + Files.writeString(folder.resolve("a"), "\uFEFF" + text, UTF_16LE));

        assertThat(client.dict("files").get("a")).isEqualTo(text);
    }

    @Test
    void refusedValue_createsNothing() {
        assertThat(run("set none a -", "x".repeat(9 << 20)))
                .isEqualTo(new Result(2, "", "holdfast: standard input is larger than the limit of 8388608 bytes\n"));
        assertThat(run("set none a missing --from-file").errors()).contains("missing cannot be read");
        assertThat(run("set none a 1e400 --json").code()).isEqualTo(1);
        assertThat(run("ls none")).isEqualTo(new Result(0, "", ""));
    }

    @ParameterizedTest
    @CsvSource({
        "queue, queue get % --timeout 0s",
        "event, watch % --timeout 0s",
        "dict, set % a b",
        "lock, lock % true",
        "election, elect % --lock-delay 2s true"
    })
    void newObject_isReportedOnce(String kind, String command) {
        String line = command.replace("%", "new/" + kind);

        assertThat(run(line).errors()).startsWith("holdfast: created the " + kind + " 'new/" + kind + "'\n");
        assertThat(run(line).errors()).doesNotContain("created");
    }

    @Test
    void backup_passesThroughAPipe() {
        ByteArrayOutputStream pipe = new ByteArrayOutputStream();
        PrintStream before = System.out;
        System.setOut(new PrintStream(pipe, true, UTF_8) {
            private final Thread command = Thread.currentThread();

            @Override
            public void write(byte[] bytes, int offset, int length) {
                if (Thread.currentThread().equals(command)) { // the node logs to the same stream
                    super.write(bytes, offset, length);
                }
            }
        });
        try {
            assertThat(run("backup -")).extracting(Result::code, Result::out).containsExactly(0, "");
        } finally {
            System.setOut(before);
        }

        assertThat(run("backup verify -", pipe.toByteArray()).out()).startsWith("the backup is complete");
        assertThat(run("backup verify -", Arrays.copyOf(pipe.toByteArray(), pipe.size() - 1))
                        .errors())
                .contains("standard input is damaged");
    }

    @Test
    void names_forgeNoLine_andControlNoTerminal() {
        String name = "odd/é\u001b[31m\nforged";
        try (HoldfastClient odd = HoldfastClient.builder()
                .addresses(holdfast.cluster().connectString())
                .clientName(name)
                .hostName(name)
                .connect()) {
            assertThat(odd.lock(name).tryLock()).isTrue();

            for (String command : List.of(
                    "ls odd/", "inspect " + name, "sessions list", "usage " + name, "release --force " + name)) {
                assertThat(run(command).out())
                        .as(command)
                        .contains("odd/é\\u001B[31m\\nforged")
                        .doesNotContain("\u001b", "\nforged");
            }
            assertThat(run("get " + name).errors()).hasLineCount(1).doesNotContain("\u001b");
        }
    }

    @Test
    void stream_printsTheSameAsACopy() {
        List<String> keys =
                IntStream.range(0, 2_500).mapToObj(number -> "k" + number).toList();
        client.sortedDict("many/dict").putAll(keys.stream().collect(Collectors.toMap(key -> key, key -> key)));
        client.list("many/list").addAll(keys);

        assertThat(ValueReader.parse(run("get many/list --stream").out())).isEqualTo(keys);
        assertThat(ValueReader.parse(run("get many/dict --stream").out()))
                .isEqualTo(client.sortedDict("many/dict").copy());
        assertThat(run("get many/dict --prefix k2499 --stream").out()).isEqualTo("{\"k2499\":\"k2499\"}\n");
    }

    @Test
    void configuration_mayBePiped_butNotBesideAValue() {
        byte[] yaml = ("cluster: piped\nnodes: {n1: {client: '"
                        + holdfast.cluster().connectString() + "', raft: 127.0.0.1:2, http: 127.0.0.1:3, data: d}}")
                .getBytes(UTF_8);

        assertThat(run("config check --config -", yaml).out())
                .contains(Path.of("d").toAbsolutePath().toString());
        assertThat(run("set configured a b --config -", yaml).code()).isZero();
        assertThat(run("set configured a - --config -", yaml).errors()).contains("name a file for one of the two");
        assertThat(client.dict("configured").get("a")).isEqualTo("b");
        assertThat(run("up --config -", yaml).errors()).contains("cannot read '--config -'");
    }

    @Test
    void ls_alignsLongKinds() {
        client.set("aligned/a");
        client.readWriteLock("aligned/b");

        assertThat(run("ls aligned/").out().lines().map(String::length)).containsExactly(37, 37);
    }

    @Test
    void newName_takesAText() {
        assertThat(run("set greeting hello")).isEqualTo(new Result(0, "", "holdfast: created the value 'greeting'\n"));

        assertThat(run("get greeting")).isEqualTo(new Result(0, "hello\n", ""));
    }
}
