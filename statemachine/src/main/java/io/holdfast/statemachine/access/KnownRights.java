// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.access;

import io.holdfast.protocol.v1.Grant;
import io.holdfast.protocol.v1.Right;
import io.holdfast.statemachine.rows.Basis;
import io.holdfast.statemachine.rows.HandleRow;
import io.holdfast.statemachine.store.Tables;
import io.holdfast.statemachine.store.View;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Results of the checks for one caller, so that each runs once however many references need it. They are valid for one
 * policy, and for one item of the log: an item keeps a right that it has had, even if it deletes the container.
 */
public final class KnownRights {
    /** Grants that a search of the policy compares for one unit of work. */
    private static final int GRANTS_PER_UNIT = 32;
    /** Number of failures, or of answers of the policy, at which they are dropped.  */
    private static final int MAX_RESULTS = 32_768;
    /** Number of proofs up to which all are kept. */
    private static final int ALL_KEPT = 8_192;
    /** Distance between the containers on a path whose proofs are kept after that. */
    private static final int STRIDE = 16;
    /** Number of searches for a handle from which a scan of the session's handles may replace them. */
    private static final int SINGLE_HANDLES = 1_024;

    private final Policy policy;
    private final boolean keeps;
    private final Map<Call.Use, Proof> proofs = new LinkedHashMap<>();
    /** Number of objects that a search from the object has read in vain. */
    private final Map<Call.Use, Integer> failures = new LinkedHashMap<>();

    private final Map<Question, Boolean> allowed = new LinkedHashMap<>();
    private final Map<Question, Grant> narrowest = new LinkedHashMap<>();
    private final Map<Basis, Boolean> holding = new LinkedHashMap<>();
    private long grantsCompared;

    /** Objects to which the session may have a handle; all of them if {@link #hasAllHandles}. */
    private final Set<Long> handles = new TreeSet<>();

    private boolean hasAllHandles;
    private int handlesSearched;

    private record Question(long user, Right right, String name) {}

    /**
     * Reason for a right to an object.
     *
     * @param source the object that gives the right
     * @param name the name of the source
     * @param handle the handle to the source; null if a grant for its name gives the right
     * @param shares the bases on which the right passes from the source to the object
     * @param length the number of objects on that path, with both ends
     */
    record Proof(long source, String name, @Nullable HandleRow handle, List<Basis> shares, int length) {}

    /** @param keeps false to repeat each check, for a view that changes or for an earlier cluster version */
    public KnownRights(Policy policy, boolean keeps) {
        this.policy = policy;
        this.keeps = keeps;
    }

    boolean keeps() {
        return keeps;
    }

    /** Returns the units of work for the searches of the policy. The view counts the rows. */
    public long work() {
        return grantsCompared / GRANTS_PER_UNIT;
    }

    /** Forgets the missing rights, because a step of a transaction may have given the session a handle. */
    public void forgetFailures() {
        failures.clear();
    }

    /** Returns false only if the session has no handle to the object. Its scans read fewer rows than the searches. */
    boolean mayHaveHandle(View view, long session, long object) {
        if (keeps && !hasAllHandles && ++handlesSearched >= SINGLE_HANDLES && Integer.bitCount(handlesSearched) == 1) {
            var found = view.scan(Tables.HANDLES, Tables.HANDLES.key(session), handlesSearched / 2);
            hasAllHandles = found.size() < handlesSearched / 2;
            if (hasAllHandles) {
                found.forEach(handle -> handles.add(handle.key().number(1)));
            }
        }
        return !hasAllHandles || handles.contains(object);
    }

    /** Notes that the session gets a handle. */
    void addHandle(long object) {
        handles.add(object);
    }

    boolean allows(long user, Right right, String name) {
        return once(allowed, new Question(user, right, name), user, () -> policy.allows(user, right, name));
    }

    /** Returns the narrowest grant for a right that the user has. */
    Grant grantFor(long user, Right right, String name) {
        return once(
                narrowest,
                new Question(user, right, name),
                user,
                () -> Objects.requireNonNull(policy.grantFor(user, right, name)));
    }

    boolean holds(Basis basis) {
        return once(holding, basis, basis.getUser(), () -> policy.has(basis.getUser(), basis.getGrant()));
    }

    private <K, V> V once(Map<K, V> results, K key, long user, Supplier<V> search) {
        if (!keeps) {
            return search.get();
        }
        limit(results);
        return results.computeIfAbsent(key, absent -> {
            grantsCompared += policy.grantCount(user);
            return search.get();
        });
    }

    private static void limit(Map<?, ?> results) {
        if (results.size() >= MAX_RESULTS) {
            results.clear();
        }
    }

    @Nullable
    Proof proof(Right right, long object) {
        return proofs.get(new Call.Use(object, right));
    }

    /** Notes the proof for an object that a search has reached after {@code depth} steps. */
    void addProof(Right right, long object, Proof proof, int depth) {
        if (keeps && (proofs.size() < ALL_KEPT || depth == 0 || proof.length() % STRIDE == 0)) {
            proofs.put(new Call.Use(object, right), proof);
        }
    }

    /** Returns the proof for an object whose container passes a right on these bases. */
    Proof extend(Proof ofContainer, List<Basis> bases) {
        List<Basis> shares = ofContainer.shares();
        if (!bases.isEmpty()) {
            Stream<Basis> all = Stream.concat(shares.stream(), bases.stream());
            shares = (keeps ? all.distinct() : all).toList();
        }
        return new Proof(
                ofContainer.source(), ofContainer.name(), ofContainer.handle(), shares, ofContainer.length() + 1);
    }

    /** Returns the number of objects within which a search from this one is known to fail; 0 if none has failed. */
    int failsWithin(Right right, long object) {
        return failures.getOrDefault(new Call.Use(object, right), 0);
    }

    void addFailure(Right right, long object, int within) {
        if (keeps) {
            limit(failures);
            failures.merge(new Call.Use(object, right), within, Math::max);
        }
    }
}
