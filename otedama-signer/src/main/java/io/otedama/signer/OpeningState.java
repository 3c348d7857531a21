package io.otedama.signer;

import static io.otedama.operation.Operation.SIGNER_INIT;

import com.fasterxml.jackson.databind.JsonNode;
import io.otedama.chain.Address;
import io.otedama.chain.Network;
import io.otedama.error.PoolException;
import io.otedama.node.rpc.RpcException;
import io.otedama.signer.policy.Event;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/** Reads from the wallet what a new signer starts with. */
final class OpeningState {
    private OpeningState() {}

    static Event.Created read(WalletDaemon daemon, SignerConfig config) {
        Network network = config.network();
        requireUsable(daemon, config);
        String tip = daemon.tip();
        String finalBlock = WalletHistory.after(tip, daemon, config).finalBlock();
        List<String> known = new ArrayList<>();
        WalletHistory recent = WalletHistory.after(finalBlock, daemon, config);
        for (WalletHistory.Transaction transaction : recent.transactions()) {
            if (transaction.confirmations() > 0) {
                known.add(transaction.txid());
            } else if ((transaction.isSend() || transaction.amount() > config.dailyLimit())
                    && daemon.callUnless(RpcException.NOT_FOUND, "getmempoolentry", transaction.txid())
                            .isPresent()) {
                throw new PoolException("the wallet's transaction " + transaction.txid()
                        + " is unconfirmed, so the opening balance is not known. Run " + SIGNER_INIT.command()
                        + " when it has confirmed");
            }
        }
        List<DecodedSend> sends = recent.transactions().stream()
                .filter(WalletHistory.Transaction::isSend)
                .map(send -> DecodedSend.read(send.txid(), daemon))
                .toList();
        UnlistedSends.after(daemon.height(finalBlock), recent, sends, daemon).forEach(send -> known.add(send.txid()));
        long balance = daemon.balance();
        if (!daemon.tip().equals(tip)) {
            throw new PoolException(
                    "a block arrived while the wallet was read. Run " + SIGNER_INIT.command() + " again");
        }
        Object[] type = network.rules().segwit() ? new Object[] {"bech32"} : new Object[0]; // never an MWEB address
        Address change = Address.parse(daemon.call("getrawchangeaddress", type).asText(), network);
        return new Event.Created(
                UUID.randomUUID().toString(), network.name(), change.toString(), balance, finalBlock, known);
    }

    private static void requireUsable(WalletDaemon daemon, SignerConfig config) {
        Network network = config.network();
        if (!daemon.call("getblockhash", 0).asText().equals(network.genesis().toString())) {
            throw new PoolException("the wallet is not on " + network.name() + ". Correct the setting wallet");
        }
        JsonNode chain = daemon.call("getblockchaininfo");
        JsonNode wallet = daemon.callUnlocked("getwalletinfo"); // also tests the passphrase
        // Old rewards that the wallet found later could be divided, although they were paid out long ago.
        if ((chain.path("initialblockdownload").asBoolean() && !network.isRegtest())
                || chain.path("headers").asInt() > chain.path("blocks").asInt()
                || wallet.path("scanning").isObject()) {
            throw new PoolException("the wallet is still syncing or rescanning. Run " + SIGNER_INIT.command()
                    + " when it has finished");
        }
        for (Address address : config.income()) {
            if (!daemon.owns(address.toString())) {
                throw new PoolException(
                        "the income address " + address + " does not belong to the wallet. Use one from getnewaddress");
            }
        }
        if (wallet.has("unlocked_until") && config.passphrase() == null) {
            throw new PoolException("the wallet is encrypted. Set walletPassphrase in the signer's settings");
        }
        if (!wallet.path("private_keys_enabled").asBoolean(true)) {
            throw new PoolException("the wallet has no private keys, so it cannot sign. Correct the setting wallet");
        }
    }
}
