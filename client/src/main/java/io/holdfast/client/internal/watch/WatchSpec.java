// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.watch;

import io.holdfast.client.internal.codec.WireValues;
import io.holdfast.client.internal.command.ObjectRef;
import io.holdfast.client.internal.object.ObjectOpener;
import io.holdfast.client.watch.WatchPosition;
import io.holdfast.protocol.Limits;
import io.holdfast.protocol.v1.Feed;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.OptionalLong;

/**
 * The subject and the start of a watch.
 *
 * @param object the object whose deletion ends the watch; 0 if the watch follows names
 * @param keyPrefix empty for all keys
 * @param after the revision after which the watch begins; empty for that of its subscription
 * @param cluster the id of the cluster that has this revision; empty for that of the client
 * @param reportsProgress whether the consumer also gets empty batches
 */
public record WatchSpec(
        Feed feed, long object, String keyPrefix, OptionalLong after, String cluster, boolean reportsProgress) {

    /** Returns the watch of all objects that have a name, one after the other. */
    public static WatchSpec ofName(String name) {
        return of(name, false, 0);
    }

    /** Returns the watch of all names with a prefix. */
    public static WatchSpec ofPrefix(String prefix) {
        return of(prefix, true, 0);
    }

    /**
     * Returns the watch of one object.
     *
     * @throws IllegalStateException if the object has no name
     */
    public static WatchSpec of(ObjectRef object) {
        if (object.name().isEmpty()) {
            throw new IllegalStateException("The object " + object + " has no name, so it cannot be watched or cached. "
                    + "Use an object that was opened by a name.");
        }
        return of(object.name(), false, object.id());
    }

    private static WatchSpec of(String name, boolean isPrefix, long object) {
        Feed feed = Feed.newBuilder()
                .setName(ObjectOpener.checked(Objects.requireNonNull(name, "name")))
                .setPrefix(isPrefix)
                .build();
        return new WatchSpec(feed, object, "", OptionalLong.empty(), "", false);
    }

    /**
     * Returns this watch for the keys with a prefix.
     *
     * @throws IllegalArgumentException if the prefix is too long
     */
    public WatchSpec withKeyPrefix(String prefix) {
        int bytes = WireValues.wellFormed(prefix).getBytes(StandardCharsets.UTF_8).length;
        if (bytes > Limits.KEY_PREFIX_BYTES) {
            throw new IllegalArgumentException(
                    "This key prefix has " + bytes + " bytes. The limit is " + Limits.KEY_PREFIX_BYTES + " bytes.");
        }
        return new WatchSpec(feed, object, prefix, after, cluster, reportsProgress);
    }

    /**
     * Returns this watch with another start.
     *
     * @throws IllegalArgumentException if the revision is negative
     */
    public WatchSpec startingAfter(long revision) {
        if (revision < 0) {
            throw new IllegalArgumentException("The revision is negative: " + revision);
        }
        return new WatchSpec(feed, object, keyPrefix, OptionalLong.of(revision), "", reportsProgress);
    }

    WatchSpec startingAfter(WatchPosition position) {
        return new WatchSpec(
                feed, object, keyPrefix, OptionalLong.of(position.revision()), position.clusterId(), reportsProgress);
    }

    public WatchSpec withProgress() {
        return new WatchSpec(feed, object, keyPrefix, after, cluster, true);
    }

    @Override
    public String toString() {
        return (feed.getPrefix() ? "the prefix '" : "'") + feed.getName() + "'";
    }
}
