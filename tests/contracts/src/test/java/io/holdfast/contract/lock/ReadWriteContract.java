// SPDX-License-Identifier: Apache-2.0
package io.holdfast.contract.lock;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.contract.Await;
import io.holdfast.contract.OtherThread;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import org.junit.jupiter.api.Test;

/** Promises of a fair {@link ReentrantReadWriteLock}, which its test and that of our lock both run. */
@SuppressWarnings("LockNotBeforeTry") // the tests release their locks step by step
abstract class ReadWriteContract {
    abstract ReadWriteLock newLock();

    abstract int queueLength(ReadWriteLock lock);

    /** Returns whether another thread gets the lock without waiting and without overtaking. */
    private static boolean isAvailable(Lock lock) throws Exception {
        boolean[] acquired = {false};
        OtherThread.runs(() -> {
                    acquired[0] = lock.tryLock(0, TimeUnit.SECONDS);
                    if (acquired[0]) {
                        lock.unlock();
                    }
                })
                .result();
        return acquired[0];
    }

    private OtherThread<Void> queue(ReadWriteLock lock, Lock mode, Runnable whileHeld) throws Exception {
        int before = queueLength(lock);
        OtherThread<Void> waiter = OtherThread.runs(() -> {
            mode.lockInterruptibly();
            whileHeld.run();
            mode.unlock();
        });
        Await.until(() -> queueLength(lock) > before);
        return waiter;
    }

    @Test
    void readLock_isShared_andExcludesWriters_untilItsLastHoldEnds() throws Exception {
        ReadWriteLock lock = newLock();
        lock.readLock().lock();
        lock.readLock().lock();
        assertThat(isAvailable(lock.readLock())).isTrue();
        lock.readLock().unlock();
        assertThat(isAvailable(lock.writeLock())).isFalse();
        assertThat(lock.writeLock().tryLock()).as("upgrade").isFalse();
        lock.readLock().unlock();
        assertThat(isAvailable(lock.writeLock())).isTrue();
    }

    @Test
    void writeLock_excludesBothModes_andCanBeDowngraded() throws Exception {
        ReadWriteLock lock = newLock();
        lock.writeLock().lock();
        lock.readLock().lock();
        lock.writeLock().lock();
        lock.writeLock().unlock();
        assertThat(List.of(isAvailable(lock.readLock()), isAvailable(lock.writeLock())))
                .containsExactly(false, false);
        lock.writeLock().unlock();
        assertThat(List.of(isAvailable(lock.readLock()), isAvailable(lock.writeLock())))
                .containsExactly(true, false);
        lock.readLock().unlock();
    }

    @Test
    void newReader_waitsBehindAWriter_butAHolderDoesNot() throws Exception {
        ReadWriteLock lock = newLock();
        List<String> order = Collections.synchronizedList(new ArrayList<>());
        lock.readLock().lock();
        OtherThread<Void> writer = queue(lock, lock.writeLock(), () -> order.add("writer"));
        OtherThread<Void> reader = queue(lock, lock.readLock(), () -> order.add("reader"));
        lock.readLock().lock();
        lock.readLock().unlock();
        lock.readLock().unlock();

        writer.result();
        reader.result();
        assertThat(order).containsExactly("writer", "reader");
    }

    @Test
    void interruptedWriter_letsTheReadersBehindItIn() throws Exception {
        ReadWriteLock lock = newLock();
        lock.readLock().lock();
        OtherThread<Void> writer = queue(lock, lock.writeLock(), () -> {});
        OtherThread<Void> reader = queue(lock, lock.readLock(), () -> {});
        writer.interrupt();

        assertThatThrownBy(writer::result).hasCauseInstanceOf(InterruptedException.class);
        reader.result();
        lock.readLock().unlock();
    }

    @Test
    void unlock_ofAModeThatIsNotHeld_isRefused() {
        ReadWriteLock lock = newLock();
        lock.writeLock().lock();
        assertThatThrownBy(lock.readLock()::unlock).isInstanceOf(IllegalMonitorStateException.class);
        lock.writeLock().unlock();
        lock.readLock().lock();
        assertThatThrownBy(lock.writeLock()::unlock).isInstanceOf(IllegalMonitorStateException.class);
        lock.readLock().unlock();
    }

    @Test
    void onlyTheWriteLock_hasConditions_whoseWaitersAdmitReaders() throws Exception {
        ReadWriteLock lock = newLock();
        assertThatThrownBy(lock.readLock()::newCondition).isInstanceOf(UnsupportedOperationException.class);
        Condition changed = lock.writeLock().newCondition();
        AtomicBoolean wasRead = new AtomicBoolean();
        lock.writeLock().lock();
        OtherThread<Void> reader = queue(lock, lock.readLock(), () -> wasRead.set(true));
        OtherThread<Void> writer = queue(lock, lock.writeLock(), changed::signal);

        while (!wasRead.get()) {
            changed.await();
        }

        assertThat(isAvailable(lock.readLock())).isFalse();
        lock.writeLock().unlock();
        reader.result();
        writer.result();
    }
}
