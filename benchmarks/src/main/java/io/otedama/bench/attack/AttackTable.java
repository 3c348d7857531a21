package io.otedama.bench.attack;

import java.util.Locale;

/** Shows rows to people. */
final class AttackTable {
    static final String HEAD = "attack             accepted%  quiet p99     p99 ms   ratio   hiccup "
            + " attempts   refused    ended   open  messages   cpu us  heap MiB  verdict";

    private AttackTable() {}

    static String line(AttackRow row) {
        AttackRow.Outcome found = row.outcome();
        if (found == null) {
            return String.format(Locale.ROOT, "%-18s %s%n", row.attack(), "skipped: the pool has no such port");
        }
        AttackCount count = found.count();
        String flaws = found.under().isFlawless() ? "" : " (" + found.under().flaws() + ")";
        return String.format(
                Locale.ROOT,
                "%-18s %9s %10s %10s %7s %8s %9s %9s %8s %6s %9s %8s %9s  %s%n",
                row.attack(),
                decimal(1, 100 * found.rate()),
                decimal(2, found.quiet().p99Millis()),
                decimal(2, found.under().p99Millis()),
                decimal(1, found.latency()),
                decimal(1, found.machine().underHiccup()),
                count.attempts,
                count.failed + count.refused,
                count.ended,
                count.open,
                count.messages,
                Double.isNaN(found.cpuMicrosPerMessage()) ? "-" : decimal(0, found.cpuMicrosPerMessage()),
                found.heap().under() < 0
                        ? "?"
                        : decimal(1, AttackRow.mebibytes(found.heap().under())),
                row.verdict() + flaws);
    }

    private static String decimal(int digits, double value) {
        return String.format(Locale.ROOT, "%." + digits + "f", value);
    }
}
