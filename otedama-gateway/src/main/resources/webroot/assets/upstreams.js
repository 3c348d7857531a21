// The overview's panel of work sources: upstream pools and the pool's own nodes.
import { about } from "./amounts.js";
import { get } from "./api.js";
import { h } from "./dom.js";
import { badge, NONE, percent, plain, si, whole } from "./format.js";
import { section } from "./parts.js";
import { DataTable } from "./table.js";

const REFRESH_MS = 5_000;

/** The upstreams that pay to the same earnings account as this one, and therefore share a row. */
function payers({ name, earnings }) {
  return earnings.sources?.length > 0 ? earnings.sources : [name];
}

/** Hidden in a pool without upstreams, which is queried only once. */
export function upstreams(context) {
  let coin;
  context.onPool((pool) => { coin = pool.coins?.[0]; });
  const earnings = new DataTable({
    caption: "Upstream earnings", empty: "No earnings.",
    columns: [
      { label: "Earnings from", spot: "a", cell: (one) => plain(payers(one).join(", ")) },
      { label: "Unsettled value", spot: "c", hint: true, number: true, cell: (one) => about(one.earnings.unsettled, coin) },
      { label: "Yield", spot: "d", hint: true, number: true, cell: (one) => one.earnings.yieldPercent === null ? NONE : percent(one.earnings.yieldPercent, 1) },
    ],
  });
  const table = new DataTable({
    caption: "Work sources", empty: "No work sources.",
    columns: [
      { label: "Source", spot: "a", cell: (one) => [plain(one.name), h("span", { class: "quiet" }, plain(one.problem ?? ""))] },
      { label: "Status", spot: "b", cell: (one) => badge(one.state) },
      { label: "Priority", number: true, cell: (one) => whole(one.priority) },
      { label: "Weight", number: true, cell: (one) => whole(one.weight) },
      { label: "Hashrate share", spot: "c", hint: true, number: true, cell: (one) => percent(one.hashratePercent, 0) },
      { label: "Difficulty", number: true, cell: (one) => si(one.difficulty) },
      { label: "Accepted", spot: "d", hint: true, number: true, cell: (one) => one.shares ? whole(one.shares.accepted) : NONE },
      { label: "Rejected", spot: "g", hint: true, number: true, cell: (one) => one.shares ? whole(one.shares.rejected) : NONE },
    ],
  });
  const node = section("Upstream pools", h("div", {}, table.node, earnings.node));
  node.hidden = true;
  let absent = false;
  const look = () => absent || get("upstreams", context.signal).then(({ items }) => {
    absent = items.length === 0;
    node.hidden = absent;
    table.show(items);
    const shared = items.filter((one) => one.earnings && payers(one)[0] === one.name);
    earnings.node.hidden = shared.length === 0;
    earnings.show(shared);
  }).catch((problem) => problem.status === 404 || context.failed(problem));
  look();
  context.every(REFRESH_MS, look);
  return node;
}
