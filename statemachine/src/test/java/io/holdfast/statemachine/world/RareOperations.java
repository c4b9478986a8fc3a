// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.world;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.protocol.Limits;
import io.holdfast.protocol.v1.Outcome;
import io.holdfast.protocol.v1.RefusalCode;
import io.holdfast.protocol.v1.Reply;
import java.util.List;

/** The part of a recording with the operations, fields and tables that a {@link World} uses rarely or never. */
public final class RareOperations {
    private final RecordingLog log;
    private final long session;

    RareOperations(RecordingLog log) {
        this.log = log;
        this.session = log.open(0);
    }

    void append() {
        done("subscribe { feed { name: 'rare/' prefix: true } }"); // the operations below fill the history
        values();
        fingerprints();
        hints();
        exactMatches();
        handles();
        arrays();
        queue();
        KindGenerators.all().forEach(kind -> kind.appendRare(this));
        TransactionGenerator.appendRare(this);
        lockAndCondition();
        barrier();
        expiry();
        keptEntries();
        singleCalls();
        log.skip(session);
        refusals();
        longList();
        quotas();
        accessRules();
    }

    private void values() {
        String put = "dict { object: " + open("rare/dict", "dict {}") + " put { key { text: 'key' } value ";
        String all = "elements { null: NULL_VALUE } elements { boolean: true } elements { real: 0.5 }"
                + " elements { big_integer: '\\001\\000\\000\\000\\000\\000\\000\\000\\000' } elements { binary: 'b' }"
                + " elements { opaque { codec: 'codec' payload: 'p' } }"
                + " elements { map { entries { key { text: 'k' } value { integer: 1 } } } }";
        done(put + "{ list { " + all + " } } } }");
        done(put + "{ text: '" + "large ".repeat(12_000) + "' } } }");
        done(put + "{ integer: 0 } } }"); // its outcome has the large value
    }

    private void fingerprints() {
        String dict = "dict { object: " + open("rare/fingerprints", "dict {}");
        String key = "key { fingerprint: '0123456789abcdef' list { elements { integer: %d } } }";
        String value = "{ fingerprint: 'fedcba9876543210' opaque { codec: 'codec' payload: '%s' } }";
        done(dict + " put { " + key.formatted(1) + " value " + value.formatted("ab") + " } }");
        done(dict + " remove { " + key.formatted(2) + " expected " + value.formatted("ba") + " } }");
        done(dict + " put { " + key.formatted(2) + " value " + value.formatted("ba") + " } }");
    }

    private void singleCalls() {
        long own = log.open("mode: CALLS");
        long shared = log.open("mode: SHARED_CALLS");
        String acquire = "name: 'rare/called' opening { lock {} } request_key: 'key of 16 bytes%d' request_digest: 7"
                + " lock { acquire { owner_tag: 3 } }";
        log.send(own, acquire.formatted(1));
        log.send(own, acquire.formatted(2));
        for (int key : List.of(1, 3, 3, 4)) {
            log.send(shared, acquire.formatted(key));
        }
        log.send(shared, "cancel { request_key: 'key of 16 bytes4' }");
        log.send(shared, "cancel { request_key: 'key of 16 bytes5' }");
        log.close(own, 1);
        log.send(shared, "transaction { then { query { name: 'rare/dict' dict { size {} } } } }");
        log.send(shared, "delete { name: 'rare/called' }");
        log.tick(Limits.REQUEST_KEY_NANOS);
    }

    private void exactMatches() {
        String list = "{ list {} }";
        String tuple = "{ list { flavor: TUPLE } }";
        String dict = "dict { object: " + open("rare/exact", "dict {}");
        String value = "value { object: " + open("rare/any", "value { typecode: 'O' initial " + list + " }");
        for (String read : List.of(tuple, list)) {
            String expected = " exact: true expected " + read;
            done(dict + " put { key { integer: 1 } value " + list + " } }");
            done(dict + " replace { key { integer: 1 } value " + list + expected + " } }");
            done(dict + " remove { key { integer: 1 }" + expected + " } }");
            done(value + " compare_and_set { update " + list + expected + " } }");
            Reply reply = done("transaction { conditions { comparison { exact: true operand " + read + " query { "
                    + value + " get {} } } } } }");
            assertThat(reply.getTransaction().getSucceeded()).isEqualTo(read.equals(list));
        }
    }

    private void hints() {
        String dict = "dict { object: " + open("rare/hints", "dict {}");
        for (String flavor : List.of("TUPLE", "LIST", "FROZEN_SET", "SET")) {
            done(dict + " put { value { integer: 1 } key { original: 'o' list { flavor: " + flavor
                    + " elements { opaque { codec: 'codec' canonical: true } } } } } }");
        }
    }

    /** Passes an object through a value, an attachment and a wait, and collects the cycle that remains. */
    private void handles() {
        long any = opened(session, "create { parameters { value { typecode: 'O' initial { integer: 1 } } } }");
        String holder = "{ opaque { codec: 'codec' references { kind: 3 object: " + any + " } } }";
        String queue = "queue { object: " + open("rare/attached", "queue {} attachment " + holder);
        long taker = log.openAcknowledging();
        log.send(taker, "retain_results: true " + queue + " get { max: 1 } }");
        done(queue + " put { values " + holder + " } }");
        done(taker, "acknowledged: 1 retain { object: " + any + " }");
        done("value { object: " + any + " compare_and_set { expected { integer: 1 } update " + holder + " } }");
        done("retain_results: true value { object: " + any + " get_and_set { value " + holder + " } }");
        log.collect();
        done("delete { name: 'rare/attached' }");
        List.of(session, session, taker, taker).forEach(by -> done(by, "drop { object: " + any + " }"));
        log.collect();
    }

    private void arrays() {
        open("rare/text", "array { typecode: 'u' initial { text: 'text' } }");
        open("rare/reals", "array { typecode: 'd' initial { reals { values: 0.5 } } }");
        open("rare/unsigned", "array { typecode: 'Q' initial { unsigned { values: 1 } } }");
        String array = "array { object: " + open("rare/array", "array { typecode: 'q' length: 2000 }");
        done(array + " set { index: 1 value { integer: 1 } } }");
        done(array + " compare_and_set { index: 1 expected { integer: 1 } update { integer: 2 } } }");
        done(array + " get_and_add { index: 1 delta { integer: 1 } } }");
        done(array + " add_and_get { index: -1 delta { integer: 1 } } }");
        done(array + " get_and_set { index: 1 value { integer: 0 } } }");
        done(array + " set_range { slice { start: 1023 stop: 1025 } cells { integers { values: [1, 2] } } } }");
    }

    private void queue() {
        long dead = open("rare/dead", "queue {}");
        String parameters = "queue { maxsize: 9 max_deliveries: 1 dead_letter: " + dead + " }";
        String queue = "queue { object: " + open("rare/queue", parameters);
        done(queue + " put { " + "values { integer: 1 } ".repeat(6) + "timeout_nanos: 1 owner_tag: 1 } }");
        long first = firstId(done(queue + " get { max: 2 deliver: true timeout_nanos: 1 owner_tag: 1 } }"));
        done(queue + " ack { ids: " + first + " } }");
        done(queue + " nack { ids: " + (first + 1) + " } }");
        done(queue + " get { max: 1 } }");
        done(queue + " put { values { integer: 1 } returned_ids: " + (first + 2) + " returned_deliveries: 0 } }");
        done(queue + " get { max: 1 } }");
        done(queue + " task_done { count: 1 } }");
        done(queue + " remove { value { integer: 1 } after: " + (first + 3) + " } }");
        done(queue + " remove_item { id: " + (first + 3) + " } }");
        done(queue + " redrive { max: 1 dead_letter: " + dead + " after: 1 through: " + Long.MAX_VALUE + " } }");
        done(queue + " put { " + "values { integer: 1 } ".repeat(10) + "beyond_maxsize: true } }");
        done(queue + " clear {} }");
        done(queue + " join { timeout_nanos: 0 owner_tag: 1 } }");
        done(queue + " shutdown { immediate: true } }");
    }

    private void lockAndCondition() {
        open("rare/unowned", "lock { ownership: OWNERSHIP_NONE }");
        open("rare/unowned-permits", "semaphore { ownership: OWNERSHIP_NONE }");
        long lock = open("rare/rlock", "rlock { lock_delay_nanos: 1 on_deadlock: ON_DEADLOCK_WAIT }");
        String owner = " owner_tag: 1 token: " + token(done("lock { object: " + lock + " acquire { owner_tag: 1 } }"));
        String condition = "condition { object: " + open("rare/condition", "condition { lock: " + lock + " }");
        done(condition + owner + " notify { count: 1 } }");
        done(condition + owner + " notify { all: true } }");
        done("lock { object: " + lock + " release {" + owner + " } }");
        long token = token(done("lock { object: " + lock + " acquire { owner_tag: 1 } }"));
        done(condition + " owner_tag: 1 token: " + token + " wait { timeout_nanos: 0 } }");
    }

    private void barrier() {
        String barrier = "barrier { object: " + open("rare/barrier", "barrier { parties: 1 timeout_nanos: 9 }");
        done(barrier + " wait {} }");
        Reply run = done(barrier + " wait { has_action: true } }");
        done(barrier + " action_done { failed: true round: "
                + run.getBarrier().getRunAction().getRound() + " } }");
        done(barrier + " reset {} }");
        done(barrier + " abort {} }");
    }

    private void keptEntries() {
        String dict = "dict { object: " + open("rare/kept", "dict {}");
        String put = dict + " binding { tag: 7 } put_if_absent { key { integer: %d } value { integer: 1 } } }";
        long lost = log.open(0);
        List.of(1, 2, 3).forEach(key -> done(lost, put.formatted(key)));
        log.close(lost, 7);
        done(put.formatted(1));
        done(dict + " remove { key { integer: 2 } if_bound { tag: 7 } } }");
    }

    private void expiry() {
        done("open { name: 'rare/expiring' parameters { dict {} } ttl_nanos: 1000000000 }");
        done("expire { name: 'rare/expiring' ttl_nanos: 1 }");
    }

    /** The leader writes a refusal in place of a command that it does not admit. */
    private void refusals() {
        for (RefusalCode code : RefusalCode.values()) {
            if (code != RefusalCode.UNRECOGNIZED) {
                log.send(session, "refused { code: " + code + " }");
            }
        }
        String owner = "{ session: 1 tag: 2 client_name: 'client' host: 'host' }";
        log.send(
                session,
                "refused { code: DEADLOCK detail: 'detail' bound: 'bound' step: 1 waited: true holder " + owner
                        + " deadlock { object: 1 name: 'lock' waited_nanos: 1 held_nanos: 2 waiter " + owner
                        + " holder " + owner + " } }");
    }

    /** After the repetition, commands to the list take several entries. */
    private void longList() {
        String list = "list { object: " + open("rare/list", "list {}");
        done(list + " extend { values { integer: 3 } values { integer: 1 } values { integer: 2 } } }");
        done(list + " arrange { order: [2, 0, 1] } }");
        done(list + " keep { kept: '\\007' } }");
        done(list + " set { index: 1 value { integer: 3 } expected { integer: 3 } } }");
        done(list + " set_slice { slice { start: 1 stop: 2 } values { integer: 3 } } }");
        done(list + " insert { index: 1 exact: true values { integer: 4 } } }");
        done(list + " delete_slice { slice { start: 1 stop: 2 } } }");
        done(list + " repeat { times: " + Limits.LIST_PIECE / 2 + " } }");
        done(list + " sort { descending: true } }");
        done(list + " reverse {} }");
        log.send(session, "transaction { then { command { " + list + " reverse {} } } } }");
        done(list + " remove { value { integer: 3 } } }");
        done(list + " delete_slice { slice { step: 9 } } }");
        done(list + " clear {} }");
    }

    private void quotas() {
        String queue = "queue { object: " + open("rare/limited", "queue {}");
        String put = queue + " put { values { text: '" + "large ".repeat(1_000) + "' } } }";
        log.request(0, "quota { set { prefix: 'rare/l' bytes: 9000 objects: 9 } }");
        done(put);
        assertThat(log.send(session, put).getRefused().getBound()).isEqualTo("quota");
        assertThat(log.send(log.openAcknowledging(), queue + " get { max: 1 } }")
                        .hasDone())
                .isTrue();
        log.request(0, "quota { remove: 'rare/l' }");
        assertThat(log.send(session, "low_disk: 'n1'", put).getRefused().getBound())
                .isEqualTo("disk.low");
        done("create { parameters { event {} } }");
        log.request(0, "quota { set { prefix: 'rare/' } }");
    }

    private void accessRules() {
        long root = log.request(0, "access { add_user { name: 'root' password_hash: 'hash' } }");
        log.request(0, "access { add_role: 'workers' }");
        log.request(0, "access { add_role: 'admins' }");
        log.request(0, "access { grant { name: 'admins' grants { right: RIGHT_ADMIN prefix: true } } }");
        for (String right : new String[] {"READ", "WRITE", "CREATE", "MANAGE"}) {
            log.request(0, "access { grant { name: 'workers' " + grant(right) + " } }");
        }
        long ann = log.request(
                0, "access { add_user { name: 'ann' add_certificates: 'CN=ann' add_roles: ['workers', 'admins'] } }");
        log.request(0, "access { change_user { name: 'ann' remove_certificates: 'CN=ann' remove_roles: 'admins' } }");
        long token = log.request(
                0,
                "access { add_token { user: 'ann' ttl_millis: 1000 description: 'job' digest: 'd' now_millis: 1 } }");
        long lock = open("rare/lock", "lock { lock_delay_nanos: 1 on_deadlock: ON_DEADLOCK_REFUSE }");
        log.request(0, "access { enable: true }"); // ends the waits of the world, whose sessions have no user
        share(log.open(ann));
        lateTimers(log.open(ann), log.open(root));
        loseRight(root, log.open(ann), lock);
        log.request(root, "access { revoke_token: " + token + " }");
        log.request(root, "access { remove_role: 'admins' }");
        log.request(root, "access { remove_user: 'ann' }");
        log.request(root, "access { enable: false }");
    }

    /** Passes an anonymous object through a dead-letter queue, so that rows of each sort get bases. */
    private void share(long worker) {
        long dead = opened(worker, "open { name: 'rare/failed' parameters { queue {} } }");
        String parameters = "parameters { queue { max_deliveries: 1 dead_letter: " + dead + " } }";
        String queue = "queue { object: " + opened(worker, "open { name: 'rare/shared' " + parameters + " }");
        long shared = opened(worker, "create { parameters { dict {} } }");
        done(worker, queue + " put { values { reference { object: " + shared + " } } } }");
        done(worker, "drop { object: " + shared + " }");
        done(worker, "retain { object: " + shared + " }");
        done(worker, "drop { object: " + shared + " }");
        done(
                worker,
                queue + " nack { ids: " + firstId(done(worker, queue + " get { max: 1 deliver: true } }")) + " } }");
        done(worker, "queue { object: " + dead + " get { max: 1 } }");
    }

    /** Lets more waits time out than one entry has work for, so that their users take turns. */
    private void lateTimers(long worker, long other) {
        long event = opened(worker, "open { name: 'rare/late' parameters { event {} } }");
        for (int i = 0; i < 12; i++) {
            log.send(i < 10 ? worker : other, "event { object: " + event + " wait { timeout_nanos: 1 } }");
        }
        log.tick(1);
    }

    private static long firstId(Reply taken) {
        return taken.getQueue().getItems().getItems(0).getId();
    }

    private long opened(long by, String command) {
        return done(by, command).getOpened().getObject();
    }

    /** Lets a session wait many times, so that the revocation of its right takes several entries. */
    private void loseRight(long root, long worker, long lock) {
        String acquire = "lock { object: " + lock + " acquire { timeout_nanos: 1000000 } }";
        long token = token(log.send(worker, acquire).getDone());
        for (int i = 0; i < 40; i++) {
            log.send(worker, acquire);
        }
        log.send(worker, "open { name: 'denied' parameters { event {} } }");
        log.request(root, "force_release { lock: " + lock + " token: " + token + " }");
        log.request(root, "access { revoke { name: 'workers' " + grant("WRITE") + grant("MANAGE") + " } }");
    }

    private static long token(Reply acquired) {
        return acquired.getLock().getAcquired().getToken();
    }

    private static String grant(String right) {
        return "grants { right: RIGHT_" + right + " name: 'rare/' prefix: true } ";
    }

    /** Opens an object with parameters in protobuf's text format, and returns its id. */
    public long open(String name, String parameters) {
        return done("open { name: '" + name + "' parameters { " + parameters + " } }")
                .getOpened()
                .getObject();
    }

    /** Applies a command in protobuf's text format, which must not be refused. */
    public Reply done(String command) {
        return done(session, command);
    }

    /** Applies a command in protobuf's text format, which must wait. */
    public void parks(String command) {
        assertThat(log.send(session, command)).as(command).isEqualTo(Outcome.getDefaultInstance());
    }

    private Reply done(long by, String command) {
        Outcome outcome = log.send(by, command);
        assertThat(outcome.hasDone()).as("%s: %s", command, outcome).isTrue();
        return outcome.getDone();
    }
}
