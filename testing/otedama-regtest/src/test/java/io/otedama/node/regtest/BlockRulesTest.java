package io.otedama.node.regtest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.otedama.chain.Hash256;
import io.otedama.internal.ByteArrays;
import io.otedama.spi.SubmitResult;
import io.otedama.spi.SubmitResult.Outcome;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests one valid block and each way to make it invalid, with Bitcoin Core's rejection reason. */
class BlockRulesTest {
    private final ManualClock clock = new ManualClock();

    private RegtestChain chain(Chains kind) {
        RegtestChain chain = kind.builder().clock(clock).build();
        chain.mineBlocks(12);
        return chain;
    }

    private static void assertRejected(RegtestChain chain, RegtestBlock block, String reason) {
        int height = chain.height();
        SubmitResult result = chain.submitBlock(block.toBytes());
        assertThat(result).isEqualTo(new SubmitResult(Outcome.REJECTED, reason));
        assertThat(chain.height()).isEqualTo(height);
    }

    @ParameterizedTest
    @EnumSource
    void acceptsValidBlockOnceThenReportsDuplicate(Chains kind) {
        RegtestChain chain = chain(kind);
        RegtestBlock block = TestBlockBuilder.on(chain, kind.pow).build();

        assertThat(chain.submitBlock(block.toBytes())).isEqualTo(SubmitResult.ACCEPTED);
        assertThat(chain.submitBlock(block.toBytes())).isEqualTo(new SubmitResult(Outcome.DUPLICATE, "duplicate"));
        assertThat(chain.tip().toBytes()).isEqualTo(block.toBytes());
        assertThat(chain.confirmations(block.hash())).isEqualTo(1);
    }

    @ParameterizedTest
    @EnumSource
    void rejectsMalformedBlock(Chains kind) {
        RegtestChain chain = chain(kind);
        byte[] good = TestBlockBuilder.on(chain, kind.pow).build().toBytes();
        byte[] longCount = {(byte) 0xfd, good[80], 0};
        for (byte[] bad : List.of(
                ByteArrays.concat(Arrays.copyOf(good, 80), longCount, Arrays.copyOfRange(good, 81, good.length)),
                new byte[0],
                new byte[] {0},
                Arrays.copyOf(good, 79),
                Arrays.copyOf(good, good.length - 1),
                Arrays.copyOf(good, good.length + 1))) {
            assertThatThrownBy(() -> chain.submitBlock(bad)).isInstanceOf(IllegalArgumentException.class);
        }
        assertThat(chain.submitBlock(good)).isEqualTo(SubmitResult.ACCEPTED);
    }

    @ParameterizedTest
    @EnumSource
    void rejectsBadHeaders(Chains kind) {
        RegtestChain chain = chain(kind);
        TestBlockBuilder noWork = TestBlockBuilder.on(chain, kind.pow);
        noWork.meetTarget = false;
        assertRejected(chain, noWork.build(), "high-hash");

        TestBlockBuilder otherBits = TestBlockBuilder.on(chain, kind.pow);
        otherBits.bits = 0x207ffffe;
        assertRejected(chain, otherBits.build(), "bad-diffbits");

        TestBlockBuilder orphan = TestBlockBuilder.on(chain, kind.pow);
        orphan.previous = Hash256.ofDisplay("11".repeat(32));
        assertRejected(chain, orphan.build(), "prev-blk-not-found");

        TestBlockBuilder oldVersion = TestBlockBuilder.on(chain, kind.pow);
        oldVersion.version = 1;
        assertRejected(chain, oldVersion.build(), "bad-version(0x00000001)");
    }

    @ParameterizedTest
    @EnumSource
    void enforcesTimeRulesToTheSecond(Chains kind) {
        RegtestChain chain = chain(kind);
        TestBlockBuilder early = TestBlockBuilder.on(chain, kind.pow);
        early.time = chain.template().minTime() - 1;
        assertRejected(chain, early.build(), "time-too-old");

        long now = clock.epochMillis() / 1_000;
        TestBlockBuilder late = TestBlockBuilder.on(chain, kind.pow);
        late.time = now + 7_201;
        assertRejected(chain, late.build(), "time-too-new");

        late.time = now + 7_200;
        assertThat(chain.submit(late.build())).isEqualTo(SubmitResult.ACCEPTED);
        TestBlockBuilder first = TestBlockBuilder.on(chain, kind.pow);
        first.time = chain.template().minTime();
        assertThat(chain.submit(first.build())).isEqualTo(SubmitResult.ACCEPTED);
    }

    @ParameterizedTest
    @EnumSource
    void rejectsMerkleFaults(Chains kind) {
        RegtestChain chain = chain(kind);
        TestBlockBuilder builder = TestBlockBuilder.on(chain, kind.pow);
        List<RegtestTransaction> all = new ArrayList<>(List.of(builder.coinbase()));
        all.addAll(builder.transactions);
        assertRejected(chain, builder.build(all, Hash256.ofDisplay("22".repeat(32))), "bad-txnmrklroot");

        List<RegtestTransaction> odd = all.subList(0, 3);
        List<RegtestTransaction> doubled = new ArrayList<>(odd);
        doubled.add(odd.get(2));
        assertRejected(chain, builder.build(doubled), "bad-txns-duplicate");
        RegtestBlock good = builder.build(all);
        assertThat(chain.submit(good)).isEqualTo(SubmitResult.ACCEPTED);
    }

    @ParameterizedTest
    @EnumSource
    void rejectsCoinbaseFaults(Chains kind) {
        RegtestChain chain = chain(kind);
        TestBlockBuilder builder = TestBlockBuilder.on(chain, kind.pow);
        assertRejected(chain, builder.build(builder.transactions), "bad-cb-missing");
        assertRejected(chain, builder.build(List.of(builder.coinbase(), otherCoinbase(builder))), "bad-cb-multiple");

        builder.coinbaseScript = new byte[] {1};
        assertRejected(chain, builder.build(), "bad-cb-length");
        builder.coinbaseScript = Arrays.copyOf(Scripts.heightPush(13), 101);
        assertRejected(chain, builder.build(), "bad-cb-length");
        builder.coinbaseScript = Arrays.copyOf(Scripts.heightPush(14), 10);
        assertRejected(chain, builder.build(), "bad-cb-height");

        TestBlockBuilder greedy = TestBlockBuilder.on(chain, kind.pow);
        TxOutput reward = greedy.outputs.get(0);
        greedy.outputs.set(0, new TxOutput(reward.value() + 1, reward.script()));
        RegtestBlock tooMuch = greedy.build();
        assertRejected(chain, tooMuch, "bad-cb-amount");
        assertRejected(chain, tooMuch, "duplicate-invalid");

        TestBlockBuilder longest = TestBlockBuilder.on(chain, kind.pow);
        longest.coinbaseScript = Arrays.copyOf(Scripts.heightPush(13), 100);
        longest.outputs.set(0, new TxOutput(reward.value() - 1, reward.script()));
        assertThat(chain.submit(longest.build())).isEqualTo(SubmitResult.ACCEPTED);
    }

    private static RegtestTransaction otherCoinbase(TestBlockBuilder builder) {
        byte[] script = builder.coinbaseScript;
        builder.coinbaseScript = Arrays.copyOf(script, script.length + 1);
        RegtestTransaction other = builder.coinbase();
        builder.coinbaseScript = script;
        return other;
    }

    @ParameterizedTest
    @EnumSource
    void rejectsWitnessFaultsButStillAcceptsUnmutatedBlock(Chains kind) {
        RegtestChain chain = chain(kind);
        TestBlockBuilder builder = TestBlockBuilder.on(chain, kind.pow);
        RegtestBlock good = builder.build();

        builder.coinbaseWitness = List.of();
        RegtestBlock without = builder.build();
        assertThat(without.hash()).isEqualTo(good.hash());
        assertRejected(chain, without, "bad-witness-nonce-size");
        builder.coinbaseWitness = List.of(new byte[31]);
        assertRejected(chain, builder.build(), "bad-witness-nonce-size");
        byte[] reserved = new byte[32];
        reserved[31] = 1;
        builder.coinbaseWitness = List.of(reserved);
        assertRejected(chain, builder.build(), "bad-witness-merkle-match");

        builder.coinbaseWitness = List.of();
        builder.commitment = false;
        assertRejected(chain, builder.build(), "unexpected-witness");
        assertThat(chain.submit(good)).isEqualTo(SubmitResult.ACCEPTED);
    }

    @Test
    void needsNoCommitmentWithoutWitness() {
        RegtestChain chain = Chains.SHA256D.builder().transactionsPerBlock(0).build();
        TestBlockBuilder builder = TestBlockBuilder.on(chain, Chains.SHA256D.pow);
        builder.commitment = false;
        builder.coinbaseWitness = List.of();
        assertThat(chain.submitBlock(builder.build().toBytes())).isEqualTo(SubmitResult.ACCEPTED);
    }

    @Test
    void lastWitnessCommitmentCounts() {
        RegtestChain chain = chain(Chains.SHA256D);
        TestBlockBuilder builder = TestBlockBuilder.on(chain, Chains.SHA256D.pow);
        builder.outputs.add(0, new TxOutput(0, WitnessCommitment.script(List.of())));
        assertThat(chain.submit(builder.build())).isEqualTo(SubmitResult.ACCEPTED);
    }

    @ParameterizedTest
    @EnumSource
    void rejectsBlockOverSizeWeightOrSigopLimit(Chains kind) {
        RegtestChain chain = chain(kind);
        TestBlockBuilder longBlock = TestBlockBuilder.on(chain, kind.pow);
        longBlock.outputs.add(new TxOutput(0, new byte[1_000_000]));
        assertRejected(chain, longBlock.build(), "bad-blk-length");

        TestBlockBuilder heavy = TestBlockBuilder.on(chain, kind.pow);
        RegtestTransaction first = heavy.transactions.get(0);
        List<TxInput> inputs = new ArrayList<>(first.inputs());
        inputs.set(0, inputs.get(0).withWitness(List.of(new byte[4_000_000])));
        heavy.transactions.set(0, new RegtestTransaction(2, inputs, first.outputs(), 0));
        assertRejected(chain, heavy.build(), "bad-blk-weight");

        TestBlockBuilder costly = TestBlockBuilder.on(chain, kind.pow);
        byte[] checks = new byte[20_001];
        Arrays.fill(checks, (byte) 0xac);
        costly.outputs.add(new TxOutput(0, checks));
        assertRejected(chain, costly.build(), "bad-blk-sigops");
    }

    @ParameterizedTest
    @EnumSource
    void rejectsBadSpends(Chains kind) {
        RegtestChain chain = chain(kind);
        TestBlockBuilder twice = TestBlockBuilder.on(chain, kind.pow);
        RegtestTransaction first = twice.transactions.get(0);
        RegtestTransaction again =
                new RegtestTransaction(2, first.inputs(), List.of(new TxOutput(1, new byte[] {0x51})), 0);
        twice.transactions.add(again);
        assertRejected(chain, twice.build(), "bad-txns-inputs-missingorspent");

        TestBlockBuilder locked = TestBlockBuilder.on(chain, kind.pow);
        locked.transactions.clear();
        RegtestTransaction witnessed = firstWithWitness(chain);
        List<TxInput> inputs = List.of(witnessed.inputs().get(0).withWitness(List.of(new byte[32], new byte[35])));
        locked.transactions.add(new RegtestTransaction(2, inputs, List.of(new TxOutput(1, new byte[] {0x51})), 0));
        assertRejected(chain, locked.build(), "block-script-verify-flag-failed (Witness program hash mismatch)");

        TestBlockBuilder early = TestBlockBuilder.on(chain, kind.pow);
        early.transactions.clear();
        OutPoint reward = new OutPoint(chain.tip().coinbase().txid(), 0);
        early.transactions.add(new RegtestTransaction(
                2, List.of(new TxInput(reward, new byte[0], -1, List.of())), List.of(new TxOutput(1, new byte[0])), 0));
        assertRejected(chain, early.build(), "bad-txns-premature-spend-of-coinbase");

        TestBlockBuilder later = TestBlockBuilder.on(chain, kind.pow);
        later.transactions.set(0, new RegtestTransaction(2, first.inputs(), first.outputs(), 1_000));
        assertRejected(chain, later.build(), "bad-txns-nonfinal");
    }

    private static RegtestTransaction firstWithWitness(RegtestChain chain) {
        return chain.template().transactions().stream()
                .map(t -> RegtestTransaction.parse(t.data()))
                .filter(t -> chain.locked(s -> s.coins().find(t.inputs().get(0).previous())) != null)
                .filter(t -> !t.inputs().get(0).witness().isEmpty())
                .findFirst()
                .orElseThrow();
    }

    @ParameterizedTest
    @EnumSource
    void rejectsTransactionsOutOfDependencyOrder(Chains kind) {
        RegtestChain chain =
                kind.builder().clock(clock).transactionsPerBlock(60).build();
        TestBlockBuilder builder = TestBlockBuilder.on(chain, kind.pow);
        java.util.Collections.reverse(builder.transactions);
        assertRejected(chain, builder.build(), "bad-txns-inputs-missingorspent");
    }

    @Test
    void rejectsTransactionFaults() {
        Chains kind = Chains.SHA256D;
        RegtestChain chain = chain(kind);
        TxInput input = new TxInput(new OutPoint(Hash256.ofDisplay("33".repeat(32)), 0), new byte[0], -1, List.of());
        TxInput none = new TxInput(OutPoint.NONE, new byte[0], -1, List.of());
        TxOutput output = new TxOutput(1, new byte[0]);
        long max = 21_000_000L * 100_000_000L;
        assertRejected(chain, blockWith(chain, List.of(input), List.of()), "bad-txns-vout-empty");
        assertRejected(
                chain,
                blockWith(chain, List.of(input), List.of(new TxOutput(-1, new byte[0]))),
                "bad-txns-vout-negative");
        assertRejected(
                chain,
                blockWith(chain, List.of(input), List.of(new TxOutput(max + 1, new byte[0]))),
                "bad-txns-vout-toolarge");
        assertRejected(
                chain,
                blockWith(chain, List.of(input), List.of(new TxOutput(max, new byte[0]), output)),
                "bad-txns-txouttotal-toolarge");
        assertRejected(chain, blockWith(chain, List.of(input, input), List.of(output)), "bad-txns-inputs-duplicate");
        assertRejected(chain, blockWith(chain, List.of(input, none), List.of(output)), "bad-txns-prevout-null");
        assertRejected(chain, blockWith(chain, List.of(input), List.of(output)), "bad-txns-inputs-missingorspent");
    }

    private static RegtestBlock blockWith(RegtestChain chain, List<TxInput> inputs, List<TxOutput> outputs) {
        TestBlockBuilder builder = TestBlockBuilder.on(chain, Chains.SHA256D.pow);
        builder.transactions.add(new RegtestTransaction(2, inputs, outputs, 0));
        return builder.build();
    }

    @Test
    void rejectsChildrenOfInvalidBlock() {
        Chains kind = Chains.SHA256D;
        RegtestChain chain = chain(kind);
        RegtestBlock invalidated = chain.invalidateTip();
        assertThat(chain.height()).isEqualTo(11);
        TestBlockBuilder child = TestBlockBuilder.on(chain, kind.pow);
        child.previous = invalidated.hash();
        child.time += 1;
        assertRejected(chain, child.build(), "bad-prevblk");
        assertRejected(chain, invalidated, "duplicate-invalid");
    }
}
