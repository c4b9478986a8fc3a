// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.dict;

import io.holdfast.protocol.ObjectId;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.Parameters;
import io.holdfast.protocol.v1.Reply;
import io.holdfast.protocol.v1.SetCommand;
import io.holdfast.protocol.v1.SetParameters;
import io.holdfast.protocol.v1.SetPop;
import io.holdfast.protocol.v1.SetReply;
import io.holdfast.protocol.v1.SetUpdate;
import io.holdfast.statemachine.KindDsl;
import io.holdfast.statemachine.Script;
import java.util.List;
import java.util.Map;

/**
 * {@code open S set}, {@code set.pop S}, {@code set.update S clear -1 +'a'}. The word {@code v0} is the expected
 * version. A reply is {@code +ADDED -REMOVED}, the popped element, or {@code other-version}.
 */
public final class SetDsl implements KindDsl {
    static final Parameters PARAMETERS =
            Parameters.newBuilder().setSet(SetParameters.getDefaultInstance()).build();

    @Override
    public Parameters parameters(Script script, List<String> words) {
        return PARAMETERS;
    }

    @Override
    public Command.Builder command(Script script, String verb, ObjectId object, List<String> words) {
        SetCommand.Builder command = SetCommand.newBuilder().setObject(object.value());
        SetUpdate.Builder update = SetUpdate.newBuilder();
        for (String word : words) {
            switch (word.charAt(0)) {
                case '+' -> update.addAdd(script.value(word.substring(1)));
                case '-' -> update.addRemove(script.value(word.substring(1)));
                case 'v' -> command.setIfVersion(Long.parseLong(word.substring(1)));
                case 'c' -> update.setClear(true);
                default -> throw new IllegalArgumentException(word);
            }
        }
        return Command.newBuilder()
                .setSet(verb.equals("pop") ? command.setPop(SetPop.getDefaultInstance()) : command.setUpdate(update));
    }

    @Override
    public String reply(Script script, Reply reply) {
        SetReply set = reply.getSet();
        if (set.hasPopped()) {
            return script.tell(set.getPopped());
        }
        return set.getDone() ? "+" + set.getAdded() + " -" + set.getRemoved() : "other-version";
    }

    @Override
    public Map<String, String> queries() {
        return Map.of(
                "set.has", "set { object: %d contains { element { integer: %s } } }",
                "set.size", "set { object: %d size {} }",
                "set.version", "set { object: %d size {} }");
    }
}
