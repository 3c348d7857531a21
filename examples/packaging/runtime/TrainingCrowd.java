import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Groups of Stratum V1 miners that log in, submit shares and leave, so that the pool's JVM profiles that code. They do not
 * hash, so the pool's difficulty must be one at which every hash is a share.
 *
 * <p>Arguments: the address to log in with, and the loopback ports of the pool.
 */
final class TrainingCrowd {
    /** Stays below the usual limit of 1,024 open files. */
    private static final int GROUP_SIZE = 500;

    private static final int GROUPS = 24;
    private static final int SHARES_PER_MINER = 8;
    private static final int TIMEOUT_MILLIS = 120_000;
    private static final Pattern JOB = Pattern.compile("\"mining.notify\",\"params\":\\[\"(\\w+)\".*\"(\\w{8})\",\\w+]");
    private static final Pattern EXTRANONCE2_SIZE = Pattern.compile("^\\{\"id\":2,.*\",(\\d+)]");

    private TrainingCrowd() {}

    public static void main(String[] args) throws IOException {
        int accepted = 0;
        for (int group = 0; group < GROUPS; group++) {
            List<Miner> miners = new ArrayList<>();
            for (int i = 0; i < GROUP_SIZE; i++) {
                int port = Integer.parseInt(args[1 + i % (args.length - 1)]);
                miners.add(new Miner(port, args[0] + ".rig" + (group * GROUP_SIZE + i), i % 3 != 0));
            }
            accepted += mine(miners);
        }
        // Some shares are stale after each new block.
        if (accepted < GROUPS * GROUP_SIZE * SHARES_PER_MINER / 10) {
            throw new IllegalStateException("The pool accepted only " + accepted + " shares");
        }
    }

    /** Returns the number of accepted shares. */
    private static int mine(List<Miner> miners) throws IOException {
        int accepted = 0;
        for (Miner miner : miners) {
            miner.awaitJob();
        }
        for (int share = 0; share < SHARES_PER_MINER; share++) {
            for (Miner miner : miners) {
                miner.submit(share);
            }
            for (Miner miner : miners) {
                accepted += miner.awaitVerdict() ? 1 : 0;
            }
        }
        for (Miner miner : miners) {
            miner.socket.close();
        }
        return accepted;
    }

    private static final class Miner {
        private final Socket socket;
        private final BufferedReader in;
        private final String user;
        private final boolean rollsVersions;
        private int extranonce2Size;
        private String job = "";
        private String time = "";

        Miner(int port, String user, boolean rollsVersions) throws IOException {
            this.socket = new Socket(InetAddress.getLoopbackAddress(), port);
            this.in = new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.US_ASCII));
            this.user = user;
            this.rollsVersions = rollsVersions;
            socket.setSoTimeout(TIMEOUT_MILLIS);
            socket.setTcpNoDelay(true);
            if (rollsVersions) {
                request(1, "configure", "[\"version-rolling\"],{\"version-rolling.mask\":\"1fffe000\"}");
            }
            request(2, "subscribe", "\"training/1.0\"");
            request(3, "authorize", "\"" + user + "\",\"x\"");
        }

        void awaitJob() throws IOException {
            while (job.isEmpty()) {
                read();
            }
        }

        void submit(int number) throws IOException {
            List<String> fields = new ArrayList<>(List.of(user, job, "00".repeat(extranonce2Size), time));
            fields.add("%08x".formatted(number));
            if (rollsVersions) {
                fields.add("00002000");
            }
            request(10 + number, "submit", "\"" + String.join("\",\"", fields) + "\"");
        }

        boolean awaitVerdict() throws IOException {
            String line;
            do {
                line = read();
            } while (!line.contains("\"result\""));
            return line.contains("\"result\":true");
        }

        private void request(int id, String method, String params) throws IOException {
            String line = "{\"id\":" + id + ",\"method\":\"mining." + method + "\",\"params\":[" + params + "]}\n";
            socket.getOutputStream().write(line.getBytes(StandardCharsets.US_ASCII));
        }

        private String read() throws IOException {
            String line = in.readLine();
            if (line == null) {
                throw new IOException("The pool has disconnected " + user);
            }
            Matcher notification = JOB.matcher(line);
            Matcher subscription = EXTRANONCE2_SIZE.matcher(line);
            if (notification.find()) {
                job = notification.group(1);
                time = notification.group(2);
            } else if (subscription.find()) {
                extranonce2Size = Integer.parseInt(subscription.group(1));
            }
            return line;
        }
    }
}
