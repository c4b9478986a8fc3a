// SPDX-License-Identifier: Apache-2.0
package io.holdfast.spring.boot.internal;

import io.holdfast.client.HoldfastClient;
import io.holdfast.embedded.HoldfastNode;
import io.holdfast.embedded.HoldfastNodeBuilder;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.autoconfigure.AbstractDependsOnBeanFactoryPostProcessor;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.type.AnnotatedTypeMetadata;

/** Starts the node of {@code holdfast.node.*}. {@link ClientShutdown} closes it. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnClass(HoldfastNode.class)
final class EmbeddedNode {
    /** Starts the node, also if no bean uses it, because the other members need its vote. */
    @Bean
    @Lazy(false)
    @Conditional(IsConfigured.class)
    @ConditionalOnMissingBean
    HoldfastNode holdfastNode(HoldfastProperties properties) {
        HoldfastProperties.Node node = properties.node();
        HoldfastNodeBuilder builder = HoldfastNode.builder();
        Optional<Path> config = HoldfastProperties.given(node.config()).map(Path::of);
        Optional<Path> directory = HoldfastProperties.given(node.directory()).map(Path::of);
        if (config.isPresent() == directory.isPresent()
                || (config.isPresent() && !node.peers().isEmpty())) {
            throw new IllegalArgumentException(
                    "Set either holdfast.node.config, or holdfast.node.directory with optional holdfast.node.peers.");
        }
        if (config.isPresent()) {
            builder.config(config.get(), required(node.name(), "name"));
        } else if (!node.peers().isEmpty()) {
            builder.member(required(node.name(), "name"), directory.orElseThrow());
            node.peers()
                    .forEach((name, peer) -> builder.peer(
                            name,
                            required(peer.client(), "peers." + name + ".client"),
                            required(peer.raft(), "peers." + name + ".raft"),
                            required(peer.http(), "peers." + name + ".http")));
        } else if (HoldfastProperties.given(node.name()).isPresent()) {
            // Otherwise each instance would be a cluster of its own, and grant the same locks.
            throw new IllegalArgumentException("The member " + node.name() + " has no holdfast.node.peers."
                    + " Set them, or remove holdfast.node.name for a single node.");
        } else {
            builder.single(directory.orElseThrow());
        }
        node.settings().forEach(builder::set);
        Optional.ofNullable(node.memory()).ifPresent(budget -> builder.memory(budget.toBytes()));
        return builder.start();
    }

    private static String required(@Nullable String value, String key) {
        return HoldfastProperties.given(value)
                .orElseThrow(() -> new IllegalArgumentException("A member needs holdfast.node." + key + "."));
    }

    @Bean
    @ConditionalOnSingleCandidate(HoldfastNode.class)
    OwnNode holdfastOwnNode(HoldfastNode node) {
        return new OwnNode() {
            @Override
            public String addresses() {
                return node.connectString();
            }

            @Override
            public boolean isReady() {
                return node.isReady();
            }

            @Override
            public Optional<String> failure() {
                return node.failure().map(Throwable::toString);
            }
        };
    }

    /** Starts the node before a client bean of the application, which would otherwise wait for it in vain. */
    @Bean
    @ConditionalOnBean(HoldfastNode.class)
    static AbstractDependsOnBeanFactoryPostProcessor holdfastNodeBeforeClients() {
        return new AbstractDependsOnBeanFactoryPostProcessor(HoldfastClient.class, HoldfastNode.class) {};
    }

    static final class IsConfigured implements Condition {
        @Override
        public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
            // Members and plain clients can share all other properties.
            Binder binder = Binder.get(context.getEnvironment());
            return Stream.of("config", "directory", "name")
                    .anyMatch(key -> !binder.bind("holdfast.node." + key, String.class)
                            .orElse("")
                            .isEmpty());
        }
    }
}
