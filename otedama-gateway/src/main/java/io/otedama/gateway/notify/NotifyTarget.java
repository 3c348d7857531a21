package io.otedama.gateway.notify;

import io.otedama.error.ConfigurationException;
import io.otedama.internal.Calls;
import io.otedama.internal.ConfigChecks;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * A recipient of notifications. Immutable; {@link #toString} reveals no secret.
 *
 * @param form the service that delivers the notifications
 * @param to the URL of a webhook, ntfy topic or Discord webhook; a Telegram chat ID; or an e-mail address
 * @param secret the HMAC key of a webhook; otherwise the token or password for the recipient's server
 * @param server the SMTP server, or a replacement for Telegram's API server
 * @param from the sender address of e-mails
 * @param only the {@link #TOPICS} to send; empty for all
 * @param workerSilence a worker is reported offline after this long without a share; 0 for no messages about workers
 * @param user the SMTP user name; empty to use {@code from}
 * @param customers whether customers can subscribe to their own alerts through this mail server or Telegram bot
 */
public record NotifyTarget(
        Form form,
        String to,
        String secret,
        String server,
        String from,
        List<String> only,
        Duration workerSilence,
        String user,
        boolean customers) {
    /** The values that {@code only} accepts. */
    public static final List<String> TOPICS =
            List.of("blocks", "payments", "alarms", "components", "workers", "accounts");

    private static final Pattern MAIL = Pattern.compile("[^\\s@<>,;]+@[^\\s@<>,;]+");
    private static final Pattern CHAT = Pattern.compile("-?\\d+|@\\w+");
    private static final Pattern BOT_TOKEN = Pattern.compile("[\\w:-]+");
    private static final Pattern HEADER = Pattern.compile("[!-~]*");
    private static final Pattern URL_PARTS = Pattern.compile("^(https?://)(?:[^/?#]*@)?([^/?#]*).*$");
    private static final String URL_HINT = "Write https://HOST/…";

    /** The service that a target uses. */
    public enum Form {
        /** An HTTP endpoint of your own, which receives JSON. */
        WEBHOOK,
        /** A topic on an ntfy server. */
        NTFY,
        /** The webhook of a Discord channel. */
        DISCORD,
        /** A Telegram chat, reached through a bot. */
        TELEGRAM,
        /** An e-mail address, reached through an SMTP server. */
        EMAIL,
        /** A webhook that receives every event in a request of its own, in order, instead of batches. */
        EVENTS
    }

    /**
     * @throws ConfigurationException listing every invalid value
     */
    public NotifyTarget {
        only = List.copyOf(only);
        ConfigChecks checks = new ConfigChecks("notify.");
        switch (form) {
            case EMAIL -> {
                checks.require(MAIL.matcher(to).matches(), "to", "is not an e-mail address", "Write NAME@HOST");
                checks.require(MAIL.matcher(from).matches(), "from", "is not an e-mail address", "Write NAME@HOST");
                checks.require(
                        isUrl(server, "smtps?"),
                        "server",
                        "is not an SMTP URL",
                        "Write smtps://HOST or smtp://HOST:PORT");
            }
            case TELEGRAM -> {
                checks.require(
                        CHAT.matcher(to).matches(),
                        "to",
                        "is not a Telegram chat",
                        "Give the chat ID, or @ and the channel name");
                String remedy = "Give the token that @BotFather issued";
                checks.require(BOT_TOKEN.matcher(secret).matches(), "secret", "is not a bot token", remedy);
                checks.require(server.isEmpty() || isUrl(server, "https?"), "server", "is not a URL", URL_HINT);
            }
            default -> checks.require(isUrl(to, "https?"), "to", "is not a URL", URL_HINT);
        }
        boolean validToken = form != Form.NTFY || HEADER.matcher(secret).matches();
        checks.require(validToken, "secret", "contains a space or a non-ASCII character", "Copy the token again");
        checks.require(
                form != Form.EVENTS || workerSilence.isZero(),
                "workerSilence",
                "does not apply to the form events",
                "Set accounts.workerSilence instead");
        checks.require(
                !customers || form == Form.EMAIL || form == Form.TELEGRAM,
                "customers",
                "applies only to the forms email and telegram",
                "Move it to such a recipient");
        for (String topic : only) {
            String topics = String.join(", ", TOPICS);
            checks.require(
                    TOPICS.contains(topic), "only", "'" + topic + "' is not a notification topic", "Use " + topics);
        }
        checks.throwIfAny();
    }

    /** Creates a target that sends nothing to customers. */
    public NotifyTarget(
            Form form,
            String to,
            String secret,
            String server,
            String from,
            List<String> only,
            Duration workerSilence,
            String user) {
        this(form, to, secret, server, from, only, workerSilence, user, false);
    }

    /** Creates a target that uses {@code from} as the SMTP user name. */
    public NotifyTarget(
            Form form,
            String to,
            String secret,
            String server,
            String from,
            List<String> only,
            Duration workerSilence) {
        this(form, to, secret, server, from, only, workerSilence, "");
    }

    /** Returns a webhook target that receives everything except offline workers. */
    public static NotifyTarget webhook(String url, String secret) {
        return new NotifyTarget(Form.WEBHOOK, url, secret, "", "", List.of(), Duration.ZERO);
    }

    /** Returns a webhook target that receives every event separately, including offline workers with their accounts. */
    public static NotifyTarget events(String url, String secret) {
        return new NotifyTarget(Form.EVENTS, url, secret, "", "", List.of(), Duration.ZERO);
    }

    private static boolean isUrl(String text, String schemes) {
        return Calls.parsed(() -> URI.create(text))
                .filter(url ->
                        url.getHost() != null && String.valueOf(url.getScheme()).matches(schemes))
                .isPresent();
    }

    /** Returns a name for logs, without the parts of a URL that can be secret. */
    public String name() {
        return form.name().toLowerCase(Locale.ROOT) + " "
                + URL_PARTS.matcher(to).replaceFirst("$1$2");
    }

    @Override
    public String toString() {
        return name();
    }
}
