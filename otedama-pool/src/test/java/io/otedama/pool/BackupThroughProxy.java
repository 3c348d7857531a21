package io.otedama.pool;

import io.otedama.s3.testkit.SeaweedServer;
import io.otedama.testkit.Tags;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/** The base of tests whose target is a bucket on SeaweedFS, behind a {@link BackupProxy}. */
@Tag(Tags.S3)
abstract class BackupThroughProxy extends BackupOnLitecoin {
    private static final String BUCKET = "backups";

    private static SeaweedServer server;

    BackupProxy proxy;

    @BeforeAll
    static void startServer(@TempDir Path serverDirectory) {
        server = SeaweedServer.start(serverDirectory);
        server.createBucket(BUCKET);
    }

    @AfterAll
    static void stopServer() {
        if (server != null) {
            server.close();
        }
    }

    @BeforeEach
    void startProxy() throws IOException {
        proxy = track(new BackupProxy(server.endpoint()));
    }

    /** Returns the host of an {@code fpps} pool. All hosts of a test share their target and their wallet. */
    BackupHost hostOnS3(String name, String approval) throws IOException {
        return track(new BackupHost(directory.resolve(name), settings(approval)));
    }

    String settings(String approval) {
        return chain.paying(approval)
                + BackupChain.FUNDED_FPPS
                + proxy.backupTo("s3://" + BUCKET + "/" + directory.getFileName());
    }
}
