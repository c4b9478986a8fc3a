// SPDX-License-Identifier: Apache-2.0
package io.holdfast.contract.session;

import java.io.File;
import java.lang.ref.WeakReference;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/**
 * Runs an application whose classes come from a class loader of its own, and ends with 0 if that loader is collected
 * afterwards. Needs only this folder of classes on its class path.
 *
 * <p>The process must have no other copy of Netty: when the last class of a loader is collected, Netty's native library
 * also removes the native methods of the copy on the class path.
 */
final class ApplicationContainer {
    private ApplicationContainer() {}

    /**
     * Runs the application.
     *
     * @param args the class of the application, its class path, and its argument
     */
    public static void main(String[] args) throws Exception {
        ExecutorService threads = Executors.newSingleThreadExecutor(); // its thread, and the thread's locals, stay
        try {
            WeakReference<ClassLoader> stopped =
                    threads.submit(() -> run(args[0], args[1], args[2])).get(60, TimeUnit.SECONDS);
            while (stopped.get() != null) { // the test ends this process after its timeout
                System.gc();
                Thread.sleep(20);
            }
        } finally {
            threads.shutdownNow();
        }
    }

    private static WeakReference<ClassLoader> run(String application, String classPath, String argument)
            throws Exception {
        Thread thread = Thread.currentThread();
        ClassLoader own = thread.getContextClassLoader();
        URLClassLoader loader = new URLClassLoader(urls(classPath), ClassLoader.getPlatformClassLoader());
        try (loader) {
            thread.setContextClassLoader(loader);
            Class<?> type = loader.loadClass(application);
            ((Callable<?>) type.getConstructor(String.class).newInstance(argument)).call();
        } finally {
            thread.setContextClassLoader(own);
        }
        return new WeakReference<>(loader);
    }

    private static URL[] urls(String classPath) throws MalformedURLException {
        List<URL> urls = new ArrayList<>();
        for (String each : classPath.split(File.pathSeparator, -1)) {
            urls.add(Path.of(each).toUri().toURL());
        }
        return urls.toArray(URL[]::new);
    }
}
