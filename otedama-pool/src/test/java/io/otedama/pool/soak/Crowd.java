package io.otedama.pool.soak;

import io.otedama.pool.soak.HonestMiner.Behaviour;
import java.util.Set;
import java.util.function.Function;

/** The participants of the soak test: a hundred concurrent connections. */
final class Crowd {
    /** The total number of peers of all kinds. */
    static final int SIZE = 100;

    /** Expected hashes per share: 16. */
    private static final String EASY = "d=3.7e-9";

    private static final String VARDIFF = "x";
    private static final int HASHES_PER_SECOND = 1_000;
    private static final int HUNTER_HASHES_PER_SECOND = 20_000;
    private static final int BATCH = 48;

    private static final Set<String> CREDITED_KINDS = Set.of(
            "vardiff",
            "vardiff-roll",
            "string",
            "paced",
            "fragment",
            "fragment-string",
            "pipeline",
            "pipeline-string",
            "flood-credited");

    private final Swarm swarm;
    private int count;

    private Crowd(Swarm swarm) {
        this.swarm = swarm;
    }

    static void join(Swarm swarm) {
        Crowd crowd = new Crowd(swarm);
        crowd.addHonest();
        crowd.addOthers();
        if (crowd.count != SIZE) {
            throw new IllegalStateException("the crowd has " + crowd.count);
        }
    }

    /** Returns whether the worker finds shares often enough to be credited within seconds. */
    static boolean mustBeCredited(String worker) {
        return CREDITED_KINDS.contains(worker.substring(0, Math.max(0, worker.indexOf('.'))));
    }

    private void addHonest() {
        Behaviour vardiff = Behaviour.paced(VARDIFF, HASHES_PER_SECOND);
        Behaviour easy = Behaviour.paced(EASY, HASHES_PER_SECOND);
        addHonestMiners(10, "vardiff", vardiff);
        addHonestMiners(4, "vardiff-roll", vardiff.rollingVersion());
        addHonestMiners(6, "string", easy.withStringIds());
        addHonestMiners(6, "paced", easy);
        addHonestMiners(4, "fragment", easy.inFragments());
        addHonestMiners(4, "fragment-string", easy.inFragments().withStringIds().rollingVersion());
        addHonestMiners(6, "pipeline", easy.pipelined(BATCH));
        addHonestMiners(6, "pipeline-string", easy.pipelined(BATCH).withStringIds());
        addHonestMiners(2, "hunter", Behaviour.paced(MinerPeer.NETWORK_DIFFICULTY, HUNTER_HASHES_PER_SECOND));
    }

    private void addOthers() {
        add(4, name -> new Flooder(swarm, "flood-low." + name, MinerPeer.NETWORK_DIFFICULTY));
        add(2, name -> new Flooder(swarm, "flood-credited." + name, MinerPeer.EVERY_HASH));
        add(8, name -> new CheatingMiner(swarm, "cheat." + name, EASY));
        add(8, name -> new GarbageSender(swarm, "garbage." + name));
        add(6, name -> new SlowReader(swarm, "slow." + name));
        add(3, name -> new HalfOpen(swarm, "silent." + name, HalfOpen.Behaviour.SILENT));
        add(3, name -> new HalfOpen(swarm, "half." + name, HalfOpen.Behaviour.HALF_A_LINE));
        add(2, name -> new HalfOpen(swarm, "drip." + name, HalfOpen.Behaviour.DRIPPING));
        add(2, name -> new ShortLivedMiner(swarm, "idle." + name, ShortLivedMiner.Behaviour.IDLE));
        add(7, name -> new ShortLivedMiner(swarm, "storm." + name, ShortLivedMiner.Behaviour.STORMING));
        add(7, name -> new ShortLivedMiner(swarm, "quit." + name, ShortLivedMiner.Behaviour.IN_FLIGHT));
    }

    private void addHonestMiners(int peers, String kind, Behaviour behaviour) {
        add(peers, name -> new HonestMiner(swarm, kind + '.' + name, behaviour));
    }

    private void add(int peers, Function<String, Peer> factory) {
        for (int i = 0; i < peers; i++) {
            swarm.add(factory.apply(Integer.toString(count++)));
        }
    }
}
