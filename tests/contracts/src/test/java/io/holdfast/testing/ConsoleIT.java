// SPDX-License-Identifier: Apache-2.0
package io.holdfast.testing;

import static io.holdfast.protocol.v1.Right.RIGHT_ADMIN;
import static io.holdfast.protocol.v1.Right.RIGHT_READ;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.client.HoldfastClient;
import io.holdfast.client.dict.SharedDict;
import io.holdfast.client.errors.SessionLostException;
import io.holdfast.client.lock.LockHandle;
import io.holdfast.client.queue.QueueOptions;
import io.holdfast.client.queue.SharedQueue;
import io.holdfast.client.ratelimiter.Rate;
import io.holdfast.client.value.SharedValue;
import io.holdfast.client.value.Typecode;
import io.holdfast.contract.Await;
import io.holdfast.protocol.v1.PrefixQuota;
import io.holdfast.protocol.v1.QuotaChange;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.openqa.selenium.Keys;

/** Uses each page and action of the console in Chromium, with the keyboard alone. */
@Timeout(300)
@EnabledIf(value = "io.holdfast.testing.Browser#isInstalled", disabledReason = "needs chromium and chromium-driver")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("long")
class ConsoleIT {
    @RegisterExtension
    static final HoldfastExtension holdfast = HoldfastExtension.of(HoldfastTestCluster.builder()
            .nodes(3)
            .secure(true)
            .ttl(Duration.ofMinutes(2))
            .grace(Duration.ofMinutes(1)));

    private static Browser browser;

    private final HoldfastTestCluster cluster = holdfast.cluster();
    private final HoldfastClient billing =
            cluster.connect(builder -> builder.clientName("billing").hostName("app-1"));
    private final HoldfastClient reports =
            cluster.connect(builder -> builder.clientName("reports").hostName("app-2"));

    @BeforeAll
    @Timeout(300)
    static void start() {
        Administrator root = new Administrator(holdfast.cluster());
        root.add("ops", "", RIGHT_ADMIN);
        root.add("viewer", "jobs/", RIGHT_READ);
        browser = new Browser();
    }

    @AfterAll
    static void stop() {
        browser.close();
    }

    @AfterEach
    void requireNoErrors() {
        billing.close();
        reports.close();
        assertThat(browser.text()).doesNotContain("undefined", "NaN");
        assertThat(browser.errors()).isEmpty();
    }

    private void signIn(int node, String user, String secret) throws InterruptedException {
        browser.load(cluster.console(node));
        browser.awaitText("Sign in");
        browser.type(user, Keys.TAB, secret, Keys.ENTER);
    }

    private void signIn(String user) throws InterruptedException {
        signIn(cluster.leader(), user, Administrator.password(user));
        browser.awaitText("Overview of");
    }

    private static void open(String... links) throws InterruptedException {
        for (String link : links) {
            browser.choose(link);
        }
    }

    private static void submit(String field, String text, String button) throws InterruptedException {
        browser.fill(field, text);
        browser.choose(button);
    }

    /** Chooses an action, and confirms it. */
    private static void confirm(String action) throws InterruptedException {
        browser.choose(action);
        browser.awaitText("Cancel");
        browser.choose(action);
    }

    @Test
    void signIn_refusesAWrongPassword_andAcceptsAToken() throws Exception {
        signIn(1, "ops", "wrong");
        browser.awaitText("The user or the password is wrong");
        browser.screenshot("sign-in");
        signIn(1, "", new Administrator(cluster).token("ops").getToken());
        browser.awaitText("ops on n1");
        browser.choose("Sign out");
        browser.awaitText("Sign in");
    }

    @Test
    void clusterPage_takesASnapshot_andTransfersLeadership() throws Exception {
        int leader = cluster.leader();
        signIn("ops");
        browser.choose("Cluster");
        browser.awaitText("(n\\d (leader|follower) ready .*){3}");
        confirm("Take snapshot");
        browser.awaitText("Take snapshot: done.*at entry \\d");
        browser.screenshot("cluster");

        confirm("Make leader");

        browser.awaitText("Make leader: done");
        assertThat(cluster.leader()).isNotEqualTo(leader);
    }

    @Test
    void objectPages_showHoldersAndWaiters_andForceARelease() throws Exception {
        billing.lock("jobs/report").acquire();
        CompletableFuture<LockHandle> waiting = reports.lock("jobs/report").acquireAsync();
        billing.queue("jobs/mail").putAll(List.of("a", "b", "c"));
        billing.semaphore("jobs/slots", 4).acquire();
        createOtherKinds();
        signIn("ops");
        browser.choose("Objects");
        browser.awaitText("<img src=x> dict 0 entries");
        browser.choose("jobs/");
        browser.awaitText("Longest wait jobs/.*jobs/left latch count 12 .*jobs/mail queue 3 items"
                + ".*jobs/report lock held \\d+ B billing \\(\\d+\\) [\\d.]+ s 1 ");
        assertThat(browser.text()).doesNotContain("undefined", "NaN");
        browser.awaitText("jobs/x value \\[1, ?2].*jobs/y value \"y+…");
        browser.screenshot("objects");
        browser.choose("jobs/report");
        browser.awaitText("Holders.*billing.*app-1.*Waiters.*reports.*app-2");

        browser.choose("Force release");
        browser.screenshot("confirmation");
        browser.type(Keys.ENTER); // Cancel has the focus
        assertThat(reports.lock("jobs/report").isLocked()).isTrue();
        assertThat(waiting).isNotDone();
        confirm("Force release");

        assertThat(waiting.get().isHeld()).isTrue();
        browser.awaitText("Holders.*reports.*No command waits");
        Path audit = cluster.folder().resolve("n" + cluster.leader() + "/audit/objects.0.log");
        Await.until(
                () -> Files.exists(audit)
                        && Files.readString(audit)
                                .contains("\"action\":\"/api/v1/force-release\",\"outcome\":\"accepted\""),
                Duration.ofMinutes(5));
    }

    private void createOtherKinds() {
        billing.dict("<img src=x>");
        billing.condition("jobs/changed", billing.rlock("jobs/config"));
        billing.barrier("jobs/phase", 3);
        billing.event("jobs/deployed").set();
        billing.latch("jobs/left", 12);
        billing.value("jobs/done", Typecode.INT64, 1_204L);
        billing.array("jobs/totals", Typecode.INT64, 24);
        billing.list("jobs/history");
        billing.value("jobs/x", Typecode.ANY, List.of(1, 2));
        billing.value("jobs/y", Typecode.ANY, "y".repeat(2_000));
        billing.rateLimiter("jobs/calls", Rate.perSecond(5));
        billing.readWriteLock("jobs/index");
        billing.namespace("jobs/settings");
    }

    @Test
    void objectsPage_pagesFiltersAndSorts() throws Exception {
        IntStream.range(100, 152).forEach(i -> billing.event("many/" + i));
        billing.list("many/list");
        signIn("ops");
        browser.choose("Objects");
        submit("prefix", "many/", "Show");
        browser.awaitText("Longest wait many/100");
        browser.choose("Next page");
        browser.awaitText("Longest wait many/150");
        submit("sort", "newest", "Show");
        browser.awaitText("Longest wait many/list");
        submit("kind", "event", "Show");
        browser.awaitText("Longest wait many/151");
    }

    @Test
    void names_stayText_andFitTheWindow() throws Exception {
        billing.lock("long/" + "x".repeat(500) + Character.toString(0x202E)).acquire();
        signIn("ops");
        open("Objects", "long/");
        browser.awaitText("Longest wait long/x{500}.u202E lock");
        for (int width : List.of(400, 1_280)) {
            browser.show(width, 720, "light");
            assertThat(browser.fitsWindow()).as("%d pixels", width).isTrue();
        }
    }

    @Test
    void entry_isEdited_unlessItIsInvalidOrHasChanged() throws Exception {
        SharedDict<String, Long> limits = billing.dict("limits", String.class, Long.class);
        limits.put("<b>", 1L);
        signIn("ops");
        open("Objects", "limits", "Edit");
        submit("value", "{", "Save");
        browser.awaitText("Edit failed: .*JSON.*Cancel");
        browser.fill("value", "3");
        limits.put("<b>", 2L);
        browser.awaitText("\"<b>\" 2");
        browser.choose("Save");
        browser.awaitText("Edit failed: .*changed.*Cancel");
        assertThat(limits.get("<b>")).isEqualTo(2L);
        open("Cancel", "Edit");
        submit("value", "9007199254740993", "Save");
        browser.awaitText("\"<b>\" 9007199254740993");
        assertThat(limits.get("<b>")).isEqualTo(9_007_199_254_740_993L);

        browser.choose("Add entry");
        browser.fill("key", "\"new\"");
        submit("value", "7", "Save");
        browser.awaitText("\"new\" 7");
        submit("find", "new", "Show");
        browser.awaitText("Key Value \"new\" 7 Edit ?Remove ?$");
        confirm("Remove");
        browser.awaitText("There is no such entry");
        assertThat(limits.keySet()).containsExactly("<b>");
    }

    @Test
    void list_hasPages_andASetTakesAnElement() throws Exception {
        billing.list("history").addAll(Collections.nCopies(51, "x"));
        Set<Object> tags = billing.set("tags");
        signIn("ops");
        open("Objects", "history", "Next page");
        browser.awaitText("Index Value 50 \"x\"");
        browser.choose("First page");
        browser.awaitText("Index Value 0 \"x\"");
        open("Objects", "tags", "Add entry");
        submit("key", "\"red\"", "Save");
        browser.awaitText("Value \"red\"");
        assertThat(tags).containsExactly("red");
    }

    @Test
    void queue_thatGrows_isShownPeekedAndPurged() throws Exception {
        SharedQueue<String> mail = billing.queue(
                "mail", String.class, QueueOptions.DEFAULT.maxsize(900).maxDeliveries(1, billing.queue("failed")));
        mail.putAll(List.of("dead", "taken", "oldest"));
        mail.receive().nack();
        assertThat(mail.receive().value()).isEqualTo("taken");
        mail.putDelayed("later", Duration.ofHours(5));
        signIn("ops");
        mail.putAll(Collections.nCopies(20, "more"));
        browser.awaitText("Queues that grow.* mail 21 \\+20 ");
        browser.choose("Queues");
        browser.awaitText("mail 21 of 900 1 1 1 1 0");
        browser.choose("mail");
        browser.awaitText(
                "Ready 21 Bound 900 Delivered 1 Delayed 1 Dead letters 1 Consumers 1 .*in ?[\\d.]+/s"
                        + ".*Oldest item \"oldest\".*moves to failed \\(1 ready.*Consumers.*billing.*Peek.*\"oldest\".*\"more\"");
        submit("delayed", "delayed", "Show");
        browser.awaitText("\"later\" due in 5 h");
        confirm("Purge");
        browser.awaitText("Ready 0 Bound 900 Delivered 1 Delayed 0");
        assertThat(mail.isEmpty()).isTrue();
        confirm("Redrive");
        browser.awaitText("Redrive: 1 moved");
        assertThat(mail.poll()).isEqualTo("dead");
    }

    @Test
    void limiter_showsItsRateAndKeys() throws Exception {
        var limiter = billing.rateLimiter("calls", Rate.perSecond(1));
        limiter.setRate(Rate.of(2, Duration.ofHours(10)).burst(5));
        limiter.forKey("17").acquire(2);
        limiter.forKey("18").acquire(1);
        signIn("ops");
        open("Objects", "calls");
        browser.awaitText("Rate 2 in 10 h Burst 5 Stored keys 2 .*\"17\" 3 full in 10 h \"18\" 4");
        submit("find", "18", "Show");
        browser.awaitText("(?i)Remarks \"18\" 4 full in 5 h");
    }

    @Test
    void electionAndLockByKey_showTheirHolders_andAreReleased() throws Exception {
        billing.election("scheduler").campaign("app-1:80");
        billing.locks("orders").get("17").acquire();
        CompletableFuture<LockHandle> waiting =
                reports.locks("orders").get("17").acquireAsync();
        signIn("ops");
        browser.choose("orders[17]");
        browser.awaitText("Holders.*billing.*Waiters.*reports");
        browser.choose("orders");
        browser.awaitText("Fencing token 17 billing");
        confirm("Force release");
        browser.awaitText("Fencing token 17 reports");
        assertThat(waiting.get().isHeld()).isTrue();

        browser.choose("Elections");
        browser.awaitText("scheduler billing \\(\\d+\\) \"app-1:80\"");
        browser.choose("scheduler");
        confirm("Depose");
        browser.awaitText("State no leader");
    }

    @Test
    void watchesUsersAndQuotas_areListed() throws Exception {
        QuotaChange quota = QuotaChange.newBuilder()
                .setSet(PrefixQuota.newBuilder().setPrefix("team/").setObjects(40))
                .build();
        cluster.admin().leader(Administrator.PATIENCE).call(Administrator.PATIENCE, admin -> admin.changeQuota(quota));
        billing.changesUnder("team/").watch();
        billing.event("team/ready");
        signIn("ops");
        browser.choose("Watches");
        browser.awaitText("Open on n\\d 1 .*names that begin with team/ app");
        browser.choose("Access");
        browser.awaitText("viewer viewer set.*viewer read names that begin with jobs/.*team/ 1 of 40");
    }

    @Test
    void deadlock_isDrawn_andEndsWithASession() throws Exception {
        billing.lock("accounts/7").acquire();
        reports.lock("accounts/9").acquire();
        CompletableFuture<LockHandle> survivor = billing.lock("accounts/9").acquireAsync();
        CompletableFuture<LockHandle> victim = reports.lock("accounts/7").acquireAsync();
        signIn("ops");
        browser.awaitText("Deadlock\\. .*Locks held longest.*accounts/7 billing");
        assertThat(browser.text()).doesNotContain("No problem");
        browser.choose("Deadlocks");
        browser.awaitText("Waits in cycles.*billing.*accounts/9.*reports.*accounts/7");
        assertThat(browser.evaluate("document.querySelectorAll('.graph circle').length"))
                .isEqualTo(2L);
        browser.show(1_280, 760, "dark");
        browser.screenshot("deadlocks");
        browser.show(700, 620, "light");
        browser.choose("Sessions");
        browser.awaitText("app reports app-2 2 min 1 1");
        browser.screenshot("sessions");
        assertThat(browser.evaluate("document.documentElement.scrollWidth <= innerWidth"))
                .isEqualTo(true);
        browser.show(1_280, 720, "light");
        browser.choose(Long.toString(reports.sessionId()));
        browser.awaitText("Holds Object Kind accounts/9 lock Waits for .*accounts/7 lock");

        confirm("End session");

        assertThat(survivor.get().isHeld()).isTrue();
        assertThatThrownBy(victim::get).hasCauseInstanceOf(SessionLostException.class);
        browser.choose("Deadlocks");
        browser.awaitText("No owners wait for each other");
        browser.choose("Overview");
        browser.awaitText("No problem found");
    }

    @Test
    void chartsPage_showsRatesLatencyAndDisk() throws Exception {
        SharedValue<Long> counter = billing.value("counter", Typecode.INT64, 0L);
        signIn("ops");
        browser.choose("Charts");
        Await.until(
                () -> counter.addAndGet(1L) > 0
                        && browser.text().matches(".*commands ?[1-9][\\d.,]*/s.*median ?[\\d.]+ m?s.*"),
                Duration.ofMinutes(5));
        browser.awaitText("used ?[\\d.]+ .iB.*free ?[\\d.]+ .iB");
        browser.screenshot("rates");
    }

    @Test
    void viewer_seesOnlyItsObjects_andCannotAct() throws Exception {
        billing.lock("jobs/viewed").acquire();
        billing.queue("jobs/seen").put("item");
        billing.lock("private").acquire();
        signIn("viewer");
        assertThat(browser.text()).contains("jobs/viewed").doesNotContain("private", "billing");
        browser.choose("jobs/viewed");
        browser.awaitText("Fencing token \\d+ Holders");
        open("jobs/", "jobs/seen");
        browser.awaitText("Peek.*\"item\"");
        assertThat(browser.text()).doesNotContain("Purge", "Remove");
        browser.choose("Objects");
        browser.awaitText("Show jobs/ ?$");
        browser.choose("Cluster");
        browser.awaitText("Members");
        assertThat(browser.text()).doesNotContain("Take snapshot", "Make leader");
        browser.choose("Sessions");
        browser.awaitText("lacks the right 'admin'");
    }

    @Test
    void follower_linksToTheLeaderForActions() throws Exception {
        billing.lock("elsewhere").acquire();
        signIn(cluster.leader() % 3 + 1, "ops", Administrator.password("ops"));
        browser.awaitText("Overview of");
        browser.choose("elsewhere");
        browser.choose("Force release on the leader n" + cluster.leader());
        browser.awaitText("Sign in");
        assertThat(browser.evaluate("location.origin"))
                .isEqualTo(cluster.console(cluster.leader()).toString());
    }

    @Test
    @Order(Integer.MAX_VALUE) // it stops the cluster
    void eachPage_withoutAMajority_saysThatItIsOld() throws Exception {
        billing.close();
        reports.close();
        signIn(1, "ops", Administrator.password("ops"));
        browser.awaitText("No problem found");
        cluster.stopNode(2);
        cluster.stopNode(3);
        browser.awaitText("No leader\\. .*Node down.*Leader none");
        for (String page : "Cluster Charts Objects Queues Elections Watches Sessions Deadlocks Access".split(" ", -1)) {
            browser.choose(page);
            browser.awaitText("There is no leader. This page may be out of date: .* old. " + page);
        }
        cluster.stopNode(1);
        browser.awaitText("The node does not respond. This page is out of date.*Users");
    }
}
