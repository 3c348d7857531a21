package io.otedama.monero.wallet;

import com.fasterxml.jackson.databind.JsonNode;
import io.otedama.chain.AddressFormat;
import io.otedama.chain.CoinUnit;
import io.otedama.chain.Hash256;
import io.otedama.error.PaymentRefusedException;
import io.otedama.error.PaymentTooDearException;
import io.otedama.error.PaymentTooLargeException;
import io.otedama.error.WalletException;
import io.otedama.error.WalletException.Reason;
import io.otedama.monero.chain.TransactionBlob;
import io.otedama.monero.rpc.MoneroRpcException;
import io.otedama.monero.wallet.SignedPayment.Destination;
import io.otedama.monero.wallet.WalletRpc.Output;
import io.otedama.spi.FeeRate;
import io.otedama.spi.PaymentOutput;
import io.otedama.spi.TransactionPlan;
import io.otedama.spi.TransactionPlan.FeePayer;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Has the wallet build and sign transactions. It neither locks their inputs nor broadcasts them. */
final class TransactionSigner {
    // From wallet_rpc_server_error_codes.h: fee not covered, not enough money, not enough unlocked money
    private static final Set<Integer> NO_FUNDS = Set.of(-16, -17, -37);
    // Wrong address, wrong payment id
    private static final Set<Integer> BAD_PAYEES = Set.of(-2, -5);
    private static final int TOO_LARGE = -18;

    /** The wallet splits a transfer at about 100 kB, or 150 inputs, so this many certainly do not fit one transaction. */
    private static final int MAX_INPUTS = 200;

    private static final int AUTOMATIC_PRIORITY = 0;
    private static final int NORMAL_PRIORITY = 2;
    private static final int ELEVATED_PRIORITY = 3;
    private static final int BYTES_PER_KILOBYTE = 1_000;

    /** After this many attempts to deduct exactly the fee, the pool bears the difference. */
    private static final int EXACT_FEE_ATTEMPTS = 3;

    private static final int MAX_FEE_ATTEMPTS = 8;
    private static final String TICKER = "XMR";

    private final WalletRpc wallet;
    private final Daemons daemons;
    private final OutputLocks locks;
    private final AddressFormat addresses;

    /**
     * A signed transaction.
     *
     * @param key its secret key
     * @param metadata what {@code relay_tx} takes; it includes the key
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Signed(
            Hash256 txid, byte[] blob, List<PaymentOutput> outputs, long fee, int weight, String key, String metadata) {
        List<Hash256> keyImages() {
            return TransactionBlob.keyImages(blob);
        }

        @Override
        public String toString() {
            return "transaction " + txid;
        }
    }

    TransactionSigner(WalletRpc wallet, Daemons daemons, OutputLocks locks, AddressFormat addresses) {
        this.wallet = wallet;
        this.daemons = daemons;
        this.locks = locks;
        this.addresses = addresses;
    }

    private static String inCoins(long baseUnits) {
        return CoinUnit.ofTicker(TICKER).format(baseUnits, TICKER);
    }

    /** Signs the plan with inputs of the wallet's choice. */
    Signed sign(TransactionPlan plan) {
        requireFewInputs(plan.total());
        int priority = priority(plan.feeRate());
        Signed signed =
                plan.feePayer() == FeePayer.WALLET ? transfer(plan.outputs(), priority) : deductFee(plan, priority);
        if (signed.fee() > plan.maxFee()) {
            throw new PaymentTooDearException(signed.fee(), plan.maxFee(), TransactionSigner::inCoins);
        }
        long rate = Math.multiplyExact(signed.fee(), BYTES_PER_KILOBYTE) / signed.weight();
        if (!plan.allowsFeeRate(rate)) {
            throw new PaymentTooDearException("the fee rate is " + rate + " base units per 1,000 bytes, more than the "
                    + plan.maxFeeRate() + " allowed; wait for lower fees or raise maxFeeRate");
        }
        return signed;
    }

    /**
     * Rejects a payment that needs too many inputs in advance. The wallet signs every transaction of a split transfer
     * before it reports the size, which could outlast the timeout.
     */
    private void requireFewInputs(long amount) {
        List<Long> usable = wallet.unspent().stream()
                .filter(output -> output.unlocked() && !output.frozen())
                .map(Output::amount)
                .sorted(Comparator.reverseOrder())
                .toList();
        long totalFunds = usable.stream().mapToLong(Long::longValue).sum();
        long largestInputsTotal =
                usable.stream().limit(MAX_INPUTS).mapToLong(Long::longValue).sum();
        if (largestInputsTotal < amount && amount <= totalFunds) {
            throw new PaymentTooLargeException("the payment needs more than " + MAX_INPUTS + " inputs");
        }
    }

    /**
     * Signs the plan so that it spends some of the preferred outputs. The wallet has no coin control, so all others are
     * locked meanwhile, and released one by one, smallest first, only while the funds are insufficient.
     *
     * @param preferred outputs that are not frozen
     */
    Signed signSpending(TransactionPlan plan, List<Output> preferred) {
        List<Output> others = wallet.unspent().stream()
                .filter(output -> output.unlocked() && !output.frozen())
                .filter(output -> preferred.stream().map(Output::keyImage).noneMatch(output.keyImage()::equals))
                .sorted(Comparator.comparingLong(Output::amount))
                .toList();
        List<Hash256> images = others.stream().map(Output::keyImage).toList();
        try {
            locks.lock(images);
            long funds = preferred.stream().mapToLong(Output::amount).sum();
            for (Iterator<Output> spare = others.iterator(); spare.hasNext(); ) {
                try {
                    if (funds >= plan.total()) {
                        return sign(plan);
                    }
                } catch (WalletException e) {
                    if (e.reason() != Reason.INSUFFICIENT_FUNDS) {
                        throw e;
                    }
                }
                Output next = spare.next();
                locks.unlock(List.of(next.keyImage()));
                funds += next.amount();
            }
            return sign(plan);
        } finally {
            locks.unlock(images);
        }
    }

    /**
     * Signs the plan with the fee deducted from the payees. The fee is known only after signing, and changes a little
     * with the inputs and decoys of each attempt. The first attempt deducts too much, so that it succeeds even if the
     * wallet holds no more than it owes. The result never deducts more than its fee.
     */
    private Signed deductFee(TransactionPlan plan, int priority) {
        long deduction = Math.min(plan.maxFee(), plan.total() / 2);
        for (int attempt = 1; attempt <= MAX_FEE_ATTEMPTS; attempt++) {
            Signed signed = transfer(plan.afterFee(deduction), priority);
            if (signed.fee() > plan.total() / 2) {
                throw new PaymentTooDearException("the fee of " + inCoins(signed.fee())
                        + " would take more than half of the payment; raise the payout threshold");
            }
            if (signed.fee() == deduction || (attempt >= EXACT_FEE_ATTEMPTS && signed.fee() > deduction)) {
                return signed;
            }
            deduction = signed.fee();
        }
        throw new WalletException(Reason.REFUSED, "the fee changed with every attempt to sign; it will be retried");
    }

    /**
     * Maps a fee rate to a priority, which is all that the wallet accepts. A fixed rate selects the highest priority
     * that costs no more, or else the lowest.
     */
    private int priority(FeeRate rate) {
        if (rate.isEstimated()) {
            return switch (rate.targetBlocks()) {
                case 1 -> ELEVATED_PRIORITY;
                case 2 -> NORMAL_PRIORITY;
                default -> AUTOMATIC_PRIORITY;
            };
        }
        long affordable = daemons.select().feeLevels().stream()
                .filter(perByte -> perByte <= rate.unitsPerKilobyte() / BYTES_PER_KILOBYTE)
                .count();
        return (int) Math.max(1, affordable);
    }

    private Signed transfer(List<PaymentOutput> outputs, int priority) {
        JsonNode result;
        try {
            result = wallet.call(
                    "transfer",
                    Map.of(
                            "destinations", destinations(outputs),
                            "priority", priority,
                            "do_not_relay", true,
                            "get_tx_hex", true,
                            "get_tx_key", true,
                            "get_tx_metadata", true));
        } catch (MoneroRpcException e) {
            if (NO_FUNDS.contains(e.code())) {
                throw new WalletException(
                        Reason.INSUFFICIENT_FUNDS,
                        "insufficient funds: the wallet reports \"" + e.reason()
                                + "\". Block rewards unlock after 60 blocks, other funds after 10",
                        e);
            }
            if (e.code() == TOO_LARGE) {
                throw new PaymentTooLargeException(String.valueOf(e.getMessage()), e);
            }
            throw BAD_PAYEES.contains(e.code()) ? new PaymentRefusedException(String.valueOf(e.getMessage()), e) : e;
        }
        if (!result.path("unsigned_txset").asText().isEmpty()
                || !result.path("multisig_txset").asText().isEmpty()) {
            throw new WalletException(
                    Reason.REFUSED, "a view-only or multisig wallet cannot sign payments; use one with its spend key");
        }
        byte[] blob = HexFormat.of().parseHex(result.required("tx_blob").asText());
        Hash256 txid = TransactionBlob.id(blob);
        if (!txid.toString().equals(result.required("tx_hash").asText())) {
            throw new IllegalArgumentException("the transaction does not have the id that the wallet reports");
        }
        return new Signed(
                txid,
                blob,
                outputs,
                result.required("fee").asLong(),
                result.required("weight").asInt(),
                result.required("tx_key").asText(),
                result.required("tx_metadata").asText());
    }

    List<Destination> destinations(List<PaymentOutput> outputs) {
        return outputs.stream()
                .map(output -> new Destination(
                        addresses
                                .encode(output.script())
                                .orElseThrow(
                                        () -> new PaymentRefusedException("a payee is not an address of this network")),
                        output.amount()))
                .toList();
    }
}
