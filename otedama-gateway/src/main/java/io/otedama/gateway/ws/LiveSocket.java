package io.otedama.gateway.ws;

/** The sending side of a client's WebSocket. Thread-safe; never blocks or throws. */
interface LiveSocket {
    /** Returns whether the write queue is full or the connection is closed. */
    boolean isFull();

    void send(String text);

    /**
     * Closes the WebSocket.
     *
     * @param code an RFC 6455 status code
     */
    void close(int code, String reason);
}
