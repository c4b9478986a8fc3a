// SPDX-License-Identifier: Apache-2.0
package io.holdfast.spring.boot.internal;

import java.util.Optional;

/** Node in this application, for the classes that must also load without {@code holdfast-embedded}. */
interface OwnNode {
    String CLASS_NAME = "io.holdfast.embedded.HoldfastNode";

    String addresses();

    boolean isReady();

    /** Returns the fatal error that has stopped the node. */
    Optional<String> failure();
}
