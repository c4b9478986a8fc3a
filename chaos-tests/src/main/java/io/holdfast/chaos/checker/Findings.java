// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.checker;

import io.holdfast.chaos.history.History;
import io.holdfast.chaos.history.Operation;
import io.holdfast.chaos.part.Part;
import io.holdfast.chaos.part.Parts;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** Results of one checker. Not safe for several threads while the checker runs. */
public final class Findings {

    /** Maximum number of counter-examples that are kept. Later ones are often consequences of the first. */
    private static final int KEPT = 3;

    /** Violation or doubt, with the operations that show it. */
    public record Example(String text, List<Operation> operations) {

        @Override
        public String toString() {
            return text + operations.stream().map(each -> "\n    " + each).collect(Collectors.joining());
        }
    }

    private final Part rule;
    private final List<Example> examples = new ArrayList<>();
    private Verdict verdict = Verdict.VALID;
    private long checks;
    private long millis;

    /** Creates empty findings for a rule. */
    public Findings(Part rule) {
        this.rule = rule;
    }

    /** Runs a checker. */
    public static Findings of(Checker checker, History history) {
        Findings findings = new Findings(checker);
        long began = System.nanoTime();
        checker.check(history, findings);
        findings.millis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - began);
        return findings;
    }

    /** Runs all checkers. */
    public static List<Findings> ofAll(History history) {
        return Parts.all(Checker.class).stream()
                .map(checker -> of(checker, history))
                .toList();
    }

    /** Counts one check, and records a violation unless the condition holds. */
    void require(boolean condition, String violation, Operation... operations) {
        require(condition, violation, Arrays.asList(operations));
    }

    void require(boolean condition, String violation, List<Operation> operations) {
        checks++;
        if (!condition) {
            add(Verdict.VIOLATION, violation, operations);
        }
    }

    /** Counts checks that passed. */
    public void passed(long count) {
        checks += count;
    }

    /** Records that the rule could not be decided. */
    public void unknown(String reason) {
        add(Verdict.UNKNOWN, reason, List.of());
    }

    private void add(Verdict found, String text, List<Operation> operations) {
        if (examples.size() < KEPT || found == Verdict.UNKNOWN || verdict != Verdict.VIOLATION) {
            examples.add(new Example(
                    text,
                    operations.stream()
                            .distinct()
                            .sorted(Comparator.comparingLong(Operation::start))
                            .toList()));
        }
        verdict = verdict.and(found);
    }

    public Part rule() {
        return rule;
    }

    public Verdict verdict() {
        return verdict;
    }

    /** Returns the number of facts that the checker has checked. */
    public long checks() {
        return checks;
    }

    /** Returns whether the history had anything to check for this rule. */
    public boolean isApplicable() {
        return checks > 0 || verdict != Verdict.VALID;
    }

    /** Returns the time that the checker took. */
    public long millis() {
        return millis;
    }

    public List<Example> examples() {
        return List.copyOf(examples);
    }
}
