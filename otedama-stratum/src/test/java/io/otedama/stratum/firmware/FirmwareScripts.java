package io.otedama.stratum.firmware;

import io.otedama.chain.Difficulty;
import io.otedama.stratum.v2.message.SetupFlags;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/**
 * The quirks of firmware and hashrate services that a pool must tolerate, each as a short script derived from its
 * source. Add an entry for each new one. Every script connects from its own address, and every share that it finds must
 * be accepted.
 */
final class FirmwareScripts {
    /** The behaviour of a miner. */
    interface Behaviour<M> {
        void run(M miner) throws IOException;
    }

    /** @param source where this behaviour is documented */
    record Script<M>(String name, String source, Behaviour<M> behaviour) {
        @Override
        public String toString() {
            return name;
        }
    }

    static final List<Script<ScriptedV1Miner>> V1 = List.of(
            new Script<>(
                    "NerdMiner: cuts coinbases to 255 bytes and lines to 4,096",
                    "BitMaker-hub/NerdMiner_v2 src/utils.cpp:231, src/stratum.h:15",
                    miner -> miner.truncatesCoinbasesTo(255)
                            .readsLinesUpTo(4_096)
                            .subscribes("NerdMinerV2/1.8.3")
                            .authorizes("x")
                            .hasDifficultyAtMost("0.00015")
                            .mines(1)),
            new Script<>(
                    "NerdMiner 1.7.0: leaves out leading zeros",
                    "BitMaker-hub/NerdMiner_v2 1.7.0, getNextExtranonce2 and tx_mining_submit",
                    miner -> miner.truncatesCoinbasesTo(255)
                            .omitsLeadingZeros()
                            .subscribes("NerdMinerV2/1.7.0")
                            .authorizes("x")
                            .mines(1)),
            new Script<>(
                    "HAN solo miner: the same under another name",
                    "BitMaker-hub/NerdMiner_v2 src/stratum.cpp:61",
                    miner -> miner.truncatesCoinbasesTo(255)
                            .subscribes("HAN_SOLOminer/1.8.3")
                            .authorizes("x")
                            .mines(1)),
            new Script<>(
                    "LeafMiner: sends 4 bytes of extranonce2 whatever it is told, and cuts lines to 2,047",
                    "matteocrippa/leafminer src/model/job.cpp:91, src/network/network.cpp:16",
                    miner -> miner.sendsExtranonce2Of(4)
                            .readsLinesUpTo(2_047)
                            .subscribes("LeafMiner/0.0.17")
                            .authorizes("x")
                            .mines(1)),
            new Script<>(
                    "Bitaxe 2.0.5: says all at once and takes the next line for the answer",
                    "bitaxeorg/ESP-Miner#80, components/stratum/mining.c, main/tasks/asic_result_task.c:78",
                    miner -> miner.crashesAbove(7_000)
                            .rolls(0x00002000)
                            .pipelinesHandshake("bitaxe/BM1366/v2.0.5")
                            .mines(3)),
            new Script<>(
                    "Antminer S21 through MiningRigRentals: rolls versions and never asks",
                    "OCEAN-xyz/datum_gateway#214",
                    miner -> miner.crashesAbove(2_250)
                            .rolls(0x00002000)
                            .subscribes("Antminer S21/Tue Mar 19 2024")
                            .authorizes("x")
                            .mines(12)),
            new Script<>(
                    "MiningRigRentals under a name of its own, which is assumed",
                    "OCEAN-xyz/datum_gateway#214, of a machine rented there",
                    miner -> miner.crashesAbove(750)
                            .rolls(0x1fffe000)
                            .subscribes("MiningRigRentals.com/1.0")
                            .authorizes("x")
                            .mines(3)),
            new Script<>(
                    "NiceHash: refuses easy work, large coinbases and short extranonces",
                    "OCEAN-xyz/datum_gateway src/datum_stratum.c:1699, btccom/btcpool#112",
                    miner -> miner.crashesAbove(500)
                            .subscribes("NiceHash/1.0.0")
                            .hasExtranonce2OfAtLeast(4)
                            .authorizes("x")
                            .hasDifficultyAtLeast("500000")),
            new Script<>(
                    "cgminer: asks for version bits, rolls none and says so",
                    "ckolivas/cgminer util.c, configure_stratum_mining",
                    miner -> miner.rolls(0)
                            .configures("{\"version-rolling.mask\":\"ffffffff\"}")
                            .subscribes("cgminer/4.12.0")
                            .authorizes("x")
                            .mines(3)),
            new Script<>(
                    "bfgminer: begins each job that it is sent from the start",
                    "luke-jr/bfgminer util.c:2708",
                    miner -> miner.subscribes("bfgminer/5.5.0")
                            .authorizes("x")
                            .mines(3)
                            .sendsInvalidShares(22)
                            .restartsNonceOnNextJob()
                            .mines(3)),
            new Script<>(
                    "cpuminer: finds nothing for a quarter of an hour, and says nothing",
                    "pooler/cpuminer: sends nothing but shares",
                    miner -> miner.subscribes("cpuminer/2.5.1")
                            .authorizes("x")
                            .findsNothingFor(Duration.ofMinutes(15))
                            .mines(1)),
            new Script<>(
                    "Whatsminer: names no number of bits",
                    "OCEAN-xyz/datum_gateway src/datum_stratum.c:1683",
                    miner -> miner.crashesAbove(6_500)
                            .rolls(0x00c00000)
                            .configures("{\"version-rolling.mask\":\"1fffe000\"}")
                            .subscribes("whatsminer/v1.1")
                            .authorizes("x")
                            .mines(3)),
            new Script<>(
                    "Braiins OS: tells its tuner, not its size",
                    "OCEAN-xyz/datum_gateway src/datum_stratum.c:1693",
                    miner -> miner.crashesAbove(2_250)
                            .rolls(0x1fffe000)
                            .configures(
                                    "{\"version-rolling.mask\":\"1fffe000\",\"version-rolling.min-bit-count\":\"16\"}")
                            .subscribes("bosminer-plus-tuner 0.9.0")
                            .authorizes("x")
                            .mines(3)),
            new Script<>(
                    "Antminer S19: 750 bytes of coinbase",
                    "OCEAN-xyz/datum_gateway src/datum_stratum.c:1738",
                    miner -> miner.crashesAbove(750)
                            .rolls(0x00004000)
                            .configures("{\"version-rolling.mask\":\"1fffe000\",\"version-rolling.min-bit-count\":2}")
                            .subscribes("Antminer S19j Pro/Fri Dec 16 2022")
                            .authorizes("x")
                            .mines(3)),
            new Script<>(
                    "a machine that nobody knows takes no more than an Antminer",
                    "OCEAN-xyz/datum_gateway src/datum_stratum.c:1738",
                    miner -> miner.crashesAbove(750)
                            .subscribes("")
                            .authorizes("x")
                            .mines(3)));

    static final List<Script<ScriptedV2Miner>> V2 = List.of(
            new Script<>(
                    "Bitaxe: a standard channel, whose jobs it begins from the start each time",
                    "bitaxeorg/ESP-Miner main/tasks/create_jobs_task.c:159",
                    miner -> miner.readsFramesUpTo(8_192)
                            .setsUp("bitaxe", "BM1370", SetupFlags.REQUIRES_STANDARD_JOBS)
                            .opensStandardChannel(1e3f)
                            .mines(3)
                            .sendsInvalidShares(22)
                            .mines(3)),
            new Script<>(
                    "Bitaxe 2.14: frames of 2,048 bytes, one extended channel",
                    "bitaxeorg/ESP-Miner v2.14.2 main/tasks/stratum_v2_task.c:27",
                    miner -> miner.readsFramesUpTo(2_048)
                            .setsUp("bitaxe", "BM1370", 0)
                            .opensExtendedChannel(1e3f, 2)
                            .mines(3)),
            new Script<>(
                    "reference translator: opens without machines, and waits for an answer on extensions",
                    "stratum-mining/sv2-apps miner-apps/translator",
                    miner -> miner.setsUp("SRI", "Translator Proxy", 0)
                            .requestsExtension(2)
                            .opensExtendedChannel(0, 6)
                            .mines(3)),
            new Script<>(
                    "reference translator: one channel for all machines, downstream_extranonce2_size = 8",
                    "stratum-mining/sv2-apps miner-apps/translator",
                    miner -> miner.setsUp("SRI", "Translator Proxy", 0)
                            .opensExtendedChannel(0, 10)
                            .mines(3)),
            new Script<>(
                    "reference translator: leaves when a target is easier than it takes",
                    "stratum-mining/sv2-apps miner-apps/translator, InitialTargetAboveMaxTarget",
                    miner -> miner.acceptsTargetsUpTo(Difficulty.of(10_000_000).toTarget(1))
                            .setsUp("SRI", "Translator Proxy", 0)
                            .opensExtendedChannel(1e12f, 6)));

    private FirmwareScripts() {}
}
