// SPDX-License-Identifier: Apache-2.0
package io.holdfast.testing;

import static io.holdfast.testing.LongLivedParts.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.client.ConnectionState;
import io.holdfast.client.HoldfastClient;
import io.holdfast.client.HoldfastClientBuilder;
import io.holdfast.client.dict.Registration;
import io.holdfast.client.dict.SharedDict;
import io.holdfast.client.errors.AuthenticationException;
import io.holdfast.client.errors.ClientClosedException;
import io.holdfast.client.errors.ClusterUnavailableException;
import io.holdfast.client.errors.CompactedException;
import io.holdfast.client.errors.ObjectDeletedException;
import io.holdfast.client.errors.OtherClusterException;
import io.holdfast.client.errors.PermissionDeniedException;
import io.holdfast.client.lifecycle.Lifecycle;
import io.holdfast.client.watch.Changes;
import io.holdfast.client.watch.WatchPosition;
import io.holdfast.protocol.v1.AccessChange;
import io.holdfast.protocol.v1.AccessChanged;
import io.holdfast.protocol.v1.Right;
import io.holdfast.protocol.v1.UserChange;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests the table of docs/long-lived.md: each cause against all long-lived parts of a client at once. */
@Timeout(240)
@Tag("slow")
@Tag("long")
class LongLivedTest {
    private static final Right[] ALL = {Right.RIGHT_READ, Right.RIGHT_WRITE, Right.RIGHT_CREATE};

    @TempDir
    private static Path folder;

    private static ReplaceableNode node;

    @BeforeAll
    static void start() throws Exception {
        node = new ReplaceableNode(folder);
        node.start();
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    private static void revoke(AccessChanged token) {
        node.change(AccessChange.newBuilder().setRevokeToken(token.getRevision()));
    }

    private static HoldfastClient connectNewUser(String user, Right... rights) {
        node.change(AccessChange.newBuilder().setAddRole(user));
        node.change(AccessChange.newBuilder().setGrant(Administrator.role(user, user + "/", rights)));
        node.change(AccessChange.newBuilder()
                .setAddUser(UserChange.newBuilder().setName(user).addAddRoles(user)));
        return node.client().token(node.token(user).getToken()).connect();
    }

    /** Connects a client whose calls soon fail without a session. The first session may take longer. */
    private static HoldfastClient impatient(HoldfastClientBuilder builder) {
        builder.ttl(Duration.ofSeconds(6)).connectTimeout(Duration.ofSeconds(1));
        return Awaitility.await()
                .atMost(Administrator.PATIENCE)
                .ignoreException(ClusterUnavailableException.class)
                .until(builder::connect, Objects::nonNull);
    }

    @Test
    void outageLongerThanTheTtl_passes_withoutAGapInTheRegistration() throws Exception {
        try (LongLivedParts parts = new LongLivedParts(impatient(node.client()), "outage/")) {
            parts.client.dict("outage/dict").putIfAbsent("me", "changes nothing");
            node.stop();
            try {
                until(() -> parts.client.state() == ConnectionState.LOST && parts.losses.get() > 0);
                assertThat(parts.lifecycles()).allMatch(each -> each.state() == Lifecycle.State.RESUMING);
                assertThat(parts.cache.get("me")).isEqualTo("here");
            } finally {
                node.start();
            }
            try (HoldfastClient other = node.client().connect()) {
                until(parts.registration::isRegistered);
                parts.change(other);
                parts.assertResumed(null);
                assertThat(parts.changes).doesNotContain("REMOVED me");
            }
        }
    }

    @Test
    void lateToken_passes_andARevokedFixedTokenIsFinal() throws Exception {
        AccessChanged token = node.token("root");
        Path file = Files.writeString(folder.resolve("late"), token.getToken());
        try (HoldfastClient other = node.client().connect();
                LongLivedParts late = new LongLivedParts(impatient(node.client().tokenFile(file)), "late/");
                LongLivedParts fixed =
                        new LongLivedParts(impatient(node.client().token(token.getToken())), "fixed/")) {
            revoke(token);
            fixed.assertEnded(AuthenticationException.class);
            late.awaitCause(AuthenticationException.class);
            assertThat(late.cache.get("news")).isNull();
            late.change(other);

            Files.writeString(file, node.token("root").getToken());

            late.assertResumed(null);
        }
    }

    @Test
    void gapInTheHistory_endsOnlyTheWatch() throws Exception {
        AccessChanged token = node.token("root");
        Path file = Files.writeString(folder.resolve("gap"), token.getToken());
        try (HoldfastClient other = node.client().connect();
                LongLivedParts parts =
                        new LongLivedParts(node.client().tokenFile(file).connect(), "gap/")) {
            revoke(token); // stops the delivery, while the writes exceed the 64 MiB of the history
            parts.change(other);
            SharedDict<String, Object> dict = other.dict("gap/dict");
            for (int i = 0; i < 70; i++) {
                dict.update(Map.of("large", new byte[1_000_000]));
            }
            dict.remove("large");

            Files.writeString(file, node.token("root").getToken());

            parts.assertResumed(CompactedException.class);
        }
    }

    @Test
    void rightThatReturns_endsOnlyTheWatch() throws Exception {
        try (HoldfastClient other = node.client().connect();
                LongLivedParts parts = new LongLivedParts(connectNewUser("rights", ALL), "rights/")) {
            node.change(AccessChange.newBuilder().setRevoke(Administrator.role("rights", "rights/", ALL)));
            parts.awaitCause(PermissionDeniedException.class);
            Awaitility.await()
                    .untilAsserted(() -> assertThatThrownBy(() -> parts.cache.get("me"))
                            .isInstanceOf(PermissionDeniedException.class));
            parts.change(other);

            node.change(AccessChange.newBuilder().setGrant(Administrator.role("rights", "rights/", ALL)));

            parts.assertResumed(PermissionDeniedException.class);
        }
    }

    @Test
    void registration_returnsWithoutTheRightToRead() {
        try (HoldfastClient other = node.client().connect();
                HoldfastClient writer = connectNewUser("writer", Right.RIGHT_WRITE, Right.RIGHT_CREATE)) {
            Registration registration = writer.dict("writer/dict").register("me", "here");
            SharedDict<String, String> dict = other.dict("writer/dict");
            dict.clear();
            until(() -> dict.containsKey("me") && registration.isRegistered());
        }
    }

    @Test
    void deletion_isFinal() {
        try (HoldfastClient other = node.client().connect();
                LongLivedParts parts = new LongLivedParts(connectNewUser("deleted", ALL), "deleted/")) {
            List.of("dict", "observed", "election").forEach(name -> other.delete("deleted/" + name));
            parts.assertEnded(ObjectDeletedException.class);
        }
    }

    @Test
    void restoredCluster_isFinal() throws Exception {
        try (LongLivedParts parts = new LongLivedParts(node.client().connect(), "restored/")) {
            node.restore();
            parts.assertEnded(OtherClusterException.class);
        }
    }

    @Test
    void newCluster_isFinal_andRefusesAStoredPosition() throws Exception {
        try (LongLivedParts parts = new LongLivedParts(node.client().connect(), "new/")) {
            node.wipe();
            node.start();
            parts.assertEnded(OtherClusterException.class);

            try (HoldfastClient next = node.client().connect()) {
                Changes<Object, Object> changes = next.changes("new/dict");
                WatchPosition own = changes.watch().position();
                WatchPosition old = new WatchPosition(parts.watch.position().clusterId(), own.revision());
                next.dict("new/dict");
                assertThat(changes.after(own).watch().take().changes()).hasSize(1);
                assertThatThrownBy(changes.after(old)::watch)
                        .isInstanceOf(CompactedException.class)
                        .hasMessageContainingAll(old.clusterId(), own.clusterId());
            }
        }
    }

    @Test
    void startBeforeTheCluster_waitsForIt() throws Exception {
        node.stop();
        try (HoldfastClient early = node.client().connectLazily()) {
            CompletableFuture<LongLivedParts> started =
                    CompletableFuture.supplyAsync(() -> new LongLivedParts(early, "early/"));
            node.start();
            started.get().change(early);
            started.get().assertResumed(null);
        }
    }

    @Test
    void ownClose_isNoFailure_butThatOfTheClientIs() {
        try (LongLivedParts closed = new LongLivedParts(node.client().connect(), "closed/")) {
            LongLivedParts left = new LongLivedParts(closed.client, "left/");
            closed.watch.close();
            closed.cache.close();
            closed.candidacy.close();
            closed.observer.close();
            closed.registration.close();
            closed.client.close();

            left.awaitCause(ClientClosedException.class);
            assertThat(closed.lifecycles())
                    .allMatch(each -> each.state() == Lifecycle.State.ENDED && each.cause() == null);
            assertThat(closed.errors).isEmpty();
        }
    }
}
