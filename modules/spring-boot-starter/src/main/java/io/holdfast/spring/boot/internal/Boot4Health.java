// SPDX-License-Identifier: Apache-2.0
package io.holdfast.spring.boot.internal;

import io.holdfast.client.ConnectionState;
import io.holdfast.client.HoldfastClient;
import java.util.Optional;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.health.autoconfigure.contributor.ConditionalOnEnabledHealthIndicator;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Health indicator with the types of Spring Boot 4. It never blocks. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnClass(ConditionalOnEnabledHealthIndicator.class)
final class Boot4Health {
    @Bean
    @ConditionalOnEnabledHealthIndicator("holdfast")
    @ConditionalOnMissingBean(name = "holdfastHealthIndicator")
    HealthIndicator holdfastHealthIndicator(HoldfastClient client, Optional<OwnNode> node) {
        return () -> {
            ConnectionState state = client.state();
            Health.Builder health = state == ConnectionState.CONNECTED ? Health.up() : Health.down();
            node.flatMap(OwnNode::failure).ifPresent(failure -> health.down().withDetail("node", failure));
            return health.withDetail("state", state)
                    .withDetail("session", client.sessionId())
                    .build();
        };
    }
}
