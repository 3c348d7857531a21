package io.otedama.gateway;

import static org.awaitility.Awaitility.await;

import io.otedama.region.MainConfig;
import io.otedama.region.MainPoolLink;
import io.otedama.region.ServerConfig;
import io.otedama.region.SigningKey;
import io.otedama.spi.InMemoryRegionTransport;
import io.otedama.spi.PoolClock;
import io.otedama.testkit.InMemoryQueryStore;
import java.time.Duration;
import java.util.List;

/** A main pool and its regional server eu1, where Alice has mined one share. The server us1 never starts. */
final class RegionsRig implements AutoCloseable {
    final GatewayRig main;
    final GatewayRig eu;

    RegionsRig() {
        InMemoryRegionTransport transport = new InMemoryRegionTransport(PoolClock.system());
        SigningKey mainKey = SigningKey.generate();
        SigningKey key = SigningKey.generate();
        List<MainConfig.Server> servers = List.of(
                new MainConfig.Server("eu1", key.publicKey(), ""), new MainConfig.Server("us1", key.publicKey(), ""));
        main = GatewayRig.over(
                RigPool.withWallet(builder -> builder.regions(new MainConfig(transport, mainKey, servers))));
        MainPoolLink link = MainPoolLink.open(
                new ServerConfig("eu1", transport, key, mainKey.publicKey(), null, Duration.ZERO, null),
                PoolClock.system());
        await().until(() -> link.awaitSettings(Duration.ZERO).isPresent());
        eu = GatewayRig.over(
                RigPool.withoutScheme(builder -> builder.region(link).store(new InMemoryQueryStore())));
        eu.pool.mine(eu.pool.connect(RigPool.ALICE_RIG), 1);
        await().until(() -> main.pool.pool.regions().get(0).bookedShares() == 1);
        for (GatewayRig rig : List.of(main, eu)) {
            await().until(() -> rig.admin("GET", "/api/v1/workers", null).body().contains("\"acceptedShares\":1"));
        }
    }

    @Override
    public void close() {
        for (GatewayRig rig : List.of(eu, main)) {
            rig.close();
            rig.pool.pool.close();
        }
    }
}
