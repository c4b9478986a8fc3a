// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.api;

import io.holdfast.protocol.v1.Refusal;
import io.holdfast.protocol.v1.RefusalCode;
import io.holdfast.server.access.LoginException;
import io.holdfast.statemachine.core.RequestKeys;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Error for the caller, with its status and the fields of its JSON. */
final class ApiError extends RuntimeException {
    private static final long serialVersionUID = 1L;
    private static final Logger LOG = LoggerFactory.getLogger(ApiError.class);
    private static final Pattern LIMIT = Pattern.compile("\\((limits\\.[a-z-]+)\\)");

    final int status;
    final transient Map<String, Object> json = new LinkedHashMap<>();
    final transient Map<String, String> headers = new HashMap<>();

    ApiError(int status, String code, String detail) {
        super(detail, null, false, false);
        this.status = status;
        json.put("code", code);
        json.put("detail", detail);
        json.put("effect", "none");
        if (status == 429 || status == 503) {
            headers.put("Retry-After", "1");
        } else if (status == 401) {
            headers.put("WWW-Authenticate", "Bearer"); // for Basic, browsers would show their own dialog
        }
    }

    ApiError with(String field, Object value) {
        json.put(field, value);
        return this;
    }

    ApiError withHeader(String name, String value) {
        headers.put(name, value);
        return this;
    }

    ApiError uncertainIf(boolean mayHaveEffect) {
        return mayHaveEffect ? with("effect", "unknown") : this;
    }

    static ApiError invalid(String field, String cause) {
        String shown = field.length() > 200 ? field.substring(0, 200) : field;
        return new ApiError(400, "INVALID_ARGUMENT", shown + ": " + cause + ".").with("field", shown);
    }

    static ApiError tooLarge(String bound, String subject, long limit) {
        return new ApiError(413, "TOO_LARGE", subject + " exceeds the limit of " + limit + " (" + bound + ").")
                .with("bound", bound);
    }

    /** Returns the refusal by a limit whose key the text has in parentheses. */
    static ApiError exhausted(String detail) {
        Matcher limit = LIMIT.matcher(detail);
        ApiError error = new ApiError(429, "RESOURCE_EXHAUSTED", detail);
        return limit.find() ? error.with("bound", limit.group(1)) : error;
    }

    static ApiError unavailable(String detail) {
        return new ApiError(503, "UNAVAILABLE", detail);
    }

    static ApiError unauthenticated(String detail) {
        return new ApiError(401, "UNAUTHENTICATED", detail);
    }

    static ApiError of(Refusal refusal) {
        if (refusal.getBound().equals(RequestKeys.REUSED)) {
            return new ApiError(422, "KEY_REUSED", refusal.getDetail()).with("field", ApiRequest.KEY);
        }
        int status = switch (refusal.getCode()) {
            case INVALID_ARGUMENT, WRONG_TYPE, OUT_OF_RANGE -> 400;
            case PERMISSION_DENIED -> 403;
            case NO_SUCH_OBJECT, OBJECT_DELETED -> 404;
            case SESSION_ENDED, COMPACTED -> 410;
            case TOO_LARGE -> 413;
            case RESOURCE_EXHAUSTED -> 429;
            case INTERNAL -> 500;
            case UNSUPPORTED -> 501;
            default -> 409;
        };
        ApiError error = new ApiError(status, refusal.getCode().name(), refusal.getDetail());
        refusal.getAllFields().forEach((field, value) -> error.with(field.getName(), JsonForm.write(field, value)));
        return refusal.getCode() == RefusalCode.NO_SUCH_OBJECT
                ? error.with("detail", refusal.getDetail() + " A command with the field 'create' creates its object.")
                : error;
    }

    /** Returns the error for any failure of a request. Logs an unexpected one. */
    static ApiError of(Throwable failure) {
        Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
        if (cause instanceof ApiError error) {
            return error;
        }
        if (cause instanceof LoginException refusal) {
            return refusal.isTemporary() ? exhausted(refusal.detail()) : unauthenticated(refusal.detail());
        }
        LOG.error("HTTP request failed", failure);
        return new ApiError(500, "INTERNAL", "The node failed to answer. Its log has the cause.").uncertainIf(true);
    }
}
