// The console's report: each customer's earnings, commission, payments, balances and uptime in a period.
import { amount, coins, isPositive, symbolOf } from "./amounts.js";
import { download, get, hasScope, query } from "./api.js";
import { debounce, fill, h } from "./dom.js";
import { count, encode, safeName, sanitize, shortHash, uptimeLabel, withFullStop } from "./format.js";
import { coinPath } from "./lists.js";
import { figures, section, sectionWithControls } from "./parts.js";
import { formatUtc } from "./statement.js";
import { DataTable, PagedTable } from "./table.js";

const PATH = "admin/report";
const TIMEOUT_MS = 60_000;
const SEARCH_DEBOUNCE_MS = 250;
const MAX_NAME_CHARS = 25;
/** `[field, label]` */
const AMOUNTS = [["opening", "Opening"], ["gross", "Gross"], ["commission", "Commission"], ["net", "Net"],
  ["adjustments", "Adjustments"], ["payments", "Payments"], ["closing", "Closing"]];

function amountColumns(fields) {
  return fields.map(([field, label]) => ({ label, spot: "line", hint: true, number: true,
    cell: (line) => (line[field] === null ? "unknown" : coins(line[field], line.coin).replace(/\s\S+$/, "")) }));
}

/** admin:read alone does not open a private account's statement. */
function statementLink({ account, coin }) {
  const href = hasScope("read") ? "#/statement/" + encode(coin?.ticker) + "/" + encode(account) : null;
  return safeName(account, href, account.length > MAX_NAME_CHARS ? shortHash(account) : account);
}

/** Returns the form, which calls `onShow({coin, from, to})` for the current month at once. */
function periodForm(allCoins, onShow) {
  const [from, to] = ["from", "to"].map((name) => h("input", { type: "date", name, required: true }));
  const coin = h("select", { name: "coin", change: () => show() }, allCoins.map(({ ticker }) => h("option", null, sanitize(ticker))));
  const show = () => onShow({ coin: allCoins[coin.selectedIndex], from: from.value, to: to.value });
  const showMonth = (offset) => {
    const now = new Date();
    from.value = formatUtc(Date.UTC(now.getUTCFullYear(), now.getUTCMonth() + offset, 1), 10);
    to.value = formatUtc(Date.UTC(now.getUTCFullYear(), now.getUTCMonth() + offset + 1, 0), 10);
    show();
  };
  const submit = (event) => {
    event.preventDefault();
    show();
  };
  showMonth(0);
  return h("form", { class: "panel toolbar", "aria-label": "Period", submit },
    h("label", null, "From ", from), h("label", null, "To ", to), allCoins.length > 1 && h("label", null, "Coin ", coin),
    h("button", { type: "submit", class: "primary" }, "Show"),
    h("button", { type: "button", id: "last-month", click: () => showMonth(-1) }, "Last month"),
    h("button", { type: "button", click: () => showMonth(0) }, "This month"),
    h("span", { class: "quiet" }, "Both days are included, in UTC."));
}

export function reportPage(context) {
  const body = h("div", { class: "column report" });
  // Each period gets new panels, so a slow response can never appear under other dates.
  return [periodForm(context.coins().filter(Boolean), (period) => fill(body, reportPanels(context, period))), body];
}

function reportPanels(context, { coin, from, to }) {
  const path = query(coinPath(PATH, coin), { from, to });
  const summary = h("div", { class: "column" });
  const ledger = h("div", { class: "column" });
  const read = async (parameters, cursor, signal) => {
    const report = await get(query(path, { ...parameters, cursor }), signal, TIMEOUT_MS);
    fill(summary, report.notes.map((note) => h("p", { class: "trouble" }, withFullStop(sanitize(note)))), totals(report, coin));
    fill(ledger, ledgerPanel(report, coin));
    return { ...report, items: report.items.map((line) => ({ ...line, coin })) };
  };
  const table = new PagedTable(context, { caption: "Report by customer", empty: "No customers in this period.", read, columns: [
    { label: "Customer", spot: "a", cell: statementLink }, ...amountColumns(AMOUNTS), { label: "Uptime", spot: "b", hint: true, number: true, cell: uptimeLabel }] });
  const search = debounce(SEARCH_DEBOUNCE_MS, () => table.setParameters({ search: input.value.trim() }));
  const input = h("input", { type: "search", id: "report-search", autocomplete: "off", spellcheck: "false", maxlength: "128", input: search });
  const save = () => download(query(path, { format: "csv" }), ["report", coin?.ticker, from, to].join("-") + ".csv", TIMEOUT_MS).catch((problem) => context.showError(problem));
  table.load();
  return [summary,
    sectionWithControls("Customers (" + sanitize(coin && symbolOf(coin)) + ")", h("button", { type: "button", id: "report-csv", click: save }, "Download CSV"),
      h("div", { class: "toolbar" }, h("label", { for: input.id }, "Search"), input), table.node,
      h("p", { class: "quiet" }, "Opening + net + adjustments − payments = closing. Earnings count when the upstream pool has paid or the block has matured. "
        + "Uptime is the part of the time in which the customer's workers did their usual work. A dead worker counts as down until it is dismissed.")),
    ledger];
}

function totals({ total, customers, payoutAddresses }, coin) {
  const tiles = figures("Totals", "boxed");
  const tile = (field, label, note) => [field, label, total[field] === null ? "Unknown" : amount(total[field], coin), note];
  // A customer's balance leaves its row when a payment is prepared, but is owed until that confirms.
  const unconfirmed = isPositive(payoutAddresses.closing) ? "plus " + amount(payoutAddresses.closing, coin) + " in payments not yet confirmed" : "";
  tiles.show([tile("gross", "Gross earnings", "of " + count(customers, "customer")), tile("commission", "Your commission"), tile("payments", "Payments"), tile("closing", "Owed at the end", unconfirmed)]);
  return tiles.node;
}

function ledgerPanel({ total, payoutAddresses, pool }, coin) {
  const table = new DataTable({ caption: "Totals of the ledger", columns: [{ label: "Account", spot: "a", cell: (line) => line.label ?? statementLink(line) },
    ...amountColumns(AMOUNTS.filter(([field]) => field !== "gross" && field !== "commission"))] });
  table.show([{ ...total, label: "All customers" }, { ...payoutAddresses, label: "Payout addresses" }, ...pool].map((line) => ({ ...line, coin })));
  return section("The whole ledger", table.node, h("p", { class: "quiet" },
    "A customer's payment waits at its payout address until the transaction confirms. Your commission is credited to pool:fee; under a per-share scheme it stays in pool:reserve."));
}
