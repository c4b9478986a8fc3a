// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.election;

import io.holdfast.client.election.Leader;
import io.holdfast.client.election.LeaderObserver;
import io.holdfast.client.watch.Change;
import io.holdfast.client.watch.ChangeBatch;
import io.holdfast.client.watch.ChangeListener;
import java.util.List;
import java.util.Objects;

/** Converts the changes of an election into leaders. A resignation and the next term are one change. */
final class LeaderChanges<V> implements ChangeListener<V, V> {
    private final LeaderObserver<V> observer;

    /** Session of the leader, which a proclamation does not repeat; 0 if there is no leader. */
    private long session;

    LeaderChanges(LeaderObserver<V> observer, long session) {
        this.observer = observer;
        this.session = session;
    }

    @Override
    public void onChanges(ChangeBatch<V, V> batch) {
        List<Change<V, V>> changes = batch.changes();
        for (int i = 0; i < changes.size(); i++) {
            Change<V, V> change = changes.get(i);
            if (change.type() == Change.Type.GRANTED || change.type() == Change.Type.PROCLAIMED) {
                session = change.type() == Change.Type.GRANTED ? change.session() : session;
                observer.onLeader(
                        new Leader<>(Objects.requireNonNull(change.value(), "value"), change.token(), session));
            } else if (session != 0 && i == changes.size() - 1) {
                session = 0;
                observer.onLeader(null);
            }
        }
    }

    @Override
    public void onError(Throwable error) {
        observer.onError(error);
    }
}
