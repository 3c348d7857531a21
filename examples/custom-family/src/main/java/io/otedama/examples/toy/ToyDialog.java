package io.otedama.examples.toy;

import io.otedama.session.LineDialog;
import io.otedama.session.MinerLink;
import java.nio.charset.StandardCharsets;

/**
 * Toycoin's miner protocol.
 *
 * <pre>
 *   login USER         -&gt; rejected REASON, or now and for each new job: work JOB PREFIX TARGET
 *   share JOB NONCE    -&gt; accepted, or the reason for the rejection
 * </pre>
 */
final class ToyDialog implements LineDialog {
    private final MinerLink link;

    ToyDialog(MinerLink link) {
        this.link = link;
    }

    @Override
    public void onLine(String line) {
        String[] words = line.split(" ", -1);
        if (words.length == 2 && words[0].equals("login")) {
            link.login(words[1], "", "", rejection -> rejection.ifPresent(reason -> link.send("rejected " + reason)));
        } else if (words.length == 3 && words[0].equals("share") && words[1].matches("[0-9]{1,18}")) {
            byte[] nonce = words[2].getBytes(StandardCharsets.US_ASCII);
            link.submit(Long.parseLong(words[1]), nonce, verdict -> link.send(verdict.message()));
        } else {
            link.send("expected 'login USER' or 'share JOB NONCE'");
            link.reportMalformed();
        }
    }

    @Override
    public void onWork(Assignment work) {
        String prefix = ((ToyPuzzle) work.puzzle()).prefix(work.extranonce());
        link.send("work " + work.job().number() + " " + prefix + " "
                + work.target().target());
    }
}
