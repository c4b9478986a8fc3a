// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.config;

import static java.nio.charset.StandardCharsets.UTF_16LE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EnvironmentTest {
    private static final Map<String, String> VARIABLES = Map.of("HOME", "/home/a", "DATA", "/volume", "EMPTY", "");

    @TempDir
    Path folder;

    private ConfigReader.Checked read(String data, Map<String, String> environment) throws IOException {
        String yaml =
                "\uFEFFcluster: c # ${UNSET}\r\nnodes:\r\n  n1: {client: localhost.:1, raft: h:2, http: h:3, data: "
                        + data + "}\r\n";
        return ConfigReader.check(
                Files.writeString(folder.resolve("c.yaml"), yaml, UTF_16LE), environment, Optional.empty());
    }

    private Path data(String text, Map<String, String> environment) throws IOException {
        return read(text, environment).config().members().get(0).data();
    }

    @ParameterizedTest
    @CsvSource({
        "~/state, /home/a/state",
        "${DATA}/n1, /volume/n1",
        "state/$node, state/n1",
        "${EMPTY:-~/x}, /home/a/x",
        "$${DATA}, ${DATA}"
    })
    void path_isExpanded_unlessAnEarlierReleaseHasCreatedIt(String text, String expanded) throws IOException {
        assertThat(data(text, VARIABLES)).isEqualTo(folder.resolve(expanded));
        assertThat(read(text, VARIABLES).config().warnings()).isEmpty();

        Path literal = Files.createDirectories(folder.resolve(text));

        assertThat(data(text, Map.of())).isEqualTo(literal);
        assertThat(read(text, VARIABLES).config().warnings())
                .singleElement()
                .asString()
                .contains("nodes.n1.data", "is not expanded");
    }

    @ParameterizedTest
    @CsvSource({
        "${UNSET}/a, UNSET is not set",
        "${EMPTY}/a, EMPTY is not set",
        "$DATA/a, is not expanded",
        "~b/a, is not expanded",
        "${DATA:?}, malformed"
    })
    void ambiguousPath_isRefused(String text, String cause) {
        assertThatThrownBy(() -> read(text, VARIABLES)).hasMessageContainingAll("c.yaml:3: nodes.n1.data: ", cause);
    }

    @Test
    void anyValueOfAVariable_staysText() throws IOException {
        Random random = new Random(1);
        List<String> parts = List.of("a", "${A}", "$1", "\\", "}", ", b: ", "#", "'", "\"", "\n", "~");
        for (int round = 0; round < 100; round++) {
            String value = random.ints(random.nextInt(1, 6), 0, parts.size())
                    .mapToObj(parts::get)
                    .collect(Collectors.joining());
            assertThat(data("x${A}${B:-[,]}${A:-no}", Map.of("A", value)))
                    .isEqualTo(folder.resolve("x" + value + "[,]" + value));
        }
    }

    @Test
    void eachKey_hasAVariable() throws IOException {
        Map<String, String> settings = read("d", Map.of()).settings();

        assertThat(settings).containsEntry("nodes.n1.client", "localhost:1").containsEntry("disk.low", "512MiB");
        for (Map.Entry<String, String> setting : settings.entrySet()) {
            String name =
                    "HOLDFAST_CONF_" + setting.getKey().toUpperCase(Locale.ROOT).replaceAll("\\W", "_");
            assertThat(read("d", Map.of(name, setting.getValue())).settings()).isEqualTo(settings);
            assertThatThrownBy(() -> read("d", Map.of(name, "${")))
                    .hasMessageStartingWith(name + ": " + setting.getKey());
        }
    }

    @Test
    void variables_addGroups() throws IOException {
        ClusterConfig config = read(
                        "d",
                        Map.of(
                                "HOLDFAST_CONF_NODES_N1_HTTP_LISTEN",
                                ":80",
                                "HOLDFAST_CONF_NODES_N1_HTTP_ADVERTISE",
                                "h:81",
                                "HOLDFAST_CONF_LOGGING_LEVELS",
                                "{io.holdfast: debug}",
                                "HOLDFAST_PORT",
                                "tcp://10.0.0.1:4501"))
                .config();

        assertThat(config.members().get(0).http()).isEqualTo(new Endpoint("0.0.0.0", 80));
        assertThat(config.logging().levels()).isEqualTo(Map.of("io.holdfast", "debug"));
    }

    @Test
    void misspeltVariable_isRefused() {
        assertThatThrownBy(() -> read("d", Map.of("HOLDFAST_CONF_SESSIONS_TLL", "5s")))
                .hasMessageStartingWith("HOLDFAST_CONF_SESSIONS_TLL: this variable names no key");
    }
}
