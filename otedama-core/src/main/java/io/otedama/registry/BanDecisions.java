package io.otedama.registry;

import io.otedama.internal.RecentMap;
import io.otedama.ledger.StateReader;
import io.otedama.ledger.StateWriter;
import io.otedama.spi.BanDecisionRecord;
import io.otedama.spi.PoolControl.Ban;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The operator's latest decision about each network that it has banned or unbanned. They are part of the ledger's state so that
 * they outlast their journal records. Not thread-safe.
 */
public final class BanDecisions {
    /** Beyond this, the oldest decisions stay on the hosts that already have them. */
    private static final int MAX_DECISIONS = 20_000;

    private final Map<String, Decision> byNetwork = RecentMap.byAge(MAX_DECISIONS);

    /**
     * @param sequence that of its journal record
     * @param ban null if the operator has lifted the ban
     */
    public record Decision(
            long sequence, String network, @Nullable Ban ban) {}

    void apply(BanDecisionRecord record) {
        add(new Decision(record.sequence(), record.network(), record.ban().orElse(null)));
    }

    private void add(Decision decision) {
        byNetwork.remove(decision.network());
        byNetwork.put(decision.network(), decision);
    }

    /** Returns the decisions that follow a journal record, oldest first. */
    public List<Decision> after(long sequence) {
        return byNetwork.values().stream()
                .filter(decision -> decision.sequence() > sequence)
                .toList();
    }

    public void write(StateWriter out) {
        out.putInt(byNetwork.size());
        for (Decision decision : byNetwork.values()) {
            Ban ban = decision.ban();
            out.putLong(decision.sequence()).putBytes(decision.network().getBytes(StandardCharsets.UTF_8));
            out.putInt(ban == null ? 0 : ban.times());
            if (ban != null) {
                out.putLong(ban.sinceMillis()).putLong(ban.untilMillis());
                out.putBytes(ban.reason().getBytes(StandardCharsets.UTF_8));
            }
        }
    }

    public void read(StateReader in) {
        for (int i = in.getInt(); i > 0; i--) {
            long sequence = in.getLong();
            String network = readText(in);
            int times = in.getInt();
            Ban ban = times == 0 ? null : new Ban(network, in.getLong(), in.getLong(), times, readText(in));
            add(new Decision(sequence, network, ban));
        }
    }

    private static String readText(StateReader in) {
        return new String(in.getBytes(), StandardCharsets.UTF_8);
    }
}
