// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.lifecycle;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.runtime.ObjectMethods;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * JDK 17 keeps the last classes for which it has generated the {@code equals}, {@code hashCode} or {@code toString} of
 * a record (JDK-8078641). One of them is enough to keep the class loader of an application that was stopped.
 */
public final class RecordMethodCache {
    private static final Logger LOG = LoggerFactory.getLogger(RecordMethodCache.class);

    private RecordMethodCache() {}

    /** Replaces these classes by one of the JDK, unless the client's class loader can never be collected. */
    public static void evict() {
        if (Runtime.version().feature() > 17
                || ClassLoader.getSystemClassLoader() == RecordMethodCache.class.getClassLoader()) {
            return;
        }
        MethodHandle component = MethodHandles.identity(String.class);
        try {
            for (String method : List.of("equals", "hashCode", "toString")) {
                ObjectMethods.bootstrap(
                        MethodHandles.lookup(), method, MethodHandle.class, String.class, "text", component);
            }
        } catch (Throwable e) { // declared by the JDK; the client is closed in any case
            LOG.debug("the JDK may keep the class loader of the client", e);
        }
    }
}
