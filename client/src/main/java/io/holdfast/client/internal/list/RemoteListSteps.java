// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.list;

import io.holdfast.client.internal.transaction.RemoteRead;
import io.holdfast.client.internal.transaction.RemoteStep;
import io.holdfast.client.list.ListSteps;
import io.holdfast.client.step.Read;
import io.holdfast.client.step.Step;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Creates the steps of a list. */
record RemoteListSteps<E extends @Nullable Object>(ListRequests requests, ElementCodec<E> codec)
        implements ListSteps<E> {
    @Override
    public Read<E> at(int index) {
        return RemoteRead.ofValue(
                codec.executor(), requests.get(index, element -> element), codec::decode, codec::expected);
    }

    @Override
    public Read<Long> size() {
        return RemoteRead.ofCount(codec.executor(), requests.size());
    }

    @Override
    public Read<Long> version() {
        return RemoteRead.<Long>ofRevision(
                codec.executor(),
                requests.size().query(),
                answer -> answer.getList().getExtent().getVersion());
    }

    @Override
    public Step<Boolean> add(E element) {
        return RemoteStep.of(codec.executor(), requests.extend(List.of(codec.encode(element))));
    }

    @Override
    public Step<@Nullable Void> add(int index, E element) {
        return RemoteStep.of(codec.executor(), requests.insert(index, codec.encode(element)));
    }

    @Override
    public Step<Boolean> addAll(Collection<? extends E> elements) {
        return RemoteStep.of(codec.executor(), requests.extend(codec.encodeForOne(elements)));
    }

    @Override
    public Step<E> set(int index, E element) {
        return RemoteStep.of(codec.executor(), requests.set(index, codec.encode(element), null, codec::previous));
    }

    @Override
    public Step<E> pop(int index) {
        return RemoteStep.of(codec.executor(), requests.pop(index, null, codec::previous));
    }

    @Override
    public Step<@Nullable Void> clear() {
        return RemoteStep.of(codec.executor(), requests.clear());
    }
}
