// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.world;

import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.ExpireObject;
import io.holdfast.protocol.v1.Kind;
import io.holdfast.protocol.v1.RefusalCode;

/** Times to live of the names in the model of a world. */
final class ExpiryModel {
    /** Order of the alarms, which is also their ticket. */
    static final long ORDER = Long.MAX_VALUE;

    private final WorldModel world;

    ExpiryModel(WorldModel world) {
        this.world = world;
    }

    /** Returns a random command for a name. */
    static Command.Builder command(SeededRandom random, String name) {
        ExpireObject.Builder expire = ExpireObject.newBuilder().setName(name);
        return Command.newBuilder().setExpire(random.oneIn(4) ? expire : expire.setTtlNanos(ttl(random)));
    }

    static long ttl(SeededRandom random) {
        return random.oneIn(10) ? 0 : random.between(1, 300);
    }

    static boolean isValid(Kind kind, long ttl) {
        return ttl > 0 && KindGenerators.of(kind).mayExpire();
    }

    void apply(ExpireObject expire) {
        ObjectModel object = world.names.get(expire.getName());
        if (object == null) {
            world.decided(false);
        } else if (expire.hasTtlNanos() && !isValid(object.kind, expire.getTtlNanos())) {
            world.refused(RefusalCode.INVALID_ARGUMENT);
        } else {
            set(object, expire.getTtlNanos());
            world.decided(true);
        }
    }

    /** Replaces the time to live; 0 removes it. */
    void set(ObjectModel object, long ttl) {
        world.touched(object.id);
        world.waits.alarms.remove(new WaitModel.Alarm(object.deadline, object.id, ORDER, null));
        object.deadline = ttl == 0 ? 0 : world.now() + ttl;
        if (ttl != 0) {
            world.waits.alarms.add(new WaitModel.Alarm(object.deadline, object.id, ORDER, null));
        }
    }
}
