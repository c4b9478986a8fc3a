// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.dict;

import com.google.protobuf.ByteString;
import io.holdfast.protocol.Fingerprints;
import io.holdfast.protocol.v1.Refusal;
import io.holdfast.protocol.v1.RefusalCode;
import io.holdfast.protocol.v1.Value;
import io.holdfast.statemachine.rows.DictEntryRow;
import io.holdfast.statemachine.rows.DictRow;
import io.holdfast.statemachine.store.Key;
import io.holdfast.statemachine.store.View;
import io.holdfast.statemachine.values.ValueRules;
import org.jspecify.annotations.Nullable;

/**
 * Finds the rows of keys. An entry is always stored under the content of its key, so that a client without fingerprints
 * finds it. If the key has a fingerprint, an alias leads from the fingerprint to that key. Aliases are rows of the same
 * table, and so are swept with the entries.
 *
 * <p>The content of a key begins with its length. So a sorted dict stores entries under the bare text ({@link
 * SortedKeys}), which has no fingerprint.
 */
public final class DictKeys {
    /** First byte of an alias. No serialized value begins with it. */
    private static final ByteString ALIAS = ByteString.copyFrom(new byte[] {0});

    private DictKeys() {}

    /** Returns the refusal of a valid key whose type the dict cannot have; null if it can. */
    static @Nullable Refusal wrongType(DictRow dict, Value key) {
        return !dict.getSorted() || key.hasText()
                ? null
                : Refusal.newBuilder()
                        .setCode(RefusalCode.WRONG_TYPE)
                        .setDetail(
                                "The dict is sorted, so its keys must be text. Convert the key, or use a dict that is not sorted.")
                        .build();
    }

    /** Returns the form in which the dict has the key; the key itself if the dict has no equal one. */
    static Value stored(View view, DictRow dict, Value key) {
        if (!Fingerprints.isIn(key) || view.get(DictTables.DICT_ENTRIES, entry(dict, key)) != null) {
            return key;
        }
        DictEntryRow alias = view.get(DictTables.DICT_ENTRIES, alias(dict.getContents(), key.getFingerprint()));
        return alias == null ? key : alias.getValue();
    }

    /** Returns the row key of the entry of a {@linkplain #stored stored} key. */
    static Key entry(DictRow dict, Value key) {
        return dict.getSorted()
                ? SortedKeys.rowKey(dict, key.getTextBytes())
                : DictTables.DICT_ENTRIES.key(dict.getContents(), ValueRules.keyBytes(key));
    }

    /** Returns the row key of the alias of a fingerprint. */
    static Key alias(long contents, ByteString fingerprint) {
        return DictTables.DICT_ENTRIES.key(contents, ALIAS.concat(fingerprint).toByteArray());
    }
}
