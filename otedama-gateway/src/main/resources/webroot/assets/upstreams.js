// The overview's panel of work sources: upstream pools and the pool's own nodes.
import { about } from "./amounts.js";
import { get } from "./api.js";
import { h } from "./dom.js";
import { badge, integer, NONE, percent, sanitize, si } from "./format.js";
import { section } from "./parts.js";
import { DataTable } from "./table.js";

const REFRESH_MS = 5_000;

/** The upstreams that pay to the same earnings account as this one, and therefore share a row. */
function earningsSources({ name, earnings }) {
  return earnings.sources?.length > 0 ? earnings.sources : [name];
}

/** If the pool reports no upstreams, the panel stays hidden and stops polling. */
export function upstreamsPanel(context) {
  let coin;
  context.onPool((pool) => { coin = pool.coins?.[0]; });
  const earningsTable = new DataTable({
    caption: "Upstream earnings", empty: "No earnings.",
    columns: [
      { label: "Earnings from", spot: "a", cell: (upstream) => sanitize(earningsSources(upstream).join(", ")) },
      { label: "Unsettled value", spot: "c", hint: true, number: true, cell: (upstream) => about(upstream.earnings.unsettled, coin) },
      { label: "Yield", spot: "d", hint: true, number: true, cell: (upstream) => upstream.earnings.yieldPercent === null ? NONE : percent(upstream.earnings.yieldPercent, 1) },
    ],
  });
  const table = new DataTable({
    caption: "Work sources", empty: "No work sources.",
    columns: [
      { label: "Source", spot: "a", cell: (upstream) => [sanitize(upstream.name), h("span", { class: "quiet" }, sanitize(upstream.problem ?? ""))] },
      { label: "Status", spot: "b", cell: (upstream) => badge(upstream.state) },
      { label: "Priority", number: true, cell: (upstream) => integer(upstream.priority) },
      { label: "Weight", number: true, cell: (upstream) => integer(upstream.weight) },
      { label: "Hashrate share", spot: "c", hint: true, number: true, cell: (upstream) => percent(upstream.hashratePercent, 0) },
      { label: "Difficulty", number: true, cell: (upstream) => si(upstream.difficulty) },
      { label: "Accepted", spot: "d", hint: true, number: true, cell: (upstream) => upstream.shares ? integer(upstream.shares.accepted) : NONE },
      { label: "Rejected", spot: "g", hint: true, number: true, cell: (upstream) => upstream.shares ? integer(upstream.shares.rejected) : NONE },
    ],
  });
  const node = section("Upstream pools", h("div", {}, table.node, earningsTable.node));
  node.hidden = true;
  let hasNoUpstreams = false;
  const refresh = () => hasNoUpstreams || get("upstreams", context.signal).then(({ items }) => {
    hasNoUpstreams = items.length === 0;
    node.hidden = hasNoUpstreams;
    table.show(items);
    const earningsRows = items.filter((upstream) => upstream.earnings && earningsSources(upstream)[0] === upstream.name);
    earningsTable.node.hidden = earningsRows.length === 0;
    earningsTable.show(earningsRows);
  }).catch((problem) => problem.status === 404 || context.showError(problem));
  refresh();
  context.every(REFRESH_MS, refresh);
  return node;
}
