// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.world;

import com.google.protobuf.ByteString;
import io.holdfast.protocol.ClusterVersions;
import io.holdfast.protocol.v1.Cancel;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.CreateObject;
import io.holdfast.protocol.v1.DeleteObject;
import io.holdfast.protocol.v1.DropHandle;
import io.holdfast.protocol.v1.Guard;
import io.holdfast.protocol.v1.Kind;
import io.holdfast.protocol.v1.OpenObject;
import io.holdfast.protocol.v1.Refusal;
import io.holdfast.protocol.v1.RefusalCode;
import io.holdfast.statemachine.Script;
import io.holdfast.statemachine.core.ApplyResult;
import io.holdfast.statemachine.history.Watcher;
import io.holdfast.statemachine.log.CloseSession;
import io.holdfast.statemachine.log.CollectGarbage;
import io.holdfast.statemachine.log.ExpireSessions;
import io.holdfast.statemachine.log.LogEntry;
import io.holdfast.statemachine.log.LogItem;
import io.holdfast.statemachine.log.MarkState;
import io.holdfast.statemachine.log.OpenSession;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Generates the entries of a world: clients, their network, and the leader that appends the commands. */
final class TrafficGenerator {
    private static final int CLIENTS = 5;
    private static final int UNANSWERED = 7;
    private static final int NAMES_A_KIND = 3;
    private static final int MOST_AT_ONCE = 60;
    private static final List<Integer> WORK = List.of(0, 1, 1, 40, 120, 400);

    private final SeededRandom random;
    private final WorldModel world;
    private final KindChoice kinds;
    private final List<SimulatedClient> clients = new ArrayList<>();
    /** True if some entries of this world limit their work. */
    private final boolean limitsWork;
    /** True if clients of this world send many commands of one kind at once. */
    private final boolean crowded;
    /** True if clients of this world subscribe. Its clock then also jumps by minutes, so that feeds and events end. */
    private final boolean watched;

    private long clock;
    private int opening;
    /** Session that closes with the next entry; 0 if there is none. */
    private long closing;

    /** Maximum work budget of the current entries; 0 if they have none. */
    private int mostWork;

    TrafficGenerator(SeededRandom random, WorldModel world, KindChoice kinds) {
        this.kinds = kinds;
        this.random = random;
        this.world = world;
        this.limitsWork = random.oneIn(2);
        this.crowded = limitsWork && !random.oneIn(3);
        this.watched = !random.oneIn(3);
    }

    /** Returns whether entries of this world limit their work, so that later entries continue it. */
    boolean limitsWork() {
        return limitsWork;
    }

    /** Returns whether clients of this world send many commands at once. Then its entries limit their work, too. */
    boolean isCrowded() {
        return crowded;
    }

    /** Returns the work budget of the next entry; 0 if it has none. */
    int work() {
        if (limitsWork && random.oneIn(30)) {
            mostWork = random.pick(WORK);
        }
        return mostWork == 0 ? 0 : random.between(1, mostWork);
    }

    /** Lets clients send commands, and returns the next entry of the leader. */
    LogEntry next() {
        for (int i = random.below(4); i > 0 && !clients.isEmpty(); i--) {
            act(random.pick(clients));
        }
        // The clock of a leader may be behind. Log time must not go back.
        clock += random.oneIn(3) ? 0 : random.oneIn(15) ? random.below(40) : random.below(4);
        clock += watched && random.oneIn(80) ? FeedModel.TTL / 4 * random.between(1, 3) : 0;
        LogEntry.Builder entry = LogEntry.newBuilder()
                .setTimeNanos(random.oneIn(30) ? Math.max(0, clock - random.below(20)) : clock)
                .setWork(work())
                .setVersion(ClusterVersions.LATEST);
        if (random.oneIn(200)) {
            world.term++;
            clients.forEach(client -> client.reconnect(random));
        }
        sessions(entry);
        int items = random.oneIn(6) ? random.below(8) : random.below(4);
        for (int i = 0; i < items && !clients.isEmpty(); i++) {
            LogItem item = random.pick(clients).pipe.poll();
            if (item != null) {
                entry.addItems(item);
            }
        }
        if (crowded && random.oneIn(4) && !clients.isEmpty()) {
            SimulatedClient client = random.pick(clients);
            for (int i = random.below(MOST_AT_ONCE); i > 0 && !client.pipe.isEmpty(); i--) {
                entry.addItems(client.pipe.remove());
            }
        }
        sessions(entry);
        if (crowded && !watched && clock % 16 == 15 && !clients.isEmpty()) {
            entry.addSkippedSessions(clients.get(0).session);
        }
        if (random.oneIn(100)) {
            entry.addItems(LogItem.newBuilder().setMark(MarkState.getDefaultInstance()));
        }
        if (random.oneIn(40)) {
            entry.addItems(collect(random));
        }
        return entry.build();
    }

    private void sessions(LogEntry.Builder entry) {
        if (clients.size() + opening < CLIENTS && random.oneIn(4)) {
            opening++;
            entry.addItems(open(random));
        }
        if (random.oneIn(120) && !clients.isEmpty()) {
            entry.addItems(close(random.pick(clients).session));
        }
        if (closing != 0) {
            entry.addItems(close(closing));
            closing = 0;
        }
        if (random.oneIn(25)) {
            expire(entry);
        }
    }

    /** Returns the session with the most waits. */
    private long busiest() {
        return Collections.max(
                        world.sessions.values(),
                        Comparator.comparingInt((ModelSession session) -> session.waits.size()))
                .id;
    }

    static LogItem open(SeededRandom random) {
        return LogItem.newBuilder()
                .setOpen(OpenSession.newBuilder()
                        .setClientName("client")
                        .setHost("host")
                        .setTtlNanos(100)
                        .setSecret(ByteString.copyFromUtf8("secret"))
                        .setAcknowledgesAtOnce(!random.oneIn(4)))
                .build();
    }

    static LogItem close(long session) {
        return LogItem.newBuilder()
                .setClose(CloseSession.newBuilder().setSession(session))
                .build();
    }

    static LogItem collect(SeededRandom random) {
        return LogItem.newBuilder()
                .setCollect(CollectGarbage.newBuilder().setRowsAnEntry(random.between(0, 6)))
                .build();
    }

    /** Expires sessions of crashed clients, and sometimes of others. Some expiries are too late, with an old term. */
    private void expire(LogEntry.Builder entry) {
        ExpireSessions.Builder expire =
                ExpireSessions.newBuilder().setTerm(random.oneIn(6) ? world.term - 1 : world.term);
        clients.stream().filter(client -> client.crashed).forEach(client -> expire.addSessions(client.session));
        if (random.oneIn(3) && !clients.isEmpty()) {
            expire.addSessions(random.pick(clients).session);
        }
        entry.addItems(LogItem.newBuilder().setExpire(expire));
    }

    private void act(SimulatedClient client) {
        if (client.crashed) {
            return;
        }
        kinds.extras(random, world).forEach(each -> send(client, each));
        if (crowded && random.oneIn(25)) {
            crowd(client);
        } else if (crowded && random.oneIn(15) && !world.objects.isEmpty()) {
            stir(client);
        }
        switch (random.below(60)) {
            case 0, 1, 2 -> client.reconnect(random);
            case 3, 4 -> client.repeat(random);
            case 5 -> client.lose();
            case 6 -> client.crashed = random.oneIn(3);
            case 7, 8, 9, 10, 11, 12 -> client.acknowledge(random);
            default -> {
                if (client.unanswered.size() < UNANSWERED || (crowded && random.oneIn(4))) {
                    client.send(random, command(client));
                } else if (random.oneIn(4)) {
                    client.reconnect(random);
                }
            }
        }
    }

    /** Sends many commands that wait for one object or take something of it, or that create anonymous objects. */
    private void crowd(SimulatedClient client) {
        if (client.unanswered.size() >= MOST_AT_ONCE) {
            return;
        }
        if (random.oneIn(8)) {
            Collections.nCopies(random.between(10, MOST_AT_ONCE), creating()).forEach(each -> send(client, each));
        } else {
            Kind kind = kinds.crowded(random);
            long object = anyObject(kind);
            KindGenerators.of(kind).crowd(random, object, MOST_AT_ONCE, world).forEach(each -> send(client, each));
            if (random.oneIn(5) && world.object(object) != null) {
                client.send(random, Script.deleting(world.object(object).name()));
            }
        }
    }

    private void send(SimulatedClient client, Command.Builder command) {
        client.send(random, command.clone());
    }

    /** Sends a command that completes many waiters of the object with the most waiters, or deletes it. */
    private void stir(SimulatedClient client) {
        ObjectModel object = Collections.max(
                world.objects.values(), Comparator.comparingInt((ObjectModel each) -> each.queue.size()));
        if (random.oneIn(5)) {
            client.send(
                    random,
                    Command.newBuilder().setDelete(DeleteObject.newBuilder().setName(object.name())));
        } else {
            KindGenerators.of(object.kind).stir(random, object.id, world).forEach(each -> send(client, each));
        }
        if (random.oneIn(2)) {
            closing = busiest();
        }
    }

    private Command.Builder command(SimulatedClient client) {
        return guarded(
                random.oneIn(12) && world.objects.size() >= 4
                        ? new TransactionGenerator(random, world, () -> guarded(operation(client))).next()
                        : operation(client));
    }

    private Command.Builder guarded(Command.Builder command) {
        if (random.oneIn(8)) {
            Guard guard = world.anyToken(random);
            if (guard != null) {
                command.addGuards(guard);
            }
        }
        return command;
    }

    private Command.Builder operation(SimulatedClient client) {
        if (watched && random.oneIn(40)) {
            return subscribing();
        }
        int throwOf = random.below(100);
        if (throwOf < 6 || world.objects.size() < 4) {
            return opening(random.pick(KindGenerators.WEIGHTED));
        }
        if (throwOf < 7) {
            return creating();
        }
        if (throwOf < 9) {
            return Command.newBuilder()
                    .setDelete(DeleteObject.newBuilder().setName(name(random.pick(KindGenerators.WEIGHTED))));
        }
        if (throwOf < 10) {
            return dropping(client.session);
        }
        if (throwOf < 15) {
            return Command.newBuilder()
                    .setCancel(Cancel.newBuilder()
                            .setSequence(random.oneIn(5) ? random.below(30) : anyWait(client.session)));
        }
        if (throwOf < 16) {
            return random.oneIn(2)
                    ? Command.newBuilder()
                    : Command.newBuilder().setRefused(Refusal.newBuilder().setCode(RefusalCode.TOO_LARGE));
        }
        if (throwOf < 18) {
            return ExpiryModel.command(random, name(random.pick(KindGenerators.WEIGHTED)));
        }
        Command.Builder duty = random.oneIn(3) ? duty(client.session) : null;
        if (duty != null) {
            return duty;
        }
        Kind kind = kinds.any(random);
        if (!random.oneIn(5) && world.objects().stream().noneMatch(object -> object.kind == kind)) {
            return opening(kind);
        }
        long object = anyObject(kind);
        Command.Builder taking =
                client.greedy && !random.oneIn(3) ? KindGenerators.of(kind).taking(random, object) : null;
        return taking != null ? taking : KindGenerators.of(kind).command(random, object, client.session, world);
    }

    /** Returns a command with which the session releases something; null if it holds nothing. */
    private Command.@Nullable Builder duty(long session) {
        List<Command.Builder> duties = world.objects().stream()
                .map(object -> object.duty(random, session, world))
                .filter(Objects::nonNull)
                .toList();
        return duties.isEmpty() ? null : random.pick(duties);
    }

    /** Returns an object, in most cases of that kind. */
    private long anyObject(Kind kind) {
        if (random.oneIn(40)) {
            return WorldModel.NEVER_AN_ID + random.below(3);
        }
        int dead = world.lives.dead.size();
        if (dead > 0 && random.oneIn(25)) {
            return world.lives.dead.get(dead - 1 - random.below(Math.min(5, dead)));
        }
        if (random.oneIn(40)) {
            return world.liveObject(random);
        }
        List<Long> fitting = world.objects.values().stream()
                .filter(object -> object.kind == kind)
                .map(object -> object.id)
                .toList();
        return fitting.isEmpty() ? WorldModel.NEVER_AN_ID : random.pick(fitting);
    }

    /** Returns the sequence of a waiting command of the session; 0 if there is none. */
    private long anyWait(long session) {
        ModelSession own = world.sessions.get(session);
        return own == null || own.waits.isEmpty() ? 0 : random.pick(List.copyOf(own.waits.keySet()));
    }

    private Command.Builder opening(Kind kind) {
        String name = random.oneIn(50)
                ? random.oneIn(2) ? "" : "~1"
                : name(random.oneIn(15) ? random.pick(KindGenerators.WEIGHTED) : kind);
        OpenObject.Builder open = OpenObject.newBuilder()
                .setName(name)
                .setParameters(KindGenerators.of(kind).parameters(random, world));
        return Command.newBuilder().setOpen(random.oneIn(8) ? open.setTtlNanos(ExpiryModel.ttl(random)) : open);
    }

    private Command.Builder subscribing() {
        Kind kind = random.pick(KindGenerators.WEIGHTED);
        return Watcher.subscribing(random.pick(List.of("*", "KIND_*", kind + "/*", name(kind), "", "~*")));
    }

    private Command.Builder creating() {
        KindGenerator generator = KindGenerators.of(random.pick(KindGenerators.WEIGHTED));
        return Command.newBuilder()
                .setCreate(CreateObject.newBuilder().setParameters(generator.parameters(random, world)));
    }

    /** Returns a command that drops a handle, which the session has in most cases. */
    private Command.Builder dropping(long session) {
        ModelSession own = world.sessions.get(session);
        boolean any = own == null || own.handles.isEmpty() || random.oneIn(5);
        return Command.newBuilder()
                .setDrop(DropHandle.newBuilder()
                        .setObject(any ? world.liveObject(random) : random.pick(List.copyOf(own.handles))));
    }

    private String name(Kind kind) {
        return kind + "/" + random.below(NAMES_A_KIND);
    }

    /** Delivers the outcomes to the clients, or loses them on their way. */
    void deliver(ApplyResult applied) {
        applied.opened().forEach(session -> clients.add(new SimulatedClient(session.value(), random.oneIn(2))));
        opening -= applied.opened().size();
        applied.ended()
                .forEach(ended -> clients.removeIf(
                        client -> client.session == ended.session().value()));
        for (SimulatedClient client : clients) {
            if (client.crashed) {
                continue;
            }
            boolean lost = random.oneIn(12);
            for (ApplyResult.Completion reported : applied.completions()) {
                if (!lost && reported.session().value() == client.session) {
                    client.receive(reported);
                }
            }
            boolean broken = applied.violations().stream()
                    .anyMatch(violation -> violation.session().value() == client.session);
            if (lost || broken) {
                client.reconnect(random);
            }
        }
    }
}
