// SPDX-License-Identifier: Apache-2.0
package io.holdfast.testing;

import static io.holdfast.protocol.v1.Right.RIGHT_ADMIN;
import static io.holdfast.protocol.v1.Right.RIGHT_READ;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.client.HoldfastClient;
import io.holdfast.client.errors.SessionLostException;
import io.holdfast.client.lock.LockHandle;
import io.holdfast.client.value.SharedValue;
import io.holdfast.client.value.Typecode;
import io.holdfast.contract.Await;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.openqa.selenium.Keys;

/** Uses each page and action of the console in Chromium, with the keyboard alone. */
@Timeout(300)
@EnabledIf(value = "io.holdfast.testing.Browser#isInstalled", disabledReason = "needs chromium and chromium-driver")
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
        assertThat(browser.errors()).isEmpty();
    }

    private void signIn(int node, String user, String secret) throws InterruptedException {
        browser.load(cluster.console(node));
        browser.awaitText("Sign in");
        browser.type(user, Keys.TAB, secret, Keys.ENTER);
    }

    private void signIn(String user) throws InterruptedException {
        signIn(cluster.leader(), user, Administrator.password(user));
        browser.awaitText("Members");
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
        browser.awaitText("<img src=x> dict size 0");
        browser.fill("prefix", "jobs/");
        browser.awaitText("Longest wait jobs/.*jobs/left latch count 12 .*jobs/mail queue 3 items"
                + ".*jobs/report lock held billing \\(\\d+\\) [\\d.]+ s 1 ");
        assertThat(browser.text()).doesNotContain("undefined", "NaN");
        browser.awaitText("jobs/x value list of 2 elements.*jobs/y value a large value");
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
        billing.namespace("jobs/settings");
    }

    @Test
    void objectsPage_hasANextPage() throws Exception {
        IntStream.range(100, 160).forEach(i -> billing.event("many/" + i));
        signIn("ops");
        browser.choose("Objects");
        browser.awaitText("Next page");
        browser.fill("prefix", "many/");
        browser.awaitText("Longest wait many/100");
        browser.choose("Next page");
        browser.awaitText("Longest wait many/150");
    }

    @Test
    void deadlock_isDrawn_andEndsWithASession() throws Exception {
        billing.lock("accounts/7").acquire();
        reports.lock("accounts/9").acquire();
        CompletableFuture<LockHandle> survivor = billing.lock("accounts/9").acquireAsync();
        CompletableFuture<LockHandle> victim = reports.lock("accounts/7").acquireAsync();
        signIn("ops");
        browser.choose("Deadlocks");
        browser.awaitText("Waits in cycles.*billing.*accounts/9.*reports.*accounts/7");
        assertThat(browser.evaluate("document.querySelectorAll('.graph circle').length"))
                .isEqualTo(2L);
        browser.show(1_200, 760, "dark");
        browser.screenshot("deadlocks");
        browser.show(700, 620, "light");
        browser.choose("Sessions");
        browser.awaitText("app reports app-2 2 min 1 1");
        browser.screenshot("sessions");
        assertThat(browser.evaluate("document.documentElement.scrollWidth <= innerWidth"))
                .isEqualTo(true);
        browser.show(1_200, 620, "light");
        browser.choose(Long.toString(reports.sessionId()));
        browser.awaitText("Holds Object Kind accounts/9 lock Waits for .*accounts/7 lock");

        confirm("End session");

        assertThat(survivor.get().isHeld()).isTrue();
        assertThatThrownBy(victim::get).hasCauseInstanceOf(SessionLostException.class);
        browser.choose("Deadlocks");
        browser.awaitText("No owners wait for each other");
    }

    @Test
    void ratesPage_showsCommands() throws Exception {
        SharedValue<Long> counter = billing.value("counter", Typecode.INT64, 0L);
        signIn("ops");
        browser.choose("Rates");
        Await.until(
                () -> counter.addAndGet(1L) > 0
                        && browser.evaluate("document.querySelector('polyline')?.points.length > 1")
                                .equals(true),
                Duration.ofMinutes(5));
        browser.awaitText("Commands and grants a second [1-9]");
        browser.screenshot("rates");
    }

    @Test
    void viewer_seesOnlyItsObjects_andCannotAct() throws Exception {
        LockHandle held = billing.lock("jobs/viewed").acquire();
        billing.lock("private");
        signIn("viewer");
        assertThat(browser.text()).doesNotContain("Take snapshot", "Make leader");
        browser.choose("Sessions");
        browser.awaitText("lacks the right 'admin'");
        browser.choose("Objects");
        browser.awaitText("jobs/viewed");
        assertThat(browser.text()).doesNotContain("private", "billing");
        browser.choose("jobs/viewed");

        confirm("Force release");

        browser.awaitText("Force release failed: .* lacks the right 'manage'");
        held.release();
    }

    @Test
    void follower_linksToTheLeaderForActions() throws Exception {
        billing.lock("elsewhere").acquire();
        signIn(cluster.leader() % 3 + 1, "ops", Administrator.password("ops"));
        browser.awaitText("Members");
        browser.choose("Objects");
        browser.choose("elsewhere");
        browser.choose("Force release on the leader n" + cluster.leader());
        browser.awaitText("Sign in");
        assertThat(browser.evaluate("location.origin"))
                .isEqualTo(cluster.console(cluster.leader()).toString());
    }
}
