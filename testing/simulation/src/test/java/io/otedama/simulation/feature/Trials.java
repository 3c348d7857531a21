package io.otedama.simulation.feature;

import io.otedama.health.HealthCode;
import io.otedama.simulation.world.Feature;
import io.otedama.simulation.world.Issue;
import io.otedama.simulation.world.RegtestCoin;
import io.otedama.simulation.world.World;
import io.otedama.spi.TrialStatus;
import io.otedama.spi.TrialStatus.Verdict;
import java.util.List;
import java.util.stream.Stream;

/**
 * Trial blocks, none of which may be rejected, although one rejection alone would not degrade health. The exception is a
 * first node that serves invalid templates, which the pool must leave for its standby.
 */
public final class Trials implements Feature {
    private static final String FAILED_OVER = "NODE_TEMPLATES_REJECTED";

    private World world;
    private boolean isNodeFaulty;
    private boolean mayTrialFail;
    private boolean mayAvoidNode;
    private boolean hasFailedOver;
    private boolean isBlockDue;
    private int lostBlocks;

    @Override
    public void install(World newWorld) {
        world = newWorld;
        if (world.coin() instanceof RegtestCoin coin
                && Stream.of("cluster", "regions", "upstreams").noneMatch(world.choices()::isChosen)
                && world.choices().chance("standbyNode", 25)) {
            addStandby(coin);
        }
        world.on(World.Hook.AFTER_MINING, () -> {
            // The other timers run when a step begins, and by then a new block has made every sampled share stale.
            world.time().runTasks("otedama-trials");
            if (world.host().isUp()) {
                check(world.host().pool().trialBlocks());
            }
        });
    }

    private void addStandby(RegtestCoin coin) {
        world.settings().set("nodes", List.of(coin.url(), coin.openStandby()));
        boolean isUnlucky = world.choices().chance("findsInvalidBlock", 50);
        world.addFault("invalid-templates", fault -> {
            isNodeFaulty = true;
            mayTrialFail = true;
            mayAvoidNode = true;
            isBlockDue = isUnlucky;
            coin.setTemplatesInvalid(true);
        });
        world.excuses().allowIf(FAILED_OVER, issue -> mayAvoidNode);
        world.operator().on(HealthCode.NODE_TEMPLATES_REJECTED, issue -> repair(coin));
        world.operator().waitsOn(HealthCode.BLOCK_REJECTED);
        world.on(World.Hook.STARTED, () -> hasFailedOver = false);
        world.on(World.Hook.AFTER_MINING, () -> {
            // By luck alone, few pools would find a block before the failover.
            isBlockDue = isBlockDue && !world.fleet().submitOne(true);
            countLostBlocks(coin);
        });
        world.on(World.Hook.STEP_ENDED, () -> {
            countLostBlocks(coin);
            List<Issue> issues = Issue.of(world.host().health());
            hasFailedOver = issues.stream().anyMatch(issue -> issue.code().equals(FAILED_OVER));
            // An outage of both nodes hides that issue for a while.
            mayAvoidNode &= isNodeFaulty
                    || issues.stream().anyMatch(issue -> issue.component().startsWith("node"));
        });
    }

    private void repair(RegtestCoin coin) {
        if (isNodeFaulty) {
            world.note("the operator repairs the first node");
            isNodeFaulty = false;
            coin.setTemplatesInvalid(false);
        } else if (world.fleet().isStopped()) {
            world.note("the operator restarts the pool, which has no shares for trials");
            world.restart();
        }
    }

    private void countLostBlocks(RegtestCoin coin) {
        if (coin.invalidBlocks() == lostBlocks) {
            return;
        }
        if (hasFailedOver) {
            throw new AssertionError("a block was found on an invalid template after the pool had failed over");
        }
        lostBlocks = coin.invalidBlocks();
        world.note("a block on an invalid template is lost");
        world.excuses().allow(": BLOCK_REJECTED", 2);
    }

    private void check(TrialStatus status) {
        if (status.verdict() != Verdict.REJECTED) {
            mayTrialFail = isNodeFaulty;
        } else if (!mayTrialFail) {
            throw new AssertionError("a trial block failed, for a reason that the pool has logged: " + status);
        }
        if (status.lastAccepted() != null) {
            world.noteOnce("a trial block is accepted");
        }
    }
}
