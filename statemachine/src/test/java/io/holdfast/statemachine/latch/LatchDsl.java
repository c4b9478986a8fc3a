// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.latch;

import io.holdfast.protocol.ObjectId;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.LatchCommand;
import io.holdfast.protocol.v1.LatchCountDown;
import io.holdfast.protocol.v1.LatchParameters;
import io.holdfast.protocol.v1.LatchTrySetCount;
import io.holdfast.protocol.v1.LatchWait;
import io.holdfast.protocol.v1.Parameters;
import io.holdfast.protocol.v1.Reply;
import io.holdfast.statemachine.KindDsl;
import io.holdfast.statemachine.Script;
import java.util.List;
import java.util.Map;

/**
 * Script commands: {@code open L latch 2}, {@code latch.down L}, {@code latch.set L 3}, {@code latch.wait L [timeout]}.
 */
public final class LatchDsl implements KindDsl {
    @Override
    public Parameters parameters(Script script, List<String> words) {
        return withCount(Integer.parseUnsignedInt(words.get(0)));
    }

    @Override
    public Command.Builder command(Script script, String verb, ObjectId object, List<String> words) {
        long latch = object.value();
        return switch (verb) {
            case "down" -> countDown(latch);
            case "set" -> trySetCount(latch, Integer.parseUnsignedInt(words.get(0)));
            case "wait" -> words.isEmpty() ? await(latch) : await(latch, Script.nanos(words.get(0)));
            default -> throw new IllegalArgumentException(verb);
        };
    }

    @Override
    public String reply(Script script, Reply reply) {
        throw new AssertionError("a latch has no replies of its own: " + reply);
    }

    static Parameters withCount(int count) {
        return Parameters.newBuilder()
                .setLatch(LatchParameters.newBuilder().setCount(count))
                .build();
    }

    static Command.Builder countDown(long latch) {
        return of(latch, LatchCommand.newBuilder().setCountDown(LatchCountDown.newBuilder()));
    }

    static Command.Builder trySetCount(long latch, int count) {
        return of(
                latch,
                LatchCommand.newBuilder()
                        .setTrySetCount(LatchTrySetCount.newBuilder().setCount(count)));
    }

    static Command.Builder await(long latch) {
        return of(latch, LatchCommand.newBuilder().setWait(LatchWait.newBuilder()));
    }

    static Command.Builder await(long latch, long timeoutNanos) {
        return of(
                latch, LatchCommand.newBuilder().setWait(LatchWait.newBuilder().setTimeoutNanos(timeoutNanos)));
    }

    private static Command.Builder of(long latch, LatchCommand.Builder command) {
        return Command.newBuilder().setLatch(command.setObject(latch));
    }

    @Override
    public Map<String, String> queries() {
        return Map.of("latch.count", "latch { object: %d get_count {} }");
    }
}
