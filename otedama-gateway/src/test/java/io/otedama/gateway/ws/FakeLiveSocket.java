package io.otedama.gateway.ws;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** A fake socket that accepts a set number of messages and is then full. When marked broken, every call throws. */
final class FakeLiveSocket implements LiveSocket {
    final List<String> sent = new CopyOnWriteArrayList<>();
    volatile int remainingCapacity = 1_000_000;
    volatile int closeCode;
    volatile boolean broken;

    private void failIfBroken() {
        if (broken) {
            throw new IllegalStateException("WebSocket is closed");
        }
    }

    @Override
    public boolean isFull() {
        failIfBroken();
        return remainingCapacity <= 0;
    }

    @Override
    public void send(String text) {
        failIfBroken();
        sent.add(text);
        remainingCapacity--;
    }

    @Override
    public void charge(long bytes) {}

    @Override
    public void close(int code, String reason) {
        closeCode = code;
        failIfBroken();
    }
}
