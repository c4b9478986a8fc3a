// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.api;

import com.google.common.net.InetAddresses;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpHeaders;
import io.holdfast.server.config.NodeConfig;
import io.holdfast.server.config.SecurityConfig;
import io.holdfast.server.json.Fields;
import java.net.UnknownHostException;
import java.util.HashSet;
import java.util.Locale;
import java.util.Set;

/** Decides whether the API is on, and keeps the pages of other sites from calling it through a user's browser. */
final class Exposure {
    private final boolean isEnabled;
    private final Set<String> hosts = new HashSet<>(Set.of("localhost"));

    Exposure(NodeConfig config) throws UnknownHostException {
        SecurityConfig.HttpApi settings = config.security().httpApi();
        this.isEnabled = settings.enabled().orElse(config.self().http().isLoopback());
        settings.hosts().forEach(host -> hosts.add(nameOf(host)));
        config.members()
                .forEach(member -> hosts.add(nameOf(member.advertised().http().host())));
    }

    boolean isEnabled() {
        return isEnabled;
    }

    void check(HttpHeaders headers, boolean needsCredentials) {
        if (!isEnabled) {
            throw forbidden("The HTTP API is off on this node. Set http-api.enabled in the configuration.");
        }
        String host = headers.get("Host", "");
        String origin = headers.get("Origin");
        String site = headers.get("Sec-Fetch-Site", "none");
        // A proxy may have replaced Host, so the statement of the browser comes first.
        if (!site.equals("same-origin")
                && (!site.equals("none") || (origin != null && !origin.endsWith("://" + host)))) {
            throw forbidden("A page of another origin cannot call this API.");
        }
        // A foreign site can resolve its own name to this node (DNS rebinding), but then sends that name.
        String name = nameOf(host);
        if (!needsCredentials
                && !hosts.contains(name)
                && !hosts.contains("*")
                && !InetAddresses.isUriInetAddress(name)) {
            throw forbidden("Without authentication, the API does not serve the host " + Fields.excerpt(name)
                    + ". Add it to http-api.hosts, or run 'holdfast auth enable'.");
        }
    }

    private static String nameOf(String host) {
        int port = host.lastIndexOf(':');
        return (port > host.lastIndexOf(']') ? host.substring(0, port) : host).toLowerCase(Locale.ROOT);
    }

    private static ApiError forbidden(String detail) {
        return new ApiError(403, "FORBIDDEN", detail);
    }
}
