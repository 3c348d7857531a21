package io.otedama.stratum.proxy;

import io.otedama.chain.Address;
import io.otedama.chain.Difficulty;
import io.otedama.chain.Network;
import io.otedama.chain.ShareTarget;
import io.otedama.chain.Target;
import io.otedama.security.PasswordList;
import io.otedama.security.RepeatLog;
import io.otedama.session.PasswordOptions;
import io.otedama.stratum.client.sv2.Device;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * What a machine says of itself over Stratum V1, in the words of Stratum V2. Immutable.
 *
 * @param userAgent of {@code mining.subscribe}; empty when it gave none
 * @param hashrate hashes per second, by the difficulty that it suggested; null when it suggested none
 * @param easiest target that it wants
 */
@SuppressWarnings("removal")
record Machine(String userAgent, @Nullable Float hashrate, Target easiest) {
    static final Machine UNKNOWN = new Machine("", null, Target.MAX);

    /** Seconds between two shares that a machine has in mind when it suggests a difficulty: what pools aim at. */
    private static final float SHARE_SECONDS = 5;

    /** Shorter texts are no addresses on any chain; the pool may know chains that this process does not. */
    static final int MIN_ADDRESS_CHARS = 25;

    private static final Pattern ADDRESS = Pattern.compile("[A-Za-z0-9:]{" + MIN_ADDRESS_CHARS + ",}");

    private static final BigInteger HASHES = BigInteger.ONE.shiftLeft(256);

    Machine named(String said) {
        String printable = said.replaceAll("[^ -~]", "");
        return new Machine(printable.substring(0, Math.min(printable.length(), Device.MAX_BYTES)), hashrate, easiest);
    }

    /** The same when the text is no difficulty. */
    Machine suggesting(String difficulty, long shareMultiplier) {
        try {
            Target target = Difficulty.of(difficulty).toTarget(shareMultiplier);
            float hashes =
                    HASHES.divide(target.toBigInteger().add(BigInteger.ONE)).floatValue();
            // never less than was meant: a pool that rounds down would make half of a power of two
            return new Machine(userAgent, Math.nextUp(Math.nextUp(hashes) / SHARE_SECONDS), easiest);
        } catch (IllegalArgumentException e) {
            return this;
        }
    }

    /**
     * The user name, with the addresses on merged chains that the password names: Stratum V2 has no passwords, and pools look for
     * them in the name as well.
     */
    static String userIdentity(String user, String password) {
        StringBuilder name = new StringBuilder(user);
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

    /** The same with the difficulties that a login asks for: a pool hears of them as of a hash rate and a target. */
    Machine wishing(PasswordOptions wishes, long shareMultiplier) {
        Difficulty difficulty = wishes.fixed() == null ? wishes.start() : wishes.fixed();
        Difficulty least = wishes.minimum();
        Machine bounded = least == null ? this : new Machine(userAgent, hashrate, least.toTarget(shareMultiplier));
        return difficulty == null ? bounded : bounded.suggesting(difficulty.toString(), shareMultiplier);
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
            log.accept("has a wish that no pool hears of: " + RepeatLog.clean(remark));
        }
        return remark;
    }

    /** What it is told where a pool wants that target: its own wish, or else a power of two. Rounded down: nothing is lost. */
    ShareTarget toldFor(Target wanted, long shareMultiplier) {
        Difficulty power = Difficulty.powerOfTwoFor(wanted, shareMultiplier);
        Difficulty told = wanted.equals(easiest)
                ? Difficulty.ofTarget(wanted, shareMultiplier).max(power)
                : power;
        return ShareTarget.of(told, shareMultiplier);
    }

    /** Pools join vendor and hardware with a slash again, and know the machine by it. */
    Device device() {
        int slash = userAgent.indexOf('/');
        String vendor = slash < 0 ? userAgent : userAgent.substring(0, slash);
        String hardware = slash < 0 ? "" : userAgent.substring(slash + 1);
        return new Device(vendor, hardware, Device.OTEDAMA.firmware(), "");
    }
}
