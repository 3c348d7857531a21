package io.otedama.activity;

import io.otedama.activity.ActivityEntry.Outcome;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The text of a segment: UTF-8 lines of tab-separated fields. A change has one line that is written before it, and one
 * after it. Each ends with a full stop, which a torn line lacks. Readers skip lines that they do not understand.
 *
 * <pre>
 *   change   TIME  KIND  ID  NAME  ACTION  DETAILS  .
 *   outcome  POSITION_OF_THE_CHANGE  OUTCOME  NOTE  .
 * </pre>
 */
final class ActivityLines {
    static final int MAX_FIELD_CHARS = 2_000;

    /**
     * Keys, watcher secrets, tokens, passwords in URLs, and JSON fields that are named like a secret. No change needs one as
     * an argument, but people paste a key where its ID belongs.
     */
    private static final Pattern SECRET =
            Pattern.compile("ot[kw]_[\\w-]{16,}+|eyJ[\\w-]{8,}+\\.[\\w.-]*+|(?<=://)[^/\\s@\"]++(?=@)"
                    + "|(?i:(?<=(?:secret|password|passphrase|token)\":\")[^\"]++)");

    /** These would break a line, or reverse the text that follows them on a screen. */
    private static final Pattern UNPRINTABLE =
            Pattern.compile("[\\p{Cc}\\p{Zl}\\p{Zp}\\x{202a}-\\x{202e}\\x{2066}-\\x{2069}]");

    private ActivityLines() {}

    /** The second line of a change. */
    record Ending(Outcome outcome, String note) {}

    static byte[] change(long epochMillis, Actor actor, Change change) {
        return line(
                "change",
                Instant.ofEpochMilli(epochMillis).toString(),
                actor.kind().name(),
                actor.id(),
                actor.name(),
                change.action(),
                change.details());
    }

    static byte[] outcome(Position change, Outcome outcome, String note) {
        return line("outcome", change.toString(), outcome.name(), note);
    }

    private static byte[] line(String... fields) {
        return Stream.of(fields)
                .map(ActivityLines::clean)
                .collect(Collectors.joining("\t", "", "\t.\n"))
                .getBytes(StandardCharsets.UTF_8);
    }

    private static String clean(String field) {
        // The margin lets the patterns see the whole of a secret that the limit cuts.
        String start = field.substring(0, Math.min(field.length(), 2 * MAX_FIELD_CHARS));
        String text =
                UNPRINTABLE.matcher(SECRET.matcher(start).replaceAll("***")).replaceAll(" ");
        return text.length() <= MAX_FIELD_CHARS && start.length() == field.length()
                ? text
                : text.substring(0, Math.min(text.length(), MAX_FIELD_CHARS)) + "…";
    }

    /**
     * Returns the changes in a segment, newest first.
     *
     * @param endings those in later segments whose changes have not been read yet; this call updates it
     */
    static List<ActivityEntry> read(long segment, byte[] content, Map<Position, Ending> endings) {
        List<ActivityEntry> entries = new ArrayList<>();
        int end = content.length;
        while (end > 0) {
            int start = end;
            while (start > 0 && content[start - 1] != '\n') {
                start--;
            }
            String[] fields = new String(content, start, end - start, StandardCharsets.UTF_8).split("\t", -1);
            try {
                if (isWhole(fields, "outcome", 5)) {
                    endings.put(Position.parse(fields[1]), new Ending(Outcome.valueOf(fields[2]), fields[3]));
                } else if (isWhole(fields, "change", 8)) {
                    entries.add(entry(new Position(segment, start), fields, endings));
                }
            } catch (IllegalArgumentException | DateTimeException | ArithmeticException e) {
                // One damaged line must not hide the others.
            }
            end = start - 1;
        }
        return entries;
    }

    private static boolean isWhole(String[] fields, String type, int count) {
        return fields.length >= count && fields[0].equals(type) && fields[fields.length - 1].equals(".");
    }

    private static ActivityEntry entry(Position position, String[] fields, Map<Position, Ending> endings) {
        Ending ending = endings.remove(position);
        return new ActivityEntry(
                position,
                Instant.parse(fields[1]).toEpochMilli(),
                new Actor(Actor.Kind.valueOf(fields[2]), fields[3], fields[4]),
                new Change(fields[5], fields[6]),
                ending == null ? Outcome.UNKNOWN : ending.outcome,
                ending == null ? "" : ending.note);
    }
}
