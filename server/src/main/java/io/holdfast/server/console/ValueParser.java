// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.console;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;
import io.holdfast.protocol.Limits;
import io.holdfast.protocol.text.Reals;
import io.holdfast.protocol.v1.ListValue;
import io.holdfast.protocol.v1.MapEntry;
import io.holdfast.protocol.v1.MapValue;
import io.holdfast.protocol.v1.NullValue;
import io.holdfast.protocol.v1.Value;
import io.holdfast.statemachine.cells.CellType;
import java.io.IOException;
import java.io.UncheckedIOException;

/** Reads a value from JSON. */
final class ValueParser {
    private static final JsonFactory JSON = JsonFactory.builder()
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxNestingDepth(Limits.VALUE_DEPTH)
                    .build())
            .build();

    private ValueParser() {}

    /**
     * Returns the value of a text.
     *
     * @throws IllegalArgumentException if it is not JSON, has a key twice, or has a number or text that would change
     */
    static Value parse(String text) {
        try (JsonParser tokens = JSON.createParser(text)) {
            if (tokens.nextToken() == null) {
                throw new IllegalArgumentException("it is empty; write an empty text as \"\"");
            }
            Value value = read(tokens);
            if (tokens.nextToken() != null) {
                throw new IllegalArgumentException("it has more than one JSON value");
            }
            return value;
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException(
                    "it is not JSON, in which a text needs double quotes. " + e.getOriginalMessage(), e);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Value read(JsonParser tokens) throws IOException {
        Value.Builder value = Value.newBuilder();
        switch (tokens.currentToken()) {
            case START_ARRAY -> {
                ListValue.Builder list = value.getListBuilder();
                while (tokens.nextToken() != JsonToken.END_ARRAY) {
                    list.addElements(read(tokens));
                }
            }
            case START_OBJECT -> {
                MapValue.Builder map = value.getMapBuilder();
                while (tokens.nextToken() != JsonToken.END_OBJECT) {
                    Value key = read(tokens);
                    tokens.nextToken();
                    map.addEntries(MapEntry.newBuilder().setKey(key).setValue(read(tokens)));
                }
            }
            case VALUE_NUMBER_INT -> value.mergeFrom(CellType.value(tokens.getBigIntegerValue()));
            case VALUE_NUMBER_FLOAT -> value.setReal(Reals.parse(tokens.getText()));
            case VALUE_TRUE, VALUE_FALSE -> value.setBoolean(tokens.getBooleanValue());
            case VALUE_NULL -> value.setNull(NullValue.NULL_VALUE);
            default -> {
                if (!UTF_8.newEncoder().canEncode(tokens.getText())) {
                    throw new IllegalArgumentException("a text has half of a surrogate pair");
                }
                value.setText(tokens.getText());
            }
        }
        return value.build();
    }
}
