package io.otedama.pool.data;

import io.otedama.pool.console.ExitCode;
import io.otedama.pool.console.ReadingCommand;
import io.otedama.pool.console.TextTable;
import io.otedama.pool.data.text.RecordFields;
import io.otedama.pool.settings.DataDirectory;
import io.otedama.spi.JournalCursor;
import io.otedama.storage.journal.JournalDamagedException;
import io.otedama.storage.journal.JournalReader;
import io.otedama.storage.journal.JournalSegment;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import picocli.CommandLine.Command;

/** What a journal is made of, every record read. */
@Command(
        name = "inspect",
        description = "Reads the whole journal and shows its segments, its records by type, and damage.",
        footer = {"", "Exit code 0 when everything can be read, 2 when something cannot."})
public final class JournalInspectCommand extends DataCommand implements ReadingCommand {
    @Override
    protected int read(JournalReader journal) {
        JournalCensus census = JournalCensus.of(journal);
        if (isJson()) {
            output().json(object(journal, census));
        } else {
            show(journal, census);
        }
        return census.damage().isEmpty() ? ExitCode.OK : ExitCode.UNREADABLE;
    }

    private void show(JournalReader journal, JournalCensus census) {
        output().contract("journal " + journal() + (journal.isLive() ? ", a pool is writing" : ", no pool is writing"));
        TextTable segments = new TextTable("segment", ">first", ">last", ">bytes", "created", ">void from");
        for (JournalSegment segment : census.segments()) {
            segments.row(
                    Path.of(segment.file()).getFileName(),
                    segment.firstSequence(),
                    segment.lastSequence(),
                    segment.bytes(),
                    segment.created(),
                    segment.voidFrom() == 0 ? "-" : segment.voidFrom());
        }
        output().table(segments);
        journal.tornTail()
                .ifPresent(torn -> output().contract("torn tail: " + torn.bytes() + " bytes at offset " + torn.offset()
                        + " of " + torn.file() + ", never acknowledged; the next start cuts them off"));
        TextTable counts = new TextTable("type", ">records");
        census.counts().forEach(counts::row);
        output().table(counts);
        census.damage().forEach(damage -> output().contract("damage: " + damage.getMessage()));
    }

    private Map<String, Object> object(JournalReader journal, JournalCensus census) {
        Map<String, Object> all = new LinkedHashMap<>();
        all.put("directory", journal().toString());
        all.put("live", journal.isLive());
        all.put("segments", census.segments());
        all.put("tornTail", journal.tornTail().orElse(null));
        all.put("records", census.counts());
        all.put(
                "damage",
                census.damage().stream()
                        .map(one -> Map.of("file", one.segment(), "offset", one.offset(), "problem", one.what()))
                        .toList());
        return all;
    }

    private Path journal() {
        return DataDirectory.journal(data());
    }

    /**
     * Every record of a journal, read once and counted.
     *
     * @param counts records by type
     * @param damage the first of each damaged segment; the records behind it in that segment are not counted
     */
    private record JournalCensus(
            List<JournalSegment> segments, Map<String, Long> counts, List<JournalDamagedException> damage) {
        static JournalCensus of(JournalReader journal) {
            List<JournalSegment> segments = journal.segments();
            Map<String, Long> counts = new TreeMap<>();
            List<JournalDamagedException> damage = new ArrayList<>();
            boolean endIsKnown = true;
            try {
                journal.lastSequence();
            } catch (JournalDamagedException e) {
                endIsKnown = false;
            }
            for (JournalSegment segment : segments) {
                boolean last = segment.equals(segments.get(segments.size() - 1));
                long end = last && !endIsKnown ? Long.MAX_VALUE : segment.lastSequence();
                try (JournalCursor cursor = journal.readFrom(segment.firstSequence())) {
                    for (long next = segment.firstSequence(); next <= end && cursor.next(); next++) {
                        counts.merge(RecordFields.type(cursor.record()), 1L, Long::sum);
                    }
                } catch (JournalDamagedException e) {
                    damage.add(e);
                }
            }
            return new JournalCensus(segments, counts, List.copyOf(damage));
        }
    }
}
