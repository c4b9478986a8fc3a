// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.server.config.Endpoint;
import io.holdfast.server.fixture.Configs;
import io.holdfast.server.fixture.LocalCluster;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests the console of a cluster without authentication. */
@Timeout(120)
class OpenConsoleTest {
    @Test
    void console_answersOnlyLocalNames_andForbidsInlineScripts(@TempDir Path folder) throws IOException {
        try (LocalCluster cluster =
                new LocalCluster(Configs.of("open", folder, 1)).startAll().awaitReady()) {
            Endpoint http = cluster.configs().member("n1").http();

            assertThat(get(http, "/api/v1/cluster", http.toString()))
                    .startsWith("HTTP/1.1 200")
                    .contains("\"admin\":true");
            assertThat(get(http, "/", "localhost")).contains("script-src 'self';", "<title>Holdfast");
            assertThat(get(http, "/api/v1/cluster", "127.0.0.1.example.org")).startsWith("HTTP/1.1 403");
            assertThat(get(http, "/pages.js", "localhost"))
                    .startsWith("HTTP/1.1 200")
                    .contains("text/javascript");
            assertThat(get(http, "/missing.js", "localhost")).startsWith("HTTP/1.1 404");
            assertThat(get(http, "/../Console.class", "localhost")).startsWith("HTTP/1.1 404");
        }
    }

    private static String get(Endpoint port, String path, String host) throws IOException {
        try (Socket socket = new Socket(port.host(), port.port())) {
            socket.getOutputStream().write(("GET " + path + " HTTP/1.1\r\nHost: " + host + "\r\n\r\n").getBytes(UTF_8));
            return new String(socket.getInputStream().readAllBytes(), UTF_8);
        }
    }
}
