// The front page: the pool at a glance, and how to connect to it.
import { about, amount } from "./amounts.js";
import { backupsPanel } from "./backups.js";
import { chartPanel } from "./chart.js";
import { connectPanel, lookupPanel, regionalServerPanel } from "./connect.js";
import { h } from "./dom.js";
import { count, days, duration, hashrate, integer, NONE, percent, ratioAsPercent, relative, sanitize, si, wait } from "./format.js";
import { blockListOptions, coinList, coinSources } from "./lists.js";
import { mergedMiningPanel } from "./merged.js";
import { figures, hero, loadOnDemand } from "./parts.js";
import { hasNoBlocks, isAllUpstream } from "./payout.js";
import { rankingPanels } from "./rankings.js";
import { upstreamsPanel } from "./upstreams.js";
import { glossary } from "./words.js";

const RECENT_BLOCKS = { limit: 5, paged: false };

export function overviewPage(context) {
  const banner = hero("Pool hashrate", "hashrate");
  const network = figures("Network and shares", "boxed");
  const chart = chartPanel(context, "Hashrate of the pool", "hashrate");
  context.onPool((pool) => {
    banner.show(pool.hashrate, headline(pool));
    network.show(networkFigures(pool));
    chart.setLiveRate(pool.hashrate?.fiveMinutes);
  });
  return {
    title: "Overview",
    untitled: true,
    node: [
      banner.node,
      h("div", { class: "first" }, h("div", { class: "column" }, regionalServerPanel(context.pool()) ?? lookupPanel(context.pool()), connectPanel(context)), h("div", { class: "column" }, chart.node, network.node)),
      context.pool()?.regions?.length > 0 ? loadOnDemand(context, import("./regions.js"), (module) => module.regionsPanel(context)) : null,
      upstreamsPanel(context),
      mergedMiningPanel(context),
      !hasNoBlocks(context.pool()) && coinList(context, "Recent blocks", coinSources(context, "blocks"), { ...blockListOptions(context.pool()), ...RECENT_BLOCKS }, h("p", { class: "more" }, h("a", { href: "#/blocks" }, "All blocks and rounds"))),
      h("div", { class: "pairs" }, rankingPanels(context), backupsPanel(context)),
      glossary(context.pool()),
    ],
  };
}

function headline(pool) {
  const coin = pool.coins?.[0];
  const blocks = [pool.blocks > 0 && amount(pool.earned, coin), pool.orphans > 0 && count(pool.orphans, "orphan")].filter(Boolean).join(", ");
  return [
    ["workers", "Workers online", integer(pool.connectedWorkers), "from " + count(pool.connectedMiners, "miner")],
    !hasNoBlocks(pool) && ["blocks", "Blocks found", integer(pool.blocks), blocks || "none yet"],
    !hasNoBlocks(pool) && ["best", "Best share", si(pool.bestShare?.ever), "today " + si(pool.bestShare?.today)],
    isAllUpstream(pool) ? ["upstream", "Work sent upstream", percent(pool.upstreamPercent, 0), "no blocks of its own"]
      : ["effort", "Round effort", percent(coin?.roundEffortPercent, coin?.roundEffortPercent < 10 ? 2 : 0), pool.blockSeconds ? "one block in " + wait(pool.blockSeconds) : ""],
  ];
}

/** Returns `[value, note]`. The difficulty of a small or test chain can imply less hashrate than this pool alone has. */
function networkHashrate(pool) {
  const estimate = pool.coins?.[0]?.networkHashrate;
  const poolShare = pool.hashrate?.oneHour / estimate;
  if (estimate && pool.hashrate?.fiveMinutes > estimate) {
    return ["≥\u00a0" + hashrate(pool.hashrate.fiveMinutes), "at least this pool's own"];
  }
  return [hashrate(estimate), poolShare > 0 && poolShare <= 1 ? "this pool: " + ratioAsPercent(poolShare) : "estimated from the difficulty"];
}

/** What miners compare between pools that pay per share. */
function priceFigures({ coins: [coin] = [], scheme }) {
  if (!(coin?.hashPrice > 0)) {
    return [];
  }
  // The smallest unit of hashrate whose daily price still has three digits.
  let rate = 1;
  while (coin.hashPrice * rate < 100) {
    rate *= 1000;
  }
  const fees = "of the block subsidy" + (scheme === "fpps" ? "; included in the price" : scheme === "pps" ? "; not paid under this scheme" : "");
  return [
    ["hashPrice", "Hashprice", about(BigInt(Math.round(coin.hashPrice * rate)), coin), "per " + hashrate(rate).replace(".00", "") + " per day, after the fee"],
    ["dayFees", "Transaction fees, 24 h", percent(coin.dayFeesPercent, 2), fees],
  ];
}

function windowFigures({ coins = [] }) {
  return coins.filter((coin) => coin.windowDays > 0).map((coin) => coin === coins[0]
    ? ["window", "Share window", days(coin.windowDays), "at the pool's current hashrate"]
    : ["window-" + sanitize(coin.ticker), "Share window, " + sanitize(coin.ticker), days(coin.windowDays), "merged mining"]);
}

const TRIAL_VERDICTS = { ACCEPTED: "Accepted", REJECTED: "Rejected", INCONCLUSIVE: "No verdict", UNANSWERED: "No verdict", UNSUPPORTED: "Not supported" };

/** Whether the nodes would accept a block of this pool. */
function trialFigures({ trialBlocks, coins: [coin] = [] }) {
  if (!trialBlocks) {
    return [];
  }
  const { verdict, at, accepted } = trialBlocks;
  return [
    ["trial", "Trial block", TRIAL_VERDICTS[verdict] ?? NONE, verdict ? relative(at) : "follows the first share"],
    accepted && ["trial-value", "Last accepted trial", amount(accepted.value, coin),
      "height " + integer(accepted.height) + ", weight " + si(accepted.weight) + (verdict === "ACCEPTED" ? "" : ", " + relative(accepted.at))],
  ];
}

function networkFigures(pool) {
  const totalShares = pool.acceptedShares + pool.rejectedShares;
  return [
    ["networkHashrate", "Network hashrate", ...networkHashrate(pool)],
    ["networkDifficulty", "Network difficulty", si(pool.networkDifficulty), sanitize(pool.algorithm)],
    ["height", "Mining block", integer(pool.height), pool.jobId ? "template " + duration((pool.workAgeSeconds ?? 0) * 1000) + " old" : "no work yet"],
    !hasNoBlocks(pool) && ["luck", "Luck", pool.luck?.blocks > 0 ? percent(pool.luck.percent, 0) : NONE, pool.luck?.blocks > 0 ? "over " + count(pool.luck.blocks, "block") : "shown after the first block"],
    ["accepted", "Accepted shares", si(pool.acceptedShares), totalShares > 0 ? percent(pool.rejectedShares * 100 / totalShares, 2) + " rejected" : "none yet"],
    ["uptime", "Uptime", duration(Date.now() - pool.startedAt), count(pool.connections, "connection")],
    ...hasNoBlocks(pool) ? [] : [...priceFigures(pool), ...windowFigures(pool), ...trialFigures(pool)],
  ];
}
