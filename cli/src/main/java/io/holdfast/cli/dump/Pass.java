// SPDX-License-Identifier: Apache-2.0
package io.holdfast.cli.dump;

import io.holdfast.protocol.v1.Parameters;
import io.holdfast.statemachine.contents.ContentAdapter;
import io.holdfast.statemachine.contents.ContentAdapter.Entry;
import java.util.Optional;
import java.util.function.Supplier;

/** The receiver of the lines of a dump. {@link #open} runs ahead of the other methods, which follow the lines. */
interface Pass {
    /** Sends the requests that open an object. The result blocks until it has their answers. */
    Supplier<Target.Found> open(String label, Parameters parameters, long ttlNanos);

    /** Handles the first line of an object that later lines refer to. */
    void declare(Target object, long ttlNanos);

    /** Begins a container, and returns its adapter; empty if the object has no contents. */
    Optional<ContentAdapter> begin(Target container, long ttlNanos, long line);

    /** Adds to the container that has begun last. */
    void add(Target container, ContentAdapter contents, Entry entry, long line);

    /** Ends a dump, and waits for all requests. */
    void end();

    /** Ends the input, which may have several dumps. */
    default void endFile() {}
}
