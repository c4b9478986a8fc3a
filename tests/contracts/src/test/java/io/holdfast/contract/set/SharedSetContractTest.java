// SPDX-License-Identifier: Apache-2.0
package io.holdfast.contract.set;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.testing.SetTestSuiteBuilder;
import com.google.common.collect.testing.TestStringSetGenerator;
import com.google.common.collect.testing.features.CollectionFeature;
import com.google.common.collect.testing.features.CollectionSize;
import io.holdfast.client.set.SharedSet;
import io.holdfast.contract.GuavaSuite;
import io.holdfast.contract.SharedCluster;
import java.util.Arrays;
import java.util.Set;
import junit.framework.TestSuite;
import org.junit.jupiter.api.DynamicNode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Runs the whole suite of guava-testlib for {@link Set}: general purpose, with null, in the order of insertion. */
@Tag("slow")
@Tag("long")
class SharedSetContractTest {
    @RegisterExtension
    static final SharedCluster shared = new SharedCluster();

    @TestFactory
    @Execution(ExecutionMode.CONCURRENT)
    DynamicNode set() {
        TestSuite suite = SetTestSuiteBuilder.using(new Generator())
                .named("SharedSet")
                .withFeatures(
                        CollectionFeature.GENERAL_PURPOSE,
                        CollectionFeature.KNOWN_ORDER,
                        CollectionFeature.ALLOWS_NULL_VALUES,
                        CollectionSize.ANY)
                .createTestSuite();
        assertThat(GuavaSuite.count(suite)).isGreaterThan(200);
        return GuavaSuite.of(suite);
    }

    private static final class Generator extends TestStringSetGenerator {
        @Override
        protected Set<String> create(String[] elements) {
            SharedSet<String> set = shared.client().set(shared.name(), String.class);
            set.addAll(Arrays.asList(elements));
            return set;
        }
    }
}
