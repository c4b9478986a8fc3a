// SPDX-License-Identifier: Apache-2.0
package io.holdfast.spring.boot.internal;

import io.holdfast.spring.boot.HoldfastClientCustomizer;
import io.holdfast.telemetry.MicrometerObserver;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.micrometer.core.instrument.composite.CompositeMeterRegistry;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Meters of the client. They do not depend on the registry, because other binders of it may depend on the client. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnClass(MeterBinder.class)
final class ClientMeters {
    private final CompositeMeterRegistry meters = new CompositeMeterRegistry();

    @Bean
    MeterBinder holdfastMeterBinder() {
        return meters::add;
    }

    @Bean
    HoldfastClientCustomizer holdfastMeterCustomizer() {
        return builder -> builder.addObserver(new MicrometerObserver(meters));
    }
}
