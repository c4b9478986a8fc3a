// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.access;

import io.holdfast.protocol.Limits;
import io.holdfast.protocol.v1.AccessChange;
import io.holdfast.protocol.v1.AccessRules;
import io.holdfast.protocol.v1.Grant;
import io.holdfast.protocol.v1.NewToken;
import io.holdfast.protocol.v1.Right;
import io.holdfast.protocol.v1.Role;
import io.holdfast.protocol.v1.Token;
import io.holdfast.protocol.v1.User;
import io.holdfast.protocol.v1.UserChange;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;

/** Applies one change to a copy of the access rules. */
public final class RulesEditor {
    private static final long MIN_TOKEN_MILLIS = 1_000;
    private static final long MAX_TOKEN_MILLIS = 10L * 366 * 24 * 3_600_000;
    private static final int DESCRIPTION_BYTES = 256;
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9_.@-]{0,63}");
    private static final Pattern CERTIFICATE = Pattern.compile("(CN|DNS|URI|EMAIL)=\\P{Cntrl}{1,255}");

    private final Policy before;
    private final long revision;
    private final Map<String, User> users = new TreeMap<>();
    private final Map<String, Role> roles = new TreeMap<>();
    private final List<Token> tokens;
    private boolean enabled;

    private RulesEditor(Policy before, long revision) {
        this.before = before;
        this.revision = revision;
        this.tokens = new ArrayList<>(before.rules().getTokensList());
        this.enabled = before.isEnabled();
        before.rules().getUsersList().forEach(user -> users.put(user.getName(), user));
        before.rules().getRolesList().forEach(role -> roles.put(role.getName(), role));
    }

    /**
     * Returns the rules after a change.
     *
     * @param revision the id of a new user or token
     */
    public static AccessRules apply(Policy before, AccessChange change, long revision) throws InvalidChangeException {
        RulesEditor editor = new RulesEditor(before, revision);
        editor.apply(change);
        return editor.result();
    }

    /** Returns whether a change can take a right from a user. */
    public static boolean mayRevoke(AccessChange change) {
        return change.getEnable()
                || change.hasRemoveUser()
                || change.hasRemoveRole()
                || change.hasRevoke()
                || change.getChangeUser().getRemoveRolesCount() > 0;
    }

    private void apply(AccessChange change) throws InvalidChangeException {
        switch (change.getChangeCase()) {
            case ENABLE -> enabled = change.getEnable();
            case ADD_USER -> {
                String name = newName("user", change.getAddUser().getName(), users);
                changeUser(User.newBuilder().setId(revision).setName(name), change.getAddUser());
            }
            case CHANGE_USER ->
                changeUser(
                        existing("user", change.getChangeUser().getName(), users).toBuilder(), change.getChangeUser());
            case REMOVE_USER -> {
                users.remove(existing("user", change.getRemoveUser(), users).getName());
                tokens.removeIf(token -> token.getUser().equals(change.getRemoveUser()));
            }
            case ADD_ROLE -> {
                String name = newName("role", change.getAddRole(), roles);
                roles.put(name, Role.newBuilder().setName(name).build());
            }
            case REMOVE_ROLE -> removeRole(change.getRemoveRole());
            case GRANT ->
                changeRole(change.getGrant().getName(), change.getGrant().getGrantsList(), List.of());
            case REVOKE ->
                changeRole(
                        change.getRevoke().getName(),
                        List.of(),
                        change.getRevoke().getGrantsList());
            case ADD_TOKEN -> addToken(change.getAddToken());
            case REVOKE_TOKEN ->
                require(
                        tokens.removeIf(token -> token.getId() == change.getRevokeToken()),
                        "There is no token " + change.getRevokeToken() + ". 'holdfast token list' shows all.");
            case CHANGE_NOT_SET -> throw new InvalidChangeException("The request contains no change.");
        }
    }

    private void changeUser(User.Builder user, UserChange change) throws InvalidChangeException {
        require(!change.hasPassword(), "The log must contain only the hash of a password.");
        for (String role : change.getAddRolesList()) {
            existing("role", role, roles);
        }
        for (String name : change.getAddCertificatesList()) {
            require(
                    CERTIFICATE.matcher(name).matches(),
                    "The name of a certificate is CN=, DNS=, URI= or EMAIL=, and 1 to 255 characters.");
            User owner = before.userOfCertificate(name);
            require(owner == null || owner.getId() == user.getId(), name + " stands for another user already.");
        }
        List<String> ownRoles = edited(
                user.getRolesList(), change.getAddRolesList(), change.getRemoveRolesList(), "role", name -> name);
        List<String> certificates = edited(
                user.getCertificatesList(),
                change.getAddCertificatesList(),
                change.getRemoveCertificatesList(),
                "certificate",
                name -> name);
        require(ownRoles.size() <= Limits.ROLES_PER_USER, "A user has at most " + Limits.ROLES_PER_USER + " roles.");
        if (change.hasPasswordHash()) {
            user.setPasswordHash(change.getPasswordHash());
        }
        user.clearRoles().addAllRoles(ownRoles).clearCertificates().addAllCertificates(certificates);
        users.put(user.getName(), user.build());
    }

    private void removeRole(String role) throws InvalidChangeException {
        roles.remove(existing("role", role, roles).getName());
        users.replaceAll((name, user) -> user.toBuilder()
                .clearRoles()
                .addAllRoles(user.getRolesList().stream()
                        .filter(own -> !own.equals(role))
                        .toList())
                .build());
    }

    private void changeRole(String name, List<Grant> added, List<Grant> removed) throws InvalidChangeException {
        Role role = existing("role", name, roles);
        for (Grant grant : added) {
            requireValid(grant);
        }
        List<Grant> grants = edited(
                role.getGrantsList(),
                added,
                removed,
                "grant",
                grant -> grant.toByteString().toString(StandardCharsets.ISO_8859_1));
        require(
                grants.size() <= Limits.GRANTS_PER_ROLE,
                "A role has at most " + Limits.GRANTS_PER_ROLE + " grants. Use prefixes.");
        roles.put(name, role.toBuilder().clearGrants().addAllGrants(grants).build());
    }

    private static void requireValid(Grant grant) throws InvalidChangeException {
        Right right = grant.getRight();
        require(right != Right.RIGHT_UNSPECIFIED && right != Right.UNRECOGNIZED, "The grant has no known right.");
        require(
                grant.getNameBytes().size() <= Limits.NAME_BYTES
                        && (grant.getPrefix() || !grant.getName().isEmpty()),
                "The name in a grant has 1 to " + Limits.NAME_BYTES + " bytes; a prefix may be empty.");
        require(
                right != Right.RIGHT_ADMIN || grant.getName().isEmpty(),
                "The right 'admin' applies to the whole cluster. Grant it without a name or prefix.");
    }

    private void addToken(NewToken token) throws InvalidChangeException {
        existing("user", token.getUser(), users);
        require(
                token.getTtlMillis() >= MIN_TOKEN_MILLIS && token.getTtlMillis() <= MAX_TOKEN_MILLIS,
                "A token is valid for 1 second to 10 years, not for " + token.getTtlMillis() + " ms.");
        require(
                token.getDescriptionBytes().size() <= DESCRIPTION_BYTES,
                "The description of a token has at most " + DESCRIPTION_BYTES + " bytes.");
        tokens.removeIf(old -> old.getExpiresMillis() <= token.getNowMillis());
        tokens.add(Token.newBuilder()
                .setId(revision)
                .setUser(token.getUser())
                .setDigest(token.getDigest())
                .setExpiresMillis(token.getNowMillis() + token.getTtlMillis())
                .setDescription(token.getDescription())
                .build());
    }

    private AccessRules result() throws InvalidChangeException {
        User root = users.getOrDefault(Policy.ROOT, User.getDefaultInstance());
        require(
                !enabled || !root.getPasswordHash().isEmpty() || root.getCertificatesCount() > 0,
                "Authentication needs the user 'root' with a password or a certificate ('holdfast user add root').");
        AccessRules rules = AccessRules.newBuilder()
                .setEnabled(enabled)
                .addAllUsers(users.values())
                .addAllRoles(roles.values())
                .addAllTokens(tokens)
                .build();
        require(
                rules.getSerializedSize() <= Limits.ACCESS_BYTES,
                "Users, roles and tokens would exceed " + Limits.ACCESS_BYTES + " bytes. Remove unused ones.");
        return rules;
    }

    /** Returns a list after a change. Removing a missing element fails, so that a typing error leaves no right. */
    private static <T> List<T> edited(
            List<T> list, List<T> added, List<T> removed, String what, Function<T, String> identity)
            throws InvalidChangeException {
        Map<String, T> result = new LinkedHashMap<>(); // it orders texts with one hash code, but no messages
        list.forEach(each -> result.putIfAbsent(identity.apply(each), each));
        require(
                removed.stream().map(identity).allMatch(result::containsKey),
                "A " + what + " to remove is not there, so nothing was changed.");
        removed.forEach(each -> result.remove(identity.apply(each)));
        added.forEach(each -> result.putIfAbsent(identity.apply(each), each));
        return List.copyOf(result.values());
    }

    private static String newName(String what, String name, Map<String, ?> existing) throws InvalidChangeException {
        require(
                NAME.matcher(name).matches(),
                "The name of a " + what + " has 1 to 64 letters, digits, '_', '.', '@' and '-', and begins with a"
                        + " letter or digit; " + CommandCheck.quoted(name) + " does not.");
        require(!existing.containsKey(name), "The " + what + " '" + name + "' exists already.");
        return name;
    }

    private static <T> T existing(String what, String name, Map<String, T> all) throws InvalidChangeException {
        T found = all.get(name);
        if (found == null) {
            throw new InvalidChangeException("There is no " + what + " " + CommandCheck.quoted(name) + ". 'holdfast "
                    + what + " list' shows all.");
        }
        return found;
    }

    private static void require(boolean holds, String otherwise) throws InvalidChangeException {
        if (!holds) {
            throw new InvalidChangeException(otherwise);
        }
    }
}
