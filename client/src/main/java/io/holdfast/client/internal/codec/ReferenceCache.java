// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.codec;

import io.holdfast.client.object.SharedObject;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.LongFunction;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/** Caches the instances that references refer to, so that the cluster is asked only once for each object. */
public final class ReferenceCache implements ReferenceResolver {
    private static final int MAX_SIZE = 10_000;

    private final ToLongFunction<SharedObject> ids;
    private final LongFunction<SharedObject> inspect;
    private final Map<Long, SharedObject> known = new LinkedHashMap<>(16, 0.75f, true);

    /**
     * Creates the cache of a client.
     *
     * @param ids returns the id of an object, or throws an exception if the object is in another cluster
     * @param inspect creates the instance for an object id
     */
    public ReferenceCache(ToLongFunction<SharedObject> ids, LongFunction<SharedObject> inspect) {
        this.ids = ids;
        this.inspect = inspect;
    }

    @Override
    public long idOf(SharedObject object) {
        return ids.applyAsLong(object);
    }

    @Override
    public SharedObject resolve(long object) {
        SharedObject handle = lookup(object);
        if (handle == null) {
            handle = inspect.apply(object);
            remember(handle);
        }
        return handle;
    }

    private synchronized @Nullable SharedObject lookup(long object) {
        return known.get(object);
    }

    private synchronized void remember(SharedObject handle) {
        known.put(handle.id(), handle);
        if (known.size() > MAX_SIZE) {
            known.remove(known.keySet().iterator().next());
        }
    }
}
