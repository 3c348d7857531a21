package io.otedama.stratum.v2.message;

import static io.otedama.stratum.v2.message.FieldType.B0_255;
import static io.otedama.stratum.v2.message.FieldType.B0_32;
import static io.otedama.stratum.v2.message.FieldType.SEQ0_64K_B0_16M;
import static io.otedama.stratum.v2.message.FieldType.SEQ0_64K_U256;

import io.otedama.chain.Hash256;
import java.util.List;

/**
 * The messages of the Job Declaration Protocol. A response repeats its request's id. A token is opaque and stands for
 * the agreed payout.
 *
 * <pre>
 *   client                                server
 *     | AllocateMiningJobToken             |  -&gt; .Success: token, outputs
 *     | DeclareMiningJob                   |  -&gt; .Success | .Error
 *     |-----------------------------------&gt;|
 *     |    ProvideMissingTransactions      |  -&gt; .Success
 *     |&lt;-----------------------------------|
 *     | PushSolution                       |
 *     |-----------------------------------&gt;|
 * </pre>
 */
@SuppressWarnings("ArrayRecordComponent") // The arrays are written or read once, and never compared.
public final class DeclarationMessages {
    private DeclarationMessages() {}

    /**
     * Client to server: requests a token for declaring a job.
     *
     * @param userIdentifier the account to be paid, as the client names it
     */
    public record AllocateMiningJobToken(String userIdentifier, long requestId) implements Message {}

    /**
     * Server to client: a token and the outputs that the pool requires.
     *
     * @param coinbaseTxOutputs CompactSize count and outputs; the first pays the pool, its value is 0 here
     */
    public record AllocateMiningJobTokenSuccess(
            long requestId, @As(B0_255) byte[] miningJobToken, byte[] coinbaseTxOutputs) implements Message {}

    /**
     * Client to server: a job with all its transactions.
     *
     * @param version nVersion of the header
     * @param coinbaseTxPrefix coinbase with witness marker, up to the extranonce
     * @param coinbaseTxSuffix coinbase with witness, after the extranonce
     * @param wtxidList without the coinbase
     * @param excessData extra data needed to validate the block on chains other than Bitcoin
     */
    public record DeclareMiningJob(
            long requestId,
            @As(B0_255) byte[] miningJobToken,
            long version,
            byte[] coinbaseTxPrefix,
            byte[] coinbaseTxSuffix,
            @As(SEQ0_64K_U256) List<Hash256> wtxidList,
            byte[] excessData)
            implements Message {}

    /**
     * Server to client: the job may be mined.
     *
     * @param newMiningJobToken for SetCustomMiningJob
     */
    public record DeclareMiningJobSuccess(
            long requestId, @As(B0_255) byte[] newMiningJobToken) implements Message {}

    /**
     * Server to client: the job is rejected.
     *
     * @param errorDetails machine-readable; depends on the code
     */
    public record DeclareMiningJobError(long requestId, String errorCode, byte[] errorDetails) implements Message {}

    /**
     * Server to client: transactions of a declared job that the server does not know.
     *
     * @param unknownTxPositionList positions in the declared list, from 0, coinbase not counted
     */
    public record ProvideMissingTransactions(long requestId, int[] unknownTxPositionList) implements Message {}

    /** Client to server: the missing transactions, in the requested order. */
    public record ProvideMissingTransactionsSuccess(
            long requestId, @As(SEQ0_64K_B0_16M) List<byte[]> transactionList) implements Message {}

    /**
     * Client to server: a block was found for the job declared last.
     *
     * @param extranonce the complete extranonce, including the prefix
     * @param version nVersion of the header
     */
    public record PushSolution(
            @As(B0_32) byte[] extranonce, Hash256 prevHash, long nonce, long ntime, long nbits, long version)
            implements Message {}
}
