/**
 * The Otedama engine: mining rules, the share pipeline, the ledger and the service provider interfaces. Adapters for
 * miners, nodes and storage are separate modules. They share internal packages, whose exports name modules that are
 * not visible when this one is compiled.
 */
@SuppressWarnings("module")
module io.otedama.core {
    requires static transitive org.jspecify;
    requires com.lmax.disruptor;
    requires org.agrona.core;
    requires org.slf4j;
    requires jdk.jfr;

    // The adapters and some libraries are automatic modules, which cannot require anything, and a JVM that is started
    // with -m loads these only if a module does. ModulePathCheck finds what is missing.
    requires java.net.http; // notifications
    requires java.sql; // query stores
    requires jdk.httpserver; // the regtest node
    requires jdk.net; // HttpClient 5
    requires jdk.unsupported; // Agrona

    exports io.otedama;
    exports io.otedama.account;
    exports io.otedama.annotation;
    exports io.otedama.block;
    exports io.otedama.chain;
    exports io.otedama.error;
    exports io.otedama.event;
    exports io.otedama.family;
    exports io.otedama.job;
    exports io.otedama.ledger;
    exports io.otedama.merged;
    exports io.otedama.metrics;
    exports io.otedama.payment;
    exports io.otedama.payout;
    exports io.otedama.pipeline;
    exports io.otedama.plugin;
    exports io.otedama.pow;
    exports io.otedama.security;
    exports io.otedama.security.detect;
    exports io.otedama.session;
    exports io.otedama.share;
    exports io.otedama.simulator;
    exports io.otedama.snapshot;
    exports io.otedama.spi;
    exports io.otedama.upstream;
    exports io.otedama.activity to
            io.otedama.gateway,
            io.otedama.pool;
    exports io.otedama.coin to
            io.otedama.pool;
    exports io.otedama.funds to
            io.otedama.pool;
    exports io.otedama.health to
            io.otedama.gateway,
            io.otedama.kafka,
            io.otedama.monero,
            io.otedama.node,
            io.otedama.p2p,
            io.otedama.pool,
            io.otedama.storage,
            io.otedama.stratum,
            io.otedama.test;
    exports io.otedama.host to
            io.otedama.pool;
    exports io.otedama.memory to
            io.otedama.gateway,
            io.otedama.p2p,
            io.otedama.pool,
            io.otedama.storage,
            io.otedama.stratum;
    exports io.otedama.traits to
            io.otedama.gateway,
            io.otedama.pool;
    exports io.otedama.offline to
            com.fasterxml.jackson.databind, // otedama-pool prints a replay as JSON
            io.otedama.pool;
    exports io.otedama.operation to
            io.otedama.gateway,
            io.otedama.kafka,
            io.otedama.monero,
            io.otedama.node,
            io.otedama.p2p,
            io.otedama.pool,
            io.otedama.s3,
            io.otedama.signer,
            io.otedama.spring,
            io.otedama.storage,
            io.otedama.stratum;
    exports io.otedama.operator to
            com.fasterxml.jackson.databind, // otedama-pool sends actions to a running pool as JSON
            io.otedama.gateway,
            io.otedama.pool;
    exports io.otedama.region to
            io.otedama.pool;
    exports io.otedama.watch.status to
            io.otedama.gateway,
            io.otedama.pool;
    exports io.otedama.watch.trial to
            io.otedama.pool;
    exports io.otedama.watch to
            io.otedama.pool;
    exports io.otedama.internal to
            io.otedama.gateway,
            io.otedama.kafka,
            io.otedama.monero,
            io.otedama.node,
            io.otedama.node.regtest,
            io.otedama.p2p,
            io.otedama.pool,
            io.otedama.s3,
            io.otedama.signer,
            io.otedama.spring,
            io.otedama.storage,
            io.otedama.stratum;

    uses io.otedama.family.CoinFamily;
    uses io.otedama.internal.Timeline;
    uses io.otedama.payout.PayoutScheme;
    uses io.otedama.plugin.ListenerPlugin;
    uses io.otedama.plugin.LoginPlugin;
    uses io.otedama.plugin.MetricsPlugin;
    uses io.otedama.pow.ProofOfWork;
    uses io.otedama.pow.ProofOfWorkSource;
    uses io.otedama.session.FrontEndProvider;
    uses io.otedama.spi.NodeProvider;
}
