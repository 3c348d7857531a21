package io.otedama.pool;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.chain.BlockHeader;
import io.otedama.chain.BlockTemplate;
import io.otedama.chain.Hash256;
import io.otedama.chain.MerkleTree;
import io.otedama.chain.Sha256d;
import io.otedama.chain.TemplateTransaction;
import io.otedama.job.CustomWork;
import io.otedama.stratum.V2Peer;
import io.otedama.stratum.v2.message.CommonMessages.SetupConnectionSuccess;
import io.otedama.stratum.v2.message.DeclarationMessages.AllocateMiningJobToken;
import io.otedama.stratum.v2.message.DeclarationMessages.AllocateMiningJobTokenSuccess;
import io.otedama.stratum.v2.message.DeclarationMessages.DeclareMiningJob;
import io.otedama.stratum.v2.message.DeclarationMessages.DeclareMiningJobSuccess;
import io.otedama.stratum.v2.message.DeclarationMessages.ProvideMissingTransactions;
import io.otedama.stratum.v2.message.DeclarationMessages.ProvideMissingTransactionsSuccess;
import io.otedama.stratum.v2.message.DeclarationMessages.PushSolution;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.List;
import java.util.stream.IntStream;

/**
 * A miner's job declarator in full-template mode. It declares a template's transactions with a coinbase that pays the
 * pool. Blocking and single-threaded.
 */
final class JobDeclarator implements AutoCloseable {
    /** The combined extranonce size of the pool and the miner. */
    static final int EXTRANONCE_BYTES = 20;

    private static final int PROTOCOL = 1;
    private static final int DECLARE_TX_DATA = 1;
    private static final int VERSION = 0x20000000;
    private static final byte[] EMPTY = {};

    private final V2Peer peer;
    private final AllocateMiningJobTokenSuccess allocatedToken;
    private BlockTemplate template;

    JobDeclarator(int port, BlockTemplate first) throws IOException {
        template = first;
        peer = new V2Peer(new InetSocketAddress("127.0.0.1", port));
        peer.setup(PROTOCOL, 2, 2, DECLARE_TX_DATA).expect(SetupConnectionSuccess.class);
        peer.send(new AllocateMiningJobToken("declarator", 1));
        allocatedToken = peer.expect(AllocateMiningJobTokenSuccess.class);
    }

    /** Declares a job for this template. The next frame is the pool's response. */
    JobDeclarator declare(BlockTemplate next, long requestId) throws IOException {
        template = next;
        byte[] suffix = join(join(new byte[] {-1, -1, -1, -1}, outputs()), join(new byte[] {1, 32}, new byte[36]));
        List<Hash256> wtxids =
                next.transactions().stream().map(TemplateTransaction::wtxid).toList();
        byte[] stripped = prefix();
        byte[] prefix = join(new byte[] {2, 0, 0, 0, 0, 1}, java.util.Arrays.copyOfRange(stripped, 4, stripped.length));
        peer.send(new DeclareMiningJob(
                requestId, allocatedToken.miningJobToken(), VERSION, prefix, suffix, wtxids, EMPTY));
        return this;
    }

    /** Expects the pool's request for transactions that its node lacks, sends them, and returns their positions. */
    List<Integer> provideMissingTransactions() throws IOException {
        ProvideMissingTransactions request = peer.expect(ProvideMissingTransactions.class);
        List<Integer> missing =
                IntStream.of(request.unknownTxPositionList()).boxed().toList();
        peer.send(new ProvideMissingTransactionsSuccess(
                request.requestId(),
                missing.stream()
                        .map(position -> template.transactions().get(position).data())
                        .toList()));
        return missing;
    }

    V2Peer peer() {
        return peer;
    }

    /** Expects the declaration to succeed, and returns the mining job token. */
    byte[] expectSuccess() throws IOException {
        return peer.expect(DeclareMiningJobSuccess.class).newMiningJobToken();
    }

    /** Returns the declared job in the form in which a mining connection requests it. */
    CustomWork work() {
        return new CustomWork(
                VERSION,
                template.previousBlock(),
                template.curTime(),
                template.bits(),
                2,
                heightPush(),
                -1,
                outputs(),
                0,
                branch());
    }

    /** Solves the declared job and sends the solution only over the job declaration connection. */
    Hash256 pushSolution() throws IOException {
        byte[] extranonce = new byte[EXTRANONCE_BYTES];
        extranonce[0] = 7;
        byte[] end = join(join(new byte[] {-1, -1, -1, -1}, outputs()), new byte[4]);
        Hash256 root = MerkleTree.fold(Sha256d.of(join(join(prefix(), extranonce), end)), branch());
        for (int nonce = 0; ; nonce++) {
            BlockHeader header = new BlockHeader(
                    VERSION, template.previousBlock(), root, (int) template.curTime(), template.bits(), nonce);
            byte[] hash = new byte[Hash256.BYTES];
            header.hash().writeTo(hash, 0);
            if (header.target().isMetBy(hash, 0)) {
                peer.send(new PushSolution(
                        extranonce,
                        header.previousBlock(),
                        header.nonce(),
                        header.time(),
                        Integer.toUnsignedLong(header.bits()),
                        VERSION));
                return header.hash();
            }
        }
    }

    private List<Hash256> branch() {
        return MerkleTree.coinbaseBranch(
                template.transactions().stream().map(TemplateTransaction::txid).toList());
    }

    private byte[] heightPush() {
        assertThat(template.height()).isBetween(1, 16);
        return new byte[] {(byte) (0x50 + template.height())};
    }

    private byte[] prefix() {
        return V2CustomCoinbase.prefix(heightPush(), EXTRANONCE_BYTES);
    }

    /** Returns the coinbase outputs: the whole reward to the pool, and the witness commitment. */
    private byte[] outputs() {
        byte[] pool = allocatedToken.coinbaseTxOutputs();
        pool[0] = 2;
        ByteBuffer.wrap(pool).order(ByteOrder.LITTLE_ENDIAN).putLong(1, template.coinbaseValue());
        byte[] commitment = template.witnessCommitment();
        assertThat(commitment).isNotNull();
        return join(pool, join(join(new byte[Long.BYTES], new byte[] {(byte) commitment.length}), commitment));
    }

    private static byte[] join(byte[] first, byte[] second) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.writeBytes(first);
        out.writeBytes(second);
        return out.toByteArray();
    }

    @Override
    public void close() throws IOException {
        peer.close();
    }
}
