package io.otedama.pool.check;

import io.otedama.block.BlockProposal.Coinbase;
import io.otedama.chain.Address;
import io.otedama.chain.BlockTemplate;
import io.otedama.chain.Network;
import io.otedama.merged.MergedMining;
import io.otedama.node.BlockTrial;
import io.otedama.pool.settings.PoolSettings;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The settings that go into the coinbase of the block that {@code check} proposes to each node.
 *
 * @param address null if every coinbase pays its miner
 */
record ProposedCoinbase(@Nullable String address, String tag, boolean isMergeMined) {

    /** For settings that could not be read. */
    static final ProposedCoinbase PLAIN = new ProposedCoinbase(null, "", false);

    static ProposedCoinbase of(PoolSettings settings) {
        return new ProposedCoinbase(
                settings.address(),
                settings.engine().coinbaseTag(),
                !settings.merged().isEmpty());
    }

    /** An address of another chain is reported with the settings, so a placeholder takes its place. */
    Coinbase on(Network chain, BlockTemplate template) {
        byte[] script = Optional.ofNullable(address)
                .flatMap(text -> Address.tryParse(text, chain))
                .map(Address::script)
                .orElse(BlockTrial.PLAIN_COINBASE.poolScript());
        return new Coinbase(script, tag, isMergeMined ? MergedMining.placeholderCommitment(template.bits()) : null);
    }
}
