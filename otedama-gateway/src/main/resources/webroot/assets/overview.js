// The first page: where a miner finds itself and connects, then the pool at a glance.
import { backups } from "./backups.js";
import { HashrateChart } from "./chart.js";
import { connect, findMe } from "./connect.js";
import { debounce, h, setText } from "./dom.js";
import { eventFeed } from "./events.js";
import { amount, duration, hashrate, percent, plain, si, wait, whole } from "./format.js";
import { healthPanels } from "./health.js";
import { merged } from "./merged.js";
import { blockColumns, section, tiles } from "./parts.js";
import { PagedTable } from "./table.js";
import { words } from "./words.js";

const AFTER_BLOCK_MS = 400;
const RECENT = 5;

export function overviewPage(context) {
  const figures = new Figures();
  const chart = new HashrateChart("Hashrate of the pool over 24 hours");
  const health = healthPanels(context);
  const blockCame = debounce(AFTER_BLOCK_MS, health.look);
  let height = null;
  const update = (pool) => {
    figures.show(pool);
    chart.live(Date.now(), pool.hashrate?.fiveMinutes);
    if (height !== null && height !== pool.height) {
      blockCame();
    }
    height = pool.height;
  };
  context.onPool(update);

  chart.follow(context, "hashrate", context.failed);

  const blocks = new PagedTable(context, {
    path: "blocks", caption: "Newest blocks", columns: blockColumns(context.pool()?.coinUnit, true), empty: "No block yet.", limit: RECENT, sizes: false,
    map: (items) => items.slice(0, RECENT),
  });
  blocks.load();
  context.on("blocks", () => blocks.refresh());
  blocks.node.querySelector(".pager").remove();

  return {
    title: "Overview",
    node: [
      h("div", { class: "first" }, findMe(), connect(context)),
      h("section", { class: "panel hero", "aria-label": "Hashrate" }, figures.hero, chart.node),
      figures.tiles,
      h("div", { class: "columns" },
        h("div", { class: "column" }, section("Newest blocks", blocks.node, h("p", { class: "more" }, h("a", { href: "#/blocks" }, "All blocks and rounds"))),
          section("What happened", eventFeed(context, { most: 8 }).node, h("p", { class: "more" }, h("a", { href: "#/events" }, "All events")))),
        h("div", { class: "column side" }, merged(context), backups(context), health.node)),
      words(),
    ],
    dispose: () => chart.dispose(),
  };
}

function blocksNote(pool) {
  const earned = pool.blocks > 0 ? amount(pool.earned, pool.coinUnit) : "no block yet";
  return pool.orphans > 0 ? earned + ", " + whole(pool.orphans) + (pool.orphans === 1 ? " orphan" : " orphans") : earned;
}

class Figures {
  #rate = h("span", { class: "hero-value", "data-tile": "hashrate" }, "–");
  #windows = [["oneMinute", "1 min"], ["fiveMinutes", "5 min"], ["oneHour", "1 h"], ["oneDay", "24 h"]]
    .map(([key, label]) => ({ key, label, value: h("dd", { "data-tile": "hashrate-" + key }, "–") }));
  #tiles = tiles("Figures", "", {
    miners: "Miners", workers: "Workers", blocks: "Blocks", wait: "Time to a block", best: "Best share",
    luck: "Luck", accepted: "Accepted shares", networkDifficulty: "Network difficulty", height: "Height", job: "Age of the work",
  });

  hero = h("div", { class: "hero-head" },
    h("div", null, h("h2", { class: "hero-label" }, "Pool hashrate"), this.#rate),
    h("dl", { class: "windows" }, this.#windows.map((window) => h("div", null, h("dt", null, window.label), window.value))));

  tiles = this.#tiles.node;

  show(pool) {
    const rates = pool.hashrate ?? {};
    setText(this.#rate, hashrate(rates.fiveMinutes));
    for (const window of this.#windows) {
      setText(window.value, hashrate(rates[window.key]));
    }
    const judged = (pool.acceptedShares ?? 0) + (pool.rejectedShares ?? 0);
    const all = this.#tiles;
    all.miners.set(whole(pool.connectedMiners), "of " + whole(pool.miners) + " known");
    all.workers.set(whole(pool.connectedWorkers), "of " + whole(pool.workers) + " known; connections: " + whole(pool.connections));
    all.blocks.set(whole(pool.blocks), blocksNote(pool));
    all.wait.set(wait(pool.blockSeconds), "on average, at this hashrate");
    all.best.set(si(pool.bestShare?.ever), "today " + si(pool.bestShare?.today));
    all.luck.set(percent(pool.luck?.percent, 0), luckNote(pool.luck));
    all.accepted.set(si(pool.acceptedShares), judged > 0 ? percent(pool.rejectedShares * 100 / judged, 2) + " of all were rejected" : "none yet");
    all.networkDifficulty.set(si(pool.networkDifficulty), "what a share needs to be a block");
    all.height.set(whole(pool.height), [pool.network, pool.algorithm].filter(Boolean).map(plain).join(", "));
    all.job.set(pool.jobId ? duration((pool.workAgeSeconds ?? 0) * 1000) : "–", pool.jobId ? "since the node last gave any" : "no job yet");
  }
}

function luckNote(luck) {
  return luck?.blocks > 0 ? "100 % is average; last " + (luck.blocks === 1 ? "block" : whole(luck.blocks) + " blocks") : "not known yet";
}
