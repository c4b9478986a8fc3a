// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.watch;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import io.holdfast.protocol.v1.Refusal;
import io.holdfast.server.audit.AuditEvent;
import io.holdfast.statemachine.access.Policy;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Position of one watch. It holds no events, so a slow watcher costs no more memory than a fast one. One method sends
 * events and progress, so that progress cannot overtake events. Only its loop uses a watcher.
 */
final class Watcher implements HistoryPages.Listener {
    /** Time without a message after which the next tick sends progress. */
    private static final long SILENT_NANOS = TimeUnit.MILLISECONDS.toNanos(600);

    final WatchGroup group;
    final WatchCall call;
    /** Number that is unique within the loop. */
    final long id;
    /** True while the watcher is in the queue of its loop. */
    boolean isDue;

    private final WatchLoop loop;
    private final WatchContext context;

    /** All matching events up to this revision were sent. */
    private long position;
    /** The history is known to be complete from the start up to this revision, which is at most the position. */
    private long verified;
    /** Bytes of the next response that were sent in fragments. */
    private int fragmented;
    /** End of that response. A page of the store lacks the events of other feeds, so its batch may end earlier. */
    private long fragmentedThrough;

    /** Lowest and highest revision for which the client waits; the lowest is {@link WatchLoop#NEVER} without any. */
    private long awaitedFirst = WatchLoop.NEVER;

    private long awaitedLast;
    private boolean owesMessage = true;
    private long sentAt;
    /** Rules under which the caller has the right; null if the next message needs a check. */
    private @Nullable Policy allowedBy;

    /** True while gRPC holds the last message. */
    private boolean isBlocked;
    /** True if the watcher may have more to send when gRPC has written that message. */
    private boolean isWanted;

    private boolean isLoading;
    private volatile boolean isEnded;

    Watcher(WatchCall call, WatchGroup group, long id, long after, WatchLoop loop, WatchContext context) {
        this.call = call;
        this.group = group;
        this.id = id;
        this.loop = loop;
        this.context = context;
        this.position = after;
        this.verified = after;
    }

    /** Sends at most one message, and returns the work in units of about one event. */
    int serve(WatchLoop.Round round) {
        if (isEnded) {
            return 0;
        }
        boolean isAllowed = checkRight(round);
        if (isAllowed) {
            checkHistory(round);
        }
        isBlocked = !call.isReady();
        isWanted = isBlocked;
        if (isBlocked) { // also if a check has ended the watch
            return 0;
        }
        if (!isAllowed) {
            sendProgress(round, verified, OptionalLong.empty());
            return 0;
        }
        int work = 0;
        if (position < round.revision()) {
            work = sendEvents(round);
        }
        verified = position;
        sendProgress(round, position, round.ageAt(position));
        return work;
    }

    /**
     * Returns whether the caller may receive events, and ends the watch if it certainly may not. Rules from before the
     * start of the call may lack a new grant, so they only hold the events back.
     */
    @SuppressWarnings("ReferenceEquality") // each change of the rules creates another policy
    private boolean checkRight(WatchLoop.Round round) {
        Policy policy = round.policy();
        if (policy == allowedBy) {
            return true;
        }
        if (!call.login.isValid(policy)) {
            String detail = "The credentials of this watch are no longer valid.";
            audit(detail);
            call.end(WatchMetrics.End.DENIED, Status.UNAUTHENTICATED.withDescription(detail));
            return false;
        }
        Refusal denial = policy.watchRefusal(call.login.user(), group.filter.feed());
        allowedBy = denial == null ? policy : null;
        if (denial != null && round.freshAt() - call.beganAt >= 0) {
            audit(denial.getDetail());
            call.end(denial);
        }
        return denial == null;
    }

    private void audit(String detail) {
        context.audit().record(call.login.name(), call.login.address(), "Watch", AuditEvent.Outcome.REFUSED, detail);
    }

    /** Ends the watch if the history lacks events. Checks before it skips: a feed may have lapsed meanwhile. */
    private void checkHistory(WatchLoop.Round round) {
        Refusal gap = round.head().state().refusal(group.filter.feed(), verified);
        if (gap != null) {
            call.end(gap);
        } else {
            skipTo(round.revision());
            verified = position;
        }
    }

    /** Moves to a revision if no event before it is left to send. */
    void skipTo(long revision) {
        position = group.skip(position, revision);
    }

    private int sendEvents(WatchLoop.Round round) {
        int room = context.limits().messageBytes();
        WatchGroup.Message message = fragmented == 0 ? group.messageAfter(position) : null;
        if (message != null && message.bytes().length <= room) {
            return send(round, message.bytes(), message.through());
        }
        Page page = nextPage(round);
        if (page == null) {
            return 0;
        }
        int maxBytes = fragmented == 0 ? room - Responses.OVERHEAD : 0;
        Page.Excerpt next = page.read(group.filter, position, round.revision(), maxBytes);
        if (next.bytes() > maxBytes) {
            return next.examined() + sendFragment(round, next, room);
        }
        if (next.batches().isEmpty()) {
            moveTo(round, next.through());
            return next.examined();
        }
        byte[] response = Responses.of(next.batches(), next.through(), round.ageAt(next.through()));
        group.share(new WatchGroup.Message(position, next.through(), response));
        return next.examined() + send(round, response, next.through());
    }

    /** Returns a page with the next events; null if they must first be read from the store. */
    private @Nullable Page nextPage(WatchLoop.Round round) {
        Page page = group.pageAfter(position, round.revision());
        if (page == null && round.head().page().continues(position)) {
            page = round.head().page();
        }
        if (page == null && !isLoading) {
            page = context.history().find(group.filter.feed(), position);
        }
        if (page == null && !isLoading) {
            isLoading = true;
            context.history().load(call.login.user(), group.filter.feed(), position, this);
        }
        return page;
    }

    @Override
    public boolean isWaiting() {
        return !isEnded;
    }

    /** Without a page, the next tick tries again, or finds that the history was trimmed. */
    @Override
    public void loaded(boolean isFound) {
        loop.execute(() -> {
            isLoading = false;
            if (isFound) {
                wake();
            }
        });
    }

    /** Sends the next part of a large batch. Each part is cut from the batch anew, which yields the same bytes. */
    private int sendFragment(WatchLoop.Round round, Page.Excerpt large, int room) {
        if (fragmented == 0) {
            fragmentedThrough = large.through();
        }
        ByteString response = Responses.large(large.batches().get(0), fragmentedThrough);
        int from = fragmented;
        int to = Math.min(response.size(), from + room - Responses.OVERHEAD);
        fragmented = to == response.size() ? 0 : to;
        return send(round, Responses.fragment(response, from, to), fragmented == 0 ? fragmentedThrough : position);
    }

    private void sendProgress(WatchLoop.Round round, long through, OptionalLong ageNanos) {
        if (fragmented == 0 && !isBlocked && (owesMessage || (allowedBy != null && awaitedFirst <= through))) {
            transmit(round, Responses.of(List.of(), through, ageNanos), through);
        }
    }

    private int send(WatchLoop.Round round, byte[] message, long through) {
        transmit(round, message, through);
        moveTo(round, through);
        return message.length / 64;
    }

    private void transmit(WatchLoop.Round round, byte[] message, long through) {
        call.send(message);
        isBlocked = true; // until gRPC reports that the message is written
        owesMessage = false;
        sentAt = round.now();
        if (fragmented == 0 && awaitedFirst <= through) {
            await(awaitedLast > through ? through + 1 : WatchLoop.NEVER);
        }
    }

    private void moveTo(WatchLoop.Round round, long revision) {
        position = revision;
        if (position < round.revision()) {
            wake();
        }
    }

    /** Notes that the client waits for a response that reaches a revision; 0 for the one that the node has applied. */
    void requestProgress(long revision) {
        long wanted =
                Math.min(revision == 0 ? context.recent().head().state().revision() : revision, WatchLoop.NEVER - 1);
        awaitedLast = awaitedFirst == WatchLoop.NEVER ? wanted : Math.max(awaitedLast, wanted);
        await(Math.min(awaitedFirst, wanted));
        wake();
    }

    private void await(long revision) {
        loop.stopAwaiting(this);
        awaitedFirst = revision;
        loop.await(this);
    }

    long awaited() {
        return awaitedFirst;
    }

    /** Has the loop serve this watcher, as soon as gRPC can take a message. */
    void wake() {
        if (isBlocked) {
            isWanted = true;
        } else {
            loop.serveSoon(this);
        }
    }

    void unblock() {
        isBlocked = false;
        if (isWanted) {
            isWanted = false;
            loop.serveSoon(this);
        }
    }

    /** Checks the watch even if it is blocked or has no events, and sends progress after a silence. */
    void tick(long now) {
        allowedBy = null; // credentials also expire by the clock
        owesMessage |= now - sentAt >= SILENT_NANOS;
        loop.serveSoon(this);
    }

    void end() {
        isEnded = true;
    }
}
