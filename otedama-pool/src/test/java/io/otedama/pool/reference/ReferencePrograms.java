package io.otedama.pool.reference;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.pool.embed.Otedama;
import io.otedama.pool.testkit.PoolProcess;
import io.otedama.stratum.v2.noise.AuthorityKey;
import io.otedama.stratum.v2.noise.AuthorityKeyFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Configures and starts the Stratum V2 reference applications. Their example configurations listen on every interface,
 * scan the LAN and name a public pool, so these are written from scratch and name only loopback addresses.
 */
final class ReferencePrograms implements AutoCloseable {
    /** The reference applications acknowledge this many shares at once, as in their example configurations. */
    static final int SHARE_BATCH = 10;

    private static final String FOLDER = "OTEDAMA_REFERENCE_SV2";

    /** The job declaration modes, spelled as in the client's configuration. */
    enum DeclarationMode {
        FULLTEMPLATE,
        COINBASEONLY
    }

    private final Path directory;
    private final Path keyFile;
    private final AuthorityKey authority;
    private final List<PoolProcess> started = new ArrayList<>();

    ReferencePrograms(Path directory) {
        this.directory = directory;
        this.keyFile = directory.resolve("reference-authority.key");
        this.authority =
                new AuthorityKeyFile(keyFile).loadOrCreate(new SecureRandom()).publicKey();
    }

    /** Returns the key with which the reference pool and job declarator client authenticate to their miners. */
    AuthorityKey authority() {
        return authority;
    }

    /** Starts the pool, which pays its blocks to {@code address} and aims at one share a second. */
    PoolProcess startPool(int port, ChainTemplateProvider provider, String address) throws IOException {
        String settings = """
                listen_address = "127.0.0.1:%d"
                pool_signature = "reference"
                shares_per_minute = 60.0
                """.formatted(port);
        provider.announceTip();
        return startServer("pool_sv2", settings, provider, address);
    }

    /** Starts the job declarator client, which mines for {@code soloAddress} if it ever leaves the pool. */
    PoolProcess startJobDeclarator(
            int port,
            ChainTemplateProvider provider,
            DeclarationMode mode,
            Otedama pool,
            String user,
            String soloAddress)
            throws IOException {
        int poolPort = pool.sv2Address().orElseThrow().getPort();
        String settings = """
                listening_address = "127.0.0.1:%d"
                min_supported_version = 2
                max_supported_version = 2
                mode = "%s"
                jdc_signature = "reference"
                shares_per_minute = 6.0

                [[upstreams]]
                authority_pubkey = "%s"
                pool_address = "127.0.0.1"
                pool_port = %d
                jds_address = "127.0.0.1"
                jds_port = %d
                user_identity = "%s"
                """.formatted(port, mode, pool.sv2PublicKey().orElseThrow(), poolPort, poolPort, user);
        PoolProcess client = startServer("jd_client_sv2", settings, provider, soloAddress);
        // Its second set of constraints follows the pool's first token. An earlier template would be announced twice,
        // and in coinbase-only mode each tip before the first miner permanently costs the client one of its two tokens.
        provider.awaitConstraints(2);
        provider.announceTip();
        return client;
    }

    /**
     * Starts the CPU miner, throttled to at most 32,000 hashes a second on one core. It measures its hashrate without
     * the throttle, so it is made to report far less.
     */
    PoolProcess startMiningDevice(int port, String authorityKey, String user) {
        return start(
                "mining_device",
                "--address-pool=127.0.0.1:" + port,
                "--pubkey-pool=" + authorityKey,
                "--id-user=" + user,
                "--cores=1",
                "--nonces-per-call=32",
                "--handicap=1000",
                "--nominal-hashrate-multiplier=0.0005");
    }

    /** Starts the translator, with these lines for its channels and extensions. */
    PoolProcess startTranslator(int port, Otedama pool, String user, String recipe) throws IOException {
        String settings = recipe
                + """
                downstream_address = "127.0.0.1"
                downstream_port = %d
                min_supported_version = 2
                max_supported_version = 2

                [downstream_difficulty_config]
                min_individual_miner_hashrate = 100.0
                shares_per_minute = 60.0
                enable_vardiff = true
                job_keepalive_interval_secs = 60

                [[upstreams]]
                address = "127.0.0.1"
                port = %d
                authority_pubkey = "%s"
                user_identity = "%s"
                """.formatted(
                                port,
                                pool.sv2Address().orElseThrow().getPort(),
                                pool.sv2PublicKey().orElseThrow(),
                                user);
        return start("translator_sv2", "--config=" + Files.writeString(directory.resolve("translator.toml"), settings));
    }

    private PoolProcess startServer(String program, String settings, ChainTemplateProvider provider, String address)
            throws IOException {
        String configuration = """
                authority_public_key = "%s"
                authority_secret_key = "%s"
                cert_validity_sec = 3600
                coinbase_reward_script = "addr(%s)"
                share_batch_size = %d
                %s
                [template_provider_type.Sv2Tp]
                address = "127.0.0.1:%d"
                public_key = "%s"
                """.formatted(
                        authority,
                        Files.readString(keyFile).strip(),
                        address,
                        SHARE_BATCH,
                        settings,
                        provider.port(),
                        provider.publicKey());
        return start(program, "--config=" + Files.writeString(directory.resolve(program + ".toml"), configuration));
    }

    private PoolProcess start(String program, String... arguments) {
        String folder = System.getenv(FOLDER);
        assertThat(folder)
                .as("%s, the folder that contains %s; see docs/contributing/long-runs.md", FOLDER, program)
                .isNotBlank();
        List<String> command = new ArrayList<>(List.of(Path.of(folder, program).toString()));
        command.addAll(List.of(arguments));
        PoolProcess process = PoolProcess.startProgram(command, Map.of("RUST_LOG", "info", "NO_COLOR", "1"));
        started.add(process);
        return process;
    }

    /** Kills the programs and copies their logs to the test's output. */
    @Override
    public void close() {
        for (PoolProcess process : started) {
            process.close();
            System.out.println("Output of process " + process.pid() + ":");
            process.out().forEach(System.out::println);
            System.out.println(process.err());
        }
    }
}
