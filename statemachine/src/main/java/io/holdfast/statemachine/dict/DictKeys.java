// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.dict;

import com.google.protobuf.ByteString;
import io.holdfast.protocol.Fingerprints;
import io.holdfast.protocol.v1.Value;
import io.holdfast.statemachine.rows.DictEntryRow;
import io.holdfast.statemachine.store.Key;
import io.holdfast.statemachine.store.Tables;
import io.holdfast.statemachine.store.View;
import io.holdfast.statemachine.values.ValueRules;

/**
 * Finds the rows of keys. An entry is always stored under the content of its key, so that a client without fingerprints
 * finds it. If the key has a fingerprint, an alias leads from the fingerprint to that key. Aliases are rows of the same
 * table, and so are swept with the entries.
 */
final class DictKeys {
    /** First byte of an alias. No serialized value begins with it. */
    private static final ByteString ALIAS = ByteString.copyFrom(new byte[] {0});

    private DictKeys() {}

    /** Returns the form in which the dict has the key; the key itself if the dict has no equal one. */
    static Value stored(View view, long contents, Value key) {
        if (!Fingerprints.isIn(key) || view.get(Tables.DICT_ENTRIES, entry(contents, key)) != null) {
            return key;
        }
        DictEntryRow alias = view.get(Tables.DICT_ENTRIES, alias(contents, key.getFingerprint()));
        return alias == null ? key : alias.getValue();
    }

    /** Returns the row key of the entry of a {@linkplain #stored stored} key. */
    static Key entry(long contents, Value key) {
        return Tables.DICT_ENTRIES.key(contents, ValueRules.keyBytes(key));
    }

    /** Returns the row key of the alias of a fingerprint. */
    static Key alias(long contents, ByteString fingerprint) {
        return Tables.DICT_ENTRIES.key(contents, ALIAS.concat(fingerprint).toByteArray());
    }
}
