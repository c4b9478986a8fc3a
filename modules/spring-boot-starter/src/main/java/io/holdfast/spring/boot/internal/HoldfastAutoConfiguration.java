// SPDX-License-Identifier: Apache-2.0
package io.holdfast.spring.boot.internal;

import io.holdfast.client.HoldfastClient;
import io.holdfast.client.HoldfastClientBuilder;
import io.holdfast.client.TlsOptions;
import io.holdfast.spring.boot.HoldfastClientCustomizer;
import java.util.Optional;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.Environment;

/** Creates the client, and the beans for each library on the class path. A bean of the application takes precedence. */
@AutoConfiguration
@ConditionalOnProperty(name = "holdfast.enabled", matchIfMissing = true)
@EnableConfigurationProperties(HoldfastProperties.class)
@Import({Boot3Health.class, Boot4Health.class, ClientMeters.class, LockRegistries.class, ShedLockProvider.class})
public final class HoldfastAutoConfiguration {
    @Bean
    static ClientShutdown holdfastClientShutdown() {
        return new ClientShutdown();
    }

    /** Connects. {@link ClientShutdown} closes the client. */
    @Bean
    @ConditionalOnMissingBean
    HoldfastClient holdfastClient(
            HoldfastProperties properties,
            Environment environment,
            ObjectProvider<SslBundles> bundles,
            ObjectProvider<HoldfastClientCustomizer> customizers) {
        HoldfastClientBuilder builder = HoldfastClient.builder();
        HoldfastProperties.given(environment.getProperty("spring.application.name"))
                .ifPresent(builder::clientName);
        properties.applyTo(builder);
        if (!Binder.get(environment).bind("holdfast.addresses", String[].class).isBound()) {
            HoldfastProperties.given(environment.getProperty("HOLDFAST_ENDPOINTS"))
                    .ifPresent(builder::addresses);
        }
        Optional<String> bundle = HoldfastProperties.given(properties.ssl().bundle());
        if (Optional.ofNullable(properties.ssl().enabled()).orElse(bundle.isPresent())) {
            builder.tls(bundle.map(name -> BundleTls.following(bundles.getObject(), name))
                    .orElseGet(TlsOptions::systemTrust));
        }
        customizers.orderedStream().forEach(customizer -> customizer.customize(builder));
        return properties.lazy() ? builder.connectLazily() : builder.connect();
    }
}
