// SPDX-License-Identifier: Apache-2.0
package io.holdfast.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.holdfast.client.ConnectionState;
import io.holdfast.client.HoldfastClient;
import io.holdfast.embedded.HoldfastNode;
import io.holdfast.server.config.FreePorts;
import io.holdfast.spring.boot.CurrentLock;
import io.holdfast.spring.boot.LockNotAcquiredException;
import io.holdfast.spring.boot.WithLock;
import io.holdfast.spring.boot.internal.HoldfastAutoConfiguration;
import java.io.File;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.LazyInitializationBeanFactoryPostProcessor;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.util.ClassUtils;

/** Starts applications with a node of their own. */
@Timeout(180)
@Tag("long")
class EmbeddedNodeIT {
    @TempDir
    Path folder;

    /** Application that loads without the optional libraries. */
    public static class Application {
        @WithLock(table = "runs")
        long token(CurrentLock current) {
            return current.token();
        }

        @WithLock(table = "runs", timeout = "100ms")
        void brief() {}

        static ConfigurableApplicationContext start(String... properties) {
            return start(new AnnotationConfigApplicationContext(), properties);
        }

        static ConfigurableApplicationContext start(AnnotationConfigApplicationContext context, String... properties) {
            TestPropertyValues.of(properties).applyTo(context);
            context.getEnvironment()
                    .getPropertySources()
                    .replace(
                            "systemEnvironment",
                            new SystemEnvironmentPropertySource(
                                    "systemEnvironment", Map.of("HOLDFAST_NODE", "n1", "HOLDFAST_NODE_PORT", "1")));
            context.addBeanFactoryPostProcessor(new LazyInitializationBeanFactoryPostProcessor());
            context.register(Application.class, HoldfastAutoConfiguration.class);
            context.refresh();
            return context;
        }

        static long call(ConfigurableApplicationContext context) {
            return context.getBean(Application.class).token(context.getBean(CurrentLock.class));
        }

        public static long runOnce(String property) {
            try (var context = start(property)) {
                return call(context);
            }
        }
    }

    @Test
    void singleNode_keepsItsData_andClosesAfterTheClient() throws InterruptedException {
        long token;
        String address;
        // With this grace period, only a client that closes before the node frees its lock.
        try (var context = Application.start(
                "holdfast.node.directory=" + folder,
                "holdfast.ttl=60s",
                "holdfast.node.settings.sessions.ttl=60s",
                "holdfast.node.settings.sessions.grace=50s",
                "holdfast.node.memory=600MB")) {
            address = context.getBean(HoldfastNode.class).connectString();
            token = context.getBean(HoldfastClient.class).lock("kept").acquire().token();
        }

        var withOwnClient = new AnnotationConfigApplicationContext();
        withOwnClient.registerBean(
                HoldfastClient.class, () -> HoldfastClient.connect(address), bean -> bean.setLazyInit(false));
        try (var context = Application.start(
                withOwnClient,
                "holdfast.node.config=" + folder.resolve("holdfast.yaml"),
                "holdfast.node.name=${HOLDFAST_NODE}")) {
            assertThat(context.getBean(HoldfastClient.class).lock("kept").isLocked())
                    .isFalse();
            assertThat(Application.call(context)).isGreaterThan(token);
        }
    }

    @Test
    void timeoutWithoutACluster_namesThatCause() {
        try (var context = Application.start(
                "holdfast.node.directory=" + folder, "holdfast.ttl=60s", "holdfast.node.settings.sessions.ttl=60s")) {
            HoldfastClient client = context.getBean(HoldfastClient.class);
            Application.call(context);
            context.getBean(HoldfastNode.class).close();
            await().atMost(Duration.ofMinutes(1)).until(() -> client.state() == ConnectionState.SUSPENDED);

            assertThatThrownBy(context.getBean(Application.class)::brief)
                    .isInstanceOf(LockNotAcquiredException.class)
                    .hasMessageContaining("The cluster does not answer");
        }
    }

    @Test
    void member_startsAndStops_withoutTheOthers() {
        List<String> properties =
                new ArrayList<>(List.of("holdfast.node.name=app-0", "holdfast.node.directory=" + folder));
        for (int i = 0; i < 3; i++) {
            for (String port : List.of("client", "raft", "http")) {
                properties.add("holdfast.node.peers.app-" + i + "." + port + "=" + FreePorts.next());
            }
        }

        try (var context = Application.start(properties.toArray(String[]::new))) {
            assertThat(context.getBean(HoldfastNode.class).name()).isEqualTo("app-0");
            assertThat(context.getBean(HoldfastClient.class).state()).isEqualTo(ConnectionState.LOST);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            name=n1                                  | Set either holdfast.node.config
            config=@/x,directory=@                   | Set either holdfast.node.config
            config=@/x                               | needs holdfast.node.name
            config=@/absent.yaml,name=n1             | absent.yaml
            directory=@,name=n2                      | has no holdfast.node.peers
            directory=@,name=a,peers.a.raft=[::1]:1  | holdfast.node.peers.a.client
            directory=@,settings.sessions.tll=1s     | tll
            directory=@,memory=1MB                   | memory is 1048576 bytes
            folder=@                                 | holdfast.node.folder
            """)
    void wrongProperty_stopsTheStart(String properties, String cause) {
        String[] all = Arrays.stream(properties.split(",", -1))
                .map(each -> "holdfast.node." + each.replace("@", folder.toString()))
                .toArray(String[]::new);

        assertThatThrownBy(() -> Application.start(all).close()).hasStackTraceContaining(cause);
    }

    @Test
    void starter_needsNeitherTheNodeNorTransactions() throws Exception {
        List<URL> jars = new ArrayList<>();
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
            if (!entry.matches(
                    ".*((holdfast-|modules.)embedded|rocksdb|reactor-core|spring-(tx|jdbc|integration)).*")) {
                jars.add(Path.of(entry).toUri().toURL());
            }
        }
        ClassLoader before = Thread.currentThread().getContextClassLoader();
        try (HoldfastNode node = HoldfastNode.single(folder);
                var loader = new URLClassLoader(jars.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
            Thread.currentThread().setContextClassLoader(loader);
            assertThat(ClassUtils.isPresent(Transactional.class.getName(), loader))
                    .isFalse();
            Method run = loader.loadClass(Application.class.getName()).getMethod("runOnce", String.class);

            assertThat((Long) run.invoke(null, "holdfast.addresses=" + node.connectString()))
                    .isPositive();
            assertThatThrownBy(() -> run.invoke(null, "holdfast.node.directory=" + folder))
                    .hasStackTraceContaining("needs the dependency io.holdfast:holdfast-embedded");
        } finally {
            Thread.currentThread().setContextClassLoader(before);
        }
    }
}
