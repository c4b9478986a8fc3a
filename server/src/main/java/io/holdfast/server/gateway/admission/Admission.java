// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.gateway.admission;

import com.google.protobuf.Descriptors.FieldDescriptor;
import io.holdfast.protocol.ClusterVersions;
import io.holdfast.protocol.Limits;
import io.holdfast.protocol.UnknownFields;
import io.holdfast.protocol.ValueParts;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.Refusal;
import io.holdfast.protocol.v1.RefusalCode;
import io.holdfast.server.gateway.log.VersionGate;
import io.holdfast.statemachine.core.RequestKeys;
import io.holdfast.statemachine.usage.UsageLedger;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Refuses commands before they enter the log. The refusal replaces the operation there, so that the sequences of the
 * session have no gap, and the client receives the same refusal whenever it sends the command again.
 */
public final class Admission {
    /** Commands with fewer bytes are below all limits but that of values: no limit of a count is lower. */
    private static final int SMALL_BYTES = 4_000;

    private final int maxValueBytes;
    private final VersionGate versions;
    private final Supplier<Optional<LowDisk>> lowDisk;
    private final Consumer<String> refusedBounds;
    private final Predicate<String> exists;

    /**
     * @param maxValueBytes the limit of a value
     * @param lowDisk returns a node whose disk is low; empty if there is none
     * @param refusedBounds receives the name of the limit, for each refusal that has one
     * @param exists tests whether an object has a name; it is called only while a disk is low
     */
    public Admission(
            int maxValueBytes,
            Supplier<Optional<LowDisk>> lowDisk,
            Consumer<String> refusedBounds,
            VersionGate versions,
            Predicate<String> exists) {
        this.exists = exists;
        this.versions = versions;
        this.maxValueBytes = maxValueBytes;
        this.lowDisk = lowDisk;
        this.refusedBounds = refusedBounds;
    }

    /** Loads the descriptors and classes that any command needs, which takes about 300 ms. */
    public static void loadDescriptors() {
        var _ = Command.getDefaultInstance().getAllFields();
    }

    /**
     * Loads the classes of the commands of all kinds. Followers do not use them, so the first commands after a failover
     * would otherwise wait for them.
     */
    public static void loadKinds() {
        for (FieldDescriptor operation :
                Command.getDescriptor().getOneofs().get(0).getFields()) {
            Object empty = Command.getDefaultInstance().getField(operation);
            var _ = UnknownFields.areIn(
                    Command.newBuilder().setField(operation, empty).build());
        }
    }

    /** Returns the command for the log: the command itself, or its refusal. */
    public Command admit(Command command) {
        Refusal refusal = refusal(command);
        return refusal == null ? command : refuse(command, refusal);
    }

    /** Returns the node because of which the state machine must refuse an admitted command that grows; or empty. */
    public String lowDisk() {
        Optional<LowDisk> low = lowDisk.get();
        return low.isPresent() && measuresGrowth() ? low.get().node() : "";
    }

    /** Counts a refusal that names a limit. */
    public void count(Refusal refusal) {
        if (!refusal.getBound().isEmpty()) {
            refusedBounds.accept(refusal.getBound());
        }
    }

    /** Returns the command for the log, with a refusal in place of its operation. */
    public Command refuse(Command command, Refusal refusal) {
        count(refusal);
        Command.Builder refused = Command.newBuilder(); // any other field may be one that a member does not know
        if (command.getRequestKey().size() == RequestKeys.KEY_BYTES
                && versions.current().getAsInt() >= ClusterVersions.CALLS) {
            // An earlier copy may have taken effect.
            refused.setRequestKey(command.getRequestKey()).setRequestDigest(command.getRequestDigest());
        }
        return refused.setSequence(command.getSequence())
                .addAllAcknowledged(command.getAcknowledgedList())
                .setRefused(refusal)
                .build();
    }

    private @Nullable Refusal refusal(Command command) {
        if (command.hasRefused()) {
            return refusal(RefusalCode.INVALID_ARGUMENT, "", "A client cannot send a refusal.");
        }
        if (UnknownFields.areIn(command)) {
            return refusal(
                    RefusalCode.UNSUPPORTED,
                    "",
                    "This version of the server does not support a field of the command. Use a client of a matching"
                            + " release.");
        }
        Optional<String> tooNew = versions.problem(command);
        if (tooNew.isPresent()) {
            return refusal(RefusalCode.UNSUPPORTED, "", tooNew.get());
        }
        Optional<LowDisk> low = lowDisk.get();
        if (low.isEmpty() && command.getSerializedSize() < Math.min(SMALL_BYTES, maxValueBytes)) {
            return null;
        }
        CommandValues values = CommandValues.of(command);
        if (low.isPresent() && values.grows() && !mayTry(command, values, low.get()) && !reopens(command)) {
            return UsageLedger.lowDiskRefusal(low.get().node());
        }
        Refusal tooMany = tooMany(command, values);
        return tooMany != null ? tooMany : tooLarge(values);
    }

    /**
     * Returns whether the state machine decides if the command grows. A large overwrite takes space until the next
     * compaction, even if the state does not grow, so it must not use up the last reserve of a node.
     */
    private boolean mayTry(Command command, CommandValues values, LowDisk low) {
        return values.overwrites()
                && (measuresGrowth() || command.hasValue()) // a Value of those earlier versions cannot grow
                && !(low.isVeryLow() && command.getSerializedSize() >= SMALL_BYTES);
    }

    private boolean measuresGrowth() {
        return versions.current().getAsInt() >= ClusterVersions.QUOTAS;
    }

    /** Returns whether a command opens an existing object. A delete may still be in flight. */
    private boolean reopens(Command command) {
        return command.hasOpen() && exists.test(command.getOpen().getName());
    }

    private static @Nullable Refusal tooMany(Command command, CommandValues values) {
        int single = values.stored().size() - values.entries();
        if (single > Limits.BULK_VALUES) {
            return tooMany("bulk-values", "values", single, Limits.BULK_VALUES);
        }
        int entries = values.entries() + values.keys();
        if (entries > Limits.UPDATE_ENTRIES) {
            return tooMany("update-entries", "entries", entries, Limits.UPDATE_ENTRIES);
        }
        int parts = values.stored().size() + values.keys() > 1 || command.hasTransaction() ? ValueParts.in(command) : 0;
        if (parts > Limits.VALUE_PARTS) {
            return tooMany("value-parts", "parts in its lists and maps", parts, Limits.VALUE_PARTS);
        }
        if (command.getAcknowledgedCount() > Limits.ACKNOWLEDGED_PER_COMMAND) {
            return tooMany(
                    "acknowledged-per-command",
                    "acknowledged outcomes",
                    command.getAcknowledgedCount(),
                    Limits.ACKNOWLEDGED_PER_COMMAND);
        }
        return ReferenceCount.isAbove(Limits.REFERENCES_PER_COMMAND, values.stored())
                ? refusal(
                        RefusalCode.TOO_LARGE,
                        "references-per-command",
                        "The values of the command contain more than " + Limits.REFERENCES_PER_COMMAND
                                + " references to objects. Send several commands, or split the value.")
                : null;
    }

    private static Refusal tooMany(String bound, String elements, int count, int limit) {
        return refusal(
                RefusalCode.TOO_LARGE,
                bound,
                "The command has " + count + " " + elements + "; the limit is " + limit + ". Send several commands.");
    }

    private @Nullable Refusal tooLarge(CommandValues values) {
        if (values.mostParts() > Limits.VALUE_PARTS) {
            return refusal(
                    RefusalCode.TOO_LARGE,
                    "value-parts",
                    "The lists and maps in the value have " + values.mostParts() + " parts; the limit is "
                            + Limits.VALUE_PARTS + ". Store the data as bytes, or in a shared list, dict or array.");
        }
        return values.largestBytes() <= maxValueBytes
                ? null
                : refusal(
                        RefusalCode.TOO_LARGE,
                        "limits.value-bytes",
                        "The value has " + values.largestBytes() + " bytes; the limit is " + maxValueBytes
                                + ". Split the value, or raise limits.value-bytes on all nodes.");
    }

    private static Refusal refusal(RefusalCode code, String bound, String detail) {
        return Refusal.newBuilder()
                .setCode(code)
                .setBound(bound)
                .setDetail(detail)
                .build();
    }
}
