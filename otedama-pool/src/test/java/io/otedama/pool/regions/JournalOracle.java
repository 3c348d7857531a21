package io.otedama.pool.regions;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.chain.Hash256;
import io.otedama.pool.settings.DataDirectory;
import io.otedama.spi.JobRecord;
import io.otedama.spi.JournalCursor;
import io.otedama.spi.RecordType;
import io.otedama.spi.RecordView;
import io.otedama.spi.ShareRecord;
import io.otedama.spi.WorkerRecord;
import io.otedama.storage.journal.JournalReader;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Calculates earnings from the regional journals with the manual's formulas, and without the pool's accounting. The main
 * pool's journal supplies only the order of booking. Every share must have the same difficulty.
 */
final class JournalOracle {
    /** The main pool keeps only a part of each hash. */
    private record Id(long sequence, Hash256 cutHash) {
        static Id of(long sequence, ShareRecord share) {
            ShareRecord copy = share.copyWithoutFlags();
            copy.cutHash();
            return new Id(sequence, copy.headerHash());
        }
    }

    private record Share(Hash256 hash, String account, long coinbaseValue) {}

    private final Map<Id, Share> shares = new HashMap<>();
    private final List<List<Id>> regionalOrders = new ArrayList<>();
    private final List<Id> booked = new ArrayList<>();

    JournalOracle(Site main, Collection<Site> regions) {
        read(main, record -> {
            if (record.type() == RecordType.SHARE) {
                ShareRecord share = (ShareRecord) new ShareRecord().wrap(record);
                booked.add(Id.of(share.remoteSequence(), share));
            }
        });
        regions.forEach(this::readRegion);
    }

    private void readRegion(Site region) {
        Map<Integer, String> accounts = new HashMap<>();
        Map<Long, Long> jobValues = new HashMap<>();
        List<Id> order = new ArrayList<>();
        read(region, record -> {
            if (record.type() == RecordType.WORKER) {
                WorkerRecord worker = (WorkerRecord) new WorkerRecord().wrap(record);
                accounts.put(worker.workerId(), worker.account());
            } else if (record.type() == RecordType.JOB) {
                JobRecord job = (JobRecord) new JobRecord().wrap(record);
                jobValues.put(job.jobNumber(), job.coinbaseValue());
            } else if (record.type() == RecordType.SHARE) {
                ShareRecord share = (ShareRecord) new ShareRecord().wrap(record);
                Id id = Id.of(record.sequence(), share);
                order.add(id);
                shares.put(
                        id,
                        new Share(
                                share.headerHash(), accounts.get(share.workerId()), jobValues.get(share.jobNumber())));
            }
        });
        regionalOrders.add(order);
    }

    private static void read(Site site, Consumer<RecordView> reader) {
        try (JournalReader journal = JournalReader.open(DataDirectory.JOURNAL.in(site.data()));
                JournalCursor cursor = journal.readFrom(journal.firstSequence())) {
            while (cursor.next()) {
                reader.accept(cursor.record());
            }
        }
    }

    int bookedShares() {
        return booked.size();
    }

    void assertBookedOnce() {
        assertThat(bookedShares()).as("booked shares").isEqualTo(shares.size());
        assertThat(Set.copyOf(booked)).isEqualTo(shares.keySet());
        for (List<Id> order : regionalOrders) {
            assertThat(booked.stream().filter(Set.copyOf(order)::contains).toList())
                    .isEqualTo(order);
        }
    }

    /** Returns the account of each share by its hash. Throws if two servers have accepted one share. */
    Map<Hash256, String> accounts() {
        return shares.values().stream().collect(Collectors.toMap(Share::hash, Share::account));
    }

    /**
     * Returns an account's earnings under {@code pplns}.
     *
     * @param rewards each block's reward by the hash of the share that solved it
     */
    long pplns(Customer customer, int windowShares, Map<Hash256, Long> rewards) {
        List<Share> ordered = booked.stream().map(shares::get).toList();
        long sum = 0;
        for (int end = 1; end <= ordered.size(); end++) {
            long own = ordered.subList(Math.max(0, end - windowShares), end).stream()
                    .filter(share -> share.account().equals(customer.account()))
                    .count();
            sum += own * rewards.getOrDefault(ordered.get(end - 1).hash(), 0L);
        }
        return sum * (100 - customer.feePercent()) / (100L * windowShares);
    }

    /** Returns an account's earnings under {@code fpps}. */
    long fpps(Customer customer, int sharesPerBlock) {
        long sum = shares.values().stream()
                .filter(share -> share.account().equals(customer.account()))
                .mapToLong(Share::coinbaseValue)
                .sum();
        return sum * (100 - customer.feePercent()) / (100L * sharesPerBlock);
    }
}
