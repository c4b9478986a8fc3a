// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.workload;

import io.holdfast.client.dict.SharedDict;
import io.holdfast.client.watch.Change;
import io.holdfast.client.watch.ChangeBatch;
import io.holdfast.client.watch.Changes;
import io.holdfast.client.watch.Watch;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Watches with the Java client. A watch follows its dict to the end before the worker moves to the next dict. */
final class WatchWorkload implements Workload {
    private enum Scope {
        OBJECT,
        KEY_PREFIX,
        NAME_PREFIX
    }

    private final OpenObjects<SharedDict<String, Long>> dicts = PairedDict.dicts();
    private @Nullable Follower current;

    @Override
    public String description() {
        return "Writes pairs of entries, and watches the dict, a key prefix or a name prefix, slowly or with restarts.";
    }

    @Override
    public List<String> essentialCalls() {
        return List.of("write", "read", "changes");
    }

    @Override
    public void step(Worker worker) throws InterruptedException {
        PairedDict dict = new PairedDict(dicts.get(worker, worker.epoch()));
        Follower follower = current != null ? current : begin(worker, dict);
        current = follower;
        dict.write(worker);
        if (!follower.isSlow) {
            follower.poll();
        }
        if (worker.oneIn(30)) {
            follower.dict.read(follower::reach);
            follower.watch.close();
            current = null;
        } else if (worker.oneIn(15)) { // as a program that restarts from its stored position
            follower.watch.close();
            current = null;
            current = new Follower(worker, follower.dict, follower.scope, follower.position);
        } else if (worker.oneIn(8)) {
            dict.read();
        }
    }

    private static Follower begin(Worker worker, PairedDict dict) {
        Scope scope = Scope.values()[worker.choose(Scope.values().length)];
        if (scope == Scope.NAME_PREFIX) { // the feed must be older than the start
            dict.recorded().run("subscribe", object -> worker.client().baselineUnder(nameOf(worker, dict)));
        }
        return new Follower(worker, dict, scope, dict.read());
    }

    private static String nameOf(Worker worker, PairedDict dict) {
        return worker.program().prefix() + dict.recorded().key();
    }

    private static final class Follower {
        final PairedDict dict;
        final Scope scope;
        final boolean isSlow;
        final PairedDict.WatchId id;
        final Watch<?, ?> watch;
        long position;

        Follower(Worker worker, PairedDict dict, Scope scope, long after) {
            this.dict = dict;
            this.scope = scope;
            this.isSlow = worker.oneIn(4);
            this.id = new PairedDict.WatchId(worker.program().unique(), after, scope == Scope.KEY_PREFIX);
            this.position = after;
            Changes<?, ?> changes = switch (scope) {
                case OBJECT -> dict.recorded().object().changes();
                case KEY_PREFIX -> dict.recorded().object().changes(PairedDict.EVEN);
                case NAME_PREFIX -> worker.client().changesUnder(nameOf(worker, dict));
            };
            this.watch = dict.recorded()
                    .call("watch", object -> changes.after(after).withProgress().watch(), after);
        }

        void poll() throws InterruptedException {
            for (ChangeBatch<?, ?> batch = watch.poll(Duration.ZERO);
                    batch != null;
                    batch = watch.poll(Duration.ZERO)) {
                note(batch);
            }
        }

        void reach(long revision) throws InterruptedException {
            while (position < revision) {
                note(watch.take());
            }
        }

        private void note(ChangeBatch<?, ?> batch) {
            List<Long> events = new ArrayList<>();
            for (Change<?, ?> change : batch) {
                events.add(change.revision());
                events.add(((Number) Objects.requireNonNull(change.value())).longValue());
            }
            position = batch.revision();
            dict.delivered(id, position, events);
        }
    }
}
