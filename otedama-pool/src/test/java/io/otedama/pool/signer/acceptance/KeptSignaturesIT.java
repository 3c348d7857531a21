package io.otedama.pool.signer.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.otedama.chain.SeededRandom;
import io.otedama.node.rpc.RpcException;
import io.otedama.pool.SignerChain;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;

/**
 * A client with the pool's key asks for random divisions and signatures, keeps the signatures, and has them mined in any
 * order. What leaves the wallet beyond the divisions stays within the bound.
 */
class KeptSignaturesIT extends SignerFixture {
    private static final String OP_NOP = "61";

    private final SeededRandom random = SeededRandom.forTest(getClass());
    private final List<Reward> rewards = new ArrayList<>();
    private final Map<Reward, Map<String, Long>> divisions = new HashMap<>();
    private final List<String> kept = new ArrayList<>();
    private final Map<String, Integer> counts = new TreeMap<>();
    private List<String> payees;
    private String changeAddress;
    private int hours;

    /** @param countsAt the height from which its division may be paid */
    private record Reward(String id, long amount, int countsAt) {}

    @ParameterizedTest
    @OnBothDaemons
    void theBoundHolds(String coin) throws IOException {
        startChain(coin);
        chain.mature();
        initSigner(chain.port());
        startSigner();
        changeAddress = status().changeAddress();
        payees = Stream.generate(chain::newAddress).limit(3).toList();
        for (int i = 0; i < 8; i++) {
            receive();
        }
        // Whatever the seed, the run has an altered txid and a refusal.
        List<JsonNode> utxos = chain.utxos(incomeAddress);
        mineKept(alterTxid(sign(payment(utxos.subList(0, 1), Map.of(payees.get(0), limit / 10), FEE))));
        requestSignature(utxos.subList(1, 2), Map.of(payees.get(0), limit * 9 / 10), FEE);
        assertThat(counts).containsOnlyKeys("altered", "mined", "refused");

        for (int step = SeededRandom.rounds(120, 1_500); step > 0; step--) {
            switch (random.nextInt(20)) {
                case 0 -> receive();
                case 1, 2 -> requestDivision();
                case 3, 4, 5, 6 -> mineAnyKept();
                case 7, 8 ->
                    IntStream.rangeClosed(0, random.nextInt(FINAL_DEPTH)).forEach(block -> chain.mineOnly());
                case 9 -> passAnHour();
                default -> requestSignature();
            }
        }
        while (!kept.isEmpty()) {
            mineAnyKept();
        }
        System.out.printf("%s: lost %d of at most %d; %s%n", coin, loss(), bound(), counts);
    }

    private void receive() {
        String txid = chain.deposit(COIN, List.of(incomeAddress));
        rewards.add(new Reward(txid, COIN, chain.height() + FINAL_DEPTH - 1));
    }

    private void passAnHour() {
        if (random.nextInt(3) == 0) {
            signer.close();
            startSigner();
        }
        clock.advance(Duration.ofHours(1));
        hours++;
    }

    private void requestDivision() {
        Reward reward = rewards.get(random.nextInt(rewards.size()));
        Map<String, Long> parts = randomAmounts();
        if (random.nextInt(4) == 0) {
            parts.merge(payees.get(0), reward.amount + 1 - sum(parts), Long::sum);
        }
        if (sum(parts) > reward.amount || !divisions.getOrDefault(reward, parts).equals(parts)) {
            assertThatThrownBy(() -> divide(reward.id, parts)).isInstanceOf(RpcException.class);
        } else {
            divide(reward.id, parts);
            divisions.put(reward, parts);
            count("divided");
        }
    }

    private Map<String, Long> randomAmounts() {
        Map<String, Long> amounts = new TreeMap<>();
        do {
            amounts.put(
                    payees.get(random.nextInt(payees.size())), FEE + random.nextLong(limit >> random.nextInt(1, 6)));
        } while (random.nextBoolean());
        return amounts;
    }

    private void requestSignature() {
        List<JsonNode> utxos = new ArrayList<>(chain.utxos(incomeAddress, changeAddress));
        // Their order by txid depends on the wallet's keys, which the seed does not determine.
        utxos.sort(Comparator.comparingInt(utxo -> utxo.path("height").asInt()));
        Collections.shuffle(utxos, random);
        List<JsonNode> inputs = utxos.subList(0, Math.min(utxos.size(), random.nextInt(3) == 0 ? 2 : 1));
        Map<String, Long> amounts = randomAmounts();
        long fee = FEE + (random.nextInt(5) == 0 ? random.nextLong(limit / 4) : 0);
        if (sum(amounts) + fee < SignerChain.value(inputs)) {
            requestSignature(inputs, amounts, fee);
        }
    }

    private void requestSignature(List<JsonNode> inputs, Map<String, Long> amounts, long fee) {
        try {
            kept.add(sign(payment(inputs, amounts, fee)));
            count("signed");
        } catch (RpcException e) {
            assertThat(e.code()).as(e.getMessage()).isEqualTo(REFUSED);
            count("refused");
        }
    }

    private void mineAnyKept() {
        if (kept.isEmpty()) {
            return;
        }
        String signed = kept.remove(random.nextInt(kept.size()));
        if (mineKept(random.nextBoolean() ? alterTxid(signed) : signed) && random.nextInt(4) == 0) {
            ask("getsignerinfo"); // The signer sees the block before it is orphaned.
            chain.call("invalidateblock", chain.tip());
            chain.mineOnly();
            kept.add(signed);
            count("orphaned");
        }
    }

    private boolean mineKept(String signed) {
        boolean isMined = chain.mineOnly(signed);
        count(isMined ? "mined" : "conflicting");
        assertThat(loss()).isLessThanOrEqualTo(bound());
        return isMined;
    }

    /** Prefixes the script of a legacy input, if there is one. No signature covers it, and a miner may include that. */
    private String alterTxid(String signed) {
        for (String script :
                chain.call("decoderawtransaction", signed).path("vin").findValuesAsText("hex")) {
            int bytes = script.length() / 2;
            if (bytes > 100) { // A shorter one belongs to a SegWit input.
                count("altered");
                return signed.replace("%02x".formatted(bytes) + script, "%02x".formatted(bytes + 1) + OP_NOP + script);
            }
        }
        return signed;
    }

    /** Returns all that has left the wallet, including fees, less what the payees were entitled to. */
    private long loss() {
        int height = chain.height();
        long loss = rewards.stream().mapToLong(Reward::amount).sum() - chain.received(incomeAddress, changeAddress);
        for (String payee : payees) {
            long divided = divisions.entrySet().stream()
                    .filter(division -> division.getKey().countsAt <= height)
                    .mapToLong(division -> division.getValue().getOrDefault(payee, 0L))
                    .sum();
            loss -= Math.min(divided, chain.received(payee));
        }
        return loss;
    }

    private long bound() {
        return limit + limit * hours / 24;
    }

    private void count(String event) {
        counts.merge(event, 1, Integer::sum);
    }
}
