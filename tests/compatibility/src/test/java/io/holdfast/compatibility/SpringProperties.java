// SPDX-License-Identifier: Apache-2.0
package io.holdfast.compatibility;

import io.holdfast.spring.boot.internal.HoldfastProperties;
import java.lang.reflect.Parameter;
import java.util.Locale;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.convert.DurationUnit;

/** The properties of the Spring Boot starter, with their types, units and defaults. */
final class SpringProperties {
    private SpringProperties() {}

    static Facts describe() {
        Facts facts = new Facts();
        Class<?> root = HoldfastProperties.class;
        describe(root.getAnnotation(ConfigurationProperties.class).prefix(), root, facts);
        return facts;
    }

    private static void describe(String prefix, Class<?> group, Facts facts) {
        for (Parameter property : group.getDeclaredConstructors()[0].getParameters()) {
            String name =
                    prefix + "." + property.getName().replaceAll("[A-Z]", "-$0").toLowerCase(Locale.ROOT);
            if (property.getType().isRecord()) {
                describe(name, property.getType(), facts);
                continue;
            }
            facts.add(name, "is " + property.getParameterizedType().getTypeName());
            DefaultValue value = property.getAnnotation(DefaultValue.class);
            facts.add(name, "default " + (value == null ? "none" : String.join(",", value.value())));
            DurationUnit unit = property.getAnnotation(DurationUnit.class);
            if (unit != null) {
                facts.add(name, "unit " + unit.value());
            }
        }
    }
}
