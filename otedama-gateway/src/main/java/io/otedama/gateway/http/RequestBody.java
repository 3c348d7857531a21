package io.otedama.gateway.http;

import com.fasterxml.jackson.core.Base64Variant;
import com.fasterxml.jackson.core.Base64Variants;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.util.ByteBufferBackedOutputStream;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;

/**
 * Parses a request's JSON. A tree takes up to thirty times the size of its text, so only the {@link ApiRoute#FILE} field may
 * exceed the usual limit, and it is decoded straight into its bytes.
 */
final class RequestBody {
    private static final Base64Variant BASE64 = Base64Variants.MIME_NO_LINEFEEDS.withPaddingAllowed();

    private RequestBody() {}

    /** @throws ProblemException if the body is not a JSON object, or is too large */
    static JsonNode parse(Buffer body) {
        if (body.length() <= HttpLimits.MAX_BODY_BYTES) {
            return Json.object(body.getBytes());
        }
        try (JsonParser measuring = atFile(body);
                JsonParser decoding = atFile(body)) {
            int start = (int) measuring.currentTokenLocation().getByteOffset();
            int fileBytes = measuring.readBinaryValue(BASE64, OutputStream.nullOutputStream());
            int end = (int) measuring.currentLocation().getByteOffset();
            if (body.length() - (end - start) > HttpLimits.MAX_BODY_BYTES) {
                throw tooLarge();
            }
            JsonNode fields = Json.object(Buffer.buffer(body.getBytes(0, start))
                    .appendString("null")
                    .appendBytes(body.getBytes(end, body.length()))
                    .getBytes());
            byte[] file = new byte[fileBytes];
            decoding.readBinaryValue(BASE64, new ByteBufferBackedOutputStream(ByteBuffer.wrap(file)));
            return ((ObjectNode) fields).put(ApiRoute.FILE, file);
        } catch (IOException | IllegalArgumentException e) {
            // The cause is omitted because it quotes the body.
            throw ApiRequest.badRequest("the body is not valid JSON, or its '" + ApiRoute.FILE + "' is not in Base64");
        }
    }

    private static JsonParser atFile(Buffer body) throws IOException {
        JsonParser parser = Json.newParsers(StreamReadConstraints.defaults()).createParser(new BufferStream(body));
        for (JsonToken token; (token = parser.nextToken()) != null; ) {
            long offset = parser.currentTokenLocation().getByteOffset();
            if (offset < 0 || offset > HttpLimits.MAX_BODY_BYTES) { // It is negative unless the body is in UTF-8.
                break;
            }
            if (token == JsonToken.VALUE_STRING
                    && ApiRoute.FILE.equals(parser.currentName())
                    && parser.getParsingContext().getParent().inRoot()) {
                return parser;
            }
        }
        throw tooLarge();
    }

    private static ProblemException tooLarge() {
        return new ProblemException(
                ProblemType.BODY_TOO_LARGE,
                "Apart from the text of '" + ApiRoute.FILE + "', the body must not exceed " + HttpLimits.MAX_BODY_BYTES
                        + " bytes");
    }

    private static final class BufferStream extends InputStream {
        private final Buffer buffer;
        private int position;

        BufferStream(Buffer buffer) {
            this.buffer = buffer;
        }

        @Override
        public int read() {
            return position < buffer.length() ? buffer.getUnsignedByte(position++) : -1;
        }

        @Override
        public int read(byte[] target, int offset, int length) {
            if (position == buffer.length()) {
                return -1;
            }
            int count = Math.min(length, buffer.length() - position);
            buffer.getBytes(position, position + count, target, offset);
            position += count;
            return count;
        }
    }
}
