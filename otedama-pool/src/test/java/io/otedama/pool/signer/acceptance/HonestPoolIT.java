package io.otedama.pool.signer.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.otedama.account.Account;
import io.otedama.account.Payout;
import io.otedama.pool.SignerChain;
import io.otedama.pool.embed.Otedama;
import io.otedama.testkit.Tags;
import java.nio.file.Files;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;

/** A pool that pays what its miners have earned is never refused. */
class HonestPoolIT extends SignerFixture {
    @ParameterizedTest
    @OnBothDaemons
    void paysAPplnsBlock(String coin) throws Exception {
        startChainAndSigner(coin);
        mineAndPayOneBlock();
    }

    @ParameterizedTest
    @OnBothDaemons
    @Tag(Tags.LONG)
    void paysFromAnEncryptedWalletAndLocksItAgain(String coin) throws Exception {
        startChain(coin);
        chain.call("encryptwallet", "open-sesame");
        passphrase = "open-sesame"::toCharArray;
        initSigner(chain.port());
        startSigner();

        mineAndPayOneBlock();

        assertThat(chain.call("getwalletinfo").required("unlocked_until").asLong())
                .isZero();
        assertThat(ask("getwalletinfo").has("unlocked_until")).isFalse();
    }

    private void mineAndPayOneBlock() throws Exception {
        startPool(settings("pplns", signerPort));
        String alice = chain.newAddress();
        long earned = mine(alice) / 4; // Her only share fills a quarter of the window.
        mature(alice);

        payOnce();

        assertThat(chain.received(alice)).isEqualTo(earned);
        assertOnlyFeesUsedTheBudget();
    }

    /** Litecoin Core lacks {@code -fastprune}, without which a regtest chain is too small to prune. */
    @Test
    @Tag(Tags.LONG)
    void paysABlockThatWasMinedAndPrunedWhileTheSignerWasDown() throws Exception {
        startChainAndSigner("bitcoin", "-prune=1", "-fastprune");
        startPool(settings("prop", signerPort));
        signer.close();
        String alice = chain.newAddress();
        long earned = mine(alice);
        String block = chain.tip();
        mature(alice);
        pool.payouts().runNow().join();
        awaitTrouble("WALLET_UNREACHABLE");
        chain.generate(600);
        chain.call("pruneblockchain", 400);
        assertThatThrownBy(() -> chain.call("getblock", block)).hasMessageContaining("pruned");

        startSigner();
        await().until(() -> pool.payouts().refresh().join().openPayments() == 1);
        payOnce();

        assertThat(chain.received(alice)).isEqualTo(earned);
        assertOnlyFeesUsedTheBudget();
    }

    @ParameterizedTest
    @OnBothDaemons
    @Tag(Tags.LONG)
    void paysASplitUnderTidesThroughAnOrphanACancellationAndAFeeBump(String coin) throws Exception {
        startChainAndSigner(coin);
        startPool(settings("tides", signerPort));
        String hers = chain.newAddress();
        String hosts = chain.newAddress();
        String bob = chain.newAddress();
        Payout split = Payout.to(hers, 9_000).and(hosts, 1_000);
        pool.accounts()
                .put(Account.named("alice").withPayout(chain.network().rules().ticker(), split))
                .join();
        long earned = mine("alice") + mine(bob) + mine("alice") + mine(bob);
        mine("alice");
        await().until(() -> ask("getsignerinfo").required("rewards").isEmpty());
        chain.call("invalidateblock", chain.tip());
        chain.generate(FINAL_DEPTH);
        mature("alice");
        assertThat(chain.received(bob)).as("paid in a coinbase").isPositive();

        assertThat(pool.payouts().runNow().join().openPayments()).isOne();
        JsonNode cancelled = chain.call("getrawmempool").required(0);
        pool.close();
        chain.restartWithEmptyMempool();
        chain.call("abandontransaction", cancelled);
        newUtxos(1, 200 * COIN); // The next payment would rather spend this one.
        startPool(settings("tides", signerPort));
        pool.payouts().cancel(1).join();
        assertThat(pool.payouts().runNow().join().openPayments()).isOne();
        JsonNode bumped = chain.call("getrawmempool").required(0);
        pool.payouts().raise(2).join();
        assertThat(chain.call("getrawmempool")).hasSize(1).doesNotContain(bumped);
        payOnce();

        assertThat(chain.received(hers, hosts, bob)).isCloseTo(earned, within(10L));
        assertThat(chain.received(hosts)).isPositive().isCloseTo(chain.received(hers) / 9, within(1L));
        assertThat(status().allowances().values()).as("unused allowances").allMatch(rest -> rest < 10);
        assertOnlyFeesUsedTheBudget();
    }

    @ParameterizedTest
    @OnBothDaemons
    @Tag(Tags.LONG)
    void paysAnUpstreamsReceipt(String coin) throws Exception {
        startChainAndSigner(coin);
        Otedama hub = track(Otedama.builder(Files.writeString(directory.resolve("hub.yaml"), miningSettings("prop")))
                .address(incomeAddress)
                .payout("none")
                .data(directory.resolve("hub"))
                .start());
        // Without an address of its own, the pool has only the upstream's work.
        startPool(settings("pplns", signerPort).replaceFirst("address: .*\n", "")
                + """
                upstreams:
                - {name: hub, url: "stratum+tcp://127.0.0.1:%d", user: %s, paysTo: %s, pays: blocks}
                """.formatted(hub.stratumAddress().getPort(), chain.newAddress(), incomeAddress));
        // The first job may precede the node's template, and its work would then count for a later block.
        chain.generate(1);
        String alice = chain.newAddress();
        long earned = mine(alice);
        mature(alice);

        payOnce();

        assertThat(chain.received(alice)).isEqualTo(earned);
        assertOnlyFeesUsedTheBudget();
    }

    @ParameterizedTest
    @OnBothDaemons
    @Tag(Tags.LONG)
    void paysTheBalancesThatItOwedBeforeItHadASigner(String coin) throws Exception {
        startChain(coin);
        startPool(miningSettings("prop") + "wallet: " + SignerChain.url(chain.port()) + "/wallet/pool");
        String alice = chain.newAddress();
        long earned = mine(alice);
        mature(alice);
        earned += mine(alice);
        pool.close();

        initSigner(chain.port());
        startSigner();
        startPool(settings("prop", signerPort));
        mature(alice);
        payOnce();

        assertThat(chain.received(alice)).isEqualTo(earned);
        assertOnlyFeesUsedTheBudget();
    }
}
