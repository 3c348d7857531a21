// The overview's panel of merge-mined coins.
import { amount, sum } from "./amounts.js";
import { get } from "./api.js";
import { h } from "./dom.js";
import { badge, hashrate, percent, plain, whole } from "./format.js";
import { section } from "./parts.js";
import { DataTable } from "./table.js";

const REFRESH_MS = 15_000;

export function merged(context) {
  if (context.coins().length < 2) {
    return null;
  }
  const table = new DataTable({
    caption: "Merged coins", empty: "No merged coins.",
    columns: [
      { label: "Coin", spot: "a", cell: (one) => [plain(one.ticker), h("span", { class: "quiet" }, plain(one.chain))] },
      { label: "Status", spot: "b", cell: (one) => badge(one.height > 0 ? "MINING" : "DOWN") },
      { label: "Network", spot: "c", hint: true, number: true, cell: (one) => hashrate(one.coin?.networkHashrate) },
      { label: "Effort", number: true, cell: (one) => percent(one.coin?.roundEffortPercent, 0) },
      { label: "Blocks", spot: "d", hint: true, number: true, cell: (one) => whole(one.blocks - one.orphaned) },
      { label: "Unpaid", number: true, cell: (one) => amount(sum(one.payable, one.paying), one.coin) },
      { label: "Paid", spot: "g", hint: true, number: true, cell: (one) => amount(one.paid, one.coin) },
    ],
  });
  const look = () => get("merged", context.signal).then(({ items }) => table.show(items.map((one) => ({ ...one, coin: context.coin(one.ticker) }))), context.failed);
  look();
  context.every(REFRESH_MS, look);
  return section("Merged mining", table.node);
}
