// Lists that span all of a pool's coins: one list per coin from the API, interleaved by time, with a filter for a single coin.
import { coins, sum } from "./amounts.js";
import { get, query } from "./api.js";
import { h } from "./dom.js";
import { badge, integer, NONE, percent, sanitize, time } from "./format.js";
import { accountLink, copyableHash, explorerLink, sectionWithControls, switcher } from "./parts.js";
import { PagedTable } from "./table.js";

const REFRESH_MS = 30_000;

/** Adds the `coin` parameter to an API path. The pool's own coin needs none. */
export function coinPath(path, coin) {
  return query(path, { coin: coin?.merged ? coin.ticker : null });
}

/** The next `limit` or more rows of one source. A position is a cursor of the API and the number of rows to skip after it. */
async function readAhead({ path, coin }, position, limit, signal) {
  if (position === null) {
    return { rows: [], positionAfter: () => null };
  }
  const fetchPage = (cursor) => get(query(coinPath(path, coin), { limit, cursor }), signal);
  const first = await fetchPage(position.cursor);
  const second = position.skip > 0 && first.next ? await fetchPage(first.next) : null;
  const rows = [...first.items, ...second?.items ?? []].slice(position.skip).map((row) => ({ ...row, coin }));
  const positionAfter = (consumed) => {
    const skip = position.skip + consumed;
    if (consumed === rows.length && !(second ?? first).next) {
      return null;
    }
    return skip < first.items.length ? { cursor: position.cursor, skip } : { cursor: first.next, skip: skip - first.items.length };
  };
  return { rows, positionAfter };
}

/** Merges several lists, each sorted newest first, into one page. The page's cursor holds the position in every list. */
export async function interleave(sources, timeOf, positions, limit, signal) {
  const lists = await Promise.all(sources.map((source, index) => readAhead(source, positions ? positions[index] : { skip: 0 }, limit, signal)));
  const consumed = lists.map(() => 0);
  const items = [];
  while (items.length < limit) {
    const heads = lists.map((list, index) => ({ index, row: list.rows[consumed[index]] })).filter((head) => head.row);
    if (heads.length === 0) {
      break;
    }
    const newest = heads.reduce((best, head) => (timeOf(head.row) > timeOf(best.row) ? head : best));
    items.push(newest.row);
    consumed[newest.index] += 1;
  }
  const next = lists.map((list, index) => list.positionAfter(consumed[index]));
  return { items, next: next.some(Boolean) ? next : null };
}

/** A panel with an interleaved list, refreshed periodically and on block events. `sources` are `{path, coin}`; every row gets its `coin`. */
export function coinList(context, title, sources, { timeOf, ...options }, ...footer) {
  let selectedSources = sources;
  const table = new PagedTable(context, { caption: title, ...options, read: ({ limit }, cursor, signal) => interleave(selectedSources, timeOf, cursor, limit, signal) });
  const tickers = [...new Set(sources.map((source) => source.coin?.ticker))];
  const filter = tickers.length < 2 ? null : switcher(title + ": coin", [["", "All"], ...tickers.map((ticker) => [ticker, sanitize(ticker)])], "", (ticker) => {
    selectedSources = sources.filter((source) => !ticker || source.coin.ticker === ticker);
    table.setParameters({});
  });
  table.load();
  context.on("blocks", () => table.refresh());
  context.every(REFRESH_MS, () => table.refresh());
  return sectionWithControls(title, filter, table.node, footer);
}

export function coinSources(context, path) {
  return context.coins().map((coin) => ({ path, coin }));
}

function blockStatus(block) {
  const isMaturing = typeof block.confirmations === "number" && block.status === "IN_CHAIN";
  return [badge(block.status), isMaturing ? h("span", { class: "quiet" }, integer(block.confirmations) + " conf.") : null];
}

/** The `coinList` options for blocks. A main pool's list names the regional server that found each. */
export function blockListOptions(pool) {
  const region = { label: "Region", spot: "h", hint: true, cell: (block) => sanitize(block.region ?? "Main pool") || "Not recorded" };
  return { ...BLOCKS, columns: BLOCKS.columns.flatMap((column) => (column.isFinder && pool?.regions?.length > 0 ? [column, region] : [column])) };
}

const BLOCKS = {
  timeOf: (block) => block.foundAt ?? block.statusAt,
  empty: "No blocks found yet.",
  columns: [
    { label: "Height", spot: "a", cell: (block) => explorerLink(block.coin, "block", block.hash, integer(block.height)) },
    { label: "Hash", spot: "g", cell: (block) => copyableHash(block.hash, "block hash") },
    { label: "Found by", isFinder: true, spot: "e", cell: (block) => accountLink(block.finder) },
    { label: "Status", spot: "c", cell: blockStatus },
    { label: "Effort", spot: "f", hint: true, number: true, cell: (block) => percent(block.effortPercent, 0) },
    { label: "Reward", spot: "b", number: true, cell: (block) => coins(block.value, block.coin) },
    { label: "Found", spot: "d", number: true, cell: (block) => time(block.foundAt ?? block.statusAt) },
  ],
};

/** The `coinList` options for the whole pool's payments or, with `forMiner`, for the payments to one miner. */
export function paymentListOptions(forMiner) {
  return {
    timeOf: (payment) => payment.decidedAt,
    empty: "No payments yet.",
    columns: [
      { label: "Payment", spot: "a", cell: (payment) => "#" + payment.id },
      { label: "Status", spot: "c", cell: (payment) => badge(payment.status) },
      { label: "Transaction", spot: "g", cell: (payment) => (payment.txid ? copyableHash(payment.txid, "transaction ID", payment.coin, "transaction") : NONE) },
      forMiner ? null : { label: "Miners", spot: "e", hint: true, number: true, cell: (payment) => integer(payment.payees) },
      { label: "Network fee", spot: "f", hint: true, number: true, cell: (payment) => coins(forMiner ? sum(payment.debited, -sum(payment.sent)) : payment.fee, payment.coin) },
      { label: "Amount", spot: "b", number: true, cell: (payment) => coins(payment.sent, payment.coin) },
      { label: "Time", spot: "d", number: true, cell: (payment) => time(payment.decidedAt) },
    ].filter(Boolean),
  };
}

/** Explains a credit and, if the visitor may see it, how the rest of the block reward was distributed. */
async function explainCredit(credit) {
  const block = credit.block && credit.percent !== null && await get(coinPath("blocks/" + credit.block + "/credits", credit.coin)).catch(() => null);
  return [credit.explanation, block?.explanation].filter(Boolean).join(" ");
}

export const CREDITS = {
  timeOf: (credit) => credit.at,
  empty: "No earnings yet.",
  columns: [
    { label: "Source", spot: "a", cell: (credit) => (credit.block ? explorerLink(credit.coin, "block", credit.block, "Block " + integer(credit.height)) : "Shares") },
    { label: "Status", spot: "c", cell: (credit) => badge(credit.block ? credit.status : "CREDITED") },
    { label: "Your part", number: true, cell: (credit) => percent(credit.percent, 2) },
    { label: "Amount", spot: "b", number: true, cell: (credit) => coins(sum(credit.owed, credit.direct), credit.coin),
      question: (credit) => "Why this amount" + (credit.block ? " for block " + integer(credit.height) : "") + "?", explain: explainCredit },
    { label: "Time", spot: "d", number: true, cell: (credit) => time(credit.at) },
  ],
};
