// Coins that are mined along with the pool's own.
import { get } from "./api.js";
import { fill, h } from "./dom.js";
import { about, badge, coins, name, plain, relative, whole } from "./format.js";
import { fact, section } from "./parts.js";
import { nextPayout } from "./payout.js";
import { DataTable } from "./table.js";

const AGAIN_MS = 15_000;

export function merged(context) {
  const list = h("ul", { class: "components" });
  return panel(context, "merged", list, (items) => fill(list, items.map(coin)));
}

/** What one miner has of them; `path` is that of the miner. */
export function minerCoins(context, path) {
  const amount = (key, label) => ({ key, label, number: true, cell: (one) => coins(one.balance?.[key]) });
  const table = new DataTable({
    caption: "Balances of coins that are mined along", empty: "",
    columns: [
      { key: "coin", label: "Coin", cell: (one) => plain(one.ticker) },
      { key: "account", label: "Address there", wide: true, cell: (one) => name(one.account ?? "None yet: put " + one.ticker + "=ADDRESS into the password") },
      amount("payable", "Ready to be paid"), amount("immature", "Confirming"), amount("paying", "On its way"), amount("paid", "Paid"),
      { key: "day", label: "An average day", number: true, cell: (one) => about(one.account ? one.dayEarnings : null) },
    ],
  });
  const payouts = h("dl", { class: "facts" });
  return panel(context, path + "/merged", [table.node, payouts], (items) => {
    table.show(items);
    fill(payouts, items.filter((one) => one.account && one.nextPayout).map((one) => {
      const { when, why } = nextPayout(one, one.ticker);
      return fact("Next payout of " + plain(one.ticker), h("strong", null, when), " · ", why);
    }));
  });
}

/** Hidden when there are no such coins. */
function panel(context, path, content, show) {
  const node = section("Mined along", content);
  node.hidden = true;
  const look = () => get(path, context.signal).then((answer) => {
    const items = answer.items ?? [];
    node.hidden = items.length === 0;
    show(items);
  }).catch((problem) => problem.status === 404 || context.failed(problem));
  look();
  context.every(AGAIN_MS, look);
  return node;
}

function coin(one) {
  const last = one.lastBlock;
  const works = one.height > 0;
  const begun = one.workAt > 0 ? relative(one.workAt) : null;
  const lines = [
    works ? "works on block " + whole(one.height) + ", begun " + begun : begun ? "no work, the last begun " + begun : "no work yet",
    whole(one.blocks) + " blocks found" + (one.orphaned > 0 ? ", " + whole(one.orphaned) + " orphaned" : ""),
    last ? "last at height " + whole(last.height) : null,
    "owed " + coins(one.payable) + (one.paying > 0 ? ", being paid " + coins(one.paying) : "") + ", paid " + coins(one.paid),
  ].filter(Boolean);
  return h("li", null,
    h("div", { class: "component-head" }, h("span", { class: "component-name" }, plain(one.chain)), badge(works ? last?.status ?? "UP" : "DOWN")),
    h("p", { class: "component-detail" }, lines.join(" · ")),
    one.lastError ? h("p", { class: "component-detail" }, plain(one.lastError)) : null);
}
