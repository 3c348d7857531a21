package io.otedama.accounting;

import io.otedama.ledger.StateReader;
import io.otedama.ledger.StateWriter;
import io.otedama.spi.RecordType;
import io.otedama.spi.RecordView;
import io.otedama.spi.RegionBatchRecord;
import io.otedama.spi.RegionNoteRecord;
import io.otedama.spi.RegionNoteRecord.Kind;
import io.otedama.spi.ShareRecord;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * What the ledger knows about regional servers. In a main pool that is how far their journals are booked, and in a
 * regional server it is the list of its own runs. Not thread-safe.
 *
 * <p>Regional shares count in the order in which the main pool books them, and a block follows its own server's earlier
 * shares. Under PPLNS, a delayed share stays in the window for the same amount of later work, so its expected reward
 * does not change. Under a scheme with rounds it can fall into a later round, and a window by time sees a backlog as
 * simultaneous. Per-share schemes price it by the server's own job.
 */
public final class RegionBook {
    /**
     * One start of this regional server. Its records end where the next run begins.
     *
     * @param id random, so that two copies of one data directory never share a run
     * @param isRestored whether it is the first run after a restore
     * @param mainLedger the {@linkplain #identity identity} of the ledger for which it accepts shares
     */
    public record OwnRun(long id, long firstSequence, boolean isRestored, long mainLedger) {

        public boolean belongsTo(long ledger) {
            return isSameLedger(mainLedger, ledger);
        }
    }

    private static final Set<RecordType> BACKLOG_ENDS =
            EnumSet.of(RecordType.REGION_BATCH, RecordType.BOOT, RecordType.JOB);

    private final LedgerRules rules;
    private final Map<String, BookedServer> servers = new TreeMap<>();
    private final Set<String> addresses = new TreeSet<>();
    private final List<OwnRun> ownRuns = new ArrayList<>();
    private String ownName = "";

    /** The origin of the latest batch, to which remote shares belong. */
    private @Nullable BookedServer current;

    private int openBacklogHeight;
    private int accountsAtRestore = Integer.MAX_VALUE;
    private long schemeChangedMillis;
    private long firstBoot;
    private long lastSentMillis;
    private volatile long lossAcceptedMillis;

    // Set and stored only by ledgers that track funds.
    private final Set<String> unreviewed = new TreeSet<>();
    private long restoredMillis;
    private long assignedIdentity;
    private int unclaimedRuns;
    private int maturity;

    RegionBook(LedgerRules rules) {
        this.rules = rules;
    }

    void onFirstBoot(long bootNumber) {
        firstBoot = bootNumber;
    }

    void onBatch(RegionBatchRecord batch) {
        RegionBatchRecord.Origin origin = batch.origin();
        if (origin.untilMillis() < restoredMillis && server(origin.server()).untilMillis() == 0) {
            unreviewed.add(origin.server()); // It was added after the backup.
        }
        current = acquire(origin.server());
        current.onBatch(origin, batch.position());
        openBacklogHeight = batch.backlogHeight();
        lastSentMillis = Math.min(origin.sentMillis(), batch.epochMillis());
    }

    /**
     * Returns the {@linkplain RegionBatchRecord#backlogHeight backlog height} of the shares that this record credits when
     * it is applied next; otherwise 0. That is the record after their batch, or a later one if a failure cut the batch short.
     */
    public int backlogCreditedBy(RecordView record) {
        return openBacklogHeight > 0 && BACKLOG_ENDS.contains(record.type()) ? openBacklogHeight : 0;
    }

    void onBacklogCredited() {
        openBacklogHeight = 0;
    }

    void onRestored(int accounts, long epochMillis) {
        accountsAtRestore = accounts;
        if (rules.tracksFunds()) {
            restoredMillis = epochMillis;
            unreviewed.addAll(servers.keySet());
        }
    }

    /** Returns the servers that worked before the latest restore, and whose losses the operator has not accepted since. */
    public List<String> unreviewedServers() {
        return List.copyOf(unreviewed);
    }

    /** Returns the servers that are not booked up to this time, and whose losses the operator has not accepted since. */
    public List<String> serversBehind(long epochMillis) {
        return servers.values().stream()
                .filter(server -> server.isBehind(epochMillis))
                .map(BookedServer::name)
                .toList();
    }

    /** Returns the first account number that the latest restored backup lacks. */
    int accountsAtRestore() {
        return accountsAtRestore;
    }

    void onSchemeChanged(long epochMillis) {
        schemeChangedMillis = epochMillis;
    }

    /** Returns when another payout scheme or fee last took effect; 0 if that never happened. */
    public long schemeChangedMillis() {
        return schemeChangedMillis;
    }

    /** Returns whether this ledger has ever had regional servers, which may send it old work after a restore. */
    public boolean hasServers() {
        return !addresses.isEmpty() || !servers.isEmpty();
    }

    void onShare(ShareRecord share) {
        if (current != null) { // The ledger of a merge-mined coin sees the shares, but not their batches.
            current.onShare(share.remoteSequence());
        }
    }

    void onNote(RegionNoteRecord note) {
        switch (note.kind()) {
            case RUN_STARTED, RUN_RESTORED -> {
                ownName = note.subject();
                onRun(new OwnRun(
                        note.span().run(),
                        note.span().sequence(),
                        note.kind() == Kind.RUN_RESTORED,
                        note.span().fromMillis()));
            }
            case ADDRESS -> addresses.add(note.subject());
            case GAP -> acquire(note.subject()).onGap(note.span());
            case REPLACED -> acquire(note.subject()).onReplaced(note.span());
            case REPRICED -> acquire(note.subject()).onRepriced(note.span());
            case LOSS_ACCEPTED -> {
                server(note.subject()).onLossAccepted(rules.datesRecoveries() ? note.epochMillis() : 0);
                lossAcceptedMillis = note.epochMillis();
                unreviewed.remove(note.subject());
            }
            case IDENTITY -> assignedIdentity = note.span().run();
            case LEDGER_JOINED -> unclaimedRuns = 0;
            case MATURITY -> maturity = (int) note.span().sequence();
            case BLOCK_FOUND -> {} // The block book keeps it.
        }
    }

    private void onRun(OwnRun run) {
        int claimed = ownRuns.size() - unclaimedRuns;
        ownRuns.subList(claimed, ownRuns.size())
                .replaceAll(own -> new OwnRun(own.id, own.firstSequence, own.isRestored, run.mainLedger));
        boolean isForOtherLedger = claimed > 0 && !ownRuns.get(claimed - 1).belongsTo(run.mainLedger);
        unclaimedRuns = isForOtherLedger && rules.tracksFunds() ? unclaimedRuns + 1 : 0;
        ownRuns.add(run);
    }

    /**
     * Returns the runs for a ledger that has not taken this server over yet. No ledger has booked them, so they pass to
     * the ledger of the next run, such as the server's own once its backup is found.
     */
    public List<OwnRun> unclaimedRuns() {
        return List.copyOf(ownRuns.subList(ownRuns.size() - unclaimedRuns, ownRuns.size()));
    }

    /** Returns the confirmations at which this coin's blocks mature; 0 unless a main pool has journaled that. */
    public int maturity() {
        return maturity;
    }

    private BookedServer acquire(String name) {
        return servers.computeIfAbsent(name, BookedServer::new);
    }

    /** Returns what is booked of a server, which is nothing if the ledger does not know it. */
    public BookedServer server(String name) {
        return Objects.requireNonNullElseGet(servers.get(name), () -> new BookedServer(name));
    }

    /** Returns the names of the servers that the ledger knows, in alphabetical order. */
    public List<String> serverNames() {
        return List.copyOf(servers.keySet());
    }

    /** Returns every address of this coin that regional servers were ever told to mine to. */
    public Set<String> addresses() {
        return Set.copyOf(addresses);
    }

    /**
     * Returns what tells this ledger from all others, and stays the same in its backups. That is the boot number with
     * which it began. If an older version began it, it is 0 until a main pool assigns a negative number.
     */
    public long identity() {
        return firstBoot == 0 ? assignedIdentity : firstBoot;
    }

    /** Compares two {@linkplain #identity identities}, of which the earlier may date from before it was assigned. */
    public static boolean isSameLedger(long earlier, long present) {
        return earlier == present || (earlier == 0 && present < 0);
    }

    /** Returns when the latest booked batch was sent; 0 if there is none. */
    public long lastSentMillis() {
        return lastSentMillis;
    }

    /** Returns when the operator last accepted a loss; 0 if that never happened. Thread-safe. */
    public long lossAcceptedMillis() {
        return lossAcceptedMillis;
    }

    /** Returns the name of the regional server that owns this journal; empty for any other journal. */
    public String ownName() {
        return ownName;
    }

    /** Returns the runs of the regional server that owns this journal, oldest first. */
    public List<OwnRun> ownRuns() {
        return List.copyOf(ownRuns);
    }

    void write(StateWriter out) {
        out.putAll(servers, (name, server) -> server.write(out.putText(name), rules));
        out.putText(current == null ? "" : current.name())
                .putLong(lastSentMillis)
                .putLong(lossAcceptedMillis);
        out.putAll(addresses, out::putText).putText(ownName).putLong(firstBoot);
        out.putInt(openBacklogHeight).putInt(accountsAtRestore).putLong(schemeChangedMillis);
        out.putAll(
                ownRuns,
                run -> out.putLong(run.id)
                        .putLong(run.firstSequence)
                        .putBoolean(run.isRestored)
                        .putLong(run.mainLedger));
        if (rules.tracksFunds()) {
            out.putAll(unreviewed, out::putText).putLong(restoredMillis);
            out.putLong(assignedIdentity).putInt(unclaimedRuns).putInt(maturity);
        }
    }

    void read(StateReader in) {
        for (int i = in.getInt(); i > 0; i--) {
            acquire(in.getText()).read(in, rules);
        }
        current = servers.get(in.getText());
        lastSentMillis = in.getLong();
        lossAcceptedMillis = in.getLong();
        addresses.addAll(in.getList(in::getText));
        ownName = in.getText();
        firstBoot = in.getLong();
        openBacklogHeight = in.getInt();
        accountsAtRestore = in.getInt();
        schemeChangedMillis = in.getLong();
        ownRuns.addAll(in.getList(() -> new OwnRun(in.getLong(), in.getLong(), in.getBoolean(), in.getLong())));
        if (rules.tracksFunds()) {
            unreviewed.addAll(in.getList(in::getText));
            restoredMillis = in.getLong();
            assignedIdentity = in.getLong();
            unclaimedRuns = in.getInt();
            maturity = in.getInt();
        }
    }
}
