package io.otedama.stratum.v2.message;

import static io.otedama.stratum.v2.message.FieldType.B0_8;
import static io.otedama.stratum.v2.message.FieldType.SEQ0_64K_B0_16M;
import static io.otedama.stratum.v2.message.FieldType.U64;

import io.otedama.chain.Hash256;
import io.otedama.chain.Target;
import java.util.List;

/**
 * The messages of the Template Distribution Protocol. Template ids increase.
 *
 * <pre>
 *   client                                node
 *     | CoinbaseOutputConstraints          |
 *     |-----------------------------------&gt;|
 *     |    NewTemplate, SetNewPrevHash     |
 *     |&lt;-----------------------------------|
 *     | RequestTransactionData             |  -&gt; .Success | .Error
 *     | SubmitSolution                     |
 *     |-----------------------------------&gt;|
 * </pre>
 */
@SuppressWarnings("ArrayRecordComponent") // The arrays are written or read once, and never compared.
public final class TemplateMessages {
    private TemplateMessages() {}

    /**
     * Client to server, right after the setup: the bytes and signature operations that templates must reserve for the
     * client's coinbase outputs.
     */
    public record CoinbaseOutputConstraints(long coinbaseOutputMaxAdditionalSize, int coinbaseOutputMaxAdditionalSigops)
            implements Message {}

    /**
     * Server to client: announces a block template.
     *
     * @param futureTemplate whether the template is kept until SetNewPrevHash activates it
     * @param version nVersion of the header
     * @param coinbasePrefix the start of the scriptSig, which holds the height
     * @param coinbaseTxValueRemaining the base units available to the client's outputs
     * @param coinbaseTxOutputs outputs that must come last, without a count
     * @param merklePath the right-hand siblings of the coinbase txid, deepest first
     */
    public record NewTemplate(
            @As(U64) long templateId,
            boolean futureTemplate,
            long version,
            long coinbaseTxVersion,
            @As(B0_8) byte[] coinbasePrefix,
            long coinbaseTxInputSequence,
            @As(U64) long coinbaseTxValueRemaining,
            long coinbaseTxOutputsCount,
            byte[] coinbaseTxOutputs,
            long coinbaseTxLocktime,
            List<Hash256> merklePath)
            implements Message {}

    /**
     * Server to client: a new block to build on, with a future template that was sent before.
     *
     * @param headerTimestamp the header time to start mining with, in Unix seconds; this is not the minimum allowed
     *     time
     * @param nBits compact target of the network
     * @param target the largest hash that solves a block
     */
    public record SetNewPrevHash(
            @As(U64) long templateId, Hash256 prevHash, long headerTimestamp, long nBits, Target target)
            implements Message {}

    /** Client to server: requests the transactions of a template. The specification calls it RequestTransactionData. */
    public record TransactionDataRequest(@As(U64) long templateId) implements Message {}

    /**
     * Server to client: the transactions of a template, without the coinbase.
     *
     * @param excessData extra data needed to validate the block on chains other than Bitcoin
     */
    public record RequestTransactionDataSuccess(
            @As(U64) long templateId,
            byte[] excessData,
            @As(SEQ0_64K_B0_16M) List<byte[]> transactionList) implements Message {}

    /** Server to client: the transactions of that template are not available. */
    public record RequestTransactionDataError(@As(U64) long templateId, String errorCode) implements Message {}

    /**
     * Client to server: a block was found.
     *
     * @param coinbaseTx the complete coinbase, with witness
     */
    public record SubmitSolution(
            @As(U64) long templateId, long version, long headerTimestamp, long headerNonce, byte[] coinbaseTx)
            implements Message {}
}
