package io.otedama.examples;

// tag::embed[]
import io.otedama.Pool;
import io.otedama.event.PoolEvent.PaymentConfirmed;
import io.otedama.event.PoolListener;
import io.otedama.node.wallet.CoreWallet;
import io.otedama.payment.PaymentPolicy;
import io.otedama.payout.PayoutTerms;
import io.otedama.pipeline.PipelineConfig;
import io.otedama.storage.FileStorage;
import java.nio.file.Path;

/** A pool that pays its miners, assembled from its four parts. It has no dashboard. */
public final class AssembledPool {
    public static void main(String[] args) {
        Path data = Path.of("pool");
        Pool pool = FileStorage.open(data) // storage
                .applyTo(Pool.builder())
                .listen(Integer.parseInt(args[2])) // network layer: Stratum V1 on this port
                .pipeline(PipelineConfig.forCores(2)) // Disruptor pipeline
                .payout(PayoutTerms.prop().withFeePercent(1)) // payout scheme
                .node(args[0]) // http://user:password@127.0.0.1:8332
                .payoutAddress(args[1]) // an address of that node's wallet "pool"
                .paymentsFrom(
                        network -> CoreWallet.builder()
                                .endpoint(args[0] + "/wallet/pool")
                                .network(network)
                                .lockNotes(data.resolve("wallet-" + network.name() + ".locks"))
                                .build(),
                        PaymentPolicy.defaults()) // pays hourly
                .listener(PoolListener.of(PaymentConfirmed.class, System.out::println))
                .build();
        Runtime.getRuntime().addShutdownHook(new Thread(pool::close));
        pool.start(); // returns when miners can connect
        pool.termination().join(); // The pool's threads do not keep the JVM alive.
    }
}
// end::embed[]
