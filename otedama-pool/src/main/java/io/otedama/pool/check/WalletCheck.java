package io.otedama.pool.check;

import com.fasterxml.jackson.databind.JsonNode;
import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.error.NodeException;
import io.otedama.error.WalletException;
import io.otedama.error.WalletException.Reason;
import io.otedama.node.DaemonAge;
import io.otedama.node.rpc.CoinRpc;
import io.otedama.node.rpc.ForbiddenException;
import io.otedama.node.rpc.JsonRpcClient;
import io.otedama.node.rpc.RpcException;
import io.otedama.node.rpc.RpcLimits;
import io.otedama.node.wallet.CoreWallet;
import io.otedama.operation.Operation;
import io.otedama.pool.input.Problems;
import io.otedama.pool.settings.PayingWallet;
import io.otedama.pool.settings.UpstreamSettings;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/**
 * Checks that the payout wallet could pay miners. Otherwise a mistake would only show when the first block matures,
 * about a day later. Blocks up to the RPC timeouts.
 */
final class WalletCheck {
    private static final String WALLET = "wallet";
    private static final String PASSPHRASE = "walletPassphrase";

    /** {@code RPC_WALLET_NOT_FOUND}, {@code RPC_WALLET_NOT_SPECIFIED}, {@code RPC_WALLET_PASSPHRASE_INCORRECT}. */
    private static final int NOT_FOUND = -18;

    private static final int NOT_SPECIFIED = -19;
    private static final int WRONG_PASSPHRASE = -14;

    private final PayingWallet wallet;
    private final Problems problems;
    private final Problems hints;

    /**
     * @param problems receives what would prevent payments
     * @param hints receives what may be intended
     */
    WalletCheck(PayingWallet wallet, Problems problems, Problems hints) {
        this.wallet = wallet;
        this.problems = problems;
        this.hints = hints;
    }

    /**
     * Checks the wallet and its node.
     *
     * @param network the pool's chain; null if no node has reported it
     * @param address the address that block rewards go to; null if the pool mines only at upstream pools
     * @param reportedWarnings the version warnings already reported for the pool's nodes; the wallet is usually on one of them, so
     *     these are not repeated
     */
    void check(@Nullable Network network, @Nullable String address, List<DaemonAge.Doubt> reportedWarnings) {
        try (JsonRpcClient client = new JsonRpcClient(wallet.endpoint(), RpcLimits.DEFAULT)) {
            String name = client.daemonName();
            Hash256 genesis = new CoinRpc(client).genesis();
            if (network != null && !genesis.equals(network.genesis())) {
                String found = Network.ofGenesis(genesis).map(Network::name).orElse("an unknown chain");
                problems.add(
                        WALLET,
                        "its node " + name + " is on " + found + ", the pool mines " + network.name(),
                        "Use the wallet of a node on " + network.name());
                return;
            }
            DaemonAge.Doubt versionWarning = network == null
                    ? null
                    : askForHint("its node's version", () -> DaemonAge.doubt(new CoinRpc(client), network))
                            .orElse(null);
            if (versionWarning != null && !reportedWarnings.contains(versionWarning)) {
                NodeReport.addVersionWarning(versionWarning, WALLET, "its node " + name, hints, hints);
            }
            checkWalletInfo(client, network, address);
        } catch (NodeException e) {
            problems.add(WALLET, e.problem(), e.remedy());
        }
    }

    private void checkWalletInfo(JsonRpcClient client, @Nullable Network network, @Nullable String address) {
        JsonNode walletInfo;
        try {
            walletInfo = client.ask("getwalletinfo");
        } catch (RpcException e) {
            reportWalletError(client, e);
            return;
        }
        if (!walletInfo.path("private_keys_enabled").asBoolean(true)) {
            problems.add(WALLET, "is watch-only and cannot sign payments", "Name a wallet that has private keys");
        }
        if (walletInfo.has("unlocked_until")) {
            checkPassphrase(client, walletInfo.path("unlocked_until").asLong() == 0);
        }
        if (network != null) {
            checkCanPay(network);
        }
        if (address == null) {
            return;
        }
        if (network != null
                && ReplacementCheck.appliesTo(network)
                && askForHint(
                                "whether its node allows fee bumps",
                                () -> new ReplacementCheck(client).rejectsReplacements(address))
                        .orElse(false)) {
            hints.add(
                    WALLET,
                    "its node does not accept replace-by-fee, so the fee of a stuck payment cannot be bumped",
                    "Start it with mempoolreplacement=1 (litecoin.conf)");
        }
        if (!wallet.policy().externalAddress()
                && !askForHint("whether it owns the pool's address", () -> ownsAddress(client, address))
                        .orElse(true)) {
            hints.add(
                    "address",
                    "does not belong to the payout wallet, so block rewards do not fund payments, and health will be degraded",
                    "Use an address of that wallet (getnewaddress), or set payments.externalAddress to true and fund the wallet yourself");
        }
    }

    /** Asks a question whose worst answer is a hint, so that the lack of an answer is only a hint too. */
    private <T> Optional<T> askForHint(String subject, Supplier<@Nullable T> question) {
        try {
            return Optional.ofNullable(question.get());
        } catch (NodeException | WalletException e) {
            hints.add(
                    WALLET,
                    "could not check " + subject + ": " + e.getMessage(),
                    "Run " + Operation.CHECK.command() + " again later");
            return Optional.empty();
        }
    }

    /**
     * Reports each {@code paysTo} address that does not belong to the wallet, since the pool would never see a payment
     * to it.
     */
    void checkEarningsAccounts(List<UpstreamSettings.Entry> upstreams) {
        try (JsonRpcClient client = new JsonRpcClient(wallet.endpoint(), RpcLimits.DEFAULT)) {
            for (int i = 0; i < upstreams.size(); i++) {
                String paysTo = upstreams.get(i).paysTo();
                if (!paysTo.isEmpty() && !ownsAddress(client, paysTo)) {
                    problems.add(
                            "upstreams[" + i + "].paysTo",
                            "does not belong to the payout wallet, so payments to it would never be shared",
                            "Use a new address of that wallet (getnewaddress)");
                } else if (!paysTo.isEmpty() && wallet.endpoint().isSigner() && !isSignerIncome(client, paysTo)) {
                    problems.add(
                            "upstreams[" + i + "].paysTo",
                            "is not an income address of the signer, which would refuse to pay out what arrives there",
                            "Add it to income in signer.yaml, and restart the signer");
                }
            }
        } catch (NodeException e) {
            problems.add(WALLET, e.problem(), e.remedy());
        }
    }

    /** Compares without case, and without the prefix that a CashAddr may have. */
    private static boolean isSignerIncome(JsonRpcClient client, String address) {
        UnaryOperator<String> bare = text -> text.substring(text.indexOf(':') + 1);
        JsonNode info = client.ask("getwalletinfo");
        if (!info.has("income")) { // Only for an older signer, because this call reports that the pool is running.
            info = client.ask("getsignerinfo");
        }
        return StreamSupport.stream(info.path("income").spliterator(), false)
                .anyMatch(listed -> bare.apply(listed.asText()).equalsIgnoreCase(bare.apply(address)));
    }

    private void checkPassphrase(JsonRpcClient client, boolean locked) {
        Supplier<char[]> source = wallet.passphrase();
        if (source == null) {
            problems.add(PASSPHRASE, "is missing, and the wallet is encrypted", "Set it, preferably as ${NAME}");
            return;
        }
        if (!locked) {
            return; // The wallet is unlocked, so someone is using it.
        }
        char[] secret = source.get();
        try {
            client.ask("walletpassphrase", new String(secret), 1); // The wallet locks itself again after one second.
        } catch (RpcException e) {
            if (e.code() != WRONG_PASSPHRASE) {
                throw e;
            }
            problems.add(PASSPHRASE, "does not unlock the wallet", "Correct it");
        } finally {
            Arrays.fill(secret, '\0');
        }
    }

    /** Queries the wallet as a payout run would, because an old node may lack what a payment needs. */
    private void checkCanPay(Network network) {
        try (CoreWallet coreWallet = wallet.open(null, network)) {
            var unused = coreWallet.spendable();
            askForHint(
                            "whether it is synchronised",
                            () -> coreWallet.lag(null, 0).orElse(null))
                    .ifPresent(reason ->
                            hints.add(WALLET, reason, "Payments start automatically once the wallet is ready"));
        } catch (WalletException e) {
            if (e.reason() == Reason.NOT_ASKED) {
                hints.add(
                        WALLET,
                        String.valueOf(e.getMessage()),
                        "Payments start automatically once the wallet is ready");
                return;
            }
            problems.add(
                    WALLET,
                    String.valueOf(e.getMessage()),
                    "Until this is fixed, remove wallet: the pool then records balances and you pay them "
                            + "manually");
        }
    }

    private static boolean ownsAddress(JsonRpcClient client, String address) {
        for (String method : List.of("getaddressinfo", "validateaddress")) { // Older nodes have only the second method.
            try {
                return client.ask(method, address).path("ismine").asBoolean(true);
            } catch (RpcException | ForbiddenException e) {
                // This method is unavailable, so try the next one.
            }
        }
        return true;
    }

    /** Reports why {@code getwalletinfo} failed, usually because the node does not know the wallet. */
    private void reportWalletError(JsonRpcClient client, RpcException error) {
        if (error.isTransient()) {
            hints.add(
                    WALLET,
                    String.valueOf(error.getMessage()),
                    "Run " + Operation.CHECK.command() + " again when the node is ready");
            return;
        }
        if (wallet.endpoint().isSigner()) { // It does not list its node's wallets.
            problems.add(
                    WALLET,
                    String.valueOf(error.getMessage()),
                    "On the signer's host, load the wallet that signer.yaml names");
            return;
        }
        List<String> loaded = walletNames(client, "listwallets", "");
        List<String> available = walletNames(client, "listwalletdir", "wallets");
        String walletName = wallet.endpoint().walletName();
        if (error.code() == NOT_SPECIFIED) {
            problems.add(
                    WALLET,
                    "does not name a wallet, and the node has several loaded",
                    "Add /wallet/NAME to the URL. Loaded wallets: " + quoteNames(loaded));
        } else if (error.code() == RpcException.UNKNOWN_METHOD && loaded.isEmpty() && available.isEmpty()) {
            problems.add(WALLET, "the node has no wallet", "Start it without disablewallet=1, then: createwallet NAME");
        } else if (error.code() != NOT_FOUND && error.code() != RpcException.UNKNOWN_METHOD) {
            problems.add(WALLET, String.valueOf(error.getMessage()), error.remedy());
        } else if (available.contains(walletName)) {
            problems.add(
                    WALLET,
                    "'" + walletName + "' is not loaded",
                    "Load it, also at every node start, with the RPC call: loadwallet \"" + walletName + "\" true");
        } else {
            problems.add(
                    WALLET,
                    "there is no wallet '" + walletName + "'",
                    "Name one that exists: " + quoteNames(available)
                            + ". If the pool has run before, load a copy of its wallet. For a new pool, use the RPC call: createwallet \""
                            + walletName + "\"");
        }
    }

    private static List<String> walletNames(JsonRpcClient client, String method, String field) {
        try {
            JsonNode response = client.ask(method);
            return StreamSupport.stream((field.isEmpty() ? response : response.path(field)).spliterator(), false)
                    .map(entry -> entry.isTextual()
                            ? entry.asText()
                            : entry.path("name").asText())
                    .toList();
        } catch (RpcException | ForbiddenException e) {
            return List.of();
        }
    }

    private static String quoteNames(List<String> names) {
        return names.isEmpty() ? "none" : "'" + String.join("', '", names) + "'";
    }
}
