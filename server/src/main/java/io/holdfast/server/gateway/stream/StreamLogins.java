// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.gateway.stream;

import io.holdfast.server.access.Authenticator;
import io.holdfast.server.access.Login;
import io.holdfast.server.access.LoginException;
import io.holdfast.server.gateway.admission.Permissions;
import io.holdfast.statemachine.access.Policy;
import io.holdfast.statemachine.log.SessionMode;
import io.holdfast.statemachine.rows.SessionRow;
import java.util.List;

/** Checks the credentials of session streams when they begin, and again while they are open. Safe for any thread. */
final class StreamLogins {
    private final Authenticator authenticator;
    private final Permissions permissions;
    private final OpenStreams open;

    StreamLogins(Authenticator authenticator, Permissions permissions, OpenStreams open) {
        this.open = open;
        this.authenticator = authenticator;
        this.permissions = permissions;
    }

    /** Runs an action, maybe on another thread, if the credentials of the stream are valid. Else it ends the stream. */
    void authenticate(SessionStream stream, Policy policy, Runnable action) {
        if (stream.identity.mode() != SessionMode.STREAM) {
            continueAs(stream.identity.login(), stream, action);
            return;
        }
        var _ = authenticator
                .authenticate(stream.identity.credentials(), policy)
                .whenComplete((login, failure) -> {
                    if (failure != null) {
                        stream.refuseLogin(LoginException.of(failure));
                    } else {
                        continueAs(login, stream, action);
                    }
                });
    }

    private void continueAs(Login login, SessionStream stream, Runnable action) {
        try {
            String tooMany = stream.identity.loggedIn(login);
            if (tooMany == null) {
                tooMany = open.loggedIn(stream, login.user());
            }
            if (tooMany != null) {
                stream.refuse(tooMany, true);
            } else {
                action.run();
            }
        } catch (RuntimeException e) { // the future would swallow it
            stream.failed(e);
        }
    }

    /** Returns whether the stream may resume the session. Else it ends the stream. */
    boolean mayResume(SessionStream stream, SessionRow session, Policy policy) {
        if (stream.identity.mayOwn(session.getUser(), policy) && stream.identity.mode() == session.getMode()) {
            return true;
        }
        String detail = "The session belongs to another user, or to none. Open a new session.";
        permissions.refused(stream.identity.login(), "Resume", detail);
        stream.refuse(detail, false);
        return false;
    }

    /** Ends the streams whose credentials have expired or were revoked. Their clients may resume with newer ones. */
    void endInvalid(List<SessionStream> streams, Policy policy) {
        for (SessionStream stream : streams) {
            if (stream.session() != null && !stream.identity.isValid(policy)) {
                String detail = "The credentials of this connection are no longer valid.";
                permissions.refused(stream.identity.login(), "Connection", detail);
                stream.refuse(detail, true);
            }
        }
    }
}
