package io.otedama.examples;

// tag::embed[]
import io.otedama.pool.embed.Otedama;
import java.nio.file.Path;

public final class CompletePool {
    public static void main(String[] args) {
        Otedama.builder()
                .node(args[0]) // http://user:password@127.0.0.1:8332
                .wallet(args[1]) // http://user:password@127.0.0.1:8332/wallet/pool
                .address(args[2]) // an address of that wallet
                .payout("pplns:fee=1%,underfull=scale")
                .data(Path.of("pool"))
                .stratum(3333)
                .dashboard(8080)
                .start();
    }
}
// end::embed[]
