package io.otedama.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.otedama.WorkerSnapshot;
import io.otedama.chain.Address;
import io.otedama.error.WalletException;
import io.otedama.gateway.http.HttpLimits;
import io.otedama.gateway.http.PublicAccess;
import io.otedama.gateway.view.PoolCard;
import io.otedama.gateway.view.PoolSite;
import io.otedama.gateway.view.PoolSource;
import io.otedama.metrics.HashrateSnapshot;
import io.otedama.payment.PaymentPolicy;
import io.otedama.payment.PayoutStatus;
import io.otedama.payout.PayoutBook;
import io.otedama.payout.PayoutScheme;
import io.otedama.payout.PayoutTerms;
import io.otedama.payout.PplnsScheme;
import io.otedama.payout.SchemeContext;
import io.otedama.payout.SchemeParameters;
import io.otedama.spi.AccountIssue;
import io.otedama.spi.ComponentHealth;
import io.otedama.spi.PaymentOutput;
import io.otedama.testkit.FakeAddresses;
import io.otedama.testkit.FakeWallet;
import io.otedama.testkit.FaultyJournal;
import io.otedama.testkit.InMemoryQueryStore;
import io.otedama.testkit.VirtualClock;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.Keys;

/** A miner on a phone and an operator on a laptop use the dashboard of a real pool through its real gateway. */
class VisitorsIT extends BrowserSession {
    private static final long COIN = 100_000_000;
    private static final PoolCard CARD = PoolCard.of("Shared")
            .withPayout("PROP, fee 0 %")
            .withStratum(List.of("port 3333", "pool.example:4443 (TLS)"))
            .withLinks(List.of(new PoolCard.Link("Solo", "http://127.0.0.1:8081/")));

    private RigPool pool;
    private GatewayRig rig;

    private void serve(RigPool running) {
        pool = running;
        rig = new GatewayRig(pool, builder -> builder.card(CARD));
    }

    @AfterEach
    void stop() {
        page.textSize(100);
        rig.close();
        pool.pool.close();
    }

    private void open(String route) {
        page.open(rig.uri("/").toString() + "#/" + route);
    }

    /** Returns a pool that owes Alice a block reward and runs payouts twice a day. */
    private static RigPool poolOwingAlice(FakeWallet wallet, PaymentPolicy policy) {
        wallet.fund(100 * COIN);
        RigPool pool = new RigPool(
                false,
                builder -> builder.store(new InMemoryQueryStore())
                        .payments(wallet, policy.withSchedule(Duration.ofHours(12), Duration.ofMillis(200))));
        pool.mineMature(RigPool.ALICE_RIG);
        return pool;
    }

    @Test
    void minerFindsBalanceOnAPhoneUsingOnlyTheKeyboard() {
        serve(poolOwingAlice(
                new FakeWallet(),
                PaymentPolicy.defaults().withThreshold(100 * COIN).withThresholds(Map.of(RigPool.ALICE, 60 * COIN))));
        long hoursAgo = System.currentTimeMillis() - Duration.ofMinutes(150).toMillis();
        rig.source.extraWorkers = List.of(new WorkerSnapshot(
                99,
                RigPool.ALICE + ".garage",
                RigPool.ALICE,
                false,
                null,
                null,
                1,
                0,
                hoursAgo,
                new HashrateSnapshot(0, 0, 0, 0)));
        assertPhoneLandingPage();

        page.tabTo("#lookup");
        page.press(RigPool.ALICE_RIG, Keys.ENTER);
        page.awaitText(
                ".hero",
                text -> text.matches("(?s).*Unpaid balance\\s+50 BTC.*10 BTC to go\\s+Minimum payout 60 BTC.*"));
        page.awaitText("[data-coin=BTC]", text -> text.matches("(?s).*Next payout run: (\\d\\d:00, in |Now).*"));
        assertThat(page.text("[data-coin=BTC]")).doesNotContain("..");
        page.awaitText(".silent", "garage: offline, last share 2 hr. ago");
        page.awaitText("[data-tile=today]", text -> text.matches("\\d.*"));
        page.screenshot("visitor-miner-phone");
        page.assertVisibleWithoutScrolling(".silent", ".hero");
        assertThat(page.accessibilityViolations()).isEmpty();
        page.phone(true);
        assertThat(page.colourViolations()).isEmpty();

        assertDoubledTextFits();
        assertThat(page.find("#lookup").getAttribute("value")).as("remembered").isEqualTo(RigPool.ALICE_RIG);
    }

    @Test
    void aMinerSeesThatItsPayoutIsOverdue() {
        serve(poolOwingAlice(new FakeWallet(), PaymentPolicy.defaults().withThreshold(100 * COIN)));
        rig.source.issues =
                Map.of(RigPool.ALICE, List.of(new AccountIssue(AccountIssue.Kind.OVERDUE, 50 * COIN, List.of())));

        open("miner/" + RigPool.ALICE);

        page.awaitText(".account-notices", "Your payout of 50 BTC is overdue");
    }

    private void assertPhoneLandingPage() {
        page.phone(false);
        open("");
        page.awaitText(".connect", "stratum+tcp://127.0.0.1:3333");
        page.find("[aria-label=Port] button:last-child").click();
        page.awaitText(".connect", "stratum+ssl://pool.example:4443");
        page.script("scrollTo(0, 0); document.querySelector('main').focus()");
        page.screenshot("visitor-overview-phone");
        page.assertVisibleWithoutScrolling("#lookup", ".connect > :first-child");
        assertThat(page.find("#links a").getAttribute("href")).isEqualTo("http://127.0.0.1:8081/");
        String scripts = "performance.getEntriesByType('resource').map(r => r.name).filter(url => url.endsWith('.js'))";
        assertThat(page.script("return " + scripts + ".filter((url, i, all) => all.indexOf(url) < i).join()"))
                .as("scripts that were requested twice")
                .isEqualTo("");
    }

    private void assertDoubledTextFits() {
        page.textSize(200);
        page.assertFitsThePhone();
        page.script("location.hash = '#/'");
        page.awaitText("main", "Recent blocks");
        page.assertFitsThePhone();
        assertThat(page.script("return getComputedStyle(document.body).fontSize"))
                .isEqualTo("30px");
    }

    @Test
    void newAddressIsWelcomedAndMistypedAddressIsFlagged() {
        serve(new RigPool(false, builder -> builder.payout(PayoutTerms.of("solo"))));
        page.phone(false);
        open("miner/" + RigPool.BOB.replace("w508", "w509"));
        page.awaitText("main", text -> text.contains("mistyped") && text.contains("checksum"));
        page.assertFitsThePhone();
        String carol = FakeAddresses.of(7);
        page.type("#lookup", carol);
        page.press(Keys.ENTER);
        page.awaitText("main", text -> text.contains("Waiting for your first share") && text.contains(carol + ".rig1"));
        assertThat(page.count(".notice")).isZero();
        page.screenshot("visitor-welcome-phone");
        pool.connect(carol + ".rig1");
        page.awaitText("[data-tile=payout]", "When you find a block");
        page.assertVisibleWithoutScrolling("[data-tile=miner-hashrate]", "[data-tile=best]", "[data-note=odds-year]");
        page.awaitText("td[data-label=Status]", "No shares yet");
    }

    private void signIn() {
        page.signIn(rig.uri("/").toString(), rig.adminKey, "payouts");
    }

    @Test
    void balanceWithoutAutomaticPayoutIsShownAsOwedByTheOperator() {
        serve(new RigPool(
                false, builder -> builder.payout(PayoutTerms.of("tides")).store(new InMemoryQueryStore())));
        pool.mineMature(RigPool.ALICE_RIG); // The first block's job predates every share, so its coinbase pays nobody.
        await().until(() -> rig.get("/api/v1/miners/" + RigPool.ALICE).body().contains("OPERATOR"));

        open("miner/" + RigPool.ALICE);
        page.awaitText("[data-tile=payout]", "By the operator");
        page.awaitText("[data-coin=BTC]", "The operator must pay your unpaid balance");
        page.screenshot("visitor-miner-unpaid");
        signIn();
        page.awaitText("main", text -> text.contains("You must pay miners 50 BTC") && text.contains("payout paid"));
        assertThat(page.accessibilityViolations()).isEmpty();
        page.screenshot("visitor-operator-unpaid");

        DashboardDialog pause = DashboardDialog.open(page, "hold");
        assertThat(page.text(DashboardDialog.ROOT)).contains("Wait for the network's next block");
        pause.finish();
        page.awaitText("main", "Resume payouts");
        DashboardDialog.open(page, "release").finish();
        page.awaitText("main", "You must pay miners 50 BTC");
    }

    @Test
    void partThatAPlugInRetainsIsNotCalledAnUnfilledWindow() {
        PayoutScheme retaining = new PayoutScheme() {
            @Override
            public String name() {
                return "retaining";
            }

            @Override
            public PayoutBook open(SchemeParameters none, SchemeContext context) {
                return new PplnsScheme().open(new SchemeParameters(name(), Map.of("window", "100")), context);
            }
        };
        serve(new RigPool(
                false,
                builder -> builder.payoutScheme(retaining)
                        .payout(PayoutTerms.of("retaining"))
                        .store(new InMemoryQueryStore())));
        pool.mineMature(RigPool.ALICE_RIG);

        open("miner/" + RigPool.ALICE);
        page.awaitText("[data-coin=BTC]", text -> text.contains("of a block found now") && !text.contains("window"));
    }

    @Test
    void minerAndOperatorPagesMatchHealthAfterTheSchemeIsRemoved() {
        FaultyJournal journal = new FaultyJournal();
        RigPool shared = new RigPool(
                false, builder -> builder.payout(PayoutTerms.of("tides")).journal(journal));
        shared.mineMature(RigPool.ALICE_RIG);
        shared.pool.close();
        serve(RigPool.withoutScheme(builder -> builder.journal(journal).store(new InMemoryQueryStore())));
        await().until(() -> rig.get("/api/v1/miners/" + RigPool.ALICE).body().contains("OPERATOR"));

        open("miner/" + RigPool.ALICE);
        page.awaitText(
                "body", text -> text.contains("stopped paying miners") && text.contains("no wallet to pay balances"));
        page.awaitText("[data-coin=BTC]", "The operator must pay your unpaid balance");
        signIn();
        page.awaitText("main", text -> text.contains("You must pay miners 50 BTC") && text.contains("needs payout"));
    }

    @Test
    void poolMiningForUpstreamsShowsNoBlockForecast() {
        rig = UpstreamRig.sharing(UpstreamRig.paying("a"), UpstreamRig.paying("b"));
        pool = rig.pool;
        rig.source.sources = PoolSource.of(pool.pool).sources();

        open("");
        page.awaitText("main", "Upstream pools");
        assertThat(page.text(".hero")).doesNotContain("one block in", "Round effort");
        assertThat(page.text("body")).doesNotContain("Blocks", "Luck", "Best share", "prop");
        assertThat(page.count("td[data-label='Unsettled value']")).isOne();
        page.screenshot("visitor-overview-upstream");
        open("miner/" + RigPool.ALICE);
        page.awaitText("[data-tile=unsettled]", "0.000763 BTC");
        assertThat(page.text("main")).doesNotContain("Share of the window", "Estimated per day", "in the block");
        page.screenshot("visitor-miner-upstream");
    }

    @Test
    void proxyMinerPageShowsNoOddsOrEarnings() {
        rig = UpstreamRig.withoutScheme(UpstreamRig.upstream("a"));
        pool = rig.pool;

        open("miner/" + RigPool.ALICE);
        page.awaitText("[data-tile=miner-hashrate]", "1.00");
        assertThat(page.text("main")).contains("upstream").doesNotContain("odds", "per day", "all at once");
        page.screenshot("visitor-miner-proxy");
    }

    @Test
    void privatePagesShowOneNoticeAndOpenAfterSignIn() {
        pool = new RigPool(false);
        pool.connect(RigPool.ALICE_RIG);
        PoolSite unlisted = new PoolSite(null, null, false, true, false, Map.of(), true);
        rig = new GatewayRig(
                pool, builder -> builder.card(CARD.withSite(unlisted)).access(PublicAccess.POOL));

        for (String route : List.of("miner/" + RigPool.ALICE, "worker/" + RigPool.ALICE_RIG, "workers")) {
            open(route);
            page.awaitText(LIVE, "Live");
            page.awaitText("main", "This pool does not publish");
            assertThat(page.count(".notice")).as(route).isZero();
            assertThat(page.text("main")).doesNotContain("Bearer");
        }
        assertThat(page.text("#nav")).doesNotContain("Workers");
        page.screenshot("visitor-private");
        page.find("main .primary").click();
        page.type("#token-input", rig.adminKey);
        page.press(Keys.ENTER);
        page.awaitText("td[data-label=Status]", "No shares yet");
        page.awaitText("#nav", "Workers");
    }

    @Test
    void theOperatorSeesALockedWalletAndApprovesAPayment() {
        FakeWallet wallet = new FakeWallet();
        serve(poolOwingAlice(wallet, PaymentPolicy.defaults().withApproval(PaymentPolicy.Approval.HELD)));
        pool.pool.addHealth(() -> ComponentHealth.up("replica", "")
                .with(ComponentHealth.up("a", "").with("role", "leads"))
                .with(ComponentHealth.up("b", "").with("role", "follows").with("lagEntries", 3)));
        open("miner/" + RigPool.ALICE);
        page.awaitText("[data-tile=payout]", "After operator approval");
        signIn();
        page.awaitText(
                "main",
                text -> text.matches(
                        "(?s).*Owed to miners\\s+50 BTC.*Wallet balance\\s+100 BTC.*After operator approval.*"));
        page.openTab("system");
        page.awaitText(
                ".group", text -> text.matches("(?s).*a\\s+Up\\s+leader\\s+b\\s+Up\\s+follower · 3 entries behind.*"));
        page.openTab("payouts");

        wallet.before = call -> {
            throw new WalletException(WalletException.Reason.LOCKED, "the wallet is encrypted");
        };
        DashboardDialog approval = DashboardDialog.open(page, "approve");
        assertThat(approval.summary()).contains("50 BTC to 1 payee", RigPool.ALICE);
        assertThat(approval.submitForError()).contains("Nothing was sent");
        page.press(Keys.ESCAPE);
        page.awaitText("#troubles", "locked");
        page.script("document.querySelectorAll('#troubles details').forEach((remedy) => remedy.open = true)");
        page.awaitText(
                "#troubles",
                text -> text.contains("locked") && text.contains("passphrase") && text.contains("Started"));
        page.awaitText("main", "Next payout: Delayed");
        assertThat(page.accessibilityViolations()).isEmpty();
        page.screenshot("visitor-operator");
        assertThat(GatewayRig.json(rig.get("/api/v1/pool")).get("notices").findValuesAsText("text"))
                .containsExactly("Payouts are delayed. Your balance is safe.");
        wallet.before = call -> {};
        page.awaitText("#troubles", text -> !text.contains("wallet"));
        assertThat(wallet.transactions())
                .as("a rejected approval does not wait for the wallet")
                .isEmpty();
        DashboardDialog again = DashboardDialog.open(page, "approve");
        assertThat(again.summary()).contains("50 BTC to 1 payee");
        again.finish();
        await().until(() -> wallet.transactions().size() == 1
                && rig.get("/api/v1/payments").body().contains("BROADCAST"));
        open("operator/payouts");
        assertThat(DashboardDialog.open(page, "cancel").submitForError()).isNotEmpty();
        page.press(Keys.ESCAPE);
        DashboardDialog.open(page, "raise").submit();
        assertThat(page.count(DashboardDialog.ROOT)).isZero();
        assertThat(page.count(".notice")).isZero();
        assertStatementAndCsv();
    }

    @Test
    void operatorPerformsTheRemainingAdminActionsOnAPhone() {
        FakeWallet wallet = new FakeWallet();
        wallet.now = System::currentTimeMillis;
        wallet.fund(100 * COIN);
        serve(new RigPool(
                false,
                builder -> builder.payout(PayoutTerms.parse("prop:fee=100"))
                        .store(new InMemoryQueryStore())
                        .payments(
                                wallet,
                                PaymentPolicy.defaults()
                                        .withThreshold(100 * COIN)
                                        .withSchedule(PaymentPolicy.ON_REQUEST, Duration.ofMillis(200)))));
        pool.mineMature(RigPool.ALICE_RIG);
        page.phone(false);
        signIn();

        page.openTab("finances");
        decide("withdraw", Map.of("amount", "0.125", "reason", "rent"));
        page.awaitText("[data-tile=fees]", "0.375 BTC");
        page.openTab("payouts");
        decide("hold", Map.of());
        decide("release", Map.of());

        sendOutsideThePool(wallet, 2 * COIN);
        page.screenshot("visitor-operator-phone");
        page.assertFitsThePhone();
        decide("book", Map.of());
        page.awaitText("[data-tile=owed]", "47.5 BTC");
        sendOutsideThePool(wallet, 3 * COIN);
        decide("ignore", Map.of("reason", "a gift"));
        await().until(() -> pool.pool.payouts().orElseThrow().status().state() != PayoutStatus.State.HELD);
        page.awaitText("[data-tile=owed]", "47.5 BTC");

        // A block cannot be reversed while a payment to its miners is pending.
        wallet.mine(PaymentPolicy.defaults().confirmations());
        await().until(() -> pool.pool.payouts().orElseThrow().status().openPayments() == 0);
        pool.loseMature();
        await().until(() -> rig.get("/api/v1/blocks").body().contains("LOST"));
        open("operator/finances");
        decide("reverse", Map.of("reason", "deep reorg"));
        page.awaitText("[data-tile=owed]", text -> text.startsWith("0 BTC"));
    }

    /** Pays Alice from the wallet without the ledger's knowledge, which puts payouts on hold. */
    private void sendOutsideThePool(FakeWallet wallet, long amount) {
        wallet.payLessFee(
                new PaymentOutput(
                        Address.parse(RigPool.ALICE, pool.node.network()).script(), amount),
                0);
        assertThat(pool.pool.payouts().orElseThrow().runNow().join().state()).isEqualTo(PayoutStatus.State.HELD);
        open("operator/payouts");
        page.find(".unknown[open]");
    }

    /** Clicks a decision's button, fills in its dialog and waits until the pool has accepted it. */
    private void decide(String action, Map<String, String> fields) {
        DashboardDialog.open(page, action).type(fields).finish();
    }

    private void assertStatementAndCsv() {
        open("miner/" + RigPool.ALICE);
        page.find("a[href^='#/statement']").sendKeys(Keys.ENTER);
        page.awaitText("[data-tile=credits]", "50 BTC");
        assertThat(page.accessibilityViolations()).isEmpty();
        URI csv = URI.create(page.find(".csv").getAttribute("href"));
        assertThat(rig.get(csv.getRawPath() + "?" + csv.getRawQuery()).body()).contains("50.00000000");
        page.phone(false);
        page.assertFitsThePhone();
    }

    @Test
    void rateLimitedPageLoadsAfterRetry() {
        VirtualClock clock = new VirtualClock(1_700_000_000);
        pool = new RigPool(false);
        rig = new GatewayRig(pool, builder -> builder.clock(clock).limits(HttpLimits.DEFAULT.withRate(100, 20)));
        await().pollInterval(Duration.ofMillis(1))
                .until(() -> rig.get("/api/v1/backups").statusCode() == 429);
        open("workers");
        await().until(() ->
                page.consoleErrors().stream().anyMatch(text -> text.contains("api/v1/pool") && text.contains("429")));
        clock.advance(Duration.ofSeconds(1));
        page.awaitText("main", "No workers yet.");
        assertThat(page.count(".notice")).isZero();
    }
}
