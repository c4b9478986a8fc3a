// SPDX-License-Identifier: Apache-2.0
package io.holdfast.spring.boot.internal;

import io.holdfast.client.HoldfastClient;
import io.holdfast.shedlock.HoldfastLockProvider;
import net.javacrumbs.shedlock.core.LockProvider;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Lock provider for ShedLock. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnClass({LockProvider.class, HoldfastLockProvider.class})
final class ShedLockProvider {
    @Bean
    @ConditionalOnMissingBean(LockProvider.class)
    HoldfastLockProvider holdfastLockProvider(HoldfastClient client, HoldfastProperties properties) {
        return new HoldfastLockProvider(client, properties.shedlock());
    }
}
