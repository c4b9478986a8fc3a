// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.contents;

import io.holdfast.protocol.v1.Parameters;
import java.util.function.Consumer;
import java.util.function.ObjLongConsumer;

/**
 * The other object that parameters name. The new object changes it, so its creator needs the right to write it.
 *
 * @param field the name of the field in a dump
 * @param id 0 if the parameters name none
 * @param setter puts an id into parameters
 * @param standIn selects the kind of an empty object that can take its place
 */
public record Partner(
        String field,
        long id,
        boolean isRequired,
        ObjLongConsumer<Parameters.Builder> setter,
        Consumer<Parameters.Builder> standIn) {}
