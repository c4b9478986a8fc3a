// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.access;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Descriptors;
import com.google.protobuf.Message;
import io.holdfast.protocol.v1.AccessChange;
import io.holdfast.protocol.v1.AccessRules;
import io.holdfast.protocol.v1.Answer;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.DictCommand;
import io.holdfast.protocol.v1.DictPut;
import io.holdfast.protocol.v1.InspectQuery;
import io.holdfast.protocol.v1.LockCommand;
import io.holdfast.protocol.v1.LockForceRelease;
import io.holdfast.protocol.v1.LockRelease;
import io.holdfast.protocol.v1.NamesAnswer;
import io.holdfast.protocol.v1.NamesQuery;
import io.holdfast.protocol.v1.Outcome;
import io.holdfast.protocol.v1.Parameters;
import io.holdfast.protocol.v1.Query;
import io.holdfast.protocol.v1.QueueCommand;
import io.holdfast.protocol.v1.QueueGet;
import io.holdfast.protocol.v1.QueueParameters;
import io.holdfast.protocol.v1.QueuePut;
import io.holdfast.protocol.v1.Reference;
import io.holdfast.protocol.v1.Refusal;
import io.holdfast.protocol.v1.RefusalCode;
import io.holdfast.protocol.v1.Right;
import io.holdfast.protocol.v1.UserChange;
import io.holdfast.protocol.v1.Value;
import io.holdfast.statemachine.Script;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests the rights for commands and queries. The user o may do everything with the names that the tests use. */
class RightsTest {
    private final Script script = new Script();
    private final Administrator root = new Administrator(script);

    @BeforeEach
    void enable() {
        root.add("o", "read,write,create,manage o/*");
        root.enable();
    }

    private Answer ask(String user, Query.Builder query) {
        Caller caller = new Caller(root.id(user), script.session(user).value());
        return script.kernel().answerStale(query.build(), caller).answer();
    }

    private Answer inspect(String user, String object) {
        return ask(
                user,
                Query.newBuilder()
                        .setInspect(InspectQuery.newBuilder()
                                .setObject(script.object(object).value())));
    }

    /** Covers each operation of the protocol, so a new one cannot be forgotten. */
    @Test
    void everyOperationOnAnObject_isRefusedWithoutARight() {
        root.add("x", "read,write,create,manage x/*");
        script.play("o open o/L lock | o created");
        long object = script.object("o/L").value();
        List<Command.Builder> commands = operations(Command::newBuilder, object);
        List<Query.Builder> queries = operations(Query::newBuilder, object);

        assertThat(commands)
                .hasSizeGreaterThan(50)
                .allSatisfy(command -> assertThat(script.call(script.session("x"), command)
                                .getRefused()
                                .getCode())
                        .isEqualTo(RefusalCode.PERMISSION_DENIED));
        assertThat(queries)
                .hasSizeGreaterThan(20)
                .allSatisfy(query ->
                        assertThat(ask("x", query).getRefused().getCode()).isEqualTo(RefusalCode.PERMISSION_DENIED));
    }

    @Test
    void callWithSeveralObjects_needsTheRightToEachOfThem() {
        root.add("x", "write o/A");
        script.play("o open o/A lock | o created\no open o/B lock | o created");
        Call.Use allowed = new Call.Use(script.object("o/A").value(), Right.RIGHT_WRITE);
        Call.Use denied = new Call.Use(script.object("o/B").value(), Right.RIGHT_WRITE);
        CommandCheck check = new CommandCheck(
                new ObjectRights(script.kernel().policy(), script.view(), new Caller(root.id("x"), 0)));
        Function<List<Call.Use>, Refusal> refusal = uses -> check.refusal(
                Command.getDefaultInstance(), new Call<>(0, uses, Call.ResultSize.SMALL, false, context -> context));

        assertThat(refusal.apply(List.of(allowed, allowed))).isNull();
        assertThat(refusal.apply(List.of(allowed, denied)).getDetail()).contains("the object " + denied.object());
    }

    private static <B extends Message.Builder> List<B> operations(Supplier<B> empty, long object) {
        List<B> all = new ArrayList<>();
        for (Descriptors.FieldDescriptor kind :
                empty.get().getDescriptorForType().getRealOneofs().get(0).getFields()) {
            Descriptors.Descriptor type = kind.getMessageType();
            if (type.findFieldByName("object") == null || type.getRealOneofs().isEmpty()) {
                continue;
            }
            for (Descriptors.FieldDescriptor operation :
                    type.getRealOneofs().get(0).getFields()) {
                B request = empty.get();
                Message.Builder inner =
                        request.newBuilderForField(kind).setField(type.findFieldByName("object"), object);
                request.setField(
                        kind,
                        inner.setField(operation, inner.getField(operation)).build());
                all.add(request);
            }
        }
        return all;
    }

    /** Sends so many that quadratic time would be many minutes. */
    @Test
    @Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void grants_withOneHashCode_areCounted() {
        root.add("x");
        String[] grants = IntStream.range(1 << 17, 1 << 18)
                .mapToObj(i ->
                        "read " + Integer.toBinaryString(i).replace("0", "Aa").replace("1", "BB"))
                .toArray(String[]::new);

        assertThat(root.send(root.id("root"), AccessChange.newBuilder().setGrant(Administrator.role("x", grants)))
                        .getRefused()
                        .getDetail())
                .contains("at most 256 grants");
    }

    @Test
    void rights_doNotIncludeEachOther() {
        root.add("r", "read o/*");
        root.add("w", "write o/L");
        root.add("m", "manage o/L");
        script.play("""
                w open o/L lock        | w PERMISSION_DENIED
                o open o/L lock        | o created
                w open o/L lock        | w opened
                w open o/L2 lock       | w PERMISSION_DENIED
                w create X lock        | w PERMISSION_DENIED
                r lock.acquire o/L     | r PERMISSION_DENIED
                m lock.acquire o/L     | m PERMISSION_DENIED
                w lock.acquire o/L     | w granted #1
                w delete o/L           | w PERMISSION_DENIED
                m delete o/L           | m true
                nobody open o/L lock   | nobody PERMISSION_DENIED
                """);
    }

    @Test
    void revocation_refusesWaits_andLetsHoldersRelease() {
        root.add("a", "write o/*");
        script.play("""
                o open o/L lock        | o created
                o open o/M lock        | o created
                o lock.acquire o/L     | o granted #1
                a lock.acquire o/M     | a granted #2
                a lock.acquire o/L     | -
                """);
        root.revoke("a", "write o/*");

        assertThat(script.reported()).isEqualTo("a PERMISSION_DENIED");
        script.play("""
                a lock.release o/L #1  | a PERMISSION_DENIED
                a lock.release o/M #2  | a ok
                a lock.acquire o/M     | a PERMISSION_DENIED
                o lock.release o/L #1  | o ok
                """);
    }

    @Test
    void revocationOfSeveralEntries_grantsNothingMeanwhile_andSurvivesARestart() {
        root.add("a", "write o/*");
        script.play("o open o/L lock | o created\no open o/M lock | o created");
        script.play("o lock.acquire o/L | o granted #1\no lock.acquire o/M | o granted #2");
        IntStream.range(0, 20).forEach(i -> script.play("a lock.acquire o/L | -"));
        script.play("a lock.acquire o/M | -");
        script.work(1);
        root.revoke("a", "write o/*");
        script.restart();
        script.play("tick 0 | a PERMISSION_DENIED");

        script.send(
                script.session("o"),
                Command.newBuilder()
                        .setLock(LockCommand.newBuilder()
                                .setObject(script.object("o/M").value())
                                .setRelease(LockRelease.getDefaultInstance())));

        assertThat(script.applied().isRevoking()).isTrue();
        assertThat(script.reported()).contains("o ok").doesNotContain("granted");
        script.finish();
        assertThat(script.applied().isRevoking()).isFalse();
        assertThat(script.inspect(script.object("o/L")).getLock().getWaiters().getTotal())
                .isZero();
    }

    @Test
    void anonymousObject_followsItsContainers_andCannotBeCapturedByItsId() {
        root.add("r", "read o/D");
        root.add("x", "read,write,create,manage x/*");
        script.play("""
                o open o/D dict        | o created
                x open x/D dict        | x created
                o create A dict        | o created
                o create B lock        | o created
                x lock.acquire B       | x PERMISSION_DENIED
                """);
        assertThat(put("o", "A", "B").hasDone()).isTrue();
        assertThat(inspect("r", "B").hasRefused()).isTrue();
        assertThat(put("o", "o/D", "A").hasDone()).isTrue();

        assertThat(inspect("r", "B").hasInspection()).isTrue();
        assertThat(put("x", "x/D", "B").getRefused().getCode()).isEqualTo(RefusalCode.PERMISSION_DENIED);
        assertThat(put("x", "x/D", "o/D").getRefused().getCode()).isEqualTo(RefusalCode.PERMISSION_DENIED);
        script.play("r lock.acquire B | r PERMISSION_DENIED\nx lock.acquire B | x PERMISSION_DENIED");
    }

    @Test
    void secondContainer_givesNoRightToManage() {
        root.add("x", "read,write o/D", "read,write,create,manage x/*");
        script.play("o open o/D dict | o created\nx open x/D dict | x created\no create B lock | o created");
        put("o", "o/D", "B");
        assertThat(put("x", "x/D", "B").hasDone()).isTrue();

        Outcome forced = script.call(
                script.session("x"),
                Command.newBuilder()
                        .setLock(LockCommand.newBuilder()
                                .setObject(script.object("B").value())
                                .setForceRelease(LockForceRelease.getDefaultInstance())));

        assertThat(forced.getRefused().getCode()).isEqualTo(RefusalCode.PERMISSION_DENIED);
    }

    @Test
    void writer_cannotGainReadingByStoringAnObject() {
        root.add("x", "write o/D", "read,write,create x/*");
        script.play("o open o/D dict | o created\nx open x/D dict | x created\no create B dict | o created");
        put("o", "o/D", "B");

        assertThat(put("x", "x/D", "B").getRefused().getCode()).isEqualTo(RefusalCode.PERMISSION_DENIED);
    }

    @Test
    void deadLetterQueue_becomesAContainer() {
        root.add("r", "read o/dead");
        script.play("o open o/dead queue | o created\no create B lock | o created");
        QueueParameters.Builder parameters = QueueParameters.newBuilder()
                .setMaxDeliveries(1)
                .setDeadLetter(script.object("o/dead").value());
        long queue = script.openObject(
                        script.session("o"),
                        "o/Q",
                        Parameters.newBuilder().setQueue(parameters).build())
                .value();
        Value item = Value.newBuilder()
                .setReference(
                        Reference.newBuilder().setObject(script.object("B").value()))
                .build();
        script.call(
                script.session("o"),
                Command.newBuilder()
                        .setQueue(QueueCommand.newBuilder()
                                .setObject(queue)
                                .setPut(QueuePut.newBuilder().addValues(item))));
        script.call(
                script.session("o"),
                Command.newBuilder()
                        .setQueue(QueueCommand.newBuilder()
                                .setObject(queue)
                                .setGet(QueueGet.newBuilder().setMax(1).setDeliver(true))));
        assertThat(inspect("r", "B").hasRefused()).isTrue();

        script.close(script.session("o"));

        assertThat(inspect("r", "B").hasInspection()).isTrue();
    }

    @Test
    void objectWhoseNameWasDeleted_keepsItsRights() {
        root.add("r", "read o/D");
        script.play("o open o/D dict | o created\no open o/secret dict | o created");
        put("o", "o/D", "o/secret");
        script.play("o delete o/secret | o true");
        put("o", "o/D", "o/secret");

        assertThat(inspect("o", "o/secret").hasInspection()).isTrue();
        assertThat(inspect("r", "o/secret").hasRefused()).isTrue();
    }

    private Outcome put(String user, String dict, String object) {
        Value reference = Value.newBuilder()
                .setReference(
                        Reference.newBuilder().setObject(script.object(object).value()))
                .build();
        return script.call(
                script.session(user),
                Command.newBuilder()
                        .setDict(DictCommand.newBuilder()
                                .setObject(script.object(dict).value())
                                .setPut(DictPut.newBuilder()
                                        .setKey(Value.newBuilder().setText(object))
                                        .setValue(reference))));
    }

    @Test
    void queue_needsTheRightToWriteItsDeadLetterQueue() {
        root.add("x", "create,write x/*", "read o/*");
        script.play("o open o/Q queue | o created");
        Parameters parameters = Parameters.newBuilder()
                .setQueue(QueueParameters.newBuilder()
                        .setMaxDeliveries(1)
                        .setDeadLetter(script.object("o/Q").value()))
                .build();

        assertThat(script.call(script.session("x"), Script.opening("x/Q", parameters))
                        .getRefused()
                        .getCode())
                .isEqualTo(RefusalCode.PERMISSION_DENIED);
    }

    @Test
    void inspection_namesOtherUsersClientsOnlyForManagers() {
        root.add("r", "read o/*");
        root.add("m", "manage o/*");
        script.play("o open o/L lock | o created\no lock.acquire o/L | o granted #1");

        assertThat(inspect("r", "o/L").getInspection().getLock().getHolder().getHost())
                .isEmpty();
        assertThat(inspect("m", "o/L").getInspection().getLock().getHolder().getHost())
                .isEqualTo("host-of-o");
    }

    @Test
    void pagesOfNames_containOnlyVisibleNames() {
        root.add("r", "read o/b*", "write o/b1", "manage o/d");
        Stream.of("a", "b1", "b2", "c", "d", "d2")
                .forEach(name -> script.play("o open o/" + name + " lock | o created"));
        List<String> seen = new ArrayList<>();
        String after = "";
        do {
            NamesAnswer page = ask(
                            "r",
                            Query.newBuilder()
                                    .setNames(NamesQuery.newBuilder()
                                            .setAfter(after)
                                            .setLimit(1)))
                    .getNames();
            page.getObjectsList().forEach(object -> seen.add(object.getName()));
            after = page.getNext();
            assertThat(after).isIn("", "o/b1", "o/b2", "o/d");
        } while (!after.isEmpty());

        assertThat(seen).containsExactly("o/b1", "o/b2", "o/d");
    }

    @Test
    void newUserWithTheSameName_doesNotInheritSessions() {
        root.require(AccessChange.newBuilder().setRemoveUser("o"));
        root.require(AccessChange.newBuilder()
                .setAddUser(UserChange.newBuilder().setName("o").addAddRoles("o")));

        script.play("o open o/L lock | o PERMISSION_DENIED");
    }

    @Test
    void invalidChanges_changeNothing() {
        AccessRules before = script.kernel().policy().rules();
        Map<String, AccessChange.Builder> changes = Map.of(
                "needs the user 'root'", AccessChange.newBuilder().setRemoveUser("root"),
                "exists already", AccessChange.newBuilder().setAddRole("o"),
                "no role 'typo'", AccessChange.newBuilder().setGrant(Administrator.role("typo", "read *")),
                "not there", AccessChange.newBuilder().setRevoke(Administrator.role("o", "read o/*", "read o/")),
                "whole cluster", AccessChange.newBuilder().setGrant(Administrator.role("o", "admin o/*")),
                "1 to 64 letters",
                        AccessChange.newBuilder()
                                .setAddUser(UserChange.newBuilder().setName("a:b")),
                "only the hash",
                        AccessChange.newBuilder()
                                .setChangeUser(
                                        UserChange.newBuilder().setName("o").setPassword("plain")));

        changes.forEach((reason, change) -> assertThat(
                        root.send(root.id("root"), change).getRefused().getDetail())
                .contains(reason));
        assertThat(root.send(root.id("o"), AccessChange.newBuilder().setEnable(false))
                        .getRefused()
                        .getCode())
                .isEqualTo(RefusalCode.PERMISSION_DENIED);
        script.restart();
        assertThat(script.kernel().policy().rules()).isEqualTo(before);
    }
}
