// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.health;

import io.holdfast.protocol.ClusterVersions;
import io.holdfast.protocol.v1.PrefixQuota;
import io.holdfast.protocol.v1.PrefixUsage;
import io.holdfast.statemachine.StateCursor;
import io.holdfast.statemachine.access.Policy;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.List;

/** Metrics of the usage and the quotas of prefixes. One thread at a time uses it. */
final class UsageMetrics {
    private final LabelledGauges<PrefixUsage> used;
    private final LabelledGauges<PrefixUsage> byteQuotas;
    private final LabelledGauges<PrefixUsage> objectQuotas;
    private volatile List<PrefixUsage> all = List.of();
    private List<PrefixUsage> shown = List.of();

    UsageMetrics(MeterRegistry registry) {
        this.used = gauges(registry)
                .add("usage.bytes", "Bytes that count under the prefix", PrefixUsage::getBytes)
                .add("usage.objects", "Objects that count under the prefix", PrefixUsage::getObjects);
        this.byteQuotas = gauges(registry)
                .add(
                        "quota.bytes",
                        "Quota of the prefix in bytes",
                        each -> each.getQuota().getBytes());
        this.objectQuotas = gauges(registry)
                .add(
                        "quota.objects",
                        "Quota of the prefix in objects",
                        each -> each.getQuota().getObjects());
        // It has no name, so that an alert works for a scraper without rights.
        Gauge.builder("holdfast.quota.highest.ratio", this::highestRatio)
                .description("Used part of the fullest quota")
                .register(registry);
    }

    private static LabelledGauges<PrefixUsage> gauges(MeterRegistry registry) {
        return new LabelledGauges<>(registry, "prefix", PrefixUsage::getPrefix);
    }

    void read(StateCursor state) {
        all = state.version() < ClusterVersions.QUOTAS
                ? List.of()
                : state.usage().getPrefixesList();
    }

    /** Leaves only the series of the prefixes that the grants of a user cover, until the next call. */
    void show(Policy policy, long user) {
        List<PrefixUsage> visible = all.stream()
                .filter(each -> policy.covers(user, each.getPrefix()))
                .toList();
        if (!visible.equals(shown)) {
            used.set(visible);
            byteQuotas.set(
                    visible.stream().filter(each -> each.getQuota().hasBytes()).toList());
            objectQuotas.set(visible.stream()
                    .filter(each -> each.getQuota().hasObjects())
                    .toList());
            shown = visible;
        }
    }

    private double highestRatio() {
        double highest = 0;
        for (PrefixUsage each : all) {
            PrefixQuota quota = each.getQuota();
            highest = Math.max(highest, ratio(each.getBytes(), quota.getBytes()));
            highest = Math.max(highest, ratio(each.getObjects(), quota.getObjects()));
        }
        return highest;
    }

    /** Returns 0 without a limit, and for a limit of 0, with which an operator has closed a prefix on purpose. */
    private static double ratio(long used, long limit) {
        return limit == 0 ? 0 : (double) used / limit;
    }
}
