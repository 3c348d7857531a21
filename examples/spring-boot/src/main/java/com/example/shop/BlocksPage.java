package com.example.shop;

import io.otedama.Pool;
import io.otedama.event.PoolEvent;
import io.otedama.event.PoolListener;
import java.util.Map;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/**
 * Any bean that implements {@link PoolListener} receives the pool's events, and any bean can have the pool injected.
 */
@RestController
class BlocksPage implements PoolListener {
    private final Pool pool;
    private volatile String lastFinder = "nobody";

    BlocksPage(Pool pool) {
        this.pool = pool;
    }

    @Override
    public void onEvent(PoolEvent event) {
        if (event instanceof PoolEvent.BlockFound found) {
            lastFinder = found.worker();
        }
    }

    @GetMapping("/blocks")
    Map<String, Object> blocks() {
        return Map.of("found", pool.snapshot().blocks().size(), "lastFinder", lastFinder);
    }
}
