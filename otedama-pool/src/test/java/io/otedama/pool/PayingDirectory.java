package io.otedama.pool;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.otedama.chain.Address;
import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.pool.settings.DataDirectory;
import io.otedama.pool.testkit.CommandRun;
import io.otedama.spi.BlockRecord;
import io.otedama.spi.BlockRecord.Status;
import io.otedama.spi.BootRecord;
import io.otedama.spi.CorrectionRecord;
import io.otedama.storage.journal.FileJournal;
import io.otedama.storage.journal.JournalConfig;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/**
 * The data directory of a stopped pool that owes miners, with the operator commands that pay them from a real daemon's
 * wallet.
 */
record PayingDirectory(Path data, LitecoinWallet wallet) {
    static final long OWED = 2_000_000;

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Network NETWORK = Network.LITECOIN_REGTEST;

    /** Adds {@link #OWED} to each miner's balance in the ledger. */
    void owe(String... miners) {
        owe(System.currentTimeMillis(), miners);
    }

    /** @param now the time on the pool's clock */
    void owe(long now, String... miners) {
        credit(now, OWED, miners);
    }

    void oweAmount(long amount, String miner) {
        credit(System.currentTimeMillis(), amount, miner);
    }

    private void credit(long now, long amount, String... miners) {
        ByteBuffer bytes = ByteBuffer.allocate(256).order(ByteOrder.LITTLE_ENDIAN);
        try (FileJournal journal = FileJournal.open(DataDirectory.JOURNAL.in(data), JournalConfig.defaults())) {
            if (journal.durableSequence() == 0) {
                journal.append(new BootRecord()
                        .encode(bytes, now, 1, NETWORK.genesis(), "test")
                        .withNewestRules());
            }
            for (String miner : miners) {
                journal.append(new CorrectionRecord().encode(bytes, now, amount, "pool:fee", miner, "test"));
            }
            journal.flush();
        }
    }

    /** Starts a journal in the format used before restores were tracked, and moves this amount to the reserve. */
    void fundReserveInOlderFormat(long amount) {
        ByteBuffer bytes = ByteBuffer.allocate(256).order(ByteOrder.LITTLE_ENDIAN);
        long now = System.currentTimeMillis();
        try (FileJournal journal = FileJournal.open(DataDirectory.JOURNAL.in(data), JournalConfig.defaults())) {
            journal.append(new BootRecord()
                    .encode(bytes, now, 1, NETWORK.genesis(), "test")
                    .withRules(5));
            journal.append(new CorrectionRecord().encode(bytes, now, amount, "pool:fee", "pool:reserve", "test"));
            journal.flush();
        }
    }

    /** Records that a block of the pool has matured. */
    void recordMatureBlock(Hash256 block, int height) {
        ByteBuffer bytes = ByteBuffer.allocate(256).order(ByteOrder.LITTLE_ENDIAN);
        try (FileJournal journal = FileJournal.open(DataDirectory.JOURNAL.in(data), JournalConfig.defaults())) {
            journal.append(new BlockRecord()
                    .encode(bytes, System.currentTimeMillis(), Status.MATURE, height, block, 1, 1, 0, OWED, 0));
            journal.flush();
        }
    }

    /** Records a manual payment. */
    CommandRun paid(String txid, String payee) {
        return CommandRun.of("payout", "paid", txid, payee, "--data", data.toString());
    }

    long balance(String miner, String bucket) throws IOException {
        CommandRun show = CommandRun.of("ledger", "show", miner, "--json", "--data", data.toString());
        return JSON.readTree(show.out().get(0)).required(bucket).asLong();
    }

    /** Returns the wallet's funds as {@code ledger summary} reports them. */
    long walletFunds() throws IOException {
        Path settings = Files.writeString(data.resolveSibling("pool.yaml"), "wallet: " + wallet.url() + "\n");
        CommandRun summary = CommandRun.of(
                "ledger", "summary", "--json", "--data", data.toString(), "--config", settings.toString());
        return JSON.readTree(summary.out().get(0)).required("wallet").longValue();
    }

    CommandRun payout(String... args) {
        List<String> all = new ArrayList<>(List.of("payout"));
        all.addAll(Arrays.asList(args));
        all.addAll(List.of("--data", data.toString(), "--wallet", wallet.url()));
        return CommandRun.of(all.toArray(String[]::new));
    }

    JsonNode status() throws IOException {
        return JSON.readTree(CommandRun.of("payout", "status", "--json", "--data", data.toString())
                .out()
                .get(0));
    }

    /** Returns the ID of the open payment's newest transaction. */
    String openTransaction() throws IOException {
        return status().path("open").get(0).path("txid").asText();
    }

    long received(String miner) {
        return wallet.received(Address.parse(miner, NETWORK).script());
    }

    /** Returns a copy of the whole directory that uses the same wallet. */
    PayingDirectory copy(Path to) throws IOException {
        copy(data, to);
        return new PayingDirectory(to, wallet);
    }

    static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.toList()) {
                Files.copy(file, to.resolve(from.relativize(file).toString()));
            }
        }
    }
}
