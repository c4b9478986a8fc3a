// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.lock;

import io.holdfast.protocol.ObjectId;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.ElectionAwaitEnd;
import io.holdfast.protocol.v1.ElectionCampaign;
import io.holdfast.protocol.v1.ElectionCommand;
import io.holdfast.protocol.v1.ElectionGetLeader;
import io.holdfast.protocol.v1.ElectionParameters;
import io.holdfast.protocol.v1.ElectionProclaim;
import io.holdfast.protocol.v1.ElectionQuery;
import io.holdfast.protocol.v1.ElectionResign;
import io.holdfast.protocol.v1.Parameters;
import io.holdfast.protocol.v1.Query;
import io.holdfast.protocol.v1.Reply;
import io.holdfast.protocol.v1.Value;
import io.holdfast.statemachine.KindDsl;
import io.holdfast.statemachine.Script;
import java.util.List;

/**
 * Script commands: {@code open E election [delay]}, {@code election.campaign E 'value' [timeout]}, {@code
 * election.proclaim E #1 'value'}, {@code election.resign E #1}, {@code election.await E #1}.
 */
public final class ElectionDsl implements KindDsl {
    @Override
    public Parameters parameters(Script script, List<String> words) {
        return withDelay(words.isEmpty() ? 0 : Script.nanos(words.get(0)));
    }

    @Override
    public Command.Builder command(Script script, String verb, ObjectId object, List<String> words) {
        long election = object.value();
        return switch (verb) {
            case "campaign" ->
                campaign(election, script.value(words.get(0)), words.size() > 1 ? Script.nanos(words.get(1)) : -1);
            case "proclaim" -> proclaim(election, script.token(words.get(0)), script.value(words.get(1)));
            case "resign" -> resign(election, script.token(words.get(0)));
            case "await" -> awaitEnd(election, script.token(words.get(0)));
            default -> throw new IllegalArgumentException(verb);
        };
    }

    @Override
    public String reply(Script script, Reply reply) {
        throw new AssertionError("an election has the replies of a lock: " + reply);
    }

    static Parameters withDelay(long nanos) {
        return Parameters.newBuilder()
                .setElection(ElectionParameters.newBuilder().setLockDelayNanos(nanos))
                .build();
    }

    /** Returns a campaign; a negative timeout stands for none. */
    static Command.Builder campaign(long election, Value value, long timeoutNanos) {
        ElectionCampaign.Builder campaign = ElectionCampaign.newBuilder().setValue(value);
        if (timeoutNanos >= 0) {
            campaign.setTimeoutNanos(timeoutNanos);
        }
        return of(election, ElectionCommand.newBuilder().setCampaign(campaign));
    }

    static Command.Builder proclaim(long election, long token, Value value) {
        return of(
                election,
                ElectionCommand.newBuilder()
                        .setProclaim(
                                ElectionProclaim.newBuilder().setToken(token).setValue(value)));
    }

    static Command.Builder resign(long election, long token) {
        return of(
                election,
                ElectionCommand.newBuilder()
                        .setResign(ElectionResign.newBuilder().setToken(token)));
    }

    static Command.Builder awaitEnd(long election, long token) {
        return of(
                election,
                ElectionCommand.newBuilder()
                        .setAwaitEnd(ElectionAwaitEnd.newBuilder().setToken(token)));
    }

    static Query.Builder leader(long election) {
        return Query.newBuilder()
                .setElection(
                        ElectionQuery.newBuilder().setObject(election).setGetLeader(ElectionGetLeader.newBuilder()));
    }

    private static Command.Builder of(long election, ElectionCommand.Builder command) {
        return Command.newBuilder().setElection(command.setObject(election));
    }
}
