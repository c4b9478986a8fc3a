// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.protocol.ClusterVersions;
import io.holdfast.protocol.v1.AccessChange;
import io.holdfast.protocol.v1.QueueInspection;
import io.holdfast.protocol.v1.Right;
import io.holdfast.protocol.v1.UserChange;
import io.holdfast.statemachine.Script;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests what remains after a revocation. The users a, b and c own their prefixes, and a may use that of b at first. */
class RevocationTest {
    private static final String OF_B = "read,write,create b/*";

    private final Script script = new Script();
    private Administrator root;

    private void begin() {
        root = new Administrator(script);
        root.add("a", "read,write,create,manage a/*", OF_B);
        root.add("b", "read,write,create,manage b/*");
        root.add("c", "read,write,create,manage c/*", "read,write a/*");
        root.enable();
        run("a open a/D dict", "b open b/D dict", "c open c/D dict");
    }

    /** Applies commands, none of which may be refused. */
    private void run(String... lines) {
        for (String line : lines) {
            assertThat(script.answer(line)).as(line).doesNotContainPattern("[A-Z_]{6,}");
        }
    }

    /** Returns the users whose sessions may read or write an object. */
    private List<String> users(String object) {
        return Stream.of("a", "b", "c", "w")
                .filter(user -> root.id(user) != 0)
                .filter(user -> may(user, Right.RIGHT_READ, object) || may(user, Right.RIGHT_WRITE, object))
                .toList();
    }

    private boolean may(String user, Right right, String object) {
        Caller caller = new Caller(root.id(user), script.session(user).value());
        return new ObjectRights(script.kernel().policy(), script.view(), caller)
                .allows(right, script.object(object).value());
    }

    private QueueInspection queue(String name) {
        return script.inspect(script.object(name)).getQueue();
    }

    @Test
    void ownBoundEntries_canBeRemovedWithoutARight_andOthersStayHidden() {
        begin();
        run("a dict.put b/D 1 1 bound 1", "a dict.put b/D 2 2 bound 2", "b dict.put b/D 3 3 bound 1");
        root.revoke("a", OF_B);
        script.play("""
                a dict.put b/D 4 4 bound 1  | a PERMISSION_DENIED
                a dict.remove b/D 3         | a PERMISSION_DENIED
                a dict.remove b/D 3 bound 1 | a not
                a dict.remove b/D 1 bound 1 | a done 1
                close a                     | -
                b dict.remove b/D 2         | b not
                """);
    }

    @Test
    void redrive_needsBothQueues_andKeepsTheObjectsInItsItems() {
        begin();
        run(
                "b open b/Q queue",
                "a open a/Q queue deliveries 1 dead b/Q",
                "b create X dict",
                "b queue.put b/Q @X",
                "b drop X");

        script.play("b queue.redrive a/Q b/Q 1 | b PERMISSION_DENIED\nc queue.redrive a/Q b/Q 1 | c PERMISSION_DENIED");
        script.play("a queue.redrive a/Q b/Q 1 | a moved 1");

        assertThat(users("X")).contains("a", "c");
        root.revoke("a", OF_B);
        assertThat(users("X")).doesNotContain("a", "c");
    }

    // Copies of references.

    @ParameterizedTest
    @ValueSource(strings = {"grant", "role", "role of the user", "user"})
    void copies_endWithTheRightOfTheirUser_alsoForThirdParties(String removed) {
        begin();
        run("b create X dict", "b dict.put b/D 1 @X", "a dict.put a/D 1 @X", "c dict.put c/D 1 @X");
        assertThat(users("X")).containsExactly("a", "b", "c");

        switch (removed) {
            case "grant" -> root.revoke("a", OF_B);
            case "role" -> root.require(AccessChange.newBuilder().setRemoveRole("a"));
            case "user" -> root.require(AccessChange.newBuilder().setRemoveUser("a"));
            default ->
                root.require(AccessChange.newBuilder()
                        .setChangeUser(UserChange.newBuilder().setName("a").addRemoveRoles("a")));
        }
        run("b create Y dict", "b dict.put X 1 @Y");
        script.restart();

        assertThat(users("X")).containsExactly("b");
        assertThat(users("Y")).containsExactly("b");
        script.play("a dict.put Y 1 1 | a PERMISSION_DENIED");
    }

    @Test
    void copyOfACopy_endsWithTheRightOfItsOwnUser() {
        begin();
        run("b create X dict", "b dict.put b/D 1 @X", "a dict.put a/D 1 @X", "c dict.put c/D 1 @X");
        root.revoke("c", "read,write a/*");
        assertThat(users("X")).containsExactly("a", "b");
    }

    @ParameterizedTest
    @ValueSource(strings = {"read", "write"})
    void copy_givesNoRightThatItsUserHasLost(String right) {
        begin();
        run("b create X dict", "b dict.put b/D 1 @X", "a dict.put a/D 1 @X");
        root.revoke("a", right + " b/*");

        assertThat(may("a", Right.RIGHT_READ, "X")).isEqualTo(right.equals("write"));
        assertThat(may("a", Right.RIGHT_WRITE, "X")).isEqualTo(right.equals("read"));
    }

    @Test
    void noOwnContainer_keepsACopyAlive() {
        begin();
        run("b create X dict", "b dict.put b/D 1 @X", "a create W dict", "a dict.put W 1 @X", "a dict.put X 1 @W");
        run("a open a/dead queue", "a open a/Q queue deliveries 1 dead a/dead", "a open a/L list");
        run("a queue.put a/Q @X", "a queue.receive a/Q", "a queue.nack a/Q 1", "a list.extend a/L @X");
        root.revoke("a", OF_B);

        run("a list.repeat a/L 2", "b open b/E dict", "b dict.put b/E 1 @X", "b delete b/D");
        assertThat(users("X")).containsExactly("b");
    }

    @Test
    void displacedQueue_passesNothingToItsDeadLetterQueue() {
        begin();
        run("b create X dict", "b dict.put b/D 1 @X", "a open a/dead queue");
        run("a open a/Q queue deliveries 1 dead a/dead", "a queue.put a/Q @X");
        for (int i = 0; i < 7; i++) {
            run("a open a/D" + i + " dict", "a dict.put a/D" + i + " 1 @X");
        }
        run("a queue.receive a/Q", "a queue.nack a/Q 1");
        root.revoke("a", OF_B);

        assertThat(users("X")).containsExactly("b");
    }

    @Test
    void copiesOfOneUser_displaceItsOwn_butNotTheLatestOfAnother() {
        begin();
        root.add("w", "read a/D0");
        run("b create X dict", "b dict.put b/D 1 @X", "a dict.put a/D 1 @X", "c dict.put c/D 1 @X");
        root.add("r", "read c/D");
        run("a open a/D0 dict", "a dict.put a/D0 1 @X");
        assertThat(users("X")).contains("w");
        for (int i = 1; i <= 20; i++) {
            run("a open a/D" + i + " dict", "a dict.put a/D" + i + " 1 @X");
        }

        assertThat(may("r", Right.RIGHT_READ, "X")).isTrue();
        assertThat(users("X")).doesNotContain("w");
    }

    @Test
    void waitsForACopy_end_andSoDoesAConditionOverIt() {
        begin();
        run("b create L lock", "b dict.put b/D 1 @L", "a open a/C condition L", "b lock.acquire L", "a lock.acquire L");
        root.revoke("a", OF_B);

        assertThat(script.reported()).isEqualTo("a PERMISSION_DENIED");
        assertThat(may("a", Right.RIGHT_WRITE, "L")).isFalse();
    }

    @Test
    void copy_returnsWithAWiderGrant_orWhenAnotherUserStoresIt() {
        begin();
        root.add("w", "read,write b/*", "write a/D");
        run("b create X dict", "b dict.put b/D 1 @X", "a dict.put a/D 1 @X");
        root.revoke("a", OF_B);
        root.require(AccessChange.newBuilder().setGrant(Administrator.role("a", "read,write b*")));
        assertThat(users("X")).contains("c");

        root.revoke("a", "read,write b*");
        assertThat(users("X")).doesNotContain("c");
        run("w dict.put a/D 1 @X");
        assertThat(users("X")).contains("c");
    }

    @Test
    void ownObject_isNoPathIntoAnotherContainer() {
        begin();
        run("a create X dict", "a dict.put a/D 1 @X", "a dict.put b/D 1 @X");
        assertThat(users("X")).containsExactly("a", "b", "c");
        root.revoke("a", OF_B);
        assertThat(users("X")).containsExactly("a", "c");
    }

    @Test
    void homes_outliveTheirCreator() {
        begin();
        run("a create X dict", "a create T dict", "a dict.put T 1 @X", "a dict.put b/D 1 @X");
        root.require(AccessChange.newBuilder().setRemoveUser("a"));
        assertThat(users("X")).containsExactly("b");
    }

    @Test
    void copyOfAnEarlierVersion_stays() {
        script.version(ClusterVersions.REVOCABLE_SHARES - 1);
        begin();
        run("b create X dict", "b dict.put b/D 1 @X", "a dict.put a/D 1 @X", "b create Y dict", "b dict.put b/D 2 @Y");
        script.version(ClusterVersions.LATEST);
        run("a dict.put a/D 2 @Y");
        root.revoke("a", OF_B);

        assertThat(users("X")).containsExactly("a", "b", "c");
        assertThat(users("Y")).as("an old object with a new copy").containsExactly("b");
    }

    @Test
    void copyThatRestsOnTooManyGrants_givesNothing() {
        begin();
        run("b create X dict", "b dict.put b/D 1 @X");
        String from = "b/D";
        for (int i = 1; i <= 11; i++) { // each copy adds three grants
            String to = "u" + i + "/D";
            root.add("u" + i, "read,write " + from, "read,write,create " + to);
            assertThat(may("u" + i, Right.RIGHT_READ, "X")).isTrue();
            run("u" + i + " open " + to + " dict", "u" + i + " dict.put " + to + " 1 @X");
            from = to;
        }
        root.add("w", "read " + from);
        assertThat(users("X")).doesNotContain("w");
    }

    // Handles.

    @Test
    void handlesOfTheCreator_endWithItsRightToTheHome() {
        begin();
        run("a create X dict", "a create P dict", "a create Own dict", "a dict.put P 1 @X", "a dict.put b/D 1 @P");
        run("a dict.put a/D 1 @X");
        root.revoke("a", OF_B);

        assertThat(users("P")).containsExactly("b");
        assertThat(users("X")).containsExactly("b");
        assertThat(users("Own")).containsExactly("a");

        run("b dict.put b/D 1 @X", "a drop P");
        assertThat(users("X")).as("after its home was deleted").containsExactly("b");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void handleOfAConsumer_endsWithItsRightToTheQueue(boolean acknowledgesFirst) {
        begin();
        run("b open b/Q queue", "b create X dict", "b queue.put b/Q @X", "b drop X", "a queue.receive b/Q");
        if (acknowledgesFirst) {
            run("a queue.ack b/Q 1");
            assertThat(may("a", Right.RIGHT_MANAGE, "X")).isTrue();
        }
        root.revoke("a", OF_B);
        if (!acknowledgesFirst) {
            run("a queue.ack b/Q 1");
        }
        assertThat(users("X")).containsExactly("b");
    }

    @Test
    void requestAndReply_passObjectsBetweenUsers_whileTheirContainersAreDeleted() {
        begin();
        root.add("w", "write b/Q", "create w/*");
        run("b open b/Q queue", "w create Request dict", "w create Reply queue", "w dict.put Request 1 @Reply");
        run("w queue.put b/Q @Request", "w drop Request", "b queue.get b/Q");
        run("b create Result dict", "b dict.put b/D 1 @Result", "b queue.put Reply @Result");
        run("b drop Result", "b dict.clear b/D", "b drop Request", "b delete b/Q");
        root.revoke("c", "read,write a/*");

        script.play("w queue.get Reply | w got @Result");
        run("w drop Reply", "w dict.put Result 1 1");
        assertThat(may("w", Right.RIGHT_READ, "Result")).isTrue();
    }

    // Dead letters.

    @ParameterizedTest
    @ValueSource(strings = {"a queue.nack a/Q 1", "close a", "expire a"})
    void deadLetter_staysInItsQueue_untilTheRightReturns(String returning) {
        begin();
        run(
                "b open b/dead queue",
                "a open a/Q queue deliveries 1 dead b/dead",
                "a queue.put a/Q 'x'",
                "a queue.receive a/Q");
        root.revoke("a", OF_B);
        run(returning);

        assertThat(queue("b/dead").getSize()).isZero();
        assertThat(queue("a/Q").getDeadLetters()).isZero();
        assertThat(queue("a/Q").getUnfinished()).isEqualTo(1);
        script.play("c queue.receive a/Q | c got 1:'x'*2");

        root.require(AccessChange.newBuilder().setGrant(Administrator.role("a", OF_B)));
        script.play("c queue.nack a/Q 1 | c ok\nb queue.get b/dead | b got 'x'");
    }

    @Test
    void takenItemThatReturns_isNoWayAroundTheRight() {
        script.acknowledgeAtOnce();
        begin();
        run("b open b/dead queue", "a open a/Q queue deliveries 1 dead b/dead", "a queue.put a/Q 'x'");
        root.revoke("a", OF_B);
        run("a queue.receive a/Q", "a queue.nack a/Q 1", "a queue.get a/Q", "close a");

        assertThat(queue("b/dead").getSize()).isZero();
        assertThat(queue("a/Q").getSize()).isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void deadLetters_stopToLeaveAQueueThatItsCreatorHasLost(boolean isNamed) {
        begin();
        String queue = isNamed ? "b/Q" : "Q";
        run("a open a/dead queue", (isNamed ? "a open " : "a create ") + queue + " queue deliveries 1 dead a/dead");
        run("a dict.put b/D 1 @" + queue, "b queue.put " + queue + " 1 2", "a queue.receive " + queue);
        root.revoke("a", OF_B);
        run("b queue.receive " + queue, "b queue.nack " + queue + " 2", "a queue.nack " + queue + " 1");

        assertThat(queue("a/dead").getSize()).isZero();
        assertThat(queue(queue).getSize()).isEqualTo(2);
    }

    @Test
    void deadLetters_moveByTheRightsOfTheCreator_orOfTheConsumer() {
        begin();
        root.add("w", "write b/Q");
        run("a open b/dead queue", "a open b/Q queue deliveries 1 dead b/dead", "b queue.put b/Q 1 2");
        run("w queue.receive b/Q", "w queue.nack b/Q 1");
        assertThat(queue("b/dead").getSize()).isEqualTo(1);

        root.require(AccessChange.newBuilder().setRemoveUser("a"));
        run("b queue.receive b/Q", "b queue.nack b/Q 2");
        assertThat(queue("b/dead").getSize()).isEqualTo(2);
    }

    @Test
    void deadLettersOfAQueueOfAnEarlierVersion_keepMoving() {
        script.version(ClusterVersions.REVOCABLE_SHARES - 1);
        begin();
        run("b open b/dead queue", "a open a/Q queue deliveries 1 dead b/dead", "a queue.put a/Q 'x'");
        script.version(ClusterVersions.LATEST);
        root.revoke("a", OF_B);
        run("a queue.receive a/Q", "a queue.nack a/Q 1");

        assertThat(queue("b/dead").getSize()).isEqualTo(1);
    }
}
