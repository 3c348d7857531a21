package io.otedama.simulation.signer;

import io.otedama.health.HealthCode;
import io.otedama.simulation.world.Issue;
import io.otedama.simulation.world.World;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** How the operator sets a signer's daily limit, and follows the pool's advice on a refusal. */
final class SignerOperator {
    private static final Pattern COMMAND = Pattern.compile("`otedama (signer allow [^`]+)`");
    private static final int LIMITS_PER_SUBSIDY = 100;

    /** More than a pool can owe for a day's shares. */
    private static final int PER_SHARE_LIMIT_SUBSIDIES = 200;

    private final World world;
    private final SignerHost host;

    SignerOperator(World world, SignerHost host) {
        this.world = world;
        this.host = host;
    }

    void install() {
        host.setDailyLimit(limitForScheme());
        world.operator().on(HealthCode.SIGNER_REFUSES, issue -> {
            if (world.coinOf(issue).equals(host.coin()) && host.canServe()) {
                follow(issue);
            }
        });
    }

    private long limitForScheme() {
        long subsidy = host.coin().subsidy();
        return host.coin().equals(world.coin()) && world.oracle().terms().paysPerShare()
                ? subsidy * PER_SHARE_LIMIT_SUBSIDIES
                : subsidy / LIMITS_PER_SUBSIDY;
    }

    /** Without a command, the detail says to wait for the budget. */
    private void follow(Issue refusal) {
        Matcher command = COMMAND.matcher(refusal.detail());
        while (command.find()) {
            world.note("the operator runs " + command.group(1));
            if (host.command(command.group(1)).contains("signer: allowed=0")) {
                throw new AssertionError("health repeats a command that has not lifted the refusal: " + refusal);
            }
        }
        if (limitForScheme() > host.dailyLimit()) {
            world.note("the operator raises the daily limit for the new scheme");
            host.setDailyLimit(limitForScheme());
            host.restart();
        }
    }
}
