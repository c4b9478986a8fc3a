// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.audit;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.google.common.base.Ascii;
import io.holdfast.protocol.text.Printable;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.Locale;

/**
 * Line of the audit log. No component may contain a secret.
 *
 * @param user the name of the user; empty if there is none
 * @param address the IP address of the caller
 * @param action for example {@code TransferLeadership}
 * @param detail the arguments, or the reason of a refusal
 */
public record AuditEvent(Instant time, String user, String address, String action, Outcome outcome, String detail) {
    private static final JsonFactory JSON = new JsonFactory();

    /** Maximum length of a text. Callers choose parts of the texts. */
    private static final int MAX_CHARACTERS = 2_000;

    /** Result of an action. */
    public enum Outcome {
        DONE,

        /** The action has failed, or its result is not known. */
        FAILED,

        /** The cluster has executed a deletion, a forced release, or a change in the console. */
        ACCEPTED,

        /** The leader has admitted such an action, and has not found its outcome. */
        UNKNOWN,

        /** The certificate, the credentials or the rights did not suffice. */
        REFUSED
    }

    public AuditEvent {
        user = Ascii.truncate(user, MAX_CHARACTERS, "...");
        detail = Ascii.truncate(detail, MAX_CHARACTERS, "...");
    }

    String toJson() {
        StringWriter line = new StringWriter();
        try (JsonGenerator json = JSON.createGenerator(line)) {
            json.writeStartObject();
            json.writeStringField("time", time.toString());
            json.writeStringField("user", user);
            json.writeStringField("address", address);
            json.writeStringField("action", action);
            json.writeStringField("outcome", outcome.name().toLowerCase(Locale.ROOT));
            json.writeStringField("detail", detail);
            json.writeEndObject();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return Printable.lines(line.toString());
    }
}
