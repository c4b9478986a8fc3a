// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.lock;

import io.holdfast.client.internal.concurrent.CallFuture;
import io.holdfast.client.lock.LockGroup;
import io.holdfast.client.lock.LockHandle;
import io.holdfast.client.lock.SharedMutex;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Holds of several locks. Each has a release of its own, because one lost lock would refuse a whole transaction. */
final class RemoteLockGroup implements LockGroup {
    private final List<RemoteLockHandle> handles;

    RemoteLockGroup(List<LockHandle> handles) {
        this.handles = handles.stream().map(RemoteLockHandle.class::cast).toList();
    }

    @Override
    public List<LockHandle> handles() {
        return List.copyOf(handles);
    }

    @Override
    public LockHandle handle(SharedMutex lock) {
        return handles.stream()
                .filter(handle -> handle.lock().equals(lock))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(lock + " is not in " + this + "."));
    }

    @Override
    public boolean isHeld() {
        return handles.stream().allMatch(LockHandle::isHeld);
    }

    /** Returns this group, or throws an exception if a lock was lost during the wait for a later one. */
    RemoteLockGroup requireNoneLost() {
        for (int i = 0; i < handles.size() - 1; i++) {
            handles.get(i).requireNotLost();
        }
        return this;
    }

    @Override
    public void release() {
        RuntimeException first = null;
        for (int i = handles.size() - 1; i >= 0; i--) { // so that a waiting group finds its later locks free
            try {
                handles.get(i).close();
            } catch (RuntimeException e) {
                if (first == null) {
                    first = e;
                } else {
                    first.addSuppressed(e);
                }
            }
        }
        if (first != null) {
            throw first;
        }
    }

    @Override
    public CompletableFuture<@Nullable Void> releaseAsync() {
        List<CompletableFuture<?>> releases = new ArrayList<>(handles.size());
        for (int i = handles.size() - 1; i >= 0; i--) {
            if (handles.get(i).isUnreleased()) {
                releases.add(handles.get(i).releaseAsync());
            }
        }
        CompletableFuture<Boolean> sent = new CallFuture<>(); // the stages of allOf would be one owner of locks
        sent.complete(true);
        return sent.<Void, @Nullable Void>thenCombine(
                CompletableFuture.allOf(releases.toArray(CompletableFuture<?>[]::new)), (done, nothing) -> null);
    }

    @Override
    public void close() {
        release();
    }

    /** Releases locks that nobody waits for any more, without waiting for the result. */
    void giveBack() {
        handles.forEach(RemoteLockHandle::giveBack);
    }

    @Override
    public String toString() {
        return "LockGroup" + handles;
    }
}
