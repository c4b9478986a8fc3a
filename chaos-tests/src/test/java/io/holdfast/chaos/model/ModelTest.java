// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ModelTest {
    /** Each row has the kind of the resource, actions, and a view of the last one. */
    @ParameterizedTest(name = "{index} {2}")
    @CsvSource(delimiter = '|', textBlock = """
            LOCK | host COMMIT PUT:1:PERMANENT:1 PUT:0:LONG:2 PUT:1:BOUND:3 | CACHE | [{b/1=3, a/1=2}]
            LOCK | host COMMIT PUT:1:PERMANENT:1 PUT:0:LONG:2 CLEAR:3 CLEAR:4 | KEY_WATCH | [PUT a/1 2, CLEARED]
            LOCK | host ASYNC PUT:0:BRIEF:1 | DICT_WATCH | [PUT a/1 1, REMOVED a/1 EXPIRY]
            LOCK | host COMMIT PUT:0:BRIEF:1 REPLACE:2 PUT_IF_ABSENT:0:BRIEF:3 | CACHE | [{a/1=2}]
            LOCK | host REFUSED PUT:1 ACQUIRE:2 | READ | [{}, free=1 waiters=0, DELETED]
            LOCK | host SKIPPED PUT:1 | DICT_WATCH | []
            LOCK | guest ASYNC PUT:0:BOUND:1; guest ASYNC END_SESSION:2 | CACHE_LISTENER | [a/1 1>null SESSION]
            LOCK | guest ASYNC PUT:0:BOUND:1; host ASYNC PUT:0:BOUND:2; guest ASYNC END_SESSION:3 | CACHE | [{a/1=2}]
            LOCK | host ASYNC REGISTER:3:BOUND:1; host ASYNC UNREGISTER:2 | CACHE | [{}]
            LOCK | host ASYNC REGISTER:3:BOUND:1; guest ASYNC PUT:3:LONG:2; host ASYNC UNREGISTER:3 | CACHE | [{a/2=2}]
            LOCK | host ASYNC REGISTER:3:BOUND:1; guest ASYNC CLEAR:2 | KEY_WATCH | [CLEARED, PUT a/2 1]
            LOCK | host ASYNC EXPIRE_DICT:1 | KEY_WATCH | [DELETED, ObjectDeletedException]
            LOCK | host TRANSACT APPEND:7 REORDER:1:PERMANENT:8 | ATTEMPT | [{} 7 [y, x]]
            KEY | host ASYNC ACQUIRE:1 WAIT:0:BRIEF:2 WAIT:3 WAIT:4; host COMMIT RELEASE:1 | WAITER | [2 served, 3 served]
            KEY | host ASYNC ACQUIRE:1 WAIT:2; host REFUSED RELEASE:1 | GUARD | [1]
            RLOCK | host ASYNC ACQUIRE:1 WAIT:2 WAIT:3 CANCEL:2; host ASYNC EXPIRE_HOLD:1 | GUARD | [3]
            ELECTION | guest ASYNC ACQUIRE:1 WAIT:2; host ASYNC WAIT:3; guest ASYNC END_SESSION:4 | WAITER | [3 served]
            SEMAPHORE | host ASYNC ACQUIRE:1 WAIT:2; host ASYNC RELEASE:1 | FIRST_WATCH | [CHANGED]
            QUEUE | host ASYNC ACQUIRE:1 WAIT:2 WAIT:3; host ASYNC EXPIRE_RESOURCE:4 | WAITER | [2 DELETED, 3 DELETED]
            LOCK | host ASYNC ACQUIRE:1; host ASYNC DELETE_RESOURCE:2 | FIRST_WATCH | [RELEASED, DELETED]
            LOCK | host ASYNC CREATE_RESOURCE:1:LONG:1 ACQUIRE:1:LONG:2 ACQUIRE:3 RELEASE:3 | GUARD | [2]
            FULL_QUEUE | guest ASYNC ACQUIRE:1; host ASYNC WAIT:2; guest ASYNC END_SESSION:3 | WAITER | []
            LATCH | host ASYNC WAIT:1 WAIT:2; host OTHERWISE RELEASE:0 | WAITER | [1 served, 2 served]
            EVENT | guest ASYNC RELEASE:0 ACQUIRE:1 WAIT:2; guest ASYNC END_SESSION:3 | READ | [{}, free=0 waiters=0, DELETED]
            """)
    void actions_leadToTheView(ResourceKind kind, String actions, View view, String expected) {
        Model model = new Model();
        int choice = List.of(ResourceKind.values()).indexOf(kind) * Effect.RESOURCES;
        Prediction last = model.apply(parse("host ASYNC CREATE_DICT:0 CREATE_RESOURCE:" + choice + ":PERMANENT:0"));
        for (String action : actions.split("; ", -1)) {
            last = model.apply(parse(action));
        }

        assertThat(last.of(view)).hasToString(expected);
        assertThat(last.allows(view, expected)).isTrue();
        assertThat(last.allows(view, "[other]")).isFalse();
    }

    @Test
    void boundValues_omitTheRegistrationOfTheHost_whichReturnsInItsNextSession() {
        Model model = new Model();
        model.apply(parse("host ASYNC CREATE_DICT:0 PUT:0:BOUND:1 PUT:1:LONG:2 REGISTER:3:BOUND:3"));
        model.apply(parse("guest ASYNC PUT:2:BOUND_LONG:4"));

        assertThat(model.boundValues(false)).containsExactly(1L);
        assertThat(model.boundValues(true)).containsExactly(4L);
    }

    @Test
    void drawnActions_reachEveryPairVerbFormAndKind_andSurviveTheHistory() {
        Set<Object> missing = new HashSet<>(Pair.all());
        missing.addAll(List.of(Effect.Verb.values()));
        missing.addAll(List.of(Action.Form.values()));
        missing.addAll(List.of(ResourceKind.values()));
        Model model = new Model();
        Actions actions = new Actions(model, new Random(Long.getLong("seed", 1)));
        for (int i = 0; i < 5_000; i++) {
            Action action = actions.next();
            assertThat(Action.of(action.numbers())).isEqualTo(action);
            missing.removeAll(model.apply(action).pairs());
            missing.remove(action.form());
            missing.remove(model.resources.get(0).kind);
            action.effects().forEach(effect -> missing.remove(effect.verb()));
        }

        assertThat(missing).isEmpty();
    }

    /** Parses the actor, the form, and effects as {@code VERB:ID} or {@code VERB:CHOICE:LIFETIME:ID}. */
    private static Action parse(String text) {
        String[] words = text.split(" ", -1);
        List<Effect> effects = Stream.of(words)
                .skip(2)
                .map(word -> word.replaceFirst("^(\\w+):(\\d+)$", "$1:0:PERMANENT:$2")
                        .split(":", -1))
                .map(parts -> new Effect(
                        Effect.Verb.valueOf(parts[0]),
                        Integer.parseInt(parts[1]),
                        Effect.Lifetime.valueOf(parts[2]),
                        Long.parseLong(parts[3])))
                .toList();
        return new Action(words[0].equals("guest"), Action.Form.valueOf(words[1]), effects);
    }
}
