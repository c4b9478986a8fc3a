// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.chaos.checker.Findings;
import io.holdfast.chaos.history.History;
import io.holdfast.chaos.history.Operation;
import io.holdfast.chaos.history.RecordType;
import io.holdfast.chaos.history.RunKeys;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.w3c.dom.Document;

/** Tests the figures and the files of a report. */
class ReportTest {

    private final History history = new History(List.of(
            operation("value/x", 0, 1),
            operation(RunKeys.FAULT, 2, 4),
            operation("value/x", 1, 3),
            operation(RunKeys.RECOVERY, 4, 6),
            operation("value/x", 3, 8),
            operation("value/x", 8, 20),
            operation(RunKeys.ERROR, 20, 20)));

    @Test
    void gap_lastsUntilTheFirstAcknowledgementAfterTheRecovery() {
        assertThat(FaultGap.all(history))
                .containsExactly(new FaultGap(history.of(RunKeys.FAULT).get(0), 5_000, 4_000));
    }

    @Test
    void reports_containTheViolationAsText(@TempDir Path folder) throws Exception {
        RunResult result = new RunResult(folder, "replay", history, Findings.ofAll(history), List.of());

        HtmlReport.write(result);
        JUnitReport.write(result);

        assertThat(result.report())
                .content(StandardCharsets.UTF_8)
                .contains("chaos run: violation", "&lt;script&gt;")
                .doesNotContain("<script", "http:", "https:", "NaN");
        Document xml = DocumentBuilderFactory.newInstance()
                .newDocumentBuilder()
                .parse(folder.resolve("junit.xml").toFile());
        assertThat(xml.getElementsByTagName("failure").item(0).getTextContent()).contains("<script>");
    }

    private static Operation operation(String key, long start, long end) {
        return new Operation(
                "a",
                1,
                key,
                "write",
                List.of(0L),
                RecordType.OK,
                List.of(),
                TimeUnit.SECONDS.toNanos(start),
                TimeUnit.SECONDS.toNanos(end),
                "<script>");
    }
}
