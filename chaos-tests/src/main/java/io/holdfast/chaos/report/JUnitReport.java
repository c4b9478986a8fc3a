// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.report;

import io.holdfast.chaos.checker.Findings;
import io.holdfast.chaos.checker.Verdict;
import java.io.IOException;
import java.nio.file.Files;

/** Writes the verdicts as JUnit XML, with one test case for each rule. */
public final class JUnitReport {

    private JUnitReport() {}

    /** Writes {@code junit.xml} into the folder of the run. */
    public static void write(RunResult result) throws IOException {
        long unknown = result.findings().stream()
                .filter(each -> each.verdict() == Verdict.UNKNOWN)
                .count();
        Markup xml = new Markup()
                .add(
                        "<?xml version='1.0' encoding='UTF-8'?>%n<testsuite name='chaos' tests='%d' "
                                + "failures='%d' errors='%d'>%n",
                        result.findings().size(), result.violated().size(), unknown);
        for (Findings findings : result.findings()) {
            xml.add(
                    "<testcase classname='chaos' name='%s' time='%.3f'>",
                    findings.rule().name(), findings.millis() / 1e3);
            if (findings.verdict() != Verdict.VALID) {
                String element = findings.verdict() == Verdict.VIOLATION ? "failure" : "error";
                Findings.Example first = findings.examples().get(0);
                xml.add("<%s message='%s'>%s</%s>", element, first.text(), first, element);
            }
            xml.add("</testcase>%n");
        }
        xml.add("<system-out>%s</system-out>%n</testsuite>%n", result);
        Files.writeString(result.folder().resolve("junit.xml"), xml.toString());
    }
}
