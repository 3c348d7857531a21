package io.otedama.simulation.year;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.payment.PaymentPolicy;
import io.otedama.simulation.feature.Upstream;
import io.otedama.simulation.oracle.Terms;
import io.otedama.simulation.world.Commands;
import io.otedama.simulation.world.CrashImage;
import io.otedama.simulation.world.Settings;
import io.otedama.simulation.world.World;
import io.otedama.testkit.FreePort;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.yaml.snakeyaml.Yaml;

/** The settings that the real {@code init} writes, what they promise to miners, and how the operator changes them. */
final class Installation {
    private static final Pattern PAYOUT =
            Pattern.compile("(solo|tides|pplns(?=.*underfull=scale)):?(?:fee=([\\d.]+)%)?,?(underfull=scale)?");
    private static final int TIDES_WINDOW = 8;
    private static final int PPLNS_WINDOW = 2;

    private final World world;
    private final Settings settings;
    private final Optional<Upstream> upstream;

    Installation(World world) {
        this.world = world;
        this.settings = world.settings();
        this.upstream = world.choices().isChosen("upstreams")
                ? Optional.of(new Upstream(world, "upstream", true))
                : Optional.empty();
        settings.remove("address");
        try {
            runInit().forEach(settings::set);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        settings.set("listen", "127.0.0.1:0").set("http", "127.0.0.1:0");
        if (settings.has("backup")) {
            settings.section("backup").put("sameDevice", true);
        }
        upstream.ifPresent(source -> {
            source.setPaysTo((String) settings.sections("upstreams").get(0).get("paysTo"), false);
            source.acceptBlocks();
            world.fleet().addSource(source);
            world.fleet().removeOwnSource();
        });
        announceTerms();
        PaymentPolicy policy = PaymentPolicy.defaults();
        boolean minersPayFees = settings.has("payments")
                && "miners".equals(settings.section("payments").get("fee"));
        world.setPaymentTerms(
                world.coin(),
                new World.PaymentTerms(
                        policy.threshold(), (int) policy.interval().dividedBy(World.STEP), minersPayFees));
    }

    private Map<String, Object> runInit() throws IOException {
        // The chain's placeholders are so old that the node would seem to be cut off.
        world.coin().mineForeignBlock();
        int fee = world.choices().number("feePercent", List.of(0, 1, 2));
        List<String> words = new ArrayList<>(List.of(
                "init", "--yes", "--log-level", "warn", "--node", world.coin().url()));
        words.addAll(List.of(
                "--config",
                file().toString(),
                "--data",
                world.directory().resolve("data").toString()));
        words.addAll(List.of("--listen", "127.0.0.1:" + FreePort.find(), "--http", "127.0.0.1:" + FreePort.find()));
        words.addAll(List.of("--fee", String.valueOf(fee)));
        if (!world.choices().isChosen("solo")) {
            Path backup = createBackupTarget();
            words.addAll(List.of("--wallet", "otedama", "--backup-to", backup.toString()));
            words.addAll(modeOfPayingPool());
        } else if (fee > 0) {
            words.addAll(List.of("--address", world.coin().newWalletAddress()));
        }
        world.time().runWithTimers(() -> Commands.run(words.toArray(String[]::new)));
        return new Yaml().load(Files.readString(file()));
    }

    /**
     * With named accounts, only a backup on another device lets a withdrawal from the stopped pool pass without a hold. The world's
     * directory is in memory, and the temporary one on a disk.
     */
    private Path createBackupTarget() throws IOException {
        if (upstream.isEmpty()) {
            return Files.createDirectory(world.directory().resolve("target"));
        }
        Path target = Files.createTempDirectory("otedama-simulation-backup");
        world.onClose(() -> CrashImage.delete(target));
        return target;
    }

    private List<String> modeOfPayingPool() {
        if (upstream.isPresent()) {
            return List.of("--mode", "hosting", "--upstream", upstream.get().open(), "--user", "farm");
        }
        return world.choices().chance("pplns", 50)
                ? List.of("--mode", "shared", "--scheme", "pplns")
                : List.of("--mode", "shared");
    }

    private Matcher payout() {
        Matcher payout = PAYOUT.matcher((String) settings.get("payout"));
        assertThat(payout.matches())
                .as("the oracle knows %s", settings.get("payout"))
                .isTrue();
        return payout;
    }

    private void announceTerms() {
        Matcher payout = payout();
        int fee = payout.group(2) == null
                ? 0
                : new BigDecimal(payout.group(2)).movePointRight(2).intValueExact();
        world.oracle()
                .setTerms(
                        switch (payout.group(1)) {
                            case "solo" -> new Terms(Terms.Scheme.SOLO, 1, fee, true, 100);
                            case "tides" -> new Terms(Terms.Scheme.TIDES, TIDES_WINDOW, fee, true, 100);
                            // At a constant difficulty, pplns with a scaled window divides as tides does.
                            default -> new Terms(Terms.Scheme.TIDES, PPLNS_WINDOW, fee, false, 100);
                        });
    }

    Optional<Upstream> upstream() {
        return upstream;
    }

    Path file() {
        return world.directory().resolve("pool.yaml");
    }

    /** Returns an amount as people write it. */
    static String coins(long amount) {
        return BigDecimal.valueOf(amount, 8).stripTrailingZeros().toPlainString() + " SIM";
    }

    void setFee(int basisPoints) {
        Matcher payout = payout();
        String others = payout.group(3) == null ? "" : "," + payout.group(3);
        settings.set("payout", payout.group(1) + ":fee=" + BigDecimal.valueOf(basisPoints, 2) + "%" + others);
        announceTerms();
    }

    /** Runs {@code check} on the changed settings, and restarts the pool. */
    void apply() {
        world.host().stop();
        run("check");
        world.supervise();
    }

    void run(String... words) {
        world.note("the operator runs " + String.join(" ", words));
        world.time().runWithTimers(() -> world.host().command(words));
    }
}
