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
 * The fields of a NewTemplate message that the pool uses. The coinbase's version, sequence and lock time are the
 * pool's own, which match Bitcoin Core's; SubmitSolution carries the coinbase as it was mined.
 *
 * @param aux what the coinbase script holds behind the height: usually nothing; {@code 00} at heights below 17, where the script
 *     would be too short
 * @param value base units for the pool's outputs
 * @param commitment script of the witness commitment
 */
@SuppressWarnings({"ArrayRecordComponent", "removal"}) // handed on, never compared
record AnnouncedTemplate(
        long id,
        int version,
        int height,
        byte[] aux,
        long value,
        byte @Nullable [] commitment,
        List<Hash256> merklePath) {
    /**
     * How much earlier than the header's first time a share may be, until the node is on the same block and tells the earliest legal
     * time, the median of the last eleven blocks: the protocol does not. Miners are told the later one; only who selects work himself
     * begins at the time of his own node.
     */
    private static final long EARLIER_SECONDS = 60;

    /** @throws RejectedTemplateException when a coinbase of this pool cannot be what the template demands */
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

    /** @throws RejectedTemplateException when the template was not announced with exactly these transactions */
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
     * The template on a tip.
     *
     * @throws RejectedTemplateException when its numbers contradict each other
     */
    BlockTemplate on(ChainTip tip, List<TemplateTransaction> transactions, long nowNs)
            throws RejectedTemplateException {
        // the provider's clock counts, moved on by the time since it told us
        long ageSeconds = TimeUnit.NANOSECONDS.toSeconds(Math.max(0, nowNs - tip.receivedNs()));
        try {
            return BlockTemplate.builder()
                    .version(version)
                    .previousBlock(tip.prevHash())
                    .height(height)
                    .bits(tip.bits())
                    .minTime(Math.max(0, tip.headerTimestamp() - EARLIER_SECONDS))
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
     * The script of the witness commitment (BIP 141), null when no output is demanded. Any other output is refused: a coinbase of this
     * pool has no place for it, and without it the block would be invalid.
     *
     * @param outputs one behind the other, without their number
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
            if (value != 0 || script.length != WitnessCommitment.BYTES || !WitnessCommitment.isOne(script)) {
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

    /** The commitment must be to exactly these transactions, and there when one of them has a witness. */
    static void checkCommitment(byte @Nullable [] script, List<TemplateTransaction> transactions)
            throws RejectedTemplateException {
        if (script == null) {
            if (transactions.stream().anyMatch(TemplateTransaction::hasWitness)) {
                throw new RejectedTemplateException(
                        "coinbase_tx_outputs has no witness commitment although a transaction has a witness");
            }
            return;
        }
        if (!Arrays.equals(script, WitnessCommitment.of(transactions))) {
            throw new RejectedTemplateException("the witness commitment does not match the template's transactions");
        }
    }
}
