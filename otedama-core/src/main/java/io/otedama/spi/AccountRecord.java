package io.otedama.spi;

import io.otedama.account.Account;
import io.otedama.account.AddressChange;
import io.otedama.account.Ownership;
import io.otedama.account.Payout;
import io.otedama.account.RegisteredAccount;
import io.otedama.account.Schedule;
import io.otedama.annotation.Internal;
import io.otedama.internal.LittleEndian;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A journal record of one version of a customer account. It holds the whole account, and applies to every coin's ledger.
 *
 * <p>These fields follow the 24-byte {@linkplain RecordView record header}, without padding. A text is stored as a
 * 2-byte length followed by that many ASCII characters. A list of addresses is a 4-byte count followed, for each, by
 * the address as a text and its part as 4 bytes.
 *
 * <pre>
 * bytes   field
 * 8       version
 * 4       fee in basis points, or -1 for the pool's
 * 4       flags: 1 held, 2 closed, 4 the name is an address, 8 the hold is a sign-up service's (from BOOT format 10),
 *         16 the fields marked + are present (from BOOT format 12)
 * text    name
 * text    schedule
 * text    hash of the watcher secret
 * 4       number of payouts; for each: ticker (text), threshold (8 bytes, or -1 for the pool's), list of addresses
 * 4       number of address changes; for each: ticker (text), end of the delay (8 bytes), list of previous addresses,
 *         flags (4 bytes): 1 reversible, 2 its warning is undelivered (from BOOT format 17)
 * 4       + number of earlier versions with the same settings
 * text    + hash of the owner's secret
 * 4       + number of the owner's requests; each like an address change
 * 12      + UTC day of the owner's latest change (8 bytes), and the number of changes on that day
 * 4       number of coins whose payout addresses this version changes; for each: ticker (text)
 * </pre>
 *
 * <p>From BOOT format 12 an {@link Origin} may follow: its four texts, URL-encoded; the previous sequence (8 bytes); and the
 * previous version in the layout above, without the last field.
 */
@Internal
public final class AccountRecord extends RecordView {
    private static final int UNSET = -1;
    private static final int HELD = 1;
    private static final int CLOSED = 2;
    private static final int ADDRESS = 4;
    private static final int SIGN_UP_HOLD = 8;

    private static final int EXTENDED = 16;

    private static final int REVERSIBLE = 1;
    private static final int UNWARNED = 2;

    /**
     * Who made a version, and what it replaced.
     *
     * @param source with {@code credential} and {@code actor}, as in the activity log
     * @param activity the ID of the entry in the activity log; empty if there is none
     * @param previousSequence the account's previous record with an origin; 0 if there is none
     * @param previous a blank account at version 0 if this record creates it
     */
    @Internal
    public record Origin(
            String source,
            String credential,
            String actor,
            String activity,
            long previousSequence,
            RegisteredAccount previous) {}

    public AccountRecord() {}

    /** Returns a new view of the same bytes, which must be a record of this type. */
    public static AccountRecord of(RecordView record) {
        return (AccountRecord) new AccountRecord().wrap(record);
    }

    /** Creates a record that changes no payout addresses, in a buffer of its own. */
    public static AccountRecord of(long epochMillis, RegisteredAccount account) {
        return of(epochMillis, account, List.of());
    }

    /**
     * Creates a record in a buffer of its own.
     *
     * @param changedPayTo see {@link #changedPayTo()}
     */
    public static AccountRecord of(long epochMillis, RegisteredAccount account, List<String> changedPayTo) {
        return of(epochMillis, account, changedPayTo, null);
    }

    /** Like {@link #of(long, RegisteredAccount, List)}, with an origin unless the journal's format is too old for one. */
    public static AccountRecord of(
            long epochMillis, RegisteredAccount account, List<String> changedPayTo, @Nullable Origin origin) {
        RecordBody.Writer out = new RecordBody.Writer();
        encode(out, account);
        out.putInt(changedPayTo.size());
        changedPayTo.forEach(out::putText);
        if (origin != null) {
            Stream.of(origin.source(), origin.credential(), origin.actor(), origin.activity())
                    .forEach(text -> out.putText(URLEncoder.encode(text, StandardCharsets.UTF_8)));
            encode(out.putLong(origin.previousSequence()), origin.previous());
        }
        byte[] body = out.toBytes();
        ByteBuffer bytes = LittleEndian.bytes(HEADER_BYTES + body.length);
        AccountRecord record = new AccountRecord();
        record.begin(bytes, RecordType.ACCOUNT, bytes.capacity(), epochMillis);
        bytes.put(HEADER_BYTES, body);
        return record;
    }

    /**
     * Returns the tickers of the coins whose payout addresses differ from the previous version's, so that a reader can
     * notify without knowing that version. It is empty for a new account, unless that adopts a name. It also lists
     * a coin whose delay an approval has ended, or a late warning has restarted.
     */
    public List<String> changedPayTo() {
        return readThroughChangedPayTo(new RecordBody.Reader(buffer, offset + HEADER_BYTES));
    }

    /** Returns who made this version; empty in an older format, and in a copy for a merge-mined coin's ledger. */
    public Optional<Origin> origin() {
        RecordBody.Reader in = new RecordBody.Reader(buffer, offset + HEADER_BYTES);
        var unused = readThroughChangedPayTo(in);
        return in.position() < offset + length()
                ? Optional.of(new Origin(
                        readEncoded(in), readEncoded(in), readEncoded(in), readEncoded(in), in.getLong(), decode(in)))
                : Optional.empty();
    }

    /** Returns whether this version ends a coin's pending address change by restoring the addresses from before it. */
    public boolean cancelsChange(String ticker) {
        RegisteredAccount account = account();
        return account.pendingChange(ticker, epochMillis()).isEmpty()
                && origin().flatMap(origin -> origin.previous().pendingChange(ticker, epochMillis()))
                        .filter(change -> Set.copyOf(change.previous())
                                .equals(Set.copyOf(
                                        account.settings().payout(ticker).payTo())))
                        .isPresent();
    }

    private static String readEncoded(RecordBody.Reader in) {
        return URLDecoder.decode(in.getText(), StandardCharsets.UTF_8);
    }

    private static List<String> readThroughChangedPayTo(RecordBody.Reader in) {
        var unused = decode(in);
        List<String> tickers = new ArrayList<>();
        for (int i = in.getInt(); i > 0; i--) {
            tickers.add(in.getText());
        }
        return tickers;
    }

    public RegisteredAccount account() {
        return decode(new RecordBody.Reader(buffer, offset + HEADER_BYTES));
    }

    /** Returns the fields that describe the account, which are also its form in the ledger state. */
    public static byte[] encodeBody(RegisteredAccount account) {
        RecordBody.Writer out = new RecordBody.Writer();
        encode(out, account);
        return out.toBytes();
    }

    private static void encode(RecordBody.Writer out, RegisteredAccount account) {
        Account settings = account.settings();
        Ownership owner = account.owner();
        boolean isExtended = account.earlierEqualVersions() > 0 || !owner.equals(Ownership.NONE);
        out.putLong(settings.version())
                .putInt(Objects.requireNonNullElse(settings.feeBasisPoints(), UNSET))
                .putInt((settings.held() ? HELD : 0)
                        | (settings.closed() ? CLOSED : 0)
                        | (account.isAddress() ? ADDRESS : 0)
                        | (isExtended ? EXTENDED : 0)
                        | (account.isSignUpHold() ? SIGN_UP_HOLD : 0))
                .putText(settings.name())
                .putText(settings.schedule().name())
                .putText(account.watcherHash());
        out.putInt(settings.payouts().size());
        new TreeMap<>(settings.payouts()).forEach((ticker, payout) -> {
            out.putText(ticker).putLong(Objects.requireNonNullElse(payout.threshold(), (long) UNSET));
            writeParts(out, payout.payTo());
        });
        writeChanges(out, account.addressChanges(), account.unwarned());
        if (isExtended) {
            out.putInt(account.earlierEqualVersions()).putText(owner.linkHash());
            writeChanges(out, owner.requests(), Set.of());
            out.putLong(owner.epochDay()).putInt(owner.changesThatDay());
        }
    }

    private static void writeChanges(RecordBody.Writer out, Map<String, AddressChange> changes, Set<String> unwarned) {
        out.putInt(changes.size());
        new TreeMap<>(changes).forEach((ticker, change) -> {
            out.putText(ticker).putLong(change.effectiveMillis());
            writeParts(out, change.previous());
            out.putInt((change.reversible() ? REVERSIBLE : 0) | (unwarned.contains(ticker) ? UNWARNED : 0));
        });
    }

    /** Reverses {@link #encodeBody}. */
    public static RegisteredAccount decodeBody(byte[] body) {
        return decode(new RecordBody.Reader(ByteBuffer.wrap(body), 0));
    }

    private static RegisteredAccount decode(RecordBody.Reader in) {
        long version = in.getLong();
        int fee = in.getInt();
        int flags = in.getInt();
        String name = in.getText();
        Schedule schedule = Schedule.valueOf(in.getText());
        String watcherHash = in.getText();
        Map<String, Payout> payouts = new HashMap<>();
        for (int i = in.getInt(); i > 0; i--) {
            String ticker = in.getText();
            long threshold = in.getLong();
            payouts.put(ticker, new Payout(readParts(in), threshold == UNSET ? null : threshold));
        }
        Set<String> unwarned = new HashSet<>();
        Map<String, AddressChange> changes = readChanges(in, unwarned::add);
        boolean isExtended = (flags & EXTENDED) != 0;
        int earlierEqualVersions = isExtended ? in.getInt() : 0;
        Ownership owner = isExtended
                ? new Ownership(in.getText(), readChanges(in, ticker -> {}), in.getLong(), in.getInt())
                : Ownership.NONE;
        Account settings = new Account(
                name,
                version,
                fee == UNSET ? null : fee,
                payouts,
                schedule,
                (flags & HELD) != 0,
                (flags & CLOSED) != 0);
        return new RegisteredAccount(
                settings,
                (flags & ADDRESS) != 0,
                changes,
                watcherHash,
                (flags & SIGN_UP_HOLD) != 0,
                owner,
                earlierEqualVersions,
                unwarned);
    }

    private static Map<String, AddressChange> readChanges(RecordBody.Reader in, Consumer<String> onUnwarned) {
        Map<String, AddressChange> changes = new HashMap<>();
        for (int i = in.getInt(); i > 0; i--) {
            String ticker = in.getText();
            long effectiveMillis = in.getLong();
            List<Payout.Part> previous = readParts(in);
            int flags = in.getInt();
            changes.put(ticker, new AddressChange(previous, effectiveMillis, (flags & REVERSIBLE) != 0));
            if ((flags & UNWARNED) != 0) {
                onUnwarned.accept(ticker);
            }
        }
        return changes;
    }

    private static void writeParts(RecordBody.Writer out, List<Payout.Part> parts) {
        out.putInt(parts.size());
        parts.forEach(part -> out.putText(part.address()).putInt(part.basisPoints()));
    }

    private static List<Payout.Part> readParts(RecordBody.Reader in) {
        List<Payout.Part> parts = new ArrayList<>();
        for (int i = in.getInt(); i > 0; i--) {
            parts.add(new Payout.Part(in.getText(), in.getInt()));
        }
        return parts;
    }
}
