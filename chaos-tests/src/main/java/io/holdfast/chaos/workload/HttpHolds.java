// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.workload;

import static io.holdfast.chaos.workload.HttpSteps.number;

import com.fasterxml.jackson.databind.JsonNode;
import io.holdfast.chaos.cluster.Await;
import io.holdfast.chaos.http.Answer;
import io.holdfast.chaos.http.HttpSession;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Steps of {@link HttpSteps} that hold locks and permits. */
final class HttpHolds {

    /**
     * Hold of a lock, or delivery of an item.
     *
     * @param handle the text that releases or acknowledges it
     * @param numbers its result in the history
     */
    record Grant(String handle, List<Long> numbers) {}

    private HttpHolds() {}

    /** Mirrors {@link MutexWorkload}. The write has no session, so only its guard stops a holder that has expired. */
    static void lock(HttpSteps http, Worker worker) {
        Recorded<HttpObject> lock = http.open(worker, http.caller.session(), http.name(), "mutex", "");
        HttpObject value = http.open(worker, http.caller.withoutSession(), "value", "register", HttpSteps.COUNTER)
                .object();
        Recorded<HttpObject> register = new Recorded<>(value, lock.key(), worker.recorder());
        Optional<Grant> granted = lock.attempt(
                "acquire",
                it -> it.await(worker, "acquire", patience(worker), key(it))
                        .map(answer -> grant(answer, number(answer, "ticket"))));
        if (granted.isEmpty()) {
            return;
        }
        Grant grant = granted.get();
        long token = grant.numbers().get(0);
        try {
            confirm(lock, lock.object().session().leaseEnd());
            long next = register.call("read", it -> number(it.query("get"), "value")) + 1;
            worker.hold();
            register.succeeds("write", it -> write(it, grant, next), token, next);
            confirm(lock, lock.object().session().leaseEnd());
        } finally {
            lock.run("release", it -> release(it, grant).ok(), token);
        }
        if (worker.oneIn(10)) {
            register.succeeds("late-write", it -> write(it, grant, 0), token);
        }
    }

    private static boolean write(HttpObject register, Grant guard, long value) {
        return register.command("set", "'value':" + value, "'guards':['" + guard.handle() + "']")
                .unless("STALE_TOKEN")
                .isPresent();
    }

    /** Mirrors {@link LeasedLockWorkload}, without a session. */
    static void lease(HttpSteps http, Worker worker) {
        HttpSession none = http.caller.withoutSession();
        Recorded<HttpObject> lock = worker.oneIn(2)
                ? http.open(worker, none, "rlock", "named", "")
                : http.open(worker, none, "lock-table", "table", "");
        long millis = LeasedLockWorkload.LEASE.toMillis();
        long sent = System.nanoTime();
        Optional<Grant> granted = lock.attempt(
                "acquire",
                it -> it.await(worker, "acquire", "3s", key(it), "'lease':'" + millis + "ms'")
                        .map(answer -> grant(answer, leaseEnd(answer.required("lease"), sent))),
                millis);
        granted.ifPresent(grant -> {
            long end = grant.numbers().get(1);
            worker.hold();
            if (confirm(lock, end) && worker.oneIn(2)) {
                lock.succeeds(
                        "release",
                        it -> release(it, grant)
                                .unless("NOT_HELD", "HELD_BY_ANOTHER", "STALE_TOKEN")
                                .isPresent());
                return;
            }
            while (confirm(lock, end)) {
                Await.pause(10);
            }
        });
    }

    private static long leaseEnd(JsonNode lease, long sent) {
        return Math.min(sent + nanos(lease.required("waited")), System.nanoTime()) + nanos(lease.required("left"));
    }

    private static long nanos(JsonNode seconds) {
        return Duration.parse("PT" + seconds.asText()).toNanos();
    }

    /** Mirrors {@link SemaphoreWorkload}. */
    static void takePermits(HttpSteps http, Worker worker) {
        long all = SemaphoreWorkload.PERMITS;
        HttpSession session = http.caller.session();
        Recorded<HttpObject> semaphore = http.open(worker, session, "semaphore", "permits", "'permits':" + all);
        long count = 1L + worker.choose(2);
        String permits = "'permits':" + count;
        if (semaphore.succeeds(
                "acquire",
                it -> it.await(worker, "acquire", patience(worker), permits).isPresent(),
                count,
                all)) {
            worker.hold();
            confirm(semaphore, session.leaseEnd());
            semaphore.run("release", it -> it.command("release", permits).ok(), count);
        }
    }

    /** Records that the worker owns its last grant, with the remaining nanoseconds. Returns false after the lease. */
    private static boolean confirm(Recorded<HttpObject> object, long leaseEnd) {
        long now = System.nanoTime();
        if (now < leaseEnd) {
            object.recorder().noteAt(now, object.key(), "held", "", leaseEnd - now);
        }
        return now < leaseEnd;
    }

    private static Grant grant(JsonNode answer, long afterToken) {
        return new Grant(answer.required("hold").asText(), List.of(number(answer, "token"), afterToken));
    }

    private static Answer release(HttpObject lock, Grant grant) {
        return lock.session().command(lock.kind() + "/release", "'hold':'" + grant.handle() + "'");
    }

    private static String key(HttpObject lock) {
        return lock.kind().equals("lock-table") ? "'key':'key'" : "";
    }

    private static String patience(Worker worker) {
        return worker.oneIn(2) ? "forever" : HttpSteps.timeout(worker);
    }
}
