package io.otedama;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.Reconciliation.AccountEdit;
import io.otedama.Reconciliation.Attribution;
import io.otedama.Reconciliation.Edits;
import io.otedama.Reconciliation.ManualPayment;
import io.otedama.Reconciliation.Row;
import io.otedama.Reconciliation.TransactionEdit;
import io.otedama.account.Account;
import io.otedama.account.AccountPolicy;
import io.otedama.account.Logins;
import io.otedama.account.Payout;
import io.otedama.accounting.Accounting;
import io.otedama.accounting.LedgerReplay;
import io.otedama.block.BlockListener.TrackedBlock;
import io.otedama.chain.Address;
import io.otedama.chain.BlockHeader;
import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.coin.CoinAccounting;
import io.otedama.internal.LittleEndian;
import io.otedama.ledger.Bucket;
import io.otedama.operator.CoinLedger;
import io.otedama.operator.OperatorAction;
import io.otedama.payment.PaymentPolicy;
import io.otedama.payment.PayoutRun;
import io.otedama.payment.PayoutStatus;
import io.otedama.payment.WalletAccess;
import io.otedama.payout.PayoutTerms;
import io.otedama.pipeline.BooksGate;
import io.otedama.recovery.sheet.Reconciler;
import io.otedama.recovery.sheet.RestoredCoin;
import io.otedama.spi.BlockRecord;
import io.otedama.spi.ChainView.BlockPosition;
import io.otedama.spi.CorrectionRecord;
import io.otedama.spi.PaymentOutput;
import io.otedama.spi.TxOutPoint;
import io.otedama.spi.WalletReceipt;
import io.otedama.testkit.FakeAddresses;
import io.otedama.testkit.FakeWallet;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A whole pool with a wallet that can lose the end of its journal, for the tests of {@code ledger reconcile}. */
final class RestoreRig implements AutoCloseable {
    static final long COIN = 100_000_000;
    static final String ALICE = FakeAddresses.of(1);
    static final String BOB = FakeAddresses.of(2);
    static final String CAROL = FakeAddresses.of(3);
    static final String POOL = FakeAddresses.of(9);
    static final String FEE = "pool:fee";
    static final String RESERVE = "pool:reserve";

    /** The chain's height at the first start after a restore, unless a test sets {@link #height}. */
    static final int BOUNDARY = 200;

    private static final int DEEP = 500;
    private static final int OUTPOINT_BYTES = 36;

    final OutcomeRig pool = new OutcomeRig();
    final FakeWallet wallet = new FakeWallet();
    String scheme = "pplns:fee=10%,underfull=scale";
    boolean hasWallet = true;
    int height = BOUNDARY;
    Hash256 tip = Hash256.ZERO;
    PaymentPolicy policy = PaymentPolicy.defaults()
            .withSchedule(PaymentPolicy.ON_REQUEST, Duration.ofSeconds(5))
            .withThreshold(COIN / 100);

    private final Map<Hash256, BlockPosition> positions = new HashMap<>();
    private final Map<Hash256, byte[]> blocks = new HashMap<>();
    private long backup;

    RestoreRig() {
        wallet.now = pool.clock::epochMillis;
        wallet.listsRewards = true;
    }

    void start() {
        startWithoutAwaitingBoundary();
        OutcomeRig.awaitThat(() -> !coin().accounting().reconciliations().lacksHeight());
        if (hasWallet) { // Whether the pool witnesses the test's next transaction must not be left to chance.
            payouts()
                    .inspect(WalletAccess::hasUnbookedTransactions)
                    .exceptionally(unsynced -> false)
                    .join();
        }
    }

    /** A restore that the running pool discovers gets its boundary only from the next tip, which this chain never has. */
    void startWithoutAwaitingBoundary() {
        pool.start(builder -> {
            pool.node.now = pool.clock::epochMillis;
            pool.node.startAt(height + 1, tip);
            pool.node.blocks.putAll(blocks);
            positions.forEach(pool.node::setPosition);
            builder.payoutAddress(POOL)
                    .payout(PayoutTerms.parse(scheme))
                    .accounts(AccountPolicy.defaults().withLogins(Logins.BOTH).withAddressDelay(Duration.ZERO))
                    .errorHandler((where, error, fatal) -> {});
            return hasWallet ? builder.payments(wallet, policy) : builder;
        });
    }

    void mine(String login, int shares) {
        pool.mine(pool.miner(login), shares);
    }

    void register(String name, Payout payout) {
        Account account = pool.pool.accounts().find(name).orElse(Account.named(name));
        pool.pool.accounts().put(account.withPayout("BTC", payout)).join();
    }

    /** Credits a balance, and gives the wallet the coins for it. */
    void credit(String account, long amount) {
        pool.credit(account, amount);
        wallet.fund(amount);
    }

    /** Credits money that the wallet already has, as a block's division would. */
    void divide(String account, long amount) {
        pool.credit(account, amount);
    }

    void correct(String from, String to, long amount) {
        gate().write(new CorrectionRecord().encode(LittleEndian.bytes(512), now(), amount, from, to, "test"));
    }

    void backUp() {
        backup = pool.journal.durableSequence();
        pool.clock.advance(Duration.ofHours(1));
    }

    /** Gives the wallet the reward of a block of this run. The ledger would recover it, so call it just before a restore. */
    Hash256 reward(int height, long amount) {
        Hash256 block = hash(height);
        long boot = gate().ask(Accounting::bootNumber);
        setConfirmations(block, DEEP);
        wallet.listReward(
                new WalletReceipt(block, POOL, amount, block, height, now(), true, DEEP),
                ByteBuffer.allocate(30).put(new byte[] {1, 9, 20}).putLong(boot).array());
        return block;
    }

    /** Loses a period in which a block was found, these parts of it were credited, and everything due was paid. */
    Hash256 loseBlock(long reward, Map<String, Long> parts) {
        wallet.fund(reward);
        parts.forEach(this::divide);
        pay();
        Hash256 block = reward(height - 110, reward);
        restore();
        return block;
    }

    void setConfirmations(Hash256 block, int confirmations) {
        positions.put(block, BlockPosition.inChain(confirmations));
        pool.node.setPosition(block, BlockPosition.inChain(confirmations));
    }

    /** Journals a block up to a status. It is divided by the shares so far. */
    void recordBlock(Hash256 hash, int height, long job, long value, BlockRecord.Status... statuses) {
        TrackedBlock block = new TrackedBlock(hash, height, job, 1, value, 0);
        for (BlockRecord.Status status : statuses) {
            gate().write(CoinAccounting.recordOf(now(), block, status, 1));
        }
    }

    void matureBlock(Hash256 hash, int height, long job, long value) {
        recordBlock(
                hash,
                height,
                job,
                value,
                BlockRecord.Status.FOUND,
                BlockRecord.Status.IN_CHAIN,
                BlockRecord.Status.MATURE);
    }

    /** Makes a run, and confirms its payments. */
    PayoutStatus pay() {
        PayoutStatus status = payouts().runNow().join();
        wallet.mine(10);
        payouts().refresh().join();
        return status;
    }

    /** Sends from the wallet by hand, with coins that the ledger knows nothing about. */
    Hash256 send(String address, long amount, long fee) {
        Hash256 txid = wallet.payLessFee(new PaymentOutput(script(address), amount + fee), fee);
        wallet.mine(10);
        return txid;
    }

    /** Sends from the wallet by hand, with these coins. */
    Hash256 send(List<TxOutPoint> inputs, String address, long amount) {
        Hash256 txid = wallet.pay(inputs, List.of(new PaymentOutput(script(address), amount)));
        wallet.mine(10);
        return txid;
    }

    void restore() {
        restoreTo(backup);
    }

    /** Replaces the journal by the backup, and leaves the pool stopped. */
    void putBackCopy(boolean isMarked) {
        pool.truncateJournal(backup);
        pool.journal.restoredSequence = isMarked ? backup : 0;
        pool.clock.advance(Duration.ofHours(1));
    }

    /** Stops the pool, marks its journal as a copy, and starts it again. */
    void mark() {
        pool.close();
        restoreTo(pool.journal.durableSequence());
    }

    /** Adds a block of this run that pays an address. The pool sees it at its next start. */
    Hash256 extendChain(String payee, long amount) {
        BlockHeader header = new BlockHeader(1, tip, Hash256.ZERO, (int) (now() / 1_000), 0x1d00ffff, ++height);
        ByteBuffer block = LittleEndian.bytes(512).put(header.toBytes()).put((byte) 1);
        block.putInt(2).put((byte) 1).put(new byte[OUTPOINT_BYTES]).put((byte) (Long.BYTES + Integer.BYTES));
        block.putLong(Long.reverseBytes(gate().ask(Accounting::bootNumber)))
                .putInt(0)
                .putInt(-2);
        block.put((byte) 1).putLong(amount).put((byte) script(payee).length).put(script(payee));
        tip = header.hash();
        blocks.put(tip, block.array());
        setConfirmations(tip, DEEP);
        return tip;
    }

    void restoreTo(long sequence) {
        pool.truncateJournal(sequence);
        pool.journal.restoredSequence = sequence;
        pool.clock.advance(Duration.ofHours(1));
        start();
        pool.clock.advance(Duration.ofMinutes(1));
    }

    PoolCoin coin() {
        return pool.pool.coins().get(0);
    }

    BooksGate gate() {
        return coin().accounting().gate();
    }

    Treasury treasury() {
        return coin().treasury();
    }

    PayoutRun payouts() {
        return pool.pool.payouts().orElseThrow();
    }

    long now() {
        return pool.clock.epochMillis();
    }

    Reconciliation sheet() {
        return treasury().reconciliation(Edits.NONE).orElseThrow();
    }

    /** Returns the sheet that this ledger would have as that of a merge-mined coin. */
    Reconciliation sheetOfMergedCoin() {
        return treasury().operatorLedger().preview(new OperatorAction<Reconciliation>() {
            @Override
            public Reconciliation preview(CoinLedger ledger) {
                RestoredCoin merged = new RestoredCoin(
                        ledger.chain(),
                        true,
                        gate(),
                        gate(),
                        ledger.clock(),
                        ledger.payouts(),
                        ledger.fundsAudit(),
                        coin().accounting().schemeUpdates());
                return new Reconciler(merged).sheet(Edits.NONE).orElseThrow();
            }

            @Override
            public Reconciliation apply(CoinLedger ledger) {
                throw new UnsupportedOperationException("only a preview");
            }
        });
    }

    /** Returns the open sheet with these lines of {@link Edits}. */
    Reconciliation sheet(Object... lines) {
        return treasury().reconciliation(edits(lines)).orElseThrow();
    }

    Edits edits(Object... lines) {
        return new Edits(
                sheet().restore(),
                ofType(AccountEdit.class, lines),
                ofType(TransactionEdit.class, lines),
                ofType(Attribution.class, lines),
                ofType(ManualPayment.class, lines));
    }

    private static <T> List<T> ofType(Class<T> type, Object[] lines) {
        return Stream.of(lines).filter(type::isInstance).map(type::cast).toList();
    }

    void approve(Reconciliation sheet) {
        assertThat(sheet.waitsFor()).isEmpty();
        assertThat(sheet.problems()).isEmpty();
        treasury().reconcile(sheet.id(), sheet.edits());
    }

    static Row row(Reconciliation sheet, String account) {
        return sheet.rows().stream()
                .filter(row -> row.account().equals(account))
                .findFirst()
                .orElseThrow(() -> new AssertionError(account + " has no row in " + sheet.rows()));
    }

    long payable(String account) {
        return gate().ask(accounting -> {
            int number = accounting.accounts().find(account);
            return number < 0 ? 0 : accounting.ledger().balance(number, Bucket.PAYABLE);
        });
    }

    long received(String address) {
        return wallet.received(script(address));
    }

    /** Returns what the wallet holds beyond the ledger, as a deposit is checked. */
    long surplus() {
        return Optional.ofNullable(coin().accounting().fundsAudit())
                .flatMap(audit -> audit.read(gate()))
                .orElseThrow()
                .unexplained();
    }

    @Nullable
    Trouble issue(String code) {
        return pool.pool.health().troubles().stream()
                .filter(issue -> issue.code().equals(code))
                .findAny()
                .orElse(null);
    }

    /** Asserts that the journal and a saved state give the ledger as it is. */
    void assertReplays() {
        byte[] state = gate().ask(Accounting::state);
        try (Accounting loaded = Accounting.restored(pool.journal, state);
                LedgerReplay replay = LedgerReplay.from(pool.journal, null)) {
            replay.advanceTo(loaded.lastSequence());
            assertThat(loaded.state()).isEqualTo(state);
            assertThat(replay.accounting().state()).isEqualTo(state);
        }
    }

    static Hash256 hash(int number) {
        return Hash256.ofDisplay("%064x".formatted(number));
    }

    static byte[] script(String address) {
        return Address.parse(address, Network.BITCOIN_REGTEST).script();
    }

    @Override
    public void close() {
        pool.close();
    }
}
