package io.otedama.simulation.family;

import io.otedama.simulation.oracle.JobValue;
import io.otedama.simulation.time.SimulatedTime;
import io.otedama.simulation.world.Headers;
import io.otedama.simulation.world.LuckBand;
import io.otedama.simulation.world.MinerConnection;
import java.io.BufferedReader;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;

/** A client of the example family's line protocol. */
final class FamilyConnection implements MinerConnection {
    private static final BigInteger ALL_HASHES = BigInteger.ONE.shiftLeft(256);

    private final Socket socket = new Socket();
    private final BufferedReader lines;
    private final Deque<String> verdicts = new ArrayDeque<>();
    private long nextNonce;

    /** The newest job, its number, and the block up to its nonce. */
    private Job job;

    private String jobNumber;
    private String prefix;

    FamilyConnection(InetSocketAddress pool, String user) throws IOException {
        try {
            socket.connect(pool);
            socket.setTcpNoDelay(true);
            socket.setSoTimeout((int) SimulatedTime.PATIENCE.toMillis());
            lines = new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.US_ASCII));
            write("login " + user);
        } catch (IOException e) {
            close();
            throw e;
        }
    }

    @Override
    public Optional<Job> job() throws IOException {
        while (lines.ready()) {
            read();
        }
        return Optional.ofNullable(job);
    }

    @Override
    public Optional<String> submit(LuckBand band) throws IOException {
        send(band);
        return awaitRejection();
    }

    /** Like {@link #submit}, without waiting for the verdict. */
    void send(LuckBand band) throws IOException {
        String nonce;
        do {
            nonce = Long.toHexString(nextNonce++);
        } while (!band.contains(Headers.luck(ByteBuffer.wrap((prefix + nonce).getBytes(StandardCharsets.US_ASCII)))));
        write("share " + jobNumber + " " + nonce);
    }

    /** Waits for the next verdict, and returns it unless the share was accepted. */
    Optional<String> awaitRejection() throws IOException {
        while (verdicts.isEmpty()) {
            read();
        }
        return Optional.of(verdicts.remove()).filter(verdict -> !verdict.equals("accepted"));
    }

    private void write(String line) throws IOException {
        socket.getOutputStream().write((line + "\n").getBytes(StandardCharsets.US_ASCII));
    }

    private void read() throws IOException {
        String line = lines.readLine();
        if (line == null) {
            throw new EOFException("the pool closed the connection");
        }
        String[] words = line.split(" ", -1);
        switch (words[0]) {
            case "work" -> {
                jobNumber = words[1];
                prefix = words[2];
                BigInteger work = ALL_HASHES.divide(new BigInteger(words[3], 16).add(BigInteger.ONE));
                job = new Job(
                        prefix.substring(0, prefix.indexOf('/')),
                        work.longValueExact(),
                        "",
                        new JobValue(SimulatedFamily.BLOCK_WORK, SimulatedFamily.SUBSIDY, 0));
            }
            case "rejected" -> throw new IOException("login " + line);
            default -> verdicts.add(line);
        }
    }

    @Override
    public void close() {
        try {
            socket.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
