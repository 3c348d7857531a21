package io.otedama.examples;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;

import io.otedama.testkit.Tags;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An operator's routine with the Debian package, under real dpkg, systemd and sudo. The profile {@code debian-test} runs it. */
@Tag(Tags.MANUAL)
@Tag(Tags.DEBIAN)
@Timeout(value = 45, unit = TimeUnit.MINUTES)
class DebianServiceCheck {
    private static final String RELEASE = "57e115386";

    /** The last release whose settings are conffiles, and whose unit a reload cannot bring up to date. */
    private static final String RELEASE_WITH_CONFFILES = "ff3b92f57";

    private static final String INSTALL = "sudo apt-get install -y /srv/new.deb";
    private static final String OTEDAMA = "sudo -u otedama otedama ";
    private static final String HEALTH = "curl -fsS http://127.0.0.1:8080/health/ready";
    private static final String MAIN_PID = "systemctl show -p MainPID --value otedama";
    private static final String CHECKSUMS = "cd /etc/otedama; sudo sha256sum pool.yaml jvm.options secrets";

    private DebianHost host;

    @BeforeEach
    @Timeout(value = 45, unit = TimeUnit.MINUTES)
    void boot(@TempDir Path directory) throws Exception {
        host = new DebianHost(directory);
        host.awaitBoot();
        host.copy(Path.of("target/otedama-pool.deb"), "/srv/new.deb");
    }

    @AfterEach
    void shutDown() throws Exception {
        host.close();
    }

    @Test
    void aNewInstallation() throws Exception {
        host.run(INSTALL);
        startPool();

        assertAll(
                this::relativePathsMeanTheCallersDirectory,
                this::aReloadAppliesTheSecrets,
                this::aNewSecretIsNotReportedAsMissing,
                this::aReplacedBackupDiskIsUsed,
                this::profileRecordsTheService,
                this::aRemedyWorksAsPrinted,
                this::aReinstallationOnlyReloads,
                this::theSignerRunsAsAService,
                this::rootLeavesNoFilesOfItsOwn,
                this::aPurgeKeepsTheSettings);
    }

    @ParameterizedTest
    @ValueSource(strings = {RELEASE, RELEASE_WITH_CONFFILES})
    void anUpgradeFromARelease(String release) throws Exception {
        installRelease(release);
        startPool();
        String settings = host.run(CHECKSUMS);

        assertThat(host.run(INSTALL)).contains("1 upgraded").doesNotContain("otedama-pool: ");

        host.eventually(HEALTH);
        assertThat(host.run(CHECKSUMS)).isEqualTo(settings);
        assertThat(host.run("dpkg-query -W -f '${Conffiles}' otedama-pool; dpkg-divert --list '*otedama*'"))
                .isEmpty();
        assertAll(this::aReplacedBackupDiskIsUsed, this::aReloadAppliesTheSecrets, this::aPurgeKeepsTheSettings);
    }

    @Test
    void theLeftoversOfARemovedRelease() throws Exception {
        installRelease(RELEASE_WITH_CONFFILES);
        host.run("""
                echo '# mine' | sudo tee -a /etc/otedama/pool.yaml
                sudo mkdir -p /srv/disk /mnt/backup /etc/systemd/system/otedama.service.d
                sudo mount -t tmpfs disk /srv/disk
                sudo mkdir /srv/disk/pool
                printf '[Service]\\nReadWritePaths=-/srv/disk/pool\\n' | sudo tee /etc/systemd/system/otedama.service.d/disk.conf
                sudo ln -s /srv/linked /mnt/backup/otedama
                sudo apt-get remove -y otedama-pool
                """);

        assertThat(host.run(INSTALL)).contains("Add ReadWritePaths=-/srv/disk under");
        assertThat(host.run("systemctl show -p ReadWritePaths otedama")).contains("-/srv/linked");
        host.run("sudo dpkg --force-confold -i /srv/released.deb; " + INSTALL); // A rollback, and another upgrade.
        assertFails("sudo dpkg -i /srv/released.deb", "conffile prompt"); // It has no terminal.
        host.run("sudo dpkg -i /srv/new.deb");
        host.run("sudo apt-get purge -y otedama-pool");

        assertThat(host.run("ls -A -I '*.dpkg-*' /etc/otedama; sudo tail -1 /etc/otedama/pool.yaml"))
                .isEqualTo("pool.yaml\n# mine");
    }

    private void installRelease(String release) throws Exception {
        Process build = new ProcessBuilder("../.ci/released-package", release)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        String file = build.inputReader(StandardCharsets.UTF_8).readLine();
        assertThat(build.waitFor()).as("the build of " + release).isZero();
        host.copy(Path.of(file), "/srv/released.deb");
        host.run("sudo apt-get install -y /srv/released.deb");
    }

    /** Follows the operating guide. The node has a copy of the program, which upgrades do not touch. */
    private void startPool() throws Exception {
        host.copy(
                Path.of(DebianNode.class.getResource("DebianNode.class").toURI()),
                "/srv/node/io/otedama/examples/DebianNode.class");
        host.run("""
                sudo cp -r /opt/otedama/runtime /opt/otedama/otedama-pool.jar /srv/node
                sudo systemd-run --working-directory=/srv/node /srv/node/runtime/bin/java -XX:TieredStopAtLevel=1 \
                    -cp .:otedama-pool.jar io.otedama.examples.DebianNode sesame port
                """);
        host.eventually("test -s /srv/node/port");
        host.run("""
                echo -XX:TieredStopAtLevel=1 | sudo tee -a /etc/otedama/jvm.options
                sudo mkdir /mnt/backup
                sudo mount -t tmpfs first /mnt/backup
                sudo install -d -o ann -m 700 /mnt/backup/otedama
                otedama init --yes --mode shared --manual-payments --node http://pool:sesame@127.0.0.1:$(cat /srv/node/port) \
                    --address bcrt1qw508d6qejxtdg4y5r3zarvary0c5xw7kygt080 --backup-to /mnt/backup/otedama \
                    --listen 127.0.0.1:3333 --http 127.0.0.1:8080
                sed -i '/^manualPayments/d' pool.yaml
                echo wallet: http://pool:sesame@127.0.0.1:$(cat /srv/node/port) >>pool.yaml
                echo 'payments: {externalAddress: true}' >>pool.yaml
                sed -i 's/sesame/${RPC_PASSWORD}/' pool.yaml
                sudo otedama service import
                rm pool.yaml.imported
                sudo chown -R otedama: /mnt/backup/otedama
                printf 'RPC_PASSWORD=sesame\\nRETIRED=yes\\n' | sudo tee /etc/otedama/secrets
                sudo systemctl enable --now otedama
                """);
        host.eventually(HEALTH);
    }

    private void relativePathsMeanTheCallersDirectory() throws Exception {
        host.run("sudo install -d -o otedama /srv/copies");
        String plainJava = "sudo -u otedama /opt/otedama/runtime/bin/java -jar /opt/otedama/otedama-pool.jar ";
        assertFails(OTEDAMA + "backup backups", "/ann/backups");
        assertFails(OTEDAMA + "backup /srv/copies --key backup.key", "backup.key");
        assertFails(plainJava + "backup /srv/copies --key backup.key --data /var/lib/otedama", "relative path");

        host.run("sudo -u otedama sh -ec 'cd /srv/copies; otedama backup a --key backup.key'");
        host.run(OTEDAMA + "restore --verify /srv/copies/a --key /srv/copies/backup.key");
    }

    private void aReloadAppliesTheSecrets() throws Exception {
        host.run("echo RPC_PASSWORD=mistyped | sudo tee /etc/otedama/secrets");
        int mistyped = host.attempt("sudo systemctl reload otedama").exitCode();
        host.run(HEALTH);
        host.run("""
                printf 'RPC_PASSWORD=sesame\\nJAVA_OPTS="-Xmx700m"\\n' | sudo tee /etc/otedama/secrets
                sudo systemctl reload otedama
                """);

        assertThat(mistyped).as("exit code of a reload with a wrong password").isNotZero();
        assertThat(host.run("cd /proc/$(pgrep -n -u otedama java); sudo cat cmdline environ"))
                .contains("\0-Xmx700m\0")
                .doesNotContain("RETIRED");
    }

    /** The misspelt key shows when the running pool has checked the file. */
    private void aNewSecretIsNotReportedAsMissing() throws Exception {
        host.run("""
                echo ADDED=secret | sudo tee -a /etc/otedama/secrets
                printf 'minerPassword: ${ADDED}\\nmisspelt: 1\\n' | sudo tee -a /etc/otedama/pool.yaml
                """);
        host.eventually("sudo journalctl -u otedama | grep misspelt");
        host.run("sudo sed -i /^misspelt/d /etc/otedama/pool.yaml");
        assertThat(host.run("sudo journalctl -u otedama")).doesNotContain("ADDED");
    }

    private void aReplacedBackupDiskIsUsed() throws Exception {
        String list = "sudo find /mnt/backup -type f";
        host.eventually(list + " | grep base");
        host.run("""
                sudo systemctl freeze otedama # so that the copy is complete
                sudo cp -a /mnt/backup/otedama /srv/moved
                sudo umount --lazy /mnt/backup
                sudo mount -t tmpfs second /mnt/backup
                sudo cp -a /srv/moved /mnt/backup/otedama
                sudo systemctl thaw otedama
                """);
        assertThat(host.run("sudo cat /proc/$(" + MAIN_PID + ")/mounts | grep /mnt/backup"))
                .doesNotContain("first");

        host.run(list + " >copied; " + OTEDAMA + "account create alice");
        host.eventually(list + " | grep -vxFf copied");
        host.run(OTEDAMA + "restore --verify");
    }

    private void profileRecordsTheService() throws Exception {
        assertThat(host.run("cd /var/tmp; " + OTEDAMA + "profile --seconds 1"))
                .contains("recording: /var/tmp/otedama-");
        assertThat(host.run("sudo journalctl -u otedama")).doesNotContain("Full thread dump");
    }

    private void aRemedyWorksAsPrinted() throws Exception {
        host.run(OTEDAMA + "payout hold");
        host.eventually(HEALTH + " | grep PAYMENTS_PAUSED");

        host.run(host.run(HEALTH + " | grep -o '`[^`]*payout release[^`]*`' | head -1")
                .replace("`", ""));

        host.eventually(HEALTH + " | grep -v PAYMENTS_PAUSED");
    }

    private void aReinstallationOnlyReloads() throws Exception {
        String before = host.run(MAIN_PID + "; " + CHECKSUMS);
        host.run(INSTALL + " --reinstall");
        assertThat(host.run(MAIN_PID + "; " + CHECKSUMS)).isEqualTo(before);
        assertThat(host.run("dpkg-query -W otedama-pool")).containsPattern("\\+\\d{14}\\.g\\p{XDigit}{12}");
    }

    private void theSignerRunsAsAService() throws Exception {
        host.run("""
                sudo tee /etc/otedama/signer-bitcoin.yaml <<END
                wallet: http://pool:sesame@127.0.0.1:$(cat /srv/node/port)
                listen: 127.0.0.1:0
                data: /var/lib/otedama/signer-bitcoin
                dailyLimit: 0.01 BTC
                END
                """);
        assertFails("sudo otedama signer init", "sudo -u otedama");
        host.run(OTEDAMA + "signer init; sudo systemctl enable --now otedama-signer@bitcoin");
        host.eventually("sudo journalctl -u otedama-signer@bitcoin | grep 'signer: listening'");
    }

    private void rootLeavesNoFilesOfItsOwn() throws Exception {
        host.run("sudo systemctl stop otedama");
        for (String command : new String[] {"payout hold", "store rebuild", "restore", "replica found", "run"}) {
            assertFails("sudo otedama " + command, "sudo -u otedama");
        }
        host.run("sudo otedama ledger verify; sudo otedama check");
        assertThat(host.run("sudo find /var/lib/otedama /mnt/backup/otedama ! -user otedama"))
                .isEmpty();
    }

    private void aPurgeKeepsTheSettings() throws Exception {
        String before = host.run(CHECKSUMS);
        host.run("sudo apt-get purge -y otedama-pool");
        assertThat(host.run(CHECKSUMS)).isEqualTo(before);
        host.run("sudo test -d /var/lib/otedama/journal; test ! -e /opt/otedama");
    }

    private void assertFails(String command, String message) throws Exception {
        DebianHost.Result result = host.attempt(command);
        assertThat(result.exitCode()).as("%s: %s", command, result.output()).isNotZero();
        assertThat(result.output()).as(command).contains(message).doesNotContain("Exception");
    }
}
