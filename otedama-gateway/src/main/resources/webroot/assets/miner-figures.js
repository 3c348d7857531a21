// The figures of a miner's page. They depend on the payout scheme: odds for solo, the share window and balance for shared pools.
import { feeLabel, withEffectiveFee } from "./account-settings.js";
import { about, amount, isPositive, sum } from "./amounts.js";
import { h, redraw } from "./dom.js";
import { compactNumber, days, encode, integer, NONE, odds, percent, ratioAsPercent, relative, sanitize, shortHash, si, wait, withFullStop } from "./format.js";
import { explorerLink, figures, sectionWithControls } from "./parts.js";
import { isAllUpstream, isPaidPerShare, nextPayout, nextRun } from "./payout.js";

const DAY_S = 86_400;
const YEAR_S = 365.25 * DAY_S;

/** Without a payout scheme every block goes to the pool's owner, as in solo mining. Work for an upstream pool is not solo: its blocks belong to that pool. */
function isSolo(miner) {
  return (miner.scheme === "solo" || miner.scheme === "") && !isAllUpstream(miner);
}

/** Without a scheme nothing is credited, but an account may have a balance from a scheme that was configured earlier. */
export function hasLedger({ scheme, balance }) {
  return scheme !== "" || isPositive(sum(balance?.immature, balance?.payable, balance?.paying, balance?.paid));
}

/** Whether the page leads with uptime and earnings per day. A solo miner's leads with the odds of a block. */
export function isCustomer(miner) {
  return Boolean(miner.settings?.named && miner.balance) && !isSolo(miner);
}

/** `dayTiles` are a customer's uptime and earnings per day; undefined until they are known. */
export function headline(miner, coin, pool, dayTiles) {
  const workers = ["workers", "Workers online", integer(miner.onlineCount) + " of " + integer(miner.watchedCount), workersNote(miner)];
  const payable = ["payable", "Unpaid balance", amount(miner.balance?.payable, coin), isPositive(miner.balance?.immature) ? "+ " + amount(miner.balance.immature, coin) + " immature"
    : isCustomer(miner) && isPositive(miner.unsettled) ? "and " + about(miner.unsettled, coin) + " unsettled" : ""];
  if (isCustomer(miner)) {
    return [["uptime", "Uptime today", ...dayTiles?.uptime ?? [NONE]], hasLedger(miner) && ["per-day", "Earnings per day", ...dayTiles?.earnings ?? expectedEarnings(miner, coin)], workers, hasLedger(miner) && payable];
  }
  const best = miner.bestShare?.ever;
  if (isSolo(miner)) {
    const networkDifficulty = coin?.merged ? null : Number(pool?.networkDifficulty);
    return [
      workers,
      ["best", "Best share", si(best), networkDifficulty ? "a block needs " + si(networkDifficulty) + (best < networkDifficulty && best ? ", " + compactNumber(networkDifficulty / best) + "× more" : "") : "today " + si(miner.bestShare?.today)],
      ["odds-day", "Block odds per day", odds(DAY_S, miner.blockSeconds), miner.blockSeconds ? "at this hashrate" : "shown once it is hashing"],
      ["odds-year", "Block odds per year", odds(YEAR_S, miner.blockSeconds), miner.blockSeconds ? "one block in " + wait(miner.blockSeconds) : ""],
    ];
  }
  if (miner.scheme === "") {
    return [workers, ["upstream", "Work sent upstream", percent(miner.upstreamPercent, 0), "paid to the operator's account there"]];
  }
  return [
    workers,
    expectationTile(miner, coin),
    payable,
    ["payout", "Next payout", ...nextPayout(miner, coin)],
  ];
}

function workersNote({ waitingCount, droppedCount, lastShareAt }) {
  return [waitingCount > 0 && integer(waitingCount) + " waiting for the pool", droppedCount > 0 && integer(droppedCount) + " underperforming"].filter(Boolean).join(", ")
    || (lastShareAt ? "last share " + relative(lastShareAt) : "no shares yet");
}

function expectedEarnings(miner, coin) {
  return isAllUpstream(miner) ? [NONE, "shown once the upstream pool has paid"] : [about(miner.dayEarnings, coin), "an estimate at this hashrate"];
}

/** What the miner's recent work is worth in a shared pool. */
function expectationTile(miner, coin) {
  const next = miner.nextBlock;
  if (isAllUpstream(miner)) {
    return unsettledTile(miner, coin);
  }
  return isPaidPerShare(miner, coin) ? ["day", "Estimated per day", about(miner.dayEarnings, coin), "paid per share"]
    : ["window", miner.scheme === "prop" ? "Share of the round" : "Share of the window", next ? ratioAsPercent(next.percent / 100) : NONE, next ? "a block now pays " + about(next.amount, coin) : ""];
}

function unsettledTile({ unsettled }, coin) {
  return ["unsettled", "Unsettled value", about(unsettled ?? 0, coin), "before the pool fee; credited once the upstream pool pays"];
}

/** The panel of one coin: balances, estimates and the link to the statement. */
export function earningsPanel(account, coin, isNamed = false) {
  const ticker = sanitize(coin?.ticker);
  const tiles = figures("Earnings in " + ticker, "boxed");
  const note = h("p", { class: "quiet" });
  const statement = h("a", { href: "#/statement/" + encode(ticker) + "/" + encode(account) }, ticker + " statement");
  const node = sectionWithControls(coin?.merged ? "Merged mining: " + ticker : "Earnings", statement,
    coin?.merged && !isNamed ? h("p", { class: "subject" }, "Paid to ", explorerLink(coin, "address", account, h("code", { title: sanitize(account) }, shortHash(account)))) : null, tiles.node, note);
  node.dataset.coin = ticker;
  return {
    node,
    show(miner) {
      node.hidden = isAllUpstream(miner) && !hasLedger(miner);
      statement.hidden = !miner.balance || !hasLedger(miner);
      tiles.show(earningTiles(miner, coin));
      const text = earningsNote(miner, coin);
      redraw(note, text, () => [text]);
    },
  };
}

function earningTiles(miner, coin) {
  const { balance, nextBlock: next } = miner;
  const solo = isSolo(miner);
  const balanceTile = (key, label, note, always) => (always || isPositive(balance?.[key])) && [key, label, amount(balance?.[key], coin), note];
  return [
    solo && coin?.reward && ["reward", "A block pays you", amount(coin.reward, coin), "after the pool fee"],
    miner.trialBlock && ["own-trial", "Your trial block would pay", amount(miner.trialBlock.amount, coin),
      "a test, validated at height " + integer(miner.trialBlock.height) + ", " + relative(miner.trialBlock.at)],
    solo && coin?.merged && ["odds-day", "Block odds per day", odds(DAY_S, miner.blockSeconds), odds(YEAR_S, miner.blockSeconds) + " per year"],
    coin?.merged && balanceTile("payable", "Unpaid balance", "", !solo),
    !coin?.merged && (solo || miner.scheme === "") && balanceTile("payable", "Unpaid balance", ""),
    (isAllUpstream(miner) ? isCustomer(miner) && !coin?.merged : isPositive(miner.unsettled)) && unsettledTile(miner, coin),
    balanceTile("immature", "Immature", miner.maturity ? "unlocks after " + integer(miner.maturity) + " confirmations" : "", !solo && !isPaidPerShare(miner, coin) && !isAllUpstream(miner)),
    balanceTile("paying", "Being sent", "awaiting confirmation"),
    balanceTile("paid", "Total paid", "", !solo),
    next && ["next-block", "If a block is found now", about(next.amount, coin), "for " + ratioAsPercent(next.percent / 100) + " of the work"],
    miner.scheme !== "" && !isAllUpstream(miner) && ["day", solo ? "Long-run average per day" : "Estimated per day", about(miner.dayEarnings, coin), solo ? "a block pays all at once" : "at this hashrate, after the fee"],
    (solo || coin?.merged || isCustomer(miner)) && ["payout", "Next payout", ...nextPayout(miner, coin)],
    miner.settings?.named && miner.scheme && ["fee", "Your fee", feeLabel(withEffectiveFee(miner.settings, coin)), "of what your work earns"],
    !coin?.merged && !isAllUpstream(miner) && ["today", "Best share today", si(miner.bestShare?.today), "all time: " + si(miner.bestShare?.ever)],
  ];
}

function earningsNote({ nextBlock: next, nextPayout: payout, balance, upstreamPercent, settings, scheme }, coin) {
  // Under a hybrid scheme, which has a hashprice, most of each block always goes to the reserve.
  const isPartRetained = next && !(coin?.hashPrice > 0) && next.windowFilledPercent < 99.95;
  const isWindowFilling = isPartRetained && scheme === "pplns"; // A plug-in may retain a part for any reason, and for ever.
  const isBelowThreshold = payout?.state && isPositive(payout.missing) && isPositive(sum(balance?.payable, balance?.immature));
  return [
    isWindowFilling && "The share window is " + percent(next.windowFilledPercent, 0) + " full. Until it fills, the rest of each block stays in the pool's reserve.",
    isWindowFilling && next.windowDays > 0 && "A full window holds " + days(next.windowDays) + " of the pool's current hashrate.",
    isPartRetained && !isWindowFilling && "After the fee, miners would receive " + percent(next.windowFilledPercent, 0) + " of a block found now. The rest would stay in the pool's reserve, which the estimate per day does not deduct.",
    isBelowThreshold && "You are paid once your balance reaches " + amount(payout.threshold, coin) + ". Next payout run: " + withFullStop(nextRun(payout)),
    payout?.by === "OPERATOR" && !settings?.named && isPositive(balance?.payable) && "The operator must pay your unpaid balance: this pool has no wallet that pays automatically, and no later block is sure to pay it.",
    upstreamPercent > 0 && upstreamPercent < 100 && "Estimates leave out the " + percent(upstreamPercent, 0) + " of your work that goes to upstream pools.",
  ].filter(Boolean).join(" ");
}
