package io.otedama.signer.policy;

import static io.otedama.signer.policy.RejectedRequestException.require;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;

/**
 * The operator's request to take allowances from some addresses, and to give at most as much to others. What is maturing stays
 * a part of its reward, so it counts no earlier, and never if that reward is orphaned. The components are a stored format.
 */
public record Move(String reference, List<Part> from, List<Part> to) {
    /** Stands in for a reward's id where an amount is mature. */
    static final String MATURE = "";

    static final String OUTDATED = "; nothing was moved. Run the command that the pool's health shows now";

    /**
     * What one address gives or receives.
     *
     * @param maturing how much of the amount belongs to certain rewards, by the start of their ids. The rest, and the parts of
     *     rewards that have matured, come from what is mature, and then from the oldest rewards
     */
    public record Part(String address, long amount, Map<String, Long> maturing) {
        /** Removes this part from some amounts by reward, and returns what it has removed. */
        private Map<String, Long> takeFrom(Map<String, Long> available) {
            require(Amounts.total(maturing) <= amount, "the maturing parts of an amount exceed that amount");
            Map<String, Long> taken = new HashMap<>();
            maturing.forEach((reward, units) -> {
                if (available.keySet().stream().anyMatch(id -> id.startsWith(reward))) {
                    take(reward, units, available, taken);
                }
            });
            take("", amount - Amounts.total(taken), available, taken);
            return taken;
        }

        private void take(String idPrefix, long units, Map<String, Long> available, Map<String, Long> taken) {
            long missing = units;
            for (Map.Entry<String, Long> reward : available.entrySet()) {
                if (reward.getKey().startsWith(idPrefix)) {
                    long part = Math.min(missing, reward.getValue());
                    reward.setValue(reward.getValue() - part);
                    taken.merge(reward.getKey(), part, Long::sum);
                    missing -= part;
                }
            }
            require(
                    missing == 0,
                    "the old addresses' unused allowances lack " + missing + " of the " + amount + " base units"
                            + OUTDATED);
        }
    }

    /** Returns the change of each address's amount, by reward. */
    Map<String, Map<String, Long>> changes(ToLongFunction<String> unused, List<Event.Divided> maturing) {
        require(
                from.stream().map(Part::address).distinct().count() == from.size(),
                "an old address is listed twice; give its total once");
        Map<String, Map<String, Long>> changes = new HashMap<>();
        Map<String, Long> taken = new LinkedHashMap<>();
        for (Part part : from) {
            Map<String, Long> available = new LinkedHashMap<>();
            available.put(MATURE, Math.max(0, unused.applyAsLong(part.address)));
            maturing.forEach(division ->
                    available.put(division.reward().id(), division.amounts().getOrDefault(part.address, 0L)));
            Map<String, Long> units = part.takeFrom(available);
            available.keySet().forEach(reward -> taken.merge(reward, units.getOrDefault(reward, 0L), Amounts::add));
            units.forEach((reward, amount) -> add(changes, reward, part.address, -amount));
        }
        to.forEach(
                part -> part.takeFrom(taken).forEach((reward, amount) -> add(changes, reward, part.address, amount)));
        return changes;
    }

    private static void add(Map<String, Map<String, Long>> changes, String reward, String address, long amount) {
        if (amount != 0) {
            changes.computeIfAbsent(reward, unused -> new HashMap<>()).merge(address, amount, Long::sum);
        }
    }
}
