package io.otedama.region;

import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** Gives each test a {@link RegionRig} in which nothing is started yet. */
abstract class RegionFixture {
    static final String ALICE = RegionRig.ALICE;
    static final String BOB = RegionRig.BOB;

    RegionRig rig;
    RegionRig.Host main;
    RegionRig.Host eu;

    @BeforeEach
    void createRig(@TempDir Path directory) {
        rig = new RegionRig(directory);
        main = rig.main;
        eu = rig.eu;
    }

    void start() {
        main.start();
        eu.start();
    }

    void restartWithNewSettings() {
        rig.await("new settings", eu.link.outdated()::isDone);
        eu.kill();
        eu.start();
    }

    @AfterEach
    void closeRig() {
        rig.close();
    }
}
