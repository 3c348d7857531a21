package io.otedama.block;

import io.otedama.block.BlockListener.TrackedBlock;
import io.otedama.chain.Hash256;
import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.text.ParseException;
import java.text.SimpleDateFormat;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Properties;

/**
 * What the books have to know of a found block, kept beside its bytes until the journal has it: a process that dies in between
 * must not leave a block in the chain that nobody is paid for.
 *
 * @param workerName of who found it, as the miner sent it
 * @param account whom its work belongs to
 */
public record BlockClaim(TrackedBlock block, String workerName, String account, Finding finding) {
    private static final String HASH = "hash";
    private static final String HEIGHT = "height";
    private static final String JOB = "job";
    private static final String WORKER_ID = "workerId";
    private static final String WORKER = "worker";
    private static final String ACCOUNT = "account";
    private static final String VALUE = "coinbaseValue";
    private static final String SPLIT = "split";
    private static final String FOUND = "foundMillis";
    private static final String BOOT = "boot";
    private static final String SEQUENCE = "sequence";
    private static final String PAYEE = "payee.";

    /** The comment that a file of properties begins with. */
    private static final String DATE = "'#'EEE MMM dd HH:mm:ss zzz yyyy";

    /** Without its moment: the books share it as of the end of the start that had its job, or else as of when they are told. */
    public BlockClaim(TrackedBlock block, String workerName, String account) {
        this(block, workerName, account, new Finding(0, 0, 0, List.of()));
    }

    /**
     * What was so when the block was found, whenever the books hear of it.
     *
     * @param epochMillis 0 when it is not known
     * @param boot number of the start that found it; 0 when this and the sequence are not known
     * @param sequence the last record that was durable then, on a majority where there are several machines
     * @param payees whom its coinbase pays beside the pool; empty when that is nobody, or not known
     */
    public record Finding(long epochMillis, long boot, long sequence, List<Payee> payees) {
        public Finding {
            payees = List.copyOf(payees);
        }
    }

    /**
     * An output of a coinbase.
     *
     * @param share of the block, base units
     * @param carried debt from earlier blocks, base units
     */
    public record Payee(String account, long share, long carried) {}

    /** In little room; the journal tells whom the coinbase pays. */
    BlockClaim withoutPayees() {
        Finding bare = new Finding(finding.epochMillis, finding.boot, finding.sequence, List.of());
        return new BlockClaim(block, workerName, account, bare);
    }

    /** As a file of properties. */
    public String toText() {
        Properties properties = new Properties();
        properties.setProperty(HASH, block.hash().toString());
        properties.setProperty(HEIGHT, Integer.toString(block.height()));
        properties.setProperty(JOB, Long.toString(block.jobNumber()));
        properties.setProperty(WORKER_ID, Integer.toString(block.workerId()));
        properties.setProperty(WORKER, workerName);
        properties.setProperty(ACCOUNT, account);
        properties.setProperty(VALUE, Long.toString(block.coinbaseValue()));
        properties.setProperty(SPLIT, Long.toString(block.splitId()));
        properties.setProperty(FOUND, Long.toString(finding.epochMillis));
        properties.setProperty(BOOT, Long.toString(finding.boot));
        properties.setProperty(SEQUENCE, Long.toString(finding.sequence));
        for (int i = 0; i < finding.payees.size(); i++) {
            Payee payee = finding.payees.get(i);
            properties.setProperty(PAYEE + i, payee.share + " " + payee.carried + " " + payee.account);
        }
        StringWriter text = new StringWriter();
        try {
            properties.store(text, null);
        } catch (IOException e) {
            throw new IllegalStateException("a text in memory cannot fail", e);
        }
        return text.toString();
    }

    /**
     * @throws IllegalArgumentException when it is not such a text
     */
    public static BlockClaim parse(String text) {
        Properties properties = new Properties();
        try {
            properties.load(new StringReader(text));
        } catch (IOException e) {
            throw new IllegalStateException("a text in memory cannot fail", e);
        }
        TrackedBlock block = new TrackedBlock(
                Hash256.ofDisplay(value(properties, HASH)),
                Integer.parseInt(value(properties, HEIGHT)),
                Long.parseLong(value(properties, JOB)),
                Integer.parseInt(value(properties, WORKER_ID)),
                Long.parseLong(value(properties, VALUE)),
                Long.parseLong(value(properties, SPLIT)));
        Finding finding =
                properties.containsKey(FOUND) ? finding(properties) : new Finding(date(text), 0, 0, List.of());
        return new BlockClaim(block, value(properties, WORKER), value(properties, ACCOUNT), finding);
    }

    private static Finding finding(Properties properties) {
        List<Payee> payees = new ArrayList<>();
        while (properties.containsKey(PAYEE + payees.size())) {
            String[] words = value(properties, PAYEE + payees.size()).split(" ", 3);
            if (words.length < 3) {
                throw new IllegalArgumentException(PAYEE + payees.size() + " is cut short");
            }
            payees.add(new Payee(words[2], Long.parseLong(words[0]), Long.parseLong(words[1])));
        }
        return new Finding(
                Long.parseLong(value(properties, FOUND)),
                Long.parseLong(value(properties, BOOT)),
                Long.parseLong(value(properties, SEQUENCE)),
                payees);
    }

    /** Claims of older versions have their time only there, to the second; 0 without it. */
    @SuppressWarnings("JavaUtilDate") // it wrote that line, and takes a name that several zones have for this machine's
    private static long date(String text) {
        try {
            return new SimpleDateFormat(DATE, Locale.US).parse(text).getTime();
        } catch (ParseException e) {
            return 0;
        }
    }

    private static String value(Properties properties, String key) {
        String value = properties.getProperty(key);
        if (value == null) {
            throw new IllegalArgumentException(key + " is missing");
        }
        return value;
    }
}
