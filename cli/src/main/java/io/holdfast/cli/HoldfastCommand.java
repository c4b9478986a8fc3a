// SPDX-License-Identifier: Apache-2.0
package io.holdfast.cli;

import io.holdfast.cli.cluster.BackupCommand;
import io.holdfast.cli.cluster.GarbageCommand;
import io.holdfast.cli.cluster.HashCommand;
import io.holdfast.cli.cluster.LeaderCommand;
import io.holdfast.cli.cluster.MemberCommand;
import io.holdfast.cli.cluster.QuotaCommand;
import io.holdfast.cli.cluster.SessionsCommand;
import io.holdfast.cli.cluster.SnapshotCommand;
import io.holdfast.cli.cluster.StatusCommand;
import io.holdfast.cli.cluster.UsageCommand;
import io.holdfast.cli.common.CommandGroup;
import io.holdfast.cli.common.ExitCode;
import io.holdfast.cli.common.StandardStreams;
import io.holdfast.cli.node.ConfigCommand;
import io.holdfast.cli.node.DevCommand;
import io.holdfast.cli.node.DownCommand;
import io.holdfast.cli.node.NodeCommand;
import io.holdfast.cli.node.PrepareCommand;
import io.holdfast.cli.node.RecoverCommand;
import io.holdfast.cli.node.RestoreCommand;
import io.holdfast.cli.node.UpCommand;
import io.holdfast.cli.object.DeleteCommand;
import io.holdfast.cli.object.DumpCommand;
import io.holdfast.cli.object.ElectCommand;
import io.holdfast.cli.object.GetCommand;
import io.holdfast.cli.object.InspectCommand;
import io.holdfast.cli.object.LoadCommand;
import io.holdfast.cli.object.LockCommand;
import io.holdfast.cli.object.ObjectsCommand;
import io.holdfast.cli.object.QueueCommand;
import io.holdfast.cli.object.RegisterCommand;
import io.holdfast.cli.object.ReleaseCommand;
import io.holdfast.cli.object.SetCommand;
import io.holdfast.cli.object.ThrottleCommand;
import io.holdfast.cli.object.TtlCommand;
import io.holdfast.cli.object.TxnCommand;
import io.holdfast.cli.object.WatchCommand;
import io.holdfast.cli.security.AuthCommand;
import io.holdfast.cli.security.GrantCommand;
import io.holdfast.cli.security.RoleCommand;
import io.holdfast.cli.security.TlsCommand;
import io.holdfast.cli.security.TokenCommand;
import io.holdfast.cli.security.UserCommand;
import io.holdfast.server.config.UnitParser;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;

/** Root of the command line. */
@Command(
        name = "holdfast",
        description =
                "Locks, barriers, queues and shared data that outlive the process and the machine that held them.",
        synopsisSubcommandLabel = "COMMAND",
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:done",
            "1:the operation failed",
            "2:nothing was started: wrong usage or configuration, port in use, unusable data folder",
            "3:the node ran out of heap",
            "4:a condition of the transaction was false",
            "70:the node has stopped itself; the last line of its log has the reason",
            "75:the timeout has passed, or the queue is empty",
            "76:the lock may have been lost while its command ran",
            "127:the command of a lock could not be started"
        },
        footer = {
            "",
            "`holdfast demo` starts its own cluster, kills its processes, and shows that no data is lost.",
            "`holdfast chaos --help` lists the chaos runs, which inject faults and check all results of clients.",
            "`holdfast COMMAND --help` describes a command."
        },
        subcommands = {
            UpCommand.class,
            DownCommand.class,
            NodeCommand.class,
            DevCommand.class,
            ConfigCommand.class,
            PrepareCommand.class,
            StatusCommand.class,
            MemberCommand.class,
            LeaderCommand.class,
            SessionsCommand.class,
            BackupCommand.class,
            RestoreCommand.class,
            RecoverCommand.class,
            SnapshotCommand.class,
            HashCommand.class,
            GarbageCommand.class,
            UsageCommand.class,
            QuotaCommand.class,
            TlsCommand.class,
            AuthCommand.class,
            UserCommand.class,
            RoleCommand.class,
            GrantCommand.class,
            TokenCommand.class,
            ObjectsCommand.class,
            InspectCommand.class,
            GetCommand.class,
            SetCommand.class,
            DeleteCommand.class,
            TxnCommand.class,
            RegisterCommand.class,
            TtlCommand.class,
            DumpCommand.class,
            LoadCommand.class,
            LockCommand.class,
            ElectCommand.class,
            ThrottleCommand.class,
            ReleaseCommand.class,
            QueueCommand.class,
            WatchCommand.class,
            CompletionCommand.class
        })
public final class HoldfastCommand extends CommandGroup {
    /** Character that the JVM puts in place of bytes that the locale does not define. */
    private static final int UNDECODABLE = 0xFFFD;

    /** Runs one command. Results go to standard output, errors to standard error. */
    static int execute(String... args) {
        if (Stream.of(args).anyMatch(argument -> argument.indexOf(UNDECODABLE) >= 0)) {
            // The same name would otherwise mean different locks in different locales.
            System.err.println("holdfast: an argument cannot be decoded in this locale; set LC_ALL=C.UTF-8");
            return ExitCode.UNUSABLE;
        }
        return commandLine(args.length == 0 ? "" : args[0]).execute(withHelpOption(args));
    }

    /** Turns {@code help queue put} into {@code queue put --help}. Picocli's own command handles only one word. */
    static String[] withHelpOption(String... args) {
        if (args.length == 0 || !args[0].equals("help")) {
            return args;
        }
        return Stream.concat(Stream.of(args).skip(1).takeWhile(word -> !word.startsWith("-")), Stream.of("--help"))
                .toArray(String[]::new);
    }

    /** Returns the parser of all commands. */
    public static CommandLine commandLine() {
        return configure(new CommandLine(new HoldfastCommand()));
    }

    /** Returns a parser for arguments that begin with a word. It is ready sooner if it needs only one command. */
    public static CommandLine commandLine(String word) {
        for (Class<?> type : HoldfastCommand.class.getAnnotation(Command.class).subcommands()) {
            Command command = type.getAnnotation(Command.class);
            if ((command.name().equals(word) || List.of(command.aliases()).contains(word))
                    && type != CompletionCommand.class) {
                return configure(new CommandLine(CommandSpec.create().name("holdfast")).addSubcommand(type));
            }
        }
        return commandLine();
    }

    private static CommandLine configure(CommandLine commands) {
        ErrorPrinter errors = new ErrorPrinter();
        return commands.setExecutionExceptionHandler(errors)
                .setParameterExceptionHandler(errors)
                .setCaseInsensitiveEnumValuesAllowed(true)
                .setExpandAtFiles(false) // names and values may begin with '@'
                .setColorScheme(CommandLine.Help.defaultColorScheme(CommandLine.Help.Ansi.OFF))
                .setOut(new PrintWriter(StandardStreams.output(), true, StandardCharsets.UTF_8))
                .registerConverter(Duration.class, HoldfastCommand::duration);
    }

    private static Duration duration(String text) {
        return UnitParser.duration(text)
                .orElseThrow(() -> new CommandLine.TypeConversionException("'" + text + "' " + UnitParser.NO_DURATION));
    }
}
