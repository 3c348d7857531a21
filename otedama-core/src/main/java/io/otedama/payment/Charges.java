package io.otedama.payment;

import io.otedama.chain.CoinUnit;
import io.otedama.error.PoolException;
import io.otedama.security.WorkerNames;
import io.otedama.spi.PaymentOutput;
import io.otedama.spi.WalletSend;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Decides which named accounts a booking charges for what an address received beyond its own balance: those that the
 * operator names, or else the only one that lists the address. Immutable.
 */
final class Charges {
    private static final int MAX_LISTED = 20;

    private final CoinUnit unit;
    private final Map<String, List<Charge>> byAddress = new HashMap<>();
    private final boolean coversOthers;

    /**
     * What one address received beyond its own balance.
     *
     * @param amount base units, including the address's share of the fee
     * @param isOnlyFee whether its balance covers everything but that share
     */
    record Excess(PaymentOutput output, long amount, boolean isOnlyFee) {}

    /**
     * @param sends the transactions that the command books
     * @throws PoolException if a charge fits neither them nor the ledger
     */
    Charges(List<Charge> charges, List<WalletSend> sends, PaymentLedger ledger) {
        this.unit = CoinUnit.of(ledger.network());
        this.coversOthers = charges.stream().anyMatch(charge -> charge.address().equals(Charge.OTHERS));
        charges.stream()
                .filter(charge -> !charge.address().equals(Charge.OTHERS))
                .forEach(charge -> byAddress
                        .computeIfAbsent(
                                WorkerNames.canonical(charge.address(), ledger.network()), address -> new ArrayList<>())
                        .add(charge));
        if (!byAddress.isEmpty() && !sends.isEmpty()) {
            validate(sends, ledger.minerScripts());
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
            for (Charge charge : charges) {
                require(
                        charge.account().equals(Charge.POOL) || miners.named().containsKey(charge.account()),
                        charge.account() + " is not a named account. Check the name, or create the account first");
                require(
                        charge.amount() == null || sends.size() == 1,
                        "a charge with an amount is for one transaction. Book them one by one, oldest first");
            }
        });
    }

    private static void require(boolean condition, String problem) {
        if (!condition) {
            throw new PoolException("nothing more was booked: " + problem);
        }
    }

    /** Returns whether a named account may be charged for this output. */
    boolean concerns(MinerScripts miners, PaymentOutput output) {
        return byAddress.containsKey(miners.address(output))
                || !miners.listing(output).isEmpty();
    }

    /**
     * Throws unless each excess can be attributed.
     *
     * @param mayBeLost whether the ledger may also have lost the change that made an address a payout address
     */
    void requireComplete(WalletSend send, Collection<Excess> excesses, MinerScripts miners, boolean mayBeLost) {
        boolean doubtsUnlisted = mayBeLost && !coversOthers && !miners.named().isEmpty();
        List<String> open = excesses.stream()
                .filter(excess -> !excess.isOnlyFee && !byAddress.containsKey(miners.address(excess.output)))
                .filter(excess -> miners.listing(excess.output).size() > 1
                        || (doubtsUnlisted && miners.listing(excess.output).isEmpty()))
                .map(excess -> describe(excess, miners))
                .toList();
        require(
                open.isEmpty(),
                "in transaction " + send.txid() + ", "
                        + String.join("; ", open.subList(0, Math.min(open.size(), MAX_LISTED)))
                        + (open.size() > MAX_LISTED ? "; and so on for " + (open.size() - MAX_LISTED) + " more" : "")
                        + ". Say whose money that was with `--charge ADDRESS=NAME[:AMOUNT]`. Use the name "
                        + Charge.POOL
                        + " if the address earned it itself, and `--charge " + Charge.OTHERS + "=" + Charge.POOL
                        + "` for all addresses that no account lists");
    }

    private String describe(Excess excess, MinerScripts miners) {
        List<Integer> listing = miners.listing(excess.output);
        String names = listing.stream().limit(MAX_LISTED).map(miners::name).collect(Collectors.joining(", "));
        return miners.address(excess.output) + " received " + unit.format(excess.amount)
                + " more than its balance and is listed by " + (listing.isEmpty() ? "no account" : names)
                + (listing.size() > MAX_LISTED ? ", …" : "");
    }

    /**
     * Divides an excess. What is not in the result stays the address's.
     *
     * @return base units by named account
     * @throws PoolException if the operator's amounts do not add up to the excess
     */
    Map<Integer, Long> divide(Excess excess, MinerScripts miners) {
        String address = miners.address(excess.output);
        List<Charge> charges = byAddress.get(address);
        if (charges == null) {
            List<Integer> listing = miners.listing(excess.output);
            return listing.size() == 1 ? Map.of(listing.get(0), excess.amount) : Map.of();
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
                .filter(charge -> !charge.account().equals(Charge.POOL))
                .forEach(charge -> parts.merge(
                        Objects.requireNonNull(miners.named().get(charge.account())),
                        Objects.requireNonNullElse(charge.amount(), excess.amount - sum),
                        Math::addExact));
        return parts;
    }
}
