// SPDX-License-Identifier: Apache-2.0
package io.holdfast.spring.boot;

import io.holdfast.client.HoldfastClientBuilder;

/** Bean that sets options of the client that have no property, such as a codec or a listener. */
@FunctionalInterface
public interface HoldfastClientCustomizer {
    /** Changes the builder. Runs once, after the properties were applied and before the client connects. */
    void customize(HoldfastClientBuilder builder);
}
