package io.otedama.gateway.view;

import io.otedama.chain.Network;
import io.otedama.security.WorkerNames;

/** Finds whom somebody means: an account or worker in any spelling that a login takes. Any thread. */
public record AccountNames(CoinList coins) {
    /** The name as the pool knows it; one that is no address, and any before the pool has started, as it is. */
    public String known(String typed) {
        try {
            PoolPicture picture = coins.own().picture();
            if (picture.miners().containsKey(typed)) {
                return typed;
            }
            String canonical = Network.named(picture.snapshot().network())
                    .map(own -> WorkerNames.ofSubject(typed, own))
                    .orElse(typed);
            if (!picture.miners().containsKey(canonical)
                    && picture.worker(typed).isPresent()) {
                return typed;
            }
            return canonical.equals(typed) ? knownElsewhere(typed) : canonical;
        } catch (PictureCache.NotStartedException e) {
            return typed;
        }
    }

    /** An address of another coin, when a worker has named it. */
    private String knownElsewhere(String typed) {
        for (CoinViews coin : coins.merged()) {
            String address = Network.named(coin.name().chain())
                    .map(chain -> WorkerNames.canonical(typed, chain))
                    .orElse(typed);
            if (!address.equals(typed) && coin.picture().miners().containsKey(address)) {
                return address;
            }
        }
        return typed;
    }
}
