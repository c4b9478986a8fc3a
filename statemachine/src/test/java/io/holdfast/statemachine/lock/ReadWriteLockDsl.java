// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.lock;

import io.holdfast.protocol.ObjectId;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.Parameters;
import io.holdfast.protocol.v1.ReadWriteLockParameters;
import io.holdfast.protocol.v1.Reply;
import io.holdfast.statemachine.KindDsl;
import io.holdfast.statemachine.Script;
import java.util.List;

/**
 * Script commands: {@code open RW read_write_lock [wait] [delay]}. The verbs of {@code lock.} use the write lock, and
 * the same verbs of {@code read_write_lock.} the read lock.
 */
public final class ReadWriteLockDsl implements KindDsl {
    private final RLockDsl rlock = new RLockDsl();

    @Override
    public Parameters parameters(Script script, List<String> words) {
        return of(rlock.parameters(script, words));
    }

    static Parameters of(Parameters rlock) {
        return Parameters.newBuilder()
                .setReadWriteLock(ReadWriteLockParameters.newBuilder().setBothModes(rlock.getRlock()))
                .build();
    }

    static Parameters asRLock(Parameters parameters) {
        return Parameters.newBuilder()
                .setRlock(parameters.getReadWriteLock().getBothModes())
                .build();
    }

    @Override
    public Command.Builder command(Script script, String verb, ObjectId object, List<String> words) {
        return shared(rlock.command(script, verb, object, words));
    }

    static Command.Builder shared(Command.Builder command) {
        command.getLockBuilder().setShared(true);
        return command;
    }

    @Override
    public String reply(Script script, Reply reply) {
        return rlock.reply(script, reply);
    }
}
