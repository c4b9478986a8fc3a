// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.codec;

import io.holdfast.client.errors.DecodingException;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/**
 * Finds the classes that stored values name. The loader of the decoding thread is not enough: in an executable jar, the
 * threads of the common pool cannot see the application. This class is thread-safe, and keeps no loader alive.
 */
final class ClassFinder {
    private final List<WeakReference<ClassLoader>> known = new CopyOnWriteArrayList<>();

    /** Returns a copy that also uses the context class loader of the calling thread. */
    ClassFinder withCaller() {
        ClassFinder copy = new ClassFinder();
        copy.add(Thread.currentThread().getContextClassLoader());
        known.forEach(each -> copy.add(each.get()));
        return copy;
    }

    /** Adds a loader of the application; null stands for that of the JDK. */
    synchronized void add(@Nullable ClassLoader loader) {
        if (loader != null && known.stream().noneMatch(each -> each.refersTo(loader))) {
            known.removeIf(each -> each.refersTo(null));
            known.add(new WeakReference<>(loader));
        }
    }

    /** Loads a class without initializing it. */
    Class<?> load(String name) {
        Throwable first = null;
        for (ClassLoader loader : loaders()) {
            try {
                return Class.forName(name, false, loader);
            } catch (ClassNotFoundException | LinkageError e) {
                first = first == null ? e : first;
            }
        }
        throw new DecodingException(
                "There is no class " + name
                        + " here. Put it on the class path, or write the values with a typed codec.",
                first);
    }

    /**
     * Returns the loaders in the order of the search. Plugins that share a client get their own classes, so the loader
     * of the thread is the first. If it is only a parent of the application's loader, it may have an outdated copy.
     */
    private List<ClassLoader> loaders() {
        List<ClassLoader> loaders = new ArrayList<>();
        for (WeakReference<ClassLoader> each : known) {
            ClassLoader loader = each.get();
            if (loader != null) {
                loaders.add(loader);
            }
        }
        ClassLoader ofThread = Thread.currentThread().getContextClassLoader();
        if (ofThread != null) {
            loaders.add(!loaders.isEmpty() && delegates(loaders.get(0), ofThread) ? 1 : 0, ofThread);
        }
        loaders.add(ClassFinder.class.getClassLoader());
        return loaders;
    }

    private static boolean delegates(@Nullable ClassLoader child, ClassLoader parent) {
        return child != null && (child.equals(parent) || delegates(child.getParent(), parent));
    }
}
