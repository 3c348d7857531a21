package io.otedama.pool.signer.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.otedama.Trouble;
import io.otedama.account.Account;
import io.otedama.account.Payout;
import io.otedama.testkit.Tags;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;

/** A ledger that owes what no reward was divided to. The wallet always has the coins, so only the signer can object. */
class WrongLedgerIT extends SignerFixture {
    private static final Pattern ALLOW = Pattern.compile("`(otedama signer allow \\w+=\\d[^`]*)`");

    private String alice;

    private void start(String coin) throws IOException {
        startChainAndSigner(coin);
        startPool(settings("prop", signerPort));
        alice = chain.newAddress();
    }

    @ParameterizedTest
    @OnBothDaemons
    void aDepositThatNeverArrivedIsPaidOnlyAfterTheCommandThatHealthPrints(String coin) throws Exception {
        start(coin);
        long earned = mine(alice);
        mature(alice);
        newUtxos(1, 100 * COIN);
        String mallory = chain.newAddress();
        creditFromNothing(List.of(mallory), 10 * COIN);

        payOnce();

        assertThat(chain.received(alice)).isEqualTo(earned);
        assertThat(chain.received(mallory)).isZero();
        Trouble refusal = awaitTrouble("SIGNER_REFUSES");
        Matcher allow = ALLOW.matcher(refusal.detail());
        assertThat(allow.find()).as("a command in %s", refusal).isTrue();
        assertThat(notices).anyMatch(notice -> notice.message().contains(mallory));

        command(allow.group(1));
        command(allow.group(1));
        payOnce();
        payOnce();

        assertThat(chain.received(mallory)).isEqualTo(10 * COIN);
        assertThat(status().allowances()).isEmpty();
        await().until(() -> pool.health().troubles().stream()
                .noneMatch(one -> refusal.code().equals(one.code())));
    }

    @ParameterizedTest
    @OnBothDaemons
    @Tag(Tags.LONG)
    void aChangedAddressIsPaidOnlyAfterItsAllowanceIsMoved(String coin) throws Exception {
        start(coin);
        String ticker = chain.network().rules().ticker();
        Account account = pool.accounts()
                .put(Account.named("alice").withPayout(ticker, Payout.to(alice)))
                .join();
        long earned = mine("alice");
        mature("alice");
        pool.payouts().refresh().join();
        String changed = chain.newAddress();

        pool.accounts().put(account.withPayout(ticker, Payout.to(changed))).join();
        await("the end of the address delay").until(() -> !pool.payouts().plan().isEmpty());
        payOnce();

        assertThat(chain.received(alice, changed)).isZero();
        assertThat(awaitTrouble("SIGNER_REFUSES").detail()).contains(changed);

        command("otedama signer allow %s=%d --from %s --reference moved".formatted(changed, earned, alice));
        payOnce();

        assertThat(chain.received(changed)).isEqualTo(earned);
        assertThat(status().allowances()).isEmpty();
    }

    @ParameterizedTest
    @OnBothDaemons
    @Tag(Tags.LONG)
    void aPaidBalanceThatIsOwedAgainIsNotPaidAgainAtAnyDepth(String coin) throws Exception {
        start(coin);
        long earned = mine(alice);
        mature(alice);
        newUtxos(2, 100 * COIN);
        assertThat(pool.payouts().runNow().join().openPayments()).isOne();

        creditFromNothing(List.of(alice), earned);
        for (int depth = 0; depth <= FINAL_DEPTH; depth++) {
            pool.payouts().runNow().join();
            chain.generate(1);
        }
        payOnce();

        assertThat(chain.received(alice)).isEqualTo(earned);
        assertThat(awaitTrouble("SIGNER_REFUSES").detail()).contains(alice);
    }

    @ParameterizedTest
    @OnBothDaemons
    @Tag(Tags.LONG)
    void smallWrongCreditsArePaidOnlyAsFastAsTheBudgetRefills(String coin) throws Exception {
        start(coin);
        chain.mature();
        newUtxos(1, 100 * COIN);
        long credit = limit * 2 / 5;
        Map<String, Long> credits = newPayees(7, credit);
        creditFromNothing(credits.keySet(), credit);

        for (int day = 1; day <= 2; day++) {
            payOnce();
            payOnce();
            assertThat(chain.received(credits.keySet().toArray(String[]::new))).isEqualTo(2 * credit * day);
            clock.advance(Duration.ofDays(1));
        }
    }
}
