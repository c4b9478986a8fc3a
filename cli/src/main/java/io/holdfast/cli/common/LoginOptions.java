// SPDX-License-Identifier: Apache-2.0
package io.holdfast.cli.common;

import io.holdfast.client.HoldfastClientBuilder;
import io.holdfast.client.TlsOptions;
import io.holdfast.protocol.text.TextInput;
import io.holdfast.server.access.Credentials;
import io.holdfast.server.config.ClusterConfig;
import io.holdfast.server.config.Endpoint;
import io.holdfast.server.config.TlsConfig;
import io.holdfast.server.remote.AdminLogin;
import io.holdfast.server.remote.ClusterConnection;
import io.holdfast.tls.TlsSettings;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Options for TLS and credentials. Passwords and tokens are no arguments, because other users could see those. */
public final class LoginOptions {
    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec = CommandSpec.create();

    @Option(
            names = "--ca",
            paramLabel = "FILE",
            defaultValue = "${env:HOLDFAST_CA}",
            description =
                    "Uses TLS, and trusts the CAs in this file, or those of the JVM for 'system'. Default: $$HOLDFAST_CA, or tls.client.ca.")
    private @Nullable Path ca;

    @Option(
            names = "--cert",
            paramLabel = "FILE",
            defaultValue = "${env:HOLDFAST_CERT}",
            description = "The client certificate. Default: $$HOLDFAST_CERT.")
    private @Nullable Path certificate;

    @Option(
            names = "--key",
            paramLabel = "FILE",
            defaultValue = "${env:HOLDFAST_KEY}",
            description =
                    "The key of the client certificate. Its password is $$HOLDFAST_KEY_PASSWORD. Default: $$HOLDFAST_KEY.")
    private @Nullable Path key;

    @Option(
            names = "--user",
            paramLabel = "NAME",
            defaultValue = "${env:HOLDFAST_USER}",
            description =
                    "The user. Its password is $$HOLDFAST_PASSWORD, or is read from the terminal. Default: $$HOLDFAST_USER.")
    private @Nullable String user;

    @Option(
            names = "--token-file",
            paramLabel = "FILE",
            description = "A file with a token, or - for standard input. Default: the token in $$HOLDFAST_TOKEN.")
    private @Nullable Path tokenFile;

    @Option(names = "--insecure", description = "Sends the password or token to other machines even without TLS.")
    private boolean insecure;

    private @Nullable String password;

    /** Content of the token file, which may be a pipe; null before it is read. */
    private @Nullable String fileContent;

    /** Returns the login for the Admin services at these addresses. */
    public AdminLogin admin(Optional<ClusterConfig> config, List<Endpoint> addresses) {
        AdminLogin login = new AdminLogin(
                authorities(config)
                        .map(file -> isSystem(file) ? TlsSettings.SYSTEM : TlsSettings.SYSTEM.trusting(file))
                        .map(tls -> certificate == null || key == null
                                ? tls
                                : tls.withCertificate(certificate, key, keyPassword())),
                user != null
                        ? Credentials.basic(user, password())
                        : token().map(Credentials::bearer).orElse(""));
        if (login.tls().isEmpty() && !login.authorization().isEmpty() && !isInsecure(config)) {
            addresses.forEach(this::requireLoopback);
        }
        return login;
    }

    /** Returns connections to all nodes of a configuration. The caller closes them. */
    public ClusterConnection connect(ClusterConfig config) {
        List<Endpoint> addresses = config.members().stream()
                .map(member -> member.advertised().client())
                .toList();
        return ClusterConnection.to(config, admin(Optional.of(config), addresses));
    }

    /** Sets TLS and the credentials of a client. */
    public HoldfastClientBuilder configure(HoldfastClientBuilder client, Optional<ClusterConfig> config) {
        authorities(config)
                .map(file -> isSystem(file) ? TlsOptions.systemTrust() : TlsOptions.trusting(file))
                .map(tls ->
                        certificate == null || key == null ? tls : tls.withCertificate(certificate, key, keyPassword()))
                .ifPresent(client::tls);
        if (user != null) {
            client.password(user, password());
        } else if (tokenFile != null && !StandardStreams.areNamedBy(tokenFile)) {
            client.tokenFile(tokenFile);
        } else {
            token().ifPresent(client::token);
        }
        return client.insecure(isInsecure(config));
    }

    private Optional<Path> authorities(Optional<ClusterConfig> config) {
        Optional<Path> trusted = Optional.ofNullable(ca)
                .or(() -> config.flatMap(file -> file.security()
                        .tls("client")
                        .flatMap(TlsConfig::ca)
                        .map(pattern ->
                                TlsConfig.of(pattern, file.members().get(0).name()))));
        if ((certificate == null) != (key == null) || (certificate != null && trusted.isEmpty())) {
            throw usage("a client certificate needs --cert, --key and a CA (--ca, or tls.client.ca)");
        }
        if (user != null && tokenFile != null) {
            throw usage("--user and --token-file both select the user; use one of them");
        }
        return trusted;
    }

    private static char[] keyPassword() {
        return TextInput.bare(System.getenv().getOrDefault("HOLDFAST_KEY_PASSWORD", ""))
                .toCharArray();
    }

    private static boolean isSystem(Path ca) {
        return ca.toString().equals("system");
    }

    private boolean isInsecure(Optional<ClusterConfig> config) {
        return insecure || config.map(ClusterConfig::insecure).orElse(false);
    }

    private void requireLoopback(Endpoint address) {
        try {
            if (address.isLoopback()) {
                return;
            }
        } catch (UnknownHostException e) {
            // The name may resolve to another machine later.
        }
        throw usage("the credentials would reach " + address + " without encryption; use --ca, or --insecure");
    }

    private String password() {
        if (password == null) {
            password = Optional.ofNullable(System.getenv("HOLDFAST_PASSWORD"))
                    .or(() -> Optional.ofNullable(System.console())
                            .map(terminal -> terminal.readPassword("Password of %s: ", user))
                            .map(String::new))
                    .orElseThrow(() -> usage("--user needs a password; set HOLDFAST_PASSWORD, or use a terminal"));
        }
        return password;
    }

    private Optional<String> token() {
        return Optional.ofNullable(tokenFile == null ? System.getenv("HOLDFAST_TOKEN") : read(tokenFile))
                .map(text -> TextInput.bare(text).strip());
    }

    private String read(Path file) {
        if (fileContent == null) {
            fileContent = StandardStreams.read(file, TextInput.SECRET_BYTES);
        }
        return fileContent;
    }

    private ParameterException usage(String problem) {
        return new ParameterException(spec.commandLine(), problem);
    }
}
