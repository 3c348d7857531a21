package io.otedama.recovery.frozen.coin;

import io.otedama.accounting.Accounting;
import io.otedama.accounting.CoinbaseClaims.Payment;
import io.otedama.block.ChainCoinbase;
import io.otedama.chain.Address;
import io.otedama.ledger.AccountTable;
import io.otedama.ledger.BlockBook;
import io.otedama.ledger.Bucket;
import io.otedama.payout.PayoutBook.DirectPayment;
import io.otedama.spi.BlockRecord;
import io.otedama.spi.BlockRecord.Status;
import io.otedama.spi.ChainView;
import io.otedama.spi.PaymentOutput;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Tracks the balances of a restored backup while the coinbases that it lacks pay them off. Not thread-safe.
 *
 * <p>An output does not show how much of it was the miner's part of that block and how much an older balance, and the
 * shares that would show it are lost. Like a wallet payment, it therefore counts first against the balance that was
 * payable at its height. That is exact if the coinbase had an output for the pool, because it then paid whole balances.
 */
final class BackupBalances {
    private final Accounting backup;
    private final CoinAccess coin;
    private final byte[] poolScript;
    private final Map<ByteBuffer, Integer> accounts = new HashMap<>();
    private final List<BlockBook.Entry> immature = new ArrayList<>();
    private final Map<Integer, Long> paid = new HashMap<>();

    /**
     * What one coinbase paid, in base units.
     *
     * @param value the total that the pool and the payees received
     * @param payees the payments to accounts that the backup knows
     * @param excess the amounts that may have paid a correction that the backup lacks, by account name
     */
    record CoinbaseBreakdown(long value, List<Payment> payees, Map<String, Long> excess) {}

    /** @param backup the ledger as it was restored; it is modified and must not be used afterwards */
    BackupBalances(Accounting backup, CoinAccess coin, byte[] poolScript) {
        this.backup = backup;
        this.coin = coin;
        this.poolScript = poolScript;
        for (int account = AccountTable.FIRST_MINER; account < backup.accounts().size(); account++) {
            String name = backup.accounts().name(account);
            Address.tryParse(name, coin.chain()).ifPresent(address -> addAccount(name, address.script()));
        }
        backup.payoutScripts().list().forEach(owner -> addAccount(owner.account(), owner.script()));
        backup.blocks().list().stream()
                .filter(block -> !backup.blocks().hasMatured(block.hash()))
                .forEach(this::applyChainStatus);
    }

    private void addAccount(String name, byte[] script) {
        int account = backup.accounts().find(name);
        if (account >= AccountTable.FIRST_MINER) {
            accounts.putIfAbsent(ByteBuffer.wrap(script), backup.ledger().owner(account));
        }
    }

    private void applyChainStatus(BlockBook.Entry block) {
        boolean isInChain = coin.view().find(block.hash()).state() == ChainView.State.IN_CHAIN;
        applyStatus(block, isInChain ? Status.IN_CHAIN : Status.ORPHANED);
        if (isInChain) {
            immature.add(block);
        }
    }

    private void applyStatus(BlockBook.Entry block, Status status) {
        BlockRecord record = block.toRecord(block.statusMillis(), status);
        record.assignSequence(backup.lastSequence() + 1);
        backup.apply(record);
    }

    /** Returns whether the backup owes nothing, mature or not, that a later coinbase could have paid. */
    boolean isEmpty() {
        return IntStream.range(AccountTable.FIRST_MINER, backup.accounts().size())
                .allMatch(account -> Stream.of(Bucket.IMMATURE, Bucket.PAYABLE, Bucket.PAYING)
                        .allMatch(bucket -> backup.ledger().balance(account, bucket) <= 0));
    }

    /** Returns whether a coinbase pays the pool, or else pays most of its value to the pool's miners. */
    boolean paysThisPool(ChainCoinbase coinbase) {
        long toMiners = coinbase.outputs().stream()
                .filter(output -> accounts.containsKey(ByteBuffer.wrap(output.script())))
                .mapToLong(PaymentOutput::amount)
                .sum();
        return coinbase.outputs().stream().anyMatch(this::isToPool) || toMiners > coinbase.value() / 2;
    }

    /** Returns whether {@link #divide} is exact for this coinbase. */
    boolean isExact(ChainCoinbase coinbase) {
        return backup.schemes().direct() == DirectPayment.OWNER
                || coinbase.outputs().stream().anyMatch(this::isToPool);
    }

    private boolean isToPool(PaymentOutput output) {
        return Arrays.equals(output.script(), poolScript);
    }

    /** Divides the outputs of a coinbase into shares and older balances. Call in ascending order of height. */
    CoinbaseBreakdown divide(ChainCoinbase coinbase) {
        matureBefore(coinbase.height());
        long value = 0;
        List<Payment> payees = new ArrayList<>();
        Map<String, Long> excess = new LinkedHashMap<>();
        for (int i = 0; i < coinbase.outputs().size(); i++) {
            PaymentOutput output = coinbase.outputs().get(i);
            Integer account = accounts.get(ByteBuffer.wrap(output.script()));
            boolean isFinderReward = i == 0 && isSoloReward(output, coinbase);
            if (isToPool(output)) {
                value += output.amount();
            } else if (account != null) {
                long carried = isFinderReward ? 0 : Math.min(output.amount(), unpaid(account));
                Payment payment =
                        new Payment(account, backup.accounts().name(account), output.amount() - carried, carried);
                value += output.amount();
                payees.add(payment);
                excess.merge(payment.address(), isFinderReward ? 0 : payment.share(), Math::addExact);
            } else if (!isFinderReward) {
                Address.ofScript(output.script(), coin.chain())
                        .ifPresent(address -> excess.merge(address.canonical(), output.amount(), Math::addExact));
            }
        }
        excess.values().removeIf(amount -> amount == 0);
        return new CoinbaseBreakdown(value, payees, excess);
    }

    /** Deducts the older balances that a coinbase has paid. */
    void onPaid(List<Payment> payees) {
        payees.forEach(payee -> paid.merge(backup.ledger().owner(payee.account()), payee.carried(), Math::addExact));
    }

    private void matureBefore(int height) {
        List<BlockBook.Entry> mature = immature.stream()
                .filter(block -> height - block.height() >= coin.maturity())
                .toList();
        mature.forEach(block -> applyStatus(block, Status.MATURE));
        immature.removeAll(mature);
    }

    private boolean isSoloReward(PaymentOutput output, ChainCoinbase coinbase) {
        return backup.schemes().direct() == DirectPayment.OWNER
                && backup.terms()
                        .filter(terms -> terms.minersPart(coinbase.value()) == output.amount())
                        .isPresent();
    }

    private long unpaid(int account) {
        return Math.max(0, backup.ledger().balance(account, Bucket.PAYABLE) - paid.getOrDefault(account, 0L));
    }
}
