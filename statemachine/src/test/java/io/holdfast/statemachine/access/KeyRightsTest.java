// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.protocol.ObjectId;
import io.holdfast.protocol.v1.RefusalCode;
import io.holdfast.statemachine.Script;
import io.holdfast.statemachine.lock.LockDsl;
import org.junit.jupiter.api.Test;

/** Tests that the keys of a lock table have the rights of the table. */
class KeyRightsTest {
    private static final String USE = "write a/*";

    private final Script script = new Script();
    private final Administrator root = new Administrator(script);

    @Test
    void revocation_endsWaits_andLeavesOnlyTheRelease() {
        root.add("a", "read,write,create,manage a/*");
        root.add("b", "read b/*", USE);
        root.enable();
        script.play("""
                a open a/T lock_table        | a created
                a lock_table.acquire a/T x   | a granted #1
                b lock_table.acquire a/T y   | b granted #2
                b lock_table.force a/T x     | b PERMISSION_DENIED
                b lock_table.acquire a/T x   | -
                """);
        root.revoke("b", USE);
        assertThat(script.reported()).isEqualTo("b PERMISSION_DENIED");
        script.play("""
                b lock_table.acquire a/T z   | b PERMISSION_DENIED
                b lock_table.extend a/T y 1s | b PERMISSION_DENIED
                b lock_table.release a/T x   | b PERMISSION_DENIED
                b lock_table.release a/T y   | b ok
                """);

        // The console names a key by the id of its lock.
        ObjectId lock = new ObjectId(
                script.inspect(script.object("a/T")).getLockTable().getKeys(0).getLock());
        assertThat(script.call(script.session("b"), LockDsl.force(lock))
                        .getRefused()
                        .getCode())
                .isEqualTo(RefusalCode.PERMISSION_DENIED);
        assertThat(script.call(script.session("a"), LockDsl.force(lock)).hasDone())
                .isTrue();
        assertThat(script.inspect(script.object("a/T")).getLockTable().getKeysTotal())
                .isZero();
    }
}
