package io.otedama.simulator;

import io.otedama.simulator.RunOutcome.Account;
import io.otedama.simulator.SchemeReport.Withholding;
import java.util.List;

/** Runs an established pool twice for each seed: once while a miner withholds its blocks, and once while it does not. */
final class WithholdingStudy {
    private static final double HASHRATE_PART = 0.1;
    private static final int WITHHOLDER = 0;
    private static final int HONEST = 1;

    private WithholdingStudy() {}

    /** @param notes receives a sentence if the results mean little */
    static Withholding run(SchemeRunner runner, List<String> notes) {
        Runs honest = run(runner, false);
        if (!Statistics.isCommon(honest.ofAccount(WITHHOLDER, account -> account.hasFoundBlock() ? 1 : 0))) {
            notes.add("Fewer than " + Statistics.MIN_EVENTS + " runs have a withheld block, so the intervals for block"
                    + " withholding are too narrow. Use more runs or days.");
        }
        Runs attacked = run(runner, true);
        double[] operatorChange = Statistics.combine(operatorIncome(attacked), -1, operatorIncome(honest));
        return new Withholding(
                HASHRATE_PART,
                gain(WITHHOLDER, honest, attacked),
                gain(HONEST, honest, attacked),
                Runs.gain(operatorChange, honest.of(RunOutcome::expectedValue)));
    }

    private static Runs run(SchemeRunner runner, boolean withholds) {
        double hashrate = runner.scenario().hashrate();
        return runner.run(
                List.of(
                        new Participant(hashrate * HASHRATE_PART, now -> true, withholds),
                        Participant.steady(hashrate * (1 - HASHRATE_PART))),
                true);
    }

    private static Estimate gain(int account, Runs honest, Runs attacked) {
        double[] before = honest.ofAccount(account, Account::earned);
        return Runs.gain(Statistics.combine(attacked.ofAccount(account, Account::earned), -1, before), before);
    }

    private static double[] operatorIncome(Runs runs) {
        return runs.of(run -> run.feeIncome() + run.reserve().change());
    }
}
