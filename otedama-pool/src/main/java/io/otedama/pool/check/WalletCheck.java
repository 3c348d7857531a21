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
import io.otedama.pool.input.Problems;
import io.otedama.pool.settings.PayingWallet;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/**
 * Asks the wallet that shall pay miners whether it could: otherwise that comes out when the first block is mature, a day later.
 * For one thread; blocks up to the time-outs of the daemon.
 *
 * @param problems that keep it from paying
 * @param hints at what may be meant
 */
@SuppressWarnings("removal")
record WalletCheck(PayingWallet wallet, Problems problems, Problems hints) {
    private static final String WALLET = "wallet";
    private static final String PASSPHRASE = "walletPassphrase";

    /** {@code RPC_WALLET_NOT_FOUND}, {@code RPC_WALLET_NOT_SPECIFIED}, {@code RPC_WALLET_PASSPHRASE_INCORRECT}. */
    private static final int NOT_FOUND = -18;

    private static final int NOT_SPECIFIED = -19;
    private static final int WRONG_PASSPHRASE = -14;

    /**
     * @param mined the pool's chain, null when no node has told
     * @param address that rewards go to
     * @param told of the pool's daemons, one of which mostly has the wallet: that is not said again
     */
    void check(@Nullable Network mined, String address, List<DaemonAge.Doubt> told) {
        String name = wallet.endpoint().name();
        try (JsonRpcClient client = new JsonRpcClient(wallet.endpoint(), RpcLimits.DEFAULT)) {
            Hash256 genesis = new CoinRpc(client).genesis();
            if (mined != null && !genesis.equals(mined.genesis())) {
                String found = Network.ofGenesis(genesis).map(Network::name).orElse("a chain unknown here");
                problems.add(
                        WALLET,
                        "its daemon " + name + " is on " + found + ", the pool mines " + mined.name(),
                        "Name a wallet of a daemon on " + mined.name());
                return;
            }
            DaemonAge.Doubt age = mined == null ? null : DaemonAge.doubt(new CoinRpc(client), mined);
            if (age != null && !told.contains(age)) {
                NodeReport.addAge(age, WALLET, "its daemon " + name, hints, hints);
            }
            ask(client, mined, address);
        } catch (NodeException e) {
            problems.add(WALLET, e.problem(), e.remedy());
        }
    }

    private void ask(JsonRpcClient client, @Nullable Network mined, String address) {
        JsonNode about;
        try {
            about = client.ask("getwalletinfo");
        } catch (RpcException e) {
            explain(client, e);
            return;
        }
        if (!about.path("private_keys_enabled").asBoolean(true)) {
            problems.add(WALLET, "only watches: it has no keys to sign with", "Name a wallet that has private keys");
        }
        if (about.has("unlocked_until")) {
            checkPassphrase(client, about.path("unlocked_until").asLong() == 0);
        }
        if (mined != null) {
            tryToPay(mined);
        }
        if (new ReplacementCheck(client).isRefused(address)) {
            hints.add(
                    WALLET,
                    "its daemon replaces no transaction that waits, so the fee of a payment cannot be raised",
                    "Start it with mempoolreplacement=1 (litecoin.conf)");
        }
        if (!isOwn(client, address)) {
            hints.add(
                    "address",
                    "is not of the wallet that pays miners, so rewards do not fill it",
                    "Take an address of that wallet (getnewaddress), or see to it that it has enough");
        }
    }

    private void checkPassphrase(JsonRpcClient client, boolean locked) {
        Supplier<char[]> source = wallet.passphrase();
        if (source == null) {
            problems.add(PASSPHRASE, "is missing, and the wallet is encrypted", "Write it, best as ${NAME}");
            return;
        }
        if (!locked) {
            return; // somebody works with it
        }
        char[] secret = source.get();
        try {
            client.ask("walletpassphrase", new String(secret), 1); // locks itself again after that second
        } catch (RpcException e) {
            if (e.code() != WRONG_PASSPHRASE) {
                throw e;
            }
            problems.add(PASSPHRASE, "does not open the wallet", "Correct it");
        } finally {
            Arrays.fill(secret, '\0');
        }
    }

    /** An old daemon may lack what a payment needs. */
    private void tryToPay(Network mined) {
        try (CoreWallet payer = wallet.open(null, mined)) {
            var unused = payer.spendable();
            payer.lag(null, 0).ifPresent(why -> hints.add(WALLET, why, "It pays as soon as it can"));
        } catch (WalletException e) {
            if (e.reason() == Reason.NOT_ASKED) {
                hints.add(WALLET, String.valueOf(e.getMessage()), "It pays as soon as it can");
                return;
            }
            problems.add(
                    WALLET,
                    String.valueOf(e.getMessage()),
                    "Until it can, leave the wallet out: the pool keeps the books, and you pay");
        }
    }

    private static boolean isOwn(JsonRpcClient client, String address) {
        for (String method : List.of("getaddressinfo", "validateaddress")) { // older daemons have the second only
            try {
                return client.ask(method, address).path("ismine").asBoolean(true);
            } catch (RpcException | ForbiddenException e) {
                // it cannot tell
            }
        }
        return true;
    }

    /** The daemon does not know the wallet. */
    private void explain(JsonRpcClient client, RpcException refusal) {
        if (refusal.isTransient()) {
            hints.add(WALLET, String.valueOf(refusal.getMessage()), "Ask again when it is ready");
            return;
        }
        List<String> loaded = names(client, "listwallets", "");
        List<String> there = names(client, "listwalletdir", "wallets");
        String wanted = wallet.endpoint().walletName();
        if (refusal.code() == NOT_SPECIFIED) {
            problems.add(WALLET, "does not say which one", "Add /wallet/NAME to the URL; loaded are " + list(loaded));
        } else if (refusal.code() == RpcException.UNKNOWN_METHOD && loaded.isEmpty() && there.isEmpty()) {
            problems.add(WALLET, "the daemon has none", "Start it without disablewallet=1, then: createwallet NAME");
        } else if (refusal.code() != NOT_FOUND && refusal.code() != RpcException.UNKNOWN_METHOD) {
            problems.add(WALLET, String.valueOf(refusal.getMessage()), refusal.remedy());
        } else if (there.contains(wanted)) {
            problems.add(
                    WALLET,
                    "'" + wanted + "' is not loaded",
                    "Tell the daemon: loadwallet \"" + wanted + "\" true, which loads it at each start too");
        } else {
            problems.add(
                    WALLET,
                    "there is no wallet '" + wanted + "'",
                    "Name one that exists: " + list(there) + ". Or tell the daemon: createwallet \"" + wanted + "\"");
        }
    }

    private static List<String> names(JsonRpcClient client, String method, String field) {
        try {
            JsonNode answer = client.ask(method);
            return StreamSupport.stream((field.isEmpty() ? answer : answer.path(field)).spliterator(), false)
                    .map(one ->
                            one.isTextual() ? one.asText() : one.path("name").asText())
                    .toList();
        } catch (RpcException | ForbiddenException e) {
            return List.of();
        }
    }

    private static String list(List<String> names) {
        return names.isEmpty() ? "none" : "'" + String.join("', '", names) + "'";
    }

    /**
     * Finds out whether a daemon lets a dearer transaction take the place of one that waits, as a payment needs whose fee is raised. Litecoin
     * Core does so only with an option that no call shows. So it is asked about a transaction, never signed or sent, that spends what a
     * waiting one spends.
     */
    record ReplacementCheck(JsonRpcClient client) {
        /** Waiting transactions that are looked at: most chains have a replaceable one among them. */
        private static final int MOST_LOOKED_AT = 100;

        /** {@code MAX_BIP125_RBF_SEQUENCE}. */
        private static final long REPLACEABLE = 0xffff_fffdL;

        /**
         * True when it refuses every replacement; false when it does not, or cannot tell at the moment.
         *
         * @param address that the transaction pays
         */
        boolean isRefused(String address) {
            try {
                JsonNode spent = replaceableInput();
                return spent != null && isConflict(spent, address);
            } catch (RpcException | ForbiddenException e) {
                return false; // a call is missing, or the transaction has gone
            }
        }

        private @Nullable JsonNode replaceableInput() {
            return StreamSupport.stream(client.ask("getrawmempool").spliterator(), false)
                    .limit(MOST_LOOKED_AT)
                    .map(JsonNode::asText)
                    .filter(txid -> client.ask("getmempoolentry", txid)
                            .path("bip125-replaceable")
                            .asBoolean(false))
                    .map(txid -> client.ask("getrawtransaction", txid, true).path("vin"))
                    .flatMap(inputs -> StreamSupport.stream(inputs.spliterator(), false))
                    .filter(input -> input.path("sequence").asLong(Long.MAX_VALUE) <= REPLACEABLE)
                    .findFirst()
                    .orElse(null);
        }

        private boolean isConflict(JsonNode spent, String address) {
            Map<String, Object> input = Map.of(
                    "txid",
                    spent.path("txid").asText(),
                    "vout",
                    spent.path("vout").asInt(),
                    "sequence",
                    REPLACEABLE);
            String raw = client.ask("createrawtransaction", List.of(input), Map.of(address, 1))
                    .asText();
            JsonNode verdict = client.ask("testmempoolaccept", List.of(raw)).path(0);
            return verdict.path("reject-reason").asText().equals("txn-mempool-conflict");
        }
    }
}
