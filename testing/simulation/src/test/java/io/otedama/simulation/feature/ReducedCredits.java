package io.otedama.simulation.feature;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.otedama.Correction;
import io.otedama.Deposit;
import io.otedama.Treasury;
import io.otedama.health.HealthCode;
import io.otedama.simulation.world.Coin;
import io.otedama.simulation.world.Feature;
import io.otedama.simulation.world.World;
import java.math.BigDecimal;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.LoggerFactory;

/**
 * After a restore by the released procedure, the pool may take part of an upstream payment's cost from the miners whom it had not paid. The operator
 * makes up for that out of its own pocket, knowing only what the log says.
 */
public final class ReducedCredits implements Feature {
    private static final Pattern REDUCED = Pattern.compile("^The credits to (\\S+) are now reduced by ([0-9.]+) ");
    private static final Pattern ENDED = Pattern.compile("^The reduction of the credits to (\\S+) ");
    private static final int MARGINS_PER_SUBSIDY = 100;

    /** In base units, by account. Written by the thread that logs. */
    private final Map<String, Long> logged = new ConcurrentSkipListMap<>();

    private Map<String, Long> seenLastTime = Map.of();
    private World world;
    private long sentToWallet;
    private long depositedSinceBackup;
    private int deposits;

    @Override
    public void install(World newWorld) {
        world = newWorld;
        if (!world.choices().isChosen("upstreams") || world.restores().usesSheet()) {
            return;
        }
        followLog();
        world.operator().on(HealthCode.CREDITS_REDUCED, issue -> makeUp());
        world.on(World.Hook.BACKED_UP, () -> depositedSinceBackup = 0);
        world.on(World.Hook.RESTORED, () -> {
            world.excuses().allowAlways("CREDITS_REDUCED");
            world.addOutsideFunds(world.coin(), depositedSinceBackup);
            depositedSinceBackup = 0;
            logged.clear();
        });
    }

    private void followLog() {
        AppenderBase<ILoggingEvent> reader = new AppenderBase<>() {
            @Override
            protected void append(ILoggingEvent event) {
                read(event.getFormattedMessage());
            }
        };
        Logger logger = (Logger) LoggerFactory.getLogger("io.otedama");
        reader.start();
        logger.addAppender(reader);
        world.onClose(() -> logger.detachAppender(reader));
    }

    private void read(String line) {
        Matcher reduced = REDUCED.matcher(line);
        Matcher ended = ENDED.matcher(line);
        if (reduced.find()) {
            BigDecimal coins = new BigDecimal(reduced.group(2));
            logged.put(
                    reduced.group(1),
                    coins.movePointRight(world.coin().decimals()).longValueExact());
        } else if (ended.find()) {
            logged.remove(ended.group(1));
        }
    }

    /** Acts only on amounts that have stopped changing, because the log follows an assignment with some delay. */
    private void makeUp() {
        Treasury treasury = world.poolCoin(world.coin()).treasury();
        Map<String, Long> amounts = treasury.earnings().join().unassigned() > 0 ? Map.of() : Map.copyOf(logged);
        boolean isStable = amounts.equals(seenLastTime);
        seenLastTime = amounts;
        if (isStable && !amounts.isEmpty() && fundFeeAccount(treasury, amounts)) {
            logged.forEach(this::credit);
        }
    }

    /** Returns whether {@code pool:fee} covers the amounts. Coins are booked on the visit after they were sent. */
    private boolean fundFeeAccount(Treasury treasury, Map<String, Long> amounts) {
        Coin coin = world.coin();
        if (coin.isCongested() || !world.isReachable(coin)) {
            return false;
        }
        if (sentToWallet > 0) {
            treasury.deposit(new Deposit("pool:fee", sentToWallet, "reduced credits", "deposit-" + deposits));
            if (!world.host().isUp()) {
                return false;
            }
            world.addOutsideFunds(coin, -sentToWallet);
            depositedSinceBackup += sentToWallet;
            sentToWallet = 0;
            deposits++;
        }
        long missing = amounts.values().stream().mapToLong(Long::longValue).sum()
                - treasury.finances().join().fees();
        if (missing > 0) {
            sentToWallet = missing + coin.subsidy() / MARGINS_PER_SUBSIDY;
            world.fundWallet(coin, sentToWallet);
        }
        return missing <= 0;
    }

    /** If the pool is killed before the credit is durable, its next start logs the reduction again. */
    private void credit(String account, long amount) {
        if (world.host().isUp()) {
            world.note("the operator makes up for a reduction of " + amount + " to " + account);
            world.poolCoin(world.coin())
                    .corrections()
                    .write(new Correction("pool:fee", account, amount, "restore", true));
            logged.remove(account);
        }
    }
}
