package io.otedama.watch.trial;

import io.otedama.accounting.CoinbaseClaims.Payment;
import io.otedama.accounting.CoinbaseClaims.RecordedSplit;
import io.otedama.chain.Address;
import io.otedama.chain.BlockTemplate;
import io.otedama.chain.CoinUnit;
import io.otedama.chain.Network;
import io.otedama.spi.CoinbaseSplitSource;
import io.otedama.spi.Owner;
import io.otedama.spi.PaymentOutput;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Compares the outputs of a coinbase with what the ledger would book for its block. A node cannot do that: it accepts
 * a coinbase whoever it pays. Thread-safe.
 */
public final class OutputAudit {

    private final Network chain;
    private final byte[] poolScript;
    private final LongUnaryOperator findersPart;
    private final LongFunction<Optional<RecordedSplit>> recordedSplits;

    /** @param script null if only a login plug-in knows it, in which case any script may be the payee's */
    @SuppressWarnings("ArrayRecordComponent") // Instances are never compared.
    private record Due(String payee, byte @Nullable [] script, long amount) {

        boolean isPaidBy(PaymentOutput output) {
            return output.amount() == amount && (script == null || Arrays.equals(script, output.script()));
        }
    }

    /**
     * @param findersPart returns what a solo miner gets of a block reward
     * @param recordedSplits looks a split up in the ledger; may block
     */
    public OutputAudit(
            Network chain,
            byte[] poolScript,
            LongUnaryOperator findersPart,
            LongFunction<Optional<RecordedSplit>> recordedSplits) {
        this.chain = chain;
        this.poolScript = poolScript.clone();
        this.findersPart = findersPart;
        this.recordedSplits = recordedSplits;
    }

    /**
     * Returns the first difference, if there is one.
     *
     * @param outputs the outputs with a value, decoded from the assembled block
     * @throws io.otedama.error.PoolException if the ledger does not respond
     */
    Optional<String> differenceOf(Sample sample, List<PaymentOutput> outputs) {
        long splitId = sample.solution().variant().splitId();
        RecordedSplit split = splitOf(splitId).orElse(null);
        if (split == null) {
            return Optional.of("the ledger has no record of coinbase split " + splitId);
        }
        List<PaymentOutput> unmatched = new ArrayList<>(outputs);
        for (Due due : dues(sample, split)) {
            Optional<PaymentOutput> output =
                    unmatched.stream().filter(due::isPaidBy).findFirst();
            if (output.isEmpty()) {
                return Optional.of("no output pays " + coins(due.amount) + " to " + due.payee);
            }
            unmatched.remove(output.get());
        }
        return unmatched.stream()
                .findFirst()
                .map(extra -> "an output of " + coins(extra.amount()) + " is not in the ledger's split");
    }

    private String coins(long baseUnits) {
        return CoinUnit.of(chain).format(baseUnits, chain.rules().ticker());
    }

    private Optional<RecordedSplit> splitOf(long splitId) {
        boolean isToOwner = splitId == CoinbaseSplitSource.OWNER_SPLIT;
        return isToOwner || splitId == CoinbaseSplitSource.POOL_SPLIT
                ? Optional.of(new RecordedSplit(List.of(), isToOwner))
                : recordedSplits.apply(splitId);
    }

    /** Returns the outputs that the coinbase must have, those with a known script first. */
    private List<Due> dues(Sample sample, RecordedSplit split) {
        BlockTemplate template = Objects.requireNonNull(sample.job().template());
        List<Due> dues = new ArrayList<>();
        if (split.isRestToOwner()) {
            Owner owner = sample.owner();
            byte[] script = owner.hasScript() ? owner.script() : scriptOf(owner.account());
            dues.add(new Due(owner.account(), script, findersPart.applyAsLong(template.coinbaseValue())));
        }
        for (Payment payment : split.payments()) {
            dues.add(new Due(payment.address(), scriptOf(payment.address()), payment.amount()));
        }
        long paidToMiners = dues.stream().mapToLong(Due::amount).sum();
        dues.add(new Due("the pool's address", poolScript, template.coinbaseValue() - paidToMiners));
        template.requiredPayments()
                .forEach(payment -> dues.add(new Due("a payee of the chain", payment.script(), payment.value())));
        dues.removeIf(due -> due.amount == 0);
        dues.sort(Comparator.comparing(due -> due.script == null));
        return dues;
    }

    private byte @Nullable [] scriptOf(String account) {
        return Address.tryParse(account, chain).map(Address::script).orElse(null);
    }
}
