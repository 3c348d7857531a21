package io.otedama.stratum.template;

import io.otedama.chain.Amount;
import io.otedama.chain.BlockTemplate;
import io.otedama.chain.CoinbaseHeight;
import io.otedama.chain.CompactSize;
import io.otedama.chain.Hash256;
import io.otedama.chain.Hex;
import io.otedama.chain.MerkleTree;
import io.otedama.chain.TemplateTransaction;
import io.otedama.job.WitnessCommitment;
import io.otedama.stratum.v2.message.TemplateMessages.NewTemplate;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The fields of a NewTemplate message that the pool uses. The coinbase's version, sequence and lock time are the pool's
 * own, which match Bitcoin Core's; SubmitSolution carries the coinbase as it was mined.
 *
 * @param aux the bytes that follow the height in the coinbase script: usually nothing; {@code 00} at heights below 17,
 *     where the script would be too short
 * @param value base units for the pool's outputs
 * @param commitment script of the witness commitment
 */
@SuppressWarnings("ArrayRecordComponent") // The arrays are passed on, never compared.
record AnnouncedTemplate(
        long id,
        int version,
        int height,
        byte[] aux,
        long value,
        byte @Nullable [] commitment,
        List<Hash256> merklePath) {
    /**
     * How far a share's time may precede the tip's header timestamp. The protocol does not report the earliest legal
     * time (median time past), so this applies until the node is on the same tip and supplies it. Miners are sent the
     * later time; only a miner that declares its own jobs starts from its own node's time.
     */
    private static final long MIN_TIME_MARGIN_SECONDS = 60;

    /**
     * Parses a NewTemplate message.
     *
     * @throws RejectedTemplateException if this pool cannot build the coinbase that the template requires
     */
    static AnnouncedTemplate read(NewTemplate message) throws RejectedTemplateException {
        byte[] prefix = message.coinbasePrefix();
        int height = CoinbaseHeight.read(prefix);
        if (height == CoinbaseHeight.NONE) {
            throw new RejectedTemplateException("coinbase_prefix " + Hex.encode(prefix)
                    + ": it does not begin with a height in its shortest form (BIP 34)");
        }
        byte[] aux = Arrays.copyOfRange(prefix, CoinbaseHeight.write(height).length, prefix.length);
        byte[] commitment = readCommitment(message.coinbaseTxOutputsCount(), message.coinbaseTxOutputs());
        long value = message.coinbaseTxValueRemaining();
        if (value < 0 || value > Amount.MAX_UNITS) {
            throw new RejectedTemplateException("coinbase_tx_value_remaining is " + Long.toUnsignedString(value)
                    + " base units, which exceeds the maximum of " + Amount.MAX_UNITS);
        }
        return new AnnouncedTemplate(
                message.templateId(), (int) message.version(), height, aux, value, commitment, message.merklePath());
    }

    /**
     * Verifies the transactions against the merkle path and the witness commitment.
     *
     * @throws RejectedTemplateException if the template was not announced with exactly these transactions
     */
    void check(List<TemplateTransaction> transactions) throws RejectedTemplateException {
        List<Hash256> branch = MerkleTree.coinbaseBranch(
                transactions.stream().map(TemplateTransaction::txid).toList());
        if (!branch.equals(merklePath)) {
            throw new RejectedTemplateException("merkle_path with " + merklePath.size() + " nodes does not match the "
                    + transactions.size() + " transactions received for it");
        }
        checkCommitment(commitment, transactions);
    }

    /**
     * Builds the block template on the given tip.
     *
     * @throws RejectedTemplateException if its values are inconsistent
     */
    BlockTemplate toBlockTemplate(ChainTip tip, List<TemplateTransaction> transactions, long nowNs)
            throws RejectedTemplateException {
        // Use the provider's clock, advanced by the time since its message arrived.
        long ageSeconds = TimeUnit.NANOSECONDS.toSeconds(Math.max(0, nowNs - tip.receivedNs()));
        try {
            return BlockTemplate.builder()
                    .version(version)
                    .previousBlock(tip.prevHash())
                    .height(height)
                    .bits(tip.bits())
                    .minTime(Math.max(0, tip.headerTimestamp() - MIN_TIME_MARGIN_SECONDS))
                    .curTime(tip.headerTimestamp() + ageSeconds)
                    .coinbaseValue(value)
                    .transactions(transactions)
                    .coinbaseAux(aux)
                    .witnessCommitment(commitment)
                    .build();
        } catch (IllegalArgumentException e) {
            throw new RejectedTemplateException(String.valueOf(e.getMessage()), e);
        }
    }

    /**
     * Returns the witness commitment script (BIP 141), or null if the template requires no output. Any other required
     * output is rejected: this pool's coinbase cannot include it, and the block would be invalid without it.
     *
     * @param outputs the serialized outputs, without a count prefix
     */
    static byte @Nullable [] readCommitment(long count, byte[] outputs) throws RejectedTemplateException {
        if (count == 0 && outputs.length == 0) {
            return null;
        }
        if (count != 1) {
            throw new RejectedTemplateException("coinbase_tx_outputs holds " + count + " outputs in " + outputs.length
                    + " bytes; a coinbase of this pool has room for the witness commitment alone");
        }
        ByteBuffer in = ByteBuffer.wrap(outputs).order(ByteOrder.LITTLE_ENDIAN);
        try {
            long value = in.getLong();
            long length = CompactSize.read(in);
            if (length != in.remaining()) {
                throw new RejectedTemplateException("coinbase_tx_outputs: a script of " + Long.toUnsignedString(length)
                        + " bytes is claimed, " + in.remaining() + " bytes remain");
            }
            byte[] script = new byte[in.remaining()];
            in.get(script);
            if (value != 0 || !WitnessCommitment.isOne(script)) {
                throw new RejectedTemplateException("coinbase_tx_outputs requires an output of "
                        + Long.toUnsignedString(value) + " base units to " + Hex.encode(script)
                        + ", which is not a witness commitment; this pool's coinbase cannot include it");
            }
            return script;
        } catch (BufferUnderflowException e) {
            throw new RejectedTemplateException("coinbase_tx_outputs ends in the middle of an output", e);
        } catch (IllegalArgumentException e) {
            throw new RejectedTemplateException("coinbase_tx_outputs: " + e.getMessage(), e);
        }
    }

    /**
     * Checks that the commitment matches exactly these transactions, and that it is present if any of them has a
     * witness.
     */
    static void checkCommitment(byte @Nullable [] script, List<TemplateTransaction> transactions)
            throws RejectedTemplateException {
        if (script == null) {
            if (transactions.stream().anyMatch(TemplateTransaction::hasWitness)) {
                throw new RejectedTemplateException(
                        "coinbase_tx_outputs has no witness commitment although a transaction has a witness");
            }
            return;
        }
        if (!WitnessCommitment.matches(script, WitnessCommitment.of(transactions))) {
            throw new RejectedTemplateException("the witness commitment does not match the template's transactions");
        }
    }
}
