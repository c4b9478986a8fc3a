// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client;

import io.holdfast.client.codec.Codec;
import io.holdfast.client.errors.ClusterUnavailableException;
import io.holdfast.client.inspect.ObjectEntry;
import io.holdfast.client.inspect.ObjectInfo;
import io.holdfast.client.internal.codec.ContentCodec;
import io.holdfast.client.internal.codec.DynamicCodec;
import io.holdfast.client.internal.codec.ReferenceCache;
import io.holdfast.client.internal.command.CommandExecutor;
import io.holdfast.client.internal.command.RawRequests;
import io.holdfast.client.internal.command.StaleReads;
import io.holdfast.client.internal.command.TypedCommand;
import io.holdfast.client.internal.command.TypedQuery;
import io.holdfast.client.internal.concurrent.Callbacks;
import io.holdfast.client.internal.concurrent.Timeouts;
import io.holdfast.client.internal.lifecycle.Causes;
import io.holdfast.client.internal.lock.SeveralLocks;
import io.holdfast.client.internal.object.Inspections;
import io.holdfast.client.internal.object.ObjectOpener;
import io.holdfast.client.internal.session.SessionKeeper;
import io.holdfast.client.internal.session.SessionOptions;
import io.holdfast.client.internal.session.SessionStateNotifier;
import io.holdfast.client.internal.transaction.OptimisticAttempt;
import io.holdfast.client.internal.transaction.RemoteTransaction;
import io.holdfast.client.internal.transport.ChannelSecurity;
import io.holdfast.client.internal.transport.LocalHostName;
import io.holdfast.client.internal.transport.NettyChannels;
import io.holdfast.client.internal.watch.RemoteChanges;
import io.holdfast.client.internal.watch.Subscriptions;
import io.holdfast.client.internal.watch.WatchSpec;
import io.holdfast.client.internal.watch.Watches;
import io.holdfast.client.lock.LockGroup;
import io.holdfast.client.lock.SharedKeyLock;
import io.holdfast.client.lock.SharedMutex;
import io.holdfast.client.object.SharedObject;
import io.holdfast.client.transaction.Attempt;
import io.holdfast.client.transaction.Transaction;
import io.holdfast.client.watch.Baseline;
import io.holdfast.client.watch.Changes;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.DeleteObject;
import io.holdfast.protocol.v1.ExpireObject;
import io.holdfast.protocol.v1.Inspection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A client of a Holdfast cluster. It provides locks, semaphores, barriers, events, queues and collections that all
 * clients share, and that survive the loss of a minority of the nodes.
 *
 * <pre>{@code
 * try (HoldfastClient client = HoldfastClient.connect("h1:4500,h2:4500,h3:4500")) {
 *     SharedDict<String, Long> stock = client.dict("stock");
 *     try (LockHandle held = client.lock("stock/lock").acquire()) {
 *         stock.guardedBy(held).merge("apples", 1L, Long::sum);
 *     }
 * }
 * }</pre>
 *
 * <p><b>Session.</b> A client has one session. The cluster releases the locks and other grants of the client when the
 * client is closed, about two seconds after its process has failed, or when the client was disconnected for its time to
 * live. A process usually needs only one client. It is safe for use by multiple threads, including virtual threads.
 *
 * <p><b>Failures.</b> If a node or a connection fails during a call, the client sends the call to the next leader, and
 * it takes effect once. So a call returns its result, or throws the exception of a refusal. Only after these
 * exceptions, the call may or may not have taken effect: {@link io.holdfast.client.errors.SessionLostException}, {@link
 * io.holdfast.client.errors.ClientClosedException} if the client was closed during the call, and {@link
 * io.holdfast.client.errors.ServerFaultException} if its message says so. A call waits for the cluster while the
 * session is alive, and then for a new session until the connect timeout has expired since the beginning of the call.
 * It then throws {@link ClusterUnavailableException} and had no effect.
 *
 * <p><b>Identity of the cluster.</b> A client belongs to the cluster that has opened its first session. If another
 * cluster answers at its addresses, all calls throw {@link io.holdfast.client.errors.OtherClusterException} and have no
 * effect. Connect a new client then.
 *
 * <p><b>Rights.</b> If the cluster needs authentication, each call can throw {@link
 * io.holdfast.client.errors.PermissionDeniedException}. After the credentials have expired or were revoked, the session
 * is lost, and calls throw {@link io.holdfast.client.errors.AuthenticationException} at the connect timeout.
 *
 * <p><b>Order.</b> The calls of one thread take effect in their order, including asynchronous calls. There are four
 * exceptions: a later call can overtake an acquire if very many requests of this client wait; a guarded call while the
 * connection is suspended; an asynchronous call that runs on the callback executor; and a read that is repeated after a
 * connection was lost.
 *
 * <p><b>Names</b> have 1 to 512 bytes of UTF-8 and do not begin with {@code ~}. By convention, levels are separated by
 * {@code /}. If a name belongs to an object with another kind or other parameters, opening it throws {@link
 * io.holdfast.client.errors.ObjectMismatchException}.
 *
 * <p>Memory consistency effects: actions in a thread before a call <i>happen-before</i> actions in any thread after a
 * call that has seen its effect.
 */
public final class HoldfastClient extends ObjectFactory implements AutoCloseable {
    // The file is long because it documents the entry point. Its methods delegate to the internal packages.

    static {
        RawRequests.grant(client -> ((HoldfastClient) client).executor);
    }

    private final NettyChannels channels;
    private final SessionKeeper keeper;
    private final StaleReads staleReads;
    private final SessionStateNotifier notifier;
    private final Callbacks callbacks;
    private final CommandExecutor executor;
    private final DynamicCodec codec;
    private final Watches watches;

    private HoldfastClient(
            SessionOptions options,
            ChannelSecurity security,
            @Nullable Executor callbackExecutor,
            DynamicCodec standard,
            List<ConnectionListener> listeners) {
        this.channels = new NettyChannels("holdfast-io-" + options.clientName(), options.observers(), security);
        this.callbacks = new Callbacks(
                options.clientName(), callbackExecutor, Thread.currentThread().getContextClassLoader());
        this.notifier = new SessionStateNotifier(callbacks);
        listeners.forEach(this::addListener);
        this.keeper = new SessionKeeper(options, channels, notifier);
        this.staleReads = new StaleReads(
                () -> new NettyChannels("holdfast-stale-io-" + options.clientName(), options.observers(), security),
                keeper);
        this.executor = new CommandExecutor(keeper, callbacks, staleReads);
        this.codec = standard.boundTo(new ReferenceCache(executor.client()::idOf, this::resolve));
        this.watches = Watches.create(
                executor,
                options.clientName(),
                () -> new NettyChannels("holdfast-watch-io-" + options.clientName(), options.observers(), security)
                        .withWindow(Watches.WINDOW_BYTES));
    }

    /** Returns an instance for the object with this id. Asks the cluster for its kind. */
    private SharedObject resolve(long id) {
        Inspection inspection = executor.query(Inspections.byId(id));
        return kindOf(inspection).open(inspection, executor, dynamicCodec());
    }

    static HoldfastClient start(
            SessionOptions options,
            ChannelSecurity security,
            @Nullable Executor callbackExecutor,
            DynamicCodec codec,
            List<ConnectionListener> listeners,
            boolean isLazy) {
        HoldfastClient client = new HoldfastClient(options, security, callbackExecutor, codec, listeners);
        boolean started = false;
        try {
            if (isLazy) {
                client.keeper.startLazily();
            } else {
                client.keeper.start();
            }
            started = true;
            return client;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ClusterUnavailableException("Interrupted while connecting. Nothing was sent.");
        } finally {
            if (!started) {
                client.close();
            }
        }
    }

    /**
     * Connects with default options. Waits until a session is open.
     *
     * @param addresses the addresses of some or all nodes as {@code host:port}, separated by commas
     * @throws IllegalArgumentException if an address is invalid, or there is none
     * @throws ClusterUnavailableException if no session is open after 30 s, the cluster refuses it, or the thread is
     *     interrupted. The message contains the result of the attempts at each address
     */
    public static HoldfastClient connect(String addresses) {
        return builder().addresses(addresses).connect();
    }

    /** Returns a builder for a client with other options. */
    public static HoldfastClientBuilder builder() {
        return new HoldfastClientBuilder(LocalHostName.ofThisProcess());
    }

    // ---- objects ------------------------------------------------------------------------------------

    @Override
    ObjectOpener named(String name) {
        return new ObjectOpener(executor, Objects.requireNonNull(name, "name")); // null would create a new object
    }

    @Override
    ObjectOpener anonymous() {
        return new ObjectOpener(executor, null);
    }

    @Override
    DynamicCodec dynamicCodec() {
        return codec;
    }

    /**
     * Keeps an object without a name until this client drops it, or its session ends. Each call needs
     * a drop of its own. It blocks, and needs cluster version 8 and the rights to read and write the object.
     *
     * @return false if the object has a name; then nothing changes
     * @throws io.holdfast.client.errors.ObjectDeletedException if the object was deleted
     * @throws IllegalArgumentException if the object is in another cluster
     */
    public boolean retain(SharedObject object) {
        return ObjectOpener.retain(executor, executor.client().idOf(object));
    }

    /**
     * Drops this client's handle to an object without a name, or undoes one {@link #retain}.
     *
     * <p>The cluster deletes such an object when there is neither a handle nor a reference to it. The client that has
     * created the object has a handle until it drops it or its session ends. So does a client that has taken the last
     * reference to the object from a queue. Other objects can refer to it: a dict that contains it, or a condition that
     * belongs to it. All methods of a deleted object throw {@link io.holdfast.client.errors.ObjectDeletedException}.
     *
     * @return false if this client has no handle to the object, because it has a name, another client has created it,
     *     or the handle was already dropped
     * @throws IllegalArgumentException if the object is in another cluster, or is one key of a lock table
     */
    public boolean drop(SharedObject object) {
        if (object instanceof SharedKeyLock) { // it has the id of its table
            throw new IllegalArgumentException(object
                    + " has no handle, and leaves nothing behind when it is free. Release it, or drop its table.");
        }
        return ObjectOpener.drop(executor, executor.client().idOf(object));
    }

    /** @deprecated Use {@link #drop(io.holdfast.client.object.SharedObject)}. */
    @Deprecated
    public boolean drop(io.holdfast.client.SharedObject object) {
        if (Objects.requireNonNull(object, "object") instanceof SharedObject opened) {
            return drop(opened);
        }
        throw new IllegalArgumentException("The object " + object + " was not opened by a client.");
    }

    /**
     * Deletes a name. The cluster deletes the object when nothing refers to it any more. Calls that wait for it then
     * throw {@link io.holdfast.client.errors.ObjectDeletedException}.
     *
     * @return false if the name did not exist
     */
    public boolean delete(String name) {
        DeleteObject.Builder delete = DeleteObject.newBuilder().setName(ObjectOpener.checked(name));
        return executor.execute(
                new TypedCommand<>(Command.newBuilder().setDelete(delete), reply -> reply.getDecided()));
    }

    /**
     * Returns a factory whose objects get a time to live in the command that creates them, so no failure leaves them
     * without one. An object that already exists keeps the time that it has. See {@link #setTtl} for the rules.
     *
     * <pre>{@code
     * SharedDict<String, Long> progress = client.withTtl(Duration.ofHours(1)).dict("jobs/17/progress");
     * }</pre>
     *
     * <p>Its methods throw {@link IllegalArgumentException} for a kind that cannot expire, and {@link
     * IllegalStateException} for an object without a name.
     *
     * @throws IllegalArgumentException if the time is not positive
     */
    public ObjectFactory withTtl(Duration ttl) {
        return new ExpiringObjects(this, ttlNanos(ttl));
    }

    /**
     * Sets or renews the time to live of a name. When it has passed, the cluster {@linkplain #delete deletes} the name.
     * Using the object does not renew it. The time stops while the cluster has no leader. Needs the right {@code
     * manage}.
     *
     * @return false if the name does not exist
     * @throws IllegalArgumentException if the time is not positive, or the object is not a value, dict, queue, list,
     *     set, namespace, array, event, latch or barrier
     */
    public boolean setTtl(String name, Duration ttl) {
        return executor.execute(expire(name, ExpireObject.newBuilder().setTtlNanos(ttlNanos(ttl))));
    }

    /** Sets the time to live like {@link #setTtl}, without blocking. */
    public CompletableFuture<Boolean> setTtlAsync(String name, Duration ttl) {
        return executor.executeAsync(expire(name, ExpireObject.newBuilder().setTtlNanos(ttlNanos(ttl))));
    }

    /**
     * Removes the time to live of a name, if it has one. Needs the right {@code manage}.
     *
     * @return false if the name does not exist
     */
    public boolean removeTtl(String name) {
        return executor.execute(expire(name, ExpireObject.newBuilder()));
    }

    /**
     * Returns the remaining time to live of a name, or null if it has none.
     *
     * @throws io.holdfast.client.errors.NoSuchObjectException if the name does not exist
     */
    public @Nullable Duration ttl(String name) {
        Inspection inspection = executor.query(Inspections.byName(ObjectOpener.checked(name)));
        return inspection.hasTtlNanos() ? Duration.ofNanos(inspection.getTtlNanos()) : null;
    }

    private static TypedCommand<Boolean> expire(String name, ExpireObject.Builder expire) {
        return new TypedCommand<>(
                Command.newBuilder().setExpire(expire.setName(ObjectOpener.checked(name))),
                reply -> reply.getDecided());
    }

    private static long ttlNanos(Duration ttl) {
        if (ttl.isNegative() || ttl.isZero()) {
            throw new IllegalArgumentException(
                    "The time to live is not positive: " + ttl + ". To delete now, use delete.");
        }
        return Timeouts.nanos(ttl);
    }

    /**
     * Returns the state of the object with this name, its owners and its waiters.
     *
     * @throws io.holdfast.client.errors.NoSuchObjectException if the name does not exist
     */
    public ObjectInfo inspect(String name) {
        Inspection inspection = executor.query(Inspections.byName(ObjectOpener.checked(name)));
        return kindOf(inspection).info(Inspections.identity(inspection), inspection);
    }

    /**
     * Returns all names that begin with a prefix, in the order of their UTF-8 bytes. The names are read page by page:
     * names that are created or deleted meanwhile may or may not be in the result.
     *
     * @param prefix the prefix; empty for all names
     */
    public List<ObjectEntry> objects(String prefix) {
        return objects(prefix, executor::query);
    }

    private static List<ObjectEntry> objects(
            String prefix, Function<TypedQuery<Inspections.Page>, Inspections.Page> asker) {
        List<ObjectEntry> all = new ArrayList<>();
        String after = "";
        do {
            Inspections.Page page = asker.apply(Inspections.page(ObjectOpener.checked(prefix), after));
            all.addAll(page.objects());
            after = page.next();
        } while (!after.isEmpty());
        return all;
    }

    // ---- watches ------------------------------------------------------------------------------------

    /**
     * Returns the changes of the object with this name, of any kind, for a watch. The name need not exist, and the
     * watch continues when it is deleted and opened again. Keys and values have the types of the standard codec. Does
     * not block.
     */
    public Changes<Object, Object> changes(String name) {
        return changes(WatchSpec.ofName(name));
    }

    /**
     * Returns the changes of all names that begin with a prefix, like {@link #changes(String)}. A watch needs one grant
     * that covers the whole prefix.
     *
     * @param prefix the prefix; empty for all names
     */
    public Changes<Object, Object> changesUnder(String prefix) {
        return changes(WatchSpec.ofPrefix(prefix));
    }

    @SuppressWarnings("unchecked") // null is decoded only for values, which are declared as nullable
    private Changes<Object, Object> changes(WatchSpec spec) {
        Codec<Object> any = (Codec<Object>) (Codec<?>) codec;
        return new RemoteChanges<>(executor, spec, ContentCodec.exactly(any), ContentCodec.of(any));
    }

    /**
     * Returns the state of an object like {@link #inspect}, with the revision after which its {@link #changes(String)}
     * continue.
     *
     * @throws io.holdfast.client.errors.NoSuchObjectException if the name does not exist
     */
    public Baseline<ObjectInfo> baseline(String name) {
        Baseline<Inspection> read = watches.subscriptions()
                .baseline(
                        WatchSpec.ofName(name),
                        () -> executor.query(Subscriptions.withRevision(Inspections.byName(name))));
        Inspection inspection = read.state();
        return new Baseline<>(kindOf(inspection).info(Inspections.identity(inspection), inspection), read.revision());
    }

    /**
     * Returns the names that begin with a prefix at one point in time, with the revision after which {@link
     * #changesUnder} continues.
     */
    public Baseline<List<ObjectEntry>> baselineUnder(String prefix) {
        return watches.subscriptions()
                .baseline(
                        WatchSpec.ofPrefix(prefix),
                        () -> executor.reads()
                                .inOneInstant(
                                        cursor -> new Baseline<>(objects(prefix, cursor::query), cursor.revision())));
    }

    // ---- transactions -------------------------------------------------------------------------------

    /** Returns the builder of a new transaction. Does not block. */
    public Transaction transaction() {
        return new RemoteTransaction(executor);
    }

    /** Runs an optimistic transaction like {@link #transact(int, Function)}, with at most 100 attempts. */
    public <T extends @Nullable Object> T transact(Function<? super Attempt, T> function) {
        return transact(OptimisticAttempt.DEFAULT_ATTEMPTS, function);
    }

    /**
     * Runs a function that reads and then changes several objects, as one transaction. If another call has changed what
     * it has read, the function runs again, after a random delay of up to 50 ms. So it must have no other effects than
     * its steps. An exception of the function ends the call without any effect. An interrupt does not end it.
     *
     * @return the result of the attempt that has taken effect
     * @throws io.holdfast.client.errors.TransactionConflictException if each attempt has met a change
     * @see Transaction#commit
     */
    public <T extends @Nullable Object> T transact(int attempts, Function<? super Attempt, T> function) {
        return OptimisticAttempt.run(executor, attempts, function);
    }

    /**
     * Runs {@link #transact(Function)} on the callback executor, where it occupies a thread until it returns. The
     * caller of this method owns the locks that the steps acquire.
     */
    public <T extends @Nullable Object> CompletableFuture<T> transactAsync(Function<? super Attempt, T> function) {
        return OptimisticAttempt.runAsync(executor, function);
    }

    // ---- several locks ------------------------------------------------------------------------------

    /**
     * Acquires all locks, each with the owner and the lease of its view. Waits for one after the other, without a time
     * limit, in an order that is the same in all clients. So such calls do not deadlock each other, unless a caller
     * holds a lock already. A lock that occurs twice is acquired once. After an exception, the call holds no lock.
     * Throws the exceptions of {@link SharedMutex#acquire()}.
     *
     * @throws IllegalArgumentException if another client has opened a lock
     * @throws io.holdfast.client.errors.LeaseLostException if a lease has ended during the wait for a later lock
     */
    public LockGroup lockAll(Collection<? extends SharedMutex> locks) throws InterruptedException {
        return new SeveralLocks(executor, locks).lock();
    }

    /**
     * Acquires the locks like {@link #lockAll}, for the owner that calls this method, without blocking. If the future
     * is cancelled, or ends by {@link CompletableFuture#orTimeout}, the client releases them in the background.
     */
    public CompletableFuture<LockGroup> lockAllAsync(Collection<? extends SharedMutex> locks) {
        return new SeveralLocks(executor, locks).lockAsync();
    }

    /**
     * Acquires all locks with one transaction if {@link SharedMutex#tryLock()} would acquire each, and otherwise none.
     * Blocks until the cluster has answered. A lock that occurs twice is acquired once.
     *
     * @return {@code null} if a lock is not free
     * @throws IllegalArgumentException if there are more than 128 locks, if another client has opened one, or if nobody
     *     owns one
     * @throws UnsupportedOperationException if the cluster version is below 7
     */
    public @Nullable LockGroup tryLockAll(Collection<? extends SharedMutex> locks) {
        return new SeveralLocks(executor, locks).tryLock();
    }

    /**
     * Acquires the locks like {@link #tryLockAll}, for the owner that calls this method, without blocking. If the
     * future is cancelled, the client releases them in the background.
     */
    public CompletableFuture<@Nullable LockGroup> tryLockAllAsync(Collection<? extends SharedMutex> locks) {
        return new SeveralLocks(executor, locks).tryLockAsync();
    }

    // ---- connection ---------------------------------------------------------------------------------

    /** Returns the current state of the connection, according to this client's clock. Does not block. */
    public ConnectionState state() {
        return StateListener.stateOf(keeper.state());
    }

    /** Returns the number of the current session, or 0 if none is open. Does not block. */
    public long sessionId() {
        return keeper.session().id();
    }

    /** Adds a listener for later changes of the connection state. */
    public void addListener(ConnectionListener listener) {
        notifier.add(new StateListener(Objects.requireNonNull(listener, "listener")));
    }

    /** Removes a listener. */
    public void removeListener(ConnectionListener listener) {
        notifier.remove(new StateListener(listener));
    }

    /**
     * Ends the session and releases all resources. The cluster releases the grants of this client immediately. Calls
     * that are in progress throw {@link io.holdfast.client.errors.ClientClosedException}. Does nothing if the client is
     * already closed.
     *
     * <p>The method waits up to 1.5 s for the answer of the leader. If there is none, the session expires later. An
     * interrupt does not end the wait, and the interrupt status is kept. All threads of the client have ended when the
     * method returns, except threads that run a callback for longer than that, or wait for a name server.
     */
    @Override
    public void close() {
        keeper.close();
        watches.close();
        staleReads.close();
        channels.close();
        callbacks.close();
    }

    /**
     * Returns whether the cause of a failure can pass, so that this client may succeed later with the same objects. A
     * {@link io.holdfast.client.lifecycle.Lifecycle} resumes after these causes. The failed call may have taken effect.
     * Does not block.
     */
    public boolean canPass(Throwable failure) {
        return Causes.canPass(failure, keeper);
    }

    @Override
    public String toString() {
        return "HoldfastClient[session " + sessionId() + ", " + state() + "]";
    }
}
