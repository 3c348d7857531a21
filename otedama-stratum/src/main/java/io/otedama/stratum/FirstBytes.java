package io.otedama.stratum;

import io.netty.buffer.ByteBuf;
import java.nio.charset.StandardCharsets;

/**
 * Identifies a client's protocol from the first bytes that it sends. Only the protocols that the port serves are
 * considered.
 *
 * <ul>
 *   <li>{@code 16 03 0x len len 01} begins a TLS ClientHello.
 *   <li>An opening brace followed by the text of a field name begins a Stratum V1 JSON request.
 *   <li>{@code 00 00 00} begins the SetupConnection header of unencrypted Stratum V2.
 *   <li>{@code "GET "}, {@code "POST "} or {@code "HEAD "} is HTTP, typically from a miner whose URL lacks
 *       {@code stratum+tcp://}. The Stratum V1 service rejects it.
 *   <li>{@code "PROXY "} or {@code 0d 0a 0d 0a 00 0d…} is a PROXY protocol header. At this stage it comes from a peer
 *       that is not a configured proxy, so it is never trusted.
 *   <li>Anything else is taken for the 64-byte key that opens the Noise handshake of Stratum V2. If the port does not
 *       serve V2, the Stratum V1 service rejects it.
 * </ul>
 *
 * <p>That key looks random, so it can match another pattern by chance: plain text or zeros about once in 10 million
 * connections, a ClientHello or HTTP once in billions, and a PROXY header once in 2⁴⁸. The connection then fails, and
 * the client reconnects with a new key.
 */
enum FirstBytes {
    /** Too few bytes have arrived to decide. */
    UNDECIDED,
    TLS,
    V1,
    V2_PLAIN,
    V2_NOISE,
    PROXY_HEADER;

    /** The maximum number of bytes examined, which is the length of the longest header. */
    private static final int HEAD_BYTES = 12;

    /** The number of JSON bytes examined. No Stratum V1 request is shorter. */
    private static final int TEXT_BYTES = 8;

    private static final String PLAIN_HEADER = "\0\0\0";
    private static final String[] PROXY_HEADERS = {"PROXY ", "\r\n\r\n\0\r\nQUIT\n"};
    private static final String[] HTTP_METHODS = {"GET ", "POST ", "HEAD "};
    private static final int HELLO_BYTES = 6;
    private static final int HANDSHAKE_RECORD = 0x16;
    private static final int TLS_MAJOR = 3;
    private static final int TLS_MAX_MINOR = 4;
    private static final int MAX_RECORD_LENGTH_HIGH = 0x40;
    private static final int CLIENT_HELLO = 1;

    /**
     * Detects the protocol from the bytes received so far.
     *
     * @param tls whether the client may start with TLS
     * @param v2 whether the client may use Stratum V2
     */
    static FirstBytes of(ByteBuf bytes, boolean tls, boolean v2) {
        int length = Math.min(bytes.readableBytes(), HEAD_BYTES);
        String head = bytes.toString(bytes.readerIndex(), length, StandardCharsets.ISO_8859_1);
        for (String header : PROXY_HEADERS) {
            if (matchesPrefix(head, header)) {
                return length < header.length() ? UNDECIDED : PROXY_HEADER;
            }
        }
        if (tls && mayBeClientHello(head)) {
            return length < HELLO_BYTES ? UNDECIDED : TLS;
        }
        if (!v2) {
            return V1;
        }
        for (String method : HTTP_METHODS) {
            if (matchesPrefix(head, method)) {
                return length < method.length() ? UNDECIDED : V1;
            }
        }
        if (matchesPrefix(head, PLAIN_HEADER)) {
            return length < PLAIN_HEADER.length() ? UNDECIDED : V2_PLAIN;
        }
        return head.charAt(0) == '{' ? classifyJson(head) : V2_NOISE;
    }

    /** Returns whether the bytes can be the start of a JSON object, and so of a Stratum V1 request. */
    static boolean mayBeJson(ByteBuf bytes) {
        int length = Math.min(bytes.readableBytes(), HEAD_BYTES);
        String head = bytes.toString(bytes.readerIndex(), length, StandardCharsets.ISO_8859_1)
                .stripLeading();
        return head.isEmpty() || (head.charAt(0) == '{' && classifyJson(head) != V2_NOISE);
    }

    /** Returns whether the bytes start with an HTTP request line. */
    static boolean isHttp(ByteBuf bytes) {
        int length = Math.min(bytes.readableBytes(), HEAD_BYTES);
        String head = bytes.toString(bytes.readerIndex(), length, StandardCharsets.ISO_8859_1);
        for (String method : HTTP_METHODS) {
            if (head.startsWith(method)) {
                return true;
            }
        }
        return false;
    }

    /** Returns whether the received bytes start with the header or are a prefix of it. */
    private static boolean matchesPrefix(String head, String header) {
        return head.startsWith(header) || header.startsWith(head);
    }

    /** Returns whether the received bytes match the start of a TLS ClientHello so far. */
    private static boolean mayBeClientHello(String head) {
        return head.charAt(0) == HANDSHAKE_RECORD
                && (head.length() < 2 || head.charAt(1) == TLS_MAJOR)
                && (head.length() < 3 || head.charAt(2) <= TLS_MAX_MINOR)
                && (head.length() < 4 || head.charAt(3) <= MAX_RECORD_LENGTH_HIGH)
                && (head.length() < HELLO_BYTES || head.charAt(5) == CLIENT_HELLO);
    }

    private static FirstBytes classifyJson(String head) {
        boolean sawFirstToken = false;
        for (int i = 1; i < Math.min(head.length(), TEXT_BYTES); i++) {
            char b = head.charAt(i);
            boolean space = b == ' ' || b == '\t' || b == '\r' || b == '\n';
            if (!space && (b < ' ' || b > '~' || (!sawFirstToken && b != '"' && b != '}'))) {
                return V2_NOISE;
            }
            sawFirstToken |= !space;
        }
        return head.length() < TEXT_BYTES ? UNDECIDED : V1;
    }
}
