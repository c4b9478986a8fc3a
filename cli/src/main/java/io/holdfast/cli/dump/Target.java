// SPDX-License-Identifier: Apache-2.0
package io.holdfast.cli.dump;

import io.holdfast.protocol.v1.Allowance;
import io.holdfast.protocol.v1.Answer;
import io.holdfast.protocol.v1.Inspection;
import io.holdfast.protocol.v1.Kind;
import io.holdfast.protocol.v1.Parameters;
import io.holdfast.protocol.v1.Query;
import io.holdfast.statemachine.contents.ContentAdapter;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** An object that a dump names. The request that opens it may still be in flight. */
final class Target {
    /** The allowance of an object for which the cluster has reported none. */
    static final Allowance UNCHECKED = Allowance.newBuilder()
            .setRead(true)
            .setWrite(true)
            .setCreate(true)
            .setManage(true)
            .build();

    /** The answer of the cluster. */
    record Found(long id, boolean isNew, Allowance allowance) {}

    final String label;

    /** The parameters, without the attachment. */
    final Parameters parameters;

    /** The line that has introduced the object. */
    final long line;

    private final Supplier<Found> pending;
    private @Nullable Found opened;
    private long sections;

    Target(String label, Parameters parameters, long line, Supplier<Found> pending) {
        this.label = label;
        this.parameters = parameters;
        this.line = line;
        this.pending = pending;
    }

    static boolean isAnonymous(String label) {
        return label.startsWith("~");
    }

    /** Waits for the answer of the cluster. */
    private Found opened() {
        if (opened == null) {
            try {
                opened = pending.get();
            } catch (RuntimeException e) {
                throw LineException.of(line, line, e);
            }
        }
        return opened;
    }

    /** Returns a new adapter; empty if the object is no container. */
    Optional<ContentAdapter> contents(RawSession requests) {
        return contents(id(), parameters, requests::ask);
    }

    /** Returns an adapter that knows only the parameters; empty if they describe no container. */
    static Optional<ContentAdapter> unopened(Parameters parameters) {
        return contents(0, parameters, query -> {
            throw new IllegalStateException("the object is not open");
        });
    }

    private static Optional<ContentAdapter> contents(
            long id, Parameters parameters, Function<Query.Builder, Answer> ask) {
        if (parameters.getKindCase() == Parameters.KindCase.KIND_NOT_SET) {
            return Optional.empty();
        }
        Inspection.Builder object = Inspection.newBuilder().setObject(id).setParameters(parameters);
        object.setKind(Kind.valueOf("KIND_" + parameters.getKindCase()));
        return Dump.contents(object.build(), ask);
    }

    long id() {
        return opened().id();
    }

    boolean isNew() {
        return opened().isNew();
    }

    boolean isAnswered() {
        return opened != null;
    }

    void beginSection() {
        sections++;
    }

    /** Returns whether the object is new, and no earlier section of the dump has filled it. */
    boolean isFresh() {
        return isNew() && sections <= 1;
    }

    Allowance allowance() {
        return opened().allowance();
    }

    /** Returns the exception for a missing right. */
    LineException lacks(String right) {
        String problem = "the user lacks the right '" + right + "' to '" + label + "'; see 'holdfast grant add'";
        return LineException.of(line, line, new IllegalArgumentException(problem));
    }
}
