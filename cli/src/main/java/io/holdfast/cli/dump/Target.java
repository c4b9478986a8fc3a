// SPDX-License-Identifier: Apache-2.0
package io.holdfast.cli.dump;

import io.holdfast.protocol.v1.Opened;
import io.holdfast.protocol.v1.Parameters;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** An object that a dump names. The request that opens it may still be in flight. */
final class Target {
    final String label;

    /** The parameters, without the attachment. */
    final Parameters parameters;

    /** The line that has introduced the object. */
    final long line;

    private final Supplier<Opened> pending;
    private @Nullable Opened opened;

    Target(String label, Parameters parameters, long line, Supplier<Opened> pending) {
        this.label = label;
        this.parameters = parameters;
        this.line = line;
        this.pending = pending;
    }

    static boolean isAnonymous(String label) {
        return label.startsWith("~");
    }

    /** Waits for the answer of the cluster. */
    Opened opened() {
        if (opened == null) {
            try {
                opened = pending.get();
            } catch (RuntimeException e) {
                throw LineException.of(line, line, e);
            }
        }
        return opened;
    }

    long id() {
        return opened().getObject();
    }

    boolean isNew() {
        return opened().getCreated();
    }
}
