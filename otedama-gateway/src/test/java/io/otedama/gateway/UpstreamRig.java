package io.otedama.gateway;

import static org.awaitility.Awaitility.await;

import io.otedama.PoolBuilder;
import io.otedama.WorkerSnapshot;
import io.otedama.metrics.HashrateSnapshot;
import io.otedama.payment.PaymentPolicy;
import io.otedama.payout.PayoutTerms;
import io.otedama.testkit.FakeWallet;
import io.otedama.testkit.InMemoryQueryStore;
import io.otedama.testkit.VirtualClock;
import io.otedama.upstream.ScriptedUpstream;
import io.otedama.upstream.WorkSource;
import io.otedama.upstream.WorkSources;
import java.util.List;
import java.util.function.UnaryOperator;

/** Gateways of pools with scripted upstreams, in which Alice is hashing. */
final class UpstreamRig {
    static final double HASHRATE = 1e15;

    private UpstreamRig() {}

    static WorkSource upstream(String name) {
        return WorkSource.of(
                name, new ScriptedUpstream(new VirtualClock(System.currentTimeMillis() / 1_000), name.charAt(0)));
    }

    /** An upstream that pays to the account of {@link EarningsJournal}. */
    static WorkSource paying(String name) {
        return upstream(name).withEarningsAccount(EarningsJournal.PAYS_TO);
    }

    /** Opens a pool that distributes its upstreams' payments and has unsettled work from Alice. */
    static GatewayRig sharing(WorkSource... sources) {
        return open(
                builder -> builder.payout(PayoutTerms.of("tides"))
                        .journal(EarningsJournal.create())
                        .store(new InMemoryQueryStore())
                        .payments(new FakeWallet(), PaymentPolicy.defaults()),
                sources);
    }

    static GatewayRig withoutScheme(WorkSource... sources) {
        return open(UnaryOperator.identity(), sources);
    }

    private static GatewayRig open(UnaryOperator<PoolBuilder> settings, WorkSource... sources) {
        RigPool pool = RigPool.withoutScheme(builder -> settings.apply(builder).upstreams(WorkSources.of(sources)));
        await().until(() ->
                pool.pool.sources().stream().allMatch(source -> source.problem().isEmpty()));
        GatewayRig rig = GatewayRig.over(pool);
        rig.source.extraWorkers = List.of(new WorkerSnapshot(
                77,
                RigPool.ALICE + ".asic",
                RigPool.ALICE,
                true,
                null,
                null,
                1,
                0,
                System.currentTimeMillis(),
                new HashrateSnapshot(HASHRATE, HASHRATE, HASHRATE, HASHRATE)));
        return rig;
    }
}
