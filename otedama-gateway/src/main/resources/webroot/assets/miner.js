// A miner's page. Its headline figures depend on the payout scheme: odds for solo, the share window and balance for shared pools.
import { about, amount, isPositive, sum } from "./amounts.js";
import { get } from "./api.js";
import { chartPanel } from "./chart.js";
import { connectPanel, lookupPanel } from "./connect.js";
import { fill, h, redraw } from "./dom.js";
import { compactNumber, count, encode, integer, minerHref, NONE, odds, percent, ratioAsPercent, relative, sanitize, shortHash, si, statusLabel, time, wait, withFullStop } from "./format.js";
import { coinList, coinPath, CREDITS, paymentListOptions } from "./lists.js";
import { copyButton, explorerLink, figures, hero, loading, section, sectionWithControls, signInPrompt } from "./parts.js";
import { hasNoPayments, isAllUpstream, nextPayout, nextRun } from "./payout.js";
import { glossary } from "./words.js";
import { workerLink, workerTable } from "./workers.js";

const REFRESH_MS = 15_000;
const DAY_S = 86_400;
const YEAR_S = 365.25 * DAY_S;
/** More would push the hashrate off a phone's first screen. */
const MAX_PROBLEMS_SHOWN = 2;
const HISTORY_ROWS = 10;

export function minerPage(context, account) {
  const path = "miners/" + encode(account);
  const body = h("div", { class: "column" }, loading());
  const subject = h("p", { class: "subject" });
  let coin = context.coins()[0];
  let view = null;
  let isSubscribed = false;

  const showAddress = (explorerCoin) => fill(subject, explorerLink(explorerCoin, "address", account,
    h("code", { dir: "ltr", title: sanitize(account) }, h("span", { class: "wide-only" }, sanitize(account)), h("span", { class: "phone-only" }, shortHash(account)))), copyButton(account, "address"));
  const update = (miner) => {
    if (!view) {
      view = minerView(context, miner, coin);
      fill(body, view.node);
      showAddress(coin);
    }
    view.show(miner);
  };
  const handleUnknownAccount = async () => {
    const login = await get("addresses/" + encode(account), context.signal);
    if (login.account && login.account !== account) {
      location.replace(minerHref(login.account));
      return;
    }
    // The address may belong to a merge-mined coin, for example when the link came from the finder of that coin's block.
    for (const mergedCoin of login.account ? [] : context.coins().slice(1)) {
      const miner = await get(coinPath(path, mergedCoin), context.signal).catch(() => null);
      if (miner) {
        coin = mergedCoin;
        update(miner);
      }
    }
    if (!view) {
      redraw(body, login, () => (login.account ? welcomePanels(context, account) : invalidAddressPanels(account, login.problem)));
    }
  };
  // Subscribes only after a successful request: for a private account, subscribing would raise a second error.
  const onLoaded = () => {
    context.reached();
    if (!isSubscribed && !context.signal.aborted) {
      isSubscribed = true;
      context.on("miner:" + account, (message) => message.data && update(message.data));
    }
  };
  const refresh = () => get(coinPath(path, coin), context.signal)
    .then(update, (problem) => (problem.status === 404 ? handleUnknownAccount() : Promise.reject(problem)))
    .then(onLoaded, (problem) => {
      if (problem.isPrivate && !view) {
        redraw(body, problem.message, () => [h("p", { class: "empty" }, signInPrompt(context, problem))]);
      } else if (!context.signal.aborted) {
        context.showError(problem);
        if (!view) {
          fill(body, h("p", { class: "empty" }, problem.message, " ", h("button", { type: "button", click: refresh }, "Try again")));
        }
      }
    });
  showAddress(null);
  refresh();
  context.every(REFRESH_MS, refresh);
  return { title: "Miner", subject, node: [body] };
}

function welcomePanels(context, account) {
  return [
    section("Waiting for your first share", h("p", null, "Enter these settings in your miner. This page updates as soon as it connects.")),
    connectPanel(context, account)];
}

function invalidAddressPanels(account, problem) {
  return [section("This address is mistyped or belongs to another coin", h("p", null, "The pool would reject it as a user name: " + sanitize(problem))), lookupPanel(account)];
}

/** Without a payout scheme every block goes to the pool's owner, as in solo mining. Work for an upstream pool is not solo: its blocks belong to that pool. */
function isSolo(miner) {
  return (miner.scheme === "solo" || miner.scheme === "") && !isAllUpstream(miner);
}

/** Without a scheme nothing is credited, but an account may have a balance from a scheme that was configured earlier. */
function hasLedger({ scheme, balance }) {
  return scheme !== "" || isPositive(sum(balance?.immature, balance?.payable, balance?.paying, balance?.paid));
}

function minerView(context, initial, coin) {
  const path = "miners/" + encode(initial.account);
  const notices = h("div", { class: "alerts account-notices" });
  const mergedNotices = h("div", { class: "alerts account-notices" });
  const problems = h("div", { class: "alerts silent" });
  const addressWarnings = h("div", { class: "alerts missing" });
  const banner = hero("Hashrate", "miner-hashrate");
  const chart = chartPanel(context, "Hashrate of this miner", coinPath(path + "/hashrate", coin));
  const primaryEarnings = earningsPanel(initial.account, coin);
  const mergedEarnings = h("div", { class: "column" });
  const history = h("div", { class: "column" });
  const workers = workerTable(context, coinPath(path + "/workers", coin), false);
  let mergedPanels = [];
  let lastWorkerState = null;

  const showMerged = (items) => {
    const mergedCoins = items.map((item) => ({ ...item, coin: context.coin(item.ticker) }));
    const withAddress = mergedCoins.filter((item) => item.account);
    showNotices(mergedNotices, mergedCoins.flatMap((item) => item.notices ?? []));
    redraw(addressWarnings, mergedCoins.map((item) => item.workersWithoutAddress), () => missingAddresses(mergedCoins));
    redraw(mergedEarnings, withAddress.map((item) => [item.ticker, item.account]), () => {
      mergedPanels = withAddress.map((item) => earningsPanel(item.account, item.coin));
      return mergedPanels.map((panel) => panel.node);
    });
    withAddress.forEach((item, index) => mergedPanels[index].show(item));
    const sources = [{ account: initial.account, coin }, ...withAddress.filter((item) => item.balance)];
    // The lists subscribe to updates, so they are rebuilt only when an address is added or removed.
    redraw(history, sources.map((source) => source.account), () => (hasLedger(initial) ? historyLists(context, sources, initial) : null));
  };
  const refreshMerged = () => get(path + "/merged", context.signal).then(({ items }) => showMerged(items), (problem) => {
    context.showError(problem);
    return history.firstChild || showMerged([]);
  });
  if (context.coins().length > 1 && !coin.merged) {
    refreshMerged();
    context.every(REFRESH_MS, refreshMerged);
  } else {
    showMerged([]);
  }
  return {
    node: [notices, mergedNotices, problems, addressWarnings, banner.node, chart.node, section("Workers", workers.node), primaryEarnings.node, mergedEarnings, history, glossary()],
    show(miner) {
      const state = JSON.stringify([miner.connected, miner.silentCount]);
      if (lastWorkerState !== null && lastWorkerState !== state) {
        workers.refresh();
      }
      lastWorkerState = state;
      showNotices(notices, miner.notices ?? []);
      redraw(problems, miner.silent, () => workerProblems(miner));
      banner.show(miner.hashrate, headline(miner, coin, context.pool()));
      chart.setLiveRate(miner.hashrate?.fiveMinutes);
      primaryEarnings.show(miner);
    },
  };
}

function historyLists(context, sources, miner) {
  const sourcesOf = (list) => sources.map(({ account, coin }) => ({ path: "miners/" + encode(account) + "/" + list, coin }));
  const paging = { limit: HISTORY_ROWS, sizes: false };
  const omitPayments = sources.length === 1 && hasNoPayments(miner);
  // The list has the credits of the pool's own blocks and shares; those of upstream payments are in the statement.
  const empty = miner.upstreamPercent > 0 ? "No earnings from the pool's own blocks. Payments from upstream pools are in your statement." : CREDITS.empty;
  return [
    coinList(context, "Earnings history", sourcesOf("credits"), { ...CREDITS, ...paging, empty }),
    omitPayments ? null : coinList(context, "Payments", sourcesOf("payments"), { ...paymentListOptions(true), ...paging })];
}

function headline(miner, coin, pool) {
  const onlineWorkers = miner.connected - (miner.silent ?? []).filter((worker) => worker.connected).length;
  const workers = ["workers", "Workers online", integer(onlineWorkers) + " of " + integer(miner.workers), miner.lastShareAt ? "last share " + relative(miner.lastShareAt) : "no shares yet"];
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
    return [workers, ["best", "Best share", si(best), "today " + si(miner.bestShare?.today)], ["upstream", "Work sent upstream", percent(miner.upstreamPercent, 0), "paid to the operator's account there"]];
  }
  return [
    workers,
    expectationTile(miner, coin),
    ["payable", "Unpaid balance", amount(miner.balance?.payable, coin), isPositive(miner.balance?.immature) ? "+ " + amount(miner.balance.immature, coin) + " immature" : ""],
    ["payout", "Next payout", ...nextPayout(miner, coin)],
  ];
}

/** What the miner's recent work is worth in a shared pool. */
function expectationTile(miner, coin) {
  const next = miner.nextBlock;
  if (isAllUpstream(miner)) {
    return unsettledTile(miner, coin);
  }
  return miner.scheme === "pps" ? ["day", "Estimated per day", about(miner.dayEarnings, coin), "paid per share"]
    : ["window", miner.scheme === "prop" ? "Share of the round" : "Share of the window", next ? ratioAsPercent(next.percent / 100) : NONE, next ? "a block now pays " + about(next.amount, coin) : ""];
}

function unsettledTile({ unsettled }, coin) {
  return ["unsettled", "Unsettled value", about(unsettled ?? 0, coin), "before the pool fee; credited once the upstream pool pays"];
}

/** The panel of one coin: balances, estimates and the link to the statement. */
function earningsPanel(account, coin) {
  const ticker = sanitize(coin?.ticker);
  const tiles = figures("Earnings in " + ticker, "boxed");
  const note = h("p", { class: "quiet" });
  const statement = h("a", { href: "#/statement/" + encode(ticker) + "/" + encode(account) }, ticker + " statement");
  const node = sectionWithControls(coin?.merged ? "Merged mining: " + ticker : "Earnings", statement,
    coin?.merged ? h("p", { class: "subject" }, "Paid to ", explorerLink(coin, "address", account, h("code", { title: sanitize(account) }, shortHash(account)))) : null, tiles.node, note);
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
    solo && coin?.merged && ["odds-day", "Block odds per day", odds(DAY_S, miner.blockSeconds), odds(YEAR_S, miner.blockSeconds) + " per year"],
    coin?.merged && balanceTile("payable", "Unpaid balance", "", !solo),
    !coin?.merged && (solo || miner.scheme === "") && balanceTile("payable", "Unpaid balance", ""),
    !isAllUpstream(miner) && isPositive(miner.unsettled) && unsettledTile(miner, coin),
    balanceTile("immature", "Immature", miner.maturity ? "unlocks after " + integer(miner.maturity) + " confirmations" : "", !solo && miner.scheme !== "pps" && !isAllUpstream(miner)),
    balanceTile("paying", "Being sent", "awaiting confirmation"),
    balanceTile("paid", "Total paid", "", !solo),
    next && ["next-block", "If a block is found now", about(next.amount, coin), "for " + ratioAsPercent(next.percent / 100) + " of the work"],
    miner.scheme !== "" && !isAllUpstream(miner) && ["day", solo ? "Long-run average per day" : "Estimated per day", about(miner.dayEarnings, coin), solo ? "a block pays all at once" : "at this hashrate, after the fee"],
    (solo || coin?.merged) && ["payout", "Next payout", ...nextPayout(miner, coin)],
    !coin?.merged && ["today", "Best share today", si(miner.bestShare?.today), "all time: " + si(miner.bestShare?.ever)],
  ];
}

function earningsNote({ nextBlock: next, nextPayout: payout, balance, upstreamPercent }, coin) {
  const isWindowFilling = next && next.windowFilledPercent < 99.95;
  const isBelowThreshold = payout?.state && isPositive(payout.missing) && isPositive(sum(balance?.payable, balance?.immature));
  return [
    isWindowFilling && "The share window is " + percent(next.windowFilledPercent, 0) + " full. Until it fills, the rest of each block stays in the pool's reserve.",
    isBelowThreshold && "You are paid once your balance reaches " + amount(payout.threshold, coin) + ". Next payout run: " + withFullStop(nextRun(payout)),
    payout?.by === "OPERATOR" && isPositive(balance?.payable) && "The operator must pay your unpaid balance: this pool has no wallet that pays automatically, and no later block is sure to pay it.",
    upstreamPercent > 0 && upstreamPercent < 100 && "Estimates leave out the " + percent(upstreamPercent, 0) + " of your work that goes to upstream pools.",
  ].filter(Boolean).join(" ");
}

/** Shows the issues that the pool's outcome checks have found for this account. */
function showNotices(node, notices) {
  redraw(node, notices, () => notices.map((notice) => h("p", { class: "trouble" }, sanitize(notice.text))));
}

function workerProblems({ account, silent: problemWorkers = [], silentCount: problemCount = problemWorkers.length }) {
  const row = (worker) => h("li", null, workerLink(worker.name, account), ": ",
    worker.reason ? sanitize(worker.reason) : [statusLabel(worker.status).toLowerCase(), ", last share ", time(worker.sinceAt)]);
  const remaining = problemWorkers.slice(MAX_PROBLEMS_SHOWN);
  return problemWorkers.length > 0 && h("div", { class: "trouble" },
    h("strong", null, count(problemCount, "worker"), problemCount === 1 ? " needs" : " need", " attention"),
    h("ul", null, problemWorkers.slice(0, MAX_PROBLEMS_SHOWN).map(row)),
    remaining.length > 0 ? h("details", null, h("summary", null, "Show more"), h("ul", null, remaining.map(row))) : null);
}

function missingAddresses(items) {
  const byCoin = new Map(items.filter((item) => item.workersWithoutAddress > 0).map((item) => [sanitize(item.ticker), item]));
  return [...byCoin].map(([ticker, item]) => h("p", { class: "trouble" },
    h("strong", null, item.account ? count(item.workersWithoutAddress, "worker") + " not earning " + ticker + "." : "You are not earning " + ticker + "."),
    " Add ", h("code", null, ticker + "=your address"), " to the miner's password."));
}
