// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.holdfast.protocol.ClusterVersions;
import io.holdfast.protocol.ObjectId;
import io.holdfast.protocol.SessionId;
import io.holdfast.protocol.v1.Answer;
import io.holdfast.protocol.v1.Cancel;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.DeleteObject;
import io.holdfast.protocol.v1.InspectQuery;
import io.holdfast.protocol.v1.Inspection;
import io.holdfast.protocol.v1.OpenObject;
import io.holdfast.protocol.v1.Outcome;
import io.holdfast.protocol.v1.Parameters;
import io.holdfast.protocol.v1.Query;
import io.holdfast.protocol.v1.Reply;
import io.holdfast.protocol.v1.Value;
import io.holdfast.statemachine.access.Caller;
import io.holdfast.statemachine.core.ApplyContext;
import io.holdfast.statemachine.core.ApplyListener;
import io.holdfast.statemachine.core.ApplyResult;
import io.holdfast.statemachine.core.ApplyResult.Completion;
import io.holdfast.statemachine.core.ManualEntry;
import io.holdfast.statemachine.core.ReadContext;
import io.holdfast.statemachine.log.AcknowledgeOutcomes;
import io.holdfast.statemachine.log.CloseSession;
import io.holdfast.statemachine.log.CollectGarbage;
import io.holdfast.statemachine.log.ExpireSessions;
import io.holdfast.statemachine.log.LogEntry;
import io.holdfast.statemachine.log.LogItem;
import io.holdfast.statemachine.log.OpenSession;
import io.holdfast.statemachine.log.SessionCommand;
import io.holdfast.statemachine.log.SessionMode;
import io.holdfast.statemachine.store.MemoryStore;
import io.holdfast.statemachine.store.SnapshotView;
import io.holdfast.statemachine.store.View;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Kernel over a store on the heap, for tests. Each call applies one entry. Calls are methods, or lines of text with the
 * command and the expected outcomes, in order:
 *
 * <pre>
 * a open L lock          | a created
 * a lock.acquire L       | a granted #1
 * b lock.acquire L 5s    | -
 * a lock.release L #1    | b granted #2, a ok
 * </pre>
 *
 * <p>A session opens with its first command. {@code #1} is the first token in the script. {@code if L#1} behind a
 * command is a guard, and {@code ack 1,2} acknowledges outcomes. {@code a received 1,2} acknowledges them without a
 * command. {@code a create X lock} creates an anonymous object, which the script calls X. {@code a drop X} drops the
 * handle to it. {@code a ttl D 5s} sets the time to live of a name, and {@code a ttl D} removes it. Other lines are
 * {@code tick 5s}, {@code close a}, {@code expire a b} and {@code restart}. {@code a retain X} retains a handle, {@code
 * keeping} before a command retains its results, and {@code attach v} ends parameters with an attachment.
 */
public final class Script {
    public static final long SECOND = 1_000_000_000L;

    private final Map<String, SessionId> sessions = new LinkedHashMap<>();
    private final Map<SessionId, Long> sequences = new LinkedHashMap<>();
    private final Map<String, ObjectId> objects = new LinkedHashMap<>();
    /** Names in the script for objects without a name, by the command that created them. */
    private final Map<SessionCommand, String> anonymous = new LinkedHashMap<>();

    private final List<Long> tokens = new ArrayList<>();
    private final List<SessionCommand> sent = new ArrayList<>();
    private MemoryStore store = new MemoryStore();
    private Kernel kernel = new Kernel(store);
    private long term = 1;
    private long time;
    private int work;
    private int version = ClusterVersions.LATEST;
    private boolean acknowledgesAtOnce;
    private SessionMode mode = SessionMode.STREAM;
    private ApplyResult applied;

    /** Sets the cluster version of the next entries. The default is the latest. */
    public Script version(int clusterVersion) {
        version = clusterVersion;
        return this;
    }

    public Kernel kernel() {
        return kernel;
    }

    public MemoryStore store() {
        return store;
    }

    /** Returns the committed rows. */
    public View view() {
        return new SnapshotView(store);
    }

    /** Returns the result of the last entry. */
    public ApplyResult applied() {
        return applied;
    }

    // Entries of the log.

    public ApplyResult apply(LogItem... items) {
        return apply(time, items);
    }

    public ApplyResult apply(long timeNanos, LogItem... items) {
        LogEntry entry = LogEntry.newBuilder()
                .setTimeNanos(timeNanos)
                .setWork(work)
                .setVersion(version)
                .addAllItems(List.of(items))
                .build();
        applied = kernel.apply(kernel.appliedIndex() + 1, term, entry, ApplyListener.NONE);
        return applied;
    }

    /** Sets the work that each of the next entries may do; 0 for the default budget. */
    public void work(int units) {
        work = units;
    }

    /** Lets the clients of sessions that open from now on acknowledge returnable outcomes at once. */
    public Script acknowledgeAtOnce() {
        acknowledgesAtOnce = true;
        return this;
    }

    /** Lets sessions that open from now on make single calls. {@code key k} before a command is its request key. */
    public Script singleCalls() {
        mode = SessionMode.CALLS;
        return this;
    }

    /** Lets sessions that open from now on stand for callers without a session. */
    public Script sharedCalls() {
        mode = SessionMode.SHARED_CALLS;
        return this;
    }

    public static ByteString requestKey(String text) {
        return ByteString.copyFromUtf8("%16s".formatted(text));
    }

    /** Acknowledges outcomes without a command. */
    public ApplyResult acknowledge(SessionId session, List<Long> sequences) {
        return apply(LogItem.newBuilder()
                .setAcknowledge(AcknowledgeOutcomes.newBuilder()
                        .setSession(session.value())
                        .addAllSequences(sequences))
                .build());
    }

    /** Applies the items with one entry and the remaining ones with empty entries, and returns all completions. */
    public List<Completion> applyAll(LogItem... items) {
        List<Completion> all = new ArrayList<>(apply(items).completions());
        while (applied.backlog() > 0) {
            all.addAll(apply().completions());
        }
        return all;
    }

    /** Applies empty entries until no work is left, and returns their results and that of the last entry. */
    public List<ApplyResult> finish() {
        List<ApplyResult> all = new ArrayList<>(List.of(applied));
        while (applied.isUnfinished()) {
            assertThat(all).as("entries without an end").hasSizeLessThan(100_000);
            all.add(apply());
        }
        return all;
    }

    /** Begins a garbage collection, unless one is running. */
    public ApplyResult collect(int rowsAnEntry) {
        return apply(LogItem.newBuilder()
                .setCollect(CollectGarbage.newBuilder().setRowsAnEntry(rowsAnEntry))
                .build());
    }

    /**
     * Applies an entry that changes the state directly, in a way that no command does, and continues with a new kernel.
     */
    public void change(Consumer<ApplyContext> change) {
        ManualEntry.apply(store, new Kinds(), change);
        restart();
    }

    /** Applies an empty entry after that time. */
    public ApplyResult tick(long nanos) {
        time += nanos;
        return apply();
    }

    /** Begins the term of a new leader. */
    public void newTerm() {
        term++;
    }

    public SessionId open(String name) {
        return open(name, 0);
    }

    /** Opens a session of the user with that id. */
    public SessionId open(String name, long user) {
        OpenSession open = OpenSession.newBuilder()
                .setUser(user)
                .setMode(mode)
                .setClientName(name)
                .setHost("host-of-" + name)
                .setTtlNanos(10 * SECOND)
                .setSecret(ByteString.copyFromUtf8("secret of " + name))
                .setAcknowledgesAtOnce(acknowledgesAtOnce)
                .build();
        SessionId session =
                apply(LogItem.newBuilder().setOpen(open).build()).opened().get(0);
        sessions.put(name, session);
        sequences.put(session, 0L);
        return session;
    }

    /** Returns the session of that name, and opens it if necessary. */
    public SessionId session(String name) {
        SessionId known = sessions.get(name);
        return known != null ? known : open(name);
    }

    public ApplyResult close(SessionId session) {
        return apply(LogItem.newBuilder()
                .setClose(CloseSession.newBuilder().setSession(session.value()))
                .build());
    }

    public ApplyResult expire(SessionId... expired) {
        return expire(term, expired);
    }

    public ApplyResult expire(long ofTerm, SessionId... expired) {
        ExpireSessions.Builder expire = ExpireSessions.newBuilder().setTerm(ofTerm);
        for (SessionId session : expired) {
            expire.addSessions(session.value());
        }
        return apply(LogItem.newBuilder().setExpire(expire).build());
    }

    /** Returns an item with the next command of the session. */
    public LogItem item(SessionId session, Command.Builder command) {
        long sequence = sequences.merge(session, 1L, Long::sum);
        SessionCommand item = SessionCommand.newBuilder()
                .setSession(session.value())
                .setCommand(command.setSequence(sequence))
                .build();
        sent.add(item);
        return LogItem.newBuilder().setCommand(item).build();
    }

    /** Sends the next command of the session, and returns its sequence. */
    public long send(SessionId session, Command.Builder command) {
        LogItem item = item(session, command);
        apply(item);
        return item.getCommand().getCommand().getSequence();
    }

    /** Sends a command again without a change. */
    public ApplyResult resend(SessionId session, long sequence) {
        return apply(
                LogItem.newBuilder().setCommand(original(session, sequence)).build());
    }

    private SessionCommand original(SessionId session, long sequence) {
        return sent.stream()
                .filter(item -> item.getSession() == session.value()
                        && item.getCommand().getSequence() == sequence)
                .findFirst()
                .orElseThrow();
    }

    /** Sends the next command of the session, which must not wait, and returns its outcome. */
    public Outcome call(SessionId session, Command.Builder command) {
        return outcome(session, send(session, command));
    }

    /** Returns the outcome of a command that the last entry completed. */
    public Outcome outcome(SessionId session, long sequence) {
        return applied.completions().stream()
                .filter(reported -> reported.session().equals(session) && reported.sequence() == sequence)
                .findFirst()
                .orElseThrow(
                        () -> new AssertionError("the last entry has no outcome of " + sequence + " of " + session))
                .outcome();
    }

    /** Opens an object. This must succeed. */
    public ObjectId openObject(SessionId session, String name, Parameters parameters) {
        Outcome outcome = call(session, opening(name, parameters));
        assertThat(outcome.getDone().hasOpened()).as("%s", outcome).isTrue();
        ObjectId object = new ObjectId(outcome.getDone().getOpened().getObject());
        objects.put(name, object);
        return object;
    }

    public static Command.Builder opening(String name, Parameters parameters) {
        return Command.newBuilder()
                .setOpen(OpenObject.newBuilder().setName(name).setParameters(parameters));
    }

    public static Command.Builder deleting(String name) {
        return Command.newBuilder().setDelete(DeleteObject.newBuilder().setName(name));
    }

    public static Command.Builder cancelling(long sequence) {
        return Command.newBuilder().setCancel(Cancel.newBuilder().setSequence(sequence));
    }

    /** Continues with a new kernel, over a copy of the store. */
    public void restart() {
        store = store.copy();
        kernel = new Kernel(store);
    }

    // Queries.

    public Answer ask(Query.Builder query) {
        return kernel.answer(
                new ReadContext(kernel.view(), kernel.logTime(), kernel.revision()), query.build(), Caller.NODE);
    }

    public Inspection inspect(ObjectId object) {
        return ask(Query.newBuilder().setInspect(InspectQuery.newBuilder().setObject(object.value())))
                .getInspection();
    }

    // Lines of text.

    /** Applies each line as an entry, and compares the outcomes. */
    public Script play(String lines) {
        lines.lines()
                .map(String::strip)
                .filter(line -> !line.isEmpty() && !line.startsWith("//"))
                .forEach(this::line);
        return this;
    }

    private void line(String line) {
        int bar = line.lastIndexOf('|');
        assertThat(answer(line.substring(0, bar)))
                .as(line)
                .isEqualTo(line.substring(bar + 1).strip());
    }

    /** Applies a line without outcomes, and returns them. */
    public String answer(String line) {
        act(List.of(line.strip().split(" +")));
        return reported();
    }

    private void act(List<String> words) {
        List<String> rest = words.subList(1, words.size());
        switch (words.get(0)) {
            case "tick" -> tick(nanos(rest.get(0)));
            case "close" -> close(session(rest.get(0)));
            case "expire" -> expire(rest.stream().map(this::session).toArray(SessionId[]::new));
            case "restart" -> {
                restart();
                apply();
            }
            default -> command(session(words.get(0)), rest);
        }
    }

    private void command(SessionId session, List<String> words) {
        if (words.get(0).equals("again")) {
            resend(session, Long.parseLong(words.get(1)));
            return;
        }
        if (words.get(0).equals("received")) {
            acknowledge(
                    session,
                    Stream.of(words.get(1).split(",")).map(Long::valueOf).toList());
            return;
        }
        long sequence = send(session, KindDsls.command(this, words));
        if (words.get(0).equals("create")) {
            anonymous.put(original(session, sequence), words.get(1));
        }
    }

    /** Returns the object that was opened under that name last. {@code 123} is the object with that id. */
    public ObjectId object(String name) {
        ObjectId object = objects.get(name);
        return object != null ? object : new ObjectId(Long.parseLong(name));
    }

    /** Returns a token. {@code #1} is the first token of the script, {@code 123} is the token 123. */
    public long token(String text) {
        return text.startsWith("#") ? tokens.get(Integer.parseInt(text.substring(1)) - 1) : Long.parseLong(text);
    }

    public String tellToken(long token) {
        if (!tokens.contains(token)) {
            tokens.add(token);
        }
        return "#" + (tokens.indexOf(token) + 1);
    }

    public Value value(String text) {
        return TestValues.value(text, this::object);
    }

    public String tell(Value value) {
        return TestValues.tell(value, object -> "@" + name(object));
    }

    private String name(ObjectId object) {
        return objects.entrySet().stream()
                .filter(entry -> entry.getValue().equals(object))
                .map(Map.Entry::getKey)
                .findFirst()
                .orElse(String.valueOf(object.value()));
    }

    /** Returns the nanoseconds of a duration: {@code 0}, {@code 100ms}, {@code 5s}, or a number of nanoseconds. */
    public static long nanos(String text) {
        if (text.endsWith("ms")) {
            return Long.parseLong(text.substring(0, text.length() - 2)) * 1_000_000L;
        }
        return text.endsWith("s")
                ? Long.parseLong(text.substring(0, text.length() - 1)) * SECOND
                : Long.parseLong(text);
    }

    /** Returns the outcomes of the last entry as text. */
    public String reported() {
        String reported = applied.completions().stream()
                .map(completion -> sessionName(completion.session()) + " "
                        + tell(completion.session(), completion.sequence(), completion.outcome()))
                .collect(Collectors.joining(", "));
        return reported.isEmpty() ? "-" : reported;
    }

    private String sessionName(SessionId session) {
        return sessions.entrySet().stream()
                .filter(entry -> entry.getValue().equals(session))
                .map(Map.Entry::getKey)
                .findFirst()
                .orElse(session.toString());
    }

    String tell(SessionId session, long sequence, Outcome outcome) {
        if (outcome.hasRefused()) {
            int step = outcome.getRefused().getStep();
            return outcome.getRefused().getCode().name() + (step == 0 ? "" : "@" + step);
        }
        Reply reply = outcome.getDone();
        if (reply.hasWaitsAs()) {
            return "waits as " + reply.getWaitsAs();
        }
        return switch (reply.getReplyCase()) {
            case ACKNOWLEDGED -> "ok";
            case DECIDED -> reply.getDecided() ? "true" : "false";
            case TIMED_OUT -> "timed-out";
            case OPENED -> {
                SessionCommand original = original(session, sequence);
                String name = anonymous.getOrDefault(
                        original, original.getCommand().getOpen().getName());
                objects.put(name, new ObjectId(reply.getOpened().getObject()));
                yield reply.getOpened().getCreated() ? "created" : "opened";
            }
            case SUBSCRIBED -> reply.getSubscribed().getSince() == reply.getRevision() ? "subscribed" : "renewed";
            case LOCK -> KindDsls.reply(this, "lock", reply);
            case VALUE -> KindDsls.reply(this, "value", reply);
            case DICT -> KindDsls.reply(this, "dict", reply);
            case SET -> KindDsls.reply(this, "set", reply);
            case SEMAPHORE -> KindDsls.reply(this, "semaphore", reply);
            case CONDITION -> KindDsls.reply(this, "condition", reply);
            case BARRIER -> KindDsls.reply(this, "barrier", reply);
            case QUEUE -> KindDsls.reply(this, "queue", reply);
            case LIST -> KindDsls.reply(this, "list", reply);
            case ARRAY -> KindDsls.reply(this, "array", reply);
            case RATE_LIMITER -> KindDsls.reply(this, "rate_limiter", reply);
            case TRANSACTION -> TransactionDsl.reply(this, reply.getTransaction());
            case REPLY_NOT_SET -> throw new AssertionError("the reply has no content");
        };
    }
}
