package io.otedama.payment;

import io.otedama.account.Payout;
import io.otedama.account.RegisteredAccount;
import io.otedama.accounting.AccountAmounts;
import io.otedama.accounting.Accounting;
import io.otedama.accounting.BlockShares;
import io.otedama.accounting.SplitTotals;
import io.otedama.accounting.Transfers;
import io.otedama.accounting.WaitingTransfer;
import io.otedama.chain.Hash256;
import io.otedama.ledger.BlockBook;
import io.otedama.ledger.Bucket;
import io.otedama.ledger.Ledger;
import io.otedama.payment.context.PaymentContext;
import io.otedama.payment.context.PaymentLedger;
import io.otedama.spi.BlockRecord;
import io.otedama.spi.WalletSigner;
import io.otedama.spi.WalletSigner.Reward;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the wallet has yet to pay at some addresses, under the settings in effect. This is what their allowances should be.
 *
 * @param byAccount every account that is paid at one of them
 * @param inUse the scripts that an account lists or has requested, that a miner logs in with, or that have a balance of their own
 * @param rewards the ids of the maturing rewards that the amounts keep apart
 */
record AddressDebts(Map<String, AllowanceAmounts> byAccount, Set<String> inUse, Set<String> rewards) {
    /** @param waiting the transfers that stay at their addresses, and are not part of the amount */
    private record Balance(int account, long amount, SplitTotals split, List<WaitingTransfer> waiting, boolean mines) {}

    /** @param immature what each immature block owes, by account */
    private record Snapshot(Map<String, Balance> balances, Map<Hash256, AccountAmounts> immature) {}

    /**
     * Blocks on the ledger and the signer.
     *
     * @param addresses by script
     */
    static AddressDebts read(
            Map<String, String> addresses,
            Set<Reward> maturing,
            PaymentContext context,
            WalletSigner signer,
            long nowMillis) {
        PaymentLedger ledger = context.ledger();
        String ticker = ledger.network().rules().ticker();
        Map<String, String> parsed = new HashMap<>();
        UnaryOperator<String> script =
                address -> parsed.computeIfAbsent(address, key -> PayoutAddresses.script(key, ledger.network()));
        AddressDebts debts = new AddressDebts(new HashMap<>(), new HashSet<>(), new HashSet<>());
        Map<String, List<Payout.Part>> payTo = new HashMap<>();
        addresses
                .values()
                .forEach(address -> payTo.put(address, Payout.to(address).payTo()));
        for (RegisteredAccount account : ledger.query(Accounting::customers).all()) {
            List<Payout.Part> inEffect = PayoutAddresses.inEffect(account, ticker, nowMillis);
            Stream.concat(inEffect.stream(), account.settings().payout(ticker).payTo().stream())
                    .map(part -> script.apply(part.address()))
                    .filter(addresses::containsKey)
                    .forEach(listed -> {
                        debts.inUse.add(listed);
                        payTo.put(account.name(), inEffect);
                    });
        }
        Snapshot snapshot = ledger.query(accounting -> snapshot(accounting, payTo.keySet(), ticker, nowMillis));
        context.requireWalletSynced(); // Otherwise the ledger may have a block that the signer does not list yet.
        Map<Hash256, AccountAmounts> immature = new HashMap<>(snapshot.immature);
        signer.undivided().forEach(reward -> immature.remove(reward.coinbaseOf()));
        Map<Hash256, String> rewardIds = new HashMap<>();
        maturing.stream()
                .filter(reward -> immature.containsKey(reward.coinbaseOf()))
                .forEach(reward -> rewardIds.put(reward.coinbaseOf(), reward.id()));
        debts.rewards.addAll(rewardIds.values());

        snapshot.balances.forEach((name, balance) -> {
            Map<String, Long> byReward = new HashMap<>(Map.of(AllowanceAmounts.MATURE, balance.amount));
            immature.forEach((block, credits) -> byReward.merge(
                    rewardIds.getOrDefault(block, AllowanceAmounts.MATURE),
                    credits.get(balance.account),
                    Math::addExact));
            AllowanceAmounts owed = divide(byReward, balance, payTo.getOrDefault(name, List.of()), script);
            debts.byAccount.put(name, owed);
            if (balance.mines || owed.total() > 0) {
                debts.inUse.add(script.apply(name));
            }
        });
        return debts;
    }

    private static AllowanceAmounts divide(
            Map<String, Long> byReward, Balance balance, List<Payout.Part> payTo, UnaryOperator<String> script) {
        AllowanceAmounts owed = new AllowanceAmounts();
        byReward.forEach((reward, amount) -> {
            if (amount > 0 && !payTo.isEmpty()) {
                new Split(payTo)
                        .divide(amount, reward.equals(AllowanceAmounts.MATURE) ? balance.split : SplitTotals.NONE)
                        .forEach((address, part) -> owed.add(script.apply(address), reward, part));
            }
        });
        balance.waiting.forEach(
                transfer -> owed.add(script.apply(transfer.address()), AllowanceAmounts.MATURE, transfer.amount()));
        return owed;
    }

    private static Snapshot snapshot(Accounting accounting, Set<String> names, String ticker, long nowMillis) {
        Ledger ledger = accounting.ledger();
        BitSet miners = new BitSet();
        accounting
                .workers()
                .ids()
                .forEach(worker -> miners.set(ledger.owner(accounting.workers().account(worker))));
        Map<String, List<WaitingTransfer>> bySource = WaitingTransfer.all(accounting).stream()
                .collect(Collectors.groupingBy(transfer -> transfer.source().name()));
        Map<String, Balance> balances = new HashMap<>();
        for (String name : names) {
            int found = accounting.accounts().find(name);
            if (found < 0) {
                continue;
            }
            int account = ledger.owner(found);
            long amount = ledger.balance(account, Bucket.PAYABLE)
                    - WaitingTransfer.at(accounting, List.of(account)).stream()
                            .mapToLong(WaitingTransfer::amount)
                            .sum();
            Transfers.Totals totals = accounting.transfers().totals(account);
            List<WaitingTransfer> waiting = new ArrayList<>();
            for (WaitingTransfer transfer : bySource.getOrDefault(name, List.of())) {
                if (transfer.isStopped(ticker, nowMillis)) {
                    amount += transfer.amount();
                    totals = totals.afterReturn(transfer.address(), transfer.amount());
                } else {
                    waiting.add(transfer);
                }
            }
            balances.put(name, new Balance(account, amount, totals.split(), waiting, miners.get(account)));
        }
        Map<Hash256, AccountAmounts> immature = new HashMap<>();
        for (BlockBook.Entry block : accounting.blocks().list()) {
            BlockShares shares = accounting.shares(block.hash());
            if (shares != null && block.status() == BlockRecord.Status.IN_CHAIN) {
                immature.put(block.hash(), shares.owed());
            }
        }
        return new Snapshot(balances, immature);
    }
}
