// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.heap.load;

import io.holdfast.client.set.SetSteps;
import io.holdfast.client.set.SharedSet;
import io.holdfast.client.watch.WatchHandle;
import io.holdfast.protocol.Limits;
import java.util.List;
import java.util.stream.Stream;

/** Sets of up to 60 elements, of sizes up to that of a key. */
@SuppressWarnings("ReturnValueIgnored") // the calls are what matters
final class SetOperations {
    private static final int ELEMENTS = 60;
    private static final int AT_ONCE = 10;

    private SetOperations() {}

    static KindOperations all() {
        return new KindOperations("set")
                .with("add", context -> context.finish(any(context).addAsync(element(context))))
                .with("remove", context -> context.finish(any(context).removeAsync(element(context))))
                .with("contains", context -> context.finish(any(context).containsAsync(element(context))))
                .with("update", context -> context.finish(any(context).updateAsync(some(context), some(context))))
                .with("addAll", context -> any(context).addAll(some(context)))
                .with("removeAll", context -> any(context).removeAll(some(context)))
                .with("retainAll", context -> any(context).retainAll(some(context)))
                .with("containsAll", context -> any(context).containsAll(some(context)))
                .with("sizeAsLong", context -> context.finish(any(context).sizeAsLongAsync()))
                .with("clear", context -> context.finish(any(context).clearAsync()))
                .with("copy", context -> context.finish(any(context).copyAsync()))
                .with("baseline", context -> context.finish(any(context).baselineAsync()))
                .with("size", context -> any(context).size())
                .with("isEmpty", context -> any(context).isEmpty())
                .with("toArray", context -> any(context).toArray())
                .with("inspect", context -> any(context).inspect())
                .with("iterator", context -> any(context).forEach(element -> {}))
                .with("pop", context -> {
                    SharedSet<String> set = any(context);
                    set.add(element(context));
                    context.finish(set.popAsync());
                })
                .with("changes", context -> {
                    SharedSet<String> set = any(context);
                    WatchHandle watch = set.changes().listen(batch -> {});
                    try (watch) {
                        set.add(element(context));
                    }
                })
                .with("step", context -> {
                    SetSteps<String> steps = any(context).step();
                    context.commit(steps.add(element(context)), steps.size());
                });
    }

    private static SharedSet<String> any(OperationContext context) {
        return context.open(context.name("set"), name -> context.client().set(name, String.class));
    }

    private static String element(OperationContext context) {
        return "x".repeat(context.below(ELEMENTS) * (Limits.KEY_BYTES / ELEMENTS));
    }

    private static List<String> some(OperationContext context) {
        return Stream.generate(() -> element(context)).limit(AT_ONCE).toList();
    }
}
