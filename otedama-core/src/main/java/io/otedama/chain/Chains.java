package io.otedama.chain;

import io.otedama.error.ConfigurationException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Chains that are not built in: an operator or embedder describes them in a text, as the built-in ones are described in the
 * resources beside this class ({@code dogecoin.txt}). Added to a process once, they are known to all of it. Any thread.
 *
 * <pre>
 *   name: mycoin                  lower-case letters, digits, hyphens; begins a chain
 *   ticker: MYC
 *   genesis: HASH                 of block 0
 *   block: HEIGHT HASH            needed only where another chain has the same block 0
 *   algorithm: scrypt             several where the chain has several: sha256d, scrypt
 *   blockNames: x11               algorithm whose hash of a header names its block; sha256d where it is left out
 *   pubkeyAddress: 50             first byte of addresses, as PUBKEY_ADDRESS and
 *   scriptAddress: 5, 22          SCRIPT_ADDRESS in chainparams.cpp; the current one first
 *   bech32: myc                   prefix of segwit addresses
 *   cashaddr: mycoin              prefix of addresses like those of Bitcoin Cash
 *   rules: segwit                 what getblocktemplate is told: segwit, mweb
 *   outputs: default_x_commitment fields of it that the coinbase repeats in outputs without value
 *   payees: fund script amount    objects of it, and in them who is paid how much of the block's value
 *   payload: x_payload 00050003   bytes of it behind the coinbase, and the version of one that has them
 *   blockTarget: rtt.nexttarget   compact target of it that a block must meet when it is sent
 *   decimals: 2                   of the amounts that the daemon writes
 *   maturity: 100                 confirmations after which a coinbase may be spent
 *   blockSeconds: 150             usual time between blocks
 *   subsidy: 50                   coins that the first blocks create
 *   halving: 840000               blocks until it is halved
 *   versionMask: 1fffe000         version bits that miners may change
 *   chainId: 98                   of merged mining
 *   forbiddenParentBits: 00000100 version bits that a header must not have to prove work for the chain
 *   daemon: MyCoin:2.1.0          oldest version that follows all rules of the chain
 *   coming: 900000 MyCoin:3.0.0   versions that are needed from a height on, or from a day: 2027-05-15
 *   checked: 2026-12-22           when these two were last compared with the daemon's release notes
 *   leftBy: Odd 2.x: take MyCoin  daemons that refuse the block, by a word of their name, and what to do
 *   retarget: 2016                blocks until difficulty and rules can change
 *   test: yes                     coins are worth nothing
 * </pre>
 *
 * A further {@code name} begins another chain, for example the test network. What it leaves out is as before, but for {@code genesis},
 * {@code block}, {@code daemon}, {@code coming} and {@code leftBy}; {@code -} stands for nothing.
 */
public final class Chains {
    private static List<Network> added = List.of();

    private Chains() {}

    /**
     * Adds the chains that a text describes. One that is known already, word for word, is left as it is; one that is
     * {@code checked} takes the place of the known one, unless that was checked later.
     *
     * @param name of the text, for messages
     * @return the chains of the text
     * @throws ConfigurationException naming each line that cannot be understood
     */
    public static synchronized List<Network> add(String name, String text) {
        List<Network> known = Network.known();
        List<Network> read = new ChainFile(name, known).read(text);
        added = joined(
                added, read.stream().filter(network -> !known.contains(network)).toList());
        return read;
    }

    static synchronized List<Network> with(List<Network> builtIn) {
        return added.isEmpty() ? builtIn : joined(builtIn, added);
    }

    /** A later one takes the place of its namesake. */
    private static List<Network> joined(List<Network> earlier, List<Network> later) {
        Map<String, Network> all = new LinkedHashMap<>();
        Stream.concat(earlier.stream(), later.stream()).forEach(network -> all.put(network.name(), network));
        return List.copyOf(all.values());
    }
}
