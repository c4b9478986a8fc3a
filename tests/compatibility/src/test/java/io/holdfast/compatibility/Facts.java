// SPDX-License-Identifier: Apache-2.0
package io.holdfast.compatibility;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Claims about the things that a build offers, written as lines {@code subject | claim}.
 *
 * <p>A later build must make each claim again. There are two exceptions. A bound ({@code at least}, {@code at most})
 * may become wider. A demand on users ({@code requires}) may be dropped, and a known subject must not get a new one.
 */
final class Facts {
    private static final String SEPARATOR = " | ";
    private static final String AT_LEAST = "at least ";
    private static final String AT_MOST = "at most ";
    private static final String REQUIRES = "requires ";

    private final Map<String, Set<String>> claims = new TreeMap<>();
    private final Map<String, Set<String>> implied = new TreeMap<>();

    static Facts parse(List<String> lines) {
        Facts facts = new Facts();
        for (String line : lines) {
            int at = line.indexOf(SEPARATOR);
            if (at <= 0) {
                throw new IllegalArgumentException("'" + line + "' is not a fact; write 'subject | claim'");
            }
            facts.add(line.substring(0, at), line.substring(at + SEPARATOR.length()));
        }
        return facts;
    }

    void add(String subject, String claim) {
        if (subject.contains("|") || (subject + claim).contains("\n")) {
            throw new IllegalArgumentException("'" + subject + "' with '" + claim + "' does not fit into a line");
        }
        claims.computeIfAbsent(subject, absent -> new TreeSet<>()).add(claim);
    }

    /** Adds a claim that satisfies a recording but is not recorded, for example because it depends on the JDK. */
    void imply(String subject, String claim) {
        implied.computeIfAbsent(subject, absent -> new TreeSet<>()).add(claim);
    }

    void atLeast(String subject, long bound) {
        add(subject, AT_LEAST + bound);
    }

    void atMost(String subject, long bound) {
        add(subject, AT_MOST + bound);
    }

    void requires(String subject, String demand) {
        add(subject, REQUIRES + demand);
    }

    List<String> lines() {
        List<String> lines = new ArrayList<>();
        claims.forEach((subject, all) -> all.forEach(claim -> lines.add(subject + SEPARATOR + claim)));
        return lines;
    }

    /** Returns a sentence for each change from these facts to {@code later} that can break a program. */
    List<String> breaksIn(Facts later) {
        List<String> breaks = new ArrayList<>();
        claims.forEach((subject, before) -> {
            Set<String> now = new TreeSet<>(later.claims.getOrDefault(subject, Set.of()));
            now.addAll(later.implied.getOrDefault(subject, Set.of()));
            if (now.isEmpty()) {
                breaks.add(subject + ": is gone");
                return;
            }
            List<String> added = later.claims.getOrDefault(subject, Set.of()).stream()
                    .filter(claim -> !before.contains(claim))
                    .toList();
            before.stream()
                    .filter(claim -> !claim.startsWith(REQUIRES))
                    .filter(claim -> now.stream().noneMatch(other -> satisfies(other, claim)))
                    .forEach(claim -> breaks.add(subject + ": lost '" + claim + "'" + instead(claim, added)));
            added.stream()
                    .filter(claim -> claim.startsWith(REQUIRES))
                    .forEach(claim -> breaks.add(subject + ": now " + claim));
        });
        return breaks;
    }

    private static boolean satisfies(String now, String before) {
        if (before.startsWith(AT_LEAST) && now.startsWith(AT_LEAST)) {
            return bound(now) >= bound(before);
        }
        if (before.startsWith(AT_MOST) && now.startsWith(AT_MOST)) {
            return bound(now) <= bound(before);
        }
        return now.equals(before);
    }

    private static long bound(String claim) {
        return Long.parseLong(claim.substring(claim.lastIndexOf(' ') + 1));
    }

    /** Names the new claims that begin with the same word as a lost one. */
    private static String instead(String lost, List<String> added) {
        String verb = lost.substring(0, lost.indexOf(' ') + 1);
        List<String> similar =
                added.stream().filter(claim -> claim.startsWith(verb)).toList();
        return similar.isEmpty() ? "" : "; now '" + String.join("', '", similar) + "'";
    }
}
