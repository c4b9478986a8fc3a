// SPDX-License-Identifier: Apache-2.0
package io.holdfast.contract.dict;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.client.HoldfastClient;
import io.holdfast.client.dict.Registration;
import io.holdfast.client.dict.SharedDict;
import io.holdfast.client.errors.StaleTokenException;
import io.holdfast.client.lifecycle.Lifecycle;
import io.holdfast.client.lock.LockHandle;
import io.holdfast.contract.Await;
import io.holdfast.contract.SharedCluster;
import io.holdfast.testing.SessionEnds;
import java.time.Duration;
import java.util.Map;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests entries that end with their session. */
class RegistrationTest {
    @RegisterExtension
    static final SharedCluster shared = new SharedCluster();

    private final String name = shared.name();
    private final SharedDict<String, String> seen = shared.other().dict(name);
    private final HoldfastClient own = shared.cluster().connect();
    private final SharedDict<String, String> dict = own.dict(name);

    @AfterEach
    void close() {
        own.close();
    }

    private void loseSession() throws Exception {
        long lost = own.sessionId();
        SessionEnds.end(shared.cluster(), lost);
        Await.until(() -> own.sessionId() != lost && own.sessionId() != 0);
    }

    @Test
    void registration_isWrittenInEachSession_untilItOrItsClientIsClosed() throws Exception {
        Registration first = dict.register("a", "1");
        Registration second = dict.registerAsync("b", "2").get();
        dict.boundToSession().put("once", "3");
        loseSession();
        Await.until(() -> first.isRegistered() && second.isRegistered());
        assertThat(seen.copy()).isEqualTo(Map.of("a", "1", "b", "2"));

        first.closeAsync().get();
        assertThat(first.isRegistered()).isFalse();
        assertThat(seen.copy()).containsOnlyKeys("b");
        own.close();
        second.close();
        Await.until(seen::isEmpty);
    }

    @Test
    void oldRegistration_neitherRemovesNorReplacesANewerOne() throws Exception {
        Registration replaced = dict.register("k", "first");
        Registration old = dict.register("k", "old");
        assertThat(replaced.isRegistered()).isFalse();
        replaced.close();
        assertThat(seen.get("k")).isEqualTo("old");

        Registration newer = seen.register("k", "new");
        Registration marker = dict.register("marker", "");
        loseSession();
        Await.until(marker::isRegistered);
        assertThat(dict.get("k")).isEqualTo("new");
        newer.close();
        Await.until(old::isRegistered);
        assertThat(seen.get("k")).isEqualTo("old");

        seen.register("k", "newest");
        old.close();
        assertThat(seen.get("k")).isEqualTo("newest");
    }

    @Test
    void entry_returnsWhenItsKeyIsFree_unlessItHasExpired() {
        Registration removed = dict.register("removed", "v");
        Registration replaced = dict.register("replaced", "v");
        Registration expired = dict.expiringAfter(Duration.ofMillis(1)).register("expired", "v");
        seen.remove("removed");
        Registration rival = seen.register("replaced", "v");
        var patiently = Awaitility.await().atMost(Duration.ofMinutes(1));
        patiently.until(() -> replaced.lifecycle().state() == Lifecycle.State.RESUMING && !replaced.isRegistered());
        patiently.until(() -> !expired.isRegistered() && seen.containsKey("removed"));

        rival.close();

        patiently.until(() -> replaced.isRegistered() && removed.isRegistered());
        assertThat(seen.copy()).containsOnlyKeys("removed", "replaced");
    }

    @Test
    void guard_appliesToTheWrite_butNotToTheRemoval() throws Exception {
        LockHandle held = own.newLock().acquire();
        SharedDict<String, String> guarded = dict.guardedBy(held.guard());
        Registration registration = guarded.register("k", "v");
        held.release();
        registration.close();
        assertThatThrownBy(() -> guarded.register("k", "v")).isInstanceOf(StaleTokenException.class);
        assertThat(seen).isEmpty();
    }
}
