// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.api;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.hash.Hashing;
import io.holdfast.protocol.v1.Guard;
import io.holdfast.server.json.Fields;
import java.util.concurrent.ThreadLocalRandom;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Converts between grants and their texts. A text has all that a release, an extension or a guard needs. */
final class Holds {
    private static final Pattern TEXT =
            Pattern.compile("(\\p{XDigit}{1,8})\\.([1-9]\\d{0,18})\\.([1-9]\\d{0,18})\\.(\\d{1,19})(\\.r)?");

    /** @param isShared whether it is a grant of a read lock */
    record Hold(long lock, long token, long owner, boolean isShared) {
        Guard guard() {
            return Guard.newBuilder().setLock(lock).setToken(token).build();
        }
    }

    private Holds() {}

    /** Returns the tag for an acquire that names no owner. With a common tag, tasks would share an RLock. */
    static long newOwner() {
        return ThreadLocalRandom.current().nextLong(1, Long.MAX_VALUE);
    }

    static long owner(String name) {
        return Hashing.sha256().hashString(name, UTF_8).asLong() & Long.MAX_VALUE;
    }

    static String text(String cluster, Hold hold) {
        return mark(cluster) + "." + hold.lock + "." + hold.token + "." + hold.owner + (hold.isShared ? ".r" : "");
    }

    static Hold parse(String cluster, @Nullable Object json) {
        Matcher parts = TEXT.matcher(String.valueOf(json));
        if (!parts.matches()) {
            throw Fields.wrong(json, "the text 'hold' of a grant");
        }
        if (!parts.group(1).equals(mark(cluster))) { // ids and tokens repeat in a new cluster
            throw new ApiError(409, "STALE_TOKEN", "The hold belongs to another cluster.");
        }
        return new Hold(
                Long.parseLong(parts.group(2)),
                Long.parseLong(parts.group(3)),
                Long.parseLong(parts.group(4)),
                parts.group(5) != null);
    }

    private static String mark(String cluster) {
        return Integer.toHexString(cluster.hashCode());
    }
}
