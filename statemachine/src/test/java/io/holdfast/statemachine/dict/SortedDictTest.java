// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.dict;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.holdfast.protocol.Limits;
import io.holdfast.protocol.v1.Answer;
import io.holdfast.protocol.v1.DictQuery;
import io.holdfast.protocol.v1.DictRange;
import io.holdfast.protocol.v1.Query;
import io.holdfast.protocol.v1.RefusalCode;
import io.holdfast.statemachine.Script;
import org.junit.jupiter.api.Test;

/** Tests of sorted dicts. */
class SortedDictTest {
    private final Script script = new Script().play("""
            a open S dict sorted                          | a created
            a dict.update S {'b':1,'aaa':2,'c':3,'ab':4}  | a ok
            """);

    private Answer ask(String name, DictRange.Builder range) {
        return script.ask(Query.newBuilder()
                .setDict(DictQuery.newBuilder()
                        .setObject(script.object(name).value())
                        .setRange(range)));
    }

    @Test
    void pops_followTheKeys_andPagesOfOlderClientsTheInsertion() {
        assertThat(DictText.of(script, "S")).isEqualTo("'b'=1 'aaa'=2 'c'=3 'ab'=4");
        script.play("""
                a dict.popFirst S         | a done 'aaa' 2
                a dict.popItem S          | a done 'c' 3
                a dict.put S 'a' 5 ttl 1s | a done
                a dict.put S 'z' 6        | a done
                tick 1s                   | -
                a dict.popFirst S         | a done 'ab' 4
                a dict.popItem S          | a done 'z' 6
                a dict.clear S            | a ok
                a dict.popFirst S         | a not
                a dict.put S 1 1          | a WRONG_TYPE
                """);
    }

    @Test
    void wrongUse_isRefused() {
        script.play("""
                a open S dict        | a OBJECT_MISMATCH
                a open D dict        | a created
                a open D dict sorted | a OBJECT_MISMATCH
                a dict.popFirst D    | a OBJECT_MISMATCH
                """);
        DictRange.Builder range = DictRange.newBuilder();
        assertThat(ask("S", range).getRefused().getCode()).isEqualTo(RefusalCode.INVALID_ARGUMENT);
        assertThat(ask("D", range.setLimit(1)).getRefused().getCode()).isEqualTo(RefusalCode.OBJECT_MISMATCH);
        range.setTo(ByteString.copyFrom(new byte[Limits.KEY_BYTES + 1]));
        assertThat(ask("S", range).getRefused().getBound()).isEqualTo("key-bytes");
    }
}
