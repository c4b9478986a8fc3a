// SPDX-License-Identifier: Apache-2.0
package io.holdfast.jackson;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.holdfast.client.codec.OpaqueFormat;
import io.holdfast.client.errors.DecodingException;
import java.io.IOException;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/** The JSON of one class. Clients without fingerprints compare its bytes, so {@link #write} must never change them. */
final class JsonFormat<T> implements OpaqueFormat<T> {
    private static final JsonMapper MAPPER = CanonicalJson.mapper();
    private static final JsonMapper SORTING =
            MAPPER.rebuild().enable(JsonNodeFeature.WRITE_PROPERTIES_SORTED).build();

    /** True for a class that has had its warning. Programs may create a codec for each call. */
    private static final ClassValue<AtomicBoolean> WARNED = new ClassValue<>() {
        @Override
        protected AtomicBoolean computeValue(Class<?> type) {
            return new AtomicBoolean();
        }
    };

    private final boolean isStrict;
    private final String tag;
    private final Class<T> type;
    private final ObjectWriter writer;
    private final ObjectWriter sorting;
    private final ObjectReader reader;
    private final Map<JavaType, BeanShape> shapes = new ConcurrentHashMap<>();

    JsonFormat(String tag, Class<T> type, boolean isStrict) {
        this.isStrict = isStrict;
        this.tag = tag;
        this.type = type;
        this.writer = MAPPER.writerFor(type);
        this.sorting = SORTING.writerFor(type);
        this.reader = MAPPER.readerFor(type);
    }

    @Override
    public byte[] write(T value) {
        Objects.requireNonNull(value, "value");
        try {
            return writer.writeValueAsBytes(value);
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException(
                    "A " + type.getName() + " cannot be written as JSON: " + e.getOriginalMessage(), e);
        }
    }

    @Override
    public T read(byte[] json) {
        @Nullable T read;
        try {
            read = reader.readValue(json);
        } catch (IOException e) {
            throw new DecodingException("The JSON of a value of codec '" + tag + "' makes no " + type.getName(), e);
        }
        if (read == null) {
            throw new DecodingException("The JSON of a value of codec '" + tag + "' is null");
        }
        return read;
    }

    /**
     * Reads the JSON and writes it again. An EnumSet or a SortedMap, which is written in its own order, has then become
     * the usual class for its declaration. The result counts only if it merely reorders the JSON, because values that
     * differ in something that is not read must not become equal.
     */
    @Override
    public byte[] canonical(byte[] written) {
        try {
            byte[] again = sorting.writeValueAsBytes(read(written));
            return Arrays.equals(histogram(again), histogram(written)) ? again : written;
        } catch (JsonProcessingException | DecodingException e) {
            return written; // a class may be written without being readable
        }
    }

    private static int[] histogram(byte[] bytes) {
        int[] counts = new int[1 << Byte.SIZE];
        for (byte each : bytes) {
            counts[Byte.toUnsignedInt(each)]++;
        }
        return counts;
    }

    @Override
    public void check(T value, byte[] written) {
        if (isStrict) {
            requireUnchanged(value, written);
        } else if (!WARNED.get(type).get()) {
            try {
                requireUnchanged(value, written);
            } catch (RuntimeException e) { // the check calls getters and equals, which may throw anything
                if (!WARNED.get(type).getAndSet(true)) {
                    LoggerFactory.getLogger(JacksonCodec.class)
                            .warn(
                                    "storing a value that JacksonCodec.strict would refuse class={} reason={}",
                                    type.getName(),
                                    e.getMessage());
                }
            }
        }
    }

    private void requireUnchanged(T value, byte[] written) {
        T read;
        try {
            read = read(written);
        } catch (DecodingException e) {
            String why =
                    e.getCause() instanceof JsonProcessingException cause ? cause.getOriginalMessage() : e.getMessage();
            throw new IllegalArgumentException("A " + type.getName() + " could not be read from its JSON: " + why, e);
        }
        new ReturnCheck(MAPPER, type, shapes).require(value, read);
    }
}
