// SPDX-License-Identifier: Apache-2.0
package io.holdfast.bench.fleet;

import com.google.protobuf.ByteString;
import io.holdfast.bench.driver.Driver;
import io.holdfast.bench.driver.Operation;
import io.holdfast.protocol.Limits;
import io.holdfast.protocol.v1.ClientFrame;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.Hello;
import io.holdfast.protocol.v1.KeepAlive;
import io.holdfast.protocol.v1.KeepAliveAnswer;
import io.holdfast.protocol.v1.Outcome;
import io.holdfast.protocol.v1.Query;
import io.holdfast.protocol.v1.Reply;
import io.holdfast.protocol.v1.Request;
import io.holdfast.protocol.v1.Requests;
import io.holdfast.protocol.v1.Result;
import io.holdfast.protocol.v1.ServerFrame;
import io.holdfast.protocol.v1.SessionsGrpc;
import io.holdfast.protocol.v1.Value;
import io.holdfast.protocol.v1.Welcome;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Model of an idle Java client, with a real session. It has the default timers of {@code docs/design/sessions.md}, but
 * does not replace a lost session. It assumes that only the leader fails. All times are in milliseconds. Safe for any
 * thread.
 */
final class FleetClient implements Driver, PlainSocket.Listener {
    private static final long INTERVAL = 500;
    private static final long SILENCE = 1_200;
    private static final long HELLO_LIMIT = 500;
    private static final long MOST_HELLO_LIMIT = 3_000;
    private static final long FIRST_BACKOFF = 20;
    private static final long MOST_BACKOFF = 200;
    private static final long CHECK_PAUSE = 1_000;
    private static final long RESTING_CHECK_PAUSE = 60_000;
    private static final long SETUP_LIMIT = 60_000;
    private static final long ORIGIN_NANOS = System.nanoTime();

    /** Answers without a rest after which a client opens its second connection. */
    private static final int ACTIVE_ANSWERS = 4;

    private final Host host;
    private final List<String> addresses;
    private final SplittableRandom random;
    private final boolean mayOpenSecond;
    private final CompletableFuture<Void> opened = new CompletableFuture<>();
    private CompletableFuture<Outcome> outcome = new CompletableFuture<>();
    private Welcome welcome = Welcome.getDefaultInstance();
    private @Nullable PlainSocket socket;
    private @Nullable KeepAliveSocket second;
    private ClientFrame.@Nullable Builder pending;
    private Query.@Nullable Builder check;
    private String leader = "";
    private String hint = "";
    private String reported = "";
    private String silent = "";
    private boolean hasWaited;
    private boolean isWelcomed;
    private boolean isIdle;
    private boolean isLost;
    private boolean usedSession;
    private boolean awaitsAnswer;
    private int answersSinceRest = ACTIVE_ANSWERS;
    private int failures;
    private int turn;
    private long sequence;
    private long confirm;
    private long leaseFrom;
    private long silentFrom;
    private long checkedAt;
    private long deferredUntil;
    private long checksWithEntry;
    private volatile long due;

    FleetClient(Host host, List<String> addresses, long seed, boolean mayOpenSecond) {
        this.mayOpenSecond = mayOpenSecond;
        this.host = host;
        this.addresses = addresses;
        this.random = new SplittableRandom(seed);
    }

    static long millis() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - ORIGIN_NANOS);
    }

    void awaitSession() {
        opened.orTimeout(SETUP_LIMIT, TimeUnit.MILLISECONDS).join();
    }

    boolean isDue(long now) {
        return due <= now;
    }

    synchronized void timer() {
        silentFrom += Math.max(0, millis() - due); // a late timer of the simulation is no silence of the node
        try {
            if (checkLost()) {
                leave(Integer.MAX_VALUE);
            } else if (socket == null) {
                connect();
            } else if (!isWelcomed) {
                checkAttempt(socket);
            } else if (millis() - silentFrom >= SILENCE + 2 * confirm) {
                leave(0);
            } else {
                checkEntry(socket);
                keepAlive(socket);
            }
        } catch (IOException e) {
            broken();
        }
    }

    private boolean checkLost() {
        isLost |= welcome.hasSession() && millis() - leaseFrom >= welcome.getTtlMillis();
        return isLost;
    }

    private void connect() throws IOException {
        List<String> others = addresses.stream()
                .filter(each -> addresses.size() == 1 || !each.equals(leader))
                .toList();
        String address = hint.isEmpty() ? others.get(turn++ % others.size()) : hint;
        hint = "";
        if (host.refusals().contains(address, millis())) {
            broken();
            return;
        }
        try {
            socket = new PlainSocket(
                    host, address, SessionsGrpc.getConnectMethod().getFullMethodName(), this);
        } catch (ConnectException e) { // on loopback, a refusal arrives at once
            host.refusals().note(address, millis());
            throw e;
        }
        due = millis() + (welcome.hasSession() ? HELLO_LIMIT : SETUP_LIMIT);
    }

    private void checkAttempt(PlainSocket attempt) {
        long ttl = welcome.getTtlMillis();
        long inUse = Math.min(MOST_HELLO_LIMIT, (leaseFrom + ttl - attempt.begunAt) / 2);
        long end = attempt.begunAt + (isIdle ? ttl / 3 : Math.min(ttl / 3, inUse));
        boolean isFollower = attempt.isConnected() && !attempt.address.equals(leader);
        boolean seemsOverloaded = !silent.isEmpty()
                && (reported.isEmpty() ? !silent.equals(attempt.address) : reported.equals(attempt.address));
        boolean mayWait = isFollower && !hasWaited && (isIdle || seemsOverloaded);
        if (mayWait && millis() < end) {
            due = end;
        } else {
            hasWaited |= mayWait;
            silent = silent.isEmpty() && isFollower ? attempt.address : silent;
            broken();
        }
    }

    @Override
    public synchronized void started(PlainSocket to) throws IOException {
        Hello.Builder hello = Hello.newBuilder()
                .setVersion(Limits.PROTOCOL_VERSION)
                .setClientName("simulated")
                .setAcceptsNotices(true);
        to.send(ClientFrame.newBuilder()
                .setHello(welcome.hasSession() ? hello.setResume(welcome.getSession()) : hello));
    }

    /** Reads the entry of the registration, as often as a real client does. */
    private void checkEntry(PlainSocket to) throws IOException {
        long now = millis();
        long pause = welcome.getRestsWithEntries() ? RESTING_CHECK_PAUSE : CHECK_PAUSE;
        if (now - checkedAt >= pause && now >= deferredUntil) {
            sendCheck(to);
        }
    }

    private void sendCheck(PlainSocket to) throws IOException {
        if (check != null && pending == null) {
            checkedAt = millis();
            isIdle = false;
            pending = frame(Request.newBuilder().setQuery(check.setId(sequence)));
            to.send(pending);
        }
    }

    /** Returns how many checks have found the entry of the registration. */
    synchronized long checksWithEntry() {
        return checksWithEntry;
    }

    private static ClientFrame.Builder frame(Request.Builder request) {
        return ClientFrame.newBuilder().setRequests(Requests.newBuilder().addRequests(request));
    }

    /** Sends the time as the nonce, so that the answer contains the start of the lease. */
    private void keepAlive(PlainSocket to) throws IOException {
        long now = millis();
        if (second != null && second.hasFailed(SILENCE + 2 * confirm)) {
            closeSecond();
        }
        if (second == null && mayOpenSecond && answersSinceRest >= ACTIVE_ANSWERS && now >= deferredUntil) {
            second = new KeepAliveSocket(host, to.address, welcome.getSession(), this::answered);
        }
        boolean secondWorks = usesSecondConnection();
        boolean skipsSecond = secondWorks && !usedSession && confirm == 0;
        usedSession = !secondWorks || !usedSession || awaitsAnswer;
        awaitsAnswer = true;
        due = Math.min(now + (skipsSecond ? INTERVAL / 2 : INTERVAL), silentFrom + SILENCE + 2 * confirm);
        if (usedSession) {
            to.send(ClientFrame.newBuilder()
                    .setKeepAlive(KeepAlive.newBuilder().setNonce(now).setIdle(pending == null)));
        }
        if (second != null && !skipsSecond) {
            second.send(now);
        }
    }

    private synchronized void answered(KeepAliveAnswer answer) {
        if (checkLost()) {
            return;
        }
        int rest = answer.getRestMillis();
        awaitsAnswer = false;
        answersSinceRest = rest > 0 ? 0 : answersSinceRest + 1;
        leaseFrom = Math.max(leaseFrom, answer.getNonce() + rest);
        silentFrom = Math.max(millis(), leaseFrom);
        due = rest > 0 ? leaseFrom : Math.max(due, answer.getNonce() + INTERVAL);
        if (rest > 0) {
            isIdle = true;
            closeSecond();
        }
    }

    /** Returns whether the leader has answered the last keep-alive of the second connection. */
    synchronized boolean usesSecondConnection() {
        return second != null && second.hasAnswered();
    }

    private void closeSecond() {
        if (second != null) {
            second.close();
        }
        second = null;
    }

    @Override
    public synchronized void received(PlainSocket from, byte[] message) throws IOException {
        ServerFrame frame = ServerFrame.parseFrom(message);
        isLost = checkLost() || frame.hasSessionEnded();
        long now = millis();
        if (frame.hasWelcome()) {
            welcomed(from, frame.getWelcome());
        } else if (frame.hasKeepAlive()) {
            answered(frame.getKeepAlive());
        } else if (frame.hasNotice()) {
            confirm = Math.min(welcome.getTtlMillis() / 5, frame.getNotice().getConfirmMillis());
            due = isWelcomed ? due : Math.max(due, now + HELLO_LIMIT);
        } else if (frame.hasResults()) {
            Result result = frame.getResults().getResults(0);
            silentFrom = Math.max(now, silentFrom);
            if (result.getId() == sequence) {
                pending = null;
                checksWithEntry += result.getAnswer().getDict().getFound().hasValue() ? 1 : 0;
                outcome.complete(result.getOutcome());
            }
        } else {
            hint = frame.getNotLeader().getLeaderAddress();
            reported = hint.equals(leader) ? "" : hint;
            hasWaited &= reported.isEmpty();
            silent = silent.equals(from.address) ? "" : silent;
            leave(hint.isEmpty() || hint.equals(leader) ? backoff() : 0);
        }
    }

    private void welcomed(PlainSocket from, Welcome accepted) throws IOException {
        leaseFrom = welcome.hasSession() ? leaseFrom : from.begunAt;
        welcome = accepted;
        leader = from.address;
        isWelcomed = true;
        failures = 0;
        confirm = 0;
        hasWaited = false;
        reported = "";
        silent = "";
        turn = 0; // the addresses are in the order of the names, so this is the likely successor
        silentFrom = millis();
        deferredUntil = silentFrom + accepted.getDeferMillis();
        if (pending != null) {
            from.send(pending);
        }
        sendCheck(from); // a Java client may have begun a check during the outage
        keepAlive(from);
        opened.complete(null);
    }

    @Override
    public synchronized void broken() {
        hint = isWelcomed ? leader : "";
        leave(isWelcomed ? 0 : backoff());
    }

    private long backoff() {
        long most = Math.min(MOST_BACKOFF, FIRST_BACKOFF << Math.min(failures++ / 2, 10));
        return random.nextLong(most / 2, most + 1);
    }

    private void leave(long delay) {
        if (socket != null) {
            socket.close();
        }
        socket = null;
        closeSecond();
        isWelcomed = false;
        confirm = 0;
        leaseFrom = Math.min(leaseFrom, millis());
        due = millis() + delay;
        if (delay == 0) {
            timer();
        }
    }

    @Override
    public Call open(Operation operation, String name) {
        throw new UnsupportedOperationException(operation + " needs a real client");
    }

    @Override
    public void register(String key) {
        Command.Builder open = Command.newBuilder();
        open.getOpenBuilder().setName("fleet").getParametersBuilder().getDictBuilder();
        long dict = call(open).getOpened().getObject();
        Value name = Value.newBuilder().setText(key).build();
        Command.Builder put = Command.newBuilder();
        put.getDictBuilder().getBindingBuilder().setTag(session());
        put.getDictBuilder()
                .setObject(dict)
                .getPutBuilder()
                .setKey(name)
                .setValue(Value.newBuilder().setBinary(ByteString.copyFrom(new byte[Operation.VALUE_BYTES])));
        call(put);
        synchronized (this) {
            check = Query.newBuilder();
            check.getDictBuilder().setObject(dict).getGetBuilder().setKey(name);
            checkedAt = millis();
        }
    }

    private Reply call(Command.Builder command) {
        Outcome result =
                send(command).orTimeout(SETUP_LIMIT, TimeUnit.MILLISECONDS).join();
        if (result.hasRefused()) {
            throw new IllegalStateException(
                    "a command was refused: " + result.getRefused().getDetail());
        }
        return result.getDone();
    }

    private synchronized CompletableFuture<Outcome> send(Command.Builder command) {
        outcome = new CompletableFuture<>();
        isIdle = false;
        leaseFrom = Math.min(leaseFrom, millis());
        silentFrom = millis();
        due = silentFrom + INTERVAL;
        pending = frame(Request.newBuilder().setCommand(command.setSequence(++sequence)));
        try {
            if (socket != null && isWelcomed) {
                socket.send(pending);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return outcome;
    }

    @Override
    public synchronized long session() {
        return checkLost() ? 0 : welcome.getSession().getSession();
    }
}
