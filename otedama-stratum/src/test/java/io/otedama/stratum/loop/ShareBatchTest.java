package io.otedama.stratum.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.session.IngressLane;
import io.otedama.stratum.loop.MinerLoop.ShareBatch;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests when the shares of one event loop iteration are handed to the engine. */
class ShareBatchTest {
    private final List<String> calls = new ArrayList<>();
    private final List<Runnable> tasks = new ArrayList<>();
    private final IngressLane lane = (IngressLane) Proxy.newProxyInstance(
            IngressLane.class.getClassLoader(), new Class<?>[] {IngressLane.class}, (proxy, method, arguments) -> {
                calls.add(method.getName());
                return null;
            });

    @Test
    void sharesOfOneLoopIterationFormOneBatch() {
        ShareBatch shares = new ShareBatch(lane, tasks::add);
        shares.countShare();
        shares.countShare();
        assertThat(calls).containsExactly("beginTurn");
        assertThat(tasks).hasSize(1);
        tasks.remove(0).run();
        shares.countShare();
        assertThat(calls).containsExactly("beginTurn", "endTurn", "beginTurn");
    }

    @Test
    void fullBatchIsFlushedEarly() {
        ShareBatch shares = new ShareBatch(lane, tasks::add);
        for (int i = 0; i < ShareBatch.MAX_SHARES; i++) {
            shares.countShare();
        }
        assertThat(calls).containsExactly("beginTurn", "endTurn");
        shares.countShare();
        assertThat(calls).endsWith("beginTurn");
        assertThat(tasks).hasSize(1);
    }

    @Test
    void sharesAreFlushedAtOnceWhenLoopRejectsTasks() {
        ShareBatch shares = new ShareBatch(lane, task -> false);
        shares.countShare();
        shares.countShare();
        assertThat(calls).containsExactly("beginTurn", "endTurn", "beginTurn", "endTurn");
    }
}
