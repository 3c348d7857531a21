package io.otedama.gateway.alert;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A way to reach a customer. */
public enum Channel {
    /** Excludes the characters with which an address can name a route through another host. */
    EMAIL("an e-mail address", "[\\w+'-]+(\\.[\\w+'-]+)*@([a-z0-9][a-z0-9-]*\\.)+[a-z][a-z0-9-]+"),
    TELEGRAM("a numeric Telegram chat ID", "-?[1-9][0-9]{4,18}");

    /** The limit of RFC 5321. */
    public static final int MAX_ADDRESS_CHARS = 254;

    private final String description;
    private final Pattern addresses;

    /** The operator's server for a channel. One thread calls it. */
    public interface Server {
        /** Sends plain text, and returns once the server has accepted it. */
        void send(String address, String title, String text) throws IOException, InterruptedException;
    }

    /** The server has rejected a message. Only its status code is kept, because its text may quote the address. */
    public static final class RejectedException extends IOException {
        private static final long serialVersionUID = 1L;

        final boolean isPermanent;
        final Duration retryAfter;

        /**
         * @param isPermanent whether the recipient does not exist or does not want messages
         * @param retryAfter how long the server wants no messages at all
         */
        public RejectedException(int status, boolean isPermanent, Duration retryAfter) {
            super("the server responded with " + status);
            this.isPermanent = isPermanent;
            this.retryAfter = retryAfter;
        }
    }

    Channel(String description, String addresses) {
        this.description = description;
        this.addresses = Pattern.compile(addresses, Pattern.CASE_INSENSITIVE);
    }

    static Optional<Channel> of(String address) {
        return Stream.of(values())
                .filter(channel -> address.length() <= MAX_ADDRESS_CHARS
                        && channel.addresses.matcher(address).matches())
                .findAny();
    }

    String description() {
        return description;
    }
}
