package io.otedama.stratum.firmware;

import io.otedama.chain.Hash256;
import io.otedama.chain.Hex;
import io.otedama.stratum.firmware.FirmwareScripts.Script;
import io.otedama.stratum.v2.message.SetupFlags;
import io.otedama.testkit.Tags;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs every script of {@link FirmwareScripts} against one pool, each from its own source address. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class FirmwareIT {
    private final AtomicInteger addresses = new AtomicInteger(10);
    private FirmwarePool pool;

    @BeforeAll
    void startThePool() {
        pool = new FirmwarePool();
    }

    @AfterAll
    void closeThePool() {
        pool.close();
    }

    private String nextAddress() {
        return "127.0.0." + addresses.getAndIncrement();
    }

    static List<Script<ScriptedV1Miner>> v1() {
        return FirmwareScripts.V1;
    }

    static List<Script<ScriptedV2Miner>> v2() {
        return FirmwareScripts.V2;
    }

    @ParameterizedTest
    @Tag(Tags.SLOW)
    @MethodSource("v1")
    void minesOverStratumV1(Script<ScriptedV1Miner> script) throws IOException {
        try (ScriptedV1Miner miner = new ScriptedV1Miner(pool, nextAddress())) {
            script.behaviour().run(miner);
            miner.assertNoUndeservedWarnings();
        }
    }

    @ParameterizedTest
    @MethodSource("v2")
    void minesOverStratumV2(Script<ScriptedV2Miner> script) throws IOException {
        try (ScriptedV2Miner miner = new ScriptedV2Miner(pool, nextAddress())) {
            script.behaviour().run(miner);
        }
    }

    /** stratum-mining/stratum sv2/channels-sv2/src/server/jobs/factory.rs:388. */
    @Test
    void referenceJobDeclaratorMinesItsOwnWork() throws IOException {
        String address = nextAddress();
        try (ScriptedV2Miner observer = new ScriptedV2Miner(pool, address);
                ScriptedV2Miner miner = new ScriptedV2Miner(pool, address)) {
            observer.setsUp("test", "observer", 0).opensStandardChannel(1);
            miner.setsUp("SRI", "JDC", SetupFlags.REQUIRES_WORK_SELECTION)
                    .opensExtendedChannel(1, 16)
                    .selectsItsWork(observer)
                    .mines(3);

            Hash256 next = Hash256.ofInternal(Hex.decode("09".repeat(32)));
            miner.selectsWorkOn(next, 3);
            pool.pushTip(next, 3);
            miner.awaitsWorkAccepted();
        }
    }
}
