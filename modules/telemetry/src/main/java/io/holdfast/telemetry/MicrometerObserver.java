// SPDX-License-Identifier: Apache-2.0
package io.holdfast.telemetry;

import io.holdfast.client.observe.CallObserver;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.util.Objects;

/**
 * Records the calls of a client in the timer {@code holdfast.client.calls}, with the tags {@code operation} and {@code
 * result}. The time includes waits. This class is thread-safe, and several clients may share an instance.
 *
 * <pre>{@code
 * HoldfastClient.builder().addresses(addresses).addObserver(new MicrometerObserver(registry)).connect();
 * }</pre>
 */
public final class MicrometerObserver implements CallObserver {
    private final MeterRegistry registry;

    /**
     * Creates the observer.
     *
     * @param registry not null
     */
    public MicrometerObserver(MeterRegistry registry) {
        this.registry = Objects.requireNonNull(registry, "registry");
    }

    @Override
    public CallObserver.Call begin(String operation) {
        Timer.Sample sample = Timer.start(registry);
        return result -> sample.stop(registry.timer("holdfast.client.calls", "operation", operation, "result", result));
    }
}
