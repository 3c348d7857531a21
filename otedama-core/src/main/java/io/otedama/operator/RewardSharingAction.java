package io.otedama.operator;

import static io.otedama.operation.Operation.LEDGER_CORRECT;
import static io.otedama.operation.Operation.LEDGER_RECONCILE;
import static io.otedama.operation.Operation.LEDGER_REWARDS;
import static io.otedama.operation.Operation.REGIONS_ACCEPT_LOSS;
import static io.otedama.operation.Operation.STATUS;

import io.otedama.RewardSharing;
import io.otedama.RewardSharing.Method;
import io.otedama.Withdrawal;
import io.otedama.accounting.Accounting;
import io.otedama.accounting.RecoveredRewards;
import io.otedama.accounting.RecoveredRewards.Reward;
import io.otedama.activity.Details;
import io.otedama.chain.Address;
import io.otedama.chain.Network;
import io.otedama.error.ConfigurationException;
import io.otedama.error.PoolException;
import io.otedama.internal.FutureResults;
import io.otedama.operation.Operation;
import io.otedama.operation.Reload;
import io.otedama.payment.PayoutRun;
import io.otedama.spi.FundsRecord;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Shares recovered rewards among miners, or writes them off. Each reward takes one journal record. */
public record RewardSharingAction(RewardSharing sharing) implements OperatorAction<RewardSharing.Report> {
    private static final long WALLET_WAIT_MS = 30_000;

    /** @param listed the operator's list, by the names under which the ledger keeps those accounts */
    private record Plan(List<Reward> rewards, Map<String, Long> listed, Map<String, Long> credits, long alreadyPaid) {
        long total() {
            return rewards.stream().mapToLong(Reward::amount).sum();
        }

        long credited() {
            return total() - credits.getOrDefault(Withdrawal.FEE_ACCOUNT, 0L) - alreadyPaid;
        }
    }

    @Override
    public Operation operation() {
        return Operation.LEDGER_SHARE;
    }

    @Override
    public String describeArguments(Network chain) {
        return new Details()
                .add("block", sharing.block())
                .add("method", sharing.method())
                .add("reason", sharing.reason())
                .amounts("amounts", sharing.amounts(), chain)
                .toString();
    }

    @Override
    public RewardSharing.Report preview(CoinLedger ledger) {
        return report(verifiedPlan(ledger), null);
    }

    @Override
    public RewardSharing.Report apply(CoinLedger ledger) {
        Plan plan = verifiedPlan(ledger);
        long now = ledger.clock().epochMillis();
        long record = 0;
        for (Reward reward : plan.rewards) {
            int spendableHeight = spendableHeight(reward, ledger.chain());
            long subsidy = ledger.gate()
                    .ask(accounting -> accounting.recoveredRewards().subsidyOf(reward, ledger.chain()));
            record = ledger.write(
                    sharing.method() == Method.SCHEME
                            ? FundsRecord.sharedByScheme(now, reward.block(), spendableHeight, sharing.reason())
                                    .withSubsidy(subsidy)
                            : FundsRecord.sharedByList(
                                    now, reward.block(), spendableHeight, plan.listed, sharing.reason()));
        }
        return report(plan, record);
    }

    private static int spendableHeight(Reward reward, Network chain) {
        return RecoveredRewards.spendableHeight(reward.height(), chain);
    }

    private static RewardSharing.Report report(Plan plan, @Nullable Long record) {
        return new RewardSharing.Report(
                plan.rewards.stream().map(reward -> reward.block().toString()).toList(),
                plan.total(),
                plan.credits,
                plan.alreadyPaid,
                record);
    }

    private Plan verifiedPlan(CoinLedger ledger) {
        Plan plan = plan(ledger);
        if (plan.credited() <= 0) {
            return plan;
        }
        requireRegionalBlocks(ledger, plan.rewards);
        requireKnownServers(ledger.accountScope());
        new WalletCover(ledger).requireRewards(plan.total(), plan.credited());
        return plan(ledger); // A block may have been recorded while the wallet was read.
    }

    /** A block that arrives after all is credited as usual, and what was paid of its reward meanwhile cannot be taken back. */
    private static void requireRegionalBlocks(CoinLedger ledger, List<Reward> rewards) {
        long recoveredMillis =
                rewards.stream().mapToLong(Reward::recoveredMillis).max().orElseThrow();
        List<String> servers = ledger.accountScope().coins().stream() // The primary coin's ledger knows them.
                .flatMap(coin ->
                        coin.gate().ask(accounting -> accounting.regions().serversBehind(recoveredMillis)).stream())
                .toList();
        if (!servers.isEmpty()) {
            throw new PoolException("nothing was shared, because the block may yet arrive from "
                    + (servers.size() == 1 ? "the regional server " : "the regional servers ")
                    + String.join(", ", servers)
                    + ". Let the pool run until each has caught up. For one that is gone for good, run "
                    + servers.stream()
                            .map(server -> REGIONS_ACCEPT_LOSS.command(server).toString())
                            .collect(Collectors.joining(" or ")));
        }
    }

    /** A server mines once it has the main pool's settings, and a restored ledger can be older than a server. */
    private static void requireKnownServers(AccountScope scope) {
        for (String server : scope.regionalServers()) {
            if (!scope.coins()
                    .get(0)
                    .gate()
                    .ask(accounting -> accounting.regions().serverNames().contains(server))) {
                throw new PoolException(
                        "nothing was shared, because the block may yet arrive from the regional server " + server
                                + ", of which nothing is booked so far. Run that server until it has caught up. If it will not run,"
                                + " remove it from regions.servers, and " + Reload.advice());
            }
        }
    }

    private Plan plan(CoinLedger ledger) {
        boolean awaitsBooking = awaitsBooking(ledger);
        return ledger.gate().ask(accounting -> {
            // No reward is recovered while payments are unbooked, so that also explains why there is none to write off.
            if (awaitsBooking
                    && (sharing.method() != Method.WRITE_OFF
                            || accounting.recoveredRewards().unassigned() == 0)) {
                throw new PoolException("this ledger was restored from a backup, and the wallet may"
                        + " have paid out these rewards since. Resolve what "
                        + STATUS.command() + " reports first, usually with "
                        + LEDGER_RECONCILE.command().coin(ledger.chain()));
            }
            accounting.reconciliations().whyBalancesWait().ifPresent(hold -> {
                throw new PoolException("no reward can be shared while payouts are " + hold.apply(ledger.chain()));
            });
            List<Reward> rewards = select(accounting, ledger.chain());
            Map<String, Long> listed = resolveList(accounting, ledger.chain());
            Map<String, Long> credits = new TreeMap<>();
            for (Reward reward : rewards) {
                (sharing.method() == Method.SCHEME
                                ? byScheme(accounting.recoveredRewards(), reward, ledger.chain())
                                : byList(listed, reward, ledger.chain()))
                        .forEach((account, amount) -> credits.merge(account, amount, Math::addExact));
            }
            return new Plan(rewards, listed, credits, alreadyPaid(accounting, rewards, listed, ledger.chain()));
        });
    }

    /** Whether a restored ledger may lack payments that {@code payout book} can offset. Only a running pool can rule that out. */
    private static boolean awaitsBooking(CoinLedger ledger) {
        if (!ledger.gate().ask(accounting -> accounting.restore().isUnreconciled())) {
            return false;
        }

        PayoutRun payouts = ledger.payouts();
        return payouts == null
                || FutureResults.await(
                        payouts.inspect(access -> {
                            access.requireSynced();
                            return access.hasBookablePayments();
                        }),
                        WALLET_WAIT_MS,
                        "could not compare the wallet's payments with the restored ledger");
    }

    private long alreadyPaid(Accounting accounting, List<Reward> rewards, Map<String, Long> listed, Network chain) {
        return sharing.method() == Method.SCHEME
                ? accounting
                        .recoveredRewards()
                        .alreadyPaidByScheme(rewards, chain, reward -> spendableHeight(reward, chain))
                : accounting.recoveredRewards().alreadyPaidByList(listed, spendableHeight(rewards.get(0), chain));
    }

    private List<Reward> select(Accounting accounting, Network chain) {
        List<Reward> rewards = accounting.recoveredRewards().list().stream()
                .filter(reward -> reward.isUnassigned()
                        && (sharing.block() == null || reward.block().equals(sharing.block())))
                .toList();
        if (rewards.isEmpty()) {
            throw new PoolException((sharing.block() == null ? "no reward" : "no reward of block " + sharing.block())
                    + " is unassigned. " + LEDGER_REWARDS.command().coin(chain)
                    + " lists them; a running pool books a reward there within a minute once it is mature");
        }
        if (sharing.method() == Method.LIST && rewards.size() > 1) {
            throw new PoolException(rewards.size() + " rewards are unassigned, and a list shares one. Name its block");
        }
        return rewards;
    }

    private Map<String, Long> resolveList(Accounting accounting, Network chain) {
        Map<String, Long> listed = new TreeMap<>();
        new TreeMap<>(sharing.amounts()).forEach((written, amount) -> {
            String name = accounting.customers().asRegistered(written);
            String account = accounting.customers().isRegisteredName(name)
                    ? name
                    : Address.tryParse(name, chain)
                            .map(Address::canonical)
                            .orElseThrow(() -> new ConfigurationException(
                                    "amounts",
                                    name + " is neither a registered account nor an address on " + chain.name(),
                                    "Correct it, or create the account first"));
            if (listed.put(account, amount) != null) {
                throw new ConfigurationException("amounts", "has two spellings of " + account, "Write their sum once");
            }
        });
        return listed;
    }

    private static Map<String, Long> byScheme(RecoveredRewards recovered, Reward reward, Network chain) {
        return recovered
                .preview(reward.amount(), recovered.subsidyOf(reward, chain))
                .orElseThrow(() -> new PoolException(
                        "the payout scheme cannot share a reward now: it pays miners in the coinbase, or no miner has work that it"
                                + " counts. Share the reward by a list, or write it off"));
    }

    private static Map<String, Long> byList(Map<String, Long> listed, Reward reward, Network chain) {
        long rest = reward.amount();
        for (long amount : listed.values()) {
            if (amount > rest) {
                throw new PoolException("the list adds up to more than the reward of "
                        + new CoinText(chain).of(reward.amount()) + ". Credit anything beyond it with "
                        + LEDGER_CORRECT.command().coin(chain));
            }
            rest -= amount;
        }
        Map<String, Long> credits = new TreeMap<>(listed);
        if (rest > 0) {
            credits.put(Withdrawal.FEE_ACCOUNT, rest);
        }
        return credits;
    }
}
