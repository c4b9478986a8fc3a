// SPDX-License-Identifier: Apache-2.0
package io.holdfast.cli.object;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.holdfast.client.HoldfastClient;
import io.holdfast.client.lock.LockHandle;
import io.holdfast.client.lock.LockOptions;
import io.holdfast.client.lock.SharedLock;
import io.holdfast.server.node.Polling;
import io.holdfast.testing.HoldfastExtension;
import io.holdfast.testing.HoldfastTestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Sends signals to a process of {@code holdfast lock}. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD) // an interrupt does not end a read of a pipe
@EnabledOnOs(OS.LINUX)
@Tag("long")
class LockSignalsIT {
    @RegisterExtension
    static final HoldfastExtension holdfast = HoldfastExtension.of(
            HoldfastTestCluster.builder().nodes(1).ttl(Duration.ofMinutes(1)).grace(Duration.ofSeconds(20)));

    private static final int HUP = 1;
    private static final int INT = 2;
    private static final int USR1 = 10;
    private static final int USR2 = 12;
    private static final int CONT = 18;
    private static final int TSTP = 20;
    private static final int TTIN = 21;
    private static final int TTOU = 22;

    /** Prints the id of a child, and waits for it. A trap interrupts each wait. */
    private static final String STAYS = "sleep 300 & echo $!; while kill -0 $!; do wait; done";

    private final HoldfastClient client = holdfast.connect();
    private final List<ProcessHandle> started = new ArrayList<>();

    /** The lock has no owner, so only a release frees it. */
    private final SharedLock lock = client.lock("lock/" + client.sessionId(), LockOptions.DEFAULT.ownedByNobody());

    private Process wrapper;

    @AfterEach
    void endProcesses() {
        started.stream().flatMap(ChildProcess::withDescendants).toList().forEach(ProcessHandle::destroyForcibly);
    }

    private void start(String killAfter, String script) throws IOException {
        wrapper = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "--add-opens=java.base/jdk.internal.misc=ALL-UNNAMED",
                        "-cp",
                        System.getProperty("java.class.path"),
                        "io.holdfast.cli.Main",
                        "lock",
                        lock.name(),
                        "--kill-after=" + killAfter,
                        "--endpoints=" + holdfast.cluster().connectString(),
                        "--",
                        "sh",
                        "-c",
                        script)
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        started.add(wrapper.toHandle());
    }

    /** Starts a program with these traps, and returns the id of its child. */
    private long run(String killAfter, String traps) throws IOException {
        start(killAfter, traps + STAYS);
        long child = Long.parseLong(line());
        ProcessHandle.of(child).ifPresent(started::add);
        return child;
    }

    private String line() throws IOException {
        return wrapper.inputReader().readLine();
    }

    private void send(int signal) throws Exception {
        assertThat(new ProcessBuilder("sh", "-c", "kill -" + signal + " " + wrapper.pid())
                        .start()
                        .waitFor())
                .isZero();
    }

    /** Returns whether the signal is ignored in this process, and thus in those that it starts. */
    private static boolean isIgnored(int signal) {
        return (Long.parseUnsignedLong(status("self", "SigIgn"), 16) >>> (signal - 1) & 1) == 1;
    }

    /** Returns a field of the status of a process; empty if the process is gone. */
    private static String status(String process, String field) {
        try {
            return Files.readAllLines(Path.of("/proc", process, "status")).stream()
                    .filter(line -> line.startsWith(field + ":"))
                    .map(line -> line.substring(field.length() + 1).strip())
                    .findFirst()
                    .orElseThrow();
        } catch (IOException e) {
            return "";
        }
    }

    private static boolean hasEnded(long pid) {
        String state = status(Long.toString(pid), "State");
        return state.isEmpty() || state.startsWith("Z");
    }

    private static boolean isSuspended(long pid) {
        return status(Long.toString(pid), "State").startsWith("T");
    }

    private static void await(Callable<Boolean> condition) throws Exception {
        assertThat(Polling.within(Duration.ofMinutes(2), condition::call)).isTrue();
    }

    @Test
    void eachSignal_reachesTheProgram_andTheLockStaysHeld() throws Exception {
        List<Integer> signals = IntStream.concat(
                        IntStream.of(HUP, 5, 6, USR1, USR2, 14, 16, CONT, 23, 24, 25, 26, 27, 28, 29, 30, 31),
                        IntStream.of(35, 37, 61, 63, 64))
                .filter(signal -> !isIgnored(signal))
                .boxed()
                .toList();
        StringBuilder traps = new StringBuilder();
        signals.forEach(signal -> traps.append("trap 'echo " + signal + "' " + signal + "; "));
        run("1m", traps.toString());

        for (int signal : signals) {
            send(signal);
            assertThat(line()).isEqualTo(Integer.toString(signal));
        }

        assertThat(signals).contains(USR1, USR2);
        assertThat(wrapper.isAlive()).isTrue();
        assertThat(lock.isLocked()).isTrue();
    }

    @Test
    void signalThatEndsTheProgram_stopsItsChildren_andReleasesTheLock() throws Exception {
        long child = run("1s", "");

        send(USR1);

        assertThat(wrapper.waitFor()).isEqualTo(128 + USR1);
        await(() -> hasEnded(child));
        assertThat(lock.isLocked()).isFalse();
    }

    @Test
    void sigint_reachesTheProgram_andEndsTheCommand() throws Exception {
        assumeFalse(isIgnored(INT), "a shell starts background jobs with SIGINT ignored");
        long child = run("1s", "trap 'echo INT' INT; trap '' TERM; ");

        send(INT);

        assertThat(line()).isEqualTo("INT");
        assertThat(wrapper.waitFor()).isEqualTo(128 + INT);
        await(() -> hasEnded(child));
        assertThat(lock.isLocked()).isFalse();
    }

    @Test
    void suspendingSignal_thatTheProgramHandles_doesNotSuspendTheHolder() throws Exception {
        assumeFalse(isIgnored(TSTP) || isIgnored(TTIN) || isIgnored(TTOU), "a shell may ignore these signals");
        run("1m", "trap 'echo 20' TSTP; trap 'echo 21' TTIN; trap 'echo 22' TTOU; trap 'echo USR1' USR1; ");

        for (int signal : List.of(TSTP, TTIN, TTOU)) {
            send(signal);
            assertThat(line()).isEqualTo(Integer.toString(signal));
        }
        send(USR1);

        assertThat(line()).isEqualTo("USR1");
        assertThat(isSuspended(wrapper.pid())).isFalse();
    }

    @Test
    void suspendingSignal_thatSuspendsTheProgram_suspendsTheHolder_untilBothContinue() throws Exception {
        Process probe = new ProcessBuilder("sh", "-c", "kill -TTIN $$").start();
        started.add(probe.toHandle());
        await(() -> !probe.isAlive() || isSuspended(probe.pid()));
        assumeTrue(probe.isAlive(), "the signal has no effect if it is ignored, or in an orphaned process group");
        long child = run("1m", "");

        send(TTIN);
        await(() -> isSuspended(wrapper.pid()));
        assertThat(isSuspended(child)).isTrue();

        send(CONT);
        await(() -> !isSuspended(child));
        assertThat(lock.isLocked()).isTrue();
    }

    @Test
    void signalBeforeTheGrant_endsTheWait() throws Exception {
        LockHandle blocker = lock.acquire();
        start("1m", "echo started");
        await(lock::hasQueuedThreads);

        send(USR2);

        assertThat(wrapper.waitFor()).isEqualTo(128 + USR2);
        assertThat(line()).isNull();
        blocker.release();
        assertThat(lock.isLocked()).isFalse();
    }
}
