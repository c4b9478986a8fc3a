// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.history;

import java.util.List;
import java.util.function.LongSupplier;

/**
 * Writes the records of one worker. Safe for any thread.
 *
 * @param session returns the current session of the worker's client
 */
public record Recorder(HistoryFile file, String worker, LongSupplier session) {

    /** Records an invocation. Call it before the operation can have any effect. */
    public HistoryRecord invoke(String key, String name, List<Long> arguments) {
        HistoryRecord invocation = new HistoryRecord(
                System.nanoTime(),
                file.nextId(),
                RecordType.INVOKE,
                worker,
                session.getAsLong(),
                key,
                name,
                arguments,
                "");
        file.write(invocation);
        return invocation;
    }

    /** Records the end of an operation. */
    public void complete(HistoryRecord invocation, RecordType type, List<Long> result, String detail) {
        file.write(new HistoryRecord(
                System.nanoTime(),
                invocation.id(),
                type,
                worker,
                session.getAsLong(),
                invocation.key(),
                invocation.name(),
                result,
                detail));
    }

    /** Records an observation of this moment. */
    public void note(String key, String name, String detail, Long... values) {
        noteAt(System.nanoTime(), key, name, detail, values);
    }

    /** Records an observation of an earlier moment. */
    public void noteAt(long nanos, String key, String name, String detail, Long... values) {
        file.write(new HistoryRecord(
                nanos,
                file.nextId(),
                RecordType.NOTE,
                worker,
                session.getAsLong(),
                key,
                name,
                List.of(values),
                detail));
    }
}
