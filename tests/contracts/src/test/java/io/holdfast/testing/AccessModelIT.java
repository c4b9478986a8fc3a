// SPDX-License-Identifier: Apache-2.0
package io.holdfast.testing;

import static io.holdfast.protocol.v1.Right.RIGHT_CREATE;
import static io.holdfast.protocol.v1.Right.RIGHT_MANAGE;
import static io.holdfast.protocol.v1.Right.RIGHT_READ;
import static io.holdfast.protocol.v1.Right.RIGHT_WRITE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.holdfast.client.HoldfastClient;
import io.holdfast.client.dict.SharedDict;
import io.holdfast.client.errors.PermissionDeniedException;
import io.holdfast.client.inspect.ObjectEntry;
import io.holdfast.client.lock.LockHandle;
import io.holdfast.protocol.v1.AccessChange;
import io.holdfast.protocol.v1.Grant;
import io.holdfast.protocol.v1.Right;
import io.holdfast.protocol.v1.Role;
import io.holdfast.protocol.v1.TakeSnapshotRequest;
import io.holdfast.protocol.v1.TransferLeadershipRequest;
import io.holdfast.protocol.v1.UserChange;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Compares a cluster with a model of the rights, under random grants, revocations and calls of several users, across
 * failovers and restarts from snapshots. Options: {@code -Dseed=7 -Dsteps=20000}.
 */
@Timeout(1_800)
@Tag("nightly")
class AccessModelIT {
    private static final List<String> USERS = List.of("u0", "u1", "u2", "u3", "u4", "u5");
    private static final List<String> ROLES = List.of("r0", "r1", "r2");
    private static final List<String> NAMES = List.of("a", "a/1", "a/2", "ab", "b/1");
    private static final List<String> PREFIXES = List.of("", "a", "a/", "b/");
    private static final List<Right> RIGHTS = List.of(RIGHT_READ, RIGHT_WRITE, RIGHT_CREATE, RIGHT_MANAGE);

    private final long seed = Long.getLong("seed", 1);
    private final Random random = new Random(seed);

    // The model. Each name is a dict, and the same name with ".lock" is a lock that app holds.
    private final Set<Map.Entry<String, Grant>> grants = new HashSet<>();
    private final Set<Map.Entry<String, String>> roles = new HashSet<>();
    private final Set<String> existing = new TreeSet<>();

    private final Map<String, HoldfastClient> clients = new HashMap<>();
    private final Map<Map.Entry<String, String>, SharedDict<String, Long>> opened = new HashMap<>();
    private final Map<Map.Entry<String, String>, CompletableFuture<LockHandle>> waits = new HashMap<>();
    private final Map<String, Integer> verdicts = new TreeMap<>();
    private Administrator root;

    @Test
    void cluster_allowsExactlyWhatTheModelAllows() throws Exception {
        try (HoldfastTestCluster cluster = HoldfastTestCluster.builder()
                .nodes(3)
                .secure(true)
                .ttl(Duration.ofMinutes(2))
                .grace(Duration.ofMinutes(1))
                .start()) {
            prepare(cluster);
            int steps = Integer.getInteger("steps", 1_800);
            for (int step = 1; step <= steps; step++) {
                if (random.nextInt(5) == 0) {
                    changeRules();
                } else {
                    call(pick(USERS), pick(NAMES));
                }
                if (step % (steps / 4) == 0) {
                    restartLeaderFromASnapshot(cluster);
                }
            }
            cluster.requireEqualStates();
            System.out.println("seed " + seed + ": " + verdicts);
            assertThat(verdicts).as("each call was allowed and refused").hasSize(14);
        }
    }

    private void prepare(HoldfastTestCluster cluster) throws InterruptedException {
        root = new Administrator(cluster);
        ROLES.forEach(role -> root.change(AccessChange.newBuilder().setAddRole(role)));
        for (String user : USERS) {
            root.change(
                    AccessChange.newBuilder().setAddUser(UserChange.newBuilder().setName(user)));
            String token = root.token(user).getToken();
            clients.put(user, cluster.connect(builder -> builder.token(token)));
        }
        HoldfastClient app = cluster.connect();
        for (String name : NAMES) {
            app.lock(name + ".lock").acquire();
            existing.add(name + ".lock");
        }
    }

    private static void restartLeaderFromASnapshot(HoldfastTestCluster cluster) {
        int leader = cluster.leader();
        cluster.admin()
                .member("n" + leader)
                .call(Administrator.PATIENCE, admin -> admin.takeSnapshot(TakeSnapshotRequest.getDefaultInstance()));
        cluster.stopNode(leader);
        cluster.restartNode(leader);
        // The node that has read the rules from its snapshot decides the next calls.
        if (cluster.leader() != leader) {
            TransferLeadershipRequest back =
                    TransferLeadershipRequest.newBuilder().setNode("n" + leader).build();
            cluster.admin()
                    .leader(Administrator.PATIENCE)
                    .call(Administrator.PATIENCE, admin -> admin.transferLeadership(back));
        }
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private boolean allows(String user, String name, Right... anyOf) {
        return grants.stream()
                .filter(grant -> roles.contains(Map.entry(user, grant.getKey())))
                .map(Map.Entry::getValue)
                .anyMatch(grant -> List.of(anyOf).contains(grant.getRight())
                        && (name.equals(grant.getName()) || (grant.getPrefix() && name.startsWith(grant.getName()))));
    }

    private boolean isVisible(String user, String name) {
        return allows(user, name, RIGHTS.toArray(Right[]::new));
    }

    private void changeRules() {
        String role = pick(ROLES);
        if (random.nextInt(4) == 0) {
            String user = pick(USERS);
            UserChange.Builder change = UserChange.newBuilder().setName(user);
            root.change(AccessChange.newBuilder()
                    .setChangeUser(
                            toggle(roles, Map.entry(user, role))
                                    ? change.addAddRoles(role)
                                    : change.addRemoveRoles(role)));
        } else {
            Grant grant = someGrant(role);
            Role.Builder change = Role.newBuilder().setName(role).addGrants(grant);
            root.change(
                    toggle(grants, Map.entry(role, grant))
                            ? AccessChange.newBuilder().setGrant(change)
                            : AccessChange.newBuilder().setRevoke(change));
        }
        waits.entrySet()
                .removeIf(
                        wait -> !checkWait(wait.getKey().getKey(), wait.getKey().getValue(), wait.getValue()));
    }

    /** Prefers an existing grant if the role has many, so that about half of the calls are allowed. */
    private Grant someGrant(String role) {
        List<Grant> own = grants.stream()
                .filter(grant -> grant.getKey().equals(role))
                .map(Map.Entry::getValue)
                .sorted(Comparator.comparing(Grant::toString))
                .toList();
        boolean isPrefix = random.nextInt(3) > 0;
        return random.nextInt(10) < own.size()
                ? pick(own)
                : Grant.newBuilder()
                        .setRight(pick(RIGHTS))
                        .setName(pick(isPrefix ? PREFIXES : NAMES))
                        .setPrefix(isPrefix)
                        .build();
    }

    private static <T> boolean toggle(Set<T> set, T element) {
        return !set.remove(element) && set.add(element);
    }

    /** Requires that a wait continues exactly if its user has the right, and returns whether it does. */
    private boolean checkWait(String user, String lock, CompletableFuture<LockHandle> wait) {
        boolean isAllowed = allows(user, lock, RIGHT_WRITE);
        check("wait", isAllowed, () -> {
            if (isAllowed) {
                assertThat(wait).isNotDone();
            } else {
                Throwable refusal =
                        catchThrowable(() -> wait.get(1, TimeUnit.MINUTES)).getCause();
                throw (PermissionDeniedException) refusal;
            }
        });
        return isAllowed;
    }

    private void call(String user, String name) {
        HoldfastClient client = clients.get(user);
        SharedDict<String, Long> dict = opened.get(Map.entry(user, name));
        int choice = random.nextInt(dict == null ? 4 : 10);
        if (choice == 0) {
            assertThat(client.objects("").stream().map(ObjectEntry::name))
                    .as("seed %d", seed)
                    .containsExactlyElementsOf(existing.stream()
                            .filter(each -> isVisible(user, each))
                            .toList());
        } else if (choice == 1) {
            beginWait(client, user, name + ".lock");
        } else if (choice < 4) {
            boolean isNew = !existing.contains(name);
            check(isNew ? "create" : "open", isNew ? allows(user, name, RIGHT_CREATE) : isVisible(user, name), () -> {
                opened.put(Map.entry(user, name), client.dict(name));
                existing.add(name);
            });
        } else if (choice < 6) {
            check("read", allows(user, name, RIGHT_READ), () -> dict.get("k"));
        } else if (choice < 8) {
            check("write", allows(user, name, RIGHT_WRITE), () -> dict.put("k", 1L));
        } else if (choice == 8) {
            check("inspect", allows(user, name, RIGHT_READ, RIGHT_WRITE, RIGHT_MANAGE), () -> client.inspect(name));
        } else {
            check("delete", allows(user, name, RIGHT_MANAGE), () -> {
                client.delete(name);
                existing.remove(name);
                opened.keySet().removeIf(key -> key.getValue().equals(name));
            });
        }
    }

    private void beginWait(HoldfastClient client, String user, String lock) {
        if (isVisible(user, lock) && !waits.containsKey(Map.entry(user, lock))) {
            CompletableFuture<LockHandle> wait = client.lock(lock).acquireAsync();
            client.objects("none"); // follows the acquire, so that it is in the log before the next change
            if (checkWait(user, lock, wait)) {
                waits.put(Map.entry(user, lock), wait);
            }
        }
    }

    private void check(String call, boolean isAllowed, Runnable action) {
        boolean wasAllowed = true;
        try {
            action.run();
        } catch (PermissionDeniedException e) {
            wasAllowed = false;
        }
        assertThat(wasAllowed)
                .as("seed %d: %s with %s and %s", seed, call, roles, grants)
                .isEqualTo(isAllowed);
        verdicts.merge(call + (isAllowed ? " allowed" : " refused"), 1, Integer::sum);
    }
}
