// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.access;

import io.holdfast.statemachine.Script;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class RetainRightsTest {
    private final Script script = new Script();
    private final Administrator root = new Administrator(script);

    @BeforeEach
    void enable() {
        root.add("o", "read,write,create,manage o/*");
        root.add("both", "read,write o/*");
        root.add("reader", "read o/*");
        root.add("writer", "write o/*");
        root.enable();
        script.play("o open o/D dict | o created").play("o create X lock | o created");
    }

    @Test
    void handle_needsBothRights() {
        script.play("""
                both retain X                         | both PERMISSION_DENIED
                both dict.put o/D 1 py!x&X            | both PERMISSION_DENIED
                o dict.put o/D 1 @X                   | o done
                reader retain X                       | reader PERMISSION_DENIED
                writer retain X                       | writer PERMISSION_DENIED
                reader keeping tx then dict.get o/D 1 | reader then(@X)
                reader drop X                         | reader false
                writer keeping dict.remove o/D 1      | writer done @X
                writer drop X                         | writer false
                """);
    }

    @Test
    void handle_outlivesTheContainer_butNotTheGrant_andCannotManage() {
        script.play("""
                o dict.put o/D 1 @X | o done
                both retain X       | both true
                o delete o/D        | o true
                close o             | -
                both lock.acquire X | both granted #1
                both lock.force X   | both PERMISSION_DENIED
                """);
        root.revoke("both", "write o/*");
        script.play("both lock.acquire X | both PERMISSION_DENIED").play("both drop X | both true");
    }

    @Test
    void attachment_needsTheRightsToItsObjects_andPassesThemOn() {
        root.add("x", "read,write,create x/*");
        script.play("""
                x open x/E event attach @X | x PERMISSION_DENIED
                x open x/V value O @X      | x PERMISSION_DENIED
                o open o/E event attach @X | o created
                both retain X              | both true
                """);
    }
}
