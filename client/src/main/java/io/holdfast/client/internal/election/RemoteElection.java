// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.election;

import io.holdfast.client.codec.Codec;
import io.holdfast.client.election.Candidacy;
import io.holdfast.client.election.ElectionInfo;
import io.holdfast.client.election.ElectionOptions;
import io.holdfast.client.election.Leader;
import io.holdfast.client.election.LeaderObserver;
import io.holdfast.client.election.Leadership;
import io.holdfast.client.election.LeadershipListener;
import io.holdfast.client.election.SharedElection;
import io.holdfast.client.errors.CallbackRejectedException;
import io.holdfast.client.internal.codec.ContentCodec;
import io.holdfast.client.internal.command.CommandExecutor;
import io.holdfast.client.internal.command.ObjectRef;
import io.holdfast.client.internal.command.TypedCommand;
import io.holdfast.client.internal.command.TypedQuery;
import io.holdfast.client.internal.command.WaitCommand;
import io.holdfast.client.internal.command.WaitPolicy;
import io.holdfast.client.internal.concurrent.CallFuture;
import io.holdfast.client.internal.concurrent.Timeouts;
import io.holdfast.client.internal.object.ObjectOpener;
import io.holdfast.client.internal.object.RemoteObject;
import io.holdfast.client.internal.watch.RemoteChanges;
import io.holdfast.client.internal.watch.StateFollower;
import io.holdfast.client.watch.Baseline;
import io.holdfast.client.watch.WatchHandle;
import io.holdfast.protocol.Limits;
import io.holdfast.protocol.v1.Answer;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.ElectionAnswer;
import io.holdfast.protocol.v1.ElectionCampaign;
import io.holdfast.protocol.v1.ElectionCommand;
import io.holdfast.protocol.v1.ElectionGetLeader;
import io.holdfast.protocol.v1.ElectionParameters;
import io.holdfast.protocol.v1.ElectionQuery;
import io.holdfast.protocol.v1.LockCommand;
import io.holdfast.protocol.v1.LockForceRelease;
import io.holdfast.protocol.v1.Parameters;
import io.holdfast.protocol.v1.Query;
import io.holdfast.protocol.v1.Value;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** An election of the cluster. */
public final class RemoteElection<V> extends RemoteObject<ElectionInfo> implements SharedElection<V> {
    private final ContentCodec<V> values;

    RemoteElection(ObjectRef object, CommandExecutor executor, Codec<V> values) {
        super(object, executor, ElectionKind.KIND);
        this.values = ContentCodec.exactly(values);
    }

    /** Opens or creates an election. */
    public static <V> SharedElection<V> open(ObjectOpener opener, ElectionOptions options, Codec<V> values) {
        Parameters.Builder parameters = Parameters.newBuilder()
                .setElection(ElectionParameters.newBuilder().setLockDelayNanos(Timeouts.nanos(options.lockDelay())));
        return new RemoteElection<>(opener.open(parameters), opener.executor(), values);
    }

    @Override
    public Leadership<V> campaign(V value) throws InterruptedException {
        return Objects.requireNonNull(campaign(value, WaitCommand.UNBOUNDED), "a wait without a timeout timed out");
    }

    @Override
    public @Nullable Leadership<V> tryCampaign(V value, Duration timeout) throws InterruptedException {
        return campaign(value, Timeouts.nanos(timeout));
    }

    private @Nullable Leadership<V> campaign(V value, long timeoutNanos) throws InterruptedException {
        BooleanSupplier isLate = lateAfter(timeoutNanos);
        RemoteLeadership<V> term = executor.await(campaignCommand(encode(value), timeoutNanos));
        if (term == null) {
            return null;
        }
        try {
            // Like each wait for the cluster, it ends at the latest with the session.
            return term.begin(isLate).get() ? term : null;
        } catch (InterruptedException e) {
            term.giveBack();
            throw e;
        } catch (ExecutionException e) {
            throw new IllegalStateException("the future never fails", e);
        }
    }

    private static BooleanSupplier lateAfter(long timeoutNanos) {
        long start = System.nanoTime();
        return () -> timeoutNanos != WaitCommand.UNBOUNDED && System.nanoTime() - start >= timeoutNanos;
    }

    @Override
    public CompletableFuture<Leadership<V>> campaignAsync(V value) {
        return campaignAsync(executor, encode(value), WaitCommand.UNBOUNDED, term -> term);
    }

    @Override
    @SuppressWarnings("NullAway") // null stands for a timeout
    public CompletableFuture<@Nullable Leadership<V>> tryCampaignAsync(V value, Duration timeout) {
        return campaignAsync(executor, encode(value), Timeouts.nanos(timeout), term -> term);
    }

    /** Campaigns. A term that the future does not deliver, because it was cancelled for example, is resigned. */
    @SuppressWarnings({"FutureReturnValueIgnored", "NullAway"}) // the tasks do not throw; null stands for a timeout
    <T> CompletableFuture<T> campaignAsync(
            CommandExecutor via, Value value, long timeoutNanos, Function<RemoteLeadership<V>, T> as) {
        BooleanSupplier isLate = lateAfter(timeoutNanos);
        CompletableFuture<T> result = new CallFuture<>();
        CompletableFuture<@Nullable RemoteLeadership<V>> won = via.awaitAsync(campaignCommand(value, timeoutNanos));
        result.whenComplete((term, error) -> won.cancel(false));
        won.whenComplete((term, error) -> {
            if (error != null) {
                result.completeExceptionally(error);
            } else if (term == null) {
                result.complete(null);
            } else {
                term.begin(isLate).thenAccept(inTime -> deliver(via, term, inTime ? as.apply(term) : null, result));
            }
        });
        return result;
    }

    private <T> void deliver(CommandExecutor via, RemoteLeadership<V> term, T value, CompletableFuture<T> result) {
        via.callbacks()
                .dispatchGrant(
                        result,
                        () -> {
                            if (!result.complete(value)) {
                                term.giveBack();
                            }
                        },
                        rejection -> {
                            term.giveBack();
                            result.completeExceptionally(new CallbackRejectedException(rejection));
                        },
                        term::giveBack);
    }

    private WaitCommand<@Nullable RemoteLeadership<V>> campaignCommand(Value value, long timeoutNanos) {
        ElectionCampaign.Builder campaign = ElectionCampaign.newBuilder().setValue(value);
        return WaitCommand.of(
                        WaitPolicy.GRANT,
                        timeoutNanos,
                        campaign::setTimeoutNanos,
                        () -> command(ElectionCommand.newBuilder().setCampaign(campaign)))
                .<@Nullable RemoteLeadership<V>>reading(
                        null,
                        (reply, session) -> new RemoteLeadership<>(
                                this,
                                executor,
                                session,
                                reply.getLock().getAcquired().getToken()),
                        (term, session) -> {
                            if (term != null) {
                                term.giveBack();
                            }
                        });
    }

    @Override
    public Candidacy nominate(V value, LeadershipListener<V> listener) {
        Value encoded = encode(value);
        return new RepeatedCampaign<>(
                        this,
                        executor,
                        () -> campaignAsync(executor.onOwnThreads(), encoded, WaitCommand.UNBOUNDED, term -> term),
                        Objects.requireNonNull(listener, "listener"))
                .start();
    }

    @Override
    public @Nullable Leader<V> leader() {
        return executor.query(leaderQuery());
    }

    @Override
    public CompletableFuture<@Nullable Leader<V>> leaderAsync() {
        return executor.queryAsync(leaderQuery());
    }

    private TypedQuery<@Nullable Leader<V>> leaderQuery() {
        ElectionQuery.Builder query =
                ElectionQuery.newBuilder().setObject(id()).setGetLeader(ElectionGetLeader.getDefaultInstance());
        return new TypedQuery<>(Query.newBuilder().setElection(query), answer -> leader(answer.getElection()));
    }

    @Nullable
    Leader<V> leader(ElectionAnswer term) {
        return term.getToken() == 0
                ? null
                : new Leader<>(values.decode(term.getValue()), term.getToken(), term.getSession());
    }

    @Override
    public WatchHandle observe(LeaderObserver<V> observer) {
        Objects.requireNonNull(observer, "observer");
        StateFollower follower = new LeaderChanges<>(this, executor, object, observer).follower;
        follower.start();
        return follower;
    }

    Baseline<ElectionAnswer> baseline() {
        return RemoteChanges.of(executor, object, values, values)
                .baseline(() -> new TypedQuery<>(leaderQuery().query(), Answer::getElection));
    }

    @Override
    public boolean depose() {
        LockCommand.Builder force =
                LockCommand.newBuilder().setObject(id()).setForceRelease(LockForceRelease.getDefaultInstance());
        return executor.execute(new TypedCommand<>(
                Command.newBuilder().setLock(force),
                reply -> reply.getLock().getForced().getWasHeld()));
    }

    /** Encodes a value. The size is checked here too, because a candidacy would report the refusal only later. */
    Value encode(V value) {
        Value encoded = values.encode(Objects.requireNonNull(value, "value"));
        if (encoded.getSerializedSize() > Limits.CANDIDATE_BYTES) {
            throw new IllegalArgumentException("The value of the candidate has " + encoded.getSerializedSize()
                    + " bytes; the limit candidate-bytes is " + Limits.CANDIDATE_BYTES
                    + ". Store larger data in a dict.");
        }
        return encoded;
    }

    Command.Builder command(ElectionCommand.Builder election) {
        return Command.newBuilder().setElection(election.setObject(id()));
    }

    @Override
    public String toString() {
        return "SharedElection[" + object + "]";
    }
}
