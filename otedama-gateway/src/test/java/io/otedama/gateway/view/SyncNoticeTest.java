package io.otedama.gateway.view;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.PoolHealth;
import io.otedama.PoolState;
import io.otedama.spi.ComponentHealth;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A pool that waits for its node to download the chain shows the progress to every visitor. */
class SyncNoticeTest {
    private static ComponentHealth daemon(int height, int headersAhead, boolean initialDownload) {
        return ComponentHealth.down("127.0.0.1:1", "not ready")
                .with("height", height)
                .with("headersAhead", headersAhead)
                .with("initialBlockDownload", initialDownload);
    }

    private static List<String> notices(ComponentHealth... daemons) {
        ComponentHealth node = ComponentHealth.down("node", "no templates");
        for (ComponentHealth daemon : daemons) {
            node = node.with(daemon);
        }
        List<ComponentHealth> components = List.of(node, ComponentHealth.down("work", "none"));
        return MinerNotice.of(new PoolHealth(PoolState.STARTING, false, true, false, List.of(), components)).stream()
                .map(MinerNotice::text)
                .toList();
    }

    @Test
    void namesTheProgressOfTheNodeThatIsFurthest() {
        assertThat(notices(daemon(7, 979_993, true), daemon(400_000, 580_000, true), ComponentHealth.down("b", "off")))
                .singleElement()
                .asString()
                .contains("no work", "downloading the block chain: block 400,000 of 980,000.")
                .doesNotContain("127.0.0.1");
    }

    @Test
    void aNodeThatStillChecksHeadersIsShownWithoutATarget() {
        assertThat(notices(daemon(0, 0, true)))
                .singleElement()
                .asString()
                .endsWith("still synchronising, and is at block 0.");
    }

    @Test
    void aSynchronisedNodeShowsNoProgress() {
        assertThat(notices(daemon(400_000, 1, false)))
                .singleElement()
                .asString()
                .contains("no work")
                .doesNotContain("downloading");
    }
}
