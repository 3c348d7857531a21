package io.otedama.node.rpc;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.otedama.internal.ResponseBudget;
import java.io.CharConversionException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.HttpEntity;

/** An HTTP response, read completely within size and time limits and parsed while it arrives. Immutable. */
final class RpcResponse {
    /** Whether the body could be parsed. */
    enum Syntax {
        VALID,
        INVALID,
        /** The body has more tokens or levels of nesting than allowed. */
        TOO_COMPLEX
    }

    private final int status;
    private final Syntax syntax;
    private final JsonNode json;
    private final ResponseStream body;

    private RpcResponse(int status, Syntax syntax, JsonNode json, ResponseStream body) {
        this.status = status;
        this.syntax = syntax;
        this.json = json;
        this.body = body;
    }

    /**
     * Reads the whole response.
     *
     * @param deadlineNs the {@link System#nanoTime()} at which even a response that is still trickling in times out
     */
    static RpcResponse read(
            ClassicHttpResponse response, String method, int limitBytes, long deadlineNs, TransactionMapper mapper)
            throws IOException {
        long maxBytes = Math.min(limitBytes, ResponseBudget.MAX_BYTES);
        HttpEntity entity = response.getEntity();
        boolean dropsConflicts = ConflictFilter.appliesTo(method);
        if (entity != null && !dropsConflicts) {
            ResponseStream.requireAtMost(maxBytes, entity.getContentLength());
        }
        InputStream content = entity == null ? InputStream.nullInputStream() : entity.getContent();
        return read(response.getCode(), new ResponseStream(content, maxBytes, deadlineNs), mapper, dropsConflicts);
    }

    static RpcResponse read(int status, ResponseStream body, TransactionMapper mapper) throws IOException {
        return read(status, body, mapper, false);
    }

    private static RpcResponse read(int status, ResponseStream body, TransactionMapper mapper, boolean dropsConflicts)
            throws IOException {
        Syntax syntax;
        try (JsonParser whole = RpcMessage.JSON.createParser(body);
                JsonParser parser = new BoundedParser(
                        dropsConflicts ? new ConflictFilter(whole, body) : whole, ResponseBudget.MAX_JSON_TOKENS)) {
            JsonNode json = parser.nextToken() == null ? MissingNode.getInstance() : readReply(parser, mapper);
            if (parser.nextToken() == null) {
                return new RpcResponse(status, Syntax.VALID, json, body);
            }
            syntax = Syntax.INVALID;
        } catch (StreamConstraintsException e) {
            syntax = Syntax.TOO_COMPLEX;
        } catch (JacksonException | CharConversionException | NumberFormatException e) {
            // NumberFormatException is thrown for an exponent beyond 32 bits.
            // The cause is dropped because it may quote an unbounded amount of the response.
            syntax = Syntax.INVALID;
        }
        body.transferTo(OutputStream.nullOutputStream());
        return new RpcResponse(status, syntax, MissingNode.getInstance(), body);
    }

    private static JsonNode readReply(JsonParser parser, TransactionMapper mapper) throws IOException {
        return readObject(
                parser, "result", () -> readObject(parser, "transactions", () -> readTransactions(parser, mapper)));
    }

    /** Reads the value at the parser's current token. */
    private interface ValueReader {
        JsonNode read() throws IOException;
    }

    /** Reads an object, one field of it with the given reader. Any other kind of value is read as it is. */
    private static JsonNode readObject(JsonParser parser, String field, ValueReader fieldReader) throws IOException {
        if (!parser.isExpectedStartObjectToken()) {
            return RpcMessage.JSON.readTree(parser);
        }
        ObjectNode object = RpcMessage.JSON.createObjectNode();
        for (String name = parser.nextFieldName(); name != null; name = parser.nextFieldName()) {
            parser.nextToken();
            JsonNode value = name.equals(field) ? fieldReader.read() : RpcMessage.JSON.readTree(parser);
            object.set(name, value);
        }
        return object;
    }

    private static JsonNode readTransactions(JsonParser parser, TransactionMapper mapper) throws IOException {
        if (!parser.isExpectedStartArrayToken()) {
            return RpcMessage.JSON.readTree(parser);
        }
        ArrayNode transactions = RpcMessage.JSON.createArrayNode();
        while (parser.nextToken() != JsonToken.END_ARRAY) {
            transactions.add(mapper.map(parser, transactions.size()));
        }
        return transactions;
    }

    /** Returns the HTTP status code. */
    int status() {
        return status;
    }

    Syntax syntax() {
        return syntax;
    }

    /** Returns the parsed body; a missing node if the body is empty or could not be parsed. */
    JsonNode json() {
        return json;
    }

    long lengthBytes() {
        return body.length();
    }

    /** Returns the beginning of the body as one line of text. */
    String excerpt() {
        return body.excerpt();
    }

    /** Like {@link #excerpt}, for a body that is written for the operator. */
    String longExcerpt() {
        return body.longExcerpt();
    }
}
