// SPDX-License-Identifier: Apache-2.0
package io.holdfast.cli.common;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Names of the fields of one JSON object. The keys 1 and "1" have the same name, so a parser would drop an entry. */
final class FieldNames {
    /** Bound on the remembered names, for a streamed dict. Later keys are compared only with these. */
    private static final long MAX_BYTES = 32 << 20;

    private static final int ENTRY_BYTES = 100;
    private static final Pattern LIKE_JSON = Pattern.compile("[-\\d\"\\[{]|true|false|null");

    private final Map<String, @Nullable Object> keys = new HashMap<>();
    private long bytes;

    /** Returns the name for a key, with "#2" or a higher number if it is taken. An error would lose a taken item. */
    String of(@Nullable Object key) {
        String plain = key instanceof String text ? text : Json.write(key);
        String name = plain;
        for (int number = 2; keys.containsKey(name) && !Objects.deepEquals(keys.get(name), key); number++) {
            name = plain + "#" + number;
        }
        if (bytes < MAX_BYTES && LIKE_JSON.matcher(name).lookingAt()) {
            keys.put(name, key);
            bytes += ENTRY_BYTES + 16L * name.length();
        }
        return name;
    }
}
