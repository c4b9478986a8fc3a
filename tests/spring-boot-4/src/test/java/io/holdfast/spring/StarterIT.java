// SPDX-License-Identifier: Apache-2.0
package io.holdfast.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.holdfast.client.HoldfastClient;
import io.holdfast.client.HoldfastClientBuilder;
import io.holdfast.client.errors.AuthenticationException;
import io.holdfast.client.lock.LockHandle;
import io.holdfast.spring.boot.HoldfastClientCustomizer;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.io.InputStream;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import net.javacrumbs.shedlock.core.LockProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.ssl.DefaultSslBundleRegistry;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslStoreBundle;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.integration.support.locks.LockRegistry;

@Timeout(120)
class StarterIT {
    private static final Path TLS = Cluster.NODES.folder().resolve("tls");

    private final ApplicationContextRunner runner = new ApplicationContextRunner()
            .withUserConfiguration(Application.class)
            .withPropertyValues(
                    "spring.application.name=billing",
                    "spring.autoconfigure.exclude="
                            + "org.springframework.boot.autoconfigure.integration.IntegrationAutoConfiguration",
                    "holdfast.addresses=" + Cluster.NODES.connectString(),
                    "holdfast.ssl.bundle=app")
            .withPropertyValues(bundle("app"))
            .withPropertyValues(bundle("root"));

    private static String[] bundle(String user) {
        String prefix = "spring.ssl.bundle.pem." + user;
        return new String[] {
            prefix + ".truststore.certificate=file:" + TLS.resolve("ca.pem"),
            prefix + ".keystore.certificate=file:" + TLS.resolve("client-" + user + ".pem"),
            prefix + ".keystore.private-key=file:" + TLS.resolve("client-" + user + ".key")
        };
    }

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    static class Application {}

    /** Beans that use the client while the application starts and stops. */
    @Configuration(proxyBeanMethods = false)
    static class Users {
        @Bean
        MeterBinder sessionGauge(HoldfastClient client) {
            return registry -> Gauge.builder("session", client::sessionId).register(registry);
        }

        @Bean
        DisposableBean farewell(HoldfastClient client) {
            return () -> client.event("billing/stopped").set();
        }

        @Bean
        HoldfastClientCustomizer host() {
            return builder -> builder.hostName("h7");
        }
    }

    @Test
    void application_hasAClientWithHealthMetersAndLocks_andClosesItLast() {
        String lock = Cluster.name();
        runner.withUserConfiguration(Users.class).run(context -> {
            HoldfastClient client = context.getBean(HoldfastClient.class);
            LockHandle held = client.lock(lock).acquire();

            assertThat(held.lock().inspect().toString()).contains("billing", "h7");
            assertThat(context.getBean(MeterRegistry.class)
                            .get("holdfast.client.calls")
                            .timers())
                    .isNotEmpty();
            assertThat(context).hasSingleBean(LockRegistry.class).hasSingleBean(LockProvider.class);
            Object indicator = context.getBean("holdfastHealthIndicator");
            assertThat(health(indicator)).startsWith("UP").contains("CONNECTED");

            context.close();
            assertThat(health(indicator)).startsWith("DOWN").contains("CLOSED");
        });

        assertThat(Cluster.CLIENT.event("billing/stopped").isSet()).isTrue();
        assertThat(Cluster.CLIENT.lock(lock).isLocked()).isFalse();
    }

    /** Uses reflection, because the two versions of Spring Boot have different types. */
    private static String health(Object indicator) throws ReflectiveOperationException {
        return indicator
                .getClass()
                .getInterfaces()[0]
                .getMethod("health")
                .invoke(indicator)
                .toString();
    }

    @Test
    void application_withoutTheOptionalModules_hasOnlyAClient() {
        runner.withClassLoader(new FilteredClassLoader("io.holdfast.shedlock", "io.holdfast.spring.integration"))
                .withPropertyValues("management.health.holdfast.enabled=false")
                .run(context -> assertThat(context)
                        .hasSingleBean(HoldfastClient.class)
                        .doesNotHaveBean(LockRegistry.class)
                        .doesNotHaveBean(LockProvider.class)
                        .doesNotHaveBean("holdfastHealthIndicator"));
        runner.withPropertyValues("holdfast.enabled=false")
                .run(context -> assertThat(context).hasNotFailed().doesNotHaveBean(HoldfastClient.class));
    }

    @Test
    @Tag("long")
    void updatedBundle_isUsedForNewConnections() {
        List<HoldfastClientBuilder> builders = new ArrayList<>();
        runner.withBean(HoldfastClientCustomizer.class, () -> builders::add).run(context -> {
            DefaultSslBundleRegistry bundles = context.getBean(DefaultSslBundleRegistry.class);
            var authoritiesOnly = SslStoreBundle.of(
                    null, null, bundles.getBundle("app").getStores().getTrustStore());

            bundles.updateBundle("app", SslBundle.of(authoritiesOnly));
            assertThatThrownBy(builders.get(0)::connect).isInstanceOf(AuthenticationException.class);

            bundles.updateBundle("app", bundles.getBundle("root"));
            builders.get(0).connect().close();
        });
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            holdfast.adresses=h:1                 | holdfast.adresses
            holdfast.password=x                   | Set both holdfast.user and holdfast.password
            holdfast.token=x,holdfast.password=x  | Set only one of
            holdfast.ssl.bundle=none              | cannot be found
            """)
    void wrongProperty_stopsTheApplication(String properties, String cause) {
        runner.withPropertyValues(properties.split(",", -1))
                .run(context -> assertThat(context).getFailure().hasStackTraceContaining(cause));
    }

    @Test
    void eachProperty_hasADescription_andIsOnThePage() throws Exception {
        List<String> names = new ArrayList<>();
        ClassLoader loader = getClass().getClassLoader();
        for (URL file : Collections.list(loader.getResources("META-INF/spring-configuration-metadata.json"))) {
            try (InputStream in = file.openStream()) {
                for (JsonNode property : new ObjectMapper().readTree(in).path("properties")) {
                    if (property.path("name").asText().startsWith("holdfast.")) {
                        assertThat(property.path("description").asText())
                                .as("%s", property)
                                .isNotEmpty();
                        names.add("`" + property.path("name").asText() + "`");
                    }
                }
            }
        }

        assertThat(names).contains("`holdfast.addresses`", "`holdfast.ssl.bundle`");
        assertThat(Files.readString(Path.of("../../docs/spring.md"))).contains(names);
    }
}
