// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine;

import com.google.protobuf.Descriptors.FieldDescriptor;
import io.holdfast.protocol.v1.Kind;
import io.holdfast.protocol.v1.Parameters;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;

/** Finds the test classes of all kinds by their names, so that a new kind needs no registration in the tests. */
public final class KindClasses {
    private KindClasses() {}

    /**
     * Returns one instance for each kind of the protocol, for example {@code event.EventDsl} for the suffix {@code
     * Dsl}.
     *
     * @throws IllegalStateException if a kind has no such class
     */
    public static <T> Map<Kind, T> find(String suffix, Class<T> type) {
        Map<Kind, T> found = new EnumMap<>(Kind.class);
        for (FieldDescriptor parameters :
                Parameters.getDescriptor().getOneofs().get(0).getFields()) {
            Kind kind = kind(parameters.getName());
            String name = new Kinds().of(kind).getClass().getPackageName() + "."
                    + parameters.getMessageType().getName().replace("Parameters", suffix);
            try {
                found.put(kind, type.cast(Class.forName(name).getConstructor().newInstance()));
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException(kind + " needs the public class " + name, e);
            }
        }
        return found;
    }

    /** Returns the kind with a name such as {@code event}, in upper or lower case. */
    public static Kind kind(String name) {
        return Kind.valueOf("KIND_" + name.toUpperCase(Locale.ROOT));
    }
}
