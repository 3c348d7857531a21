package io.otedama.pool.embed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.otedama.chain.Difficulty;
import io.otedama.chain.Network;
import io.otedama.family.CoinFamilies;
import io.otedama.family.CoinFamily;
import io.otedama.gateway.notify.NotifyTarget;
import io.otedama.internal.RecordCopy;
import io.otedama.monero.testkit.MoneroSamples;
import io.otedama.payment.PaymentPolicy;
import io.otedama.payment.PaymentPolicy.Approval;
import io.otedama.payout.PayoutTerms;
import io.otedama.pipeline.PipelineConfig;
import io.otedama.plugin.PluginParameters;
import io.otedama.pool.settings.PoolSettings;
import io.otedama.pool.testkit.LoggedLines;
import io.otedama.security.AddressRange;
import io.otedama.security.GuardConfig;
import io.otedama.security.GuardedAction;
import io.otedama.security.Misbehaviour;
import io.otedama.security.RateLimit;
import io.otedama.spi.CoinNode;
import io.otedama.spi.TransactionPlan.FeePayer;
import io.otedama.spi.Wallet;
import io.otedama.stratum.transport.StratumLimits;
import io.otedama.stratum.transport.StratumLimitsBuilder;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.lang.reflect.RecordComponent;
import java.math.BigDecimal;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A settings object overrides the file, the environment and the chain only where its caller set a value. */
class SettingsObjectsTest {
    private static final String ADDRESS = "bcrt1qw508d6qejxtdg4y5r3zarvary0c5xw7kygt080";
    private static final String DOGE_ADDRESS = "DDogepartyxxxxxxxxxxxxxxxxxxw1dfzr";
    private static final String XMR_ADDRESS = MoneroSamples.POOL;
    private static final PaymentPolicy GENERIC = PaymentPolicy.defaults();
    private static final PaymentPolicy THRESHOLD_ONLY = GENERIC.withThreshold(5_000_000);
    private static final CoinFamily MONERO = CoinFamilies.named("monero");
    private static final Network XMR = MONERO.networks().get(0);

    private static final String EVERY_PAYMENT_KEY = "payments: {approval: held, threshold: 7, confirmations: 2,"
            + " interval: 60, fee: miners, feeRate: 2000, maxFee: 9000, maxFeeRate: 3000, thresholds: {" + ADDRESS
            + ": 8}}";

    @TempDir
    Path directory;

    /** Loading the settings opens no connection; this socket only reserves the port. */
    private ServerSocket port;

    private String url;

    @BeforeEach
    void openPort() throws IOException {
        port = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        url = "http://u:p@127.0.0.1:" + port.getLocalPort();
    }

    @AfterEach
    void closePort() throws IOException {
        port.close();
    }

    private OtedamaBuilder file(String... lines) throws IOException {
        Path file = Files.writeString(directory.resolve("pool.yaml"), String.join("\n", lines));
        return Otedama.builder(file).environment(Map.of()).data(directory.resolve("data"));
    }

    private OtedamaBuilder bitcoin(String... lines) throws IOException {
        return file(lines).node(url).wallet(url).address(ADDRESS);
    }

    private OtedamaBuilder monero(String... lines) throws IOException {
        return file(lines).family("monero").node(url).wallet(url).address(XMR_ADDRESS);
    }

    private static PoolSettings settings(OtedamaBuilder builder) {
        return builder.options().load();
    }

    private static String log(OtedamaBuilder builder) {
        return LoggedLines.of(() -> settings(builder));
    }

    private static PaymentPolicy policy(OtedamaBuilder builder) {
        return settings(builder).wallet().policy();
    }

    @Test
    void policyKeepsPaymentKeysOfFileThatItDoesNotSet() throws IOException {
        assertThat(policy(bitcoin(EVERY_PAYMENT_KEY).payments(THRESHOLD_ONLY)))
                .isEqualTo(policy(bitcoin(EVERY_PAYMENT_KEY)).withThreshold(5_000_000));
    }

    @Test
    void explicitValueWinsEvenIfItEqualsDefault() throws IOException {
        PaymentPolicy explicit = GENERIC.withApproval(Approval.AUTOMATIC)
                .withThreshold(GENERIC.threshold())
                .withThresholds(Map.of())
                .withConfirmations(GENERIC.confirmations())
                .withSchedule(GENERIC.interval(), GENERIC.checkInterval())
                .withFeeRate(GENERIC.feeRate())
                .withFeePayer(GENERIC.feePayer())
                .withMaxFee(GENERIC.maxFee())
                .withMaxBumpFee(GENERIC.maxBumpFee())
                .withExternalAddress(GENERIC.externalAddress())
                .withMaxFeeRate(0);

        assertThat(policy(bitcoin(EVERY_PAYMENT_KEY).payments(explicit))).isEqualTo(GENERIC);
        assertThat(settings(monero().payments(explicit)).wallet().policy())
                .isEqualTo(GENERIC.withDust(XMR.rules().fees().dust()));
        assertThat(settings(bitcoin().payments(explicit)).wallet().policyOn(dogecoin()))
                .isEqualTo(GENERIC.withDust(dogecoin().rules().fees().dust()));
    }

    @Test
    void genericFeeCapAndDustLimitResolveToChainDefaults() throws IOException {
        PaymentPolicy minersPay = GENERIC.withFee(GENERIC.feeRate(), FeePayer.OUTPUTS, GENERIC.maxFee());

        for (PaymentPolicy policy : List.of(
                minersPay,
                minersPay.withDust(GENERIC.dust()),
                PaymentPolicy.defaults(XMR)
                        .withMaxFee(5)
                        .withDust(5)
                        .withFee(GENERIC.feeRate(), FeePayer.OUTPUTS, GENERIC.maxFee())
                        .withDust(GENERIC.dust()),
                RecordCopy.with(minersPay, Map.of()),
                RecordCopy.with(minersPay, Map.of()).withThreshold(5_000_000))) {
            assertFeesOf(
                    dogecoin(), settings(bitcoin().payments(policy)).wallet().policyOn(dogecoin()));
            assertFeesOf(XMR, settings(monero().payments(policy)).wallet().policy());
            assertFeesOf(XMR, policy.forChain(XMR));
            assertThat(policy(bitcoin("payments: {maxFee: 9000}").payments(policy))
                            .maxFee())
                    .isEqualTo(9000);
        }
    }

    private static void assertFeesOf(Network chain, PaymentPolicy policy) {
        assertThat(policy.feePayer()).isEqualTo(FeePayer.OUTPUTS);
        assertThat(policy.maxFee()).isEqualTo(chain.rules().fees().maxFee()).isNotEqualTo(GENERIC.maxFee());
        assertThat(policy.dust()).isEqualTo(chain.rules().fees().dust());
    }

    @Test
    void feeCapFromFileAppliesEvenIfItEqualsGenericDefault() throws IOException {
        PaymentPolicy policy = policy(bitcoin("payments: {maxFee: " + GENERIC.maxFee() + "}"));

        assertThat(policy.forChain(dogecoin()).maxFee()).isEqualTo(GENERIC.maxFee());
        assertThat(policy.withFee(policy.feeRate(), FeePayer.OUTPUTS, policy.maxFee())
                        .forChain(dogecoin())
                        .maxFee())
                .isEqualTo(GENERIC.maxFee());
    }

    @Test
    void policyBuiltByConstructorOverridesAllOtherKeys() throws IOException {
        PaymentPolicy constructed = RecordCopy.with(GENERIC, Map.of("maxFee", 5L));

        assertThat(policy(bitcoin(EVERY_PAYMENT_KEY).payments(constructed.withThreshold(5_000_000))))
                .isEqualTo(THRESHOLD_ONLY.withMaxFee(5));
    }

    @Test
    void chainDefaultsOverrideNothing() throws IOException {
        assertThat(settings(monero("payments: {confirmations: 30}").payments(PaymentPolicy.defaults(XMR)))
                        .wallet()
                        .policy())
                .isEqualTo(PaymentPolicy.defaults(XMR).withConfirmations(30));
    }

    @Test
    void policyKeepsValuesFromEnvironmentAndEarlierCalls() throws IOException {
        PaymentPolicy held = THRESHOLD_ONLY.withApproval(Approval.HELD);
        Map<String, String> oneKey = Map.of("OTEDAMA_PAYMENTS_APPROVAL", "held", "OTEDAMA_PAYMENTS_THRESHOLD", "7");
        Map<String, String> section = Map.of("OTEDAMA_PAYMENTS", "{approval: held}");

        assertThat(List.of(
                        bitcoin().environment(oneKey).payments(THRESHOLD_ONLY),
                        bitcoin().environment(section).payments(THRESHOLD_ONLY),
                        bitcoin().environment(section).set("payments.threshold", 5_000_000),
                        bitcoin().set("payments.approval", "held").payments(THRESHOLD_ONLY),
                        bitcoin().set("payments", Map.of("approval", "held")).payments(THRESHOLD_ONLY),
                        Otedama.builder(Map.of("payments.approval", "held", "nodes", url, "address", ADDRESS))
                                .environment(Map.of())
                                .wallet(url)
                                .payments(THRESHOLD_ONLY)))
                .allSatisfy(builder -> assertThat(policy(builder)).isEqualTo(held));
    }

    @Test
    void aMisspelledKeyOfTheFileIsStillReported() throws IOException {
        OtedamaBuilder builder = bitcoin("payments: {aproval: held}").payments(THRESHOLD_ONLY);

        assertThatThrownBy(() -> settings(builder)).hasMessageContaining("payments.aproval");
    }

    @Test
    void coinFamilyKeepsItsFeeCapAndConfirmations() throws IOException {
        PaymentPolicy expected = PaymentPolicy.defaults(XMR).withThreshold(5_000_000);

        assertThat(settings(monero().payments(THRESHOLD_ONLY)).wallet().policy())
                .isEqualTo(expected);
        assertThat(settings(monero().wallet(unusedWallet()).payments(THRESHOLD_ONLY))
                        .custom()
                        .payments()
                        .apply(XMR))
                .isEqualTo(expected);
    }

    @Test
    void walletObjectGetsFamilyDefaultsOverriddenByFile() throws IOException {
        PoolSettings settings = settings(monero("payments: {confirmations: 6}").wallet(unusedWallet()));

        assertThat(settings.custom().payments().apply(XMR))
                .isEqualTo(PaymentPolicy.defaults(XMR).withConfirmations(6));
    }

    @Test
    void suppliedNodeSelectsVardiffDefaultsOfItsCoinFamily() throws IOException {
        try (CoinNode node = moneroNode()) {
            OtedamaBuilder builder = file().node(node).address(XMR_ADDRESS);
            assertThat(settings(builder).difficulty().vardiff()).isEqualTo(MONERO.vardiff());

            builder.vardiff(vardiff -> vardiff.start(Difficulty.of(1024)));
            assertThat(settings(builder).difficulty().vardiff())
                    .isEqualTo(MONERO.vardiff().withStartDifficulty(Difficulty.of(1024)));
        }
    }

    @Test
    void coinFamilyOfSuppliedNodeIsValidatedBeforeStart() throws IOException {
        try (CoinNode node = moneroNode()) {
            OtedamaBuilder builder = file("payout: solo").node(node).address(XMR_ADDRESS);

            assertThatThrownBy(() -> settings(builder)).hasMessageContaining("pays miners in the coinbase");
        }
    }

    @Test
    void warnsAboutKeyUnsupportedByCoinFamilyOfSuppliedNode() throws IOException {
        try (CoinNode node = moneroNode()) {
            assertThat(log(file("coinbaseTag: /Mine/").node(node).address(XMR_ADDRESS)))
                    .contains("coinbaseTag is not available with family monero");
        }
    }

    @Test
    void moneroNodeObjectCannotPayThroughBitcoinWallet() throws IOException {
        try (CoinNode node = moneroNode()) {
            OtedamaBuilder builder = file().node(node).address(XMR_ADDRESS).wallet(url);

            assertThatThrownBy(() -> settings(builder)).hasMessageContaining("Set family to monero");
        }
    }

    @Test
    void mergedCoinKeepsChainDefaultsAndItsFileEntry() throws IOException {
        String entry = "merged: [{chain: DOGE, nodes: '%s', wallet: '%s', address: %s, payments: {approval: held}}]"
                .formatted(url, url, DOGE_ADDRESS);

        PoolSettings settings = settings(bitcoin(entry)
                .merged(
                        "dogecoin",
                        coin -> coin.node(url).wallet(url).address(DOGE_ADDRESS).payments(THRESHOLD_ONLY)));

        assertThat(settings.merged().get(0).wallet().policy())
                .isEqualTo(settings(bitcoin(entry))
                        .merged()
                        .get(0)
                        .wallet()
                        .policy()
                        .withThreshold(5_000_000));
    }

    @Test
    void portAndUpstreamKeepKeysOfTheirFileEntries() throws IOException {
        String address = "127.0.0.1:" + port.getLocalPort();
        String entries = "ports: {listen: '%s', start: 64%s}\nupstreams: [{name: big, url: '%s', user: farm%s}]";

        PoolSettings fromCode = settings(file(entries.formatted(address, "", address, ""))
                .port(address, options -> options.min(Difficulty.of(8)))
                .upstream("big", options -> options.weight(3)));

        assertThat(fromCode)
                .usingRecursiveComparison()
                .isEqualTo(settings(file(entries.formatted(address, ", min: 8", address, ", weight: 3"))));
    }

    @Test
    void aGuardKeepsTheDenyListAndTheOtherRatesAndPenalties() throws IOException {
        String keys = "guard: {deny: 203.0.113.0/24, maxBans: 5, address: {connects: 1/1, shares: 2/2},"
                + " points: {staleShare: 3, duplicateShare: 4}}";
        GuardConfig defaults = GuardConfig.defaults();
        GuardConfig object = GuardConfig.builder()
                .maxBans(defaults.maxBans())
                .address(GuardedAction.SHARE, new RateLimit(9, 9))
                .points(Misbehaviour.STALE_SHARE, 7)
                .build();

        assertThat(settings(bitcoin(keys).guard(object)).engine().guard())
                .isEqualTo(GuardConfig.builder()
                        .deny(List.of(AddressRange.parse("203.0.113.0/24")))
                        .address(GuardedAction.CONNECT, new RateLimit(1, 1))
                        .address(GuardedAction.SHARE, new RateLimit(9, 9))
                        .points(Misbehaviour.STALE_SHARE, 7)
                        .points(Misbehaviour.DUPLICATE_SHARE, 4)
                        .build());
    }

    @Test
    void eachLimitOverridesItsOwnKeyOnly() throws Exception {
        StringBuilder keys = new StringBuilder("limits:\n");
        for (RecordComponent limit : StratumLimits.class.getRecordComponents()) {
            int other = (int) RecordCopy.value(limit, StratumLimits.defaults()) - 1;
            keys.append("  %s: %d\n".formatted(limit.getName(), other));
        }
        StratumLimits fromFile = settings(bitcoin(keys.toString())).limits();

        for (RecordComponent limit : StratumLimits.class.getRecordComponents()) {
            Object defaultValue = RecordCopy.value(limit, StratumLimits.defaults());
            StratumLimitsBuilder builder = StratumLimits.builder();
            StratumLimitsBuilder.class.getMethod(limit.getName(), int.class).invoke(builder, defaultValue);

            assertThat(settings(bitcoin(keys.toString()).limits(builder.build()))
                            .limits())
                    .isEqualTo(RecordCopy.with(fromFile, Map.of(limit.getName(), defaultValue)));
        }
    }

    @Test
    void pipelineKeepsFileKeysAndFallsBackToDefaultsForCoreCount() throws IOException {
        PipelineConfig large = PipelineConfig.forCores(32);

        assertThat(settings(bitcoin("pipeline: {ringSize: 128, maxBatch: 8}")
                                .pipeline(large.withMaxBatch(PipelineConfig.MAX_BATCH)))
                        .engine()
                        .pipeline())
                .isEqualTo(large.withRingSize(128));
    }

    @Test
    void payoutTermsKeepFeeDonationAndParametersOfSameScheme() throws IOException {
        String rest = "window=4,donation=50,donation-to=" + ADDRESS;
        String line = "payout: pplns:fee=200," + rest;

        assertThat(settings(bitcoin(line).payout(PayoutTerms.of("pplns"))).payout())
                .isEqualTo(PayoutTerms.parse("pplns:fee=200," + rest));
        assertThat(settings(bitcoin(line).payout(PayoutTerms.of("pplns").withFee(0)))
                        .payout())
                .isEqualTo(PayoutTerms.parse("pplns:" + rest));
        assertThat(settings(bitcoin(line).payout(PayoutTerms.parse("pplns"))).payout())
                .isEqualTo(PayoutTerms.of("pplns"));
    }

    @Test
    void typedSchemesEqualTheirText() throws IOException {
        Map<String, PayoutTerms> forms = Map.of(
                "solo:direct=no",
                PayoutTerms.solo().withDirect(false),
                "prop:donation=0.5%,donation-to=" + ADDRESS,
                PayoutTerms.prop().withDonation(50, ADDRESS),
                "pplns:window=0.1,underfull=scale",
                PayoutTerms.pplns().withWindow(new BigDecimal("0.1")).withUnderfullScaled(true),
                "pplns:fee=1%,underfull=keep",
                PayoutTerms.pplns().withFee(100).withUnderfullScaled(false),
                "tides:window=1000,direct=yes",
                PayoutTerms.tides().withWindow(1000).withDirect(true),
                "pps:reserve=54100000000",
                PayoutTerms.pps().withReserve(54_100_000_000L),
                "fpps:maxFees=5000",
                PayoutTerms.fpps().withMaxFees(5_000));

        for (Map.Entry<String, PayoutTerms> form : forms.entrySet()) {
            assertThat(settings(bitcoin().payout(form.getValue())).payout())
                    .isEqualTo(settings(bitcoin().payout(form.getKey())).payout());
        }
    }

    @Test
    void typedParametersReplaceOnlyTheirOwnKeys() throws IOException {
        OtedamaBuilder builder = bitcoin("payout: pplns:fee=200,window=4,underfull=scale");

        assertThat(settings(builder.payout(PayoutTerms.pplns().withWindow(3).withDonation(50, ADDRESS)))
                        .payout())
                .isEqualTo(
                        PayoutTerms.parse("pplns:fee=200,window=3,underfull=scale,donation=50,donation-to=" + ADDRESS));
    }

    @Test
    void invalidTypedParameterIsReportedUnderItsKey() {
        Map.of(
                        "payout.prop.window", PayoutTerms.prop().withWindow(2),
                        "payout.pplns.window", PayoutTerms.pplns().withWindow(0),
                        "payout.pps.reserve", PayoutTerms.pps().withReserve(-1),
                        "payout.solo.reserve", PayoutTerms.solo().withReserve(1),
                        "payout.tides.fee",
                                PayoutTerms.tides().withFee(Integer.MAX_VALUE).withDonation(1, ADDRESS))
                .forEach((key, terms) -> assertThatThrownBy(
                                () -> settings(bitcoin().payout(terms)))
                        .hasMessageContaining(key));
    }

    @Test
    void termsOfAnotherSchemeReplaceFileTermsAndWarnAboutDroppedFee() throws IOException {
        OtedamaBuilder builder = bitcoin("payout: pplns:window=4,fee=200");
        String warning = "fee or donation for pplns";

        assertThat(settings(builder.payout(PayoutTerms.of("prop"))).payout()).isEqualTo(PayoutTerms.of("prop"));
        assertThat(log(builder)).contains(warning);
        assertThat(log(builder.payout(PayoutTerms.of("prop").withFee(0)))).doesNotContain(warning);
    }

    @Test
    void notificationTargetsReplaceThoseOfFileWithWarning() throws IOException {
        String hook = "http://127.0.0.1:" + port.getLocalPort();
        NotifyTarget added = NotifyTarget.webhook(hook + "/code", "");
        assertThat(log(bitcoin().notifications(added))).doesNotContain("notify");

        OtedamaBuilder builder = bitcoin("notify: " + hook + "/file").notifications(added);

        assertThat(settings(builder).notifyTargets()).containsExactly(added);
        assertThat(log(builder)).contains("notify").doesNotContain(hook);
        assertThat(log(bitcoin().environment(Map.of("OTEDAMA_NOTIFY", hook)).notifications(added)))
                .contains("notify");
    }

    @Test
    void aPortInheritsNoDifficultyThatConflictsWithItsOwn() throws IOException {
        String address = "127.0.0.1:" + port.getLocalPort();
        String fixed = "ports: {listen: '" + address + "', tls: off, difficulty: 64}";
        String vardiff = "ports: {listen: '" + address + "', tls: off, start: 64, min: 8}";

        assertThat(settings(bitcoin(vardiff).port(address, options -> options.difficulty(Difficulty.of(64)))))
                .usingRecursiveComparison()
                .isEqualTo(settings(bitcoin(fixed)));
        assertThat(settings(bitcoin(fixed)
                        .port(
                                address,
                                options -> options.start(Difficulty.of(64)).min(Difficulty.of(8)))))
                .usingRecursiveComparison()
                .isEqualTo(settings(bitcoin(vardiff)));
    }

    private static Network dogecoin() {
        return Network.named("dogecoin").orElseThrow();
    }

    private CoinNode moneroNode() {
        return MONERO.node(List.of(URI.create(url)), XMR_ADDRESS, new PluginParameters("family.monero", Map.of()));
    }

    private static Wallet unusedWallet() {
        return (Wallet) Proxy.newProxyInstance(
                Wallet.class.getClassLoader(), new Class<?>[] {Wallet.class}, (proxy, method, arguments) -> {
                    throw new AssertionError("loading the settings called " + method);
                });
    }
}
