package io.otedama.simulation.signer;

import io.otedama.health.HealthCode;
import io.otedama.simulation.world.Issue;
import io.otedama.simulation.world.World;
import java.util.Collections;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** How the operator sets a signer's daily limit, and follows the pool's advice on a refusal or a changed address. */
final class SignerOperator {
    private static final Pattern COMMAND = Pattern.compile("`otedama (signer (?:allow|move) [^`]+)`");
    private static final Set<String> REPEATED = Set.of("signer: allowed=0", "signer: moved=0 revoked=0");
    private static final int LIMITS_PER_SUBSIDY = 100;

    /** More than a pool can owe for a day's shares. */
    private static final int PER_SHARE_LIMIT_SUBSIDIES = 200;

    private final World world;
    private final SignerHost host;
    private final SignerInvariants invariants;

    SignerOperator(World world, SignerHost host, SignerInvariants invariants) {
        this.world = world;
        this.host = host;
        this.invariants = invariants;
    }

    void install() {
        host.setDailyLimit(limitForScheme());
        world.operator().on(Set.of(HealthCode.SIGNER_REFUSES, HealthCode.SIGNER_ADDRESS_CHANGED), issue -> {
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
            invariants.beforeCommand(command.group(1));
            if (!Collections.disjoint(host.command(command.group(1)), REPEATED)) {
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
