package io.otedama.gateway.http;

import io.otedama.error.ConfigurationException;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Ends a request with an RFC 9457 problem response. Its message is sent to the client. */
public final class ProblemException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final ProblemType type;
    private final long retryAfterSeconds;
    private final transient List<FieldError> errors;

    /**
     * An invalid field of a request.
     *
     * @param field its path in the body, such as {@code payouts.BTC.payTo[0].address}
     */
    public record FieldError(String field, String detail) {}

    /** Creates a 400 Bad Request error that lists each invalid field. */
    public static ProblemException invalid(List<FieldError> errors) {
        String detail = errors.stream()
                .map(error -> error.field() + ": " + error.detail())
                .collect(Collectors.joining(". "));
        return new ProblemException(ProblemType.BAD_REQUEST, detail, 0, errors);
    }

    /** Creates a 400 Bad Request error about one field, whose detail already names it where that is needed. */
    public static ProblemException invalid(String field, String detail) {
        return new ProblemException(
                ProblemType.BAD_REQUEST,
                detail,
                0,
                List.of(new FieldError(field, detail.replaceFirst("^'" + Pattern.quote(field) + "' ", ""))));
    }

    /** Like {@link #invalid(List)}, with the fields that the keys of a rejection stand for. */
    public static ProblemException invalid(ConfigurationException rejection, UnaryOperator<String> fieldOfKey) {
        return invalid(rejection.problems().stream()
                .map(problem ->
                        new FieldError(fieldOfKey.apply(problem.key()), problem.problem() + ". " + problem.remedy()))
                .toList());
    }

    /** Creates a 400 Bad Request error about one field, from a problem such as "is listed twice". */
    public static ProblemException ofField(String path, String problem) {
        return invalid(List.of(new FieldError(path, problem)));
    }

    /** Creates a 409 Conflict error that another value of one field would avoid. */
    static ProblemException conflict(String field, String detail) {
        return new ProblemException(ProblemType.CONFLICT, detail, 0, List.of(new FieldError(field, detail)));
    }

    /** @param detail the message for the client, which must not contain secrets */
    public ProblemException(ProblemType type, String detail) {
        this(type, detail, 0);
    }

    /** @param retryAfterSeconds when a retry may succeed; 0 if unknown */
    public ProblemException(ProblemType type, String detail, long retryAfterSeconds) {
        this(type, detail, retryAfterSeconds, List.of());
    }

    private ProblemException(ProblemType type, String detail, long retryAfterSeconds, List<FieldError> errors) {
        super(detail, null, false, false);
        this.errors = List.copyOf(errors);
        this.type = type;
        this.retryAfterSeconds = retryAfterSeconds;
    }

    public ProblemType type() {
        return type;
    }

    public long retryAfterSeconds() {
        return retryAfterSeconds;
    }

    public List<FieldError> errors() {
        return errors;
    }
}
