// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.watch;

import java.util.concurrent.Flow;
import java.util.function.Function;

/** Converts the calls of a watch to the signals of Reactive Streams. */
record SubscriberSink<T>(Flow.Subscriber<? super T> subscriber, Function<ReceivedBatch, T> typed)
        implements PushedWatch.Sink {

    /** Signals that the watch could not start. The rules require a subscription first. */
    void refuse(Throwable error) {
        subscriber.onSubscribe(new Flow.Subscription() {
            @Override
            public void request(long n) {}

            @Override
            public void cancel() {}
        });
        subscriber.onError(error);
    }

    @Override
    public void begun(PushedWatch watch) {
        subscriber.onSubscribe(watch);
    }

    @Override
    public void accept(ReceivedBatch batch) {
        subscriber.onNext(typed.apply(batch));
    }

    @Override
    public void ended(Throwable error, boolean isDeletion) {
        if (isDeletion) {
            subscriber.onComplete();
        } else {
            subscriber.onError(error);
        }
    }
}
