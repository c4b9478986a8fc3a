// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine;

import io.holdfast.protocol.v1.Cancel;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.CreateObject;
import io.holdfast.protocol.v1.DropHandle;
import io.holdfast.protocol.v1.ExpireObject;
import io.holdfast.protocol.v1.Guard;
import io.holdfast.protocol.v1.Kind;
import io.holdfast.protocol.v1.Parameters;
import io.holdfast.protocol.v1.Reply;
import io.holdfast.protocol.v1.RetainHandle;
import io.holdfast.statemachine.history.Watcher;
import java.util.List;
import java.util.Map;

/** Commands and replies of all kinds, as the lines of a script write them. */
final class KindDsls {
    private static final Map<Kind, KindDsl> ALL = KindClasses.find("Dsl", KindDsl.class);

    private KindDsls() {}

    /** Returns the command that the words of a line describe, without the name of the session. */
    static Command.Builder command(Script script, List<String> words) {
        if (words.get(0).equals("keeping")) {
            return command(script, words.subList(1, words.size())).setRetainResults(true);
        }
        if (words.get(0).equals("key")) {
            List<String> rest = words.subList(2, words.size());
            return command(script, rest)
                    .setRequestKey(Script.requestKey(words.get(1)))
                    .setRequestDigest(rest.hashCode());
        }
        if (words.get(0).equals("tx")) {
            return TransactionDsl.command(script, words.subList(1, words.size()));
        }
        Command.Builder command = operation(script, until(until(words, "if"), "ack"));
        option(words, "if").forEach(guard -> command.addGuards(guard(script, guard)));
        option(words, "ack").forEach(sequence -> command.addAcknowledged(Long.parseLong(sequence)));
        return command;
    }

    private static Command.Builder operation(Script script, List<String> words) {
        List<String> rest = words.subList(1, words.size());
        return switch (words.get(0)) {
            case "open" -> Script.opening(rest.get(0), parameters(script, rest));
            case "create" ->
                Command.newBuilder().setCreate(CreateObject.newBuilder().setParameters(parameters(script, rest)));
            case "drop" ->
                Command.newBuilder()
                        .setDrop(DropHandle.newBuilder()
                                .setObject(script.object(rest.get(0)).value()));
            case "retain" ->
                Command.newBuilder()
                        .setRetain(RetainHandle.newBuilder()
                                .setObject(script.object(rest.get(0)).value()));
            case "delete" -> Script.deleting(rest.get(0));
            case "subscribe" -> Watcher.subscribing(rest.get(0));
            case "ttl" -> {
                ExpireObject.Builder expire = ExpireObject.newBuilder().setName(rest.get(0));
                yield Command.newBuilder()
                        .setExpire(rest.size() > 1 ? expire.setTtlNanos(Script.nanos(rest.get(1))) : expire);
            }
            case "cancel-key" ->
                Command.newBuilder().setCancel(Cancel.newBuilder().setRequestKey(Script.requestKey(rest.get(0))));
            case "cancel" -> Script.cancelling(Long.parseLong(rest.get(0)));
            default -> {
                String[] verb = words.get(0).split("\\.", 2);
                yield of(verb[0]).command(script, verb[1], script.object(rest.get(0)), rest.subList(1, rest.size()));
            }
        };
    }

    private static Parameters parameters(Script script, List<String> words) {
        List<String> own = until(words, "attach");
        Parameters parameters = of(own.get(1)).parameters(script, own.subList(2, own.size()));
        return own.size() == words.size()
                ? parameters
                : parameters.toBuilder()
                        .setAttachment(script.value(words.get(own.size() + 1)))
                        .build();
    }

    private static List<String> until(List<String> words, String option) {
        int at = words.indexOf(option);
        return at < 0 ? words : words.subList(0, at);
    }

    private static List<String> option(List<String> words, String option) {
        int at = words.indexOf(option);
        return at < 0 ? List.of() : List.of(words.get(at + 1).split(","));
    }

    static Guard guard(Script script, String text) {
        String[] parts = text.split("#", 2);
        return Guard.newBuilder()
                .setLock(script.object(parts[0]).value())
                .setToken(script.token("#" + parts[1]))
                .build();
    }

    /** Returns the text of a reply that only one kind has. */
    static String reply(Script script, String kind, Reply reply) {
        return of(kind).reply(script, reply);
    }

    private static KindDsl of(String kind) {
        return ALL.get(KindClasses.kind(kind));
    }
}
