package io.otedama.pool;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.otedama.block.ScriptForms;
import io.otedama.chain.Address;
import io.otedama.chain.Hash256;
import io.otedama.chain.Hex;
import io.otedama.chain.Network;
import io.otedama.node.CoreNode;
import io.otedama.spi.BlockSubmitter;
import io.otedama.spi.SubmitResult;
import io.otedama.testkit.Tags;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** With MWEB active, a real Litecoin node decides which scripts a coinbase can pay. */
@Tag(Tags.DAEMON)
class LitecoinCoinbaseIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final String WALLET = "w";

    @TempDir
    private Path directory;

    @Test
    void rejectsPegInScriptAndAcceptsEveryAddressType() {
        try (LitecoinRegtest chain = LitecoinRegtest.start(directory, 2)) {
            chain.fundedWallet(0, WALLET);
            chain.mine(
                    0, WALLET, LitecoinRegtest.MWEB_HEIGHT - 1 - chain.node(0).height());
            String pegIn = chain.pegIn(0, WALLET);
            assertThat(pegIn).isNotEmpty();
            chain.mine(0, WALLET, 1);
            String address = chain.newAddress(0, WALLET);
            try (CoreNode node = CoreNode.builder()
                    .endpoint("http://" + LitecoinNode.USER + ":" + LitecoinNode.PASSWORD + "@"
                            + chain.node(0).rpcUrl().getAuthority())
                    .build()) {
                RecordingSubmitter recorder =
                        new RecordingSubmitter(node.submitters().get(0));
                ScriptForms forms = new ScriptForms(
                        List.of(recorder),
                        Address.parse(address, Network.LITECOIN_REGTEST).script());
                node.templates().subscribe(update -> forms.onTemplate(update.template()));
                node.start();

                byte[] extensionBlock = Hex.decode("5920" + "11".repeat(32));
                await().atMost(TIMEOUT)
                        .until(() -> !forms.isPayable(extensionBlock)
                                && recorder.reasons.contains("bad-tx-unexpected-pegin"));
                for (String script : List.of(
                        "0014" + "22".repeat(20),
                        "0020" + "33".repeat(32),
                        "5120" + "44".repeat(32),
                        "a914" + "55".repeat(20) + "87",
                        "76a914" + "66".repeat(20) + "88ac")) {
                    await(script).atMost(TIMEOUT).until(() -> forms.isPayable(Hex.decode(script)));
                }
                assertThat(forms.isPayable(extensionBlock)).isFalse();
            }
        }
    }

    /** Records the node's reasons for rejecting blocks. */
    private record RecordingSubmitter(BlockSubmitter node, List<String> reasons) implements BlockSubmitter {
        private RecordingSubmitter(BlockSubmitter node) {
            this(node, new CopyOnWriteArrayList<>());
        }

        @Override
        public String name() {
            return node.name();
        }

        @Override
        public SubmitResult submit(byte[] rawBlock, Hash256 blockHash) {
            return node.submit(rawBlock, blockHash);
        }

        @Override
        public Optional<String> refusalOf(byte[] rawBlock) {
            Optional<String> rejection = node.refusalOf(rawBlock);
            rejection.ifPresent(reasons::add);
            return rejection;
        }
    }
}
