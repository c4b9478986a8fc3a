// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.network;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import org.junit.jupiter.api.Test;

/** Tests the lookup with one connection of this process, and one of another process. */
class ProcessSocketsTest {

    @Test
    void connection_belongsOnlyToTheProcessThatOpenedIt() throws IOException {
        try (ServerSocket server = new ServerSocket(0, 2, InetAddress.getByAddress(new byte[] {127, 0, 0, 1}));
                Socket own = new Socket(server.getInetAddress(), server.getLocalPort());
                Socket fromHere = server.accept()) {
            Process other =
                    new ProcessBuilder("bash", "-c", "exec 3<>/dev/tcp/127.0.0.1/" + own.getPort() + "; read").start();
            try (Socket fromOther = server.accept()) {
                ProcessSockets ofOther = new ProcessSockets(other.pid());
                ProcessSockets ofThis =
                        new ProcessSockets(ProcessHandle.current().pid());

                assertThat(ofOther.hasOpened(fromOther)).isTrue();
                assertThat(ofOther.hasOpened(fromHere)).isFalse();
                assertThat(ofThis.hasOpened(fromHere)).isTrue();
                assertThat(ofThis.hasOpened(fromOther)).isFalse();
            } finally {
                other.destroyForcibly();
            }
        }
    }

    @Test
    void connection_isFound_ifItWasOpenedAfterAnEarlierLookUp() throws IOException {
        ProcessSockets sockets = new ProcessSockets(ProcessHandle.current().pid());
        try (ServerSocket server = new ServerSocket(0, 4, InetAddress.getByAddress(new byte[] {127, 0, 0, 1}))) {
            for (int round = 0; round < 2; round++) {
                try (Socket own = new Socket(server.getInetAddress(), server.getLocalPort());
                        Socket accepted = server.accept()) {
                    assertThat(sockets.hasOpened(accepted)).as("%s", own).isTrue();
                }
            }
        }
    }
}
