// SPDX-License-Identifier: Apache-2.0
package io.holdfast.compatibility;

import io.holdfast.bench.compare.CompareCommand;
import io.holdfast.chaos.Chaos;
import io.holdfast.chaos.checker.Verdict;
import io.holdfast.chaos.demo.Demo;
import io.holdfast.cli.HoldfastCommand;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/** The commands of {@code bin/holdfast} with their arguments, exit codes and environment variables. */
final class Commands {
    private static final Set<Class<?>> WHOLE_NUMBERS = Set.of(int.class, long.class, Integer.class, Long.class);
    private static final Set<Class<?>> TEXTS = Set.of(String.class, Path.class);

    private final Facts facts;
    private final boolean withDefaults;

    Commands(Facts facts, boolean withDefaults) {
        this.facts = facts;
        this.withDefaults = withDefaults;
    }

    static Facts describe() throws ReflectiveOperationException {
        Facts facts = new Facts();
        new Commands(facts, true).command("holdfast", HoldfastCommand.commandLine());
        // The defaults of these tools are random, or depend on the machine.
        Commands tools = new Commands(facts, false);
        tools.command("holdfast chaos", new CommandLine(Chaos.class));
        tools.command("holdfast demo", new CommandLine(Demo.class));
        tools.command("holdfast bench", new CommandLine(CompareCommand.class));

        // `Scenario` observes the other exit codes.
        facts.add(
                "holdfast lock, if the lock is lost", "ends with " + Members.constant("cli.common.ExitCode.LOCK_LOST"));
        facts.add(
                "holdfast node, if it stops itself",
                "ends with " + Members.constant("server.node.Node.FATAL_EXIT_CODE"));
        for (Verdict verdict : Verdict.values()) {
            facts.add("holdfast chaos, with the verdict " + verdict.name(), "ends with " + verdict.exitCode());
        }
        Sources.find("cli/src/main/java", "(?:\"|\\$\\{env:)(HOLDFAST_\\w+)[\"}]")
                .forEach(name -> facts.add("variable " + name, "is used by the commands"));
        Sources.find("bin/holdfast", "\\$\\{(HOLDFAST_\\w+|JAVA_HOME)")
                .forEach(name -> facts.add("variable " + name, "is used by bin/holdfast"));
        return facts;
    }

    /** Adds a command and its subcommands. An alias counts as a command. */
    void command(String name, CommandLine command) {
        CommandSpec spec = command.getCommandSpec();
        facts.add(name, "is a command");
        spec.usageMessage().exitCodeList().keySet().forEach(code -> facts.add(name, "has the exit code " + code));
        for (OptionSpec option : spec.options()) {
            for (String flag : option.names()) {
                argument(name + " " + flag, option);
            }
            if (option.required() && option.group() == null) {
                facts.requires(name, option.longestName());
            }
        }
        spec.argGroups().stream()
                .filter(group -> group.multiplicity().min() > 0)
                .forEach(group -> facts.requires(name, group.synopsis()));
        parameters(name, spec);
        command.getSubcommands().forEach((word, subcommand) -> command(name + " " + word, subcommand));
    }

    private void parameters(String name, CommandSpec spec) {
        long least = 0;
        long most = 0;
        for (PositionalParamSpec parameter : spec.positionalParameters()) {
            argument(name + ", parameter " + parameter.index().min(), parameter);
            least += parameter.arity().min();
            most += parameter.arity().max();
        }
        facts.atMost(name + ", required parameters", least);
        if (most > 0) {
            facts.atLeast(name + ", accepted parameters", most);
        }
    }

    private void argument(String subject, ArgSpec argument) {
        Class<?> type = argument.auxiliaryTypes()[0];
        if (argument.arity().max() == 0) {
            facts.add(subject, "takes no value");
            return;
        }
        facts.add(subject, "takes " + (argument.isOption() ? argument.arity() + " " : "") + kind(type));
        if (type.isEnum()) {
            for (Object choice : type.getEnumConstants()) {
                facts.add(subject, "accepts " + choice.toString().toLowerCase(Locale.ROOT));
            }
        }
        if (argument.isOption() && argument.isMultiValue()) {
            facts.add(subject, "can be repeated");
        }
        if (!argument.splitRegex().isEmpty()) {
            facts.add(subject, "splits at " + argument.splitRegex());
        }
        if (withDefaults && argument.isOption()) {
            Object initial = argument.initialValue();
            argument.command().interpolateVariables(false); // names a variable instead of reading it
            String value = Objects.requireNonNullElse(argument.defaultValue(), "");
            argument.command().interpolateVariables(true);
            if (value.isEmpty()
                    && (initial instanceof Duration || initial instanceof Enum || initial instanceof Number)) {
                value = initial.toString();
            }
            if (!value.isEmpty()) {
                facts.add(subject, "defaults to " + value);
            }
        }
    }

    private static String kind(Class<?> type) {
        if (type.isEnum()) {
            return "choice";
        }
        if (WHOLE_NUMBERS.contains(type)) {
            return "whole number";
        }
        return TEXTS.contains(type) ? "text" : type.getSimpleName().toLowerCase(Locale.ROOT);
    }
}
