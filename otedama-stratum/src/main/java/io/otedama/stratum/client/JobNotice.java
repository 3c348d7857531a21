package io.otedama.stratum.client;

import com.fasterxml.jackson.databind.JsonNode;
import io.otedama.chain.BlockHeader;
import io.otedama.chain.Hash256;
import io.otedama.chain.Hex;
import io.otedama.chain.Target;
import io.otedama.stratum.transport.JobParts;
import io.otedama.stratum.v1.NotifyEncoder;
import java.util.ArrayList;
import java.util.List;

/**
 * The nine decoded parameters of {@code mining.notify}, which are the same for all miners. Combined with a
 * connection's extranonce and difficulty, they form a {@link StratumJob}.
 */
record JobNotice(String id, JobParts parts, boolean clean) {
    static final int MAX_BRANCH = 32;
    static final int MAX_ID_CHARS = 128;

    /**
     * Parses a {@code mining.notify}.
     *
     * @param params the {@code params} array of the notification
     * @throws ProtocolException if a field is missing or malformed
     */
    static JobNotice read(JsonNode params) {
        if (!params.isArray() || params.size() < 8) {
            throw new ProtocolException("mining.notify needs 9 parameters, found " + params.size());
        }
        try {
            String id = jobId(params.path(0));
            Hash256 previous = previousBlock(params.path(1));
            byte[] prefix = Fields.hex(params.path(2), "coinb1");
            byte[] suffix = Fields.hex(params.path(3), "coinb2");
            List<Hash256> branch = branch(params.path(4));
            int version = Fields.hexInt(params.path(5), "version");
            int bits = Fields.hexInt(params.path(6), "nbits");
            int time = Fields.hexInt(params.path(7), "ntime");
            Target.ofCompact(bits); // Throws if the bits are not a valid target.
            BlockHeader header = new BlockHeader(version, previous, Hash256.ZERO, time, bits, 0);
            return new JobNotice(
                    id,
                    new JobParts(header, prefix, suffix, branch),
                    params.path(8).asBoolean(false));
        } catch (IllegalArgumentException e) {
            throw new ProtocolException("mining.notify: " + e.getMessage(), e);
        }
    }

    private static String jobId(JsonNode node) {
        String id = node.isTextual() || node.isIntegralNumber() ? node.asText() : "";
        if (id.isEmpty() || id.length() > MAX_ID_CHARS) {
            throw new ProtocolException("mining.notify: a job id has 1 to " + MAX_ID_CHARS + " characters");
        }
        return id;
    }

    private static Hash256 previousBlock(JsonNode node) {
        byte[] bytes = Fields.hex(node, "prevhash");
        if (bytes.length != Hash256.BYTES) {
            throw new ProtocolException("mining.notify: prevhash needs 32 bytes, found " + bytes.length);
        }
        return Hash256.ofInternal(NotifyEncoder.swapWords(bytes));
    }

    private static List<Hash256> branch(JsonNode node) {
        if (!node.isArray() || node.size() > MAX_BRANCH) {
            throw new ProtocolException("mining.notify: merkle_branch must be an array of at most " + MAX_BRANCH);
        }
        List<Hash256> branch = new ArrayList<>(node.size());
        for (JsonNode entry : node) {
            byte[] bytes = Hex.decode(entry.asText());
            if (bytes.length != Hash256.BYTES) {
                throw new ProtocolException("mining.notify: a merkle_branch entry needs 32 bytes");
            }
            branch.add(Hash256.ofInternal(bytes));
        }
        return List.copyOf(branch);
    }
}
