// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client;

import io.holdfast.client.array.SharedArray;
import io.holdfast.client.barrier.SharedBarrier;
import io.holdfast.client.codec.Codec;
import io.holdfast.client.codec.StandardCodec;
import io.holdfast.client.dict.SharedDict;
import io.holdfast.client.dict.SharedSortedDict;
import io.holdfast.client.election.ElectionOptions;
import io.holdfast.client.election.SharedElection;
import io.holdfast.client.event.SharedEvent;
import io.holdfast.client.internal.array.ArrayKind;
import io.holdfast.client.internal.array.RemoteArray;
import io.holdfast.client.internal.barrier.BarrierKind;
import io.holdfast.client.internal.barrier.RemoteBarrier;
import io.holdfast.client.internal.codec.DynamicCodec;
import io.holdfast.client.internal.dict.DictKind;
import io.holdfast.client.internal.dict.RemoteDict;
import io.holdfast.client.internal.dict.RemoteSortedDict;
import io.holdfast.client.internal.election.ElectionKind;
import io.holdfast.client.internal.election.RemoteElection;
import io.holdfast.client.internal.event.EventKind;
import io.holdfast.client.internal.event.RemoteEvent;
import io.holdfast.client.internal.latch.LatchKind;
import io.holdfast.client.internal.latch.RemoteLatch;
import io.holdfast.client.internal.list.ListKind;
import io.holdfast.client.internal.list.RemoteList;
import io.holdfast.client.internal.lock.ConditionKind;
import io.holdfast.client.internal.lock.LockKind;
import io.holdfast.client.internal.lock.LockTableKind;
import io.holdfast.client.internal.lock.ReadWriteLockKind;
import io.holdfast.client.internal.lock.RemoteLock;
import io.holdfast.client.internal.lock.RemoteLockTable;
import io.holdfast.client.internal.lock.RemoteRLock;
import io.holdfast.client.internal.lock.RemoteReadWriteLock;
import io.holdfast.client.internal.namespace.NamespaceKind;
import io.holdfast.client.internal.namespace.RemoteNamespace;
import io.holdfast.client.internal.object.KindDescriptor;
import io.holdfast.client.internal.object.ObjectOpener;
import io.holdfast.client.internal.queue.QueueKind;
import io.holdfast.client.internal.queue.RemoteQueue;
import io.holdfast.client.internal.ratelimiter.RateLimiterKind;
import io.holdfast.client.internal.ratelimiter.RemoteRateLimiter;
import io.holdfast.client.internal.semaphore.RemoteSemaphore;
import io.holdfast.client.internal.semaphore.SemaphoreKind;
import io.holdfast.client.internal.set.RemoteSet;
import io.holdfast.client.internal.set.SetKind;
import io.holdfast.client.internal.value.RemoteValue;
import io.holdfast.client.internal.value.ValueKind;
import io.holdfast.client.latch.SharedLatch;
import io.holdfast.client.list.SharedList;
import io.holdfast.client.lock.LockOptions;
import io.holdfast.client.lock.RLockOptions;
import io.holdfast.client.lock.SharedCondition;
import io.holdfast.client.lock.SharedLock;
import io.holdfast.client.lock.SharedLockTable;
import io.holdfast.client.lock.SharedMutex;
import io.holdfast.client.lock.SharedRLock;
import io.holdfast.client.lock.SharedReadWriteLock;
import io.holdfast.client.namespace.SharedNamespace;
import io.holdfast.client.queue.QueueOptions;
import io.holdfast.client.queue.SharedQueue;
import io.holdfast.client.ratelimiter.Rate;
import io.holdfast.client.ratelimiter.SharedRateLimiter;
import io.holdfast.client.semaphore.SemaphoreOptions;
import io.holdfast.client.semaphore.SharedSemaphore;
import io.holdfast.client.set.SharedSet;
import io.holdfast.client.value.SharedValue;
import io.holdfast.client.value.Typecode;
import io.holdfast.protocol.v1.Inspection;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Opens shared objects by name, and creates objects without a name. {@link HoldfastClient} is such a factory.
 *
 * <p>A method with a name opens the object with this name, and creates it if it does not exist. An existing object must
 * have the same kind and parameters. A method that begins with {@code new} creates an object without a name; see {@link
 * HoldfastClient#drop} for its lifetime.
 */
public abstract sealed class ObjectFactory permits HoldfastClient, ExpiringObjects {
    // This file is long because it is the only list of the kinds, with every way to obtain an object. Each method
    // only delegates.
    ObjectFactory() {}

    abstract ObjectOpener named(String name);

    abstract ObjectOpener anonymous();

    abstract DynamicCodec dynamicCodec();

    /** Returns the kind of an inspected object. The compiler requires a case for each kind of the protocol. */
    static KindDescriptor<?> kindOf(Inspection inspection) {
        return switch (inspection.getStateCase()) {
            case LOCK -> LockKind.KIND;
            case LOCK_TABLE -> LockTableKind.KIND;
            case READ_WRITE_LOCK -> ReadWriteLockKind.KIND;
            case CONDITION -> ConditionKind.KIND;
            case SEMAPHORE -> SemaphoreKind.KIND;
            case BARRIER -> BarrierKind.KIND;
            case EVENT -> EventKind.KIND;
            case LATCH -> LatchKind.KIND;
            case ELECTION -> ElectionKind.KIND;
            case RATE_LIMITER -> RateLimiterKind.KIND;
            case VALUE -> ValueKind.KIND;
            case DICT -> DictKind.KIND;
            case SET -> SetKind.KIND;
            case QUEUE -> QueueKind.KIND;
            case LIST -> ListKind.KIND;
            case NAMESPACE -> NamespaceKind.KIND;
            case ARRAY -> ArrayKind.KIND;
            case STATE_NOT_SET ->
                throw new UnsupportedOperationException("Object " + inspection.getObject()
                        + " has a kind that this client does not support. Use a client of the cluster's version.");
        };
    }

    /** Returns the codec for values of all supported types, including references to shared objects. */
    public StandardCodec codec() {
        return dynamicCodec();
    }

    /**
     * Returns the codec for values of one type, including references to shared objects. {@link Codec} lists the
     * supported types.
     *
     * @throws IllegalArgumentException if the type is not supported; the message explains what to do
     */
    public <T> Codec<T> codec(Class<T> type) {
        return dynamicCodec().typed(type);
    }

    @SuppressWarnings("unchecked") // the caller is responsible for the type, see the public methods
    private <T> Codec<T> anyType() {
        return (Codec<T>) dynamicCodec().objects();
    }

    @SuppressWarnings("unchecked") // the caller is responsible for the type, see the public methods
    private <T extends @Nullable Object> Codec<T> anyTypeOrNull() {
        return (Codec<T>) (Codec<?>) dynamicCodec();
    }

    // ---- objects with a name ------------------------------------------------------------------------

    /**
     * Opens a lock with default options. The name stays until it is deleted; for computed names, use {@link #locks}.
     */
    public SharedLock lock(String name) {
        return lock(name, LockOptions.DEFAULT);
    }

    /** Opens a lock. */
    public SharedLock lock(String name, LockOptions options) {
        return RemoteLock.open(named(name), options);
    }

    /** Opens a reentrant lock with default options. */
    public SharedRLock rlock(String name) {
        return rlock(name, RLockOptions.DEFAULT);
    }

    /** Opens a reentrant lock. */
    public SharedRLock rlock(String name, RLockOptions options) {
        return RemoteRLock.open(named(name), options);
    }

    /** Opens a table with a reentrant lock for each key, with default options. Open it once, and keep it. */
    public SharedLockTable locks(String name) {
        return locks(name, RLockOptions.DEFAULT);
    }

    /** Opens a table with a reentrant lock for each key. */
    public SharedLockTable locks(String name, RLockOptions options) {
        return RemoteLockTable.open(named(name), options);
    }

    /** Opens a read/write lock with default options. */
    public SharedReadWriteLock readWriteLock(String name) {
        return readWriteLock(name, RLockOptions.DEFAULT);
    }

    /** Opens a read/write lock. */
    public SharedReadWriteLock readWriteLock(String name, RLockOptions options) {
        return RemoteReadWriteLock.open(named(name), options);
    }

    /** Opens a condition of a lock. The same as {@link SharedMutex#condition}. */
    public SharedCondition condition(String name, SharedMutex lock) {
        return lock.condition(name);
    }

    /**
     * Opens a semaphore with default options.
     *
     * @param permits the initial number of permits, which is a parameter of the semaphore; not negative
     */
    public SharedSemaphore semaphore(String name, int permits) {
        return semaphore(name, permits, SemaphoreOptions.DEFAULT);
    }

    /**
     * Opens a semaphore.
     *
     * @param permits the initial number of permits, which is a parameter of the semaphore; not negative
     */
    public SharedSemaphore semaphore(String name, int permits, SemaphoreOptions options) {
        return RemoteSemaphore.open(named(name), permits, options);
    }

    /**
     * Opens a semaphore whose initial number of permits is also the maximum.
     *
     * @param permits the initial number of permits, which is a parameter of the semaphore; not negative
     */
    public SharedSemaphore boundedSemaphore(String name, int permits) {
        return semaphore(name, permits, SemaphoreOptions.BOUNDED);
    }

    /**
     * Opens a barrier.
     *
     * @param parties the number of parties that must arrive; 1 to 100,000
     */
    public SharedBarrier barrier(String name, int parties) {
        return RemoteBarrier.open(named(name), parties, null, null);
    }

    /**
     * Opens a barrier with an action; see {@link SharedBarrier}. The action belongs to the returned instance and is not
     * a parameter of the barrier.
     */
    public SharedBarrier barrier(String name, int parties, Runnable action) {
        return RemoteBarrier.open(named(name), parties, action, null);
    }

    /**
     * Opens a barrier with a timeout.
     *
     * @param timeout maximum wait of parties that specify no timeout; a parameter of the barrier
     */
    public SharedBarrier barrier(String name, int parties, Duration timeout) {
        return RemoteBarrier.open(named(name), parties, null, timeout);
    }

    /** Opens a barrier with an action and a timeout. */
    public SharedBarrier barrier(String name, int parties, Runnable action, Duration timeout) {
        return RemoteBarrier.open(named(name), parties, action, timeout);
    }

    /** Opens an election with default options, whose candidates have texts as values. */
    public SharedElection<String> election(String name) {
        return election(name, String.class);
    }

    /** Opens an election with default options, whose candidates have values of this type. */
    public <V> SharedElection<V> election(String name, Class<V> values) {
        return election(name, codec(values), ElectionOptions.DEFAULT);
    }

    /** Opens an election for values of this type. */
    public <V> SharedElection<V> election(String name, Class<V> values, ElectionOptions options) {
        return election(name, codec(values), options);
    }

    /** Opens an election with default options, whose values are converted with this codec. */
    public <V> SharedElection<V> election(String name, Codec<V> values) {
        return election(name, values, ElectionOptions.DEFAULT);
    }

    /** Opens an election whose values are converted with this codec. */
    public <V> SharedElection<V> election(String name, Codec<V> values, ElectionOptions options) {
        return RemoteElection.open(named(name), options, values);
    }

    /** Opens an event. The flag of a new event is not set. */
    public SharedEvent event(String name) {
        return RemoteEvent.open(named(name));
    }

    /**
     * Opens a latch.
     *
     * @param count the initial count, which is a parameter of the latch; not negative
     */
    public SharedLatch latch(String name, int count) {
        return RemoteLatch.open(named(name), count);
    }

    /** Opens a rate limiter. All its keys have the same rate. */
    public SharedRateLimiter rateLimiter(String name, Rate rate) {
        return RemoteRateLimiter.open(named(name), rate);
    }

    /**
     * Opens a value.
     *
     * @param initial the initial value; ignored if the object exists
     * @throws ArithmeticException if the initial value does not fit the type code
     */
    public <T> SharedValue<T> value(String name, Typecode<T> typecode, T initial) {
        return RemoteValue.open(named(name), typecode, dynamicCodec(), initial);
    }

    /**
     * Opens a dict for keys and values of all types that {@link #codec()} supports.
     *
     * <p>The caller guarantees that all keys and values have the types K and V. For example, an Integer is decoded as
     * Long.
     */
    public <K, V> SharedDict<K, V> dict(String name) {
        return dict(name, anyType(), anyType());
    }

    /** Opens a dict for keys and values of these types. */
    public <K, V> SharedDict<K, V> dict(String name, Class<K> keys, Class<V> values) {
        return dict(name, codec(keys), codec(values));
    }

    /** Opens a dict whose keys and values are converted with these codecs. */
    public <K, V> SharedDict<K, V> dict(String name, Codec<K> keys, Codec<V> values) {
        return RemoteDict.open(named(name), keys, values);
    }

    /** Opens a sorted dict for values of all types that {@link #codec()} supports; see {@link #dict(String)}. */
    public <V> SharedSortedDict<V> sortedDict(String name) {
        return sortedDict(name, anyType());
    }

    /** Opens a sorted dict for values of this type. */
    public <V> SharedSortedDict<V> sortedDict(String name, Class<V> values) {
        return sortedDict(name, codec(values));
    }

    /** Opens a sorted dict whose values are converted with this codec. */
    public <V> SharedSortedDict<V> sortedDict(String name, Codec<V> values) {
        return RemoteSortedDict.openSorted(named(name), codec(String.class), values);
    }

    /**
     * Opens an unbounded queue for items of all types that {@link #codec()} supports.
     *
     * <p>The caller guarantees that all items have the type E. For example, an Integer is decoded as Long.
     */
    public <E> SharedQueue<E> queue(String name) {
        return queue(name, anyType(), QueueOptions.DEFAULT);
    }

    /** Opens an unbounded queue for items of this type. */
    public <E> SharedQueue<E> queue(String name, Class<E> items) {
        return queue(name, codec(items), QueueOptions.DEFAULT);
    }

    /** Opens a queue for items of this type. */
    public <E> SharedQueue<E> queue(String name, Class<E> items, QueueOptions options) {
        return queue(name, codec(items), options);
    }

    /** Opens an unbounded queue whose items are converted with this codec. */
    public <E> SharedQueue<E> queue(String name, Codec<E> items) {
        return queue(name, items, QueueOptions.DEFAULT);
    }

    /** Opens a queue whose items are converted with this codec. */
    public <E> SharedQueue<E> queue(String name, Codec<E> items, QueueOptions options) {
        return RemoteQueue.open(named(name), options, items);
    }

    /**
     * Opens a list for null and elements of all types that {@link #codec()} supports.
     *
     * <p>The caller guarantees that all elements have the type E. For example, an Integer is decoded as Long.
     */
    public <E extends @Nullable Object> SharedList<E> list(String name) {
        return list(name, anyTypeOrNull());
    }

    /** Opens a list for null and elements of this type. */
    public <E> SharedList<E> list(String name, Class<E> elements) {
        return list(name, codec(elements));
    }

    /** Opens a list whose elements are converted with this codec. The list also supports null. */
    public <E extends @Nullable Object> SharedList<E> list(String name, Codec<E> elements) {
        return RemoteList.open(named(name), elements);
    }

    /**
     * Opens a set for null and elements of all types that {@link #codec()} supports as keys.
     *
     * <p>The caller guarantees that all elements have the type E. For example, an Integer is decoded as Long.
     */
    public <E extends @Nullable Object> SharedSet<E> set(String name) {
        return set(name, anyTypeOrNull());
    }

    /** Opens a set for null and elements of this type. */
    public <E> SharedSet<E> set(String name, Class<E> elements) {
        return set(name, codec(elements));
    }

    /** Opens a set whose elements are converted with this codec. The set also supports null. */
    public <E extends @Nullable Object> SharedSet<E> set(String name, Codec<E> elements) {
        return RemoteSet.open(named(name), elements);
    }

    /** Opens a namespace for attributes of all types that {@link #codec()} supports. */
    public SharedNamespace namespace(String name) {
        return RemoteNamespace.open(named(name), dynamicCodec());
    }

    /**
     * Opens an array. The cells of a new array are zero and use no memory.
     *
     * @param length the number of cells, which is a parameter of the array; not negative
     */
    public <T> SharedArray<T> array(String name, Typecode<T> typecode, int length) {
        return RemoteArray.open(named(name), typecode, length);
    }

    /**
     * Opens an array with initial values.
     *
     * @param values the initial values. If the array exists, only their number is relevant, which is a parameter of the
     *     array
     * @throws ArithmeticException if a value does not fit the type code
     */
    public <T> SharedArray<T> array(String name, Typecode<T> typecode, List<T> values) {
        return RemoteArray.open(named(name), typecode, values);
    }

    // ---- objects without a name ---------------------------------------------------------------------

    /** Creates a lock with default options. */
    public SharedLock newLock() {
        return newLock(LockOptions.DEFAULT);
    }

    /** Creates a lock. */
    public SharedLock newLock(LockOptions options) {
        return RemoteLock.open(anonymous(), options);
    }

    /** Creates a reentrant lock with default options. */
    public SharedRLock newRLock() {
        return newRLock(RLockOptions.DEFAULT);
    }

    /** Creates a reentrant lock. */
    public SharedRLock newRLock(RLockOptions options) {
        return RemoteRLock.open(anonymous(), options);
    }

    /** Creates a table of locks with default options. */
    public SharedLockTable newLocks() {
        return newLocks(RLockOptions.DEFAULT);
    }

    /** Creates a table of locks. */
    public SharedLockTable newLocks(RLockOptions options) {
        return RemoteLockTable.open(anonymous(), options);
    }

    /** Creates a read/write lock with default options. */
    public SharedReadWriteLock newReadWriteLock() {
        return newReadWriteLock(RLockOptions.DEFAULT);
    }

    /** Creates a read/write lock. */
    public SharedReadWriteLock newReadWriteLock(RLockOptions options) {
        return RemoteReadWriteLock.open(anonymous(), options);
    }

    /** Creates a condition of a lock. The same as {@link SharedMutex#newCondition}. */
    public SharedCondition newCondition(SharedMutex lock) {
        return lock.newCondition();
    }

    /** Creates a semaphore with default options. */
    public SharedSemaphore newSemaphore(int permits) {
        return newSemaphore(permits, SemaphoreOptions.DEFAULT);
    }

    /** Creates a semaphore. */
    public SharedSemaphore newSemaphore(int permits, SemaphoreOptions options) {
        return RemoteSemaphore.open(anonymous(), permits, options);
    }

    /** Creates a barrier. */
    public SharedBarrier newBarrier(int parties) {
        return RemoteBarrier.open(anonymous(), parties, null, null);
    }

    /** Creates a barrier with an action. */
    public SharedBarrier newBarrier(int parties, Runnable action) {
        return RemoteBarrier.open(anonymous(), parties, action, null);
    }

    /** Creates an election like {@link #election(String)}. */
    public SharedElection<String> newElection() {
        return newElection(codec(String.class), ElectionOptions.DEFAULT);
    }

    /** Creates an election with default options, for values of this type. */
    public <V> SharedElection<V> newElection(Class<V> values) {
        return newElection(codec(values));
    }

    /** Creates an election for values of this type. */
    public <V> SharedElection<V> newElection(Class<V> values, ElectionOptions options) {
        return newElection(codec(values), options);
    }

    /** Creates an election with default options, whose values are converted with this codec. */
    public <V> SharedElection<V> newElection(Codec<V> values) {
        return newElection(values, ElectionOptions.DEFAULT);
    }

    /** Creates an election whose values are converted with this codec. */
    public <V> SharedElection<V> newElection(Codec<V> values, ElectionOptions options) {
        return RemoteElection.open(anonymous(), options, values);
    }

    /** Creates an event whose flag is not set. */
    public SharedEvent newEvent() {
        return RemoteEvent.open(anonymous());
    }

    /** Creates a latch with an initial count, which must not be negative. */
    public SharedLatch newLatch(int count) {
        return RemoteLatch.open(anonymous(), count);
    }

    /** Creates a rate limiter. */
    public SharedRateLimiter newRateLimiter(Rate rate) {
        return RemoteRateLimiter.open(anonymous(), rate);
    }

    /** Creates a value. */
    public <T> SharedValue<T> newValue(Typecode<T> typecode, T initial) {
        return RemoteValue.open(anonymous(), typecode, dynamicCodec(), initial);
    }

    /** Creates an array of zeros. */
    public <T> SharedArray<T> newArray(Typecode<T> typecode, int length) {
        return RemoteArray.open(anonymous(), typecode, length);
    }

    /** Creates an array with initial values. */
    public <T> SharedArray<T> newArray(Typecode<T> typecode, List<T> values) {
        return RemoteArray.open(anonymous(), typecode, values);
    }

    /** Creates a dict like {@link #dict(String)}. */
    public <K, V> SharedDict<K, V> newDict() {
        return newDict(anyType(), anyType());
    }

    /** Creates a dict for keys and values of these types. */
    public <K, V> SharedDict<K, V> newDict(Class<K> keys, Class<V> values) {
        return newDict(codec(keys), codec(values));
    }

    /** Creates a dict whose keys and values are converted with these codecs. */
    public <K, V> SharedDict<K, V> newDict(Codec<K> keys, Codec<V> values) {
        return RemoteDict.open(anonymous(), keys, values);
    }

    /** Creates a sorted dict like {@link #sortedDict(String)}. */
    public <V> SharedSortedDict<V> newSortedDict() {
        return newSortedDict(anyType());
    }

    /** Creates a sorted dict for values of this type. */
    public <V> SharedSortedDict<V> newSortedDict(Class<V> values) {
        return newSortedDict(codec(values));
    }

    /** Creates a sorted dict whose values are converted with this codec. */
    public <V> SharedSortedDict<V> newSortedDict(Codec<V> values) {
        return RemoteSortedDict.openSorted(anonymous(), codec(String.class), values);
    }

    /** Creates an unbounded queue like {@link #queue(String)}. */
    public <E> SharedQueue<E> newQueue() {
        return newQueue(anyType(), QueueOptions.DEFAULT);
    }

    /** Creates an unbounded queue for items of this type. */
    public <E> SharedQueue<E> newQueue(Class<E> items) {
        return newQueue(codec(items), QueueOptions.DEFAULT);
    }

    /** Creates a queue for items of this type. */
    public <E> SharedQueue<E> newQueue(Class<E> items, QueueOptions options) {
        return newQueue(codec(items), options);
    }

    /** Creates an unbounded queue whose items are converted with this codec. */
    public <E> SharedQueue<E> newQueue(Codec<E> items) {
        return newQueue(items, QueueOptions.DEFAULT);
    }

    /** Creates a queue whose items are converted with this codec. */
    public <E> SharedQueue<E> newQueue(Codec<E> items, QueueOptions options) {
        return RemoteQueue.open(anonymous(), options, items);
    }

    /** Creates a list like {@link #list(String)}. */
    public <E extends @Nullable Object> SharedList<E> newList() {
        return newList(anyTypeOrNull());
    }

    /** Creates a list for null and elements of this type. */
    public <E> SharedList<E> newList(Class<E> elements) {
        return newList(codec(elements));
    }

    /** Creates a list whose elements are converted with this codec. The list also supports null. */
    public <E extends @Nullable Object> SharedList<E> newList(Codec<E> elements) {
        return RemoteList.open(anonymous(), elements);
    }

    /** Creates a set like {@link #set(String)}. */
    public <E extends @Nullable Object> SharedSet<E> newSet() {
        return newSet(anyTypeOrNull());
    }

    /** Creates a set for null and elements of this type. */
    public <E> SharedSet<E> newSet(Class<E> elements) {
        return newSet(codec(elements));
    }

    /** Creates a set whose elements are converted with this codec. The set also supports null. */
    public <E extends @Nullable Object> SharedSet<E> newSet(Codec<E> elements) {
        return RemoteSet.open(anonymous(), elements);
    }

    /** Creates a namespace like {@link #namespace(String)}. */
    public SharedNamespace newNamespace() {
        return RemoteNamespace.open(anonymous(), dynamicCodec());
    }
}
