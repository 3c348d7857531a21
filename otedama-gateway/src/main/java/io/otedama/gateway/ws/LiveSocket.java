package io.otedama.gateway.ws;

/** The sending side of a client's WebSocket. Thread-safe; never blocks or throws. */
interface LiveSocket {
    /** Returns whether the write queue is full or the connection is closed. */
    boolean isFull();

    void send(String text);

    /** Adds or subtracts bytes that are kept for this client. It is disconnected if the memory budget has no room for them. */
    void charge(long bytes);

    /**
     * Closes the WebSocket.
     *
     * @param code an RFC 6455 status code
     */
    void close(int code, String reason);
}
