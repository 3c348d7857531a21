package com.example.shop;

import io.otedama.event.PoolEvent;
import io.otedama.pool.embed.Otedama;
import io.otedama.spi.PoolQuery;
import io.otedama.spi.StoredBlock;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.springframework.context.event.EventListener;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/** Listens to the pool's events, and serves an event and a query result as JSON. */
@RestController
class BlocksPage {
    private final Otedama pool;
    private final AtomicReference<PoolEvent.BlockFound> latest = new AtomicReference<>();

    BlocksPage(Otedama pool) {
        this.pool = pool;
    }

    @EventListener
    void onBlock(PoolEvent.BlockFound block) {
        latest.set(block);
    }

    @GetMapping("/blocks")
    List<StoredBlock> blocks() {
        return pool.query().blocks(PoolQuery.NEWEST, 20);
    }

    @GetMapping("/blocks/latest")
    PoolEvent.BlockFound latest() {
        return latest.get();
    }
}
