package io.otedama.stratum.v2;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.chain.BlockTemplate;
import io.otedama.chain.Hash256;
import io.otedama.chain.Hex;
import io.otedama.chain.RawTransaction;
import io.otedama.chain.Sha256d;
import io.otedama.chain.TemplateTransaction;
import io.otedama.job.DeclaredCoinbase;
import io.otedama.job.DeclaredJob;
import io.otedama.memory.Client;
import io.otedama.memory.MemoryBudget;
import io.otedama.memory.Table;
import io.otedama.spi.PoolClock;
import io.otedama.stratum.v2.message.DeclarationMessages.DeclareMiningJob;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** Transactions that only a miner supplied count towards the memory limit for as long as a job references them. */
class DeclaredMemoryTest {
    // The coinbase claims a height far in the future.
    private static final byte[] PREFIX = Hex.decode("0200000001" + "00".repeat(32) + "ffffffff" + "15" + "04ffffff7f");
    private static final byte[] SUFFIX = Hex.decode("ffffffff" + "01" + "0100000000000000" + "0151" + "00000000");
    private static final TemplateTransaction UNKNOWN_TRANSACTION = RawTransaction.ofTemplate(
            Hex.decode("0200000001" + "01".repeat(36) + "00ffffffff" + "01" + "0100000000000000" + "0151" + "00000000"),
            new Sha256d());

    private final MemoryBudget budget = new MemoryBudget(MemoryBudget.MIN_BYTES, PoolClock.system());

    private Client client() {
        return Objects.requireNonNull(budget.admit(InetAddress.getLoopbackAddress(), 0, () -> {}));
    }

    private static DeclaredJob job() throws Exception {
        return new DeclaredJob(2, DeclaredCoinbase.read(PREFIX, SUFFIX), List.of(UNKNOWN_TRANSACTION));
    }

    private static Declaration declaration() throws Exception {
        byte[] none = {};
        return new Declaration(
                new DeclareMiningJob(1, none, 2, PREFIX, SUFFIX, List.of(UNKNOWN_TRANSACTION.wtxid()), none),
                0,
                MemoryBudget.ofHeap(PoolClock.system()).trustedLease());
    }

    @Test
    void transactionReusedFromThePreviousJobStillCountsAsProvidedBytes() throws Exception {
        Declaration redeclared = declaration();
        assertThat(redeclared.resolveTransactions(null, job())).isNotNull();
        assertThat(redeclared.providedBytes).isEqualTo(UNKNOWN_TRANSACTION.data().length);
        BlockTemplate template = BlockTemplate.builder()
                .height(9)
                .previousBlock(Hash256.ZERO)
                .bits(0x207fffff)
                .transactions(List.of(UNKNOWN_TRANSACTION))
                .build();
        Declaration inTemplate = declaration();
        assertThat(inTemplate.resolveTransactions(template, job())).isNotNull();
        assertThat(inTemplate.providedBytes).isZero();
    }

    @Test
    void claimedCoinbaseHeightDoesNotDelayJobEviction() throws Exception {
        DeclaredJobTable table = new DeclaredJobTable(budget);
        Client client = client();
        DeclaredJob old = job();
        table.add(new byte[] {1}, old, 0, 10, client);
        table.add(new byte[] {2}, job(), 0, 11, client);
        table.onHeight(11);
        assertThat(table.find(new byte[] {1})).isSameAs(old);
        table.onHeight(12);
        assertThat(table.find(new byte[] {1})).isNull();
        assertThat(old.transactions()).isEmpty();
        assertThat(table.find(new byte[] {2})).isNotNull();
    }

    @Test
    void jobsOfClosedConnectionsStayWithinTheirTableAndDisplaceNoOther() throws Exception {
        DeclaredJobTable table = new DeclaredJobTable(budget);
        byte[] honest = {1};
        table.add(honest, job(), 0, 10, client());

        for (int i = 0; i < 2_000; i++) {
            byte[] token = ByteBuffer.allocate(Integer.BYTES).putInt(i).array();
            Client stranger = client();
            table.add(token, job(), 10_000, 10, stranger);
            stranger.leave();
            table.keepWithoutClient(ByteBuffer.wrap(token));
        }

        assertThat(table.find(honest)).isNotNull();
        assertThat(table.find(new byte[Integer.BYTES])).as("the first of them").isNotNull();
        assertThat(budget.usedBytes(Table.DECLARED_JOBS)).isLessThanOrEqualTo(budget.limitBytes(Table.DECLARED_JOBS));
        table.close();
        assertThat(budget.usedBytes()).isZero();
    }
}
