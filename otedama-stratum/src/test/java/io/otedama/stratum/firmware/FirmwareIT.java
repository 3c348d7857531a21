package io.otedama.stratum.firmware;

import io.otedama.chain.Hash256;
import io.otedama.chain.Hex;
import io.otedama.stratum.firmware.FirmwareScripts.Script;
import io.otedama.stratum.v2.message.SetupFlags;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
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

    private String address() {
        return "127.0.0." + addresses.getAndIncrement();
    }

    static List<Script<V1Machine>> v1() {
        return FirmwareScripts.V1;
    }

    static List<Script<V2Machine>> v2() {
        return FirmwareScripts.V2;
    }

    @ParameterizedTest
    @MethodSource("v1")
    void minesOverStratumV1(Script<V1Machine> script) throws IOException {
        try (V1Machine machine = new V1Machine(pool, address())) {
            script.habits().play(machine);
            machine.isTreatedWell();
        }
    }

    @ParameterizedTest
    @MethodSource("v2")
    void minesOverStratumV2(Script<V2Machine> script) throws IOException {
        try (V2Machine machine = new V2Machine(pool, address())) {
            script.habits().play(machine);
        }
    }

    /** stratum-mining/stratum sv2/channels-sv2/src/server/jobs/factory.rs:388. */
    @Test
    void theReferenceJobDeclaratorMinesItsOwnWork() throws IOException {
        String address = address();
        try (V2Machine observer = new V2Machine(pool, address);
                V2Machine machine = new V2Machine(pool, address)) {
            observer.setsUp("test", "observer", 0).opensAStandardChannel(1);
            machine.setsUp("SRI", "JDC", SetupFlags.REQUIRES_WORK_SELECTION)
                    .opensAnExtendedChannel(1, 16)
                    .selectsItsWork(observer)
                    .mines(3);

            Hash256 next = Hash256.ofInternal(Hex.decode("09".repeat(32)));
            machine.selectsWorkOn(next, 3);
            pool.hearsOf(next, 3);
            machine.isGrantedWork();
        }
    }
}
