// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine;

import com.google.protobuf.TextFormat;
import io.holdfast.protocol.v1.Answer;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.Comparison;
import io.holdfast.protocol.v1.Comparison.Operator;
import io.holdfast.protocol.v1.DictFound;
import io.holdfast.protocol.v1.Outcome;
import io.holdfast.protocol.v1.Query;
import io.holdfast.protocol.v1.StepResult;
import io.holdfast.protocol.v1.Transaction;
import io.holdfast.protocol.v1.TransactionReply;
import io.holdfast.protocol.v1.TransactionStep;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Transactions in a script: {@code tx}, and parts with {@code ;} between them.
 *
 * <pre>
 * a tx when dict.get D k = 1 ; held L#1 ; then dict.put D k 2 ; else dict.get D k | a then(done 1)
 * </pre>
 *
 * <p>{@code quiet} is {@code then} without the result, and {@code guard L#1} guards the whole transaction. An operand
 * may be {@code absent}. The refusal of the second step is {@code WOULD_WAIT@2}.
 */
public final class TransactionDsl {
    private static final List<String> OPERATORS = List.of("=", "!=", "<", "<=", ">", ">=");

    private static final Map<String, String> QUERIES = KindClasses.find("Dsl", KindDsl.class).values().stream()
            .flatMap(kind -> kind.queries().entrySet().stream())
            .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));

    private TransactionDsl() {}

    /** Returns the transaction that the words after {@code tx} describe. */
    public static Command.Builder command(Script script, List<String> words) {
        Command.Builder command = Command.newBuilder();
        Transaction.Builder transaction = command.getTransactionBuilder();
        for (String text :
                words.isEmpty() ? new String[0] : String.join(" ", words).split(" ; ", -1)) {
            List<String> part = List.of(text.split(" ", -1));
            List<String> rest = part.subList(1, part.size());
            switch (part.get(0)) {
                case "guard" -> command.addGuards(KindDsls.guard(script, rest.get(0)));
                case "held" -> transaction.addConditionsBuilder().setHeld(KindDsls.guard(script, rest.get(0)));
                case "when" -> transaction.addConditionsBuilder().setComparison(comparison(script, rest));
                case "then" -> transaction.addThen(step(script, rest));
                case "quiet" -> transaction.addThen(step(script, rest).setDiscardResult(true));
                case "else" -> transaction.addOtherwise(step(script, rest));
                default -> throw new IllegalArgumentException(text);
            }
        }
        return command;
    }

    private static TransactionStep.Builder step(Script script, List<String> words) {
        return QUERIES.containsKey(words.get(0))
                ? TransactionStep.newBuilder().setQuery(query(script, words))
                : TransactionStep.newBuilder().setCommand(KindDsls.command(script, words));
    }

    private static Comparison.Builder comparison(Script script, List<String> words) {
        int operator = words.size() - 2;
        String operand = words.get(operator + 1);
        Comparison.Builder comparison = Comparison.newBuilder()
                .setQuery(query(script, words.subList(0, operator)))
                .setOperator(Operator.forNumber(OPERATORS.indexOf(words.get(operator))))
                .setOfRevision(
                        words.get(0).endsWith(".revision") || words.get(0).endsWith(".version"));
        return operand.equals("absent") ? comparison : comparison.setOperand(script.value(operand));
    }

    private static Query query(Script script, List<String> words) {
        String argument = words.size() > 2 ? words.get(2) : "";
        if (words.get(0).startsWith("dict.") && !argument.isEmpty()) {
            argument = TextFormat.printer().printToString(script.value(argument));
        }
        return query(words.get(0), script.object(words.get(1)).value(), argument);
    }

    /** Returns a query such as {@code dict.get}. The argument is a name, an index, or a key in the text format. */
    public static Query query(String name, long object, String argument) {
        try {
            return TextFormat.parse(String.format(Locale.ROOT, QUERIES.get(name), object, argument), Query.class);
        } catch (TextFormat.ParseException e) {
            throw new IllegalArgumentException(name + " " + argument, e);
        }
    }

    static String reply(Script script, TransactionReply reply) {
        return reply.getResultsList().stream()
                .map(result -> tell(script, result))
                .collect(Collectors.joining("; ", reply.getSucceeded() ? "then(" : "else(", ")"));
    }

    private static String tell(Script script, StepResult result) {
        Answer answer = result.getAnswer();
        if (result.hasReply()) {
            return script.tell(
                    null, 0, Outcome.newBuilder().setDone(result.getReply()).build());
        } else if (answer.getDict().hasFound()) {
            DictFound found = answer.getDict().getFound();
            return found.hasValue() ? script.tell(found.getValue()) : "absent";
        } else if (answer.hasValue()) {
            return script.tell(answer.getValue().getValue());
        }
        return result.hasAnswer() ? "answer" : "_";
    }
}
