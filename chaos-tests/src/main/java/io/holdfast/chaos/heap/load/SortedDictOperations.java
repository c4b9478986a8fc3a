// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.heap.load;

import io.holdfast.client.HoldfastClient;
import io.holdfast.client.dict.SharedSortedDict;

/** Sorted dicts, with the operations of all dicts and their own. */
final class SortedDictOperations {
    private static final String KIND = "sorted-dict";

    private SortedDictOperations() {}

    static KindOperations all() {
        return new DictOperations(KIND, SortedDictOperations::open)
                .operations()
                .with(
                        "withPrefix",
                        context -> context.finish(any(context)
                                .withPrefix(DictOperations.key(context))
                                .copyAsync()))
                .with(
                        "range",
                        context -> context.finish(any(context)
                                .range(null, DictOperations.key(context))
                                .descending()
                                .pageAsync(10)))
                .with("popFirst", context -> context.finish(any(context).popFirstAsync()));
    }

    private static SharedSortedDict<byte[]> open(HoldfastClient client, String name) {
        return client.sortedDict(name, byte[].class);
    }

    private static SharedSortedDict<byte[]> any(OperationContext context) {
        return context.open(context.name(KIND), name -> open(context.client(), name));
    }
}
