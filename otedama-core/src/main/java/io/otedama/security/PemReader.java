package io.otedama.security;

import static io.otedama.internal.ConfigChecks.require;

import io.otedama.chain.SavedText;
import io.otedama.internal.Calls;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.regex.Pattern;

/** Splits a PEM file (RFC 7468) into its labelled blocks and decodes their base64. Stateless. */
final class PemReader {
    /** The maximum number of blocks in a file. */
    static final int MAX_BLOCKS = 16;

    private static final String BEGIN = "-----BEGIN ";
    private static final String END = "-----END ";
    private static final String DASHES = "-----";

    /** Matches a header line of a legacy key, such as {@code Proc-Type: 4,ENCRYPTED}. */
    private static final Pattern HEADER = Pattern.compile("(?m)^[A-Za-z0-9-]+:.*$");

    private PemReader() {}

    /** One decoded PEM block, whose content may be secret. */
    @SuppressWarnings("ArrayRecordComponent") // The content is read only once.
    record Block(String label, byte[] content) {
        @Override
        public String toString() {
            return label;
        }

        void erase() {
            Arrays.fill(content, (byte) 0);
        }
    }

    /**
     * Parses all blocks of a PEM file.
     *
     * @throws IllegalArgumentException if a block is unterminated or not valid base64, or there are more than
     *     {@value #MAX_BLOCKS} blocks; the message never reveals the content
     */
    static List<Block> blocks(byte[] pem) {
        String text = SavedText.decode(pem);
        List<Block> blocks = new ArrayList<>();
        int begin = text.indexOf(BEGIN);
        while (begin >= 0) {
            require(blocks.size() != MAX_BLOCKS, "has more than " + MAX_BLOCKS + " PEM blocks");
            int labelEnd = text.indexOf(DASHES, begin + BEGIN.length());
            String label = labelEnd < 0 ? "" : text.substring(begin + BEGIN.length(), labelEnd);
            String end = END + label + DASHES;
            int bodyEnd = labelEnd < 0 ? -1 : text.indexOf(end, labelEnd);
            require(bodyEnd >= 0, "has a PEM block without an end; is the file complete?");
            blocks.add(new Block(label, decode(text.substring(labelEnd + DASHES.length(), bodyEnd))));
            begin = text.indexOf(BEGIN, bodyEnd + end.length());
        }
        return blocks;
    }

    private static byte[] decode(String body) {
        String base64 = HEADER.matcher(body).replaceAll("").replaceAll("[ \t\r\n]", "");
        // The cause is dropped because its message would reveal part of the content.
        return Calls.parsed(() -> Base64.getDecoder().decode(base64.getBytes(StandardCharsets.ISO_8859_1)))
                .orElseThrow(() -> new IllegalArgumentException("has a PEM block that is not valid base64"));
    }
}
