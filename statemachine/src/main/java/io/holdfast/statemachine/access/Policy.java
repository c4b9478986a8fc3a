// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.access;

import com.google.protobuf.ByteString;
import io.holdfast.protocol.v1.AccessRules;
import io.holdfast.protocol.v1.Feed;
import io.holdfast.protocol.v1.Grant;
import io.holdfast.protocol.v1.Refusal;
import io.holdfast.protocol.v1.RefusalCode;
import io.holdfast.protocol.v1.Right;
import io.holdfast.protocol.v1.Role;
import io.holdfast.protocol.v1.Token;
import io.holdfast.protocol.v1.User;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Access rules with indexes. Immutable, so any thread may use it. */
public final class Policy {
    /** Name of the user that has all rights. */
    public static final String ROOT = "root";

    /** Policy of a new cluster, which allows everything. */
    public static final Policy OPEN = new Policy(AccessRules.getDefaultInstance());

    private static final Grant ADMIN =
            Grant.newBuilder().setRight(Right.RIGHT_ADMIN).setPrefix(true).build();

    private final AccessRules rules;
    private final NavigableMap<Long, User> byId = new TreeMap<>();
    private final Map<String, User> byName = new TreeMap<>();
    private final Map<String, User> byCertificate = new TreeMap<>();
    private final Map<String, Role> roles = new TreeMap<>();
    private final Map<ByteString, Token> tokens = new TreeMap<>(ByteString.unsignedLexicographicalComparator());

    /** Indexes valid rules. */
    public Policy(AccessRules rules) {
        this.rules = rules;
        for (User user : rules.getUsersList()) {
            byId.put(user.getId(), user);
            byName.put(user.getName(), user);
            user.getCertificatesList().forEach(name -> byCertificate.put(name, user));
        }
        rules.getRolesList().forEach(role -> roles.put(role.getName(), role));
        rules.getTokensList().forEach(token -> tokens.put(token.getDigest(), token));
    }

    /** Returns the rules, including the hashes of passwords and tokens. */
    public AccessRules rules() {
        return rules;
    }

    /** Returns whether callers need authentication and rights. */
    public boolean isEnabled() {
        return rules.getEnabled();
    }

    /** Returns the user with that id; null if there is none. */
    public @Nullable User user(long id) {
        return byId.get(id);
    }

    /** Returns the next id of a user, or the first one after the last. There must be a user. */
    public long userAfter(long id) {
        Long next = byId.higherKey(id);
        return next != null ? next : byId.firstKey();
    }

    /** Returns the user with that name; null if there is none. */
    public @Nullable User user(String name) {
        return byName.get(name);
    }

    /** Returns the user for a name in a certificate, such as {@code CN=billing}; null if there is none. */
    public @Nullable User userOfCertificate(String name) {
        return byCertificate.get(name);
    }

    /** Returns the token with that SHA-256, even if it has expired; null if there is none. */
    public @Nullable Token token(ByteString digest) {
        return tokens.get(digest);
    }

    /** Returns the name of a user; empty if there is none. */
    public String nameOf(long id) {
        User user = user(id);
        return user == null ? "" : user.getName();
    }

    /** Returns whether the user has all rights. */
    public boolean isAdmin(long user) {
        return allows(user, Right.RIGHT_ADMIN, "");
    }

    /** Returns whether the user has the right to the object with that name. */
    public boolean allows(long user, Right right, String name) {
        return hasGrant(
                user,
                right,
                grant -> grant.getPrefix() ? name.startsWith(grant.getName()) : name.equals(grant.getName()));
    }

    /** Returns whether the user may read, write or manage all objects whose names begin with the prefix. */
    public boolean covers(long user, String prefix) {
        return Stream.of(Right.RIGHT_READ, Right.RIGHT_WRITE, Right.RIGHT_MANAGE)
                .anyMatch(right ->
                        hasGrant(user, right, grant -> grant.getPrefix() && prefix.startsWith(grant.getName())));
    }

    /** Returns why the user may not watch the feed; null if one grant lets it read all names of the feed. */
    public @Nullable Refusal watchRefusal(long user, Feed feed) {
        Grant wanted = Grant.newBuilder()
                .setRight(Right.RIGHT_READ)
                .setName(feed.getName())
                .setPrefix(feed.getPrefix())
                .build();
        if (has(user, wanted)) {
            return null;
        }
        String name = CommandCheck.quoted(feed.getName());
        return denial(user, Right.RIGHT_READ, feed.getPrefix() ? "all names that begin with " + name : name);
    }

    /** Returns the first grant that lets the user create objects; null for an administrator, or if there is none. */
    public @Nullable Grant firstGrantToCreate(long user) {
        return isAdmin(user)
                ? null
                : grants(user).stream()
                        .filter(grant -> grant.getRight() == Right.RIGHT_CREATE)
                        .findFirst()
                        .orElse(null);
    }

    /** Returns whether the user has the right to any name. */
    boolean allowsSomewhere(long user, Right right) {
        return hasGrant(user, right, grant -> true);
    }

    private boolean hasGrant(long user, Right right, Predicate<Grant> matches) {
        for (List<Grant> grants : grantsByRole(user)) {
            for (Grant grant : grants) {
                if (grant.getRight() == Right.RIGHT_ADMIN || (grant.getRight() == right && matches.test(grant))) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Returns the narrowest grant by which the user has the right to the name; null if there is none. */
    @Nullable
    Grant grantFor(long user, Right right, String name) {
        Grant wanted = Grant.newBuilder().setRight(right).setName(name).build();
        return grants(user).stream()
                .filter(grant ->
                        grant.getRight() == Right.RIGHT_ADMIN || (grant.getRight() == right && includes(grant, wanted)))
                .max(Comparator.<Grant>comparingInt(grant -> grant.getName().length())
                        .thenComparing(grant -> !grant.getPrefix()))
                .map(grant -> grant.getRight() == right
                        ? grant
                        : ADMIN.toBuilder().setRight(right).build())
                .orElse(null);
    }

    /** Returns whether the user has this grant, or a wider one. */
    boolean has(long user, Grant wanted) {
        return hasGrant(user, wanted.getRight(), grant -> includes(grant, wanted));
    }

    private static boolean includes(Grant wider, Grant wanted) {
        return wider.getPrefix()
                ? wanted.getName().startsWith(wider.getName())
                : !wanted.getPrefix() && wanted.getName().equals(wider.getName());
    }

    int grantCount(long user) {
        int count = 0;
        for (List<Grant> grants : grantsByRole(user)) {
            count += grants.size();
        }
        return count;
    }

    /** Returns all grants of the user. */
    List<Grant> grants(long user) {
        return grantsByRole(user).stream().flatMap(List::stream).toList();
    }

    private List<List<Grant>> grantsByRole(long id) {
        User user = byId.get(id);
        if (!isEnabled()
                || id == Caller.NODE.user()
                || (user != null && user.getName().equals(ROOT))) {
            return List.of(List.of(ADMIN));
        }
        List<List<Grant>> grants = new ArrayList<>();
        for (String role : user == null ? List.<String>of() : user.getRolesList()) {
            grants.add(roles.getOrDefault(role, Role.getDefaultInstance()).getGrantsList());
        }
        return List.copyOf(grants);
    }

    /**
     * Returns the refusal of a user that lacks a right.
     *
     * @param target the object, for example {@code 'jobs/7'}
     */
    public Refusal denial(long user, Right right, String target) {
        String detail = nameOf(user).isEmpty()
                ? "The cluster needs authentication, and the caller has no user. Connect with credentials."
                : "The user '" + nameOf(user) + "' lacks the right '" + text(right) + "' to " + target
                        + ". An administrator can grant it with 'holdfast grant add'.";
        return Refusal.newBuilder()
                .setCode(RefusalCode.PERMISSION_DENIED)
                .setDetail(detail)
                .build();
    }

    /** Returns the right as users write it, for example {@code read}. */
    public static String text(Right right) {
        return right.name().replace("RIGHT_", "").toLowerCase(Locale.ROOT);
    }
}
