package io.otedama.payment.context;

import io.otedama.error.PoolException;
import io.otedama.spi.Wallet;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A view of a wallet that cannot change it. Only the listed queries reach the wallet, so a method that is added to
 * {@link Wallet} is blocked until it is listed here.
 */
final class ReadOnlyWallet implements InvocationHandler {
    private static final Set<String> QUERIES = Set.of(
            "abandoned",
            "amountSent",
            "checkCanSign",
            "coinbaseData",
            "conflicts",
            "estimateFee",
            "feeRate",
            "find",
            "fundedByOthers",
            "funds",
            "fundsWithout",
            "health",
            "isAbandoned",
            "isMissing",
            "isOrphaned",
            "lag",
            "lockedByOthers",
            "origin",
            "owns",
            "ownsAddress",
            "rebroadcasts",
            "receipts",
            "recognisesAddress",
            "replacementFee",
            "rewards",
            "sentBy",
            "sentSince",
            "sentWithoutAddress",
            "settledBlock",
            "spendable",
            "state",
            "totalOutput",
            "unlistedAncestors",
            "unlistedTransfers",
            "unspendable",
            "unverifiedReceipts",
            "usable",
            "whyCannotSign",
            "whyStuck");

    /** Changes that a command makes in passing, and on which its effect on the ledger does not depend. */
    private static final Set<String> SKIPPED = Set.of("lock", "unlock", "abandon");

    private final Wallet wallet;

    private ReadOnlyWallet(Wallet wallet) {
        this.wallet = wallet;
    }

    static Wallet of(Wallet wallet) {
        return (Wallet) Proxy.newProxyInstance(
                Wallet.class.getClassLoader(), new Class<?>[] {Wallet.class}, new ReadOnlyWallet(wallet));
    }

    @Override
    public @Nullable Object invoke(Object proxy, Method method, Object @Nullable [] arguments) throws Throwable {
        if (SKIPPED.contains(method.getName())) {
            return null;
        }
        if (method.getName().equals("signer")) {
            return Optional.empty(); // A division is final, so a preview must not make one.
        }
        if (!QUERIES.contains(method.getName()) && method.getDeclaringClass() != Object.class) {
            throw new PoolException("there is no preview yet, because the wallet must first " + method.getName()
                    + " a transaction of an open payment; try again after the next check of the payments");
        }
        try {
            return method.invoke(wallet, arguments);
        } catch (InvocationTargetException e) {
            throw e.getCause();
        }
    }
}
