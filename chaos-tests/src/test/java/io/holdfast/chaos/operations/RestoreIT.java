// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.StatusRuntimeException;
import io.holdfast.chaos.cluster.ClusterPlan;
import io.holdfast.chaos.cluster.ProcessCluster;
import io.holdfast.client.HoldfastClient;
import io.holdfast.client.errors.OtherClusterException;
import io.holdfast.client.list.SharedList;
import io.holdfast.client.lock.LockHandle;
import io.holdfast.client.queue.Delivery;
import io.holdfast.client.queue.SharedQueue;
import io.holdfast.client.value.SharedValue;
import io.holdfast.client.value.Typecode;
import io.holdfast.protocol.v1.BackupChunk;
import io.holdfast.protocol.v1.BackupRequest;
import io.holdfast.server.backup.BackupFile;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Takes a backup under load, restores it elsewhere, and recovers that cluster from the loss of its majority. */
@Timeout(900)
@Tag("nightly")
class RestoreIT {
    @TempDir
    private Path folder;

    private final Map<Integer, byte[]> large = new TreeMap<>();
    private long countBeforeBackup;
    private long countAfterBackup;
    private long lastCount;
    private long lastToken;
    private long lastItemId;

    @Test
    void restoredAndRecoveredClusters_haveTheObjects_andRepeatNoToken() throws Exception {
        Path backup = folder.resolve("state.backup");
        try (ProcessCluster original = ProcessCluster.start(ClusterPlan.of(3).shortLived())) {
            backUp(new Operator(original), backup);
        }
        try (ProcessCluster elsewhere = ProcessCluster.prepare(ClusterPlan.of(3).shortLived())) {
            elsewhere.keepFolder(true);
            restore(new Operator(elsewhere), backup);
            recover(new Operator(elsewhere));
            elsewhere.keepFolder(false);
        }
    }

    private void backUp(Operator operator, Path backup) throws Exception {
        ProcessCluster cluster = operator.cluster();
        Ledger ledger = new Ledger(cluster.addresses());
        try (ledger;
                HoldfastClient client = HoldfastClient.connect(cluster.addresses())) {
            fill(client);
            killWhileItSends(operator, backup);
            ledger.awaitProgress("backup, sender killed");
            countBeforeBackup = ledger.count();
            assertThat(operator.run("backup " + backup)).doesNotContain("from " + cluster.leader());
            countAfterBackup = ledger.count() + 1;
            ledger.awaitProgress("backup");
            lastItemId = nextItemId(client);
            assertThat(operator.run("backup verify " + backup))
                    .contains(cluster.status(cluster.leader()).getClusterId());
        }
        lastToken = ledger.token();
    }

    /** Passes an item through a queue that the backup does not have, and returns its id. */
    private static long nextItemId(HoldfastClient client) throws InterruptedException {
        SharedQueue<String> queue = client.queue("later", String.class);
        queue.put("item");
        try (Delivery<String> delivery = queue.receive()) {
            delivery.ack();
            return delivery.id();
        }
    }

    private void fill(HoldfastClient client) throws InterruptedException {
        Random random = new Random(1);
        for (int key = 0; key < 30; key++) {
            large.put(key, new byte[500_000]);
            random.nextBytes(large.get(key));
            client.dict("large", Integer.class, byte[].class).put(key, large.get(key));
        }
        SharedList<String> anonymous = client.newList(String.class);
        anonymous.add("nested");
        client.namespace("root").set("list", anonymous);
        client.queue("jobs", String.class).putAll(List.of("first", "second"));
        assertThat(client.queue("jobs", String.class).receive().value()).isEqualTo("first");
        assertThat(client.lock("held").tryLock()).isTrue();
    }

    private static void killWhileItSends(Operator operator, Path backup) {
        ProcessCluster cluster = operator.cluster();
        String sender = cluster.follower();
        Iterator<BackupChunk> chunks = cluster.admin()
                .member(sender)
                .call(Operator.PATIENCE, admin -> admin.backup(BackupRequest.getDefaultInstance()));
        assertThat(chunks.hasNext()).isTrue();
        cluster.kill9(sender);

        assertThatThrownBy(() -> BackupFile.save(chunks, backup)).isInstanceOf(StatusRuntimeException.class);
        assertThat(backup.getParent()).isEmptyDirectory();
    }

    private void restore(Operator operator, Path backup) throws InterruptedException {
        ProcessCluster cluster = operator.cluster();
        operator.run("restore " + backup + " --node n3");
        assertThat(operator.refused("restore " + backup + " --node n3")).contains("is not empty");
        cluster.restartAll();

        // The two empty nodes are a majority, and must wait for the state nevertheless.
        operator.awaitLog("n1", "node is a member");
        cluster.kill9("n3");
        cluster.restart("n3");

        assertThat(check(operator)).isBetween(countBeforeBackup, countAfterBackup);
    }

    private void recover(Operator operator) throws InterruptedException {
        ProcessCluster cluster = operator.cluster();
        String survivor = cluster.follower();
        String command = "recover --node " + survivor;
        assertThat(operator.refused(command + " --force-new-cluster")).contains("needs no recovery");
        try (HoldfastClient old = HoldfastClient.connect(cluster.addresses())) {
            SharedValue<Long> counter = old.value("ledger/count", Typecode.INT64, 0L);
            cluster.kill9All();
            cluster.nodes().stream().filter(node -> !node.equals(survivor)).forEach(cluster::wipe);

            assertThat(operator.refused(command)).contains("nothing was changed");
            assertThat(operator.run(command + " --force-new-cluster")).contains("WARNING", "LOST");
            cluster.restartAll();

            long acknowledged = lastCount;
            assertThat(check(operator)).isEqualTo(acknowledged);
            assertThatThrownBy(() -> counter.addAndGet(1L)).isInstanceOf(OtherClusterException.class);
        }
    }

    /** Checks a new cluster, and runs load on it. Returns the count with which it has started. */
    private long check(Operator operator) throws InterruptedException {
        ProcessCluster cluster = operator.cluster();
        cluster.awaitAllReady();
        assertThat(operator.run("sessions list -o json")).isEqualToIgnoringWhitespace("[]");
        long count = Long.parseLong(operator.run("get ledger/count").strip());
        try (HoldfastClient client = HoldfastClient.connect(cluster.addresses());
                LockHandle held = client.lock("held").tryAcquire(Duration.ZERO)) {
            assertThat(held.token()).isGreaterThan(lastToken);
            long itemId = nextItemId(client);
            assertThat(itemId).isGreaterThan(lastItemId);
            lastItemId = itemId;
            assertThat(client.dict("large", Integer.class, byte[].class).copy()).containsExactlyEntriesOf(large);
            assertThat(client.queue("jobs", String.class).toArray()).containsExactly("first", "second");
            assertThat(((SharedList<?>) client.namespace("root").get("list")).toArray())
                    .containsExactly("nested");
        }
        Ledger ledger = new Ledger(cluster.addresses());
        ledger.close();
        lastCount = ledger.count();
        lastToken = ledger.token();
        cluster.requireEqualHashes();
        return count;
    }
}
