package io.otedama.pool.data.simulate;

import io.otedama.simulator.SchemeReport;
import io.otedama.simulator.SimulatedMiner;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Miners with the same hashrate and days, for whom a table shows only the first.
 *
 * @param index that of the first in a scheme's list of miners
 */
record MinerGroup(int index, String name, int size) {
    static List<MinerGroup> of(SchemeReport scheme) {
        Map<SimulatedMiner, MinerGroup> groups = new LinkedHashMap<>();
        for (int index = 0; index < scheme.miners().size(); index++) {
            SimulatedMiner miner = scheme.miners().get(index).miner();
            groups.merge(
                    new SimulatedMiner("", miner.hashrate(), miner.fromDay(), miner.untilDay()),
                    new MinerGroup(index, miner.name(), 1),
                    (first, next) -> new MinerGroup(first.index, first.name, first.size + 1));
        }
        return List.copyOf(groups.values());
    }

    SchemeReport.Miner in(SchemeReport scheme) {
        return scheme.miners().get(index);
    }

    String label() {
        return size == 1 ? name : name + " (1 of " + size + ")";
    }
}
