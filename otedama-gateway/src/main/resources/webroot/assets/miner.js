// A miner's page. What it leads with depends on the payout scheme: odds for solo, the share window and balance for shared pools.
import { about, amount, isPositive, sum } from "./amounts.js";
import { get } from "./api.js";
import { chartPanel } from "./chart.js";
import { connect, findMe } from "./connect.js";
import { fill, h, redraw } from "./dom.js";
import { count, encode, fraction, minerHref, NONE, odds, percent, plain, relative, roughly, sentence, shortHash, si, statusWord, time, wait, whole } from "./format.js";
import { coinList, CREDITS, ofCoin, payments } from "./lists.js";
import { copyButton, explore, figures, hero, loading, section, sectionWith, whyPrivate } from "./parts.js";
import { hasNoPayments, isAllUpstream, nextPayout, nextRun } from "./payout.js";
import { words } from "./words.js";
import { workerLink, workerTable } from "./workers.js";

const REFRESH_MS = 15_000;
const DAY_S = 86_400;
const YEAR_S = 365.25 * DAY_S;
/** More would push the hashrate off a phone's first screen. */
const PROBLEMS_SHOWN = 2;
const HISTORY_ROWS = 10;

export function minerPage(context, account) {
  const path = "miners/" + encode(account);
  const body = h("div", { class: "column" }, loading());
  const subject = h("p", { class: "subject" });
  let coin = context.coins()[0];
  let view = null;
  let isFollowed = false;

  const showAddress = (linked) => fill(subject, explore(linked, "address", account,
    h("code", { dir: "ltr", title: plain(account) }, h("span", { class: "wide-only" }, plain(account)), h("span", { class: "phone-only" }, shortHash(account)))), copyButton(account, "address"));
  const update = (miner) => {
    if (!view) {
      view = minerView(context, miner, coin);
      fill(body, view.node);
      showAddress(coin);
    }
    view.show(miner);
  };
  const unknown = async () => {
    const login = await get("addresses/" + encode(account), context.signal);
    if (login.account && login.account !== account) {
      location.replace(minerHref(login.account));
      return;
    }
    // It may be a miner's address for a merged coin, as the finder of a merged block is.
    for (const other of login.account ? [] : context.coins().slice(1)) {
      const miner = await get(ofCoin(path, other), context.signal).catch(() => null);
      if (miner) {
        coin = other;
        update(miner);
      }
    }
    if (!view) {
      redraw(body, login, () => (login.account ? welcome(context, account) : invalid(account, login.problem)));
    }
  };
  // Subscribing to an account that the visitor may not see would only raise a second error.
  const reached = () => {
    context.reached();
    if (!isFollowed && !context.signal.aborted) {
      isFollowed = true;
      context.on("miner:" + account, (message) => message.data && update(message.data));
    }
  };
  const ask = () => get(ofCoin(path, coin), context.signal)
    .then(update, (problem) => (problem.status === 404 ? unknown() : Promise.reject(problem)))
    .then(reached, (problem) => {
      if (problem.isPrivate && !view) {
        redraw(body, problem.message, () => [h("p", { class: "empty" }, whyPrivate(context, problem))]);
      } else if (!context.signal.aborted) {
        context.failed(problem);
        if (!view) {
          fill(body, h("p", { class: "empty" }, problem.message, " ", h("button", { type: "button", click: ask }, "Try again")));
        }
      }
    });
  showAddress(null);
  ask();
  context.every(REFRESH_MS, ask);
  return { title: "Miner", subject, node: [body] };
}

function welcome(context, account) {
  return [
    section("Waiting for your first share", h("p", null, "Enter these settings in your miner. This page updates as soon as it connects.")),
    connect(context, account)];
}

function invalid(account, problem) {
  return [section("This address is mistyped or belongs to another coin", h("p", null, "The pool would reject it as a user name: " + plain(problem))), findMe(account)];
}

/** Without a payout scheme every block goes to the pool's owner, as in solo mining. Upstream work finds the owner no blocks. */
function isSolo(miner) {
  return (miner.scheme === "solo" || miner.scheme === "") && !isAllUpstream(miner);
}

/** Without a scheme nothing is credited, but an account may have a balance from the time when there was one. */
function hasLedger({ scheme, balance }) {
  return scheme !== "" || isPositive(sum(balance?.immature, balance?.payable, balance?.paying, balance?.paid));
}

function minerView(context, first, coin) {
  const path = "miners/" + encode(first.account);
  const notices = h("div", { class: "alerts account-notices" });
  const mergedNotices = h("div", { class: "alerts account-notices" });
  const problems = h("div", { class: "alerts silent" });
  const missing = h("div", { class: "alerts missing" });
  const banner = hero("Hashrate", "miner-hashrate");
  const chart = chartPanel(context, "Hashrate of this miner", ofCoin(path + "/hashrate", coin));
  const own = earnings(first.account, coin);
  const others = h("div", { class: "column" });
  const history = h("div", { class: "column" });
  const workers = workerTable(context, ofCoin(path + "/workers", coin), false);
  let merged = [];
  let known = null;

  const showMerged = (items) => {
    const all = items.map((item) => ({ ...item, coin: context.coin(item.ticker) }));
    const paid = all.filter((item) => item.account);
    showNotices(mergedNotices, all.flatMap((item) => item.notices ?? []));
    redraw(missing, all.map((item) => item.workersWithoutAddress), () => missingAddresses(all));
    redraw(others, paid.map((item) => [item.ticker, item.account]), () => {
      merged = paid.map((item) => earnings(item.account, item.coin));
      return merged.map((panel) => panel.node);
    });
    paid.forEach((item, index) => merged[index].show(item));
    const sources = [{ account: first.account, coin }, ...paid.filter((item) => item.balance)];
    // The lists subscribe to updates, so they are rebuilt only when an address is added or removed.
    redraw(history, sources.map((source) => source.account), () => (hasLedger(first) ? historyLists(context, sources, first) : null));
  };
  const lookMerged = () => get(path + "/merged", context.signal).then(({ items }) => showMerged(items), (problem) => {
    context.failed(problem);
    return history.firstChild || showMerged([]);
  });
  if (context.coins().length > 1 && !coin.merged) {
    lookMerged();
    context.every(REFRESH_MS, lookMerged);
  } else {
    showMerged([]);
  }
  return {
    node: [notices, mergedNotices, problems, missing, banner.node, chart.node, section("Workers", workers.node), own.node, others, history, words()],
    show(miner) {
      const state = JSON.stringify([miner.connected, miner.silentCount]);
      if (known !== null && known !== state) {
        workers.refresh();
      }
      known = state;
      showNotices(notices, miner.notices ?? []);
      redraw(problems, miner.silent, () => workerProblems(miner));
      banner.show(miner.hashrate, headline(miner, coin, context.pool()));
      chart.live(miner.hashrate?.fiveMinutes);
      own.show(miner);
    },
  };
}

function historyLists(context, sources, miner) {
  const of = (list) => sources.map(({ account, coin }) => ({ path: "miners/" + encode(account) + "/" + list, coin }));
  const rows = { limit: HISTORY_ROWS, sizes: false };
  const paidByBlocksAlone = sources.length === 1 && hasNoPayments(miner);
  // The list has the credits of the pool's own blocks and shares; those of upstream payments are in the statement.
  const empty = miner.upstreamPercent > 0 ? "No earnings from the pool's own blocks. Payments from upstream pools are in your statement." : CREDITS.empty;
  return [
    coinList(context, "Earnings history", of("credits"), { ...CREDITS, ...rows, empty }),
    paidByBlocksAlone ? null : coinList(context, "Payments", of("payments"), { ...payments(true), ...rows })];
}

function headline(miner, coin, pool) {
  const earning = miner.connected - (miner.silent ?? []).filter((worker) => worker.connected).length;
  const workers = ["workers", "Workers online", whole(earning) + " of " + whole(miner.workers), miner.lastShareAt ? "last share " + relative(miner.lastShareAt) : "no shares yet"];
  const best = miner.bestShare?.ever;
  if (isSolo(miner)) {
    const network = coin?.merged ? null : Number(pool?.networkDifficulty);
    return [
      workers,
      ["best", "Best share", si(best), network ? "a block needs " + si(network) + (best < network && best ? ", " + roughly(network / best) + "× more" : "") : "today " + si(miner.bestShare?.today)],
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
    : ["window", miner.scheme === "prop" ? "Share of the round" : "Share of the window", next ? fraction(next.percent / 100) : NONE, next ? "a block now pays " + about(next.amount, coin) : ""];
}

function unsettledTile({ unsettled }, coin) {
  return ["unsettled", "Unsettled value", about(unsettled ?? 0, coin), "before the pool fee; credited once the upstream pool pays"];
}

/** The panel of one coin: balances, estimates and the link to the statement. */
function earnings(account, coin) {
  const ticker = plain(coin?.ticker);
  const tiles = figures("Earnings in " + ticker, "boxed");
  const note = h("p", { class: "quiet" });
  const statement = h("a", { href: "#/statement/" + encode(ticker) + "/" + encode(account) }, ticker + " statement");
  const node = sectionWith(coin?.merged ? "Merged mining: " + ticker : "Earnings", statement,
    coin?.merged ? h("p", { class: "subject" }, "Paid to ", explore(coin, "address", account, h("code", { title: plain(account) }, shortHash(account)))) : null, tiles.node, note);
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
    balanceTile("immature", "Immature", miner.maturity ? "unlocks after " + whole(miner.maturity) + " confirmations" : "", !solo && miner.scheme !== "pps" && !isAllUpstream(miner)),
    balanceTile("paying", "Being sent", "awaiting confirmation"),
    balanceTile("paid", "Total paid", "", !solo),
    next && ["next-block", "If a block is found now", about(next.amount, coin), "for " + fraction(next.percent / 100) + " of the work"],
    miner.scheme !== "" && !isAllUpstream(miner) && ["day", solo ? "Long-run average per day" : "Estimated per day", about(miner.dayEarnings, coin), solo ? "a block pays all at once" : "at this hashrate, after the fee"],
    (solo || coin?.merged) && ["payout", "Next payout", ...nextPayout(miner, coin)],
    !coin?.merged && ["today", "Best share today", si(miner.bestShare?.today), "all time: " + si(miner.bestShare?.ever)],
  ];
}

function earningsNote({ nextBlock: next, nextPayout: payout, balance, upstreamPercent }, coin) {
  const filling = next && next.windowFilledPercent < 99.95;
  const waiting = payout?.state && isPositive(payout.missing) && isPositive(sum(balance?.payable, balance?.immature));
  return [
    filling && "The share window is " + percent(next.windowFilledPercent, 0) + " full. Until it fills, the rest of each block stays in the pool's reserve.",
    waiting && "You are paid once your balance reaches " + amount(payout.threshold, coin) + ". Next payout run: " + sentence(nextRun(payout)),
    payout?.by === "OPERATOR" && isPositive(balance?.payable) && "The operator must pay your unpaid balance: this pool has no wallet that pays automatically, and no later block is sure to pay it.",
    upstreamPercent > 0 && upstreamPercent < 100 && "Estimates leave out the " + percent(upstreamPercent, 0) + " of your work that goes to upstream pools.",
  ].filter(Boolean).join(" ");
}

/** What the pool's outcome checks have found for this account. */
function showNotices(node, notices) {
  redraw(node, notices, () => notices.map((notice) => h("p", { class: "trouble" }, plain(notice.text))));
}

function workerProblems({ account, silent = [], silentCount = silent.length }) {
  const row = (worker) => h("li", null, workerLink(worker.name, account), ": ",
    worker.reason ? plain(worker.reason) : [statusWord(worker.status).toLowerCase(), ", last share ", time(worker.sinceAt)]);
  const more = silent.slice(PROBLEMS_SHOWN);
  return silent.length > 0 && h("div", { class: "trouble" },
    h("strong", null, count(silentCount, "worker"), silentCount === 1 ? " needs" : " need", " attention"),
    h("ul", null, silent.slice(0, PROBLEMS_SHOWN).map(row)),
    more.length > 0 ? h("details", null, h("summary", null, "Show more"), h("ul", null, more.map(row))) : null);
}

function missingAddresses(items) {
  const byCoin = new Map(items.filter((item) => item.workersWithoutAddress > 0).map((item) => [plain(item.ticker), item]));
  return [...byCoin].map(([ticker, item]) => h("p", { class: "trouble" },
    h("strong", null, item.account ? count(item.workersWithoutAddress, "worker") + " not earning " + ticker + "." : "You are not earning " + ticker + "."),
    " Add ", h("code", null, ticker + "=your address"), " to the miner's password."));
}
