// SPDX-License-Identifier: Apache-2.0
package io.holdfast.cli.dump;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.util.JsonFormat;
import io.holdfast.cli.common.Json;
import io.holdfast.client.HoldfastClient;
import io.holdfast.client.errors.NoSuchObjectException;
import io.holdfast.protocol.text.TextInput;
import io.holdfast.protocol.v1.ArraySetRange;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.DictUpdate;
import io.holdfast.protocol.v1.ExpireObject;
import io.holdfast.protocol.v1.Opened;
import io.holdfast.protocol.v1.Parameters;
import io.holdfast.protocol.v1.QueueCommand;
import io.holdfast.protocol.v1.QueueShutdown;
import io.holdfast.protocol.v1.Reply;
import io.holdfast.protocol.v1.Slice;
import io.holdfast.protocol.v1.Value;
import io.holdfast.server.remote.CommandFailedException;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** One pass over a dump. Each line becomes one command, so that a refusal can name its line. */
public final class Load {
    /** Maximum length of a line. A byte of a command becomes at most six characters. */
    private static final int LINE_CHARACTERS = 20_000_000;

    private static final int WINDOW_COMMANDS = 1_000;
    private static final int WINDOW_BYTES = 4 << 20;

    private record Target(String label, long id, Parameters parameters, boolean isNew) {}

    private record Sent(long line, Supplier<Reply> reply) {}

    private final HoldfastClient client;
    private final RawSession requests;
    private final boolean merges;
    private final boolean writes;
    private final ValueReader values = new ValueReader(this::id);
    private final Map<String, Target> declared = new HashMap<>();
    private final Deque<Sent> window = new ArrayDeque<>();
    private long windowBytes;
    private @Nullable Target current;
    private long currentTtl;
    private long line;
    private long containers;
    private boolean needsEnd;
    private boolean hasWritten;

    /**
     * Creates a pass.
     *
     * @param merges true if a container may exist
     * @param writes false to check the lines and the names, and change nothing
     */
    public Load(HoldfastClient client, boolean merges, boolean writes) {
        this.client = client;
        this.requests = new RawSession(client);
        this.merges = merges;
        this.writes = writes;
    }

    /**
     * Reads the stream to its end, and returns the number of containers.
     *
     * @throws CommandFailedException with the name of the source, the line and the cause
     */
    public long read(InputStream in, String source) {
        try {
            lines(new BufferedReader(TextInput.reader(in)));
            return containers;
        } catch (IOException | RuntimeException e) { // refusals have many of the JDK's types
            String problem = e instanceof IOException failure
                    ? " or a later one " + TextInput.problem(failure)
                    : ": " + String.valueOf(e.getMessage()).replaceFirst("\\.$", "");
            throw new CommandFailedException(
                    source + ", line " + line + problem
                            + (hasWritten ? ". A part was loaded, and stays." : ". Nothing was loaded."),
                    e);
        }
    }

    private void lines(Reader reader) throws IOException {
        boolean isEmpty = true;
        for (line = 1; ; line++) {
            Optional<String> text = TextInput.line(reader, LINE_CHARACTERS, "\n");
            if (text.isEmpty()) {
                break;
            }
            if (!text.get().isBlank()) {
                apply(new Fields(Json.read(text.get())));
                isEmpty = false;
            }
        }
        finishContainer();
        awaitWindow();
        if (needsEnd || isEmpty) {
            throw incomplete();
        }
    }

    private static IllegalArgumentException incomplete() {
        return new IllegalArgumentException("the dump is incomplete, because its line {\"end\":true} is missing");
    }

    private void apply(Fields fields) {
        if (fields.has("holdfast_dump")) {
            if (needsEnd) {
                throw incomplete();
            }
            if (fields.number("holdfast_dump") != Dump.FORMAT) {
                throw new IllegalArgumentException("the format is unknown; use the release that has written the dump");
            }
            needsEnd = true;
        } else if (fields.has("end")) {
            needsEnd = !fields.flag("end");
            finishContainer();
            declared.keySet().removeIf(label -> label.startsWith("~")); // the next dump has its own labels
        } else if (fields.has("declare")) {
            Target target = open(fields.text("declare"), fields.nanos("ttl"), fields);
            declared.put(target.label(), target);
            if (declared.size() > Dump.REFERRED) {
                throw new IllegalArgumentException("more than " + Dump.REFERRED + " objects are declared");
            }
        } else if (fields.has("object")) {
            beginContainer(fields);
        } else if (current == null) {
            throw new IllegalArgumentException("a line with the field 'object' must precede contents");
        } else {
            Command.Builder command = content(current, fields);
            fields.requireAllTaken();
            send(command);
        }
        fields.requireAllTaken();
    }

    private void beginContainer(Fields fields) {
        finishContainer();
        String label = fields.text("object");
        if (label.startsWith("~")) {
            long unused = id(label); // without a reference, the contents would end with this session
        }
        currentTtl = fields.nanos("ttl");
        current = open(label, 0, fields);
        if (!current.isNew() && !merges) {
            throw new IllegalArgumentException("'" + label + "' exists; delete it, or add --merge");
        }
        containers++;
    }

    /** Sets the time to live last, so that the container does not expire while it is filled. */
    private void finishContainer() {
        if (current != null && current.isNew() && currentTtl != 0) {
            send(Command.newBuilder()
                    .setExpire(
                            ExpireObject.newBuilder().setName(current.label()).setTtlNanos(currentTtl)));
        }
        current = null;
    }

    private long id(String label) {
        Target target = declared.get(label);
        if (target == null) {
            throw Fields.wrong(label, "declared in an earlier line");
        }
        return target.id();
    }

    private Target open(String label, long ttl, Fields fields) {
        Parameters parameters = parameters(fields);
        fields.requireAllTaken();
        Parameters kept = parameters.toBuilder().clearAttachment().build();
        Target known = declared.get(label);
        if (known != null) {
            if (!known.parameters().equals(kept)) {
                throw new IllegalArgumentException("'" + label + "' was declared with other parameters");
            }
            return known;
        }
        if (!writes) {
            return new Target(label, 0, kept, label.startsWith("~") || !exists(label));
        }
        Command.Builder command = Command.newBuilder();
        if (label.startsWith("~")) {
            command.getCreateBuilder().setParameters(parameters);
        } else {
            command.getOpenBuilder().setName(label).setParameters(parameters);
            if (ttl != 0) {
                command.getOpenBuilder().setTtlNanos(ttl);
            }
        }
        Opened opened = requests.send(command.build()).get().getOpened();
        hasWritten |= opened.getCreated();
        awaitWindow();
        return new Target(label, opened.getObject(), kept, opened.getCreated());
    }

    private boolean exists(String name) {
        try {
            Object unused = client.ttl(name);
            return true;
        } catch (NoSuchObjectException e) {
            return false;
        }
    }

    private Parameters parameters(Fields fields) {
        Parameters.Builder parameters = Parameters.newBuilder();
        try {
            JsonFormat.parser().merge(Json.write(fields.take("parameters")), parameters);
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalArgumentException("the parameters are wrong: " + e.getMessage(), e);
        }
        if (parameters.hasCondition()) {
            parameters.getConditionBuilder().setLock(id(fields.text("lock")));
        }
        if (parameters.hasQueue() && fields.has("dead_letter")) {
            parameters.getQueueBuilder().setDeadLetter(id(fields.text("dead_letter")));
        }
        if (parameters.hasValue() && !parameters.getValue().hasInitial()) {
            parameters
                    .getValueBuilder()
                    .setInitial(values.read("uw".contains(parameters.getValue().getTypecode()) ? "\0" : 0));
        }
        if (fields.has("attachment")) {
            parameters.setAttachment(values.read(fields.take("attachment")));
        }
        return parameters.build();
    }

    private Command.Builder content(Target target, Fields fields) {
        Command.Builder command = Command.newBuilder();
        long id = target.id();
        Supplier<Value> value = () -> values.read(fields.take("value"));
        switch (target.parameters().getKindCase()) {
            case VALUE ->
                command.getValueBuilder().setObject(id).getSetBuilder().setValue(value.get());
            case SET -> command.getSetBuilder().setObject(id).getUpdateBuilder().addAdd(value.get());
            case LIST ->
                command.getListBuilder().setObject(id).getExtendBuilder().addValues(value.get());
            case NAMESPACE ->
                command.getNamespaceBuilder()
                        .setObject(id)
                        .getSetBuilder()
                        .setName(fields.text("key"))
                        .setValue(value.get());
            case DICT -> entry(command.getDictBuilder().setObject(id).getUpdateBuilder(), fields);
            case QUEUE -> item(command.getQueueBuilder().setObject(id), fields);
            case ARRAY -> cells(command.getArrayBuilder().setObject(id).getSetRangeBuilder(), target, fields);
            default -> throw Fields.wrong(target.label(), "a container");
        }
        return command;
    }

    private void entry(DictUpdate.Builder update, Fields fields) {
        update.addEntries(values.entry(fields));
        if (fields.has("ttl")) {
            update.setTtlNanos(fields.nanos("ttl"));
        }
    }

    private void item(QueueCommand.Builder queue, Fields fields) {
        if (fields.has("shutdown") && fields.flag("shutdown")) {
            queue.setShutdown(QueueShutdown.getDefaultInstance());
        } else {
            queue.getPutBuilder()
                    .addValues(values.read(fields.take("value")))
                    .setDelayNanos(fields.nanos("delay"))
                    .setTimeoutNanos(0);
        }
    }

    private void cells(ArraySetRange.Builder range, Target array, Fields fields) {
        long index = fields.number("index");
        List<?> cells = fields.list("cells");
        range.setCells(values.cells(array.parameters().getArray().getTypecode(), cells))
                .setSlice(Slice.newBuilder().setStart(index).setStop(index + cells.size()));
    }

    private void send(Command.Builder builder) {
        if (writes) {
            Command command = builder.build();
            window.add(new Sent(line, requests.send(command)));
            hasWritten = true;
            windowBytes += command.getSerializedSize();
            if (window.size() >= WINDOW_COMMANDS || windowBytes >= WINDOW_BYTES) {
                awaitWindow();
            }
        }
    }

    private void awaitWindow() {
        long reached = line;
        for (Sent sent : window) {
            line = sent.line();
            if (sent.reply().get().hasTimedOut()) {
                throw new IllegalArgumentException("the queue is full; raise its maxsize");
            }
        }
        window.clear();
        windowBytes = 0;
        line = reached;
    }
}
