package io.otedama.pool.reference;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.otedama.chain.Address;
import io.otedama.chain.BlockHeader;
import io.otedama.chain.Difficulty;
import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.chain.Sha256d;
import io.otedama.chain.Target;
import io.otedama.ledger.BlockBook;
import io.otedama.node.regtest.RegtestBlock;
import io.otedama.node.regtest.RegtestChain;
import io.otedama.node.regtest.RegtestServer;
import io.otedama.node.regtest.TxOutput;
import io.otedama.pool.embed.Otedama;
import io.otedama.pool.embed.OtedamaBuilder;
import io.otedama.spi.BlockRecord;
import io.otedama.spi.ComponentHealth;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/**
 * The shared fixture of the checks against the Stratum V2 reference applications: a validating chain, a pool on it, and
 * the programs. Run the checks with {@code -Psv2-reference-test}.
 */
abstract class ReferenceRig {
    static final String POOL_ADDRESS = "bcrt1qw508d6qejxtdg4y5r3zarvary0c5xw7kygt080";

    /** The address to which a reference application pays the blocks that it builds for itself. */
    static final String FOREIGN_ADDRESS = "bcrt1qdavt4j2sd7dlhqsavtnfxvzppw6k7qy97tmnu9";

    /** A block takes 2^16 hashes, which leaves room for shares that are not blocks. */
    private static final int BITS = 0x1f00ffff;

    /** A share takes 256 hashes. */
    private static final Difficulty START_DIFFICULTY = Difficulty.of("0.000000059604644775390625");

    /** Just above 2^-32, where every hash is a share. */
    private static final Difficulty MIN_DIFFICULTY = Difficulty.of("0.00000000024");

    private final Deque<AutoCloseable> resources = new ArrayDeque<>();

    /** The chain of the pool's node. */
    final RegtestChain chain = newChain();

    ReferencePrograms programs;

    @TempDir
    Path directory;

    /** Returns a chain whose mempool changes only with a block or on request. All such chains start out identical. */
    static RegtestChain newChain() {
        return RegtestChain.builder()
                .bits(BITS)
                .transactionInterval(Duration.ofDays(1))
                .build();
    }

    @BeforeEach
    void preparePrograms() {
        programs = closeAfterTest(new ReferencePrograms(directory));
    }

    @AfterEach
    void closeEverything() throws Exception {
        for (AutoCloseable resource : resources) {
            resource.close();
        }
    }

    OtedamaBuilder poolBuilder() {
        return Otedama.builder()
                .node(closeAfterTest(RegtestServer.start(chain)).url())
                .address(POOL_ADDRESS)
                .data(directory.resolve("data"))
                .manualPayments(true)
                .listen("127.0.0.1:0")
                .noDashboard()
                .vardiff(vardiff -> vardiff.start(START_DIFFICULTY).min(MIN_DIFFICULTY));
    }

    /** Returns the header with a nonce that meets {@code target} and solves a block, or one that does not. */
    static BlockHeader solve(BlockHeader header, Target target, boolean block) {
        Target network = Target.ofCompact(header.bits());
        byte[] bytes = header.toBytes();
        ByteBuffer fields = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
        for (int nonce = 0; ; nonce++) {
            fields.putInt(BlockHeader.NONCE_OFFSET, nonce);
            Hash256 hash = Sha256d.of(bytes);
            if (target.isMetBy(hash) && network.isMetBy(hash) == block) {
                return BlockHeader.parse(bytes, 0);
            }
        }
    }

    /** Waits for the block to enter the best chain, and checks that its whole reward goes to this address. */
    RegtestBlock awaitBlockPaying(String address, Hash256 hash) {
        await("block " + hash + " in the chain").until(() -> chain.confirmations(hash) > 0);
        RegtestBlock block = chain.block(hash).orElseThrow();
        byte[] script = Address.parse(address, Network.BITCOIN_REGTEST).script();
        long paid = block.coinbase().outputs().stream()
                .filter(output -> Arrays.equals(output.script(), script))
                .mapToLong(TxOutput::value)
                .sum();
        assertThat(paid).isPositive().isEqualTo(block.coinbase().outputValue());
        return block;
    }

    /** Waits for the block to pay the pool, in the chain and in the ledger. */
    RegtestBlock awaitBlockOf(Otedama pool, Hash256 hash) {
        RegtestBlock block = awaitBlockPaying(POOL_ADDRESS, hash);
        await().untilAsserted(() -> assertThat(pool.snapshot().blocks())
                .filteredOn(entry -> entry.hash().equals(hash) && entry.status() == BlockRecord.Status.IN_CHAIN)
                .extracting(BlockBook.Entry::coinbaseValue)
                .containsExactly(block.coinbase().outputValue()));
        return block;
    }

    static void awaitCreditedShares(Otedama pool, long count) {
        await().untilAsserted(() -> assertThat(pool.snapshot().creditedShares()).isEqualTo(count));
    }

    static void awaitHealthy(Otedama pool) {
        await().untilAsserted(() -> assertThat(pool.health().status())
                .as("%s", pool.health().troubles())
                .isEqualTo(ComponentHealth.Status.UP));
    }

    <T extends AutoCloseable> T closeAfterTest(T resource) {
        resources.push(resource);
        return resource;
    }
}
