package io.otedama.gateway;

import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.otedama.Accounts;
import io.otedama.Pool;
import io.otedama.PoolBuilder;
import io.otedama.account.Account;
import io.otedama.account.AccountPolicy;
import io.otedama.account.Logins;
import io.otedama.account.Payout;
import io.otedama.chain.BlockTemplate;
import io.otedama.chain.Difficulty;
import io.otedama.chain.Hash256;
import io.otedama.chain.ShareTarget;
import io.otedama.gateway.http.PublicAccess;
import io.otedama.gateway.view.PoolCard;
import io.otedama.gateway.view.PoolSite;
import io.otedama.gateway.view.PoolSource;
import io.otedama.internal.LittleEndian;
import io.otedama.payout.PayoutTerms;
import io.otedama.spi.EarningsRecord;
import io.otedama.spi.JobRecord;
import io.otedama.spi.MinerAuthenticator;
import io.otedama.spi.PoolClock;
import io.otedama.spi.ReceiptRecord;
import io.otedama.spi.ShareRecord;
import io.otedama.spi.UpstreamPool;
import io.otedama.spi.WalletReceipt;
import io.otedama.spi.WorkerMark;
import io.otedama.spi.WorkerMarkRecord;
import io.otedama.spi.WorkerRecord;
import io.otedama.testkit.FakeNode;
import io.otedama.testkit.FaultyJournal;
import io.otedama.testkit.PlainJob;
import io.otedama.testkit.VirtualClock;
import io.otedama.upstream.ScriptedUpstream;
import io.otedama.upstream.WorkSource;
import io.otedama.upstream.WorkSources;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;

/**
 * A private pool that mines only at an upstream, and its gateway. Two customers have mined for four whole days. The upstream has
 * paid for the first day, and then for the next two at once. One of acme's three ASICs died at the end of the second day.
 */
final class HostingRig implements AutoCloseable {
    static final String UPSTREAM = "bigpool";
    static final List<Hash256> RECEIPTS =
            List.of(Hash256.ofDisplay("5a".repeat(32)), Hash256.ofDisplay("5b".repeat(32)));
    static final long DAY = Duration.ofDays(1).toMillis();

    private static final List<String> WORKERS = List.of("acme.Hall-%C3%85", "acme.s21-01", "acme.s21-02", "berg.s19");
    private static final long SHARE_GAP = Duration.ofMinutes(5).toMillis();
    private static final int NETWORK_BITS = 0x16300000;

    /** 200 TH/s at one share per gap. */
    private static final ShareTarget SHARE = ShareTarget.of(Difficulty.of(14_000_000), 1);

    /** About what one such ASIC earns in a day. */
    private static final long ASIC_DAY_SATS = 13_400;

    final LocalDate firstDay = LocalDate.now(ZoneOffset.UTC).minusDays(4);
    final long start = firstDay.toEpochDay() * DAY;
    final FaultyJournal journal = new FaultyJournal();
    private final CompletableFuture<UpstreamPool.Listener> upstreamListener = new CompletableFuture<>();
    final RigPool pool;
    final GatewayRig http;
    final Accounts accounts;

    HostingRig() {
        try (Pool first = start(builder -> builder.clock(new VirtualClock(start / 1_000))).pool) {
            first.accounts()
                    .putAll(List.of(
                            Account.named("acme").withFee(350).withPayout("BTC", Payout.to(RigPool.ALICE)),
                            Account.named("berg").withPayout("BTC", Payout.to(RigPool.BOB))))
                    .join();
        }
        appendHistory();
        pool = start(builder -> builder.upstreams(
                WorkSources.of(WorkSource.of(UPSTREAM, upstream()).withEarningsAccount(EarningsJournal.PAYS_TO))));
        accounts = pool.pool.accounts();
        PoolSite site = new PoolSite("Nordic Hosting", "noc@example.org", true, true, false, Map.of(), true);
        http = new GatewayRig(
                pool,
                builder -> builder.access(PublicAccess.NONE)
                        .card(PoolCard.of("rig")
                                .withPayout("PROP, fee 2 %")
                                .withStratum(List.of("port 3333"))
                                .withSite(site)));
        http.source.sources = PoolSource.of(pool.pool).sources();
        await().until(() ->
                !pool.store.work("berg", start + 4 * DAY, start + 5 * DAY).isEmpty());
    }

    private RigPool start(UnaryOperator<PoolBuilder> settings) {
        return RigPool.withWallet(builder -> settings.apply(builder)
                .journal(journal)
                .payout(PayoutTerms.parse("prop:fee=2%"))
                .accounts(AccountPolicy.defaults().withLogins(Logins.NAMES).withSelfService(true)));
    }

    private void appendHistory() {
        BlockTemplate template = new FakeNode(NETWORK_BITS).template(2, Hash256.ZERO);
        journal.append(EarningsRecord.of(start, 1, EarningsJournal.PAYS_TO, "daily", 100));
        journal.append(JobRecord.ofUpstream(
                start, new PlainJob(99, Hash256.ZERO, NETWORK_BITS), EarningsJournal.PAYS_TO, template, 0));
        for (int id = 1; id <= WORKERS.size(); id++) {
            String worker = WORKERS.get(id - 1);
            journal.append(WorkerRecord.of(start, id, worker, MinerAuthenticator.accountOf(worker)));
        }
        for (long elapsed = 0; start + elapsed < System.currentTimeMillis(); elapsed += SHARE_GAP) {
            long at = start + elapsed;
            for (int id = elapsed < 2 * DAY ? 1 : 2; id <= WORKERS.size(); id++) {
                journal.append(new ShareRecord()
                        .encode(
                                LittleEndian.bytes(ShareRecord.BYTES),
                                at,
                                99,
                                id,
                                ShareRecord.upstreamFlags(1, false),
                                new byte[Hash256.BYTES],
                                SHARE,
                                NETWORK_BITS));
            }
            if (elapsed == DAY) {
                appendReceipt(at, RECEIPTS.get(0), 4 * ASIC_DAY_SATS);
            } else if (elapsed == 2 * DAY + SHARE_GAP) {
                journal.append(
                        WorkerMarkRecord.of(at, new WorkerMark(WORKERS.get(0), true, false, at - 2 * SHARE_GAP, 0, 0)));
            } else if (elapsed == 3 * DAY) {
                appendReceipt(at, RECEIPTS.get(1), 7 * ASIC_DAY_SATS);
            }
        }
        journal.flush();
    }

    private void appendReceipt(long at, Hash256 txid, long amount) {
        journal.append(
                ReceiptRecord.of(at, new WalletReceipt(txid, EarningsJournal.PAYS_TO, amount, txid, 3, at, false, 6)));
    }

    private UpstreamPool upstream() {
        UpstreamPool scripted = new ScriptedUpstream(PoolClock.system(), 1);
        return (UpstreamPool) Proxy.newProxyInstance(
                UpstreamPool.class.getClassLoader(), new Class<?>[] {UpstreamPool.class}, (self, method, arguments) -> {
                    if (method.getName().equals("start")) {
                        upstreamListener.complete((UpstreamPool.Listener) arguments[1]);
                    }
                    return method.invoke(scripted, arguments);
                });
    }

    void loseUpstream() {
        upstreamListener.join().onDisconnected("connection refused");
    }

    String ownerSecret(String account) {
        return accounts.newOwnerSecrets(List.of(account)).join().get(account);
    }

    JsonNode read(String path) {
        return CustomersRig.ok(http.admin("GET", "/api/v1/" + path, null));
    }

    @Override
    public void close() {
        http.close();
        pool.pool.close();
    }
}
