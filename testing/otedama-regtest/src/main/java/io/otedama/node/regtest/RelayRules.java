package io.otedama.node.regtest;

import static io.otedama.node.regtest.RejectedException.invalidIf;

import io.otedama.chain.CompactSize;

/** Mempool relay policy: rejects dust outputs and fees below the minimum, although a block may contain both. */
final class RelayRules {
    /**
     * The minimum relay fee and the dust fee rates (the assumed cost of spending an output), in base units per virtual
     * byte.
     */
    private static final long MIN_FEE_PER_BYTE = 1;

    private static final long DUST_FEE_PER_BYTE = 3;
    private static final long LITECOIN_DUST_FEE_PER_BYTE = 30;

    /** The smallest output that the wallet of Dogecoin and similar chains creates, in base units. */
    static final long LEGACY_SOFT_DUST = 1_000_000;

    /** The smallest output that their nodes accept, in base units. */
    static final long LEGACY_HARD_DUST = 100_000;

    /** The lowest fee rate that their nodes accept. */
    static final long LEGACY_FEE_PER_KILOBYTE = 100_000;

    /** The fee rate that their wallets pay. */
    static final long LEGACY_WALLET_FEE_PER_KILOBYTE = 1_000_000;

    private static final int AMOUNT_BYTES = 8;
    private static final int SPEND_BYTES = 148;
    private static final int WITNESS_SPEND_BYTES = 67;

    private RelayRules() {}

    static void check(MempoolEntry entry, Consensus consensus) throws RejectedException {
        RegtestTransaction transaction = entry.transaction();
        for (TxOutput output : transaction.outputs()) {
            invalidIf(
                    !Scripts.isUnspendable(output.script()) && output.value() < dustLimit(output.script(), consensus),
                    "dust");
        }
        long minFee = MIN_FEE_PER_BYTE * virtualBytes(transaction);
        invalidIf(
                consensus.isLegacy() && entry.fee() < virtualBytes(transaction) * LEGACY_FEE_PER_KILOBYTE / 1_000,
                "insufficient priority");
        invalidIf(entry.fee() < minFee, "min relay fee not met, " + entry.fee() + " < " + minFee);
    }

    static long virtualBytes(RegtestTransaction transaction) {
        return (transaction.weight() + RegtestTransaction.WITNESS_SCALE - 1) / RegtestTransaction.WITNESS_SCALE;
    }

    /**
     * Returns the dust limit, as Bitcoin Core's {@code GetDustThreshold} does: 294 for P2WPKH, 330 for P2WSH and P2TR,
     * 540 for P2SH and 546 for P2PKH. Litecoin's limits are ten times as high.
     */
    private static long dustLimit(byte[] script, Consensus consensus) {
        if (consensus.isLegacy()) {
            return LEGACY_HARD_DUST;
        }
        int size = AMOUNT_BYTES + CompactSize.size(script.length) + script.length;
        long feePerByte = consensus.isLitecoin() ? LITECOIN_DUST_FEE_PER_BYTE : DUST_FEE_PER_BYTE;
        return feePerByte * (size + (Scripts.isWitnessProgram(script) ? WITNESS_SPEND_BYTES : SPEND_BYTES));
    }
}
