// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.watch;

import io.holdfast.client.codec.EncodedValue;
import io.holdfast.client.inspect.ObjectKind;
import io.holdfast.client.internal.codec.ContentCodec;
import io.holdfast.client.internal.codec.WireValue;
import io.holdfast.client.internal.codec.WireValues;
import io.holdfast.client.internal.object.Inspections;
import io.holdfast.client.watch.Change;
import io.holdfast.protocol.v1.Value;
import io.holdfast.protocol.v1.WatchEvent;
import org.jspecify.annotations.Nullable;

/** An event of the protocol, with the codecs of its watch. */
record RemoteChange<K, V>(WatchEvent event, ContentCodec<K> keys, ContentCodec<V> values) implements Change<K, V> {
    @Override
    public Type type() {
        return switch (event.getChangeCase()) {
            case CREATED -> Type.CREATED;
            case DELETED -> Type.DELETED;
            case PUT -> Type.PUT;
            case REMOVED -> Type.REMOVED;
            case CLEARED -> Type.CLEARED;
            case VALUE, FLAG, COUNT -> Type.SET;
            case GRANTED -> Type.GRANTED;
            case RELEASED -> Type.RELEASED;
            case PROCLAIMED -> Type.PROCLAIMED;
            case CHANGED, CHANGE_NOT_SET -> Type.CHANGED;
        };
    }

    @Override
    public long revision() {
        return event.getRevision();
    }

    @Override
    public String name() {
        return event.getName();
    }

    @Override
    public long objectId() {
        return event.getObject();
    }

    @Override
    public ObjectKind kind() {
        return Inspections.kindOf(event.getKind());
    }

    @Override
    public @Nullable K key() {
        Value key = rawKey();
        return key == null ? null : keys.decode(key);
    }

    @Override
    public @Nullable V value() {
        Value value = rawValue();
        return value == null ? null : values.decode(value);
    }

    @Override
    public @Nullable EncodedValue encodedKey() {
        Value key = rawKey();
        return key == null ? null : new WireValue(key);
    }

    @Override
    public @Nullable EncodedValue encodedValue() {
        Value value = rawValue();
        return value == null ? null : new WireValue(value);
    }

    private @Nullable Value rawKey() {
        return switch (event.getChangeCase()) {
            case PUT -> event.getPut().getKey();
            case REMOVED -> event.getRemoved().getKey();
            case GRANTED -> keyOfLock(event.getGranted().getKey());
            case RELEASED -> keyOfLock(event.getReleased().getKey());
            default -> null;
        };
    }

    private static @Nullable Value keyOfLock(String key) {
        return key.isEmpty() ? null : WireValues.text(key);
    }

    private @Nullable Value rawValue() {
        return switch (event.getChangeCase()) {
            case PUT -> event.getPut().getValue();
            case VALUE -> event.getValue();
            case FLAG -> WireValues.bool(event.getFlag());
            case COUNT -> WireValues.integer(Integer.toUnsignedLong(event.getCount()));
            case GRANTED -> event.getGranted().hasValue() ? event.getGranted().getValue() : null;
            case PROCLAIMED -> event.getProclaimed().getValue();
            default -> null;
        };
    }

    @Override
    public @Nullable Cause cause() {
        if (!event.hasRemoved()) {
            return null;
        }
        return switch (event.getRemoved().getCause()) {
            case EXPIRY -> Cause.EXPIRY;
            case SESSION -> Cause.SESSION;
            case COMMAND, UNRECOGNIZED -> Cause.COMMAND;
        };
    }

    @Override
    public long token() {
        return switch (event.getChangeCase()) {
            case GRANTED -> event.getGranted().getToken();
            case RELEASED -> event.getReleased().getToken();
            default -> event.getProclaimed().getToken();
        };
    }

    @Override
    public long session() {
        return event.hasGranted()
                ? event.getGranted().getSession()
                : event.getReleased().getSession();
    }

    @Override
    public boolean isShared() {
        return event.getGranted().getShared() || event.getReleased().getShared();
    }

    /** Returns the change without its contents, which may be large or secret. */
    @Override
    public String toString() {
        return type() + " '" + name() + "' at " + revision();
    }
}
