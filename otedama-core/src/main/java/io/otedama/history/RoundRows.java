package io.otedama.history;

import io.otedama.chain.Hash256;
import io.otedama.chain.Target;
import io.otedama.chain.Work;
import io.otedama.internal.RecentMap;
import io.otedama.ledger.StateReader;
import io.otedama.ledger.StateWriter;
import io.otedama.spi.BlockRecord;
import io.otedama.spi.BootRecord;
import io.otedama.spi.RecordType;
import io.otedama.spi.RecordView;
import io.otedama.spi.ShareRecord;
import io.otedama.spi.StoredRound;
import io.otedama.spi.TargetRecord;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Collects the query store's rows for mining rounds. A round consists of the shares between two of the pool's blocks
 * that are currently in the chain. Not thread-safe.
 *
 * <p>The journal is divided after every found block, at a position called a cut: the share that solved the block, or
 * its FOUND record if that share was not credited (in older journals, its first IN_CHAIN record). The share totals
 * between two cuts never change, and rounds are assembled from them. For example, blocks A, B and C end rounds 1, 2 and
 * 3. If B is orphaned, the shares from A to C become round 2, and the open round becomes round 3.
 *
 * <p>A mature block is final, and so is its round, so the cuts up to that block are discarded.
 */
public final class RoundRows {
    /**
     * The maximum number of blocks outside the chain to remember. The shares of older ones permanently belong to the
     * next block.
     */
    public static final int MAX_ORPHANS = 1_024;

    private final boolean hasTargetsInShares;
    private final ShareRecord share = new ShareRecord();
    private final TargetRecord target = new TargetRecord();
    private final BlockRecord block = new BlockRecord();

    /** The cuts after the last final round, in journal order. */
    private final Map<Hash256, Cut> cuts = new LinkedHashMap<>();

    /** The shares after the last cut. */
    private final RoundPart open = new RoundPart();

    private long firstSequence = 1;
    private long startMillis;
    private boolean started;
    private boolean cutsWhenFound;

    private final Set<Hash256> matured = RecentMap.set(MAX_ORPHANS);

    /** The rounds that became final since the last batch. */
    private final List<StoredRound> finalRounds = new ArrayList<>();

    /** The non-final rounds as the store currently has them. */
    private List<StoredRound> storedRounds = List.of();

    /** @param hasTargetsInShares false on a merge-mined chain, whose network target comes from {@link TargetRecord}s */
    public RoundRows(boolean hasTargetsInShares) {
        this.hasTargetsInShares = hasTargetsInShares;
    }

    /** Writes the state, except the rows since the last batch, of which there must be none. */
    void write(StateWriter out) {
        out.putLong(firstSequence).putLong(startMillis).putBoolean(started).putBoolean(cutsWhenFound);
        open.write(out);
        out.putAll(cuts.values(), cut -> {
            out.putHash(cut.hash).putBoolean(cut.inChain).putBoolean(cut.isFinal);
            cut.part.write(out);
        });
        out.putAll(matured, out::putHash);
    }

    /** Restores the state into a new instance. */
    void read(StateReader in) {
        firstSequence = in.getLong();
        startMillis = in.getLong();
        started = in.getBoolean();
        cutsWhenFound = in.getBoolean();
        open.read(in);
        for (int i = in.getInt(); i > 0; i--) {
            Cut cut = new Cut(in.getHash(), new RoundPart());
            cut.inChain = in.getBoolean();
            cut.isFinal = in.getBoolean();
            cut.part.read(in);
            cuts.put(cut.hash, cut);
        }
        matured.addAll(in.getList(in::getHash));
    }

    public void apply(RecordView record) {
        if (!started) {
            started = true;
            startMillis = record.epochMillis();
        }
        switch (record.type()) {
            case SHARE -> onShare(record);
            case BLOCK -> onBlock(record);
            case TARGET -> open.setTarget(((TargetRecord) target.wrap(record)).bits());
            case BOOT -> cutsWhenFound |= BootRecord.of(record).weighsWhenFound();
            default -> {}
        }
    }

    private void onShare(RecordView record) {
        share.wrap(record);
        if (share.isUpstream()) {
            return; // An upstream share could not have found a block for this pool.
        }
        open.add(share, record.sequence());
        if (hasTargetsInShares) {
            open.setTarget(share.bits());
        }
        if (share.isBlock()) {
            Hash256 hash = share.headerHash();
            if (!cuts.containsKey(hash) && !isFinal(hash)) {
                cut(hash, record);
            }
        }
    }

    private void onBlock(RecordView record) {
        block.wrap(record);
        Hash256 hash = block.hash();
        if (isFinal(hash)) {
            return;
        }
        switch (block.status()) {
            case FOUND -> {
                if (cutsWhenFound && !cuts.containsKey(hash)) {
                    cut(hash, record);
                }
            }
            case IN_CHAIN -> markInChain(hash, record);
            case MATURE -> mature(markInChain(hash, record));
            case ORPHANED -> onOrphaned(hash);
            case LOST -> {} // Its round ended when it matured.
        }
    }

    private void onOrphaned(Hash256 hash) {
        Cut cut = cuts.get(hash);
        if (cut != null && cut.inChain) {
            cut.inChain = false;
            evictOrphans();
            finalizeRounds();
        }
    }

    private void mature(Cut cut) {
        cut.isFinal = true;
        matured.add(cut.hash);

        mergeInto(cut);
        finalizeRounds();
    }

    private boolean isFinal(Hash256 hash) {
        Cut cut = cuts.get(hash);
        return matured.contains(hash) || (cut != null && cut.isFinal);
    }

    private Cut markInChain(Hash256 hash, RecordView record) {
        Cut cut = cuts.get(hash);
        if (cut == null) {
            cut = cut(hash, record);
        }
        cut.inChain = true;
        return cut;
    }

    private Cut cut(Hash256 hash, RecordView record) {
        Cut cut = new Cut(hash, open.take(record));
        cuts.put(hash, cut);
        evictOrphans();
        return cut;
    }

    /** Permanently merges the shares of the orphaned blocks directly before a final block into that block's round. */
    private void mergeInto(Cut last) {
        List<Cut> before = new ArrayList<>();
        for (Cut cut : cuts.values()) {
            if (cut == last) {
                break;
            }
            if (cut.inChain) {
                before.clear();
            } else {
                before.add(cut);
            }
        }
        for (Cut cut : before) {
            last.part.addAll(cut.part);
            cuts.remove(cut.hash);
        }
    }

    private void evictOrphans() {
        while (cuts.values().stream().filter(cut -> !cut.inChain).count() > MAX_ORPHANS) {
            Iterator<Cut> all = cuts.values().iterator();
            Cut oldest = all.next();
            while (oldest.inChain) {
                oldest = all.next();
            }
            all.remove();
            (all.hasNext() ? all.next().part : open).addAll(oldest.part);
        }
    }

    /** Returns the rounds that changed since the last call, for the next batch, and marks them as stored. */
    public List<StoredRound> take() {
        List<StoredRound> current = new ArrayList<>(finalRounds);
        current.addAll(rounds());
        int unchanged = 0;
        while (unchanged < storedRounds.size()
                && unchanged < current.size()
                && storedRounds.get(unchanged).equals(current.get(unchanged))) {
            unchanged++;
        }
        storedRounds = List.copyOf(current.subList(finalRounds.size(), current.size()));
        finalRounds.clear();
        return List.copyOf(current.subList(unchanged, current.size()));
    }

    private List<StoredRound> rounds() {
        List<StoredRound> all = new ArrayList<>();
        if (!started) {
            return all;
        }
        long first = firstSequence;
        long start = startMillis;
        RoundPart part = new RoundPart();
        for (Cut cut : cuts.values()) {
            part.append(cut.part);
            if (cut.inChain) {
                all.add(part.round(cut.hash, first, start));
                first = part.lastSequence + 1;
                start = part.lastMillis;
                part = new RoundPart();
            }
        }
        if (part.isEmpty()) {
            part.endAt(first - 1, start);
        }
        long end = part.lastSequence;
        long endMillis = part.lastMillis;
        part.append(open);
        if (open.isEmpty()) {
            part.endAt(end, endMillis);
        }
        all.add(part.round(null, first, start));
        return all;
    }

    /** Moves the leading rounds that can no longer change to the final rounds. */
    private void finalizeRounds() {
        Optional<Cut> oldest = oldestInChain();
        while (oldest.isPresent() && oldest.get().isFinal) {
            Cut cut = oldest.get();
            mergeInto(cut);
            cuts.remove(cut.hash);
            finalRounds.add(cut.part.round(cut.hash, firstSequence, startMillis));
            firstSequence = cut.part.lastSequence + 1;
            startMillis = cut.part.lastMillis;
            oldest = oldestInChain();
        }
    }

    private Optional<Cut> oldestInChain() {
        return cuts.values().stream().filter(cut -> cut.inChain).findFirst();
    }

    /** A cut in the journal: a block, and the shares between the previous cut and it. */
    private static final class Cut {
        private final Hash256 hash;
        private final RoundPart part;
        private boolean inChain;
        private boolean isFinal;

        private Cut(Hash256 hash, RoundPart part) {
            this.hash = hash;
            this.part = part;
        }
    }

    /**
     * The share totals of a range of consecutive journal records, and the position at which that range ends. Not
     * thread-safe.
     */
    private static final class RoundPart {
        long lastSequence;
        long lastMillis;
        private long shares;

        /** The shares' {@link Work} as two words, so that adding a share allocates nothing. */
        private long workHi;

        private long workLo;
        private Work networkWork = Work.ZERO;
        private int bits;

        void write(StateWriter out) {
            out.putLong(lastSequence).putLong(lastMillis).putLong(shares);
            out.putWork(work()).putWork(networkWork).putInt(bits);
        }

        void read(StateReader in) {
            endAt(in.getLong(), in.getLong());
            shares = in.getLong();
            Work work = in.getWork();
            workHi = work.hi();
            workLo = work.lo();
            networkWork = in.getWork();
            bits = in.getInt();
        }

        boolean isEmpty() {
            return shares == 0;
        }

        void add(ShareRecord share, long sequence) {
            endAt(sequence, share.epochMillis());
            shares++;
            addWork(share.workHi(), share.workLo());
        }

        private void addWork(long hi, long lo) {
            long low = workLo + lo;
            workHi = Work.addHigh(workHi, hi, Long.compareUnsigned(low, lo) < 0 ? 1 : 0);
            workLo = low;
        }

        private Work work() {
            return new Work(workHi, workLo);
        }

        /**
         * Sets the network target that applies from here on.
         *
         * @param target the target in compact form
         */
        void setTarget(int target) {
            if (target != bits) {
                bits = target;
                networkWork = Work.of(Target.ofCompact(bits));
            }
        }

        /** Adds the totals of another part without changing this part's end position. */
        void addAll(RoundPart other) {
            shares = Math.addExact(shares, other.shares);
            addWork(other.workHi, other.workLo);
        }

        /** Appends the part that follows this one. */
        void append(RoundPart next) {
            addAll(next);
            endAt(next.lastSequence, next.lastMillis);
            networkWork = next.networkWork;
        }

        void endAt(long sequence, long epochMillis) {
            lastSequence = sequence;
            lastMillis = epochMillis;
        }

        /** Moves this part's totals into a new part that ends with the given record. */
        RoundPart take(RecordView record) {
            RoundPart taken = new RoundPart();
            taken.append(this);
            boolean isLate = record.type() == RecordType.BLOCK && record.epochMillis() < lastMillis;
            taken.endAt(record.sequence(), isLate ? lastMillis : record.epochMillis());
            shares = 0;
            workHi = 0;
            workLo = 0;
            return taken;
        }

        StoredRound round(@Nullable Hash256 block, long firstSequence, long startMillis) {
            return new StoredRound(
                    block, firstSequence, lastSequence, startMillis, lastMillis, shares, work(), networkWork);
        }
    }
}
