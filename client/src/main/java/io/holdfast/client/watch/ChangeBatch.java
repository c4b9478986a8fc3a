// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.watch;

import java.util.Iterator;
import java.util.List;

/**
 * The changes that one command or transaction has caused, or one step of the cluster such as an expiry. No read sees
 * only a part of them.
 *
 * @param changes the changes that match the watch, in their order; empty only for {@link Changes#withProgress}
 * @param revision the position of the watch after this batch. A watch {@linkplain Changes#after after} it continues
 *     with the next batch
 */
public record ChangeBatch<K, V>(List<Change<K, V>> changes, long revision) implements Iterable<Change<K, V>> {
    /** Copies the list. */
    public ChangeBatch {
        changes = List.copyOf(changes);
    }

    @Override
    public Iterator<Change<K, V>> iterator() {
        return changes.iterator();
    }
}
