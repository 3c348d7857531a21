package io.otedama.gateway.notify;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.otedama.gateway.notify.NotTakenException.Scope;
import io.otedama.gateway.notify.NotifyTarget.Form;
import io.otedama.security.RepeatLog;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.Optional;

/** What a web server means by an answer that is no yes. */
record HttpRefusal(Form form, HttpResponse<String> answer) {
    private static final ObjectMapper JSON = new ObjectMapper();

    /** No server is believed that asks for more. */
    private static final Duration MAX_PAUSE = Duration.ofDays(1);

    private static final Duration UNTIL_RESTART = Duration.ofDays(36_500);

    NotTakenException exception(long nowMillis) {
        int status = answer.statusCode();
        String reason = "answers " + status + " " + RepeatLog.clean(answer.body());
        if (form == Form.DISCORD && status == 404) { // Discord bars an address that goes on calling a deleted hook
            return new NotTakenException(
                    reason + "; not called again before a restart", Scope.EVERYTHING, UNTIL_RESTART);
        }
        Scope scope = switch (status) {
            case 408, 429 -> Scope.EVERYTHING;
            case 401, 403, 404, 405, 407, 410, 500 -> Scope.THIS_MESSAGE; // a wrong address or secret loses no news
            default -> status / 100 == 4 ? Scope.THIS_MESSAGE_FOR_GOOD : Scope.EVERYTHING;
        };
        double seconds = Math.max(
                secondsInHeader(nowMillis), body().findPath("retry_after").asDouble());
        return new NotTakenException(
                reason, scope, Duration.ofMillis(Math.min((long) Math.ceil(seconds * 1_000), MAX_PAUSE.toMillis())));
    }

    /** The number that a group of Telegram has since it became a supergroup. */
    Optional<String> newChat() {
        JsonNode chat = body().path("parameters").path("migrate_to_chat_id");
        return form == Form.TELEGRAM && chat.isIntegralNumber() ? Optional.of(chat.asText()) : Optional.empty();
    }

    /** A number or a date. */
    private double secondsInHeader(long nowMillis) {
        String text = answer.headers().firstValue("Retry-After").orElse("0").strip();
        try {
            return text.matches("[0-9]+(\\.[0-9]+)?")
                    ? Double.parseDouble(text)
                    : ZonedDateTime.parse(text, DateTimeFormatter.RFC_1123_DATE_TIME)
                                    .toEpochSecond()
                            - nowMillis / 1_000.0;
        } catch (DateTimeParseException e) {
            return 0;
        }
    }

    private JsonNode body() {
        try {
            return JSON.readTree(answer.body());
        } catch (JsonProcessingException e) {
            return MissingNode.getInstance();
        }
    }
}
