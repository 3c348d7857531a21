package io.otedama.stratum.proxy;

import io.otedama.chain.Address;
import io.otedama.chain.Difficulty;
import io.otedama.chain.Network;
import io.otedama.chain.ShareTarget;
import io.otedama.chain.Target;
import io.otedama.internal.Calls;
import io.otedama.security.PasswordList;
import io.otedama.security.RepeatLog;
import io.otedama.session.PasswordOptions;
import io.otedama.stratum.client.sv2.Device;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * What a Stratum V1 miner has told the proxy about its device and difficulty, translated for Stratum V2. Immutable.
 *
 * @param userAgent of {@code mining.subscribe}; empty when it gave none
 * @param asked the difficulty that it asked for; null: none
 * @param fixed whether that difficulty is fixed rather than a starting value
 * @param minimum its minimum difficulty
 */
@SuppressWarnings("removal")
record MinerProfile(String userAgent, @Nullable Difficulty asked, boolean fixed, Difficulty minimum) {
    static final MinerProfile UNKNOWN = new MinerProfile("", null, false, Difficulty.MIN);

    /** Seconds between two shares that a miner has in mind when it suggests a difficulty: what pools aim at. */
    private static final float SHARE_SECONDS = 5;

    /** Shorter texts are no addresses on any chain; the pool may know chains that this process does not. */
    static final int MIN_ADDRESS_CHARS = 25;

    private static final Pattern ADDRESS = Pattern.compile("[A-Za-z0-9:]{" + MIN_ADDRESS_CHARS + ",}");

    private static final BigInteger HASHES = BigInteger.ONE.shiftLeft(256);

    MinerProfile named(String said) {
        String printable = said.replaceAll("[^ -~]", "");
        return new MinerProfile(
                printable.substring(0, Math.min(printable.length(), Device.MAX_BYTES)), asked, fixed, minimum);
    }

    /** The same when the text is no difficulty, or the password has fixed one. */
    MinerProfile suggesting(String difficulty) {
        return fixed
                ? this
                : Calls.parsed(() -> new MinerProfile(userAgent, Difficulty.of(difficulty), false, minimum))
                        .orElse(this);
    }

    /**
     * The user name, with the addresses on merged chains that the password names: Stratum V2 has no passwords, and pools look for
     * them in the name as well.
     */
    static String userIdentity(String user, String password) {
        StringBuilder name = new StringBuilder(user.strip());
        for (Map.Entry<String, String> option : PasswordList.read(password)) {
            if (isForThePool(option)) {
                name.append('.').append(option.getKey()).append('=').append(option.getValue());
            }
        }
        for (String word : PasswordList.words(password)) {
            if (ADDRESS.matcher(word).matches() && Address.fault(word).isEmpty()) { // anything else may be a secret
                name.append('.').append(word);
            }
        }
        return name.toString();
    }

    /** An address, or what belongs to a coin: whether that one is right is the pool's to judge. */
    private static boolean isForThePool(Map.Entry<String, String> option) {
        String key = option.getKey();
        return ADDRESS.matcher(option.getValue()).matches()
                || Network.known().stream()
                        .anyMatch(network -> key.equalsIgnoreCase(network.name())
                                || key.equalsIgnoreCase(network.rules().ticker()));
    }

    /** The same with the difficulties that a login asks for. */
    MinerProfile wishing(PasswordOptions wishes) {
        Difficulty wish = wishes.fixed() == null ? wishes.start() : wishes.fixed();
        return new MinerProfile(
                userAgent,
                wish == null ? asked : wish,
                wishes.fixed() != null,
                Objects.requireNonNullElse(wishes.minimum(), minimum));
    }

    /**
     * Hashes per second at which a pool chooses the power of two at or above what was asked for; null when nothing was. Below it the
     * miner would be credited less than it works for.
     */
    @Nullable
    Float hashrate(long shareMultiplier) {
        if (asked == null) {
            return null;
        }
        BigInteger target = roundedUp(asked).toTarget(shareMultiplier).toBigInteger();
        double hashes = HASHES.divide(target.add(BigInteger.ONE)).doubleValue() + 1;
        // whole, and never less than was meant: a pool that rounds down would make half of a power of two
        return Math.nextUp((float) Math.ceil(hashes / SHARE_SECONDS));
    }

    private static Difficulty roundedUp(Difficulty difficulty) {
        return difficulty.toPowerOfTwo().equals(difficulty)
                ? difficulty
                : Difficulty.of(difficulty.toBigDecimal().multiply(BigDecimal.valueOf(2)))
                        .toPowerOfTwo();
    }

    /** The {@code max_target} of its channel. None where the network asks for less: the miner would keep blocks to itself. */
    Target easiest(long shareMultiplier, Target network) {
        Target floor = (fixed && asked != null ? asked.max(minimum) : minimum).toTarget(shareMultiplier);
        return floor.compareTo(network) < 0 ? Target.MAX : floor;
    }

    /**
     * What of a login's wishes no pool will hear of; empty when that is nothing.
     *
     * @param log is told the same, unless it is nothing
     */
    static String unclear(PasswordOptions wishes, String password, Consumer<String> log) {
        List<String> keys = PasswordList.read(password).stream()
                .filter(option -> !isForThePool(option) && PasswordList.isOtherWish(option.getKey(), option.getValue()))
                .map(option -> option.getKey() + "=")
                .toList();
        String remark = PasswordList.join(wishes.remark(), PasswordList.remark(keys, List.of("TICKER")));
        if (!remark.isEmpty()) {
            log.accept("has an option that is not passed to the pool: " + RepeatLog.clean(remark));
        }
        return remark;
    }

    /**
     * What it is told where a pool wants that target: what it asked for, or else a power of two. A start holds until the pool has
     * moved on from it. Never more than the pool wants, so no work is lost.
     */
    ShareTarget toldFor(Target wanted, long shareMultiplier) {
        Difficulty power = Difficulty.powerOfTwoFor(wanted, shareMultiplier);
        Difficulty own = asked != null && (fixed || power.compareTo(roundedUp(asked)) <= 0) ? asked : power;
        ShareTarget told = ShareTarget.of(own.max(minimum), shareMultiplier);
        return told.target().compareTo(wanted) >= 0 ? told : ShareTarget.of(power, shareMultiplier);
    }

    /** Pools join vendor and hardware with a slash again, and know the miner by it. */
    Device device() {
        int slash = userAgent.indexOf('/');
        String vendor = slash < 0 ? userAgent : userAgent.substring(0, slash);
        String hardware = slash < 0 ? "" : userAgent.substring(slash + 1);
        return new Device(vendor, hardware, Device.OTEDAMA.firmware(), "");
    }
}
