package io.otedama.activity;

import io.otedama.activity.ActivityEntry.Outcome;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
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
 *
 * <p>Both lines of a change that is not to be archived have one more field, {@code recent}. In the archive, a change's line
 * begins with {@code from POSITION}, so that the change keeps its ID and its outcome.
 */
final class ActivityLines {
    static final int MAX_FIELD_CHARS = 2_000;

    private static final int CHANGE_FIELDS = 8;
    private static final int OUTCOME_FIELDS = 5;
    private static final String RECENT = "recent";
    private static final String FROM = "from";

    /**
     * Keys, the secrets of links, tokens, passwords in URLs, and JSON fields that are named like a secret. No change needs one as
     * an argument, but people paste a key where its ID belongs.
     */
    private static final Pattern SECRET =
            Pattern.compile("ot[kwo]_[\\w-]{16,}+|eyJ[\\w-]{8,}+\\.[\\w.-]*+|(?<=://)[^/\\s@\"]++(?=@)"
                    + "|(?i:(?<=(?:secret|password|passphrase|token)\":\")[^\"]++)");

    /** These would break a line, or reverse the text that follows them on a screen. */
    private static final Pattern UNPRINTABLE =
            Pattern.compile("[\\p{Cc}\\p{Zl}\\p{Zp}\\x{202a}-\\x{202e}\\x{2066}-\\x{2069}]");

    private ActivityLines() {}

    /** The second line of a change. */
    record Ending(Outcome outcome, String note) {}

    static byte[] change(long epochMillis, Actor actor, Change change, Retention retention) {
        return line(
                retention,
                "change",
                Instant.ofEpochMilli(epochMillis).toString(),
                actor.kind().name(),
                actor.id(),
                actor.name(),
                change.action(),
                change.details());
    }

    static byte[] outcome(Position change, Outcome outcome, String note, Retention retention) {
        return line(retention, "outcome", change.toString(), outcome.name(), note);
    }

    private static byte[] line(Retention retention, String... fields) {
        String end = (retention == Retention.RECENT ? "\t" + RECENT : "") + "\t.\n";
        return Stream.of(fields)
                .map(ActivityLines::clean)
                .collect(Collectors.joining("\t", "", end))
                .getBytes(StandardCharsets.UTF_8);
    }

    static String clean(String field) {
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
                Position position = new Position(segment, start);
                if (isWhole(fields, FROM, 2 + CHANGE_FIELDS)) {
                    position = Position.parse(fields[1]);
                    fields = Arrays.copyOfRange(fields, 2, fields.length);
                }
                if (isWhole(fields, "outcome", OUTCOME_FIELDS)) {
                    endings.put(Position.parse(fields[1]), new Ending(Outcome.valueOf(fields[2]), fields[3]));
                } else if (isWhole(fields, "change", CHANGE_FIELDS)) {
                    entries.add(entry(position, fields, endings));
                }
            } catch (IllegalArgumentException | DateTimeException | ArithmeticException e) {
                // One damaged line must not hide the others.
            }
            end = start - 1;
        }
        return entries;
    }

    /** Returns the lines that the archive takes over from a segment. */
    static byte[] forArchive(long segment, byte[] content) {
        StringBuilder archived = new StringBuilder();
        int start = 0;
        while (start < content.length) {
            int end = start;
            while (end < content.length && content[end] != '\n') {
                end++;
            }
            String line = new String(content, start, end - start, StandardCharsets.UTF_8);
            String[] fields = line.split("\t", -1);
            if (isArchived(fields, "change", CHANGE_FIELDS)) {
                archived.append(FROM + "\t" + new Position(segment, start) + "\t" + line + "\n");
            } else if (isArchived(fields, "outcome", OUTCOME_FIELDS)) {
                archived.append(line).append('\n');
            }
            start = end + 1;
        }
        return archived.toString().getBytes(StandardCharsets.UTF_8);
    }

    private static boolean isArchived(String[] fields, String type, int count) {
        return isWhole(fields, type, count) && !fields[count - 1].equals(RECENT);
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
