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
 * Somebody who hears of news. Shows no secret.
 *
 * @param to URL of a web hook, of an ntfy topic or of a Discord web hook; number of a Telegram chat; an e-mail address
 * @param secret signs what a web hook gets; else the token or password by which the receiver's server lets the pool in
 * @param server for outgoing mail, or instead of Telegram's own
 * @param from address that e-mails come from
 * @param only topics that are told; empty: all
 * @param workerSilence without a share for so long a worker is news; 0: never
 * @param user by which the mail server knows the pool; empty: {@code from}
 */
public record NotifyTarget(
        Form form,
        String to,
        String secret,
        String server,
        String from,
        List<String> only,
        Duration workerSilence,
        String user) {
    /** What {@code only} can name. */
    public static final List<String> TOPICS = List.of("blocks", "payments", "alarms", "components", "workers");

    private static final Pattern MAIL = Pattern.compile("[^\\s@<>,;]+@[^\\s@<>,;]+");
    private static final Pattern CHAT = Pattern.compile("-?\\d+|@\\w+");
    private static final Pattern BOT_TOKEN = Pattern.compile("[\\w:-]+");
    private static final Pattern HEADER = Pattern.compile("[!-~]*");
    private static final String WRITE_URL = "Write https://HOST/…";

    /** How news are written. */
    public enum Form {
        WEBHOOK,
        NTFY,
        DISCORD,
        TELEGRAM,
        EMAIL
    }

    /**
     * @throws ConfigurationException with every mistake
     */
    public NotifyTarget {
        only = List.copyOf(only);
        ConfigChecks checks = new ConfigChecks("notify.");
        switch (form) {
            case EMAIL -> {
                checks.require(MAIL.matcher(to).matches(), "to", "is no e-mail address", "Write NAME@HOST");
                checks.require(MAIL.matcher(from).matches(), "from", "is no e-mail address", "Write NAME@HOST");
                checks.require(
                        isUrl(server, "smtps?"),
                        "server",
                        "is no mail server",
                        "Write smtps://HOST or smtp://HOST:PORT");
            }
            case TELEGRAM -> {
                checks.require(
                        CHAT.matcher(to).matches(),
                        "to",
                        "is no chat of Telegram",
                        "Write its number, or @ and the name of a channel");
                String remedy = "Give the token that @BotFather has told";
                checks.require(BOT_TOKEN.matcher(secret).matches(), "secret", "is no token of a bot", remedy);
                checks.require(server.isEmpty() || isUrl(server, "https?"), "server", "is no URL", WRITE_URL);
            }
            default -> checks.require(isUrl(to, "https?"), "to", "is no URL", WRITE_URL);
        }
        boolean fits = form != Form.NTFY || HEADER.matcher(secret).matches();
        checks.require(fits, "secret", "has a blank or an odd sign", "Copy the token again");
        for (String topic : only) {
            String words = String.join(", ", TOPICS);
            checks.require(TOPICS.contains(topic), "only", "'" + topic + "' is no topic", "Use " + words);
        }
        checks.throwIfAny();
    }

    /** With {@code from} as the user of the mail server. */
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

    /** A web hook that hears of everything but silent workers. */
    public static NotifyTarget webhook(String url, String secret) {
        return new NotifyTarget(Form.WEBHOOK, url, secret, "", "", List.of(), Duration.ZERO);
    }

    private static boolean isUrl(String text, String schemes) {
        return Calls.parsed(() -> URI.create(text))
                .filter(url ->
                        url.getHost() != null && String.valueOf(url.getScheme()).matches(schemes))
                .isPresent();
    }

    /** For people: without what may be a secret in a URL. */
    public String name() {
        return form.name().toLowerCase(Locale.ROOT) + " "
                + to.replaceFirst("^(https?://)(?:[^/?#]*@)?([^/?#]*).*$", "$1$2");
    }

    @Override
    public String toString() {
        return name();
    }
}
