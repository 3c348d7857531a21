package io.otedama.pool.data.payout;

import io.otedama.OfflineCoin;
import io.otedama.OfflinePayouts;
import io.otedama.chain.CoinUnit;
import io.otedama.chain.Network;
import io.otedama.error.ConfigurationException;
import io.otedama.error.PoolException;
import io.otedama.payment.PaymentPolicy;
import io.otedama.payment.PayoutRun;
import io.otedama.payment.PayoutStatus;
import io.otedama.pool.console.ExitCode;
import io.otedama.pool.data.StoppedPoolCommand;
import io.otedama.pool.demo.DemoDaemon;
import io.otedama.pool.input.EnvironmentText;
import io.otedama.pool.input.Problems;
import io.otedama.pool.settings.DataDirectory;
import io.otedama.pool.settings.PayingWallet;
import io.otedama.pool.settings.WalletSettings;
import io.otedama.spi.LedgerStore;
import io.otedama.spi.Wallet;
import io.otedama.storage.journal.FileJournal;
import io.otedama.traits.FamilyTraits;
import io.otedama.traits.FamilyTraits.Feature;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The base of the {@code payout} commands that use the wallet of a stopped pool. */
abstract class PayingCommand extends StoppedPoolCommand {
    @Option(
            names = "--wallet",
            paramLabel = "URL",
            description = {
                "The wallet to pay from, http://user:password@host:port/wallet/NAME. Default: 'wallet' in the settings.",
                "Other users of this host can see a password given here; $${NAME} (quoted) reads it from the"
                        + " environment."
            })
    private @Nullable String wallet;

    @Option(
            names = "--passphrase",
            paramLabel = "TEXT",
            description = "The passphrase of an encrypted wallet; $${NAME} (quoted) reads it from the environment.")
    private @Nullable String passphrase;

    @Mixin
    private final PayoutOptions options = new PayoutOptions();

    private @Nullable DemoDaemon demo;
    private CoinUnit unit = CoinUnit.BITCOIN;
    private String ticker = "";

    @Override
    protected final String runningPoolRemedy() {
        return "ask the running pool, POST /api/v1/admin/payout/"
                + getClass().getAnnotation(Command.class).name() + ", or stop it first";
    }

    @Override
    protected final int write(FileJournal journal, LedgerStore snapshots, LongConsumer progress) {
        Problems problems = new Problems(key -> "--" + key);
        String url = expand("wallet", wallet, problems);
        String passphraseOption = expand("passphrase", passphrase, problems);
        OfflineCoin selectedCoin = coin.find(journal, snapshots);
        Optional<Network> knownChain = selectedCoin.network(journal, snapshots);
        unit = CoinUnit.of(knownChain);
        problems.throwIfAny();
        String secret =
                passphraseOption == null ? location().passphrase(selectedCoin).orElse(null) : passphraseOption;
        WalletSettings endpointOption =
                location().wallet(selectedCoin, knownChain, url, secret).orElse(null);
        if (endpointOption == null && !DemoDaemon.isDemoDirectory(data())) {
            throw new ConfigurationException(
                    "--wallet", "is missing", "Name the pool's wallet, or its settings with --config");
        }
        options.policy(); // This reports invalid options before the journal is replayed.
        Network chain = selectedCoin.requireNetwork(journal, snapshots);
        ticker = chain.rules().ticker();
        PaymentPolicy configuredPolicy = options.policy(location(), selectedCoin, chain);
        PaymentPolicy policy =
                endpointOption == null ? DemoDaemon.withFastSchedule(configuredPolicy) : configuredPolicy;
        Function<Network, Wallet> opener = network -> endpointOption == null
                ? openDemoWallet(network, configuredPolicy)
                : endpointOption.open(data(), network);
        boolean canPayInCoinbase = FamilyTraits.of(chain).supports(Feature.COINBASE_PAYOUTS);
        try (OfflinePayouts payouts = OfflinePayouts.open(chain, journal, snapshots, opener, policy, progress)) {
            if (canPayInCoinbase && payouts.paysInCoinbases() && DataDirectory.hasPendingBlocks(data())) {
                return fail(
                        ExitCode.FAILURE,
                        DataDirectory.BLOCKS.in(data())
                                + " holds a block that may be missing from the journal and whose coinbase may already pay "
                                + "these balances. Start the pool once, then try again");
            }
            if (payouts.awaitsCoinbaseCheck()) {
                return fail(ExitCode.FAILURE, PayoutPlanCommand.UNCHECKED_COINBASES);
            }
            return pay(payouts.run());
        } finally {
            if (demo != null) {
                demo.close();
            }
        }
    }

    /** Returns the unit of the coin that is being paid. */
    protected final CoinUnit coinUnit() {
        return unit;
    }

    protected final String coinTicker() {
        return ticker;
    }

    private static @Nullable String expand(String key, @Nullable String text, Problems problems) {
        return text == null ? null : new EnvironmentText(System::getenv).expand(key, text, problems);
    }

    private Wallet openDemoWallet(Network network, PaymentPolicy policy) {
        DemoDaemon opened = DemoDaemon.ofStopped(data(), network);
        demo = opened;
        return new PayingWallet(opened.endpoint(), policy).open(null, network);
    }

    /** Runs the command on the payout run and returns the exit code. */
    protected abstract int pay(PayoutRun run);

    /**
     * Waits for a payout request and prints its result. If it is rejected, prints the reason and returns exit code 1.
     *
     * @param resultName the name of the result, such as {@code cancelled}
     * @param subject extracts what the request acted on
     */
    protected final int await(
            CompletableFuture<PayoutStatus> request, String resultName, Function<PayoutStatus, Object> subject) {
        try {
            report("payout", Map.of(resultName, subject.apply(request.join())));
            return ExitCode.OK;
        } catch (CompletionException e) {
            if (e.getCause() instanceof PoolException rejection) {
                return fail(ExitCode.FAILURE, rejection.getMessage());
            }
            throw e;
        }
    }

    /**
     * Returns the transaction to report for a request that resolves unknown wallet transactions, or {@code none} with a
     * message if it matched none, as {@code all} may.
     */
    protected final String resolvedTransaction(PayoutStatus status, String transaction) {
        if (status.explained() > 0) {
            if (status.state() == PayoutStatus.State.HELD) {
                output().printMessage("payouts are still held: " + status.reason());
            }
            return transaction;
        }
        output().printMessage(status.reason() + ". A merge-mined coin needs --coin");
        return "none";
    }
}
