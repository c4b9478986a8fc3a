// SPDX-License-Identifier: Apache-2.0
package io.holdfast.spring.boot.internal;

import io.holdfast.client.HoldfastClient;
import io.holdfast.spring.integration.HoldfastDistributedLockRegistry;
import io.holdfast.spring.integration.HoldfastLockRegistry;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingClass;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.integration.support.locks.DistributedLock;
import org.springframework.integration.support.locks.LockRegistry;

/** Lock registry for the version of Spring Integration that the application has. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnClass({LockRegistry.class, HoldfastLockRegistry.class})
final class LockRegistries {
    @Configuration(proxyBeanMethods = false)
    @ConditionalOnMissingClass("org.springframework.integration.support.locks.DistributedLock")
    static final class Version6 {
        @Bean
        @ConditionalOnMissingBean(LockRegistry.class)
        HoldfastLockRegistry holdfastLockRegistry(HoldfastClient client, HoldfastProperties properties) {
            return new HoldfastLockRegistry(client, properties.lockRegistry());
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(DistributedLock.class)
    static final class Version7 {
        @Bean
        @ConditionalOnMissingBean(LockRegistry.class)
        HoldfastDistributedLockRegistry holdfastLockRegistry(HoldfastClient client, HoldfastProperties properties) {
            return new HoldfastDistributedLockRegistry(client, properties.lockRegistry());
        }
    }
}
