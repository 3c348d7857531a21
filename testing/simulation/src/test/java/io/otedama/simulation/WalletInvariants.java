package io.otedama.simulation;

import io.otedama.Finances;
import io.otedama.PoolCoin;
import io.otedama.simulation.Violation.Kind;
import io.otedama.simulation.world.Coin;
import io.otedama.simulation.world.World;

/** Compares what each wallet holds on its chain with what the pool's ledger says. */
final class WalletInvariants {
    private final World world;

    WalletInvariants(World world) {
        this.world = world;
    }

    /**
     * Checks a pool that has settled and is healthy. Its wallets must hold the balances, the reserve and the fees to the unit,
     * apart from what the history has added or taken without the ledger, and what the application has paid in its place.
     */
    void checkSettled() {
        for (Coin coin : world.coins()) {
            PoolCoin poolCoin = world.poolCoin(coin);
            if (poolCoin.payouts().isPresent()) {
                check(coin, poolCoin);
            }
        }
    }

    private void check(Coin coin, PoolCoin poolCoin) {
        Finances ledger = poolCoin.treasury().finances().join();
        long held = coin.walletBalance();
        long overdraft = Math.max(0, -(ledger.fees() + ledger.reserve() + ledger.rounding()));
        long threshold = poolCoin.payouts().orElseThrow().next().threshold();
        long maxFee = poolCoin.chain().rules().fees().maxFee();
        if (held + mayStayOwed(overdraft, coin.transactionFees(), threshold, maxFee) < ledger.payable()) {
            throw new Violation(
                    Kind.SILENT_LOSS,
                    "the wallet of " + coin.name() + " holds " + held + ", miners are owed " + ledger.payable()
                            + ", and health is UP");
        }
        long booked = ledger.owed()
                + ledger.fees()
                + ledger.reserve()
                + ledger.rounding()
                + ledger.withdrawn()
                + poolCoin.treasury().earnings().join().unassigned();
        long settled = world.oracle().destinations(coin).settled().entrySet().stream()
                .mapToLong(total -> settledInLedger(coin, total.getKey(), total.getValue()))
                .sum();
        long gone = coin.stolen() + coin.withdrawn() + world.oracle().reorganisedRewardsInLedger(coin);
        long unexplained = held + gone - booked - settled - world.outsideFunds(coin);
        if (unexplained != 0) {
            throw new Violation(
                    Kind.WALLET_MISMATCH,
                    "the wallet of " + coin.name() + " holds " + held + ", which differs by " + unexplained + " from "
                            + ledger + " with " + settled + " settled and " + world.outsideFunds(coin)
                            + " from outside");
        }
    }

    /**
     * Returns what the wallet may lack until the pool's next fee income, by {@code docs/concepts/funds.md}. The ledger must show it as
     * the pool's own debt, and the chain as transaction fees.
     */
    static long mayStayOwed(long overdraft, long feesInChain, long threshold, long defaultMaxFee) {
        return Math.min(Math.min(overdraft, feesInChain), Math.min(threshold / 2, defaultMaxFee / 10));
    }

    /**
     * The operator's list for a recovered reward is rounded down, and the rest goes to the pool's fee. If the application had
     * settled that reward before the restore, those few base units are its own loss, and no ledger can book them.
     */
    private long settledInLedger(Coin coin, String name, long settled) {
        long paid = world.poolCoin(coin)
                .balance(name)
                .map(balance -> balance.paid())
                .orElse(0L);
        return paid < settled && settled - paid <= world.oracle().roundedAwayByRecovery(coin) ? paid : settled;
    }
}
