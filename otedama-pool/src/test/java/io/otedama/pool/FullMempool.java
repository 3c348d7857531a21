package io.otedama.pool;

import com.fasterxml.jackson.databind.JsonNode;
import io.otedama.chain.Address;
import io.otedama.chain.Hash256;
import io.otedama.chain.Hex;
import io.otedama.chain.Network;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/** Fills the mempool of a real daemon with more witness transactions than a block holds. It needs no wallet. */
final class FullMempool {

    /** P2WSH of the script {@code OP_TRUE}, which anyone can spend. */
    private static final byte[] SCRIPT =
            Hex.decode("00204ae81572f06e1b88fd5ced7a1a000945432e83e1551e6f721ee9c00b8cc33260");

    private static final long COINBASE_VALUE = 5_000_000_000L;
    private static final int MATURITY = 100;
    private static final int OUTPUT_BYTES = Long.BYTES + 1 + SCRIPT.length;
    private static final int FIXED_BYTES = 60;

    /** Keeps a transaction below the 100,000 bytes that nodes relay. */
    private static final int MAX_OUTPUTS = 2_300;

    /** The number of outputs of each transaction. The small ones leave less than 100 bytes of the block unused. */
    private static final List<Integer> SIZES = Stream.of(
                    Collections.nCopies(10, MAX_OUTPUTS),
                    Collections.nCopies(3, 100),
                    Collections.nCopies(10, 10),
                    Collections.nCopies(10, 1))
            .flatMap(List::stream)
            .toList();

    private FullMempool() {}

    /** Mines the coins on a new chain, and spends them. */
    static void fill(RealDaemon daemon, Network chain) {
        String address = Address.ofScript(SCRIPT, chain).orElseThrow().toString();
        JsonNode blocks = daemon.call("generatetoaddress", SIZES.size() + MATURITY, address);
        for (int i = 0; i < SIZES.size(); i++) {

            // Larger transactions pay a higher rate, so that the node takes them first.
            int feeRate = 100 + SIZES.size() - i;
            send(daemon, spend(coinbaseOf(daemon, blocks.get(i)), 0, COINBASE_VALUE, SIZES.get(i), feeRate));
        }
    }

    /** Like {@link #fill}, with 4,600 transactions of about 230 bytes, as in a mainnet block. */
    static void fillWithSmallTransactions(RealDaemon daemon, Network chain) {
        String address = Address.ofScript(SCRIPT, chain).orElseThrow().toString();
        JsonNode blocks = daemon.call("generatetoaddress", 2 + MATURITY, address);
        List<Hash256> parents = Stream.of(0, 1)
                .map(i -> send(daemon, spend(coinbaseOf(daemon, blocks.get(i)), 0, COINBASE_VALUE, MAX_OUTPUTS, 1)))
                .toList();
        daemon.call("generatetoaddress", 1, address);
        for (Hash256 parent : parents) {
            for (int output = 0; output < MAX_OUTPUTS; output++) {
                send(daemon, spend(parent, output, outputValue(COINBASE_VALUE, MAX_OUTPUTS, 1), 4, 10));
            }
        }
    }

    private static Hash256 coinbaseOf(RealDaemon daemon, JsonNode block) {
        return Hash256.ofDisplay(
                daemon.call("getblock", block.asText()).path("tx").get(0).asText());
    }

    private static Hash256 send(RealDaemon daemon, byte[] transaction) {
        return Hash256.ofDisplay(
                daemon.call("sendrawtransaction", Hex.encode(transaction), 0).asText());
    }

    private static long outputValue(long input, int outputs, int feeRate) {
        return (input - (long) feeRate * (FIXED_BYTES + outputs * OUTPUT_BYTES)) / outputs;
    }

    private static byte[] spend(Hash256 parent, int index, long value, int outputs, int feeRate) {
        ByteBuffer transaction =
                ByteBuffer.allocate(FIXED_BYTES + outputs * OUTPUT_BYTES).order(ByteOrder.LITTLE_ENDIAN);
        transaction.putInt(2).put(Hex.decode("000101")); // version, witness marker and flag, one input
        transaction.put(parent.toBytes()).putInt(index).put((byte) 0).putInt(-1);
        if (outputs < 0xfd) {
            transaction.put((byte) outputs);
        } else {
            transaction.put((byte) 0xfd).putShort((short) outputs);
        }
        for (int i = 0; i < outputs; i++) {
            transaction.putLong(outputValue(value, outputs, feeRate));
            transaction.put((byte) SCRIPT.length).put(SCRIPT);
        }
        transaction.put(Hex.decode("010151")).putInt(0); // the witness, and the lock time
        return Arrays.copyOf(transaction.array(), transaction.position());
    }
}
