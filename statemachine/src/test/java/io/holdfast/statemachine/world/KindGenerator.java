// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.world;

import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.Parameters;
import io.holdfast.protocol.v1.RefusalCode;
import io.holdfast.statemachine.store.Table;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Generates random objects, commands and queries of one kind for a world. Each kind has one in its package. */
public interface KindGenerator {
    /** Returns the share of the commands that go to this kind, relative to other kinds; 1 to 3. */
    default int weight() {
        return 1;
    }

    /** Returns the share of the {@linkplain #crowd crowds} that wait for this kind; 0 for no crowds. */
    default int crowdWeight() {
        return 0;
    }

    /**
     * Returns the tables whose keys begin with the id of an object. A change in them triggers a check of the object.
     */
    List<Table<?>> objectTables();

    /** Returns random parameters to open an object with, out of a few. */
    Parameters parameters(SeededRandom random, WorldModel world);

    /** Returns the expected refusal of a creation with these parameters; null if it succeeds. */
    default @Nullable RefusalCode refusal(Parameters parameters, WorldModel world) {
        return null;
    }

    /** Returns the parameters that a later open must name too. */
    default Parameters persistentParameters(Parameters parameters) {
        return parameters;
    }

    /** Returns the model of a new object. */
    ObjectModel create(long id, Parameters parameters);

    /** Returns a random command of that session. The object may be deleted, or of another kind. */
    Command.Builder command(SeededRandom random, long object, long session, WorldModel world);

    /** Returns a random command that takes something of the object or waits for it; null if there is none. */
    default Command.@Nullable Builder taking(SeededRandom random, long object) {
        return null;
    }

    /** Returns, now and then, commands that lead to a rare state. Only a world that favours this kind asks for them. */
    default List<Command.Builder> towardsRareState(SeededRandom random, WorldModel world) {
        return List.of();
    }

    /** Returns commands after which many commands probably wait for the object; an empty list if there are none. */
    default List<Command.Builder> crowd(SeededRandom random, long object, int most, WorldModel world) {
        Command.Builder taking = taking(random, object);
        return taking == null ? List.of() : Collections.nCopies(random.between(most / 4, most), taking);
    }

    /** Returns commands that probably complete many waiters of the object. */
    default List<Command.Builder> stir(SeededRandom random, long object, WorldModel world) {
        return List.of();
    }

    /** Returns whether the name of an object may have a time to live. */
    default boolean mayExpire() {
        return false;
    }

    /** Returns whether the command is one of this kind that a transaction may contain. */
    default boolean isStep(Command.Builder command) {
        return false;
    }

    /** Returns the queries of random transactions, by their names in {@code KindDsl.queries}. */
    default List<String> reads() {
        return List.of();
    }

    /** Returns {@link ObjectModel#watched} as the event of a creation implies it; null if no event reports it. */
    default @Nullable Object watchedAtCreation() {
        return null;
    }

    /** Appends commands to a recording with the fields that random commands never set. */
    default void appendRare(RareOperations rare) {}
}
