// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.gateway.admission;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.TextFormat;
import io.holdfast.protocol.ClusterVersions;
import io.holdfast.protocol.Limits;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.Refusal;
import io.holdfast.protocol.v1.RefusalCode;
import io.holdfast.server.gateway.log.VersionGate;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class TransactionAdmissionTest {
    private static final int LIMIT = 100;
    private static final String AT_LIMIT = text(LIMIT);
    private static final String LARGE = text(LIMIT + 1);

    private Optional<LowDisk> lowDisk = Optional.empty();
    private int version = ClusterVersions.TRANSACTIONS;
    private final Admission admission =
            new Admission(LIMIT, () -> lowDisk, bound -> {}, new VersionGate(() -> version), name -> false);

    @Test
    void valueLimit_appliesToBothBranchesAndToOperands_butNotToKeys() {
        for (String part : List.of(
                "then { command { dict { put { value VALUE } } } }",
                "otherwise { command { queue { put { values VALUE } } } }",
                "conditions { comparison { operand VALUE } }")) {
            assertAdmitted(part.replace("VALUE", AT_LIMIT));
            assertThat(refusalOf(part.replace("VALUE", LARGE)).getBound())
                    .as(part)
                    .isEqualTo("limits.value-bytes");
        }
        assertAdmitted("then { query { dict { get { key " + LARGE + " } } } }");
        assertAdmitted("conditions { comparison { query { dict { contains_key { key " + LARGE + " } } } } }");
    }

    @Test
    void countsOfACommand_applyToTheSumOfAllSteps() {
        String half = "then { command { queue { put { " + "values { integer: 1 } ".repeat(Limits.BULK_VALUES / 2)
                + "} } } } ";
        assertAdmitted(half + half);

        String oneMore = "otherwise { command { queue { put { values { integer: 1 } } } } }";
        assertThat(refusalOf(half + half + oneMore).getBound()).isEqualTo("bulk-values");
    }

    @Test
    void lowDisk_leavesTheGrowthToTheStateMachine_untilItIsVeryLow() {
        String put = "then { command { queue { put { values " + AT_LIMIT + " } } } } ";
        String remove = "then { command { dict { remove { key " + AT_LIMIT + " } } } } ";
        lowDisk = Optional.of(new LowDisk("n2", false));
        assertAdmitted(put.repeat(50));
        assertThat(admission.lowDisk()).isEqualTo("n2");

        lowDisk = Optional.of(new LowDisk("n2", true));

        assertThat(refusalOf(put.repeat(50)).getBound()).isEqualTo("disk.low");
        assertAdmitted(put);
        assertAdmitted(remove.repeat(50));
    }

    @Test
    void earlierVersion_refusesEvenAnEmptyTransaction() {
        assertAdmitted("");
        version = ClusterVersions.TRANSACTIONS - 1;

        assertThat(refusalOf("").getCode()).isEqualTo(RefusalCode.UNSUPPORTED);
    }

    private void assertAdmitted(String parts) {
        Command command = transaction(parts);
        assertThat(admission.admit(command)).isSameAs(command);
    }

    private Refusal refusalOf(String parts) {
        return admission.admit(transaction(parts)).getRefused();
    }

    private static Command transaction(String parts) {
        try {
            return TextFormat.parse("sequence: 1 transaction { " + parts + " }", Command.class);
        } catch (TextFormat.ParseException e) {
            throw new AssertionError(parts, e);
        }
    }

    private static String text(int bytes) {
        return "{ text: '" + "x".repeat(bytes) + "' }";
    }
}
