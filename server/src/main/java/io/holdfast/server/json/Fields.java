// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.json;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import io.holdfast.server.config.UnitParser;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** JSON object whose fields are taken one by one. A wrong field causes an {@link IllegalArgumentException}. */
public final class Fields {
    private final Map<?, ?> left;

    /** Takes over a result of {@link ValueReader#parse}, and removes each field that is taken. */
    public Fields(@Nullable Object json) {
        if (!(json instanceof Map<?, ?> map)) {
            throw wrong(json, "a JSON object");
        }
        left = map;
    }

    /** Returns the names of the fields that are not taken yet. */
    public Set<?> names() {
        return left.keySet();
    }

    public boolean has(String name) {
        return left.containsKey(name);
    }

    /** Removes a field if its value is null. */
    public void dropNull(String name) {
        left.remove(name, null);
    }

    public @Nullable Object take(String name) {
        if (!has(name)) {
            throw new IllegalArgumentException("the field '" + name + "' is missing");
        }
        return left.remove(name);
    }

    public String text(String name) {
        return asText(take(name));
    }

    List<?> list(String name) {
        Object json = take(name);
        if (json instanceof List<?> list) {
            return list;
        }
        throw wrong(json, "a list");
    }

    public int number(String name) {
        Object json = take(name);
        if (json instanceof Integer number && number >= 0) {
            return number;
        }
        throw wrong(json, "a whole number from 0 to 2^31-1, without quotes or a point");
    }

    public boolean flag(String name) {
        Object json = take(name);
        if (json instanceof Boolean flag) {
            return flag;
        }
        throw wrong(json, "true or false");
    }

    /** Returns the bytes of a field in Base64; none if it is absent. */
    ByteString bytes(String name) {
        return has(name) ? ByteString.copyFrom(Base64.getDecoder().decode(text(name))) : ByteString.EMPTY;
    }

    /** Returns a positive duration in nanoseconds; 0 if the field is absent. */
    public long nanos(String name) {
        if (!has(name)) {
            return 0;
        }
        Object json = take(name);
        return UnitParser.duration(String.valueOf(json))
                .map(TimeUnit.NANOSECONDS::convert)
                .filter(nanos -> nanos > 0)
                .orElseThrow(() -> wrong(json, "a positive duration such as \"90s\""));
    }

    /** Refuses a field that was not taken. Otherwise, a misspelt one would be ignored. */
    public void requireAllTaken() {
        if (!left.isEmpty()) {
            throw wrong(left.keySet().iterator().next(), "a field that is allowed here");
        }
    }

    /** Returns a result of {@link ValueReader#parse} that is a text. */
    public static String asText(@Nullable Object json) {
        if (json instanceof String text && text.equals(new String(text.getBytes(UTF_8), UTF_8))) {
            return text;
        }
        throw wrong(json, "a text of whole characters");
    }

    /** Returns the exception for a part of the input that is not as expected. */
    public static IllegalArgumentException wrong(@Nullable Object json, String expected) {
        return new IllegalArgumentException(excerpt(String.valueOf(json)) + " is not " + expected);
    }

    /** Returns the beginning of a value in quotes, for a message. */
    public static String excerpt(String text) {
        return "'" + text.replaceFirst("(?s)\\A(.{60}).+", "$1...") + "'";
    }
}
