// The overview's panel of merge-mined coins.
import { amount, sum } from "./amounts.js";
import { get } from "./api.js";
import { h } from "./dom.js";
import { badge, hashrate, integer, percent, sanitize } from "./format.js";
import { section } from "./parts.js";
import { DataTable } from "./table.js";

const REFRESH_MS = 15_000;
const BALANCE_COLUMNS = [
  { label: "Unpaid", number: true, cell: (mergedCoin) => amount(sum(mergedCoin.payable, mergedCoin.paying), mergedCoin.coin) },
  { label: "Paid", spot: "g", hint: true, number: true, cell: (mergedCoin) => amount(mergedCoin.paid, mergedCoin.coin) },
];

export function mergedMiningPanel(context) {
  if (context.coins().length < 2) {
    return null;
  }
  const table = new DataTable({
    caption: "Merged coins", empty: "No merged coins.",
    columns: [
      { label: "Coin", spot: "a", cell: (mergedCoin) => [sanitize(mergedCoin.ticker), h("span", { class: "quiet" }, sanitize(mergedCoin.chain))] },
      { label: "Status", spot: "b", cell: (mergedCoin) => badge(mergedCoin.height > 0 ? "MINING" : "DOWN") },
      { label: "Network", spot: "c", hint: true, number: true, cell: (mergedCoin) => hashrate(mergedCoin.coin?.networkHashrate) },
      { label: "Effort", number: true, cell: (mergedCoin) => percent(mergedCoin.coin?.roundEffortPercent, 0) },
      { label: "Blocks", spot: "d", hint: true, number: true, cell: (mergedCoin) => integer(mergedCoin.blocks - mergedCoin.orphaned) },
      ...context.pool()?.regionalServer ? [] : BALANCE_COLUMNS,
    ],
  });
  const refresh = () => get("merged", context.signal).then(({ items }) => table.show(items.map((mergedCoin) => ({ ...mergedCoin, coin: context.coin(mergedCoin.ticker) }))), context.showError);
  refresh();
  context.every(REFRESH_MS, refresh);
  return section("Merged mining", table.node);
}
