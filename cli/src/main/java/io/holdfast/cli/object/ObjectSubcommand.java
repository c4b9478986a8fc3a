// SPDX-License-Identifier: Apache-2.0
package io.holdfast.cli.object;

import io.holdfast.cli.common.ExitCode;
import io.holdfast.client.HoldfastClient;
import io.holdfast.client.dict.SharedDict;
import io.holdfast.client.election.ElectionInfo;
import io.holdfast.client.election.ElectionOptions;
import io.holdfast.client.election.SharedElection;
import io.holdfast.client.errors.NoSuchObjectException;
import io.holdfast.client.errors.ObjectMismatchException;
import io.holdfast.client.inspect.ObjectInfo;
import io.holdfast.client.inspect.ObjectKind;
import io.holdfast.client.lock.LockInfo;
import io.holdfast.client.lock.LockOptions;
import io.holdfast.client.lock.LockTableInfo;
import io.holdfast.client.lock.RLockOptions;
import io.holdfast.client.lock.ReadWriteLockInfo;
import io.holdfast.client.lock.SharedMutex;
import io.holdfast.client.lock.SharedReadWriteLock;
import io.holdfast.server.remote.CommandFailedException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.Optional;
import picocli.CommandLine.Parameters;

/** Command that uses one named object. */
abstract class ObjectSubcommand extends SessionSubcommand {
    /** Timeout of a wait for which the user has named none. */
    static final Duration FOREVER = ChronoUnit.FOREVER.getDuration();

    @Parameters(index = "0", paramLabel = "NAME", description = "The name of the object.")
    String name = "";

    /** Returns the state of the object; empty if no object has the name. */
    final Optional<ObjectInfo> find(HoldfastClient client) {
        try {
            return Optional.of(client.inspect(name));
        } catch (NoSuchObjectException e) {
            return Optional.empty();
        }
    }

    /** Reports an object that the command has created, because its name may be misspelt. Returns the object. */
    final <T> T created(String kind, T object) {
        reportCreated(kind);
        return object;
    }

    final void reportCreated(String kind) {
        warn("created the " + kind + " '" + name + "'");
    }

    /** Opens an existing Lock or RLock with its own options. */
    final SharedMutex mutex(HoldfastClient client, ObjectInfo found) {
        if (found instanceof ReadWriteLockInfo) {
            return readWriteLock(client, found).writeLock();
        }
        if (!(found instanceof LockInfo lock)) {
            throw wrongKind(found, found instanceof LockTableInfo ? "--lock-key for it" : "a lock");
        }
        return lock.object().kind() == ObjectKind.RLOCK
                ? client.rlock(name, new RLockOptions(lock.lockDelay(), lock.onDeadlock()))
                : client.lock(name, new LockOptions(lock.owned(), lock.lockDelay(), lock.onDeadlock()));
    }

    /** Opens a dict, whether it is sorted or not. A new one is not sorted. */
    final SharedDict<String, Object> dict(HoldfastClient client) {
        return dict(client, name);
    }

    static SharedDict<String, Object> dict(HoldfastClient client, String name) {
        try {
            return client.dict(name);
        } catch (ObjectMismatchException e) {
            ObjectInfo found = client.inspect(name);
            if (found.object().kind() != ObjectKind.DICT) {
                throw wrongKind(name, found, "a dict");
            }
            return client.sortedDict(name);
        }
    }

    /** Returns the lock of a key of an existing table, which is opened with its own options. */
    final SharedMutex mutex(HoldfastClient client, ObjectInfo found, String key) {
        if (!(found instanceof LockTableInfo table)) {
            throw wrongKind(found, "a lock table for --lock-key");
        }
        return client.locks(name, new RLockOptions(table.lockDelay(), table.onDeadlock()))
                .get(key);
    }

    /** Opens an existing election with its own options. */
    final SharedElection<Object> election(HoldfastClient client, ObjectInfo found) {
        if (!(found instanceof ElectionInfo election)) {
            throw wrongKind(found, "an election");
        }
        return client.election(name, client.codec(Object.class), new ElectionOptions(election.lockDelay()));
    }

    /** Opens an existing read/write lock with its own options. */
    final SharedReadWriteLock readWriteLock(HoldfastClient client, ObjectInfo found) {
        if (!(found instanceof ReadWriteLockInfo lock)) {
            throw wrongKind(found, "a read/write lock for --read and --write");
        }
        return client.readWriteLock(name, lock.options());
    }

    final CommandFailedException wrongKind(ObjectInfo found, String needed) {
        return wrongKind(name, found, needed);
    }

    static CommandFailedException wrongKind(String name, ObjectInfo found, String needed) {
        return new CommandFailedException("'" + name + "' has the kind "
                + found.object().kind().name().toLowerCase(Locale.ROOT) + ", but this command needs " + needed);
    }

    /** Refuses a text of the wrong length as wrong usage, before the command creates its object. */
    final void requireBytes(String option, String text, int least, int most) {
        int bytes = text.getBytes(StandardCharsets.UTF_8).length;
        if (bytes < least || bytes > most) {
            throw usage(option + " has " + bytes + " bytes; use " + least + " to " + most);
        }
    }

    final int timedOut(String problem) {
        warn(problem);
        return ExitCode.TIMED_OUT;
    }
}
