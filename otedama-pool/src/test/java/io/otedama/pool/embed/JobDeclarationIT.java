package io.otedama.pool.embed;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.node.regtest.RegtestChain;
import io.otedama.node.regtest.RegtestServer;
import io.otedama.stratum.V2Peer;
import io.otedama.stratum.v2.message.CommonMessages.SetupConnectionError;
import io.otedama.stratum.v2.message.CommonMessages.SetupConnectionSuccess;
import io.otedama.stratum.v2.message.Protocol;
import io.otedama.stratum.v2.message.SetupFlags;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JobDeclarationIT {
    @Test
    void withoutJobDeclarationMinersGetOnlyThePoolsJobs(@TempDir Path data) throws Exception {
        try (RegtestChain chain = RegtestChain.builder().build();
                RegtestServer daemon = RegtestServer.start(chain);
                Otedama pool = Otedama.builder()
                        .node(daemon.url())
                        .address("bcrt1qdavt4j2sd7dlhqsavtnfxvzppw6k7qy97tmnu9")
                        .payout("tides")
                        .data(data)
                        .listen("127.0.0.1:0")
                        .sv2("127.0.0.1:0")
                        .jobDeclaration(false)
                        .noDashboard()
                        .start();
                V2Peer declarator = new V2Peer(pool.sv2Address().orElseThrow());
                V2Peer selector = new V2Peer(pool.sv2Address().orElseThrow());
                V2Peer miner = new V2Peer(pool.sv2Address().orElseThrow())) {
            declarator.setup(Protocol.JOB_DECLARATION, 2, 2, 0);
            selector.setup(Protocol.MINING, 2, 2, SetupFlags.REQUIRES_WORK_SELECTION);
            miner.setup(Protocol.MINING, 2, 2, 0);

            assertThat(declarator.expect(SetupConnectionError.class).errorCode())
                    .isEqualTo("unsupported-protocol");
            assertThat(selector.expect(SetupConnectionError.class).errorCode()).isEqualTo("unsupported-feature-flags");
            miner.expect(SetupConnectionSuccess.class);
        }
    }
}
