package io.otedama.examples.guides;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.otedama.testkit.Tags;
import java.math.BigDecimal;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag(Tags.LONG)
@NeedsBitcoind
class PoolOfPoolsGuideIT extends GuideRunner {
    private final Excerpt hubSettings = block("data: hub");
    private final Excerpt startHub = block("^\\S+ run ");
    private final Excerpt memberSettings = block("upstreams:");
    private final Excerpt startMember = block("^\\S+ check ");

    PoolOfPoolsGuideIT() {
        super("docs/guides/pool-of-pools.md");
    }

    @Test
    void hubBlockRewardReachesMinerOfMemberPool() throws Exception {
        Host hubHost = host("hub.example");
        Daemon node = Daemon.bitcoind(hubHost, Daemon.LOGIN);
        assertThat(hubSettings.text()).as("member pools are on other hosts").contains("listen: 0.0.0.0:3333");
        hubHost.saveSettings(hubSettings.text());
        RunningPool hub = hubHost.startPool(startHub.text());

        Host memberHost = host("member");
        memberHost.shareNodeOf(hubHost);
        String paysTo = node.createWallet("pool");
        memberHost.fillIn("bcrt1qdavt4j2sd7dlhqsavtnfxvzppw6k7qy97tmnu9", paysTo);
        memberHost.saveSettings(memberSettings.text());
        RunningPool member = memberHost.startPool(startMember.text());

        await("a coinbase that pays the member pool").until(() -> {
            member.mineBlock(node, MINER);
            return node.balance(paysTo).signum() > 0;
        });
        BigDecimal receipt = node.balance(paysTo);
        await().until(() -> hub.get("blocks").path("items").size() == node.height());
        node.generate(101);

        assertThat(member.awaitPayment(member.adminKey(), node, MINER))
                .isEqualByComparingTo(receipt.multiply(new BigDecimal("0.98")));
        assertThat(memberHost
                        .run(Host.OTEDAMA + " " + page.inline("ledger earnings"))
                        .output())
                .contains("receipts=1 unassigned=0");
    }
}
