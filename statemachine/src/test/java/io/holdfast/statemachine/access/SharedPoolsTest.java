// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.protocol.v1.Query;
import io.holdfast.protocol.v1.Value;
import io.holdfast.statemachine.Script;
import io.holdfast.statemachine.core.ReadContext;
import io.holdfast.statemachine.store.Table;
import io.holdfast.statemachine.store.Tables;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The user a fills a pool of the state machine, and b keeps its share. */
class SharedPoolsTest {
    private static final int TIMERS = 600;

    private final Script script = new Script();
    private final Administrator root = new Administrator(script);

    @BeforeEach
    void addUsers() {
        root.add("a", "read,write,create,manage a/*");
        root.add("b", "read,write,create b/*", "write a/shared");
        root.enable();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "a open a/# dict; a dict.put a/# 1 1 ttl 1s",
                "a open a/# queue; a queue.put a/# 1 delay 1s",
                "a open a/# lock; a lock.acquire a/# lease=1s",
                "a open a/# event; a ttl a/# 1s",
                "a open a/e event; a event.wait a/e 1s",
                "a open a/r rate_limiter 1 1s 1; a rate_limiter.reserve a/r k# 1 0"
            })
    @Tag("slow")
    void manyDueTimers_delayThoseOfAnotherUser_byOneTurn(String commands) {
        for (int i = 0; i < TIMERS; i++) {
            List.of(commands.replace("#", "" + i).split(";")).forEach(script::answer);
        }
        script.play("""
                b open b/e event                 | b created
                b event.wait b/e 2s              | -
                a open a/shared lock             | a created
                """);
        // A command of a begins the lease of b.
        List.of("a lock.acquire a/shared", "b lock.acquire a/shared lease=2s", "a lock.release a/shared")
                .forEach(script::answer);
        script.play("b lock.acquire a/shared | -");
        script.work(2_000);

        String outcomes = script.answer("tick 3s") + script.answer("restart");

        assertThat(outcomes).contains("b timed-out", "b granted");
        assertThat(rows(Tables.TIMERS)).isGreaterThan(TIMERS / 3).isEqualTo(rows(Tables.USER_TIMERS));
        script.finish();
        assertThat(rows(Tables.TIMERS) + rows(Tables.USER_TIMERS)).isZero();
    }

    @Test
    @Tag("slow")
    void pagesOfALargeDict_leaveTheRowsOfAnotherUserInTheCache() {
        List.of("a open a/d dict", "b open b/d dict", "b dict.put b/d 1 'cached'")
                .forEach(script::answer);
        for (int i = 0; i < 24; i++) {
            script.play("a dict.put a/d " + i + " '" + "x".repeat(900_000) + "' | a done");
        }
        script.restart();
        Value own = read("b").get(0);
        Value first = read("a").get(0);

        assertThat(read("a").get(0)).as("evicted, and parsed again").isNotSameAs(first);
        assertThat(read("b").get(0)).isSameAs(own);
    }

    /** Returns the values of the user's dict. */
    private List<Value> read(String user) {
        List<Value> values = new ArrayList<>();
        Query.Builder query = Query.newBuilder();
        var page = query.getDictBuilder()
                .setObject(script.object(user + "/d").value())
                .getPageBuilder()
                .setLimit(10);
        do {
            var entries = script.kernel()
                    .answer(new ReadContext(script.kernel().view(), 0, 0), query.build(), new Caller(root.id(user), 0))
                    .getDict()
                    .getEntries();
            entries.getEntriesList().forEach(entry -> values.add(entry.getValue()));
            page.setAfter(entries.getNext());
        } while (page.getAfter() != 0);
        return values;
    }

    private int rows(Table<?> table) {
        return script.view().scan(table, table.key(), Integer.MAX_VALUE).size();
    }
}
