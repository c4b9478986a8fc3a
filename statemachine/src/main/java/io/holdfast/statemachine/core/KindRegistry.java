// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.core;

import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.Kind;
import io.holdfast.protocol.v1.Parameters;
import io.holdfast.statemachine.access.Call;
import io.holdfast.statemachine.store.Table;
import java.util.List;

/** Access to the machines of all kinds. The state machine registers them in one place, above this package. */
public interface KindRegistry {
    /** Returns the machine of the kind. */
    KindMachine of(Kind kind);

    /** Returns all tables of the store. */
    List<Table<?>> tables();

    /**
     * Returns the kind of the object that the parameters describe; KIND_UNSPECIFIED if this version does not know it.
     */
    Kind kindOf(Parameters parameters);

    /** Describes a command. Its machine applies it for the session of the context. */
    Call<ApplyContext, CommandOutcome> describe(Command command);

    /** Returns the exceptions that the commands of all kinds need. */
    CommandRules rules();
}
