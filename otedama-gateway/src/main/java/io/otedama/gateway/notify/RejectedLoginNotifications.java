package io.otedama.gateway.notify;

import io.otedama.internal.RecentMap;
import io.otedama.metrics.RejectedLogin;
import io.otedama.security.TypedNames;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reports the names that keep being rejected, each once and all in one message. Anybody can cause one, so their rate is limited, and
 * a message about strangers never delays one about a network that has mined. Not thread-safe.
 */
final class RejectedLoginNotifications {
    /** A name is reported at the second check that finds a new one, so that the miners of one mistake share a message. */
    static final long CHECK_MS = TimeUnit.SECONDS.toMillis(20);

    private static final long KNOWN_NETWORK_GAP_MS = TimeUnit.HOURS.toMillis(1);
    private static final long STRANGER_GAP_MS = TimeUnit.DAYS.toMillis(1);
    private static final int MAX_NAMED = 10;
    private static final int MAX_CHARS = 80;
    private static final int MAX_REMEMBERED = 16_384;
    private static final Pattern CLAUSE_END = Pattern.compile("[,;:.] ");

    private final Set<RejectedLogin.Id> reported = RecentMap.set(MAX_REMEMBERED);
    private long checkedMillis;
    private long knownNetworkMillis;
    private long strangerMillis;
    private boolean isGathering;

    Optional<Notification> check(Supplier<List<RejectedLogin>> ranked, long nowMillis) {
        if (Math.abs(nowMillis - checkedMillis) < CHECK_MS) {
            return Optional.empty();
        }
        checkedMillis = nowMillis;
        List<RejectedLogin> fresh = ranked.get().stream()
                .filter(login -> !reported.contains(login.id()))
                .toList();
        boolean isKnown = fresh.stream().anyMatch(RejectedLogin::knownNetwork);
        boolean isAllowed = isKnown
                ? Math.abs(nowMillis - knownNetworkMillis) >= KNOWN_NETWORK_GAP_MS
                : Math.abs(nowMillis - strangerMillis) >= STRANGER_GAP_MS;
        boolean isDue = isGathering && isAllowed && !fresh.isEmpty();
        isGathering = !isDue && !fresh.isEmpty();
        if (!isDue) {
            return Optional.empty();
        }
        if (isKnown) {
            knownNetworkMillis = nowMillis;
        } else {
            strangerMillis = nowMillis;
        }
        fresh.forEach(login -> reported.add(login.id()));
        return Optional.of(new Notification(
                Notification.Kind.LOGINS_REJECTED, nowMillis, text(fresh), Map.of("logins", fresh.size())));
    }

    private static String text(List<RejectedLogin> logins) {
        return "These logins keep being rejected, and earn nothing. The Operator page has the details.\n"
                + logins.stream()
                        .limit(MAX_NAMED)
                        .map(RejectedLoginNotifications::line)
                        .collect(Collectors.joining("\n"))
                + (logins.size() > MAX_NAMED ? "\nand " + (logins.size() - MAX_NAMED) + " more" : "");
    }

    /** A reason may quote the name, so neither may form a link. */
    private static String line(RejectedLogin login) {
        String reason = Stream.of(cut(CLAUSE_END.split(login.reason(), 2)[0]).split(" ", -1))
                .map(TypedNames::asWord)
                .collect(Collectors.joining(" "));
        return "'" + withoutLink(cut(login.name())) + "' from " + login.address()
                + (login.region().isEmpty() ? "" : " at " + login.region()) + ", " + login.attempts() + " times: "
                + reason;
    }

    /** Brackets a dot that could form a link, because an underscore in its place would pass for the typing error. */
    private static String withoutLink(String name) {
        List<String> parts =
                Stream.of(name.split("\\.", -1)).map(TypedNames::asWord).toList();
        String dotted = String.join(".", parts);
        return dotted.equals(TypedNames.asWord(name)) ? dotted : String.join("[.]", parts);
    }

    private static String cut(String text) {
        return text.substring(0, Math.min(text.length(), MAX_CHARS));
    }
}
