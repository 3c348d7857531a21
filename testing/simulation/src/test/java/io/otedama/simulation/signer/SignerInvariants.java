package io.otedama.simulation.signer;

import io.otedama.chain.Network;
import io.otedama.signer.SignerNotice;
import io.otedama.simulation.world.Issue;
import io.otedama.simulation.world.RegtestCoin;
import io.otedama.simulation.world.UndividedDebts;
import io.otedama.simulation.world.World;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.regex.Pattern;

/** Checks that one signer never refuses an honest pool, raises no alarm without a cause, and leaves no allowance at a replaced address. */
final class SignerInvariants {
    private static final Pattern EXCESS = Pattern.compile("(\\w+)=(\\d+)");

    private static final Pattern MOVE = Pattern.compile("`otedama signer move [^`]+`");

    /** Up to one part in this many of the daily limit may stay at a former address that is still in use. */
    private static final int NEGLIGIBLE_DIVISOR = 100;

    /** The issues under which the wallet has income that the ledger has not credited. They need their own excuse. */
    private static final Pattern UNCREDITED = Pattern.compile("RESTORE_OPEN|FUNDS_REWARDS|REGION_LAGGING|^earnings");

    private static final Issue DEEP_REORGANISATION = new Issue("blocks", "BLOCKS_LOST", Map.of(), "");

    /** A split is rounded at each division and at each payment, by one base unit. */
    private static final long ROUNDING = 1_000;

    /** A signature is open for six blocks. */
    private static final int STATUS_STEPS = 4;

    /** The pool and the signer each need a round to notice that a cause has ended. */
    private static final int LAG_STEPS = 2;

    private final World world;
    private final SignerHost host;
    private final RegtestCoin coin;
    private final UndividedDebts debts;

    /** The allowances before the operator's commands since the last check, which may explain an unread notice. */
    private final Map<String, Long> beforeCommands = new HashMap<>();

    // The last step in which each cause applied.
    private int nodeDownStep = Integer.MIN_VALUE;
    private int outageStep = Integer.MIN_VALUE;
    private int poolDownStep = Integer.MIN_VALUE;
    private int uncreditedStep = Integer.MIN_VALUE;

    SignerInvariants(World world, SignerHost host) {
        this.world = world;
        this.host = host;
        this.coin = host.coin();
        this.debts = world.undividedDebts(coin);
    }

    void install() {
        world.excuses().allowIf("SIGNER_REFUSES", issue -> isOwn(issue) && isRefusalExplained(issue.detail()));
        world.excuses().allowIf("SIGNER_ADDRESS_CHANGED", issue -> isOwn(issue) && debts.hasChangedAddresses());
        for (String code : List.of("WALLET_UNREACHABLE", "FUNDS_UNVERIFIED")) {
            world.excuses().allowIf(code, issue -> isOwn(issue) && isRecent(outageStep));
        }
        world.on(World.Hook.STEP_BEGUN, this::check);
        world.on(World.Hook.FINISHED, this::check);
        world.on(World.Hook.FINISHED, this::checkReplacedAddresses);
        world.on(World.Hook.FINISHED, () -> {
            if (host.isInitialised() && host.status().orphans() > 0) {
                world.note(host + " has divisions of orphans, which never count");
            }
        });
    }

    private void checkReplacedAddresses() {
        if (host.isInitialised()
                && !Collections.disjoint(host.status().allowances().keySet(), debts.replacedAddresses())) {
            throw new AssertionError("one of the replaced addresses " + debts.replacedAddresses()
                    + " keeps an allowance: " + host.status());
        }
    }

    /** A change of address explains no new allowance. */
    void beforeCommand(String command) {
        if (command.startsWith("signer allow") && !isEach(command, this::isOwed)) {
            throw new AssertionError("health advises an allowance that no undivided debt explains: " + command);
        }
        host.status().allowances().forEach((address, amount) -> beforeCommands.merge(address, amount, Math::max));
    }

    private boolean isOwn(Issue issue) {
        return world.coinOf(issue).equals(coin);
    }

    private boolean isRecent(int step) {
        return step >= world.step() - LAG_STEPS;
    }

    private void check() {
        if (!host.isInitialised()) {
            return;
        }
        observeCauses();
        while (!host.notices().isEmpty()) {
            SignerNotice notice = host.notices().remove();
            world.note(host + " notifies " + notice.kind() + ": " + notice.message());
            if (!isExplained(notice)) {
                throw new AssertionError("no fault explains " + notice + "; " + host.status());
            }
        }
        beforeCommands.clear();
        if (world.step() % STATUS_STEPS == 0) {
            host.status().excess().forEach(this::checkExcess);
        }
    }

    /** Finds a missing division even if it is small enough for the budget. */
    private void checkExcess(String address, long excess) {
        if (!isOwedOrNotMovedYet(address, excess)) {
            throw new AssertionError(
                    "nothing explains a payment to " + address + " beyond its allowance: " + host.status());
        }
    }

    private boolean isOwed(String address, long excess) {
        long negligible = debts.predecessorsOf(address).isEmpty() ? 0 : host.dailyLimit() / NEGLIGIBLE_DIVISOR;
        return excess - ROUNDING - negligible <= debts.mostAt(address);
    }

    private boolean isOwedOrNotMovedYet(String address, long excess) {
        if (isOwed(address, excess)) {
            return true;
        }
        Map<String, Long> allowances = host.status().allowances();
        long left = debts.predecessorsOf(address).stream()
                .mapToLong(former ->
                        Math.max(allowances.getOrDefault(former, 0L), beforeCommands.getOrDefault(former, 0L)))
                .sum();
        return isOwed(address, excess - left);
    }

    private void observeCauses() {
        if (!host.isNodeUp()) {
            nodeDownStep = world.step();
        }
        if (!host.canServe()) {
            outageStep = world.step();
        }
        if (!world.host().isUp()) {
            poolDownStep = world.step();
        } else if (!world.isReachable(coin)
                || world.restores().awaitsSheet(coin)
                || Issue.of(world.host().health()).stream()
                        .anyMatch(issue -> UNCREDITED.matcher(issue.key()).find())) {
            uncreditedStep = world.step();
        }
    }

    private boolean isExplained(SignerNotice notice) {
        return switch (notice.kind()) {
            case STARTED, DAILY_REPORT -> true;
            case REFUSED -> isRefusalExplained(notice.message());
            case FAILING -> isRecent(nodeDownStep);
            case POOL_OFFLINE -> isRecent(poolDownStep);
            case UNDIVIDED -> isRecent(poolDownStep) || isRecent(outageStep) || isRecent(uncreditedStep);
            case UNSIGNED_SEND ->
                namesWithdrawal(notice.message())
                        || coin.replacements().stream().map(String::valueOf).anyMatch(notice.message()::contains)
                        || coin.thefts().stream().map(String::valueOf).anyMatch(notice.message()::contains)
                        || (world.excuses().covers(DEEP_REORGANISATION)
                                && host.earlierSends().stream().anyMatch(notice.message()::contains));
        };
    }

    /** A consolidation pays the operator nothing, and explains no notice. */
    private boolean namesWithdrawal(String message) {
        return message.contains(coin.addressOf("the operator"))
                && coin.operatorSends().stream().map(String::valueOf).anyMatch(message::contains);
    }

    /** The debts and fees must be enough to use up the budget, unless an address has changed, and each address that is named must be owed its excess. */
    private boolean isRefusalExplained(String text) {
        long maxFee = Network.named(coin.name()).orElseThrow().rules().fees().maxFee();
        long withoutFeeReserve =
                host.dailyLimit() - feeReserve(host.dailyLimit(), maxFee, coin.highestFee(), coin.addressCount());
        return (debts.hasChangedAddresses()
                        || debts.mostInTotal() > withoutFeeReserve - coin.feesOfWallet() - coin.stolen())
                && isEach(MOVE.matcher(text).replaceAll(""), this::isOwedOrNotMovedYet);
    }

    /** Follows the table in {@code docs/reference/signer.md}, and shares no code with the signer. */
    static long feeReserve(long dailyLimit, long defaultMaxFee, long paymentFee, int addresses) {
        long perByte = Math.max(1, defaultMaxFee / 100_000);
        long forInputsAndBumps = Math.min(dailyLimit / 10, 500 * perByte + 10 * paymentFee);
        return Math.min(dailyLimit / 2, forInputsAndBumps + 43 * perByte * addresses);
    }

    private static boolean isEach(String text, BiPredicate<String, Long> test) {
        return EXCESS.matcher(text)
                .results()
                .allMatch(named -> test.test(named.group(1), Long.parseLong(named.group(2))));
    }
}
