// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.gateway.stream;

import static io.holdfast.server.fixture.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.TextFormat;
import io.holdfast.protocol.ClusterVersions;
import io.holdfast.server.access.Login;
import io.holdfast.server.fixture.Configs;
import io.holdfast.server.fixture.Requests;
import io.holdfast.server.gateway.log.Batcher;
import io.holdfast.server.gateway.log.GatewayRequest;
import io.holdfast.statemachine.core.Sessions;
import io.holdfast.statemachine.log.LogItem;
import io.holdfast.statemachine.log.OpenSession;
import io.holdfast.statemachine.rows.SessionRow;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests commands that wait for a batch while the credentials of their stream are revoked. */
class RevokedStreamTest {
    private static final Duration PATIENCE = Duration.ofSeconds(10);

    private final LeadingGateway leader = new LeadingGateway(Configs.of("revoked", Path.of("unused"), 1));
    private final Batcher batcher = leader.gateway.log().batcher();
    private long root;

    @AfterEach
    void close() {
        leader.close();
    }

    /** Applies a change of the access rules before the requests that wait. */
    private void change(String change) throws TextFormat.ParseException {
        Batcher.Batch batch = leader.gateway.service().newBatch(leader.gateway.leaderTerm());
        batch.add(GatewayRequest.Append.of(
                TextFormat.parse("request { user: " + root + " access { " + change + " } }", LogItem.class)));
        leader.apply(batch.toBatch(ClusterVersions.LATEST)).join();
    }

    @ParameterizedTest
    @CsvSource({"CN=used, false, 1", "CN=used, true, 1", "CN=other, false, 3", "CN=other, true, 3"})
    void waitingCommands_areDropped_onlyWithTheirCredentials_andStillAcknowledge(
            String revoked, boolean hasEnded, long lastSequence) throws TextFormat.ParseException {
        change("add_user { name: 'root' add_certificates: ['CN=used', 'CN=other'] }");
        root = leader.kernel.policy().user("root").getId();
        change("enable: true");
        SessionStream stream = leader.connect(new FakeClient());
        stream.identity.loggedIn(new Login(root, "root", "", policy -> policy.userOfCertificate("CN=used") != null));
        batcher.add(leader.context.handshake.opening(
                stream, OpenSession.newBuilder().setUser(root).build()));
        eventually("it is welcomed", PATIENCE, batcher::isIdle);
        leader.send(stream, Requests.openLock(1, "a"));
        eventually("it is answered", PATIENCE, batcher::isIdle);

        batcher.entryApplied(true, false); // holds the requests until the next entry
        leader.send(
                stream, Requests.openLock(2, "b").toBuilder().addAcknowledged(1).build(), Requests.openLock(3, "c"));
        if (hasEnded) {
            leader.callOf(stream).onCompleted();
        }
        change("change_user { name: 'root' remove_certificates: '" + revoked + "' }");
        eventually("nothing waits", PATIENCE, batcher::isIdle);

        SessionRow row = Sessions.find(leader.kernel.view(), stream.session());
        assertThat(row.getLastSequence())
                .as("a client sends the later commands again")
                .isEqualTo(lastSequence);
        assertThat(row.getOutcomes()).as("the first outcome is acknowledged").isEqualTo(lastSequence - 1);
    }
}
