// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.dict;

import static io.holdfast.statemachine.world.Violation.unless;

import com.google.protobuf.ByteString;
import io.holdfast.protocol.v1.DictEntries;
import io.holdfast.protocol.v1.DictRange;
import io.holdfast.protocol.v1.MapEntry;
import io.holdfast.statemachine.rows.DictRow;
import io.holdfast.statemachine.store.Key;
import io.holdfast.statemachine.store.View;
import io.holdfast.statemachine.world.Invariant;
import io.holdfast.statemachine.world.SeededRandom;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;

/** Order of the keys of a sorted dict, and the expected answers for its ranges. It compares code points, not bytes. */
final class RangeModel {
    static final List<String> TEXTS = List.of(
            "",
            "a",
            "a\0",
            "a/1",
            "a/2",
            "ab",
            "b",
            "\uffff",
            "\ud83d\ude00",
            "x".repeat(128),
            "x".repeat(130) + "1",
            "x".repeat(130) + "2");

    static final Comparator<MapEntry> BY_KEY =
            (one, other) -> compare(one.getKey().getText(), other.getKey().getText());

    private RangeModel() {}

    private static int compare(String one, String other) {
        return Arrays.compare(one.codePoints().toArray(), other.codePoints().toArray());
    }

    static DictRange.Builder question(SeededRandom random, Collection<MapEntry> entries) {
        List<String> bounds = entries.isEmpty() || random.oneIn(2)
                ? TEXTS
                : entries.stream().map(each -> each.getKey().getText()).toList();
        DictRange.Builder range =
                DictRange.newBuilder().setLimit(random.between(1, 6)).setDescending(random.oneIn(2));
        if (random.oneIn(2)) {
            range.setFrom(ByteString.copyFromUtf8(random.pick(bounds)));
        }
        return random.oneIn(2) ? range.setTo(ByteString.copyFromUtf8(random.pick(bounds))) : range;
    }

    /** Checks that the range in the row of the dict contains all entries. */
    static void check(View view, DictRow dict) {
        int within = view
                .scan(DictTables.DICT_ENTRIES, DictTables.DICT_ENTRIES.key(dict.getContents()), Integer.MAX_VALUE)
                .stream()
                .filter(row -> row.key().compareTo(Key.of(dict.getKeysFrom())) >= 0
                        && row.key().compareTo(Key.of(dict.getKeysTo())) < 0)
                .toList()
                .size();
        unless(within == dict.getSize(), Invariant.SEMANTICS, "only %s entries are in the range of %s", within, dict);
    }

    static boolean isRight(Collection<MapEntry> entries, DictRange range, DictEntries answer) {
        List<MapEntry> all = entries.stream()
                .filter(each -> compare(each.getKey().getText(), range.getFrom().toStringUtf8()) >= 0)
                .filter(each -> !range.hasTo()
                        || compare(each.getKey().getText(), range.getTo().toStringUtf8()) < 0)
                .sorted(range.getDescending() ? BY_KEY.reversed() : BY_KEY)
                .toList();
        return answer.getEntriesList()
                        .equals(all.stream().limit(range.getLimit()).toList())
                && answer.getNext() == (all.size() > range.getLimit() ? 1 : 0);
    }
}
