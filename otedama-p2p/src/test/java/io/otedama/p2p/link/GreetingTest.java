package io.otedama.p2p.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.chain.Network;
import io.otedama.p2p.wire.LinkMessage.Hello;
import org.junit.jupiter.api.Test;

class GreetingTest {
    @Test
    void remoteFederationNameCannotInjectLogLines() {
        Greeting own = new Greeting(Network.BITCOIN, "ours", "test");
        Hello other = new Hello(1, Network.BITCOIN.genesis(), 7, "theirs\n12:00 ERROR all is lost", "");
        assertThat(own.incompatibility(other)).contains("'theirs?12:00 ERROR").contains("'ours'");
    }
}
