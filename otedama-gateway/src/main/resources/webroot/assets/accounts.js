// The console's list of customer accounts. The pool sorts and filters it.
import { accountHref, createAccountButton } from "./account-form.js";
import { importButton } from "./account-import.js";
import { allLinksButton } from "./account-links.js";
import { accountStatuses, feeLabel } from "./account-settings.js";
import { about, coins, isPositive } from "./amounts.js";
import { download, get, hasScope, post, query } from "./api.js";
import { actionButton } from "./ask.js";
import { debounce, h, redraw, setText } from "./dom.js";
import { badge, count, hashrate, integer, NONE, safeName, sanitize, shortHash } from "./format.js";
import { coinPath } from "./lists.js";
import { sectionWithControls } from "./parts.js";
import { PagedTable } from "./table.js";

const PATH = "admin/accounts";
const REFRESH_MS = 30_000;
const SEARCH_DEBOUNCE_MS = 250;
/** A sign-up service's key sees settings, but no balances or workers. */
const STATS = "admin:read";

/** `[value, label, scope]` */
const FILTERS = [
  ["all", "All accounts"],
  ["offline", "With offline workers", STATS],
  ["mining", "Mining", STATS],
  ["not-mining", "Not mining", STATS],
  ["unpaid", "With an unpaid balance", STATS],
  ["held", "Payouts on hold"],
  ["address-change", "Address change pending"],
  ["closed", "Closed"],
];

function columns() {
  const figure = { scope: STATS, number: true, initialOrder: "desc" };
  return [
    { label: "Account", spot: "a", wide: true, sort: "name", cell: (account) => safeName(account.name, accountHref(account.name), account.address ? shortHash(account.name) : account.name) },
    { label: "Status", spot: "e", cell: (account) => [accountStatuses(account).map(badge), Object.keys(account.addressChanges).length > 0 && badge("ADDRESS_CHANGE")] },
    { label: "Paid in", cell: paidCoins },
    { ...figure, label: "Hashrate", spot: "b", sort: "hashrate", cell: ({ stats }) => hashrate(stats?.hashrate) },
    { ...figure, label: "Online", cell: ({ stats }) => integer(stats?.onlineWorkers) },
    { ...figure, label: "Offline", spot: "d", hint: true, sort: "offline", cell: ({ stats }) => offlineCount(stats?.offlineWorkers) },
    { ...figure, label: "Unpaid", spot: "c", hint: true, sort: "balance", cell: unpaid },
    { label: "Fee", spot: "f", hint: true, number: true, cell: (account) => (account.feeBasisPoints === null ? "default" : feeLabel(account)) },
  ];
}

/** Under an upstream the balance is 0 for most of the day, so the work that it has yet to pay for is shown too. */
function unpaid({ stats, coin }) {
  return h("div", null, coins(stats?.payable, coin), isPositive(stats?.unsettled) && h("div", { class: "quiet" }, about(stats.unsettled, coin) + " unsettled"));
}

function offlineCount(workers) {
  return workers > 0 ? h("span", { class: "badge", "data-tone": "bad" }, integer(workers)) : integer(workers);
}

/** The coins for which the account has payout addresses. */
function paidCoins({ payouts }) {
  return sanitize(Object.keys(payouts).filter((ticker) => payouts[ticker].payTo.length > 0).join(", ")) || NONE;
}

/** `choices` are `[value, label]`. */
function selector(id, label, choices, onSelect) {
  const select = h("select", { id, change: () => onSelect(choices[select.selectedIndex][0]) }, choices.map(([value, text]) => h("option", { value }, text)));
  return h("span", { class: "account-choice" }, h("label", { for: id }, label), select);
}

export function accountsPanel(context) {
  const allCoins = context.coins().filter(Boolean);
  let selectedCoin = allCoins[0];
  const suspension = h("div", { class: "alerts" });
  const total = h("span", { class: "quiet", id: "account-total", role: "status" });
  const read = async (parameters, cursor, signal) => {
    const coin = selectedCoin;
    const page = await get(query(coinPath(PATH, coin), { ...parameters, cursor }), signal);
    setText(total, (page.matched === page.total ? "" : integer(page.matched) + " of ") + count(page.total, "account"));
    redraw(suspension, page.transfersSuspended, () => page.transfersSuspended && suspensionAlert(() => table.load()));
    return { ...page, items: page.items.map((account) => ({ ...account, coin })) };
  };
  const table = new PagedTable(context, { caption: "List of accounts", columns: columns(), empty: "No accounts to show.", sort: "name", order: "asc", read });
  const search = debounce(SEARCH_DEBOUNCE_MS, (text) => table.setParameters({ search: text.trim() }));
  const input = h("input", { id: "account-search", type: "search", placeholder: "Name or payout address", autocomplete: "off", spellcheck: "false", maxlength: "128", input: () => search(input.value) });
  // A short name can be part of thousands of others, so it can be opened directly.
  const submit = (event) => {
    event.preventDefault();
    if (input.value.trim()) {
      location.hash = accountHref(input.value.trim());
    }
  };
  const filter = selector("account-filter", "Show", FILTERS.filter(([, , scope]) => !scope || hasScope(scope)), (value) => table.setParameters({ filter: value }));
  const coinChoice = allCoins.length > 1 && hasScope(STATS) && selector("account-coin", "Coin", allCoins.map((coin, index) => [index, sanitize(coin.ticker)]), (index) => {
    selectedCoin = allCoins[index];
    table.setParameters({});
  });
  const exportList = () => download(query(coinPath(PATH, selectedCoin), { ...table.parameters, limit: null, format: "csv" }), "accounts.csv").catch((problem) => context.showError(problem));
  table.load();
  context.every(REFRESH_MS, () => table.refresh());
  const actions = h("div", { class: "account-actions" },
    h("button", { type: "button", id: "account-export", title: "Saves the settings of the listed accounts as CSV", click: exportList }, "Export"),
    importButton(context, () => table.load()), allLinksButton(), createAccountButton(context));
  return sectionWithControls("Accounts", actions, suspension,
    h("div", { class: "account-filters" },
      h("form", { class: "toolbar account-search", role: "search", submit }, h("label", { for: input.id }, "Search"), input, h("button", { type: "submit" }, "Open")),
      filter, coinChoice, total),
    table.node);
}

function suspensionAlert(refresh) {
  return h("div", { class: "toolbar trouble" }, "Payouts to named accounts are suspended, because the pool was restored from a backup.",
    actionButton("Resume them", "resume", () => ({
      title: "Resume payouts to named accounts",
      text: "The backup may list a payout address that has since been replaced, for example because it was stolen. Repeat every account change that the backup lacks before you resume. Resuming revokes all owner's links, and cancels the address requests that were pending in the backup.",
      action: "Resume",
      run: () => post(PATH + "/resume").finally(refresh),
    })));
}
