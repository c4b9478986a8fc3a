// SPDX-License-Identifier: Apache-2.0
package io.holdfast.cli.object;

import io.holdfast.cli.common.ExitCode;
import io.holdfast.cli.common.Json;
import io.holdfast.client.HoldfastClient;
import io.holdfast.client.errors.WouldWaitException;
import io.holdfast.client.step.Read;
import io.holdfast.client.step.Step;
import io.holdfast.client.transaction.Transaction;
import io.holdfast.client.transaction.TransactionResult;
import io.holdfast.server.remote.CommandFailedException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Commits one transaction. */
@Command(
        name = "txn",
        description = {
            "Tests conditions, and then runs steps on existing dicts, values and queues, all or none.",
            "Prints one line for each 'get'. Ends with 4 if a condition is false, and with 75 if a queue is full."
        },
        footer = {
            "",
            "Conditions, where a queue stands for its size:",
            "  if NAME [KEY] eq|ne|lt|le|gt|ge VALUE",
            "  if DICT KEY present|absent",
            "Steps, each after 'then' or 'else':",
            "  get NAME [KEY]",
            "  set NAME [KEY] VALUE",
            "  delete DICT KEY",
            "  add NAME NUMBER",
            "  put QUEUE VALUE",
            "Example:",
            "  holdfast txn if seats 12A absent then set seats 12A Ada else get seats 12A"
        })
public final class TxnCommand extends SessionSubcommand {
    @Mixin
    private ValueOption values = new ValueOption();

    @Parameters(
            arity = "1..*",
            paramLabel = "CLAUSE",
            description = "Conditions and steps, with one argument for each word. A dict needs a KEY.")
    private List<String> words = new ArrayList<>();

    @Override
    int run(HoldfastClient client) {
        Clauses clauses = new Clauses(client, values, words, this::usage);
        Transaction transaction = client.transaction();
        List<Step<?>> then = new ArrayList<>();
        List<Step<?>> otherwise = new ArrayList<>();
        while (clauses.hasNext()) {
            switch (clauses.oneOf("if", "then", "else")) {
                case "if" -> transaction.when(clauses.condition());
                case "then" -> then.add(clauses.step());
                default -> otherwise.add(clauses.step());
            }
        }
        TransactionResult result;
        try {
            result = transaction
                    .then(then)
                    .otherwise(otherwise.toArray(Step<?>[]::new))
                    .commit();
        } catch (WouldWaitException e) {
            warn(String.valueOf(e.getMessage()));
            return ExitCode.TIMED_OUT;
        } catch (ClassCastException | UnsupportedOperationException e) {
            throw new CommandFailedException(String.valueOf(e.getMessage()), e);
        }
        printReads(result, result.succeeded() ? then : otherwise);
        return result.succeeded() ? ExitCode.OK : ExitCode.CONDITION_FALSE;
    }

    /** Prints JSON in both formats, so that each value has one line, and an absent one differs from a text. */
    private void printReads(TransactionResult result, List<Step<?>> branch) {
        List<@Nullable Object> reads = new ArrayList<>();
        for (Step<?> step : branch) {
            if (step instanceof Read<?>) {
                reads.add(result.get(step));
            }
        }
        Map<String, Object> data = new LinkedHashMap<>();
        data.put("succeeded", result.succeeded());
        data.put("revision", Long.toString(result.revision()));
        data.put("values", reads);
        print(reads.stream().map(Json::write).collect(Collectors.joining(System.lineSeparator())), data);
    }
}
