// SPDX-License-Identifier: Apache-2.0
import io.holdfast.client.HoldfastClient;
import io.holdfast.telemetry.MicrometerObserver;
import io.micrometer.core.instrument.Metrics;
import org.springframework.boot.ApplicationArguments;
import org.springframework.boot.CommandLineRunner;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.SpringBootVersion;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Bean;

/** Uses the client as a bean. */
@EnableAutoConfiguration
public class SpringBoot {
    public static void main(String[] args) {
        SpringApplication.run(SpringBoot.class, args).close();
    }

    @Bean
    HoldfastClient holdfast(ApplicationArguments arguments) {
        return HoldfastClient.builder()
                .addresses(arguments.getNonOptionArgs())
                .addObserver(new MicrometerObserver(Metrics.globalRegistry))
                .connect();
    }

    @Bean
    CommandLineRunner report(HoldfastClient client) {
        return args -> client.dict("consumers").put("spring-boot", SpringBootVersion.getVersion());
    }
}
