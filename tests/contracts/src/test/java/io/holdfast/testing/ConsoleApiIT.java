// SPDX-License-Identifier: Apache-2.0
package io.holdfast.testing;

import static io.holdfast.protocol.v1.Right.RIGHT_ADMIN;
import static io.holdfast.protocol.v1.Right.RIGHT_CREATE;
import static io.holdfast.protocol.v1.Right.RIGHT_READ;
import static io.holdfast.protocol.v1.Right.RIGHT_WRITE;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.client.HoldfastClient;
import io.holdfast.client.queue.QueueOptions;
import io.holdfast.client.ratelimiter.Rate;
import io.holdfast.client.value.Typecode;
import io.holdfast.contract.Await;
import io.holdfast.protocol.v1.BrowsePage;
import io.holdfast.protocol.v1.ContentEntry;
import io.holdfast.protocol.v1.ContentPage;
import io.holdfast.protocol.v1.KeyInspection;
import io.holdfast.protocol.v1.LockKeyPage;
import io.holdfast.protocol.v1.NodeSeries;
import io.holdfast.protocol.v1.ObjectProblems;
import io.holdfast.protocol.v1.QueueDetail;
import io.holdfast.protocol.v1.QueueTrend;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests the routes of the console over HTTP, on objects that a client has made. */
@Timeout(300)
@Tag("long")
class ConsoleApiIT {
    @RegisterExtension
    static final HoldfastExtension holdfast = HoldfastExtension.of(HoldfastTestCluster.builder()
            .secure(true)
            .ttl(Duration.ofMinutes(2))
            .grace(Duration.ofMinutes(1)));

    private static ApiUser ops;
    private static ApiUser viewer;

    private final HoldfastClient app = holdfast.cluster().connect(builder -> builder.clientName("billing"));

    @BeforeAll
    static void addUsers() {
        ops = new ApiUser(holdfast.cluster(), "ops", "", RIGHT_ADMIN);
        viewer = new ApiUser(holdfast.cluster(), "viewer", "open/", RIGHT_READ);
    }

    @AfterEach
    void close() {
        app.close();
    }

    private static List<ContentEntry> entries(long id, String delayed) throws Exception {
        List<ContentEntry> all = new ArrayList<>();
        String after = "";
        do {
            var page = ops.get(ContentPage.newBuilder(), "contents", "id", id, "after", after, "delayed", delayed);
            assertThat(page.getEntriesCount()).isLessThanOrEqualTo(50);
            all.addAll(page.getEntriesList());
            after = page.getNext();
        } while (!after.isEmpty());
        return all;
    }

    private static ContentEntry first(long id) throws Exception {
        return ops.get(ContentPage.newBuilder(), "contents", "id", id).getEntries(0);
    }

    private static String edit(long id, ContentEntry entry, Object value) throws Exception {
        return ops.post("set-entry", "id", id, "at", entry.getAt(), "seen", entry.getSeen(), "value", value);
    }

    private static String remove(long id, ContentEntry entry) throws Exception {
        return ops.post("remove-entry", "id", id, "at", entry.getAt(), "seen", entry.getSeen());
    }

    private static List<String> browse(ApiUser user, String prefix, String kind, String sort) throws Exception {
        List<String> names = new ArrayList<>();
        String after = "";
        do {
            var page = user.get(
                    BrowsePage.newBuilder(),
                    "browse",
                    "prefix",
                    prefix,
                    "kind",
                    kind,
                    "sort",
                    sort,
                    "folders",
                    "yes",
                    "after",
                    after);
            names.addAll(page.getFoldersList());
            page.getObjectsList().forEach(each -> names.add(each.getInspection().getName()));
            after = page.getNext();
        } while (!after.isEmpty());
        return names;
    }

    @Test
    void browse_groupsFiltersAndSorts_acrossPages() throws Exception {
        List<String> many =
                IntStream.range(100, 360).mapToObj(i -> "b/many/" + i).toList();
        many.forEach(app::event);
        app.dict("b/z/large").put("k", "v".repeat(9_000));
        app.dict("b/small");
        var _ = app.event("b/many/355").awaitAsync();
        app.election("b/chair").campaign("app-1");

        assertThat(browse(ops, "b/", "", "name")).containsExactly("b/many/", "b/z/", "b/chair", "b/small");
        assertThat(browse(ops, "b/", "dict", "name")).containsExactly("b/z/", "b/small");
        assertThat(browse(ops, "b/many/", "", "name")).isEqualTo(many);
        assertThat(browse(ops, "b/", "", "bytes"))
                .startsWith("b/z/large")
                .hasSize(263)
                .doesNotHaveDuplicates();
        assertThat(browse(ops, "b/", "dict", "newest")).containsExactly("b/small", "b/z/large");
        assertThat(browse(ops, "b/many/35", "", "waiters")).startsWith("b/many/355", "b/many/350");
        assertThat(ops.get(BrowsePage.newBuilder(), "browse", "kind", "election")
                        .getObjects(0)
                        .getValue())
                .isEqualTo("\"app-1\"");
        assertThat(first(app.election("b/chair").id()).getEditable()).isFalse();
        assertThat(ops.get("browse", "kind", "map")).startsWith("400").contains("lock_table");
        assertThat(ops.get("browse", "sort", "bytes", "after", "b/")).startsWith("400");
    }

    @Test
    void eachContainer_isReadInPages_andChanged() throws Exception {
        List<Long> numbers = LongStream.range(100, 160).boxed().toList();
        var array = app.array("array", Typecode.INT64, numbers.size());
        for (long number : numbers) {
            app.dict("dict").put(List.of(number), number);
            app.namespace("namespace").set("a" + number, number);
            array.set((int) number - 100, number);
        }
        app.list("list").addAll(numbers);
        app.set("set").addAll(numbers);
        app.queue("queue").putAll(numbers);
        for (String name : List.of("dict", "namespace", "array", "list", "set", "queue")) {
            long id = app.inspect(name).object().id();
            List<ContentEntry> all = entries(id, "no");
            assertThat(all.stream().map(each -> Long.valueOf(each.getValue())))
                    .as(name)
                    .isEqualTo(numbers);
            boolean isEditable = !name.equals("set") && !name.equals("queue");
            assertThat(all.get(0).getEditable()).isEqualTo(isEditable);
            assertThat(edit(id, all.get(0), Long.MAX_VALUE)).as(name).startsWith(isEditable ? "200" : "400");
            assertThat(first(id).getValue()).isEqualTo(isEditable ? "9223372036854775807" : "100");
            assertThat(remove(id, all.get(59))).as(name).startsWith(name.equals("array") ? "400" : "200");
            assertThat(remove(id, all.get(59))).as(name).startsWith(name.equals("array") ? "400" : "412");
        }
        assertThat(app.dict("dict")).hasSize(59).containsEntry(List.of(100L), Long.MAX_VALUE);
        for (String name : List.of("dict", "namespace", "set")) {
            long id = app.inspect(name).object().id();
            assertThat(ops.post("set-entry", "id", id, "key", "\"é\"", "value", "\"é\""))
                    .startsWith("200");
            assertThat(ops.post("set-entry", "id", id, "key", "\"é\"", "value", 2))
                    .startsWith("412");
            assertThat(ops.get(ContentPage.newBuilder(), "contents", "id", id, "key", "\"é\"")
                            .getEntriesList())
                    .extracting(ContentEntry::getValue)
                    .containsExactly("\"é\"");
        }
        assertThat(ops.get("sessions")).doesNotContain("console");
    }

    @Test
    void edit_keepsTheLifetime_andRefusesWhatItWouldLose() throws Exception {
        var dict = app.dict("lifetimes");
        dict.put("expires", Map.of("a", 1, "b", 2), Duration.ofHours(1));
        dict.boundToSession().put("bound", 1);
        dict.put("long", "x".repeat(100_000));
        List<ContentEntry> seen = entries(dict.id(), "no");

        assertThat(seen).extracting(ContentEntry::getEditable).containsExactly(true, false, false);
        assertThat(seen.get(2).getValue()).hasSize(4_096);
        assertThat(edit(dict.id(), seen.get(0), "hello")).startsWith("400").contains("double quotes");
        assertThat(edit(dict.id(), seen.get(0), "1".repeat(70_000))).startsWith("413");
        assertThat(edit(dict.id(), seen.get(0), '"' + "€".repeat(4_000) + '"')).startsWith("200");
        assertThat(edit(dict.id(), seen.get(0), 3)).startsWith("412");
        assertThat(edit(dict.id(), seen.get(1), 3)).startsWith("400").contains("ends with the session");
        assertThat(ops.post("remove-entry", "id", dict.id(), "at", "!", "seen", "0"))
                .startsWith("400");
        assertThat(dict.get("expires")).isEqualTo("€".repeat(4_000));
        assertThat(first(dict.id()).getLeftNanos()).isPositive();
    }

    @Test
    void concurrentEdits_loseNoUpdate() throws Exception {
        var counter = app.value("counter", Typecode.INT64, 0L);
        assertThat(edit(counter.id(), first(counter.id()), "1.5")).startsWith("400");
        for (int round = 0; round < 10; round++) {
            ContentEntry seen = first(counter.id());
            Callable<String> add = () -> edit(counter.id(), seen, Long.parseLong(seen.getValue()) + 1)
                    .substring(0, 3);
            FutureTask<String> other = new FutureTask<>(add);
            new Thread(other).start();
            assertThat(List.of(add.call(), other.get())).containsExactlyInAnyOrder("200", "412");
        }
        assertThat(counter.get()).isEqualTo(10);
    }

    @Test
    void queue_showsGrowthAndDelayedItems_andIsPurged() throws Exception {
        var queue = app.queue("mail", String.class, QueueOptions.DEFAULT.maxDeliveries(1, app.queue("dead")));
        queue.putAll(List.of("poison", "first"));
        queue.receive().nack();
        ops.get("problems");
        queue.putAll(List.of("second", "third"));
        queue.delayedBy(Duration.ofHours(1)).putAll(Collections.nCopies(60, "later"));

        var detail = ops.get(QueueDetail.newBuilder(), "queue", "id", queue.id());
        assertThat(detail.getOldest().getValue()).isEqualTo("\"first\"");
        assertThat(detail.getOldestMinAgeMillis()).isPositive();
        assertThat(detail.getDeadLetter().getQueue().getSize()).isEqualTo(1);
        assertThat(ops.get(ObjectProblems.newBuilder(), "problems").getGrowingQueuesList())
                .extracting(QueueTrend::getGrowth)
                .containsExactly(2L);
        assertThat(viewer.get("problems")).startsWith("200").doesNotContain("mail");
        assertThat(entries(queue.id(), "yes"))
                .extracting(ContentEntry::getKey)
                .hasSize(60)
                .doesNotHaveDuplicates();
        assertThat(ops.post("purge", "id", app.dict("no-queue").id())).startsWith("400");
        assertThat(ops.post("purge", "id", queue.id())).startsWith("200");
        assertThat(queue.size()).isZero();
        assertThat(entries(queue.id(), "yes")).isEmpty();
        awaitAudit("objects", "/api/v1/purge\",\"outcome\":\"accepted\",\"detail\":\"id=" + queue.id());
    }

    @Test
    void limiter_listsItsKeysInPages() throws Exception {
        var limiter = app.rateLimiter("limited", Rate.of(1, Duration.ofDays(1)));
        for (int key = 0; key < 60; key++) {
            limiter.forKey("k".repeat(key)).acquire();
        }

        assertThat(entries(limiter.id(), "no"))
                .extracting(ContentEntry::getKey)
                .hasSize(60)
                .doesNotHaveDuplicates();
        assertThat(edit(limiter.id(), first(limiter.id()), 1)).startsWith("400");
    }

    private static void awaitAudit(String log, String text) throws Exception {
        Path file = holdfast.cluster().folder().resolve("n1/audit/" + log + ".0.log");
        Await.until(() -> Files.exists(file) && Files.readString(file).contains(text), Administrator.PATIENCE);
    }

    @Test
    void locks_areListedByAgeAndKey_andAKeyIsReleased() throws Exception {
        app.lock("hidden").acquire();
        app.readWriteLock("open/catalog").readLock().acquire();
        var table = app.locks("open/rows");
        for (int key = 160; key > 100; key--) {
            table.get("k" + key).acquire();
        }
        assertThat(ops.get(ObjectProblems.newBuilder(), "problems").getLongestLocksList())
                .extracting(held -> held.getObject().getName() + held.getKey())
                .hasSize(10)
                .startsWith("hidden", "open/catalog", "open/rowsk160");
        assertThat(viewer.get("problems")).contains("open/rows").doesNotContain("hidden", "billing");
        assertThat(viewer.get("lock-keys", "id", table.id())).contains("k101").doesNotContain("billing");
        String next =
                ops.get(LockKeyPage.newBuilder(), "lock-keys", "id", table.id()).getNext();
        KeyInspection key = ops.get(LockKeyPage.newBuilder(), "lock-keys", "id", table.id(), "after", next)
                .getKeys(0);
        long token = key.getState().getToken();

        assertThat(viewer.post("force-release", "id", key.getLock(), "fencing-token", token))
                .startsWith("403");
        assertThat(ops.post("force-release", "id", key.getLock(), "fencing-token", token + 1))
                .startsWith("409");
        assertThat(ops.get("object", "id", table.id(), "key", "k151"))
                .contains("k151")
                .doesNotContain("k150");
        assertThat(ops.post("force-release", "id", key.getLock(), "fencing-token", token))
                .startsWith("200");
        assertThat(ops.get("lock-keys", "id", table.id(), "prefix", "k15"))
                .contains("k150")
                .doesNotContain("k151", "k160");
    }

    @Test
    void deadlock_isAProblem_forUsersOfItsLocks() throws Exception {
        try (HoldfastClient other = holdfast.cluster().connect()) {
            app.lock("left").acquire();
            other.lock("right").acquire();
            assertThat(ops.get("problems")).doesNotContain("DEADLOCK");
            var _ = List.of(app.lock("right").acquireAsync(), other.lock("left").acquireAsync());
            Await.until(() -> ops.get("problems").contains("DEADLOCK"), Administrator.PATIENCE);
            assertThat(viewer.get("problems")).doesNotContain("DEADLOCK");
        }
    }

    @Test
    void routes_needTheirRights() throws Exception {
        ApiUser writer = new ApiUser(holdfast.cluster(), "writer", "secret", RIGHT_WRITE);
        ApiUser creator = new ApiUser(holdfast.cluster(), "creator", "secret", RIGHT_CREATE);
        var secret = app.queue("secret");
        secret.put("classified");
        long open = app.dict("open/settings").id();

        for (String route : List.of("contents", "queue", "lock-keys", "object")) {
            assertThat(viewer.get(route, "id", secret.id())).as(route).startsWith("403");
        }
        for (String route : List.of("set-entry", "remove-entry", "purge", "redrive")) {
            assertThat(viewer.post(route, "id", open, "key", 1, "value", 1))
                    .as(route)
                    .startsWith("403");
        }
        awaitAudit("refusals", "/api/v1/set-entry");
        assertThat(viewer.get("rights", "id", open)).contains("\"read\":true,\"write\":false");
        assertThat(browse(viewer, "", "", "name")).containsExactly("open/");
        assertThat(browse(viewer, "", "", "bytes")).allMatch(name -> name.startsWith("open/"));
        assertThat(creator.get("browse")).contains("secret", "\"bytes\":\"0\"").doesNotContain("size");
        assertThat(writer.get("contents", "id", secret.id(), "delayed", "yes")).startsWith("403");
        assertThat(writer.get("queue", "id", secret.id())).startsWith("200").doesNotContain("classified");
        assertThat(writer.post("purge", "id", secret.id())).startsWith("200");
        assertThat(viewer.get("usage")).contains("open/").doesNotContain("secret");
        assertThat(viewer.get("access")).startsWith("403");
        assertThat(ops.get("access")).contains("viewer").doesNotContain("argon2");
    }

    @Test
    void watches_areCountedByFeed() throws Exception {
        var cached = app.dict("watched").cached();
        Await.until(() -> ops.get("watches").contains("\"user\":\"app\",\"watches\":1"), Administrator.PATIENCE);
        assertThat(viewer.get("watches")).startsWith("200").doesNotContain("watched");
        cached.close();
        Await.until(() -> ops.get("watches").contains("\"watches\":0"), Administrator.PATIENCE);
    }

    @Test
    void series_hasRatesLatenciesAndTheDisk() throws Exception {
        var load = app.value("load", Typecode.INT64, 0L);
        Await.until(
                () -> load.addAndGet(1L) > 0
                        && viewer.get(NodeSeries.newBuilder(), "series").getSamplesList().stream()
                                .anyMatch(each -> each.getCommandsPerSecond() > 0
                                        && each.hasRequestP99Millis()
                                        && each.hasSyncP99Millis()
                                        && each.getDiskFreeBytes() > 0),
                Administrator.PATIENCE);
        assertThat(viewer.get("cluster")).contains("age_millis");
    }
}
