package io.otedama.node.rpc;

import com.fasterxml.jackson.core.JsonParser;
import io.otedama.bench.node.MockNodeConfig;
import io.otedama.chain.BlockTemplate;
import io.otedama.chain.Network;
import io.otedama.chain.TemplateTransaction;
import io.otedama.jmh.ShortRuns;
import io.otedama.node.regtest.UncheckedChain;
import io.otedama.node.regtest.rpc.Json;
import io.otedama.node.regtest.rpc.RpcMethods;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Setup;

/**
 * Reads and validates a {@code getblocktemplate} response of 3,000 transactions, some of which have arrived since the last one.
 * Run it with {@code -jvmArgs -XX:TieredStopAtLevel=1} for the figures of a small pool.
 */
@OutputTimeUnit(TimeUnit.SECONDS)
public class TemplateParseBenchmark extends ShortRuns {
    private static final int TRANSACTIONS = 3_000;

    /** 180 arrive in half a minute. After a block, none of the template is known. */
    @Param({"180", "30000"})
    private int arrivals;

    private byte[] response = {};
    private List<TemplateTransaction> known = List.of();

    @Setup
    public void setUp() throws IOException, InterruptedException {
        UncheckedChain chain =
                new UncheckedChain(Network.BITCOIN, MockNodeConfig.DIFFICULTY_1_BITS, 1, TRANSACTIONS, 0);
        known = parse(template(chain), List.of()).transactions();
        chain.admitTransactions(arrivals);
        response = template(chain);
    }

    private static byte[] template(UncheckedChain chain) throws InterruptedException {
        RpcMethods methods = new RpcMethods(chain.methods(false));
        return Json.write(
                methods.call(Json.object().put("method", "getblocktemplate")).body());
    }

    private static BlockTemplate parse(byte[] response, List<TemplateTransaction> known) throws IOException {
        long deadlineNs = System.nanoTime() + TimeUnit.HOURS.toNanos(1);
        ResponseStream body = new ResponseStream(new ByteArrayInputStream(response), response.length, deadlineNs);
        RpcResponse read = RpcResponse.read(200, body, TemplateParser.transactionMapper(Network.BITCOIN, known));
        return TemplateParser.parse("", read.json().path("result"), List.of(), Network.BITCOIN)
                .template();
    }

    @Benchmark
    public BlockTemplate parse() throws IOException {
        return parse(response, known);
    }

    /** Finds the end of the response, and keeps nothing of it. */
    @Benchmark
    public JsonParser baselineSkip() throws IOException {
        try (JsonParser parser = RpcMessage.JSON.createParser(new ByteArrayInputStream(response))) {
            parser.nextToken();
            return parser.skipChildren();
        }
    }
}
