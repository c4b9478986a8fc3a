// SPDX-License-Identifier: Apache-2.0
package io.holdfast.cli.common;

import io.holdfast.client.HoldfastClient;
import io.holdfast.client.HoldfastClientBuilder;
import io.holdfast.protocol.text.Address;
import io.holdfast.protocol.v1.AdminGrpc;
import io.holdfast.server.config.ClusterConfig;
import io.holdfast.server.config.Endpoint;
import io.holdfast.server.remote.AdminLogin;
import io.holdfast.server.remote.ClusterConnection;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Command that connects to a running cluster. */
public abstract class ClusterSubcommand extends Subcommand {
    /** Time for an election, and for a call that waits for nothing. */
    protected static final Duration PATIENCE = Duration.ofSeconds(10);

    @Mixin
    private ConfigOption option = new ConfigOption();

    @Option(
            names = {"-e", "--endpoints"},
            paramLabel = "ADDRESSES",
            description =
                    "Client addresses of some nodes, as host:port,host:port, instead of a configuration file. Default: $$HOLDFAST_ENDPOINTS.")
    private String endpoints = "";

    @Mixin
    private LoginOptions login = new LoginOptions();

    private String givenEndpoints() {
        if (option.isGiven() && !endpoints.isEmpty()) {
            throw usage("--config and --endpoints both select the cluster; use one of them");
        }
        return option.isGiven() || !endpoints.isEmpty()
                ? endpoints
                : System.getenv().getOrDefault("HOLDFAST_ENDPOINTS", "");
    }

    /** Returns the configuration; empty if the user has named addresses instead. */
    protected final Optional<ClusterConfig> config() {
        return givenEndpoints().isEmpty() ? Optional.of(option.read()) : Optional.empty();
    }

    /** Returns the client addresses that the user or the configuration names. */
    protected final List<Endpoint> endpoints() {
        return endpoints(config());
    }

    private List<Endpoint> endpoints(Optional<ClusterConfig> config) {
        return config.map(file -> file.members().stream()
                        .map(member -> member.advertised().client())
                        .toList())
                .orElseGet(() -> parseEndpoints(givenEndpoints()));
    }

    private List<Endpoint> parseEndpoints(String list) {
        List<String> addresses = Address.split(list);
        if (addresses.isEmpty()) {
            throw usage("'" + list + "' has no address; write host:port,host:port");
        }
        return addresses.stream().map(this::endpoint).toList();
    }

    /** Parses an address in an argument. */
    protected final Endpoint endpoint(String text) {
        try {
            return Endpoint.parse(text);
        } catch (IllegalArgumentException e) {
            throw usage(String.valueOf(e.getMessage()));
        }
    }

    /** Returns connections to the Admin services. The caller closes them. */
    protected final ClusterConnection connect() {
        return connect(UnaryOperator.identity());
    }

    /** Returns connections with a changed login. The caller closes them. */
    protected final ClusterConnection connect(UnaryOperator<AdminLogin> change) {
        Optional<ClusterConfig> config = config();
        AdminLogin admin = change.apply(login.admin(config, endpoints(config)));
        return config.map(file -> ClusterConnection.to(file, admin))
                .orElseGet(() -> ClusterConnection.to(endpoints(), admin));
    }

    /** Returns the builder of a client with the addresses, TLS and the credentials. */
    protected final HoldfastClientBuilder client() {
        Optional<ClusterConfig> config = config();
        return login.configure(HoldfastClient.builder(), config)
                .addresses(endpoints(config).stream().map(Endpoint::toString).toList());
    }

    /** Makes one call to the leader. */
    protected final <T> T callLeader(Duration patience, Function<AdminGrpc.AdminBlockingStub, T> call) {
        try (ClusterConnection cluster = connect()) {
            return cluster.leader(PATIENCE).call(patience, call);
        }
    }
}
