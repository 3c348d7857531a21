package com.example;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.accounting.SchemeLedger;
import io.otedama.payout.NetworkBits;
import io.otedama.payout.PayoutScheme;
import io.otedama.payout.PayoutSchemeContract;
import io.otedama.payout.PropScheme;
import io.otedama.payout.SchemeBench;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A test as users have written it for earlier releases. It inherits the whole contract through the former name. */
class FormerNamesTest extends PayoutSchemeContract {
    @Override
    protected PayoutScheme scheme() {
        return new PropScheme();
    }

    @Test
    void benchContinuesUnderItsFormerType() {
        SchemeBench bench = bench();
        bench.terms(NetworkBits.ofWork(1000), 100);
        bench.share(4, 30);
        SchemeBench restored = bench.continued();
        restored.share(5, 10);

        assertThat(SchemeBench.divide(100, restored.block(5))).isEqualTo(Map.of(4, 75L, 5, 25L));
    }

    @Test
    void ledgerOpensInBothFormerWays() {
        try (SchemeLedger byTerms = new SchemeLedger("prop:fee=2%");
                SchemeLedger byObject = SchemeLedger.of(scheme(), Map.of(), 200)) {
            for (SchemeLedger ledger : List.of(byTerms, byObject)) {
                ledger.job(NetworkBits.MAINNET, 900, 100);
                ledger.block("alice", NetworkBits.workOf(NetworkBits.MAINNET));

                assertThat(ledger.immature("alice")).isEqualTo(980);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "family.CoinFamilyContract",
                "payout.PayoutSchemeContract",
                "plugin.ListenerPluginContract",
                "plugin.LoginPluginContract",
                "plugin.MetricsPluginContract",
                "spi.BackupTargetContract",
                "spi.BlockSubmitterContract",
                "spi.ChainViewContract",
                "spi.CoinbaseSplitSourceContract",
                "spi.GuardStoreContract",
                "spi.LedgerStoreContract",
                "spi.MetricsSinkContract",
                "spi.MinerAuthenticatorContract",
                "spi.QueryStoreContract",
                "spi.RegionTransportContract",
                "spi.SessionStoreContract",
                "spi.ShareJournalContract",
                "spi.TemplateSourceContract",
                "spi.WalletContract"
            })
    void formerNameExtendsTheContractAndDeclaresItsFixture(String name) throws ClassNotFoundException {
        Class<?> former = Class.forName("io.otedama." + name);
        Class<?> contract = former.getSuperclass();

        assertThat(contract.getName()).isEqualTo("io.otedama.contract." + former.getSimpleName());
        assertThat(former.getAnnotation(Deprecated.class))
                .as("a warning fails the build of a released sample, which inherits -Werror from the parent POM")
                .isNull();
        for (Class<?> fixture : contract.getClasses()) {
            assertThat(Class.forName(former.getName() + "$" + fixture.getSimpleName()))
                    .isAssignableTo(fixture);
        }
    }
}
