package io.otedama.accounting;

import io.otedama.chain.BlockTemplate;
import io.otedama.chain.Difficulty;
import io.otedama.chain.Hash256;
import io.otedama.chain.ShareTarget;
import io.otedama.chain.Target;
import io.otedama.chain.Work;
import io.otedama.internal.LittleEndian;
import io.otedama.ledger.Bucket;
import io.otedama.spi.AssignmentRecord;
import io.otedama.spi.EarningsRecord;
import io.otedama.spi.JobRecord;
import io.otedama.spi.ReceiptRecord;
import io.otedama.spi.ShareRecord;
import io.otedama.spi.WalletReceipt;
import io.otedama.spi.WriteOffRecord;
import io.otedama.testkit.PlainJob;
import java.math.BigInteger;

/** A ledger with one earnings account. Hours are counted from midnight UTC of day 0, and work in base units. */
final class EarningsRig {
    static final String ADDRESS = "paysTo";
    static final long FIRST_DAY = 20_000;

    static final int BITS = 0x1c7fffff;

    /** The coinbase value at which one hash is worth one base unit. */
    static final long REWARD = Work.of(Target.ofCompact(BITS)).toBigInteger().longValueExact();

    final AccountingRig ledger;

    /** The height of the local node's next template, and of the next receipt's block. */
    int height = 8;

    /** Where the next receipt arrives. */
    String payee = ADDRESS;

    private long transactions;
    private long jobs = 1_000;

    /** The hour of the latest work. A receipt is recorded no earlier, whatever the time of its block. */
    private long clockHour;

    EarningsRig(String payout, String pays) {
        this(new AccountingRig(), payout, pays);
    }

    EarningsRig(AccountingRig ledger, String payout, String pays) {
        this.ledger = ledger;
        ledger.changeTerms(payout);
        ledger.append(EarningsRecord.of(0, 1, ADDRESS, pays, 100));
    }

    static long millis(long hour) {
        return (FIRST_DAY * 24 + hour) * EarningsPeriod.HOUR_MILLIS;
    }

    /**
     * Journals an upstream job that misstates its height and target, while the local node's template has this value.
     */
    void job(long coinbaseValue) {
        BlockTemplate own = BlockTemplate.builder()
                .version(1)
                .previousBlock(AccountingRig.hash(7))
                .height(height)
                .bits(BITS)
                .minTime(1)
                .curTime(2)
                .coinbaseValue(coinbaseValue)
                .build();
        ledger.append(JobRecord.ofUpstream(0, foreignJob(), ADDRESS, own, coinbaseValue));
    }

    void jobWithoutTemplate() {
        ledger.append(JobRecord.ofUpstream(0, foreignJob(), ADDRESS, null, 0));
    }

    private PlainJob foreignJob() {
        return new PlainJob(++jobs, AccountingRig.hash(99), 0x207fffff, 999_999);
    }

    ShareRecord share(long hour, String miner, long work, boolean isBlock) {
        return share(1, hour, miner, work, isBlock);
    }

    /** @param slot the position of the upstream in the settings, from 1 */
    ShareRecord share(int slot, long hour, String miner, long work, boolean isBlock) {
        return new ShareRecord()
                .encode(
                        LittleEndian.bytes(ShareRecord.BYTES),
                        millis(hour) + 1,
                        jobs,
                        ledger.worker(miner),
                        ShareRecord.upstreamFlags(slot, isBlock),
                        new byte[Hash256.BYTES],
                        new ShareTarget(Difficulty.ONE, Target.MAX, Work.of(BigInteger.valueOf(work))),
                        0x207fffff);
    }

    void mine(long hour, String miner, long work) {
        clockHour = Math.max(clockHour, hour);
        ledger.append(share(hour, miner, work, false));
    }

    /** Mines under a clock that is 400 days ahead, and is corrected afterwards. */
    void mineMisdated(String miner, long work) {
        ledger.append(share(400 * EarningsPeriod.HOURS_PER_DAY, miner, work, false));
    }

    WalletReceipt receive(long hour, long amount, boolean coinbase) {
        Hash256 txid = AccountingRig.hash(++transactions);
        WalletReceipt receipt = new WalletReceipt(txid, payee, amount, txid, height, millis(hour) + 1, coinbase, 100);
        ledger.append(ReceiptRecord.of(millis(Math.max(clockHour, hour + 1)), receipt));
        return receipt;
    }

    /** Assigns the receipt to a range of days, and returns whether the ledger accepted that. */
    boolean assign(WalletReceipt receipt, long firstDay, long lastDay) {
        ledger.append(AssignmentRecord.of(
                0, receipt.txid(), receipt.address(), FIRST_DAY + firstDay, FIRST_DAY + lastDay, "why"));
        return !ledger.accounting.isRefused(ledger.accounting.lastSequence());
    }

    /** Writes off a range of days, and returns whether the ledger accepted that. */
    boolean writeOff(long firstDay, long lastDay) {
        ledger.append(WriteOffRecord.of(0, ADDRESS, FIRST_DAY + firstDay, FIRST_DAY + lastDay, "why"));
        return !ledger.accounting.isRefused(ledger.accounting.lastSequence());
    }

    /** Journals again the unassigned receipts that now match, as a run of the payout service does. */
    void matchAgain() {
        ledger.accounting.earnings().nextMatchable(millis(clockHour)).ifPresent(receipt -> {
            ledger.append(ReceiptRecord.of(millis(clockHour), receipt));
            matchAgain();
        });
    }

    long payable(String account) {
        return ledger.balance(account, Bucket.PAYABLE);
    }

    long unassigned() {
        return ledger.accounting.earnings().unassigned();
    }

    EarningsAccount account() {
        return ledger.accounting.earnings().accounts().get(0);
    }
}
