// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client;

import io.holdfast.client.codec.StandardCodec;
import io.holdfast.client.internal.codec.DynamicCodec;
import io.holdfast.client.internal.codec.WireValues;
import io.holdfast.client.internal.concurrent.Owner;
import io.holdfast.client.internal.session.SessionOptions;
import io.holdfast.client.internal.transport.ChannelSecurity;
import io.holdfast.client.internal.transport.NodeAddress;
import io.holdfast.client.internal.transport.Observers;
import io.holdfast.client.observe.CallObserver;
import io.holdfast.protocol.Limits;
import io.holdfast.protocol.text.Address;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Builder for a {@link HoldfastClient}.
 *
 * <pre>{@code
 * HoldfastClient client = HoldfastClient.builder()
 *         .addresses("h1:4500,h2:4500,h3:4500")
 *         .clientName("billing")
 *         .ttl(Duration.ofSeconds(20))
 *         .addListener((now, before) -> log.info("{} -> {}", before, now))
 *         .connect();
 * }</pre>
 *
 * <p>Each method validates its argument immediately. Only {@link #connect} and {@link #connectLazily} use the network.
 * A builder is not thread-safe.
 */
public final class HoldfastClientBuilder {
    private List<String> addresses = List.of();
    private String clientName = "java-" + ProcessHandle.current().pid();
    private final Supplier<String> localHostName;
    private @Nullable String hostName;
    private Duration ttl = Duration.ofSeconds(10);
    private Duration connectTimeout = Duration.ofSeconds(30);
    private int maxQueuedCalls = 65_536;
    private @Nullable Executor callbackExecutor;
    private @Nullable TlsOptions tls;
    private @Nullable Supplier<String> authorization;
    private boolean insecure;
    private DynamicCodec codec = DynamicCodec.plain();
    private LongSupplier nanoTime = System::nanoTime;
    private final List<ConnectionListener> listeners = new ArrayList<>();
    private final List<CallObserver> observers = new ArrayList<>();

    HoldfastClientBuilder(Supplier<String> localHostName) {
        this.localHostName = localHostName;
    }

    /**
     * Sets the client addresses of some or all nodes. These are not the addresses for Raft or HTTP. The client learns
     * the addresses of the other nodes from the cluster.
     *
     * @param list the addresses as {@code host:port}, separated by commas. IPv6 addresses are in brackets, as in {@code
     *     [::1]:4500}. Semicolons and white space also separate, and a scheme such as {@code tcp://} is ignored
     * @throws IllegalArgumentException if an address is invalid, or there is none
     */
    public HoldfastClientBuilder addresses(String list) {
        return addresses(Address.split(list));
    }

    /** Sets the client addresses like {@link #addresses(String)}, with one {@code host:port} per element. */
    public HoldfastClientBuilder addresses(List<String> list) {
        if (list.isEmpty()) {
            throw noAddress();
        }
        this.addresses =
                list.stream().map(each -> NodeAddress.parse(each).toString()).toList();
        return this;
    }

    /** Uses TLS for all connections. By default the client uses none. */
    public HoldfastClientBuilder tls(TlsOptions options) {
        this.tls = Objects.requireNonNull(options, "options");
        return this;
    }

    /**
     * Authenticates with a password, instead of an earlier password or token.
     *
     * @throws IllegalArgumentException if the user is empty or contains a colon
     */
    public HoldfastClientBuilder password(String user, String password) {
        String header = ChannelSecurity.basic(user, Objects.requireNonNull(password, "password"));
        this.authorization = () -> header;
        return this;
    }

    /**
     * Authenticates with a token, instead of an earlier password or token. The session is lost when the token expires.
     *
     * @throws IllegalArgumentException if the token is malformed
     */
    public HoldfastClientBuilder token(String token) {
        this.authorization = ChannelSecurity.fixedToken(token);
        return this;
    }

    /**
     * Authenticates with the token in a file, instead of an earlier password or token. The client reads the file for
     * each connection. So it keeps its session if the file has a new token of the same user before the old one expires.
     *
     * @throws IllegalArgumentException if the file cannot be read, or contains no token
     */
    public HoldfastClientBuilder tokenFile(Path file) {
        this.authorization = ChannelSecurity.tokenFile(file);
        return this;
    }

    /**
     * Sets whether the client may send its password or token without TLS to an address other than loopback. Use it only
     * if the network encrypts. Default: false.
     */
    public HoldfastClientBuilder insecure(boolean allowed) {
        this.insecure = allowed;
        return this;
    }

    /**
     * Sets the name of this client that {@code inspect} shows. Default: {@code java-} and the process id.
     *
     * @param name at most {@value Limits#CLIENT_NAME_BYTES} bytes of UTF-8
     * @throws IllegalArgumentException if the name is too long or not well-formed Unicode
     */
    public HoldfastClientBuilder clientName(String name) {
        this.clientName = checkName("clientName", name);
        return this;
    }

    /**
     * Sets the host name of this client that {@code inspect} shows. Default: the name of this host. The client
     * determines it when it connects. If this requires a name server, it takes up to half a second, once per process.
     *
     * @param name at most {@value Limits#CLIENT_NAME_BYTES} bytes of UTF-8
     * @throws IllegalArgumentException if the name is too long or not well-formed Unicode
     */
    public HoldfastClientBuilder hostName(String name) {
        this.hostName = checkName("hostName", name);
        return this;
    }

    /**
     * Sets the time to live of the session. A client that is disconnected for a shorter time keeps its locks. If a
     * client is disconnected for longer, the cluster grants its locks to other clients after this time. The cluster
     * limits the value to the range from {@code sessions.min-ttl} to {@code sessions.max-ttl}.
     *
     * @param timeToLive rounded up to milliseconds; zero for the default of the cluster. Default: 10 s
     * @throws IllegalArgumentException if the duration is negative
     */
    public HoldfastClientBuilder ttl(Duration timeToLive) {
        if (timeToLive.isNegative()) {
            throw new IllegalArgumentException("ttl is negative: " + timeToLive);
        }
        this.ttl = timeToLive;
        return this;
    }

    /**
     * Sets how long {@link #connect} waits for a session. While the client has no session, each call waits for one
     * for the same time, beginning with the call.
     *
     * @param timeout positive; {@code ChronoUnit.FOREVER.getDuration()} for no limit. Default: 30 s
     * @throws IllegalArgumentException if the duration is zero or negative
     */
    public HoldfastClientBuilder connectTimeout(Duration timeout) {
        if (timeout.isNegative() || timeout.isZero()) {
            throw new IllegalArgumentException("connectTimeout must be positive: " + timeout);
        }
        this.connectTimeout = timeout;
        return this;
    }

    /**
     * Sets the maximum number of asynchronous calls that wait to be sent, because the cluster currently accepts no more
     * requests. Further asynchronous calls fail with {@link io.holdfast.client.errors.ResourceExhaustedException}.
     * Blocking calls wait. Default: 65,536.
     */
    public HoldfastClientBuilder maxQueuedCalls(int calls) {
        if (calls < 1) {
            throw new IllegalArgumentException("maxQueuedCalls must be positive: " + calls);
        }
        this.maxQueuedCalls = calls;
        return this;
    }

    /**
     * Sets the executor that completes futures and calls listeners. It also runs asynchronous methods that make several
     * calls, such as reads of large collections and loops around a function of the application, which occupy a thread
     * until they are complete. Default: a pool of the client, which adds threads while others are blocked.
     * Its threads have the context class loader of the thread that builds the client.
     *
     * <p>The executor may be slow, block, or run tasks in the submitting thread; this does not affect the session. If
     * it rejects a task, the future fails with {@link io.holdfast.client.errors.CallbackRejectedException} on a thread
     * of the client, and the client releases locks and permits that the call has acquired. Two kinds of tasks must not
     * be lost, so the client then runs them itself: calls of listeners, and the completion of futures of queues and
     * deliveries. The client also calls a listener itself if the executor has not begun the call after 250 ms.
     *
     * <p>The executor's threads own the locks that listeners and stages of futures acquire, as an event loop needs it.
     * So two callbacks on one thread both enter a reentrant lock. {@link #callbackPool} prevents that.
     */
    public HoldfastClientBuilder callbackExecutor(Executor executor) {
        this.callbackExecutor = Objects.requireNonNull(executor, "callbackExecutor");
        return this;
    }

    /**
     * Sets the executor like {@link #callbackExecutor}, but its threads own no locks. As on the client's own threads,
     * each callback is a new {@link LockOwner}. Use it for a pool that runs unrelated callbacks.
     */
    public HoldfastClientBuilder callbackPool(Executor pool) {
        Objects.requireNonNull(pool, "callbackPool");
        return callbackExecutor(task -> pool.execute(() -> Owner.runAsNew(task)));
    }

    /**
     * Sets the codec for objects that are opened without a codec or a type. Default: {@link Codecs#standard()}.
     *
     * @throws IllegalArgumentException if the codec was not created with {@link Codecs#standard()}
     */
    public HoldfastClientBuilder codec(StandardCodec standard) {
        if (!(Objects.requireNonNull(standard, "codec") instanceof DynamicCodec known)) {
            throw new IllegalArgumentException("The codec " + standard + " was not created with Codecs.standard().");
        }
        this.codec = known;
        return this;
    }

    /** Adds a listener for changes of the connection state, including the first connection. */
    public HoldfastClientBuilder addListener(ConnectionListener listener) {
        listeners.add(Objects.requireNonNull(listener, "listener"));
        return this;
    }

    /**
     * Adds an observer of all calls, for metrics or traces. By default there is none.
     *
     * @param observer not null
     * @return this builder
     */
    public HoldfastClientBuilder addObserver(CallObserver observer) {
        observers.add(Objects.requireNonNull(observer, "observer"));
        return this;
    }

    /** Sets the monotonic clock for leases, in nanoseconds. Default: {@link System#nanoTime()}. */
    HoldfastClientBuilder clock(LongSupplier nanos) {
        this.nanoTime = nanos;
        return this;
    }

    /**
     * Connects to the cluster. Waits until a session is open.
     *
     * @throws io.holdfast.client.errors.ClusterUnavailableException if no session is open when the connect timeout
     *     expires, the cluster refuses it, or the thread is interrupted; the interrupt status is kept. The message
     *     contains the result of the attempts at each address
     * @throws io.holdfast.client.errors.AuthenticationException if the cluster refuses the credentials
     * @throws IllegalArgumentException if no address was specified, if a file for TLS is not usable, or if the
     *     credentials would be sent without TLS
     */
    public HoldfastClient connect() {
        return start(false);
    }

    /**
     * Returns a client without waiting for the cluster, for a program that may start before it. The client connects in
     * the background until it is closed, also if the cluster refuses its credentials.
     *
     * <p>Until then, it behaves like a client that has lost its session: its state is {@link ConnectionState#LOST}, and
     * each call waits for a session until the {@linkplain #connectTimeout connect timeout}. Opening an object is such a
     * call.
     *
     * @throws IllegalArgumentException if no address was specified, if a file for TLS is not usable, or if the
     *     credentials would be sent without TLS
     */
    public HoldfastClient connectLazily() {
        return start(true);
    }

    private HoldfastClient start(boolean isLazy) {
        if (addresses.isEmpty()) {
            throw noAddress();
        }
        ChannelSecurity security = new ChannelSecurity(tls == null ? null : tls.settings(), authorization, insecure);
        addresses.forEach(address -> security.authorizationFor(NodeAddress.parse(address)));
        String host = hostName == null ? localHostName.get() : hostName;
        SessionOptions options = new SessionOptions(
                addresses,
                clientName,
                host,
                ttl,
                connectTimeout,
                maxQueuedCalls,
                nanoTime,
                new Observers(List.copyOf(observers)));
        return HoldfastClient.start(options, security, callbackExecutor, codec, listeners, isLazy);
    }

    private static IllegalArgumentException noAddress() {
        return new IllegalArgumentException("No address was specified. Specify at least one node as host:port.");
    }

    private static String checkName(String what, String name) {
        int bytes = WireValues.wellFormed(name).getBytes(StandardCharsets.UTF_8).length;
        if (bytes > Limits.CLIENT_NAME_BYTES) {
            throw new IllegalArgumentException(
                    "The " + what + " has " + bytes + " bytes; the limit is " + Limits.CLIENT_NAME_BYTES + ": " + name);
        }
        return name;
    }
}
