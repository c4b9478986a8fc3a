// SPDX-License-Identifier: Apache-2.0
package io.holdfast.spring.boot.internal;

import io.holdfast.spring.boot.CurrentLock;
import java.lang.reflect.Method;
import org.springframework.aop.Advisor;
import org.springframework.aop.config.AopConfigUtils;
import org.springframework.aop.support.DefaultPointcutAdvisor;
import org.springframework.aop.support.StaticMethodMatcherPointcut;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.ImportBeanDefinitionRegistrar;
import org.springframework.context.annotation.Role;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotationMetadata;
import org.springframework.transaction.TransactionExecutionListener;

/** Applies {@code WithLock}. It ignores {@code holdfast.enabled}, so that no method runs without its lock. */
@AutoConfiguration
@Import(WithLockAutoConfiguration.Proxies.class)
public final class WithLockAutoConfiguration {
    /** Position within the advisors of Spring Security, and around those of transactions and caches. */
    private static final int ORDER = 10_000;

    @Bean
    @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
    static LockedMethods holdfastLockedMethods(ConfigurableListableBeanFactory beans, Environment environment) {
        return new LockedMethods(beans, environment);
    }

    @Bean
    @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
    static Advisor holdfastLockAdvisor(LockedMethods methods, BeanFactory beans) {
        StaticMethodMatcherPointcut pointcut = new StaticMethodMatcherPointcut() {
            @Override
            public boolean matches(Method method, Class<?> type) {
                return methods.find(method, type) != null;
            }
        };
        pointcut.setClassFilter(type -> !methods.of(type).isEmpty());
        DefaultPointcutAdvisor advisor = new DefaultPointcutAdvisor(
                pointcut, new LockInterceptor(methods, beans.containsBean("holdfastLockTransactions")));
        advisor.setOrder(ORDER);
        return advisor;
    }

    @Bean
    CurrentLock holdfastCurrentLock() {
        return () -> MethodHold.running().stream()
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("This thread runs no method under @WithLock."
                        + " A call through 'this' takes no lock; call the method from another bean."))
                .handle();
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(TransactionExecutionListener.class)
    static final class Transactions {
        private Transactions() {}

        @Bean
        @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
        static LockTransactions holdfastLockTransactions() {
            return new LockTransactions();
        }
    }

    /** Registers Spring's creator of proxies, which Boot leaves out for some values of {@code spring.aop.*}. */
    static final class Proxies implements ImportBeanDefinitionRegistrar {
        @Override
        public void registerBeanDefinitions(AnnotationMetadata metadata, BeanDefinitionRegistry registry) {
            AopConfigUtils.registerAutoProxyCreatorIfNecessary(registry);
        }
    }
}
