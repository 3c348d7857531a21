package io.otedama.region;

import io.otedama.PoolConfig;
import io.otedama.account.Logins;
import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.error.ConfigProblem;
import io.otedama.internal.ConfigChecks;
import io.otedama.ledger.StateReader;
import io.otedama.ledger.StateWriter;
import io.otedama.payout.PayoutTerms;
import io.otedama.pow.ProofOfWorks;
import io.otedama.security.MinerPassword;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The settings that a regional server takes from its main pool.
 *
 * @param ledger the {@linkplain io.otedama.accounting.RegionBook#identity identity} of the main pool's ledger
 * @param chain the name of the primary chain
 * @param address the pool's address; empty if every coinbase pays its finder in full
 * @param mergedAddresses the pool's address on each merge-mined chain, by chain name
 */
public record SharedSettings(
        long ledger,
        String chain,
        Hash256 chainId,
        String algorithm,
        String address,
        Map<String, String> mergedAddresses,
        LoginRules login,
        PayoutRules payout) {
    /** @param isCustom whether a login plug-in decides, which each server must then run itself */
    public record LoginRules(Logins logins, @Nullable MinerPassword password, boolean isCustom) {}

    /**
     * What the payout scheme means for mining.
     *
     * @param hasScheme false if the pool keeps all rewards, and so needs no address from its miners
     * @param paysFees whether shares are paid for transaction fees, so that miners may not choose transactions
     * @param finderSplit null unless each coinbase pays its finder
     */
    public record PayoutRules(
            boolean hasScheme,
            boolean usesReserve,
            boolean paysFees,
            @Nullable FinderSplit finderSplit) {
        public static PayoutRules of(@Nullable PayoutTerms terms, boolean paysFinder) {
            return terms == null
                    ? new PayoutRules(false, false, false, null)
                    : new PayoutRules(
                            true,
                            terms.bearsRisk(),
                            terms.paysFees(),
                            paysFinder ? new FinderSplit(terms.feeBasisPoints(), terms.donationBasisPoints()) : null);
        }
    }

    public SharedSettings {
        mergedAddresses = Map.copyOf(mergedAddresses);
    }

    /** Returns a regional server's engine settings with the main pool's values. */
    public PoolConfig applyTo(PoolConfig own) {
        boolean isUsualAlgorithm =
                Network.named(chain).map(Network::algorithm).orElse(algorithm).equals(algorithm);
        return own.withNoPayout()
                .withPayoutAddress(address.isEmpty() ? null : address)
                .withAlgorithm(
                        own.algorithm() != null || isUsualAlgorithm ? own.algorithm() : ProofOfWorks.byName(algorithm))
                .withAccounts(own.accounts().withLogins(login.logins));
    }

    /** Returns the merge-mined chains that this process has a definition for. */
    public List<Network> mergedChains() {
        return mergedAddresses.keySet().stream()
                .sorted()
                .flatMap(name -> Network.named(name).stream())
                .toList();
    }

    /** Returns how a regional server's nodes and login differ from the main pool's. */
    public List<ConfigProblem> problemsOf(Network ownChain, String ownAlgorithm, boolean hasCustomLogin) {
        ConfigChecks checks = new ConfigChecks("");
        checks.require(
                ownChain.id().equals(chainId),
                "nodes",
                "are on " + ownChain.name() + ", but the main pool mines " + chain,
                "Use nodes of that chain");
        checks.require(
                !ownChain.id().equals(chainId) || ownAlgorithm.equals(algorithm),
                "algorithm",
                "is " + ownAlgorithm + ", but the main pool uses " + algorithm,
                "Remove the setting");
        checks.require(
                hasCustomLogin == login.isCustom,
                "login",
                hasCustomLogin
                        ? "is set, but the main pool has no login plug-in"
                        : "is missing, but the main pool has a login plug-in",
                "Use the same login on the main pool and on every regional server");
        return checks.problems();
    }

    void write(StateWriter out) {
        out.putLong(ledger).putText(chain).putHash(chainId).putText(algorithm).putText(address);
        out.putAll(mergedAddresses, (name, mergedAddress) -> out.putText(name).putText(mergedAddress));
        out.putText(login.password == null ? "" : login.password.reveal());
        out.putText(login.logins.name()).putBoolean(login.isCustom);
        out.putBoolean(payout.hasScheme).putBoolean(payout.usesReserve).putBoolean(payout.paysFees);
        out.putBoolean(payout.finderSplit != null);
        if (payout.finderSplit != null) {
            out.putInt(payout.finderSplit.feeBasisPoints()).putInt(payout.finderSplit.donationBasisPoints());
        }
    }

    static SharedSettings read(StateReader in) {
        return new SharedSettings(
                in.getLong(),
                in.getText(),
                in.getHash(),
                in.getText(),
                in.getText(),
                in.getMap(in::getText, in::getText),
                readLogin(in),
                new PayoutRules(
                        in.getBoolean(),
                        in.getBoolean(),
                        in.getBoolean(),
                        in.getBoolean() ? new FinderSplit(in.getInt(), in.getInt()) : null));
    }

    private static LoginRules readLogin(StateReader in) {
        String password = in.getText();
        return new LoginRules(
                Logins.valueOf(in.getText()), password.isEmpty() ? null : MinerPassword.of(password), in.getBoolean());
    }
}
