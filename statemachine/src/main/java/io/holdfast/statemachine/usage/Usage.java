// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.usage;

/** Amount of usage, or a change of it. */
record Usage(long bytes, long objects) {
    static final Usage NONE = new Usage(0, 0);

    Usage plus(Usage other) {
        return new Usage(bytes + other.bytes, objects + other.objects);
    }

    Usage negated() {
        return new Usage(-bytes, -objects);
    }
}
