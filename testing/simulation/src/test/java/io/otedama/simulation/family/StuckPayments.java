package io.otedama.simulation.family;

import io.otedama.chain.Hash256;
import io.otedama.health.HealthCode;
import io.otedama.simulation.world.Feature;
import io.otedama.simulation.world.Restores;
import io.otedama.simulation.world.World;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Payments whose fee cannot be bumped, and which congestion delays or a reorganisation has made invalid. */
final class StuckPayments implements Feature {
    private static final Pattern FLUSH = Pattern.compile("flush_txpool ([0-9a-f]{64})");
    private static final Pattern AWAITED = Pattern.compile("Transaction ([0-9a-f]{64}) must confirm first");

    /** The pool's health reflects its last payout check. */
    private static final int REPORTING_STEPS = 3;

    private final FamilyCoin coin;

    StuckPayments(FamilyCoin coin) {
        this.coin = coin;
    }

    @Override
    public void install(World world) {
        world.on(
                World.Hook.NEW_TIP,
                () -> coin.chain().mempool().stream()
                        .filter(Transaction::isFromWallet)
                        .forEach(payment -> excuse(world, payment)));
        world.addFault(
                "mempool-loss",
                fault -> coin.chain().mempool().stream()
                        .filter(Transaction::isFromWallet)
                        .forEach(payment -> coin.chain().flush(payment.id())));
        world.operator().on(HealthCode.PAYMENT_STUCK, issue -> {
            Matcher command = FLUSH.matcher(issue.detail());
            if (!command.find()) {
                throw new AssertionError("the operator finds no instructions in " + issue);
            }
            flush(world, Hash256.ofDisplay(command.group(1)));
        });
        world.operator()
                .on(HealthCode.PAYMENT_PAYEES_UNKNOWN, issue -> flushIfStuck(world, FLUSH.matcher(issue.detail())));
        world.restores()
                .onSheet(
                        Restores.Stage.PREPARATION,
                        draft -> flushIfStuck(
                                world,
                                AWAITED.matcher(String.join(" ", draft.shown().waitsFor()))));
    }

    private void flushIfStuck(World world, Matcher txids) {
        txids.results()
                .map(match -> Hash256.ofDisplay(match.group(1)))
                .filter(txid -> coin.chain().omissions(txid) >= FamilyWallet.STUCK_BLOCKS)
                .forEach(txid -> flush(world, txid));
    }

    private void flush(World world, Hash256 txid) {
        if (!coin.isCongested()) {
            world.note("the operator runs flush_txpool " + txid);
            coin.chain().flush(txid);
        }
    }

    private void excuse(World world, Transaction payment) {
        if (coin.chain().omissions(payment.id()) >= FamilyWallet.STUCK_BLOCKS) {
            world.excuses().allow("^payments: PAYMENT_STUCK", REPORTING_STEPS);
        }
        if (!coin.chain().isValid(payment)) {
            world.excuses().allow("^payments: (PAYMENT_UNCONFIRMED|PAYMENT_INPUT_REORGANISED)", REPORTING_STEPS);
        }
    }
}
