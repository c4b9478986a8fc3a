// SPDX-License-Identifier: Apache-2.0
package io.holdfast.cli.common;

import java.lang.reflect.Field;
import java.lang.reflect.InaccessibleObjectException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Optional;

/** A signal of the operating system. It uses reflection, because the JDK has only an unsupported API for signals. */
public final class Signal {
    private static final String SIGNAL = "sun.misc.Signal";
    private static final String HANDLER = "sun.misc.SignalHandler";

    private final Object signal;
    private final int number;

    private Signal(Object signal) throws ReflectiveOperationException {
        this.signal = signal;
        this.number = (Integer) signal.getClass().getMethod("getNumber").invoke(signal);
    }

    /** Returns the signal with a name such as {@code HUP}; empty if this platform does not have it. */
    public static Optional<Signal> named(String name) {
        try {
            return Optional.of(new Signal(create(name)));
        } catch (ReflectiveOperationException e) {
            return Optional.empty();
        }
    }

    /**
     * Returns a signal for which the JDK has no name, such as a real-time signal; empty unless the JVM runs with {@code
     * --add-opens=java.base/jdk.internal.misc=ALL-UNNAMED}.
     */
    public static Optional<Signal> numbered(int number) {
        try {
            Object signal = create("INT");
            Object internal = field(signal, "iSignal").get(signal);
            field(internal, "number").setInt(internal, number);
            return Optional.of(new Signal(signal));
        } catch (ReflectiveOperationException | InaccessibleObjectException e) {
            return Optional.empty();
        }
    }

    private static Object create(String name) throws ReflectiveOperationException {
        return Class.forName(SIGNAL).getConstructor(String.class).newInstance(name);
    }

    private static Field field(Object owner, String name) throws NoSuchFieldException {
        Field field = owner.getClass().getDeclaredField(name);
        field.setAccessible(true);
        return field;
    }

    /** Returns the number of the signal on this platform. */
    public int number() {
        return number;
    }

    /**
     * Runs the action in a new thread each time the signal arrives. A signal that the process ignores, for example
     * because of {@code nohup}, stays ignored.
     *
     * @return a task that restores the previous handler; empty if the signal is ignored or the JVM reserves it
     */
    public Optional<Runnable> handle(Runnable action) {
        try {
            Class<?> type = Class.forName(HANDLER);
            Object handler = Proxy.newProxyInstance(
                    Signal.class.getClassLoader(), new Class<?>[] {type}, (self, method, arguments) -> {
                        action.run();
                        return null;
                    });
            Object previous = install(handler);
            if (type.getField("SIG_IGN").get(null).equals(previous)) {
                restore(previous);
                return Optional.empty();
            }
            return Optional.of(() -> restore(previous));
        } catch (ReflectiveOperationException e) {
            return Optional.empty();
        }
    }

    /** Runs a task, during which the signal has the default effect of the operating system. */
    public void withDefaultEffect(Runnable task) {
        Object previous;
        try {
            previous = install(Class.forName(HANDLER).getField("SIG_DFL").get(null));
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("The handler of signal " + number + " cannot be removed", e);
        }
        try {
            task.run();
        } finally {
            restore(previous);
        }
    }

    private void restore(Object handler) {
        try {
            var _ = install(handler);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("The handler of signal " + number + " cannot be restored", e);
        }
    }

    private Object install(Object handler) throws ReflectiveOperationException {
        Method handle = signal.getClass().getMethod("handle", signal.getClass(), Class.forName(HANDLER));
        return handle.invoke(null, signal, handler);
    }
}
