package io.otedama.accounting;

import io.otedama.account.AddressChange;
import io.otedama.account.Payout;
import io.otedama.account.RegisteredAccount;
import io.otedama.chain.Address;
import io.otedama.chain.Network;
import io.otedama.internal.NameIndex;
import io.otedama.security.WorkerNames;
import io.otedama.spi.PaymentOutput;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** A snapshot of the ledger's miners that finds whom a transaction output may pay. */
public final class MinerScripts {
    private static final byte[] NO_SCRIPT = {};

    private final Network network;
    private final Map<Integer, String> names;

    /**
     * The hash of each address account's script, followed by its number, in ascending order. One script has several accounts if
     * miners used different encodings of its address and those accounts have not been merged yet.
     */
    private final long[] byScript;

    private final Map<String, List<Integer>> byPayoutAddress = new HashMap<>();
    private final Map<Integer, RegisteredAccount> customers = new HashMap<>();
    private final Map<String, Integer> named = new HashMap<>();

    /** @param names the miners' account names by number, in order */
    public MinerScripts(Network network, Map<Integer, String> names, Customers customers) {
        this.network = network;
        this.names = names;
        LongStream.Builder addresses = LongStream.builder();
        names.forEach((account, name) -> {
            RegisteredAccount customer = customers.find(name);
            if (customer == null || customer.isAddress()) {
                byte[] script = script(name, network);
                if (script.length > 0) {
                    addresses.add(key(script) + account);
                }
            } else {
                named.put(name, account);
                this.customers.put(account, customer);
                payoutAddresses(customer, network.rules().ticker())
                        .forEach(address -> byPayoutAddress
                                .computeIfAbsent(address, key -> new ArrayList<>())
                                .add(account));
            }
        });
        byScript = addresses.build().toArray();
        Arrays.sort(byScript);
    }

    private static long key(byte[] script) {
        return (long) NameIndex.hash(new String(script, StandardCharsets.ISO_8859_1)) << Integer.SIZE;
    }

    private List<Integer> accounts(byte[] script) {
        long key = key(script);
        int found = Arrays.binarySearch(byScript, key);
        List<Integer> accounts = new ArrayList<>();
        for (int i = found < 0 ? -found - 1 : found; i < byScript.length; i++) {
            int account = (int) byScript[i];
            if (byScript[i] != key + account) {
                break;
            }
            if (Arrays.equals(script(account), script)) {
                accounts.add(account);
            }
        }
        return List.copyOf(accounts);
    }

    /** Returns the output script for an account name; empty if the name is not an address. */
    public static byte[] script(String name, Network network) {
        return Address.tryParse(name, network).map(Address::script).orElse(NO_SCRIPT);
    }

    /** Returns the addresses that an account lists for a coin, and those that its last change replaced. */
    public static Set<String> payoutAddresses(RegisteredAccount account, String ticker) {
        return splits(account, ticker).stream()
                .flatMap(List::stream)
                .map(Payout.Part::address)
                .collect(Collectors.toSet());
    }

    /** Returns an account's current split for a coin, and then the one that its last change replaced. */
    private static List<List<Payout.Part>> splits(RegisteredAccount account, String ticker) {
        List<Payout.Part> current = account.settings().payout(ticker).payTo();
        AddressChange change = account.addressChanges().get(ticker.toUpperCase(Locale.ROOT));
        return change == null ? List.of(current) : List.of(current, change.previous());
    }

    /** Returns the accounts of the address that an output pays; empty if it has none. */
    public List<Integer> accounts(PaymentOutput output) {
        return accounts(output.script());
    }

    /** Returns the accounts of all spellings of an address. */
    public List<Integer> accounts(String address) {
        return accounts(script(address, network));
    }

    public String ticker() {
        return network.rules().ticker();
    }

    /** Returns the named accounts that have the output's address among their {@link #payoutAddresses}. */
    public List<Integer> listing(PaymentOutput output) {
        return named.isEmpty() ? List.of() : byPayoutAddress.getOrDefault(address(output), List.of());
    }

    /** Returns the part of a named account's payouts that goes to the output's address now; 0 if none does. */
    public int basisPoints(int account, PaymentOutput output) {
        return basisPoints(customer(account).settings().payout(ticker()).payTo(), output);
    }

    /** Returns the part of a split that goes to the output's address; 0 if none does. */
    public int basisPoints(List<Payout.Part> split, PaymentOutput output) {
        String address = address(output);
        return split.stream()
                .filter(part -> part.address().equals(address))
                .mapToInt(Payout.Part::basisPoints)
                .sum();
    }

    /** Returns the newest split that has the output's address, of an account that is {@linkplain #listing listing} it. */
    public List<Payout.Part> splitWith(int account, PaymentOutput output) {
        return splits(customer(account), ticker()).stream()
                .filter(split -> basisPoints(split, output) > 0)
                .findFirst()
                .orElseThrow();
    }

    private RegisteredAccount customer(int account) {
        return Objects.requireNonNull(customers.get(account));
    }

    /** Returns the accounts whose balances an output may pay: those of its address, then those that list it. */
    public List<Integer> owners(PaymentOutput output) {
        return Stream.concat(accounts(output).stream(), listing(output).stream())
                .toList();
    }

    /** Returns whether any of these outputs has an {@linkplain #owners owner}. */
    public boolean hasOwner(List<PaymentOutput> outputs) {
        return outputs.stream().anyMatch(output -> !owners(output).isEmpty());
    }

    /** Returns the canonical address that an output pays; empty if it has none. */
    public String address(PaymentOutput output) {
        return Address.ofScript(output.script(), network)
                .map(Address::canonical)
                .orElse("");
    }

    /** Returns the canonical spelling of an address; any other name is returned as it is. */
    public String canonical(String name) {
        return WorkerNames.canonical(name, network);
    }

    /** Returns the base units that these outputs pay to miners, keyed by the accounts of each address. */
    public Map<List<Integer>, Long> paid(List<PaymentOutput> outputs) {
        Map<List<Integer>, Long> paid = new LinkedHashMap<>();
        outputs.forEach(output -> paid.merge(accounts(output), output.amount(), Math::addExact));
        paid.remove(List.of());
        return paid;
    }

    /** Returns the output script of an account; empty if it is not an address. */
    public byte[] script(int account) {
        return script(names.getOrDefault(account, ""), network);
    }

    public String name(int account) {
        return Objects.requireNonNull(names.get(account));
    }

    /** Returns the numbers of the named accounts, by name. */
    public Map<String, Integer> named() {
        return Collections.unmodifiableMap(named);
    }
}
