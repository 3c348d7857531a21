package io.otedama.gateway.ws;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** A fake socket that accepts a set number of messages and is then full. When marked broken, every call throws. */
final class PipeEnd implements LiveSocket {
    final List<String> sent = new CopyOnWriteArrayList<>();
    volatile int room = 1_000_000;
    volatile int closedWith;
    volatile boolean broken;

    private void check() {
        if (broken) {
            throw new IllegalStateException("WebSocket is closed");
        }
    }

    @Override
    public boolean isFull() {
        check();
        return room <= 0;
    }

    @Override
    public void send(String text) {
        check();
        sent.add(text);
        room--;
    }

    @Override
    public void close(int code, String reason) {
        closedWith = code;
        check();
    }
}
