package io.otedama.simulation.feature;

import io.otedama.PoolCoin;
import io.otedama.simulation.time.SimulatedTime;
import io.otedama.simulation.world.Feature;
import io.otedama.simulation.world.World;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;

/** Monitors and miners that poll the pool's API. */
public final class Monitoring implements Feature {
    private static final HttpClient CLIENT = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .proxy(HttpClient.Builder.NO_PROXY)
            .build();

    @Override
    public void install(World world) {
        boolean hasHttp = world.choices().chance("http", 15);
        world.settings().set("http", hasHttp ? "127.0.0.1:0" : "off");
        if (hasHttp) {
            world.on(World.Hook.AFTER_MINING, () -> {
                if (world.step() % World.STEPS_PER_HOUR == 0) {
                    world.host().dashboardUrl().ifPresent(url -> browse(world, url));
                }
            });
        }
        if (world.choices().chance("balancePolling", 30)) {
            // Stands for a poll every few seconds: whenever the timers run, a request has just been served
            world.on(World.Hook.BEFORE_TIMERS, () -> pollBalances(world));
        }
    }

    private static void pollBalances(World world) {
        for (PoolCoin coin : world.host().pool().coins()) {
            coin.treasury()
                    .finances()
                    .handle((finances, walletFailure) -> finances)
                    .join();
        }
    }

    private static void browse(World world, URI dashboard) {
        String miner =
                world.accountOf(world.coin(), world.fleet().miners().get(0).name());
        for (String path : List.of("/metrics", "/health/live", "/api/v1/pool", "/api/v1/miners/" + miner)) {
            HttpRequest request = HttpRequest.newBuilder(dashboard.resolve(path))
                    .timeout(SimulatedTime.PATIENCE)
                    .build();
            try {
                HttpResponse<String> response = CLIENT.send(request, HttpResponse.BodyHandlers.ofString());
                if (response.statusCode() == 500) {
                    throw new AssertionError("GET " + path + " failed: " + response.body());
                }
            } catch (IOException | InterruptedException e) {
                throw new AssertionError("GET " + path + " failed", e);
            }
        }
    }
}
