// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.workload;

import io.holdfast.chaos.part.Part;
import java.util.List;

/** Calls to one kind of object. Each worker has its own instance, which only the worker's thread uses. */
public interface Workload extends Part {

    /** Returns the calls without which a run shows nothing. Each must take effect at least once. */
    List<String> essentialCalls();

    /** Makes a few calls, after which the worker owns nothing that others need. The worker repeats it. */
    void step(Worker worker) throws Exception;

    /** Reads the final state. One worker calls it after all others have stopped. */
    default void audit(Worker worker) throws Exception {}
}
