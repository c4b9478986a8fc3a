// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.world;

import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.Kind;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the kinds of a world's commands. Every eighth world sends half of its commands to one kind. Otherwise each
 * new kind would make the rare states of all others rarer.
 *
 * @param favourite null if the world has none
 */
record KindChoice(@Nullable Kind favourite) {
    private static final int PERIOD = 8;
    private static final int FIRST_SEED = 5;

    static KindChoice of(long seed) {
        List<Kind> kinds = KindGenerators.WEIGHTED;
        boolean hasFavourite = Math.floorMod(seed, PERIOD) == FIRST_SEED;
        return new KindChoice(hasFavourite ? kinds.get(Math.floorMod(seed / PERIOD, kinds.size())) : null);
    }

    /** Returns the kind of a single command. */
    Kind any(SeededRandom random) {
        return among(KindGenerators.WEIGHTED, random);
    }

    /** Returns the kind of many commands to one object. */
    Kind crowded(SeededRandom random) {
        return among(KindGenerators.CROWDED, random);
    }

    /** Returns the commands that the favourite adds to one action of a client. */
    List<Command.Builder> extras(SeededRandom random, WorldModel world) {
        return favourite == null ? List.of() : KindGenerators.of(favourite).towardsRareState(random, world);
    }

    private Kind among(List<Kind> kinds, SeededRandom random) {
        return favourite != null && kinds.contains(favourite) && random.oneIn(2) ? favourite : random.pick(kinds);
    }
}
