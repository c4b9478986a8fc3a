// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.raft;

import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Collection;
import java.util.function.UnaryOperator;
import org.apache.ratis.grpc.server.GrpcServices;
import org.apache.ratis.grpc.server.GrpcServicesImpl;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerRpc;
import org.apache.ratis.server.protocol.TermIndex;
import org.jspecify.annotations.Nullable;

/**
 * Applies a {@link VoteGuard} to the vote requests that Ratis sends and receives, and {@link PeerRoutes} to the peers
 * that it connects to.
 */
final class GuardedRpc {
    private GuardedRpc() {}

    /** Handler of vote requests: the server that answers them, or the client that sends them. */
    private interface VoteRequests {
        RequestVoteReplyProto request(RequestVoteRequestProto request) throws IOException;
    }

    private record Forwarding(Object target, UnaryOperator<RaftPeer> routes, VoteRequests votes)
            implements InvocationHandler {
        @Override
        public @Nullable Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
            if (method.getName().equals("requestVote")) {
                return votes.request((RequestVoteRequestProto) arguments[0]);
            }
            if (method.getName().equals("addRaftPeers") && arguments[0] instanceof Collection<?> peers) {
                arguments[0] =
                        peers.stream().map(RaftPeer.class::cast).map(routes).toList();
            }
            try {
                return method.invoke(target, arguments);
            } catch (InvocationTargetException e) {
                throw e.getTargetException();
            }
        }
    }

    /** Returns a server that votes only as the guard allows. */
    static RaftServer receiving(RaftServer server, VoteGuard guard) {
        return proxy(RaftServer.class, server, UnaryOperator.identity(), request -> {
            requireAllowed(guard, request);
            RequestVoteReplyProto reply = server.requestVote(request);
            if (!request.getPreVote() && reply.getServerReply().getSuccess()) {
                guard.sync();
            }
            return counted(reply, guard);
        });
    }

    /**
     * Makes Ratis count the vote of a node in a restored cluster. Ratis ignores a vote with a last entry of term 0,
     * because that voter may have lost its disk. It accepts a vote without a last entry.
     */
    private static RequestVoteReplyProto counted(RequestVoteReplyProto reply, VoteGuard guard) {
        boolean isSafe = guard.isRestricted() || reply.getLastEntry().getIndex() > 0;
        return isSafe && reply.getLastEntry().getTerm() == 0
                ? reply.toBuilder().clearLastEntry().build()
                : reply;
    }

    /** Returns services that request votes only if the guard allows a vote for this node itself. */
    static GrpcServices sending(GrpcServices services, VoteGuard guard, PeerRoutes routes) {
        return proxy(GrpcServices.class, services, routes::resolve, request -> {
            requireAllowed(guard, request);
            if (!request.getPreVote()) {
                guard.sync();
            }
            return services.requestVote(request);
        });
    }

    private static void requireAllowed(VoteGuard guard, RequestVoteRequestProto request) throws IOException {
        TermIndex last = TermIndex.valueOf(request.getCandidateLastEntry());
        if (!guard.allows(last)) {
            throw new IOException("no vote for a log that ends with " + last
                    + ": the log of this node had a gap after a crash, and may have had later entries");
        }
    }

    private static <T> T proxy(Class<T> type, T target, UnaryOperator<RaftPeer> routes, VoteRequests votes) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(), new Class<?>[] {type}, new Forwarding(target, routes, votes)));
    }

    /** Returns the services of Ratis that {@link #sending} has wrapped. */
    static GrpcServicesImpl services(RaftServerRpc guarded) {
        return (GrpcServicesImpl) ((Forwarding) Proxy.getInvocationHandler(guarded)).target();
    }
}
