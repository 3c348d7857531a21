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
 * The device and difficulty that a Stratum V1 miner has reported to the proxy, translated for Stratum V2. Immutable.
 *
 * @param userAgent the user agent from {@code mining.subscribe}, or empty if there was none
 * @param requested the requested difficulty, or null if there is none
 * @param fixed whether that difficulty is fixed rather than a starting value
 * @param minimum the miner's minimum difficulty
 */
record MinerProfile(String userAgent, @Nullable Difficulty requested, boolean fixed, Difficulty minimum) {
    static final MinerProfile UNKNOWN = new MinerProfile("", null, false, Difficulty.MIN);

    /** The share interval that a suggested difficulty is assumed to aim for; it is what pools typically target. */
    private static final float SHARE_SECONDS = 5;

    /**
     * No chain has shorter addresses. Length is used because the pool may support chains that this process does not
     * know.
     */
    static final int MIN_ADDRESS_CHARS = 25;

    /** Parsing a number takes quadratic time. */
    private static final int MAX_DIFFICULTY_CHARS = 100;

    private static final Pattern ADDRESS = Pattern.compile("[A-Za-z0-9:]{" + MIN_ADDRESS_CHARS + ",}");

    private static final BigInteger HASH_SPACE = BigInteger.ONE.shiftLeft(256);

    MinerProfile withUserAgent(String reported) {
        StringBuilder printable = new StringBuilder();
        reported.chars()
                .filter(c -> c >= ' ' && c <= '~')
                .limit(Device.MAX_BYTES)
                .forEach(printable::appendCodePoint);
        return new MinerProfile(printable.toString(), requested, fixed, minimum);
    }

    /**
     * Returns a profile with the suggested difficulty, or this profile if the text is not a difficulty or the password
     * has fixed one.
     */
    MinerProfile withSuggestedDifficulty(String difficulty) {
        return fixed || difficulty.length() > MAX_DIFFICULTY_CHARS
                ? this
                : Calls.parsed(() -> new MinerProfile(userAgent, Difficulty.of(difficulty), false, minimum))
                        .orElse(this);
    }

    /**
     * Returns the user name with the merged-mining addresses from the password appended. Stratum V2 has no passwords,
     * and pools also look for these addresses in the name.
     */
    static String userIdentity(String user, String password) {
        StringBuilder name = new StringBuilder(user.strip());
        for (Map.Entry<String, String> option : PasswordList.read(password)) {
            if (isPoolOption(option)) {
                name.append('.').append(option.getKey()).append('=').append(option.getValue());
            }
        }
        for (String word : PasswordList.words(password)) {
            // Anything else may be a secret.
            if (ADDRESS.matcher(word).matches() && Network.known().stream().anyMatch(Address.validityOf(word))) {
                name.append('.').append(word);
            }
        }
        return name.toString();
    }

    /**
     * Returns whether the option's value looks like an address or its key names a coin. The pool validates the value.
     */
    private static boolean isPoolOption(Map.Entry<String, String> option) {
        String key = option.getKey();
        return ADDRESS.matcher(option.getValue()).matches()
                || Network.known().stream()
                        .anyMatch(network -> key.equalsIgnoreCase(network.name())
                                || key.equalsIgnoreCase(network.rules().ticker()));
    }

    /** Returns a profile with the difficulties that the login options request. */
    MinerProfile withOptions(PasswordOptions options) {
        Difficulty preferred = options.fixed() == null ? options.start() : options.fixed();
        return new MinerProfile(
                userAgent,
                preferred == null ? requested : preferred,
                options.fixed() != null,
                Objects.requireNonNullElse(options.minimum(), minimum));
    }

    /**
     * Returns the hashrate (hashes per second) at which a pool chooses the power of two at or above the requested
     * difficulty, or null if none was requested. With a lower pool difficulty, the miner would be credited for less
     * work than it does.
     */
    @Nullable
    Float hashrate(long shareMultiplier) {
        if (requested == null) {
            return null;
        }
        BigInteger target = roundedUp(requested).toTarget(shareMultiplier).toBigInteger();
        double hashes = HASH_SPACE.divide(target.add(BigInteger.ONE)).doubleValue() + 1;
        // Round up to a whole number: if the value fell short, a pool that rounds down would choose half the intended
        // power of two.
        return Math.nextUp((float) Math.ceil(hashes / SHARE_SECONDS));
    }

    private static Difficulty roundedUp(Difficulty difficulty) {
        return difficulty.toPowerOfTwo().equals(difficulty)
                ? difficulty
                : Difficulty.of(difficulty.toBigDecimal().multiply(BigDecimal.valueOf(2)))
                        .toPowerOfTwo();
    }

    /**
     * Returns the {@code max_target} of the miner's channel. There is no limit if the network difficulty is below the
     * miner's minimum, because the miner would then not submit some blocks.
     */
    Target maxTarget(long shareMultiplier, Target network) {
        Target floor = (fixed && requested != null ? requested.max(minimum) : minimum).toTarget(shareMultiplier);
        return floor.compareTo(network) < 0 ? Target.MAX : floor;
    }

    /**
     * Describes the login options that are not passed to the pool, or returns an empty string if there are none.
     *
     * @param log receives the same description, unless it is empty
     */
    static String describeIgnoredOptions(PasswordOptions options, String password, Consumer<String> log) {
        List<String> keys = PasswordList.read(password).stream()
                .filter(option -> !isPoolOption(option) && PasswordList.isOtherWish(option.getKey(), option.getValue()))
                .map(option -> option.getKey() + "=")
                .toList();
        String remark = PasswordList.join(options.remark(), PasswordList.remark(keys, List.of("TICKER")));
        if (!remark.isEmpty()) {
            log.accept("has an option that is not passed to the pool: " + RepeatLog.clean(remark));
        }
        return remark;
    }

    /**
     * Returns the target to send to the miner for the given pool target: the requested difficulty, or else a power of
     * two. A starting difficulty applies until the pool raises the difficulty beyond it. The result is never harder
     * than the pool's target, so no work is lost.
     */
    ShareTarget minerTargetFor(Target poolTarget, long shareMultiplier) {
        Difficulty power = Difficulty.powerOfTwoFor(poolTarget, shareMultiplier);
        Difficulty preferred =
                requested != null && (fixed || power.compareTo(roundedUp(requested)) <= 0) ? requested : power;
        ShareTarget minerTarget = ShareTarget.of(preferred.max(minimum), shareMultiplier);
        return minerTarget.target().compareTo(poolTarget) >= 0 ? minerTarget : ShareTarget.of(power, shareMultiplier);
    }

    /** Splits the user agent into vendor and hardware. Pools rejoin the two with a slash to identify the miner. */
    Device device() {
        int slash = userAgent.indexOf('/');
        String vendor = slash < 0 ? userAgent : userAgent.substring(0, slash);
        String hardware = slash < 0 ? "" : userAgent.substring(slash + 1);
        return new Device(vendor, hardware, Device.OTEDAMA.firmware(), "");
    }
}
