package io.otedama.bench.curve;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Locale;

/** A view of a {@link CurveCommand} report with the values that its chart needs. */
record Curve(JsonNode report) {
    /**
     * The fraction of the offered rate that counts as keeping up. The margin allows for randomness and for shares that
     * miss even a tiny difficulty.
     */
    private static final double KEPT_UP_FRACTION = 0.99;

    private static final int GIB_SHIFT = 30;

    /** One entry of {@code numbers.steps}. */
    record Step(JsonNode numbers) {
        /** Returns the value at a JSON pointer, or NaN if it was not measured. */
        double at(String pointer) {
            double value = numbers.at(pointer).asDouble(Double.NaN);
            return value < 0 ? Double.NaN : value;
        }

        double offered() {
            return at("/offeredPerSecond");
        }

        /** Returns whether the server accepted shares at the offered rate. */
        boolean keptUp() {
            return at("/acceptedPerSecond") >= KEPT_UP_FRACTION * offered();
        }
    }

    /**
     * Validates a report.
     *
     * @throws IllegalArgumentException naming the missing value
     */
    static Curve read(JsonNode report) {
        Curve curve = new Curve(report);
        List<Step> steps = curve.steps();
        for (int i = 0; i < steps.size(); i++) {
            if (!(steps.get(i).offered() > 0)) {
                throw new IllegalArgumentException(
                        "numbers.steps[" + i + "].offeredPerSecond is missing: this is not a curve report");
            }
        }
        if (steps.isEmpty() || !(curve.saturationRate() > 0)) {
            throw new IllegalArgumentException(
                    "numbers.steps or numbers.saturation is missing: this is not a curve report");
        }
        return curve;
    }

    /** Returns the steps in ascending order of rate. */
    List<Step> steps() {
        return report.at("/numbers/steps").valueStream().map(Step::new).toList();
    }

    /**
     * Returns the saturation throughput: the shares per second that the server accepted when each response triggered
     * the next share.
     */
    double saturationRate() {
        return report.at("/numbers/saturation/acceptedPerSecond").asDouble();
    }

    String title() {
        return "Saturation curve: " + text("/name");
    }

    String setup() {
        return count("/parameters/connections", "connection") + ", up to " + count("/parameters/depth", "share")
                + " in flight on each; " + seconds("seconds") + " per step after " + seconds("warmupSeconds")
                + " of warm-up";
    }

    String hostDescription() {
        return count("/machine/cores", "core") + " of " + text("/machine/cpuModel") + ", "
                + (report.at("/machine/memoryBytes").asLong() >> GIB_SHIFT) + " GiB, " + text("/machine/os");
    }

    String measurementDescription() {
        return "load generator on " + text("/machine/jdk") + "; measured " + text("/date");
    }

    private String text(String pointer) {
        return report.at(pointer).asText();
    }

    private String count(String pointer, String noun) {
        int number = report.at(pointer).asInt();
        return String.format(Locale.ROOT, "%,d %s%s", number, noun, number == 1 ? "" : "s");
    }

    private String seconds(String parameter) {
        return text("/parameters/" + parameter).replaceFirst("\\.0$", "") + " s";
    }
}
