package io.otedama.recovery.sheet;

import io.otedama.Reconciliation.PaidAddress;
import io.otedama.accounting.MinerScripts;
import io.otedama.accounting.SheetBooking.Debit;
import io.otedama.chain.Hash256;
import io.otedama.error.ConfigurationException;
import io.otedama.spi.PaymentOutput;
import io.otedama.spi.Wallet;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Says whose money each address of the lost payments received. The pool decides that only where there is one possible
 * account, and otherwise asks for the totals over all of those payments. Amounts are in base units. Not thread-safe.
 */
final class PaidAddresses {
    private final RestoredCoin coin;
    private final RestoredLedger ledger;
    private final MinerScripts miners;
    private final Findings findings;
    private final List<PaidAddress> listed = new ArrayList<>();

    /** What the payments that are not divided yet paid, by address and then by account. */
    private final Map<String, SortedMap<String, Long>> undivided = new HashMap<>();

    /** The payments to each address, oldest first. */
    private final Map<String, List<Hash256>> paymentsTo = new HashMap<>();

    PaidAddresses(RestoredCoin coin, RestoredLedger ledger, MinerScripts miners, Findings findings) {
        this.coin = coin;
        this.ledger = ledger;
        this.miners = miners;
        this.findings = findings;
    }

    /** Returns whether an address is a miner's, or a payout address of a named account. */
    boolean isKnown(String address) {
        return !miners.owners(outputTo(address)).isEmpty();
    }

    private PaymentOutput outputTo(String address) {
        return new PaymentOutput(MinerScripts.script(address, coin.chain()), 1);
    }

    /** Attributes what these payments paid. Call this once, before {@link #divide}. */
    void attribute(List<LostSend> payments, SheetEdits edits) {
        SortedMap<String, Long> received = new TreeMap<>();
        Set<String> paidManually = new HashSet<>();
        for (LostSend payment : payments) {
            payment.outputs().forEach((address, amount) -> {
                received.merge(address, amount, Math::addExact);
                paymentsTo.computeIfAbsent(address, first -> new ArrayList<>()).add(payment.txid());
            });
            if (payment.origin() == Wallet.Origin.OTHER) {
                paidManually.addAll(payment.outputs().keySet());
            }
        }
        for (String address : edits.attributions.keySet()) {
            if (!received.containsKey(address) && !findings.isWaiting()) {
                throw new ConfigurationException(
                        "address " + address, "was not paid by any payment on the sheet", "Remove its lines");
            }
        }
        received.forEach((address, amount) -> {
            SortedSet<String> candidates = candidates(address, paidManually.contains(address));
            SortedMap<String, Optional<Long>> stated = edits.attributions.get(address);
            if (stated == null && candidates.size() == 1) {
                undivided.put(address, new TreeMap<>(Map.of(candidates.first(), amount)));
                return;
            }
            listed.add(new PaidAddress(address, amount, List.copyOf(candidates)));
            if (stated == null) {
                findings.problem(question(address, amount, candidates));
            } else {
                addStated(address, amount, stated);
            }
        });
    }

    /** An address that the ledger does not know is a new miner's only if the pool paid it, and has no named accounts. */
    private SortedSet<String> candidates(String address, boolean isPaidManually) {
        SortedSet<String> candidates = new TreeSet<>(ledger.transferSources.getOrDefault(address, Set.of()));
        miners.listing(outputTo(address)).forEach(account -> candidates.add(miners.name(account)));
        if (ledger.earnsItself(address) || (miners.named().isEmpty() && (!isPaidManually || isKnown(address)))) {
            candidates.add(address);
        }
        return candidates;
    }

    private String question(String address, long amount, Set<String> candidates) {
        String start = "The address " + address + " received " + coin.format(amount);
        return candidates.isEmpty()
                ? start + ", and the backup does not know whose it is. In its address line, fill the account: a named"
                        + " account, or the address itself."
                : start + " that may be the money of " + String.join(" or ", candidates)
                        + ". In its address lines, fill each account's amount.";
    }

    private void addStated(String address, long received, SortedMap<String, Optional<Long>> stated) {
        long given = stated.values().stream().flatMap(Optional::stream).reduce(0L, Math::addExact);
        long withoutAmount = stated.values().stream().filter(Optional::isEmpty).count();
        if (withoutAmount > 1) {
            findings.problem("Several address lines of " + address + " have no amount. Fill all but one, which takes"
                    + " the rest of " + coin.format(received) + ".");
        } else if (given > received || (withoutAmount == 0 && given < received)) {
            findings.problem("The amounts in the address lines of " + address + " add up to " + coin.format(given)
                    + ", but it received " + coin.format(received) + ". Correct them.");
        } else {
            SortedMap<String, Long> amounts = new TreeMap<>();
            stated.forEach((account, amount) -> amounts.put(account, amount.orElse(received - given)));
            undivided.put(address, amounts);
        }
    }

    /**
     * Divides one output among its accounts, in proportion to what is left of their totals. Returns nothing for an address
     * that is not attributed yet.
     *
     * @param fee the output's part of the transaction fee
     */
    List<Debit> divide(String address, long sent, long fee) {
        SortedMap<String, Long> left = undivided.get(address);
        if (left == null) {
            return List.of();
        }
        SortedMap<String, Long> parts = new TreeMap<>(Proposal.divide(sent, left));
        parts.values().removeIf(part -> part == 0);
        Map<String, Long> fees = Proposal.divide(fee, parts);
        List<Debit> debits = new ArrayList<>();
        parts.forEach((account, part) -> {
            left.merge(account, -part, Math::addExact);
            debits.add(new Debit(account, address, part + fees.getOrDefault(account, 0L), part));
        });
        return debits;
    }

    /**
     * Returns the last payment that may have carried what {@link #divide} has put into this one. For an address with several
     * accounts only the totals are known, so that is the last payment to the address.
     */
    Hash256 lastCarrier(String address, Hash256 txid) {
        List<Hash256> txids = paymentsTo.getOrDefault(address, List.of());
        SortedMap<String, Long> accounts = undivided.get(address);
        return accounts != null && accounts.size() > 1 && txids.contains(txid) ? txids.get(txids.size() - 1) : txid;
    }

    /** Returns the addresses that the operator has attributed, or has yet to. */
    List<PaidAddress> listed() {
        return listed;
    }
}
