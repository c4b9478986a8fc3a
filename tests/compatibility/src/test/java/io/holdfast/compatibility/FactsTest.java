// SPDX-License-Identifier: Apache-2.0
package io.holdfast.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/** Changes other than those of Java types: which of them are breaks, and how a report names them. */
class FactsTest {
    @ParameterizedTest
    @CsvSource(delimiterString = "=>", quoteCharacter = '"', textBlock = """
            a | is x       => b | is x                   => a: is gone
            a | is x       => a | is y                   => a: lost 'is x'; now 'is y'
            a | at least 9 => a | at least 8             => a: lost 'at least 9'; now 'at least 8'
            a | at most -1 => a | at most 0              => a: lost 'at most -1'; now 'at most 0'
            a | is x       => a | is x; a | requires y   => a: now requires y
            a | is x       => a | is x; a | has y        => ""
            a | is x       => a | is x; b | requires y   => ""
            a | at least 9 => a | at least 10            => ""
            a | at most 10 => a | at most 9              => ""
            a | is x; a | requires y => a | is x         => ""
            """)
    void claims_areComparedByTheirKind(String before, String after, String report) {
        assertThat(String.join("\n", facts(before).breaksIn(facts(after)))).isEqualTo(report);
    }

    @Test
    void command_withMoreAliasesFlagsAndOptionalParameters_isCompatible() {
        Facts before =
                command(get -> get.addOption(option("--all").required(true).build()));
        assertThat(before.breaksIn(command(get -> get.aliases("read")
                        .addOption(option("-a", "--all").build())
                        .addPositional(parameter("0..1")))))
                .isEmpty();
    }

    @Test
    void command_withoutAnAliasOrAFlag_isABreak() {
        Facts before = command(
                get -> get.aliases("read").addOption(option("-a", "--all").build()));
        assertThat(before.breaksIn(command(get -> get.addOption(option("--all").build()))))
                .contains("tool get -a: is gone", "tool read: is gone");
    }

    @Test
    void command_withOtherArityOrNewDemands_isABreak() {
        Facts before = command(get -> get.addOption(option("--all").build()).addPositional(parameter("0..2")));
        assertThat(before.breaksIn(command(get -> get.addOption(
                                option("--all").type(int.class).arity("1").build())
                        .addOption(option("--sure").required(true).build())
                        .addPositional(parameter("1")))))
                .containsExactlyInAnyOrder(
                        "tool get: now requires --sure",
                        "tool get --all: lost 'takes no value'; now 'takes 1 whole number'",
                        "tool get, accepted parameters: lost 'at least 2'; now 'at least 1'",
                        "tool get, required parameters: lost 'at most 0'; now 'at most 1'");
    }

    @Test
    void json_withoutAFieldOrWithAnotherType_isABreak() throws IOException {
        Facts before = new Facts();
        Facts after = new Facts();
        JsonFields.describe("ls", "{\"rows\": [{\"id\": \"1\", \"name\": \"a\"}]}", before);
        JsonFields.describe("ls", "{\"rows\": [{\"id\": 1, \"title\": \"a\"}]}", after);
        assertThat(before.breaksIn(after))
                .containsExactly(
                        "ls, JSON $.rows[].id: lost 'is string'; now 'is number'", "ls, JSON $.rows[].name: is gone");
    }

    @Test
    void metric_withAnotherTypeLabelOrALowerLimit_isABreak() {
        Facts before = Metrics.ofNode("""
                # TYPE holdfast_lag gauge
                holdfast_lag{peer="n1"} 1.0
                holdfast_limit{limit="calls"} 1.6E7
                """);
        Facts after = Metrics.ofNode("""
                # TYPE holdfast_lag counter
                holdfast_lag{node="n1"} 2.0
                holdfast_limit{limit="calls"} 64.0
                """);
        assertThat(before.breaksIn(after))
                .containsExactly(
                        "limit calls: lost 'at least 16000000'; now 'at least 64'",
                        "metric holdfast_lag: lost 'has the label peer'; now 'has the label node'",
                        "metric holdfast_lag: lost 'is a gauge'; now 'is a counter'");
    }

    /** Options with a known range. */
    public record Sample(int maxCalls) {
        public Sample maxCalls(int calls) {
            if (calls < 2 || calls > 777) {
                throw new IllegalArgumentException();
            }
            return new Sample(calls);
        }
    }

    @Test
    void option_hasItsExactRangeAndItsDefault() {
        Facts facts = new Facts();
        FixedLimits.options(() -> new Sample(5), facts);
        assertThat(facts.lines())
                .containsExactly(
                        "option Sample.maxCalls, default | at least 5",
                        "option Sample.maxCalls, maximum | at least 777",
                        "option Sample.maxCalls, minimum | at most 2");
    }

    @Test
    void recordings_areAllChecked_andNeverReplaced(@TempDir Path folder) throws IOException {
        Recordings releases = new Recordings(folder);
        releases.add("1.0", Map.of("keys", facts("a | is x")));
        releases.add("1.1", Map.of("keys", facts("a | is x; b | is y")));

        assertThat(releases.breaks("keys", facts("c | is z")))
                .containsExactly("a: is gone (release 1.0)", "a: is gone (release 1.1)", "b: is gone (release 1.1)");
        assertThatThrownBy(() -> releases.add("1.1", Map.of())).hasMessageContaining("never changes");
        assertThatThrownBy(() -> releases.add("1.2", Map.of("keys", facts("a | is x"))))
                .hasMessageContaining("b: is gone");
        assertThat(releases.files()).hasSize(2);
    }

    @Test
    void parse_lineWithoutAClaim_isRefused() {
        assertThatThrownBy(() -> facts("<<<<<<< HEAD")).hasMessageContaining("'<<<<<<< HEAD' is not a fact");
    }

    private static Facts facts(String lines) {
        return Facts.parse(List.of(lines.split("; ", -1)));
    }

    private static Facts command(Consumer<CommandSpec> define) {
        CommandSpec get = CommandSpec.create();
        define.accept(get);
        Facts facts = new Facts();
        new Commands(facts, true)
                .command("tool", new CommandLine(CommandSpec.create().addSubcommand("get", get)));
        return facts;
    }

    private static OptionSpec.Builder option(String... names) {
        return OptionSpec.builder(names);
    }

    private static PositionalParamSpec parameter(String arity) {
        return PositionalParamSpec.builder()
                .index("0..1")
                .arity(arity)
                .type(List.class)
                .auxiliaryTypes(String.class)
                .build();
    }
}
