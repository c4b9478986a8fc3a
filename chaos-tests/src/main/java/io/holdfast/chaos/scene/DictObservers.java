// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.scene;

import io.holdfast.chaos.model.Effect;
import io.holdfast.client.dict.CacheListener;
import io.holdfast.client.dict.CachedDict;
import io.holdfast.client.dict.EntryChange;
import io.holdfast.client.dict.SharedDict;
import io.holdfast.client.watch.ChangeBatch;
import io.holdfast.client.watch.ChangeListener;
import io.holdfast.client.watch.WatchHandle;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Cache and listeners of one dict, from its creation to its deletion. Some listeners block or throw. */
final class DictObservers implements AutoCloseable {
    final CachedDict<String, Long> cache;
    final BlockingQueue<String> keyEvents = new LinkedBlockingQueue<>();
    final BlockingQueue<String> cacheChanges = new LinkedBlockingQueue<>();

    /** States of the cache during the calls of its listener. None may have a part of a transaction. */
    final BlockingQueue<String> cacheStates = new LinkedBlockingQueue<>();

    private final WatchHandle keyWatch;

    DictObservers(SharedDict<String, Long> dict) {
        cache = dict.cached();
        try {
            cache.addListener(new Blocking());
            cache.addListener(new OfCache());
            keyWatch = dict.changes(Effect.WATCHED).listen(new OfKeys());
        } catch (RuntimeException e) {
            cache.close();
            throw e;
        }
    }

    private static final class Blocking implements CacheListener<String, Long> {
        @Override
        public void onChange(EntryChange<String, Long> change) {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(200));
        }

        @Override
        public void onError(RuntimeException error) {} // the other listener records it
    }

    private final class OfCache implements CacheListener<String, Long> {
        @Override
        public void onChange(EntryChange<String, Long> change) {
            try {
                cacheStates.add(cache.copy().state().toString());
            } finally { // the read times out during an outage
                cacheChanges.add(
                        change.key() + " " + change.oldValue() + ">" + change.newValue() + " " + change.cause());
            }
            if (change.revision() % 32 == 0) {
                throw new PlannedException();
            }
        }

        @Override
        public void onError(RuntimeException error) {
            cacheChanges.add(error.getClass().getSimpleName());
        }
    }

    private final class OfKeys implements ChangeListener<String, Long> {
        @Override
        public void onChanges(ChangeBatch<String, Long> batch) {
            batch.forEach(change -> keyEvents.add(Journal.text(change)));
        }

        @Override
        public void onError(Throwable error) {
            keyEvents.add(error.getClass().getSimpleName());
        }
    }

    @Override
    public void close() {
        keyWatch.close();
        cache.close();
    }
}
