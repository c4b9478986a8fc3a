// SPDX-License-Identifier: Apache-2.0
package io.holdfast.cli.object;

import io.holdfast.cli.common.Json;
import io.holdfast.client.codec.EncodedValue;
import io.holdfast.client.errors.DecodingException;
import io.holdfast.client.errors.PermissionDeniedException;
import io.holdfast.client.watch.Change;
import io.holdfast.client.watch.WatchPosition;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A change as one line. Names, keys and values are JSON in the text form too, so their contents cannot forge a line or
 * a field.
 *
 * @param more whether further changes of the same batch follow
 * @param cluster the id of the cluster
 */
record ChangeLine(Change<?, ?> change, boolean more, String cluster) {

    /** Returns the fields for {@link Json#write}. */
    Map<String, @Nullable Object> data() {
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        fields.put("revision", change.revision());
        fields.put("position", position());
        fields.put("more", more);
        fields.put("type", word(change.type()));
        fields.put("name", change.name());
        fields.put("kind", word(change.kind()));
        fields.put("object", change.objectId());
        fields.putAll(details());
        return fields;
    }

    private Map<String, @Nullable Object> details() {
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        content(fields, "key", change.encodedKey(), change::key);
        content(fields, "value", change.encodedValue(), change::value);
        Change.Cause cause = change.cause();
        if (cause != null) {
            fields.put("cause", word(cause));
        }
        if (change.token() != 0) {
            fields.put("token", change.token());
        }
        if (change.session() != 0) {
            fields.put("session", change.session());
        }
        if (change.isShared()) {
            fields.put("shared", true);
        }
        return fields;
    }

    /** Adds a key or value, in its encoded form if it has a program's codec or refers to a forbidden object. */
    private static void content(
            Map<String, @Nullable Object> fields,
            String field,
            @Nullable EncodedValue encoded,
            Supplier<@Nullable Object> decoded) {
        if (encoded != null) {
            try {
                fields.put(field, decoded.get());
            } catch (DecodingException | PermissionDeniedException e) {
                fields.put("encoded_" + field, encoded.toByteArray());
            }
        }
    }

    private static String word(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }

    private String position() {
        return new WatchPosition(cluster, change.revision()).toString();
    }

    /** Returns the text form, which begins with the position or the revision. */
    String text(boolean hasPosition) {
        StringBuilder line = new StringBuilder()
                .append(hasPosition ? position() : Long.toString(change.revision()))
                .append(more ? "+ " : " ")
                .append(word(change.type()))
                .append(' ')
                .append(Json.write(change.name()));
        details()
                .forEach((field, value) ->
                        line.append(' ').append(field).append('=').append(Json.write(value)));
        return line.toString();
    }
}
