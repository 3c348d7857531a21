package io.otedama.monero.node;

import com.fasterxml.jackson.databind.JsonNode;
import io.otedama.chain.BlockTemplate;
import io.otedama.chain.Hash256;
import io.otedama.chain.Puzzle;
import io.otedama.chain.Target;
import io.otedama.monero.chain.BlockBlob;
import java.math.BigInteger;
import java.util.Arrays;
import java.util.HexFormat;

/**
 * A validated response to {@code get_block_template}.
 *
 * @param nextSeed the next epoch's RandomX seed; empty unless that epoch is near
 */
record DaemonTemplate(
        BlockBlob blob, Hash256 parent, int height, Target target, long reward, String seed, String nextSeed) {
    /**
     * @throws UnsupportedForkException if the block version is too new
     * @throws IllegalArgumentException if the response is malformed, or its hashing blob differs from the one derived
     *     here, in which case every block mined on it would be invalid
     */
    static DaemonTemplate of(JsonNode result) {
        byte[] block = bytes(result, "blocktemplate_blob");
        if (BlockBlob.majorVersion(block) > BlockBlob.NEWEST_VERSION) {
            throw new UnsupportedForkException(BlockBlob.majorVersion(block));
        }
        BlockBlob blob = new BlockBlob(block, result.required("reserved_offset").asInt());
        byte[] derived = blob.hashingBlob(new byte[BlockBlob.RESERVED_BYTES], new byte[BlockBlob.NONCE_BYTES]);
        if (!Arrays.equals(derived, bytes(result, "blockhashing_blob"))) {
            throw new IllegalArgumentException("its hashing blob does not match its block");
        }
        BigInteger difficulty = DaemonStatus.parseWideNumber(result.required("wide_difficulty"));
        int height = result.required("height").asInt();
        long reward = result.required("expected_reward").asLong();
        if (difficulty.signum() == 0 || height < 1 || reward <= 0) {
            throw new IllegalArgumentException("its difficulty, height or reward is not positive");
        }
        String nextSeed = result.path("next_seed_hash").asText();
        return new DaemonTemplate(
                blob,
                BlockBlob.parentOf(block),
                height,
                Target.of(Target.MAX.toBigInteger().divide(difficulty)),
                reward,
                hash(result.required("seed_hash").asText()),
                nextSeed.isEmpty() ? "" : hash(nextSeed));
    }

    private static byte[] bytes(JsonNode result, String field) {
        return HexFormat.of().parseHex(result.required(field).asText());
    }

    private static String hash(String hex) {
        return Hash256.ofDisplay(hex).toString();
    }

    BlockTemplate withPuzzle(Puzzle puzzle) {
        return BlockTemplate.builder()
                .previousBlock(parent)
                .height(height)
                .minTime(blob.time())
                .curTime(blob.time())
                .coinbaseValue(reward)
                .puzzle(puzzle)
                .build();
    }
}
