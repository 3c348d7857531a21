package io.otedama.chain;

import java.util.List;
import java.util.Objects;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/**
 * What else is different from chain to chain. {@link Chains} says how an operator writes it.
 *
 * @param ticker of the coin, for people
 * @param algorithms every proof of work that the pool can mine the chain with, the usual one first; where there are several, the node is
 *     told which one work is wanted for
 * @param templateRules what a node is told that we understand; without {@code segwit} no block has a witness
 * @param cashaddrPrefix of addresses in that form; empty: there are none
 * @param coinbaseMaturity confirmations after which a coinbase may be spent
 * @param blockSeconds usual time between two blocks
 * @param firstSubsidy what the first blocks create, base units; 0: the chain has no rule that is known here
 * @param versionMask bits of the header's version that miners may change at most
 * @param chainId by which merged mining knows the chain
 * @param landmark a block that no other chain with the same block 0 has, null: none is needed
 * @param id tells the chain apart in journals and between pools, null: block 0 does
 * @param templateOutputs fields of a template with a script that the coinbase must repeat, in an output without value
 * @param forbiddenParentBits of the version: a header that has one of them proves no work for this chain in merged mining
 * @param oldestDaemon that follows all rules of the chain, null: none is known to be too old
 * @param retargetBlocks only blocks of a height that is a multiple of it have another difficulty or other rules than the one before; 0: any
 *     block may
 * @param demands what templates ask of a coinbase besides
 * @param decimals of the amounts that daemons write
 * @param blockNames the algorithm whose hash of a header is the name of its block
 * @param extraHalving height from which the subsidy is half of what its rule gives; 0: there is none
 * @param needs what else is known of its daemons
 * @param fees what payments cost there
 */
public record ChainRules(
        String ticker,
        List<String> algorithms,
        List<String> templateRules,
        String cashaddrPrefix,
        int coinbaseMaturity,
        int blockSeconds,
        long firstSubsidy,
        int versionMask,
        OptionalInt chainId,
        @Nullable Landmark landmark,
        @Nullable Hash256 id,
        List<String> templateOutputs,
        int forbiddenParentBits,
        @Nullable DaemonVersion oldestDaemon,
        int retargetBlocks,
        CoinbaseDemands demands,
        int decimals,
        String blockNames,
        int extraHalving,
        DaemonNeeds needs,
        Fees fees) {
    /** Of nearly all chains, whatever their proof of work is. */
    static final String USUAL_NAMES = "sha256d";

    /** Of Bitcoin's amounts, and of nearly all others. */
    static final int USUAL_DECIMALS = 8;

    /** A block of the best chain. */
    public record Landmark(int height, Hash256 hash) {
        public Landmark {
            Objects.requireNonNull(hash, "hash");
        }
    }

    /**
     * Defaults for payments, base units.
     *
     * @param maxFee what one transaction may cost
     * @param dust nodes pass on no smaller output for the usual fee
     */
    public record Fees(long maxFee, long dust) {
        /** A tenth of a coin, and Litecoin's limit for a pay-to-public-key-hash output, which is above Bitcoin's. */
        public static final Fees USUAL = new Fees(10_000_000, 5_460);
    }

    public ChainRules {
        algorithms = List.copyOf(algorithms);
        templateRules = List.copyOf(templateRules);
        templateOutputs = List.copyOf(templateOutputs);
    }

    /** Of a chain whose subsidy follows its rule. */
    public ChainRules(
            String ticker,
            List<String> algorithms,
            List<String> templateRules,
            String cashaddrPrefix,
            int coinbaseMaturity,
            int blockSeconds,
            long firstSubsidy,
            int versionMask,
            OptionalInt chainId,
            @Nullable Landmark landmark,
            @Nullable Hash256 id,
            List<String> templateOutputs,
            int forbiddenParentBits,
            @Nullable DaemonVersion oldestDaemon,
            int retargetBlocks,
            CoinbaseDemands demands,
            int decimals,
            String blockNames) {
        this(
                ticker,
                algorithms,
                templateRules,
                cashaddrPrefix,
                coinbaseMaturity,
                blockSeconds,
                firstSubsidy,
                versionMask,
                chainId,
                landmark,
                id,
                templateOutputs,
                forbiddenParentBits,
                oldestDaemon,
                retargetBlocks,
                demands,
                decimals,
                blockNames,
                0,
                DaemonNeeds.NONE,
                Fees.USUAL);
    }

    /** Of a chain that asks for nothing more. */
    public ChainRules(
            String ticker,
            List<String> algorithms,
            List<String> templateRules,
            String cashaddrPrefix,
            int coinbaseMaturity,
            int blockSeconds,
            long firstSubsidy,
            int versionMask,
            OptionalInt chainId,
            @Nullable Landmark landmark,
            @Nullable Hash256 id) {
        this(
                ticker,
                algorithms,
                templateRules,
                cashaddrPrefix,
                coinbaseMaturity,
                blockSeconds,
                firstSubsidy,
                versionMask,
                chainId,
                landmark,
                id,
                List.of(),
                0,
                null,
                0,
                CoinbaseDemands.NONE,
                USUAL_DECIMALS,
                USUAL_NAMES);
    }

    /** Whether blocks can have witnesses, and then commit to them. */
    public boolean segwit() {
        return templateRules.contains("segwit");
    }

    /** Whether a block of this height is sure to have the difficulty and the rules of the one before it. */
    public boolean isLikeTheLast(int height) {
        return retargetBlocks > 0 && height % retargetBlocks != 0;
    }

    /** Those of another chain that keeps them, but for its algorithm; of the same one in other words when block 0 is the same. */
    ChainRules ofAnotherChain(String algorithm, boolean sameBlock0) {
        return new ChainRules(
                ticker,
                List.of(algorithm),
                templateRules,
                cashaddrPrefix,
                coinbaseMaturity,
                blockSeconds,
                firstSubsidy,
                versionMask,
                chainId,
                null,
                null,
                templateOutputs,
                forbiddenParentBits,
                sameBlock0 ? oldestDaemon : null,
                sameBlock0 ? retargetBlocks : 0,
                demands,
                decimals,
                blockNames,
                extraHalving,
                sameBlock0 ? needs : DaemonNeeds.NONE,
                fees);
    }

    /** The same, with another number of confirmations after which a coinbase may be spent. */
    public ChainRules withMaturity(int confirmations) {
        return with(confirmations, needs, fees);
    }

    ChainRules with(int maturity, DaemonNeeds itsNeeds, Fees itsFees) {
        return new ChainRules(
                ticker,
                algorithms,
                templateRules,
                cashaddrPrefix,
                maturity,
                blockSeconds,
                firstSubsidy,
                versionMask,
                chainId,
                landmark,
                id,
                templateOutputs,
                forbiddenParentBits,
                oldestDaemon,
                retargetBlocks,
                demands,
                decimals,
                blockNames,
                extraHalving,
                itsNeeds,
                itsFees);
    }
}
