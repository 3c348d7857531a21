package io.otedama.examples.toy;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.otedama.Pool;
import io.otedama.chain.Target;
import io.otedama.payout.PayoutTerms;
import io.otedama.spi.ChainView;
import io.otedama.stratum.StratumConfig;
import io.otedama.stratum.StratumServer;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import org.junit.jupiter.api.Test;

class ToyPoolTest {
    private static final Target BLOCK_TARGET = Target.ofHex("00" + "ff".repeat(31));

    @Test
    void aMinerFindsABlockOverARealSocket() throws IOException {
        ToyNode node = new ToyNode(256);
        StratumServer server = new StratumServer(StratumConfig.builder()
                .listen(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .build());
        try (Pool pool = Pool.builder()
                .node(node)
                .payoutAddress("toypool")
                .payout(PayoutTerms.parse("prop"))
                .frontEnd(server)
                .build()) {
            pool.start();
            try (Socket socket = new Socket(
                    InetAddress.getLoopbackAddress(), server.localAddress().getPort())) {
                BufferedReader in = new BufferedReader(new InputStreamReader(socket.getInputStream(), US_ASCII));
                PrintWriter out = new PrintWriter(socket.getOutputStream(), true, US_ASCII);

                out.println("login toyalice.rig");
                String[] work = in.readLine().split(" ", -1);
                int nonce = 0;
                while (!BLOCK_TARGET.isMetBy(ToyPuzzle.hash((work[2] + nonce).getBytes(US_ASCII)))) {
                    nonce++;
                }
                out.println("share " + work[1] + " " + nonce);

                assertThat(in.lines().filter(line -> !line.startsWith("work")).findFirst())
                        .contains("accepted");
                byte[] block = (work[2] + nonce).getBytes(US_ASCII);
                await().until(() -> node.find(ToyPuzzle.hash(block)).state() == ChainView.State.IN_CHAIN);
                await().until(() -> pool.snapshot().blocks().size() == 1);
                assertThat(pool.snapshot().creditedShares()).isOne();
                assertThat(pool.outlooks().get(0).maturity())
                        .isEqualTo(pool.coins().get(0).chain().rules().coinbaseMaturity());
            }
        }
    }
}
