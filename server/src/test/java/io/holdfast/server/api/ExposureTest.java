// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.netty.shaded.io.netty.handler.codec.http.DefaultHttpHeaders;
import io.holdfast.server.config.ConfigReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ExposureTest {
    @TempDir
    private Path folder;

    private Exposure of(String listen, String keys) throws IOException {
        Path file = Files.writeString(folder.resolve("holdfast.yaml"), """
                cluster: c
                insecure: true
                nodes:
                  n1: {client: 127.0.0.1:1, raft: 127.0.0.1:2, http: {listen: %s:3, advertise: localhost:3}, data: d}
                http-api: {%s}
                """.formatted(listen, keys));
        return new Exposure(ConfigReader.read(file, "n1"));
    }

    @Test
    void api_isOnByDefault_onlyOnLoopback() throws IOException {
        assertThat(of("127.0.0.1", "").isEnabled()).isTrue();
        assertThat(of("127.0.0.1", "enabled: false").isEnabled()).isFalse();
        assertThat(of("0.0.0.0", "enabled: true").isEnabled()).isTrue();
        assertThatThrownBy(() -> check(of("0.0.0.0", ""), "localhost", true)).hasMessageContaining("http-api.enabled");
    }

    @Test
    void otherNames_needAnEntryOrAuthentication() throws IOException {
        Exposure exposure = of("127.0.0.1", "hosts: 'a, LB.example'");
        List.of("a", "lb.Example:80", "[::1]", "[::1]:3").forEach(host -> check(exposure, host, false));
        check(exposure, "b", true);
        assertThatThrownBy(() -> check(exposure, "b", false)).hasMessageContaining("http-api.hosts");
    }

    private static void check(Exposure exposure, String host, boolean hasUsers) {
        exposure.check(new DefaultHttpHeaders().add("Host", host), hasUsers);
    }
}
