package io.otedama.stratum.client;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;

/**
 * Recognises the one reply that makes up nearly all traffic, without building a JSON tree: an object whose only keys are
 * {@code id} (a whole number), {@code result} (true) and {@code error} (null), in any order. Everything else is left to
 * the JSON parser. Used by one thread.
 */
final class AcceptScanner {
    private static final int MAX_ID_DIGITS = 18;

    private ByteBuf line = Unpooled.EMPTY_BUFFER;
    private int position;
    private long id;
    private boolean accepted;

    /**
     * Returns the ID of the accepted request, or -1 if the line is any other message. Does not change the buffer's
     * indexes.
     */
    long scan(ByteBuf text) {
        line = text;
        position = text.readerIndex();
        id = -1;
        accepted = false;
        if (!consume("{")) {
            return -1;
        }
        do {
            if (!readMember()) {
                return -1;
            }
        } while (consume(","));
        return consume("}") && peek() == -1 && accepted ? id : -1;
    }

    private boolean readMember() {
        if (consume("\"id\"")) {
            return consume(":") && readId();
        }
        if (consume("\"result\"")) {
            accepted = consume(":") && consume("true");
            return accepted;
        }
        return consume("\"error\"") && consume(":") && consume("null");
    }

    private boolean readId() {
        int digit = peek() - '0';
        if (digit < 1 || digit > 9 || id != -1) {
            return false;
        }
        id = 0;
        for (int count = 0; digit >= 0 && digit <= 9; count++) {
            if (count == MAX_ID_DIGITS) {
                return false;
            }
            id = 10 * id + digit;
            position++;
            digit = (position < line.writerIndex() ? line.getByte(position) : 0) - '0';
        }
        return true;
    }

    private boolean consume(String token) {
        peek();
        if (line.writerIndex() - position < token.length()) {
            return false;
        }
        for (int i = 0; i < token.length(); i++) {
            if (line.getByte(position + i) != token.charAt(i)) {
                return false;
            }
        }
        position += token.length();
        return true;
    }

    /** Skips whitespace and returns the next character without consuming it, or -1 at the end of the line. */
    private int peek() {
        while (position < line.writerIndex()) {
            byte c = line.getByte(position);
            if (c != ' ' && c != '\t' && c != '\r') {
                return c;
            }
            position++;
        }
        return -1;
    }
}
