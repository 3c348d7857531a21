package io.otedama.accounting;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.accounting.ReferenceCoin.Share;
import io.otedama.chain.Hash256;
import io.otedama.chain.SeededRandom;
import io.otedama.contract.NetworkBits;
import io.otedama.ledger.AccountTable;
import io.otedama.ledger.Bucket;
import io.otedama.payout.PayoutTerms;
import io.otedama.payout.PplnsScheme;
import io.otedama.spi.BlockRecord;
import io.otedama.spi.BlockRecord.Status;
import io.otedama.spi.ConfigRecord;
import io.otedama.spi.LedgerSnapshot;
import io.otedama.spi.MergedRecord;
import io.otedama.spi.RecordView;
import io.otedama.testkit.Tags;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Simulates thirty days of a pool that merge-mines two coins: terms change, blocks are orphaned and reconnected,
 * daemons report late, and the pool restarts. Each day every balance must equal that of {@link ReferenceCoin}.
 * {@code -Dotedama.months=100} sets the number of months.
 */
class ThirtyDaysTest {
    private static final int DAYS = 30;
    private static final int SHARES_PER_DAY = 300;
    private static final int MINERS = 12;
    private static final int MAX_WORK = 40;
    private static final int DAYS_PER_TERMS = 2;
    private static final int DAYS_PER_DIFFICULTY = 3;
    private static final int[] NETWORK_WORK = {700, 1000, 1300, 1900, 2500};

    /**
     * The number of shares after which a block is mature. Until then its status may change in any way, however late its
     * daemon reports.
     */
    private static final int MATURITY = 250;

    private static final String[] TERMS = {
        "pplns:window=0.5,fee=100",
        "prop:fee=137",
        "pplns:window=3",
        "pplns:window=3,underfull=scale,fee=50",
        "tides:window=0.75,direct=no,fee=25",
        "solo:direct=no,fee=200",
        "pps:fee=150,donation=70,donation-to=charity,reserve=50000000",
        "prop:donation=30,donation-to=charity",
        ""
    };

    @Test
    @Tag(Tags.SLOW)
    void everyBalanceMatchesDocumentedPayoutRules() {
        for (int month = Integer.getInteger("otedama.months", 2); month > 0; month--) {
            new Month().run();
        }
    }

    /** One simulated pool. It has its own seed, so a failure can be reproduced with a single month. */
    private static final class Month {
        private final SeededRandom random = SeededRandom.forTest(ThirtyDaysTest.class);
        private final AccountingRig rig = new AccountingRig();
        private final List<Share> shares = new ArrayList<>();
        private final List<Coin> coins = List.of(new Coin("", 90), new Coin("DOGE", 40), new Coin("PEP", 60));
        private final PriorityQueue<StatusEvent> pendingEvents =
                new PriorityQueue<>(Comparator.comparingLong(StatusEvent::at).thenComparingLong(StatusEvent::order));
        private final StringBuilder history = new StringBuilder();
        private int networkWork = 1000;
        private int period;
        private long now;
        private long ids;

        private void run() {
            job(networkWork);
            for (int day = 0; day < DAYS; day++) {
                if (day % DAYS_PER_DIFFICULTY == 1) {
                    job(NETWORK_WORK[random.nextInt(NETWORK_WORK.length)]);
                }
                if (day % DAYS_PER_TERMS == 0) {
                    rig.start();
                    change(TERMS[random.nextInt(TERMS.length)]);
                }
                for (int i = 0; i < SHARES_PER_DAY; i++) {
                    now++;
                    while (!pendingEvents.isEmpty() && pendingEvents.peek().at <= now) {
                        pendingEvents.remove().action.run();
                    }
                    share();
                }
                job(networkWork); // A new job posts the earnings of per-share schemes to the ledger.
                coins.forEach(coin -> coin.check(history));
            }
            assertThat(LedgerSnapshot.digest(rig.replayed().state()))
                    .isEqualTo(LedgerSnapshot.digest(rig.accounting.state()));
        }

        private void job(int work) {
            period += work == networkWork ? 0 : 1;
            networkWork = work;
            rig.job(NetworkBits.ofWork(work), 100_000);
            coins.forEach(coin -> coin.reference.onDifficulty(BigInteger.valueOf(work)));
        }

        private void change(String terms) {
            history.append(" day ").append(now / SHARES_PER_DAY).append(": ").append(terms);
            rig.changeTerms(terms);
            coins.forEach(coin -> coin.change(terms));
        }

        private void share() {
            int miner = random.nextInt(MINERS);
            int work = 1 + random.nextInt(MAX_WORK);
            String name = "miner" + miner + (miner % 3 == 0 ? "" : ".DOGE=D" + miner % 5)
                    + (miner % 4 == 0 ? ".PEP=P" + miner : "");
            boolean counts = !coins.get(0).reference.isPaused();
            shares.add(new Share(name, BigInteger.valueOf(work), BigInteger.valueOf(networkWork), period, counts));
            boolean isBlock = random.nextInt(coins.get(0).sharesPerBlock) == 0;
            Hash256 hash = AccountingRig.hash(++ids);
            if (isBlock && random.nextInt(8) > 0) {
                rig.blockShare(name, BigInteger.valueOf(work), hash);
            } else {
                rig.share(name, work);
            }
            for (Coin coin : coins) {
                if (coin.ticker.isEmpty() ? isBlock : random.nextInt(coin.sharesPerBlock) == 0) {
                    find(coin, name, coin.ticker.isEmpty() ? hash : AccountingRig.hash(++ids));
                }
            }
        }

        /** Finds a block and schedules status reports at random times. The last one before maturity decides. */
        private void find(Coin coin, String finder, Hash256 hash) {
            long id = ++ids;
            long value = 100_000L + random.nextInt(5_000);
            coin.found(id, hash, finder, value, networkWork);
            boolean isInChain = false;
            long at = now;
            for (int turn = random.nextInt(4); turn > 0; turn--) {
                isInChain = !isInChain;
                boolean inChain = isInChain;
                at += random.nextInt(MATURITY / 4);
                pendingEvents.add(new StatusEvent(
                        at, ++ids, () -> coin.setStatus(id, inChain ? Status.IN_CHAIN : Status.ORPHANED)));
            }
            if (isInChain) {
                pendingEvents.add(new StatusEvent(now + MATURITY, ++ids, () -> coin.setStatus(id, Status.MATURE)));
            }
        }

        /** One coin: its ledger and its reference model. */
        private final class Coin {
            private final String ticker;
            private final int sharesPerBlock;
            private final MergedBooks merged;
            private final ReferenceCoin reference;
            private final Map<Long, Object[]> blocks = new TreeMap<>();

            private Coin(String ticker, int sharesPerBlock) {
                this.ticker = ticker;
                this.sharesPerBlock = sharesPerBlock;
                this.merged = new MergedBooks(rig.journal, ticker + "coin", ticker);
                this.reference = new ReferenceCoin(shares, ticker);
            }

            private void write(RecordView record) {
                rig.append(ticker.isEmpty() ? record : MergedRecord.of(ticker + "coin", record));
            }

            private void change(String text) {
                String kept = text.replaceAll("[:,]donation.*", "").replace("pps:", "pplns:");
                reference.changeTerms(ticker.isEmpty() ? text : kept);
                if (!ticker.isEmpty()) {
                    PayoutTerms terms = kept.isEmpty()
                            ? new PayoutTerms("", Map.of(), 0, 0, "")
                            : PplnsScheme.amongNamed(PayoutTerms.parse(kept));
                    String parameters = kept.isEmpty() ? "" : terms.parameterText();
                    write(new ConfigRecord()
                            .encodeKeeping(bytes(), 1, terms.scheme(), parameters, terms.feeBasisPoints(), 0, ""));
                }
            }

            private void found(long id, Hash256 hash, String finder, long value, int work) {
                reference.found(id, finder, value, BigInteger.valueOf(work));
                blocks.put(id, new Object[] {hash, finder, value});
                record(id, Status.FOUND);
            }

            private void setStatus(long id, Status status) {
                reference.setStatus(
                        id, ReferenceCoin.Status.valueOf(status == Status.ORPHANED ? "OUTSIDE" : status.name()));
                record(id, status);
            }

            private void record(long id, Status status) {
                Object[] block = blocks.get(id);
                write(new BlockRecord()
                        .encode(
                                bytes(),
                                1,
                                status,
                                7,
                                (Hash256) block[0],
                                1,
                                rig.worker((String) block[1]),
                                0,
                                (long) block[2],
                                0));
            }

            private void check(StringBuilder history) {
                merged.replay(rig.journal);
                assertThat(balances(ticker.isEmpty() ? rig.accounting : merged.books()))
                        .as("%s at share %d,%s", ticker, now, history)
                        .isEqualTo(reference.balances());
            }
        }
    }

    private static ByteBuffer bytes() {
        return ByteBuffer.allocate(1024).order(ByteOrder.LITTLE_ENDIAN);
    }

    private static Map<String, Long> balances(Accounting accounting) {
        TreeMap<String, Long> all = new TreeMap<>();
        for (int account = 0; account < accounting.accounts().size(); account++) {
            for (Bucket bucket : Bucket.values()) {
                long balance = accounting.ledger().balance(account, bucket);
                if (account != AccountTable.CHAIN && balance != 0) {
                    all.put(accounting.accounts().name(account) + " " + bucket, balance);
                }
            }
        }
        return all;
    }

    private record StatusEvent(long at, long order, Runnable action) {}
}
