package io.otedama.gateway.notify;

import io.otedama.security.RepeatLog;
import java.io.IOException;
import java.net.ConnectException;
import java.net.UnknownHostException;
import java.security.cert.CertificateException;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/** Why a mail was not accepted. The message has the server's reply or the reason of the network or TLS. */
final class MailFailure extends IOException {
    private static final long serialVersionUID = 1L;
    private static final String CLOSING = "421";

    /** The codes of RFC 3463 that blame the recipient. Others, such as a denied relay, are for the operator to fix. */
    private static final Pattern OF_MAILBOX = Pattern.compile("\\d{3}[ -][45]\\.(1\\.(?:[1236]|10)|2\\.[12])\\b");

    /** Servers use the same codes for their limits as for greylisting and spam, so only the words tell them apart. */
    private static final Pattern OF_LIMIT = Pattern.compile(
            "(?i)^432|\\brate(limit|\\b)|too (many|much|fast|quickly)|throttl|slow down|sending limit|quota|hourly|per (minute|hour)");

    private static final Pattern OF_DAILY_LIMIT =
            Pattern.compile("(?i)^\\d{3}[ -]5\\.4\\.5\\b|SubmissionQuotaExceeded|\\bdaily\\b|per day");

    /** The steps of a delivery. The session includes the greeting, TLS and the login. */
    enum Step {
        SESSION,
        SENDER,
        RECIPIENT,
        CONTENT
    }

    /** What the failure applies to. A mailbox is a recipient that is itself at fault. */
    enum Extent {
        SERVER,
        DAILY_QUOTA,
        RECIPIENT,
        MAILBOX,
        MESSAGE
    }

    final Extent extent;
    final boolean isPermanent;

    private MailFailure(String reason, Extent extent, boolean isPermanent, @Nullable Throwable cause) {
        super(reason, cause);
        this.extent = extent;
        this.isPermanent = isPermanent;
    }

    static MailFailure ofReply(Step step, String reply) {
        return new MailFailure(
                "the server responded with " + oneLine(reply), extentOf(step, reply), reply.startsWith("5"), null);
    }

    private static Extent extentOf(Step step, String reply) {
        String words = reply.replaceAll("\\S+@\\S+", ""); // A customer chooses the address that it may quote.
        if (step == Step.RECIPIENT && OF_MAILBOX.matcher(reply).lookingAt()) {
            return Extent.MAILBOX;
        }
        if (OF_DAILY_LIMIT.matcher(words).find()) {
            return Extent.DAILY_QUOTA;
        }
        if (reply.startsWith(CLOSING) || OF_LIMIT.matcher(words).find()) {
            return Extent.SERVER;
        }
        return switch (step) {
            case SESSION, SENDER -> Extent.SERVER;
            case RECIPIENT -> Extent.RECIPIENT;
            case CONTENT -> Extent.MESSAGE;
        };
    }

    /** @param isGreeted whether the server has sent anything that looks like SMTP */
    static MailFailure ofConnection(Exception failure, boolean isSmtps, boolean isGreeted) {
        Throwable cause = failure;
        while (cause.getCause() != null && !(cause instanceof SSLException)) {
            cause = cause.getCause();
        }
        String reason = Stream.of(failure, cause)
                .map(each -> oneLine(Objects.requireNonNullElse(each.getMessage(), each.toString())))
                .distinct()
                .collect(Collectors.joining(": "));
        return new MailFailure(reason + remedy(cause, isSmtps, isGreeted), Extent.SERVER, false, failure);
    }

    private static String remedy(Throwable cause, boolean isSmtps, boolean isGreeted) {
        if (cause instanceof SSLException && cause.getCause() instanceof CertificateException) {
            return ". Use the host name on the server's TLS certificate, whose issuer must be in Java's trust store";
        }
        if (isGreeted || cause instanceof ConnectException || cause instanceof UnknownHostException) {
            return "";
        }
        if (isSmtps) {
            return cause instanceof SSLException ? ". If this port expects STARTTLS, write smtp://" : "";
        }
        return ". If this port expects TLS from the start, write smtps://";
    }

    private static String oneLine(String text) {
        return RepeatLog.clean(text.strip().replaceAll("\\s+", " "));
    }

    boolean affectsAllMail() {
        return extent == Extent.SERVER || extent == Extent.DAILY_QUOTA;
    }

    String reason() {
        return String.valueOf(getMessage());
    }
}
