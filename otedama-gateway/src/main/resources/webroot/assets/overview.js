// The front page: the pool at a glance, and how to connect to it.
import { amount } from "./amounts.js";
import { backups } from "./backups.js";
import { chartPanel } from "./chart.js";
import { connect, findMe } from "./connect.js";
import { h } from "./dom.js";
import { count, duration, fraction, hashrate, NONE, percent, plain, si, wait, whole } from "./format.js";
import { BLOCKS, coinList, everyCoin } from "./lists.js";
import { merged } from "./merged.js";
import { figures, hero } from "./parts.js";
import { isAllUpstream } from "./payout.js";
import { rankings } from "./rankings.js";
import { upstreams } from "./upstreams.js";
import { words } from "./words.js";

const RECENT_BLOCKS = { ...BLOCKS, limit: 5, paged: false };

export function overviewPage(context) {
  const banner = hero("Pool hashrate", "hashrate");
  const network = figures("Network and shares", "boxed");
  const chart = chartPanel(context, "Hashrate of the pool", "hashrate");
  context.onPool((pool) => {
    banner.show(pool.hashrate, headline(pool));
    network.show(details(pool));
    chart.live(pool.hashrate?.fiveMinutes);
  });
  return {
    title: "Overview",
    untitled: true,
    node: [
      banner.node,
      h("div", { class: "first" }, h("div", { class: "column" }, findMe(), connect(context)), h("div", { class: "column" }, chart.node, network.node)),
      upstreams(context),
      merged(context),
      coinList(context, "Recent blocks", everyCoin(context, "blocks"), RECENT_BLOCKS, h("p", { class: "more" }, h("a", { href: "#/blocks" }, "All blocks and rounds"))),
      h("div", { class: "pairs" }, rankings(context), backups(context)),
      words(),
    ],
  };
}

function headline(pool) {
  const coin = pool.coins?.[0];
  const blocks = [pool.blocks > 0 && amount(pool.earned, coin), pool.orphans > 0 && count(pool.orphans, "orphan")].filter(Boolean).join(", ");
  return [
    ["workers", "Workers online", whole(pool.connectedWorkers), "from " + count(pool.connectedMiners, "miner")],
    ["blocks", "Blocks found", whole(pool.blocks), blocks || "none yet"],
    ["best", "Best share", si(pool.bestShare?.ever), "today " + si(pool.bestShare?.today)],
    isAllUpstream(pool) ? ["upstream", "Work sent upstream", percent(pool.upstreamPercent, 0), "no blocks of its own"]
      : ["effort", "Round effort", percent(coin?.roundEffortPercent, coin?.roundEffortPercent < 10 ? 2 : 0), pool.blockSeconds ? "one block in " + wait(pool.blockSeconds) : ""],
  ];
}

/** Returns `[value, note]`. The difficulty of a small or test chain can imply less hashrate than this pool alone has. */
function networkHashrate(pool) {
  const estimate = pool.coins?.[0]?.networkHashrate;
  const part = pool.hashrate?.oneHour / estimate;
  if (estimate && pool.hashrate?.fiveMinutes > estimate) {
    return ["≥\u00a0" + hashrate(pool.hashrate.fiveMinutes), "at least this pool's own"];
  }
  return [hashrate(estimate), part > 0 && part <= 1 ? "this pool: " + fraction(part) : "estimated from the difficulty"];
}

function details(pool) {
  const judged = pool.acceptedShares + pool.rejectedShares;
  return [
    ["networkHashrate", "Network hashrate", ...networkHashrate(pool)],
    ["networkDifficulty", "Network difficulty", si(pool.networkDifficulty), plain(pool.algorithm)],
    ["height", "Mining block", whole(pool.height), pool.jobId ? "template " + duration((pool.workAgeSeconds ?? 0) * 1000) + " old" : "no work yet"],
    ["luck", "Luck", pool.luck?.blocks > 0 ? percent(pool.luck.percent, 0) : NONE, pool.luck?.blocks > 0 ? "over " + count(pool.luck.blocks, "block") : "shown after the first block"],
    ["accepted", "Accepted shares", si(pool.acceptedShares), judged > 0 ? percent(pool.rejectedShares * 100 / judged, 2) + " rejected" : "none yet"],
    ["uptime", "Uptime", duration(Date.now() - pool.startedAt), count(pool.connections, "connection")],
  ];
}
