// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.dict;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.protocol.Hints;
import io.holdfast.protocol.v1.ListValue;
import io.holdfast.protocol.v1.Value;
import io.holdfast.statemachine.Script;
import io.holdfast.statemachine.store.Tables;
import io.holdfast.statemachine.values.ValueRules;
import io.holdfast.statemachine.world.SeededRandom;
import java.util.List;
import org.junit.jupiter.api.Test;

class HintsTest {
    private final Script script = new Script();

    @Test
    void key_keepsTheFormOfItsFirstWrite() {
        script.play("""
                a open D dict                 | a created
                a dict.put D (1,2)~Point 1    | a done
                a dict.put D [1,2] 2          | a done 1
                a dict.put D <1,2> 3          | a done
                a dict.put D py!=red~first 4  | a done
                a dict.put D py!=red~second 5 | a done 4
                a dict.popItem D              | a done py!=red~first 5
                a dict.popItem D              | a done <1,2> 3
                a dict.popItem D              | a done (1,2)~Point 2
                """);
    }

    @Test
    void misplacedFields_areRefused() {
        script.play("""
                a open D dict                          | a created
                a dict.put D 1 1~True                  | a INVALID_ARGUMENT
                a dict.put D [1~True] 1                | a INVALID_ARGUMENT
                a dict.put D py!red 1                  | a INVALID_ARGUMENT
                a dict.put D py!=red&D 1               | a INVALID_ARGUMENT
                a dict.put D 1 py!x&999                | a NO_SUCH_OBJECT
                a dict.put D 1 {(1):1,[1]:2}           | a INVALID_ARGUMENT
                a dict.put D 1 {(1):1,<1>:2,py!=red:3} | a done
                """);
        Value unknown = Value.newBuilder()
                .setList(ListValue.newBuilder().setFlavorValue(99))
                .build();
        assertThat(ValueRules.problem(unknown)).contains("flavor");
    }

    @Test
    void searchInAList_ignoresHints() {
        script.play("""
                a open L list                          | a created
                a list.extend L (1,@L^10) @L py!x&L^10 | a done
                a list.remove L [1,@L]                 | a done
                a list.remove L @L^10                  | a done
                a list.remove L py!x                   | a not
                a list.remove L py!x&L                 | a done
                """);
    }

    @Test
    void original_hasUsage() {
        script.play("a open D dict | a created").play("a dict.put D 1 1 | a done");
        script.play("a open E dict | a created").play("a dict.put E 1~True 1 | a done");
        script.play("a dict.put E 1 1 | a done 1");
        assertThat(usage("E")).isEqualTo(usage("D") + 4);
    }

    private long usage(String name) {
        return script.view()
                .require(Tables.NAME_USAGE, Tables.NAME_USAGE.key(name))
                .getBytes();
    }

    @Test
    void randomValues_areEqualIfTheirTextsWithoutHintsAre() {
        SeededRandom random = new SeededRandom(1);
        for (int i = 0; i < 5_000; i++) {
            String a = text(random, 3);
            String b = text(random, 3);
            assertThat(Hints.without(script.value(a))).isEqualTo(script.value(plain(a)));
            assertThat(ValueRules.equalTo(script.value(a)).test(script.value(b)))
                    .as("%s = %s", a, b)
                    .isEqualTo(plain(a).equals(plain(b)));
        }
    }

    private static String text(SeededRandom random, int depth) {
        return depth == 0 || random.oneIn(3)
                ? random.pick(List.of("1", "@1", "@1^4", "py!x&1", "py!x&1^4"))
                : random.pick(List.of("[#]", "(#)", "<#>", "(#,1)", "{(1):#}", "{[1]:#}"))
                        .replace("#", text(random, depth - 1));
    }

    private static String plain(String text) {
        return text.replace("^4", "").replaceAll("[(<]", "[").replaceAll("[)>]", "]");
    }
}
