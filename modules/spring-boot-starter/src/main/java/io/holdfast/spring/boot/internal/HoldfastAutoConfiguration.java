// SPDX-License-Identifier: Apache-2.0
package io.holdfast.spring.boot.internal;

import io.holdfast.client.HoldfastClient;
import io.holdfast.client.HoldfastClientBuilder;
import io.holdfast.client.TlsOptions;
import io.holdfast.spring.boot.HoldfastClientCustomizer;
import java.util.List;
import java.util.Optional;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.context.properties.ConfigurationPropertiesBindHandlerAdvisor;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Role;
import org.springframework.core.env.Environment;

/** Creates the client, and the beans for each library on the class path. A bean of the application takes precedence. */
@AutoConfiguration
@ConditionalOnProperty(name = "holdfast.enabled", matchIfMissing = true)
@EnableConfigurationProperties(HoldfastProperties.class)
@Import({
    EmbeddedNode.class,
    WithLockAutoConfiguration.class,
    Boot3Health.class,
    Boot4Health.class,
    ClientMeters.class,
    LockRegistries.class,
    ShedLockProvider.class
})
public final class HoldfastAutoConfiguration {
    @Bean
    static ClientShutdown holdfastClientShutdown() {
        return new ClientShutdown();
    }

    @Bean
    @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
    static ConfigurationPropertiesBindHandlerAdvisor holdfastNodeVariable() {
        return NodeVariable::new;
    }

    /** Stops the start before any client waits for a node that cannot run. */
    @Bean
    @ConditionalOnMissingClass(OwnNode.CLASS_NAME)
    static BeanFactoryPostProcessor holdfastMissingNode(Environment environment) {
        return beans -> {
            for (String key : List.of("holdfast.node.config", "holdfast.node.directory")) {
                if (!environment.getProperty(key, "").isEmpty()) {
                    throw new IllegalStateException(key + " needs the dependency io.holdfast:holdfast-embedded.");
                }
            }
        };
    }

    /** Connects. {@link ClientShutdown} closes the client. */
    @Bean
    @ConditionalOnMissingBean
    HoldfastClient holdfastClient(
            HoldfastProperties properties,
            Environment environment,
            Optional<OwnNode> node,
            ObjectProvider<SslBundles> bundles,
            ObjectProvider<HoldfastClientCustomizer> customizers) {
        HoldfastClientBuilder builder = HoldfastClient.builder();
        HoldfastProperties.given(environment.getProperty("spring.application.name"))
                .ifPresent(builder::clientName);
        properties.applyTo(builder);
        if (!Binder.get(environment).bind("holdfast.addresses", String[].class).isBound()) {
            node.map(OwnNode::addresses)
                    .or(() -> HoldfastProperties.given(environment.getProperty("HOLDFAST_ENDPOINTS")))
                    .ifPresent(builder::addresses);
        }
        Optional<String> bundle = HoldfastProperties.given(properties.ssl().bundle());
        if (Optional.ofNullable(properties.ssl().enabled()).orElse(bundle.isPresent())) {
            builder.tls(bundle.map(name -> BundleTls.following(bundles.getObject(), name))
                    .orElseGet(TlsOptions::systemTrust));
        }
        customizers.orderedStream().forEach(customizer -> customizer.customize(builder));
        // The other members may start only after this application has started.
        boolean awaitsMembers = node.isPresent() && !node.get().isReady();
        boolean isLazy =
                Binder.get(environment).bind("holdfast.lazy", Boolean.class).isBound()
                        ? properties.lazy()
                        : awaitsMembers;
        return isLazy ? builder.connectLazily() : builder.connect();
    }
}
