package io.otedama.payment.repair;

import io.otedama.accounting.MinerScripts;
import io.otedama.chain.Hash256;
import io.otedama.payment.context.PaymentContext;
import io.otedama.payment.context.PaymentLedger;
import io.otedama.spi.Wallet;
import io.otedama.spi.WalletSend;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Removes the outputs that stay in the wallet, which wallets list like any other, or that go to the pool's next wallet. Confined to the payment thread. */
final class OwnOutputs {
    private final PaymentContext context;
    private final Wallet wallet;
    private final PaymentLedger ledger;

    /** By transaction. Each output takes a wallet call. */
    private final Map<Hash256, Set<ByteBuffer>> ownScripts = new HashMap<>();

    OwnOutputs(PaymentContext context) {
        this.context = context;
        this.wallet = context.wallet();
        this.ledger = context.ledger();
    }

    /** Returns the transactions without those outputs. */
    List<WalletSend> removeFrom(List<WalletSend> sends) {
        ownScripts.keySet().retainAll(sends.stream().map(WalletSend::txid).collect(Collectors.toSet()));
        List<WalletSend> unread = sends.stream()
                .filter(send -> !send.outputs().isEmpty() && !ownScripts.containsKey(send.txid()))
                .toList();
        if (!unread.isEmpty()) {
            MinerScripts miners = ledger.minerScripts();
            unread.forEach(send -> ownScripts.put(send.txid(), readOwnScripts(send, miners)));
        }
        return sends.stream().map(this::withoutOwnOutputs).toList();
    }

    /** What a pool may have paid to a miner is a payment, even if that miner's address is in the wallet. */
    private Set<ByteBuffer> readOwnScripts(WalletSend send, MinerScripts miners) {
        Optional<byte[]> nextWallet =
                context.nextWalletAddress().map(address -> MinerScripts.script(address, ledger.network()));
        boolean mayBePayout = wallet.origin(send.txid()) != Wallet.Origin.OTHER;
        return send.outputs().stream()
                .filter(output -> !mayBePayout || miners.owners(output).isEmpty())
                .filter(output -> nextWallet
                                .filter(script -> Arrays.equals(script, output.script()))
                                .isPresent()
                        || (!miners.address(output).isEmpty() && wallet.recognisesAddress(miners.address(output))))
                .map(output -> ByteBuffer.wrap(output.script()))
                .collect(Collectors.toSet());
    }

    private WalletSend withoutOwnOutputs(WalletSend send) {
        Set<ByteBuffer> own = ownScripts.getOrDefault(send.txid(), Set.of());
        return own.isEmpty()
                ? send
                : new WalletSend(
                        send.txid(),
                        send.epochMillis(),
                        send.outputs().stream()
                                .filter(output -> !own.contains(ByteBuffer.wrap(output.script())))
                                .toList(),
                        send.height(),
                        send.payeesUnknown());
    }
}
