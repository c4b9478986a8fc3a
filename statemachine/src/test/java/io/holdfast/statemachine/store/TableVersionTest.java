// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.protocol.SessionId;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.Kind;
import io.holdfast.protocol.v1.Outcome;
import io.holdfast.protocol.v1.Parameters;
import io.holdfast.protocol.v1.RefusalCode;
import io.holdfast.statemachine.Kinds;
import io.holdfast.statemachine.access.Call;
import io.holdfast.statemachine.core.ApplyContext;
import io.holdfast.statemachine.core.ApplyListener;
import io.holdfast.statemachine.core.ApplyResult;
import io.holdfast.statemachine.core.CommandOutcome;
import io.holdfast.statemachine.core.CommandRules;
import io.holdfast.statemachine.core.EntryApplier;
import io.holdfast.statemachine.core.KindMachine;
import io.holdfast.statemachine.core.KindRegistry;
import io.holdfast.statemachine.log.LogEntry;
import io.holdfast.statemachine.log.LogItem;
import io.holdfast.statemachine.log.OpenSession;
import io.holdfast.statemachine.log.SessionCommand;
import io.holdfast.statemachine.rows.EventRow;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests a command whose rules write to a table of version 2. */
class TableVersionTest implements KindRegistry {
    private static final Table<EventRow> LATER = Table.withoutValues(100, "LATER", EventRow.parser(), 2);

    private final EntryApplier applier = new EntryApplier(new MemoryStore(), this);

    @Test
    void tableAboveTheClusterVersion_refusesTheCommand_untilTheVersionRises() {
        SessionId session = append(0, LogItem.newBuilder().setOpen(OpenSession.getDefaultInstance()))
                .opened()
                .get(0);

        assertThat(call(0, session, 1).getRefused().getCode()).isEqualTo(RefusalCode.UNSUPPORTED);
        assertThat(applier.view().get(Tables.EVENTS, Tables.EVENTS.key(1)))
                .as("an earlier write of the command")
                .isNull();

        assertThat(call(2, session, 2).hasDone()).isTrue();
        assertThat(applier.view().get(LATER, LATER.key(1))).isNotNull();
    }

    private Outcome call(int version, SessionId session, long sequence) {
        SessionCommand.Builder command = SessionCommand.newBuilder()
                .setSession(session.value())
                .setCommand(Command.newBuilder().setSequence(sequence));
        return append(version, LogItem.newBuilder().setCommand(command))
                .completions()
                .get(0)
                .outcome();
    }

    private ApplyResult append(int version, LogItem.Builder item) {
        return applier.apply(
                applier.meta().getAppliedIndex() + 1,
                1,
                LogEntry.newBuilder().setVersion(version).addItems(item).build(),
                ApplyListener.NONE);
    }

    @Override
    public CommandRules rules() {
        return Kinds.ALL.rules();
    }

    @Override
    public Call<ApplyContext, CommandOutcome> describe(Command command) {
        return new Call<>(0, List.of(), Call.ResultSize.SMALL, false, TableVersionTest::writeBothTables);
    }

    private static CommandOutcome writeBothTables(ApplyContext context) {
        context.rows().upsert(Tables.EVENTS, Tables.EVENTS.key(1), EventRow.getDefaultInstance());
        context.rows().upsert(LATER, LATER.key(1), EventRow.getDefaultInstance());
        return CommandOutcome.acknowledged();
    }

    @Override
    public List<Table<?>> tables() {
        return Tables.declared();
    }

    @Override
    public KindMachine of(Kind kind) {
        throw new AssertionError("the test has no objects");
    }

    @Override
    public Kind kindOf(Parameters parameters) {
        throw new AssertionError("the test has no objects");
    }
}
