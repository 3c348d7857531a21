package io.otedama.pool.demo;

import io.otedama.PoolSnapshot;
import io.otedama.chain.Amount;
import io.otedama.pool.console.CommandOutput;
import io.otedama.pool.console.LiveLine;
import io.otedama.pool.console.TextTable;

/** What a demo tells at its end. */
final class DemoSummary {
    private DemoSummary() {}

    /** For a person. */
    static void table(CommandOutput output, PoolSnapshot pool, DemoChain chain) {
        TextTable table = new TextTable("worker", ">accepted", ">refused", ">hashrate");
        pool.workers()
                .forEach(worker -> table.row(
                        worker.name(),
                        worker.acceptedShares(),
                        worker.rejectedShares(),
                        LiveLine.hashrate(worker.hashrate().oneMinute())));
        table.row(
                "all",
                LiveLine.accepted(pool),
                LiveLine.rejected(pool),
                LiveLine.hashrate(pool.hashrate().oneMinute()));
        output.note("");
        table.lines().forEach(output::note);
        output.note("");
        output.note(chain.blocks() + " blocks in the chain (" + pool.network() + ", " + pool.algorithm() + "), reward "
                + Amount.toCoins(chain.paid()) + ", height " + chain.height());
    }

    /** For scripts. */
    static String line(int blocks, long accepted, long rejected, long paid) {
        return "demo: blocks=" + blocks + " accepted=" + accepted + " rejected=" + rejected + " paid=" + paid;
    }
}
