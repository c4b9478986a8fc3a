// SPDX-License-Identifier: Apache-2.0
package io.holdfast.cli.object;

import io.holdfast.cli.common.Signal;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Passes the signals of this process on to the program of a lock, so that no signal ends the holder while the program
 * continues. SIGTERM keeps the handler of the JVM, whose shutdown stops the program.
 */
final class SignalRelay implements AutoCloseable {
    /** Exit code of a process that a signal has ended, without the number of the signal. */
    private static final int SIGNALLED = 128;

    /**
     * Signals that end a process by default. The JVM reserves QUIT, ILL, FPE, SEGV and BUS. Its own connections
     * cause PIPE. It needs USR2 only to suspend threads for a profiler.
     */
    private static final List<String> ENDING = List.of(
            "HUP", "USR1", "USR2", "ALRM", "VTALRM", "PROF", "XCPU", "ABRT", "TRAP", "SYS", "IO", "PWR", "STKFLT",
            "XFSZ");

    private static final List<String> HARMLESS = List.of("WINCH", "URG");

    private static final List<String> SUSPENDING = List.of("TSTP", "TTIN", "TTOU");

    /** Time between two checks whether the program is suspended, for which there is no event. */
    private static final long CHECK_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

    private static final int FIRST_REAL_TIME = 34;
    private static final int LAST_REAL_TIME = 64;

    /** The real-time signal with which the JDK wakes threads that wait for I/O. */
    private static final int JDK_WAKE_UP = LAST_REAL_TIME - 2;

    private final Duration killAfter;
    private final Consumer<String> warnings;
    private final List<Runnable> restores = new ArrayList<>();
    /** Counts the signals that suspend or continue, because only the latest one may suspend this process. */
    private final AtomicLong jobSignals = new AtomicLong();

    private @Nullable ChildProcess child;
    private volatile OptionalInt exitCode = OptionalInt.empty();

    /** Begins to handle the signals. Until a program runs, they have their default effect. */
    SignalRelay(Duration killAfter, Consumer<String> warnings) {
        this.killAfter = killAfter;
        this.warnings = warnings;
        Stream.concat(named(ENDING), realTime()).forEach(signal -> handle(signal, this::passOrEnd));
        named(HARMLESS).forEach(signal -> handle(signal, this::pass));
        named(List.of("INT")).forEach(signal -> handle(signal, this::interrupt));
        named(SUSPENDING).forEach(signal -> handle(signal, this::suspend));
        named(List.of("CONT")).forEach(signal -> handle(signal, this::resume));
    }

    private static Stream<Signal> named(List<String> names) {
        return names.stream().flatMap(name -> Signal.named(name).stream());
    }

    private static Stream<Signal> realTime() {
        return IntStream.rangeClosed(FIRST_REAL_TIME, LAST_REAL_TIME)
                .filter(number -> number != JDK_WAKE_UP && "Linux".equals(System.getProperty("os.name")))
                .boxed()
                .flatMap(number -> Signal.numbered(number).stream());
    }

    private void handle(Signal signal, Consumer<Signal> action) {
        signal.handle(() -> action.accept(signal)).ifPresent(restores::add);
    }

    /** Starts the program. A signal that arrives meanwhile waits for it. */
    synchronized ChildProcess start(ProcessBuilder builder) throws IOException {
        ChildProcess started = new ChildProcess(builder.start(), killAfter);
        child = started;
        return started;
    }

    /** Returns the exit code for the signal that ends this process; empty if there is none. */
    OptionalInt exitCode() {
        return exitCode;
    }

    private synchronized @Nullable ChildProcess child() {
        return child;
    }

    private void passOrEnd(Signal signal) {
        ChildProcess program = child();
        if (program == null) {
            end(signal);
        } else {
            program.noteDescendants();
            pass(signal);
        }
    }

    /** Lets the program react to SIGINT, and then stops it as after SIGTERM. */
    private void interrupt(Signal signal) {
        exitCode = OptionalInt.of(SIGNALLED + signal.number());
        ChildProcess program = child();
        if (program != null) {
            passOrEnd(signal);
            program.onExit()
                    .completeOnTimeout(null, killAfter.toMillis(), TimeUnit.MILLISECONDS)
                    .join();
        }
        end(signal);
    }

    @SuppressWarnings("SystemExitOutsideMain") // as the JVM's own handlers do; the shutdown releases the lock
    private void end(Signal signal) {
        exitCode = OptionalInt.of(SIGNALLED + signal.number());
        System.exit(SIGNALLED + signal.number());
    }

    /**
     * Suspends this process if the signal suspends the program. A program may handle the signal and continue, and a
     * suspended holder would lose the lock.
     */
    private void suspend(Signal signal) {
        long own = jobSignals.incrementAndGet();
        passToAll(signal);
        long begun = System.nanoTime();
        while (!suspendWithProgram(signal, own) && System.nanoTime() - begun < killAfter.toNanos()) {
            LockSupport.parkNanos(CHECK_NANOS);
        }
    }

    /** Returns false if the program still runs. No program starts meanwhile. */
    private synchronized boolean suspendWithProgram(Signal signal, long own) {
        boolean isSuspended = child == null || child.isSuspended();
        if (jobSignals.get() != own) {
            return true;
        }
        if (isSuspended) {
            signal.withDefaultEffect(() -> send(signal, Stream.of(ProcessHandle.current())));
        }
        return isSuspended;
    }

    private void resume(Signal signal) {
        jobSignals.incrementAndGet();
        passToAll(signal);
    }

    private void pass(Signal signal) {
        ChildProcess program = child();
        if (program != null) {
            send(signal, Stream.of(program.handle()));
        }
    }

    private void passToAll(Signal signal) {
        ChildProcess program = child();
        if (program != null) {
            send(signal, ChildProcess.withDescendants(program.handle()));
        }
    }

    /** Sends a signal with the shell's {@code kill}, because the JDK can send only SIGTERM and SIGKILL. */
    private void send(Signal signal, Stream<ProcessHandle> receivers) {
        List<String> pids = receivers
                .filter(ProcessHandle::isAlive)
                .map(each -> Long.toString(each.pid()))
                .toList();
        if (pids.isEmpty()) {
            return;
        }
        try {
            new ProcessBuilder("/bin/sh", "-c", "kill -" + signal.number() + " " + String.join(" ", pids))
                    .redirectError(ProcessBuilder.Redirect.DISCARD) // a receiver may have ended
                    .start()
                    .onExit()
                    .join();
        } catch (IOException e) {
            warnings.accept("signal " + signal.number() + " cannot be passed on: " + e.getMessage());
        }
    }

    @Override
    public void close() {
        restores.forEach(Runnable::run);
    }
}
