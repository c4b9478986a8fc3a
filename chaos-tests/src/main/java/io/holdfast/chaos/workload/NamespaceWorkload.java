// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.workload;

import io.holdfast.client.HoldfastClient;
import io.holdfast.client.namespace.SharedNamespace;
import java.util.NoSuchElementException;
import java.util.Objects;

/** Uses an attribute of a namespace as a register. An absent attribute counts as 0. */
final class NamespaceWorkload extends RegisterWorkload<SharedNamespace> {

    private static final String ATTRIBUTE = "attribute";

    @Override
    public String description() {
        return "Gets and sets an attribute of a namespace.";
    }

    @Override
    SharedNamespace open(HoldfastClient client, String name) {
        return client.namespace(name);
    }

    @Override
    long read(SharedNamespace namespace) {
        try {
            return Objects.requireNonNull(namespace.get(ATTRIBUTE, Long.class));
        } catch (NoSuchElementException e) {
            return 0;
        }
    }

    @Override
    void write(SharedNamespace namespace, long next) {
        namespace.set(ATTRIBUTE, next);
    }
}
