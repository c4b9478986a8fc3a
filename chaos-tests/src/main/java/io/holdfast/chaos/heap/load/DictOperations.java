// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.heap.load;

import io.holdfast.client.HoldfastClient;
import io.holdfast.client.dict.CachedDict;
import io.holdfast.client.dict.DictSteps;
import io.holdfast.client.dict.SharedDict;
import io.holdfast.client.watch.WatchHandle;
import java.time.Duration;
import java.util.HashMap;
import java.util.Iterator;
import java.util.Map;
import java.util.function.BiFunction;

/** Dicts of up to 60 values of any size. */
@SuppressWarnings("ReturnValueIgnored") // the calls are what matters
final class DictOperations {
    private static final int KEYS = 60;
    private static final int MOST_AT_ONCE = 20;

    private final String kindName;
    private final BiFunction<HoldfastClient, String, SharedDict<String, byte[]>> opener;

    DictOperations(String kindName, BiFunction<HoldfastClient, String, SharedDict<String, byte[]>> opener) {
        this.kindName = kindName;
        this.opener = opener;
    }

    static KindOperations all() {
        return new DictOperations("dict", (client, name) -> client.dict(name, String.class, byte[].class)).operations();
    }

    KindOperations operations() {
        return watching(whole(computing(binding(changing(reading(new KindOperations(kindName)))))));
    }

    private KindOperations watching(KindOperations kind) {
        return kind.with("baseline", context -> context.finish(any(context).baselineAsync()))
                .with("changes", context -> {
                    SharedDict<String, byte[]> dict = any(context);
                    WatchHandle watch = dict.changes("key 1").listen(batch -> {});
                    try (watch) {
                        dict.put(key(context), context.blob());
                    }
                })
                .with("cached", context -> {
                    try (CachedDict<String, byte[]> cache = few(context).cached()) {
                        cache.get("only");
                    }
                });
    }

    private KindOperations binding(KindOperations kind) {
        return kind.with(
                        "boundToSession",
                        context -> any(context).boundToSession().put(key(context), context.blob()))
                .with(
                        "register",
                        context -> context.finish(any(context).registerAsync(key(context), context.blob()))
                                .close());
    }

    private KindOperations reading(KindOperations kind) {
        return kind.with("get", context -> context.finish(any(context).getAsync(key(context))))
                .with("getOrThrow", context -> {
                    SharedDict<String, byte[]> dict = any(context);
                    String key = key(context);
                    dict.put(key, context.blob());
                    context.finish(dict.getOrThrowAsync(key));
                })
                .with("containsKey", context -> context.finish(any(context).containsKeyAsync(key(context))))
                .with("containsValue", context -> any(context).containsValue(context.blob(8)))
                .with("size", context -> any(context).size())
                .with("sizeAsLong", context -> context.finish(any(context).sizeAsLongAsync()))
                .with("isEmpty", context -> any(context).isEmpty())
                .with("inspect", context -> any(context).inspect())
                .with("stale", context -> {
                    any(context).stale().get(key(context));
                    any(context).stale().containsKey(key(context));
                    any(context).stale().size();
                });
    }

    private KindOperations changing(KindOperations kind) {
        return kind.with("put", context -> {
                    context.finish(any(context).putAsync(key(context), context.blob()));
                    any(context).put(key(context), context.blob(), soon(context));
                })
                .with(
                        "expiringAfter",
                        context -> any(context).expiringAfter(soon(context)).put(key(context), context.blob()))
                .with(
                        "putIfAbsent",
                        context -> context.finish(any(context).putIfAbsentAsync(key(context), context.blob())))
                .with(
                        "setDefault",
                        context -> context.finish(any(context).setDefaultAsync(key(context), context.blob())))
                .with("remove", context -> {
                    context.finish(any(context).removeAsync(key(context)));
                    context.finish(any(context).removeAsync(key(context), context.blob(4)));
                })
                .with("popLast", context -> context.finish(any(context).popLastAsync()))
                .with("replace", context -> {
                    context.finish(any(context).replaceAsync(key(context), context.blob()));
                    context.finish(any(context).replaceAsync(key(context), context.blob(4), context.blob()));
                })
                .with("clear", context -> context.finish(any(context).clearAsync()))
                .with("update", context -> context.finish(any(context).updateAsync(some(context))))
                .with("step", context -> {
                    DictSteps<String, byte[]> steps = any(context).step();
                    context.commit(steps.put(key(context), context.blob()).withoutResult(), steps.get(key(context)));
                })
                .with("putAll", context -> context.finish(any(context).putAllAsync(some(context))));
    }

    private KindOperations computing(KindOperations kind) {
        return kind.with("compute", context -> {
                    byte[] value = context.blob();
                    context.finish(any(context).computeAsync(key(context), (key, old) -> value));
                })
                .with("computeIfPresent", context -> {
                    byte[] value = context.blob();
                    context.finish(any(context).computeIfPresentAsync(key(context), (key, old) -> value));
                })
                .with("computeIfAbsent", context -> {
                    byte[] value = context.blob();
                    context.finish(any(context).computeIfAbsentAsync(key(context), key -> value));
                })
                .with(
                        "merge",
                        context -> context.finish(
                                any(context).mergeAsync(key(context), context.blob(), (old, value) -> value)))
                .with("replaceAll", context -> {
                    SharedDict<String, byte[]> dict = few(context);
                    context.finish(dict.replaceAllAsync((key, old) -> old.clone()));
                });
    }

    private KindOperations whole(KindOperations kind) {
        return kind.with("copy", context -> context.finish(any(context).copyAsync()))
                .with("entrySet", context -> walk(any(context).entrySet().iterator()))
                .with("keySet", context -> walk(any(context).keySet().iterator()))
                .with("values", context -> walk(any(context).values().iterator()));
    }

    private static void walk(Iterator<?> elements) {
        while (elements.hasNext()) {
            elements.next();
        }
    }

    private SharedDict<String, byte[]> any(OperationContext context) {
        return context.open(context.name(kindName), name -> opener.apply(context.client(), name));
    }

    /**
     * Returns a dict with few readers and writers, so that its content can be replaced before another client changes
     * it.
     */
    private SharedDict<String, byte[]> few(OperationContext context) {
        SharedDict<String, byte[]> dict =
                context.open(context.name("few-" + kindName), name -> opener.apply(context.client(), name));
        dict.put("only", context.blob());
        return dict;
    }

    static String key(OperationContext context) {
        return "key " + context.below(KEYS);
    }

    private static Duration soon(OperationContext context) {
        return Duration.ofMillis(1 + context.below(5_000));
    }

    private static Map<String, byte[]> some(OperationContext context) {
        Map<String, byte[]> some = new HashMap<>();
        context.blobs(MOST_AT_ONCE).forEach(blob -> some.put(key(context), blob));
        return some;
    }
}
