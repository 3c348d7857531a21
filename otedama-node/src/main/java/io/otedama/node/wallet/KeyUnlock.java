package io.otedama.node.wallet;

import io.otedama.error.WalletException;
import io.otedama.internal.Log;
import io.otedama.node.rpc.RpcException;
import java.util.Arrays;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Unlocks an encrypted wallet for a single call. The wallet is locked again straight afterwards, even if the call fails
 * or the operator had unlocked it before.
 */
final class KeyUnlock {
    /** The wallet locks itself after this time if the process dies during the call. */
    static final int UNLOCK_SECONDS = 10;

    private static final Log LOG = Log.of(CoreWallet.class);

    private final WalletRpc rpc;
    private final @Nullable Supplier<char[]> passphrase;

    KeyUnlock(WalletRpc rpc, @Nullable Supplier<char[]> passphrase) {
        this.rpc = rpc;
        this.passphrase = passphrase;
    }

    <T> T whileUnlocked(Supplier<T> call) {
        if (!unlock()) {
            return call.get();
        }
        try {
            return call.get();
        } finally {
            lock();
        }
    }

    /** Returns false if no passphrase is set or the wallet is not encrypted. */
    private boolean unlock() {
        if (passphrase == null) {
            return false;
        }
        char[] secret = passphrase.get();
        try {
            rpc.call("walletpassphrase", new String(secret), UNLOCK_SECONDS);
            return true;
        } catch (RpcException e) {
            if (e.code() == WalletErrors.WRONG_ENCRYPTION_STATE) {
                return false; // not encrypted
            }
            throw e;
        } catch (WalletException e) {
            lock(); // There was no response, so the wallet may be unlocked.
            throw e;
        } finally {
            Arrays.fill(secret, '\0');
        }
    }

    private void lock() {
        try {
            rpc.call("walletlock");
        } catch (RpcException | WalletException e) {
            LOG.warn("walletlock failed; the wallet will lock itself within {} s: {}", UNLOCK_SECONDS, e.getMessage());
        }
    }
}
