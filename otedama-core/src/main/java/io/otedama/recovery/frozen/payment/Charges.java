package io.otedama.recovery.frozen.payment;

import io.otedama.accounting.MinerScripts;
import io.otedama.chain.CoinUnit;
import io.otedama.error.PoolException;
import io.otedama.recovery.frozen.payment.MissingChargesException.Payee;
import io.otedama.recovery.frozen.payment.MissingChargesException.Question;
import io.otedama.security.WorkerNames;
import io.otedama.spi.PaymentOutput;
import io.otedama.spi.WalletSend;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides which named accounts a booking charges for what an address received beyond its own balance: those that the
 * operator names, or else the only one that lists the address. After a restore the address, or an account that has moved
 * to it, may have earned the money instead, so the operator is asked unless the amount matches that account's balance.
 * Immutable.
 */
public final class Charges {
    private static final int MAX_LISTED = 20;
    private static final String REJECTED = "nothing more was booked: ";

    private static final String CARRIED_OVER =
            " An address's own balance is used first, so charge the accounts also for"
                    + " what they transferred to it in earlier transactions and were not charged for.";

    private final CoinUnit unit;
    private final Map<String, List<StatedCharge>> byAddress = new HashMap<>();
    private final Set<String> groups;

    /**
     * What one address received beyond its own balance.
     *
     * @param amount base units, including the address's share of the fee
     * @param isOnlyFee whether its balance covers everything but that share
     */
    record Excess(PaymentOutput output, long amount, boolean isOnlyFee) {}

    /** Why an excess needs the operator's decision, and the group of addresses for which one charge can give it. */
    private enum Doubt {
        SHARED("", ""),
        UNLISTED(
                StatedCharge.OTHERS,
                " `--charge others=pool:fee` says so for all remaining addresses that no account lists."),
        MINING(
                StatedCharge.MINING,
                " If the remaining addresses with earnings of their own received only the money of the accounts that"
                        + " list them, add `--charge mining=payTo`."),
        LISTED(
                StatedCharge.LISTED,
                " If the remaining addresses without earnings of their own received only the money of the accounts"
                        + " that list them, add `--charge listed=payTo`.");

        private final String group;
        private final String advice;

        Doubt(String group, String advice) {
            this.group = group;
            this.advice = advice;
        }
    }

    /**
     * @param sends the transactions that the command books
     * @throws PoolException if a charge fits neither them nor the ledger
     */
    public Charges(List<StatedCharge> charges, List<WalletSend> sends, PayoutAccess payouts) {
        this.unit = CoinUnit.of(payouts.network());
        this.groups = charges.stream()
                .filter(StatedCharge::isForGroup)
                .map(StatedCharge::address)
                .collect(Collectors.toSet());
        charges.stream()
                .filter(charge -> !charge.isForGroup())
                .forEach(charge -> byAddress
                        .computeIfAbsent(
                                WorkerNames.canonical(charge.address(), payouts.network()),
                                address -> new ArrayList<>())
                        .add(charge));
        if (!byAddress.isEmpty() && !sends.isEmpty()) {
            validate(sends, payouts.minerScripts());
        }
    }

    private void validate(List<WalletSend> sends, MinerScripts miners) {
        Set<String> paid = sends.stream()
                .flatMap(send -> send.outputs().stream())
                .map(miners::address)
                .collect(Collectors.toSet());
        byAddress.forEach((address, charges) -> {
            require(paid.contains(address), "no transaction to be booked pays " + address + ". Check the address");
            require(
                    charges.stream().filter(charge -> charge.amount() == null).count() <= 1,
                    address + " has several charges without an amount. Give an amount for all but one");
            for (StatedCharge charge : charges) {
                require(
                        charge.account().equals(StatedCharge.POOL)
                                || miners.named().containsKey(charge.account()),
                        charge.account() + " is not a named account. Check the name, or create the account first");
                require(
                        charge.amount() == null || sends.size() == 1,
                        "a charge with an amount is for one transaction. Book them one by one, oldest first");
            }
        });
    }

    private static void require(boolean condition, String problem) {
        if (!condition) {
            throw rejection(problem);
        }
    }

    private static PoolException rejection(String problem) {
        return new PoolException(REJECTED + problem);
    }

    /** Returns every account from which booking this transaction may take money. */
    Set<Integer> payees(WalletSend send, MinerScripts miners) {
        Set<Integer> payees = new HashSet<>();
        for (PaymentOutput output : send.outputs()) {
            payees.addAll(miners.owners(output));
            byAddress.getOrDefault(miners.address(output), List.of()).stream()
                    .flatMap(charge -> Stream.ofNullable(miners.named().get(charge.account())))
                    .forEach(payees::add);
        }
        return payees;
    }

    /** Returns whether a named account may be charged for this output. */
    boolean concerns(MinerScripts miners, PaymentOutput output) {
        return byAddress.containsKey(miners.address(output))
                || !miners.listing(output).isEmpty();
    }

    /**
     * Throws unless each excess can be attributed.
     *
     * @param mayBeLost whether the ledger may also have lost earnings and changes of payout addresses
     */
    void requireComplete(
            WalletSend send,
            Collection<Excess> excesses,
            MinerScripts miners,
            ListedAccounts listed,
            boolean mayBeLost) {
        Map<Doubt, List<Excess>> open = new EnumMap<>(Doubt.class);
        for (Excess excess : excesses) {
            Doubt doubt = doubt(excess, miners, listed, mayBeLost);
            if (doubt != null && !groups.contains(doubt.group)) {
                open.computeIfAbsent(doubt, key -> new ArrayList<>()).add(excess);
            }
        }
        if (open.isEmpty()) {
            return;
        }
        List<String> cases = new ArrayList<>();
        open.forEach((doubt, all) -> {
            all.stream().limit(MAX_LISTED).forEach(excess -> cases.add(describe(excess, miners, listed)));
            if (all.size() > MAX_LISTED) {
                cases.add("and so on for " + (all.size() - MAX_LISTED) + " more");
            }
        });
        List<Payee> payees = open.values().stream()
                .flatMap(List::stream)
                .map(excess -> new Payee(
                        miners.address(excess.output),
                        excess.amount,
                        listed.hasOwnEarnings(excess),
                        miners.listing(excess.output).stream().map(miners::name).toList()))
                .toList();
        String message = REJECTED + "in transaction " + send.txid() + ", " + String.join("; ", cases) + ". "
                + (mayBeLost
                        ? "If this data directory is an older copy, first repeat the changes of payout addresses that it lacks. Say"
                        : "Say")
                + " whose money that was with `--charge ADDRESS=NAME[:AMOUNT]`. Use the name " + StatedCharge.POOL
                + " for what an address earned itself, by mining or from a correction."
                + (mayBeLost && open.values().stream().flatMap(List::stream).anyMatch(listed::hasOwnEarnings)
                        ? CARRIED_OVER
                        : "")
                + open.keySet().stream().map(doubt -> doubt.advice).collect(Collectors.joining());
        throw new MissingChargesException(message, new Question(send.txid(), mayBeLost, payees));
    }

    /** Returns why only the operator can attribute an excess, or null if it needs no further charge. */
    private @Nullable Doubt doubt(Excess excess, MinerScripts miners, ListedAccounts listed, boolean mayBeLost) {
        if (excess.isOnlyFee || byAddress.containsKey(miners.address(excess.output))) {
            return null;
        }
        int listings = miners.listing(excess.output).size();
        if (listings == 0) {
            return mayBeLost && !miners.named().isEmpty() ? Doubt.UNLISTED : null;
        }
        if (listings == 1 && (!mayBeLost || listed.matchesBalance(excess))) {
            return null;
        }
        if (listed.divide(excess).isEmpty()) {
            return Doubt.SHARED;
        }
        return listed.hasOwnEarnings(excess) ? Doubt.MINING : Doubt.LISTED;
    }

    private String describe(Excess excess, MinerScripts miners, ListedAccounts listed) {
        List<Integer> listing = miners.listing(excess.output);

        return miners.address(excess.output) + " received " + unit.format(excess.amount) + " more than its balance"
                + (!listing.isEmpty() && listed.hasOwnEarnings(excess) ? ", has earnings of its own" : "")
                + " and is listed by " + (listing.isEmpty() ? "no account" : names(listing, miners))
                + (listing.size() > MAX_LISTED ? ", …" : "")
                + (listing.isEmpty()
                        ? ""
                        : (listing.size() == 1 ? ", which is owed " : ", which are owed ") + balances(listing, listed));
    }

    private String balances(List<Integer> accounts, ListedAccounts listed) {
        return accounts.stream()
                .limit(MAX_LISTED)
                .map(account -> unit.format(listed.owed(account)))
                .collect(Collectors.joining(", "));
    }

    /**
     * Divides an excess. What is not in the result stays the address's.
     *
     * @return base units by named account
     * @throws PoolException if the operator's amounts do not add up to the excess, or may overlook an account
     */
    Map<Integer, Long> divide(Excess excess, MinerScripts miners, ListedAccounts listed) {
        String address = miners.address(excess.output);
        List<StatedCharge> charges = byAddress.get(address);
        if (charges == null) {
            return listed.divide(excess);
        }
        BigInteger stated = charges.stream()
                .map(charge -> BigInteger.valueOf(Objects.requireNonNullElse(charge.amount(), 0L)))
                .reduce(BigInteger.ZERO, BigInteger::add);
        long sum = stated.min(BigInteger.valueOf(Long.MAX_VALUE)).longValueExact();
        boolean takesRest = charges.stream().anyMatch(charge -> charge.amount() == null);
        require(
                takesRest ? sum <= excess.amount : sum == excess.amount,
                "the charges for " + address + " add up to " + unit.format(sum) + ", but it received "
                        + unit.format(excess.amount)
                        + " more than its balance, counting its share of the fee. Correct the amounts, or omit one to charge it the rest");
        Map<Integer, Long> parts = new LinkedHashMap<>();
        charges.stream()
                .filter(charge -> !charge.account().equals(StatedCharge.POOL))
                .forEach(charge -> parts.merge(
                        Objects.requireNonNull(miners.named().get(charge.account())),
                        Objects.requireNonNullElse(charge.amount(), excess.amount - sum),
                        Math::addExact));
        charges.stream()
                .filter(charge -> charge.amount() == null && !charge.account().equals(StatedCharge.POOL))
                .forEach(charge -> requireNobodyOverlooked(excess, charge.account(), parts, miners, listed));
        return parts;
    }

    /**
     * Rejects a charge without an amount that overdraws its account, while another account on the address keeps a balance
     * that the transaction may have paid.
     */
    private void requireNobodyOverlooked(
            Excess excess, String name, Map<Integer, Long> parts, MinerScripts miners, ListedAccounts listed) {
        int account = Objects.requireNonNull(miners.named().get(name));
        long amount = parts.getOrDefault(account, 0L);
        List<Integer> overlooked = miners.listing(excess.output).stream()
                .filter(other -> !parts.containsKey(other) && listed.owed(other) > 0)
                .toList();
        if (amount > listed.owed(account) && !overlooked.isEmpty()) {
            String address = miners.address(excess.output);
            throw rejection(
                    name + " would be charged " + unit.format(amount) + " for " + address + ", but is owed only "
                            + unit.format(listed.owed(account)) + ". That address is also listed by "
                            + names(overlooked, miners)
                            + ", whose " + balances(overlooked, listed)
                            + " would be paid again if this transaction included it."
                            + " Book one transaction at a time, and give each account's part as `--charge " + address
                            + "=NAME:AMOUNT`, even if it was all one account's money");
        }
    }

    private static String names(List<Integer> accounts, MinerScripts miners) {
        return accounts.stream().limit(MAX_LISTED).map(miners::name).collect(Collectors.joining(", "));
    }
}
