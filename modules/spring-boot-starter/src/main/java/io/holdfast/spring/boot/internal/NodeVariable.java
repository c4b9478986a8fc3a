// SPDX-License-Identifier: Apache-2.0
package io.holdfast.spring.boot.internal;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.AbstractBindHandler;
import org.springframework.boot.context.properties.bind.BindContext;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.core.convert.ConverterNotFoundException;

/** Ignores an environment variable {@code HOLDFAST_NODE}, which Boot would bind to the group {@code holdfast.node}. */
final class NodeVariable extends AbstractBindHandler {
    NodeVariable(BindHandler parent) {
        super(parent);
    }

    @Override
    public @Nullable Object onFailure(
            ConfigurationPropertyName name, Bindable<?> target, BindContext context, Exception error) throws Exception {
        boolean isGroup = target.getType().toClass() == HoldfastProperties.Node.class;
        return isGroup && error instanceof ConverterNotFoundException
                ? null
                : super.onFailure(name, target, context, error);
    }
}
