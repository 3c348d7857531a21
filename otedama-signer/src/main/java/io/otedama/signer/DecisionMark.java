package io.otedama.signer;

import io.otedama.chain.Network;
import io.otedama.node.rpc.RpcException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Keeps the signer's id and its number of decisions in the wallet, as the label of an address. That reveals an older
 * copy of the signer's file, which would reopen divisions and forget signatures, and a second signer for one wallet.
 * The pool cannot set labels. Daemons without labels, such as Dogecoin Core, keep no mark.
 */
final class DecisionMark {
    /** Pays to the text "otedama signer mark." instead of a key's hash, so it is the same for every signer. */
    private static final String SCRIPT = "76a9146f746564616d61207369676e6572206d61726b2e88ac";

    private static final String PREFIX = "do not pay or edit: otedama signer ";
    private static final Pattern LABEL = Pattern.compile(PREFIX + "(\\S+) (\\d+)");

    private final WalletDaemon daemon;
    private final String address;

    DecisionMark(WalletDaemon daemon, Network network) {
        this.daemon = daemon;
        this.address = PolicyKeys.describe(SCRIPT, network);
    }

    /** Throws if the wallet has seen decisions that the file lacks. Otherwise brings the mark up to date. */
    void verifyAndAdvance(SignerLog log) {
        String id = log.policy().origin().id();
        long decisions = log.policy().decisions();
        Matcher mark = LABEL.matcher(daemon.callUnless(RpcException.UNKNOWN_METHOD, "getaddressinfo", address)
                .map(response -> response.path("labels").toString())
                .orElse(""));
        long marked = -1; // A wallet that was restored from its backup may have no mark.
        if (mark.find()) {
            if (!mark.group(1).equals(id)) {
                throw log.unusable("is outdated: the wallet belongs to the data of another signer");
            }
            marked = Long.parseLong(mark.group(2));
        }
        if (marked > decisions) {
            throw log.unusable("is outdated: it has " + decisions + " of the signer's " + marked + " decisions");
        }
        if (marked < decisions) {
            set(id, decisions);
        }
    }

    void set(String id, long decisions) {
        var unused = daemon.callUnless(RpcException.UNKNOWN_METHOD, "setlabel", address, PREFIX + id + " " + decisions);
    }
}
