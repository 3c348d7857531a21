package io.otedama.examples.guides;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.otedama.testkit.Tags;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag(Tags.LONG)
@NeedsBitcoind
class HighAvailabilityGuideIT extends GuideRunner {
    private final Excerpt settings = block("replica:");
    private final Excerpt session = block("replica found");

    private final List<RunningPool> pools = new ArrayList<>();
    private String key = "";

    HighAvailabilityGuideIT() {
        super("docs/guides/high-availability.md");
    }

    @Test
    void theFollowerTakesOverWithTheLeadersBlock() throws Exception {
        Map<String, Host> hosts = Map.of("a", host("10.0.0.1"), "b", host("10.0.0.2"), "w", host("10.0.0.3"));
        Daemon node = Daemon.bitcoind(hosts.get("a"), Daemon.LOGIN);
        hosts.get("b").shareNodeOf(hosts.get("a"));
        hosts.get("a").saveSettings(settings.text());
        hosts.get("b").saveSettings(settings.text().replace("name: a", "name: b"));

        for (String line : session.text().lines().toList()) {
            String[] promptAndCommand = line.split("\\$ ", 2);
            enter(hosts.get(promptAndCommand[0]), promptAndCommand[1]);
        }

        RunningPool leader = awaitLeader();
        leader.mineBlock(node, "rig");
        String firstBlock = node.cli("getbestblockhash");
        leader.command().kill();
        pools.remove(leader);

        RunningPool successor = awaitLeader();
        successor.mineBlock(node, "rig");
        await().ignoreException(IOException.class)
                .untilAsserted(() -> assertThat(successor.get("blocks").toString())
                        .contains(firstBlock, node.cli("getbestblockhash")));
    }

    private void enter(Host host, String command) {
        host.export("KEY", key);
        if (command.contains(" run ")) {
            pools.add(new RunningPool(host, host.start(command)));
            pools.get(pools.size() - 1).command().awaitOutput("^replica: \\w (leads|follows)");
        } else if (command.contains(" witness ")) {
            host.start(command).awaitOutput("^replica: w votes");
        } else if (command.contains(" found ")) {
            key = host.run(command).awaitOutput("replica join .* (\\S+)$");
        } else if (command.contains(" status ")) {
            assertThat(host.run(command).output()).contains("leads", "follows (witness)");
        } else {
            host.run(command, key);
        }
    }

    private RunningPool awaitLeader() {
        return await("a leader")
                .until(() -> pools.stream().filter(RunningPool::isReady).toList(), ready -> ready.size() == 1)
                .get(0);
    }
}
