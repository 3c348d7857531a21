package io.otedama.node.regtest;

import io.otedama.chain.Amount;
import io.otedama.internal.ByteArrays;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;

/**
 * Generates the transactions that fill the templates: most with a witness, all with a fee, and some spending
 * unconfirmed outputs. The same seed and calls give the same transactions. Guarded by the chain's lock.
 *
 * <p>Each transaction spends one or two faucet UTXOs. It pays an unrelated P2WPKH, P2PKH or P2TR output that is never
 * spent again. Its change goes to a hash lock, which is spent with a witness, or to an anyone-can-spend output, which
 * is spent without one.
 */
final class SyntheticTraffic {
    private static final int LOCKS = 16;
    private static final int MIN_COINS = 32;
    private static final int COINS_PER_TRANSACTION = 4;
    private static final long COIN_VALUE = 10 * Amount.UNITS_PER_COIN;
    private static final long MIN_SPENDABLE = 200_000;
    private static final long MAX_PAID = 50_000;
    private static final long MIN_FEE = 200;
    private static final long MAX_FEE = 5_000;

    private final Random random;
    private final HashLockRing locks;
    private final Map<OutPoint, Coin> faucet;
    private final Mempool mempool;
    private final int targetCoinCount;
    private final Consensus consensus;

    SyntheticTraffic(RegtestChainBuilder settings, CoinSet coins, Mempool mempool) {
        int transactionsPerBlock = settings.transactionsPerBlock;
        this.consensus = settings.consensus();
        this.random = new Random(settings.seed);
        this.locks = new HashLockRing("faucet", settings.seed, consensus.segwit());
        this.faucet = coins.ownedBy(this::isFaucetScript);
        this.mempool = mempool;
        while (locks.size() < LOCKS) {
            locks.next();
        }
        this.targetCoinCount =
                transactionsPerBlock == 0 ? 0 : Math.max(MIN_COINS, COINS_PER_TRANSACTION * transactionsPerBlock);
        mint(coins, targetCoinCount);
    }

    private void mint(CoinSet coins, int count) {
        List<TxOutput> outputs = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            outputs.add(new TxOutput(COIN_VALUE, changeScript()));
        }
        RegtestTransaction minted = new RegtestTransaction(2, List.of(), outputs, 0);
        for (int i = 0; i < count; i++) {
            coins.put(
                    new OutPoint(minted.txid(), i),
                    new Coin(COIN_VALUE, outputs.get(i).script(), 0, false));
        }
    }

    /** Adds up to {@code count} transactions and returns how many; fewer if all of the faucet's UTXOs are in use. */
    int add(int count, ChainEntry tip) {
        for (int i = 0; i < count; i++) {
            List<OutPoint> sources = chooseCoins(tip.height() + 1);
            if (sources.isEmpty() || mempool.size() >= Mempool.MAX_TRANSACTIONS) {
                return i;
            }
            try {
                mempool.add(mempool.check(spend(sources), tip));
            } catch (RejectedException e) {
                throw new IllegalStateException("a synthetic transaction was rejected: " + e.reason(), e);
            }
        }
        return count;
    }

    private List<OutPoint> chooseCoins(int height) {
        List<OutPoint> chosen = new ArrayList<>();
        int inputCount = hasEnoughCoins() && random.nextInt(4) == 0 ? 2 : 1;
        if (random.nextInt(4) == 0 && mempool.size() > 0) { // Spend the change of an unconfirmed transaction.
            MempoolEntry unconfirmed = List.copyOf(mempool.entries()).get(random.nextInt(mempool.size()));
            if (hasUnspentChange(unconfirmed)) {
                chosen.add(change(unconfirmed));
            }
        }
        for (Map.Entry<OutPoint, Coin> coin : faucet.entrySet()) {
            if (chosen.size() >= inputCount) {
                break;
            }
            boolean spendable = coin.getValue().value() >= MIN_SPENDABLE && consensus.isMature(coin.getValue(), height);
            if (spendable && !mempool.isSpent(coin.getKey())) {
                chosen.add(coin.getKey());
            }
        }
        if (chosen.isEmpty()) {
            mempool.entries().stream()
                    .filter(this::hasUnspentChange)
                    .findFirst()
                    .ifPresent(e -> chosen.add(change(e)));
        }
        return chosen;
    }

    private boolean hasUnspentChange(MempoolEntry entry) {
        List<TxOutput> outputs = entry.transaction().outputs();
        TxOutput last = outputs.get(outputs.size() - 1);
        return isFaucetScript(last.script()) && last.value() >= MIN_SPENDABLE && !mempool.isSpent(change(entry));
    }

    private static OutPoint change(MempoolEntry entry) {
        RegtestTransaction transaction = entry.transaction();
        return new OutPoint(transaction.txid(), transaction.outputs().size() - 1);
    }

    private RegtestTransaction spend(List<OutPoint> sources) {
        List<TxInput> inputs = new ArrayList<>();
        long sum = 0;
        for (OutPoint source : sources) {
            Coin coin = Objects.requireNonNull(mempool.find(source));
            HashLock lock = locks.find(coin.script());
            TxInput input = TxInput.unsigned(source);
            inputs.add(lock == null ? input : lock.unlock(input));
            sum += coin.value();
        }
        long paid = MIN_FEE + random.nextInt((int) MAX_PAID);
        long fee = MIN_FEE + random.nextInt((int) (MAX_FEE - MIN_FEE));
        List<TxOutput> outputs = new ArrayList<>();
        outputs.add(new TxOutput(paid, randomPayeeScript()));
        long change = sum - paid - fee;
        if (!hasEnoughCoins()) {
            outputs.add(new TxOutput(change / 2, changeScript()));
            change -= change / 2;
        }
        outputs.add(new TxOutput(change, changeScript()));
        return new RegtestTransaction(2, inputs, outputs, 0);
    }

    /**
     * Returns whether the faucet has its target number of UTXOs. Transactions merge UTXOs if so and split them if not,
     * which keeps the number near its initial value.
     */
    private boolean hasEnoughCoins() {
        return faucet.size() >= targetCoinCount;
    }

    private boolean isFaucetScript(byte[] script) {
        return Scripts.isAnyoneCanSpend(script) || locks.find(script) != null;
    }

    private byte[] changeScript() {
        return random.nextInt(5) == 0
                ? Scripts.anyoneCanSpend()
                : locks.get(random.nextInt(LOCKS)).outputScript();
    }

    private byte[] randomPayeeScript() {
        int kind = random.nextInt(3);
        return switch (consensus.segwit() ? kind : 1) {
            case 0 -> Scripts.witnessKeyHash(ByteArrays.random(random, 20));
            case 1 -> Scripts.withPush("76a9", ByteArrays.random(random, 20), "88ac"); // P2PKH
            default -> Scripts.withPush("51", ByteArrays.random(random, 32), ""); // P2TR
        };
    }
}
