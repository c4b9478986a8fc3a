// SPDX-License-Identifier: Apache-2.0
package io.holdfast.jackson;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.json.JsonWriteFeature;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.SerializationConfig;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.jsontype.BasicPolymorphicTypeValidator;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.BeanSerializerModifier;
import com.fasterxml.jackson.databind.ser.std.StdSerializer;
import com.fasterxml.jackson.databind.type.CollectionType;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import io.holdfast.client.object.Guard;
import io.holdfast.client.object.SharedObject;
import java.io.IOException;
import java.util.EnumSet;
import java.util.Set;

/** Writes and reads JSON. Properties, maps and sets are sorted, and the content never selects a class. */
final class CanonicalJson {
    private CanonicalJson() {}

    @SuppressWarnings("deprecation") // classes of programs have properties of the former type of guards
    static JsonMapper mapper() {
        return JsonMapper.builder()
                .addModule(new JavaTimeModule())
                .addModule(new SimpleModule("holdfast")
                        .addSerializer(SharedObject.class, new SharedObjects())
                        .addAbstractTypeMapping(io.holdfast.client.Guard.class, Guard.class)
                        .setSerializerModifier(new SortedSets()))
                .enable(JsonWriteFeature.COMBINE_UNICODE_SURROGATES_IN_UTF8)
                .enable(MapperFeature.SORT_PROPERTIES_ALPHABETICALLY)
                .disable(MapperFeature.SORT_CREATOR_PROPERTIES_FIRST)
                .enable(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS)
                .enable(SerializationFeature.WRITE_DATES_WITH_ZONE_ID)
                .disable(SerializationFeature.WRITE_DATES_AS_TIMESTAMPS)
                .disable(SerializationFeature.WRITE_DURATIONS_AS_TIMESTAMPS)
                .disable(DeserializationFeature.ADJUST_DATES_TO_CONTEXT_TIME_ZONE)
                .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
                .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
                // Annotations that select a class by its Java name are refused for every class.
                .polymorphicTypeValidator(
                        BasicPolymorphicTypeValidator.builder().build())
                .build();
    }

    /** Writes sets in a defined order, because they have none of their own. */
    private static final class SortedSets extends BeanSerializerModifier {
        private static final long serialVersionUID = 1L;

        @Override
        public JsonSerializer<?> modifyCollectionSerializer(
                SerializationConfig config,
                CollectionType type,
                BeanDescription description,
                JsonSerializer<?> serializer) {
            Class<?> raw = type.getRawClass();
            // Sets of enums are already in the order of their constants.
            return Set.class.isAssignableFrom(raw) && !EnumSet.class.isAssignableFrom(raw)
                    ? new SortedSet(serializer)
                    : serializer;
        }
    }

    /** Refuses shared objects, because the cluster would not detect a reference in JSON. */
    private static final class SharedObjects extends StdSerializer<SharedObject> {
        private static final long serialVersionUID = 1L;

        SharedObjects() {
            super(SharedObject.class);
        }

        @Override
        public void serialize(SharedObject object, JsonGenerator generator, SerializerProvider provider)
                throws IOException {
            provider.reportMappingProblem(
                    "%s would be hidden from the cluster, which may then reclaim it. Use a record"
                            + " and its typed codec: client.codec(type).",
                    object);
        }
    }
}
