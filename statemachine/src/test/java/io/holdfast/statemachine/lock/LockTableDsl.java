// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.lock;

import io.holdfast.protocol.ObjectId;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.LockTableParameters;
import io.holdfast.protocol.v1.Parameters;
import io.holdfast.protocol.v1.Reply;
import io.holdfast.statemachine.KindDsl;
import io.holdfast.statemachine.Script;
import java.util.List;

/**
 * {@code open T lock_table [wait] [delay]}, and the verbs of a Lock with a key: {@code lock_table.acquire T k t1 5s}.
 */
public final class LockTableDsl implements KindDsl {
    private final RLockDsl keys = new RLockDsl();

    @Override
    public Parameters parameters(Script script, List<String> words) {
        return table(keys.parameters(script, words));
    }

    static Parameters table(Parameters rlock) {
        return Parameters.newBuilder()
                .setLockTable(LockTableParameters.newBuilder().setEachKey(rlock.getRlock()))
                .build();
    }

    @Override
    public Command.Builder command(Script script, String verb, ObjectId object, List<String> words) {
        return withKey(words.get(0), keys.command(script, verb, object, words.subList(1, words.size())));
    }

    static Command.Builder withKey(String key, Command.Builder command) {
        command.getLockBuilder().setKey(key);
        return command;
    }

    @Override
    public String reply(Script script, Reply reply) {
        return keys.reply(script, reply);
    }
}
