// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.statemachine.Script;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TransactionRightsTest {
    private final Script script = new Script();
    private final Administrator root = new Administrator(script);

    @BeforeEach
    void enable() {
        root.add("o", "read,write,create,manage o/*");
        root.enable();
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void randomRights_decideAsTheModelDoes(long seed) {
        assertThat(TransactionRightsWorld.run(seed, 60)).isBetween(1, 59);
    }

    @Test
    void release_needsNoRight_butTheOtherStepsDo() {
        root.add("x", "write o/L", "read,write,create x/*");
        script.play("""
                o open o/L lock                                     | o created
                x open x/D dict                                     | x created
                x lock.acquire o/L                                  | x granted #1
                """);
        root.revoke("x", "write o/L");
        script.play("""
                x tx then lock.release o/L ; then lock.acquire o/L  | x PERMISSION_DENIED
                x tx held o/L#1 ; then dict.put x/D 1 1 ; then lock.release o/L | x then(done; ok)
                x tx then dict.put x/D 1 2 ; then lock.release o/L  | x PERMISSION_DENIED@2
                x tx then dict.get x/D 1                            | x then(1)
                """);
    }

    @Test
    void reference_getsTheContainerOfItsOwnStep() {
        root.add("x", "read,write o/open");
        script.play("""
                o open o/open dict                                      | o created
                o open o/secret dict                                    | o created
                o create A dict                                         | o created
                o create B dict                                         | o created
                o tx then dict.put o/open 1 @A ; then dict.put o/secret 1 @B | o then(done; done)
                x dict.put A 1 1                                        | x done
                x dict.put B 1 1                                        | x PERMISSION_DENIED
                x tx then dict.put o/open 2 2 ; then dict.put o/open 3 @B | x PERMISSION_DENIED@2
                """);
    }
}
