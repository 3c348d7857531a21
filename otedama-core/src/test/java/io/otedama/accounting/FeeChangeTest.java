package io.otedama.accounting;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.account.Account;
import io.otedama.account.RegisteredAccount;
import io.otedama.chain.Network;
import io.otedama.payout.PayoutTerms;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class FeeChangeTest {
    private final EarningsRig upstream = new EarningsRig("pplns:fee=2%", "daily");
    private final AccountingRig rig = upstream.ledger;

    private Optional<String> ofPool(String payout) {
        return FeeChange.ofPool(rig.accounting, PayoutTerms.parse(payout))
                .flatMap(change -> change.describe(Network.BITCOIN));
    }

    private Optional<String> of(Account account) {
        return FeeChange.ofAccounts(rig.accounting, List.of(new RegisteredAccount(account, false, Map.of(), "")))
                .flatMap(change -> change.describe(Network.BITCOIN));
    }

    @Test
    void predictsWhatTheNextPaymentOfAnUpstreamDeducts() {
        rig.fee("own", 500);
        upstream.job(EarningsRig.REWARD);
        upstream.mine(1, "a", 10_000_000);
        upstream.mine(2, "b", 30_000_000);
        upstream.mine(2, "own", 60_000_000);

        assertThat(ofPool("pplns:fee=3%").orElseThrow())
                .contains("2 accounts: about 0.4 BTC")
                .endsWith("rises by 0.004 BTC");
        assertThat(of(Account.named("own")).orElseThrow())
                .contains("own: about 0.6 BTC")
                .endsWith("falls by 0.018 BTC");
        assertThat(of(Account.named("a").withFee(200))).isEmpty();
        assertThat(of(Account.named("new").withFee(900))).isEmpty();
        assertThat(ofPool("prop:fee=2%")).isEmpty();

        rig.changeTerms("pplns:fee=3%");
        upstream.receive(26, 100_000_000, false);

        assertThat(upstream.payable("a") + upstream.payable("b")).isEqualTo(39_200_000 - 400_000);
        assertThat(ofPool("pplns:fee=9%")).isEmpty();
    }
}
