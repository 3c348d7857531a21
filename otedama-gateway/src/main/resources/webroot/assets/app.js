// The application shell: signing in, routing, the live connection and error messages.
import { get, hasKeyOrToken, Problem, setToken, signedInLink, token } from "./api.js";
import { fill, h, setText } from "./dom.js";
import { refreshTimes, safeName, sanitize } from "./format.js";
import { byId, keepConsoleMenu, markCurrentPage, showNavigation, showSite, startThemeButton } from "./frame.js";
import { LiveFeed } from "./live.js";
import { minerPage } from "./miner.js";
import { clearConnectionErrors, dismissAll, showFailure, showNotice } from "./notices.js";
import { overviewPage } from "./overview.js";
import { blocksPage, notFoundPage, paymentsPage, privatePoolPage } from "./pages.js";
import { loadOnDemand, withOwnCredential } from "./parts.js";
import { statementPage } from "./statement.js";
import { watchHealth } from "./troubles.js";
import { credentialInUrl, INVALID_LINK, LINK_ROUTE, ownerPage, watchPage } from "./watch.js";
import { workerPage, workersPage } from "./workers.js";

const PAGES = new Map([["", overviewPage], ["blocks", blocksPage], ["workers", workersPage], ["payments", paymentsPage], ["events", eventsPage], ["operator", operatorPage]]);
/** Pages about the account, worker or sub-page that follows in the URL. */
const SUBJECT_PAGES = new Map([["miner", minerPage], ["worker", workerPage], ["statement", statementPage], ["watch", watchPage], ["owner", ownerPage], ["account", accountPage], ["operator", operatorPage]]);
/** The pages that a customer's link can open on a private pool. */
const CUSTOMER_PAGES = ["miner", "worker", "statement", "watch", "owner", "operator", "account"];
const SITE_REFRESH_MS = 5_000;
const CONNECTION_LABELS = { connecting: "Connecting", live: "Live", reconnecting: "Reconnecting", polling: "Polling" };
const TIME_REFRESH_MS = 10_000;

const main = byId("main");
let pool = null;
let page = null;
/** What the visitor may read: "pool"; "account", with a link to a private pool; or "nothing". */
let access = "pool";
let poolSubscriptions = [];
const poolListeners = new Set();

// errors

function showError(problem) {
  if (problem.name === "AbortError" || problem.isNoStore) {
    return;
  }
  if (!(problem instanceof Problem)) {
    console.error(problem);
  }
  if (problem.status === 401 && signedInLink()) {
    useToken(null);
    if (!LINK_ROUTE.test(location.hash)) {
      showNotice(INVALID_LINK); // A link's own page says so itself.
    }
    return;
  }
  if (problem.status === 401 || problem.status === 403) {
    const rejectedToken = token();
    if (problem.status === 401 && rejectedToken) {
      useToken(null); // Otherwise it would be sent again every few seconds.
    }
    showNotice(rejectedToken ? "Your key or token was not accepted: " + sanitize(problem.message) : "Sign in to see this.", h("button", { type: "button", class: "primary", click: openTokenDialog }, "Sign in"));
    return;
  }
  showFailure(problem);
}

// pool state, shown in the header and published to the pages

const healthBanner = watchHealth(byId("troubles"), (state) => {
  byId("pool-sub").dataset.well = String(state === "running");
  setText(byId("pool-sub"), [pool?.network, state ?? "unreachable"].filter(Boolean).map(sanitize).join(" · "));
});

function showPool(value) {
  const isFirstResponse = pool === null;
  pool = value;
  healthBanner.show(pool);
  showSite(pool);
  showNavigation(pool, access);
  poolListeners.forEach((listener) => listener(pool));
  if (isFirstResponse && page) {
    // The page was built before the pool responded, so it lacks the coins and shows errors.
    dismissAll();
    route(false);
  }
}

const live = new LiveFeed((state) => {
  byId("live").dataset.state = state;
  setText(byId("live"), CONNECTION_LABELS[state]);
  if (state === "live") {
    clearConnectionErrors();
  }
}, (text) => showNotice(sanitize(text)));

/** Connects with only those topics that the visitor may read, because any other would show an error. */
function setAccess(value) {
  live.stop();
  access = value;
  poolSubscriptions.forEach((unsubscribe) => unsubscribe());
  poolSubscriptions = access !== "pool" ? [] : [
    live.on("pool", (message) => message.data && showPool(message.data)),
    live.on("blocks", (message) => {
      if (message.type === "block-found") {
        byId("live").title = "Newest block: " + sanitize(message.data?.height ?? "");
      }
    })];
  if (access === "nothing") {
    pool = null;
    healthBanner.show({});
  } else {
    live.reconnect();
  }
  showNavigation(pool, access);
}

/** A link has no live updates of a private pool. While the pool has not responded, it is not known to be private. */
async function refreshSite() {
  const credential = token();
  const site = await get("site").catch((problem) => credential === token() && showError(problem));
  if (site && credential === token()) {
    clearConnectionErrors();
    if (site.ownAccountOnly) {
      showPool(site);
    } else {
      start();
    }
  }
}

// pages

/** What the shell provides to one page. Leaving the page cancels its requests, subscriptions and timers. */
class PageContext {
  #controller = new AbortController();
  #cleanups = [];
  showError = showError;
  /** Pages call this after a successful request. */
  reached = clearConnectionErrors;
  openTokenDialog = openTokenDialog;
  signIn = useToken;

  get signal() {
    return this.#controller.signal;
  }

  pool() {
    return pool;
  }

  mayReadPool() {
    return access === "pool";
  }

  /** The pool's own coin, followed by the merge-mined ones. Returns `[undefined]` until the pool has responded. */
  coins() {
    return pool?.coins?.map((coin, index) => ({ ...coin, merged: index > 0 })) ?? [undefined];
  }

  coin(ticker) {
    return this.coins().find((coin) => coin?.ticker === ticker);
  }

  /** Calls the listener with the pool's state now, and whenever it changes. */
  onPool(listener) {
    poolListeners.add(listener);
    this.#cleanups.push(() => poolListeners.delete(listener));
    if (pool) {
      listener(pool);
    }
  }

  on(topic, listener) {
    if (access === "pool" || topic !== "blocks") {
      this.#cleanups.push(live.on(topic, listener));
    }
  }

  /** Repeats an action while the tab is visible. */
  every(milliseconds, action) {
    const timer = setInterval(() => document.hidden || action(), milliseconds);
    this.#cleanups.push(() => clearInterval(timer));
  }

  dispose() {
    this.#controller.abort();
    this.#cleanups.forEach((cleanup) => cleanup());
  }
}

function route(navigated) {
  if (location.hash && !location.hash.startsWith("#/")) {
    return;
  }
  const [kind, ...rest] = location.hash.slice(2).split("/");
  if (pool?.ownAccountOnly && signedInLink() && !CUSTOMER_PAGES.includes(kind)) {
    location.replace(signedInLink());
    return;
  }
  const isLocked = access === "nothing" && kind !== "operator" && !LINK_ROUTE.test(location.hash);
  const buildPage = isLocked ? privatePoolPage : (rest.length > 0 ? SUBJECT_PAGES : PAGES).get(kind);
  page?.context.dispose();
  const context = new PageContext();
  const subject = decode(rest.join("/"));
  const view = buildPage && subject !== null ? buildPage(context, subject) : notFoundPage();
  page = { context };
  const heading = h("h1", { tabindex: "-1" }, view.title);
  fill(main, h("div", { class: view.untitled ? "hidden" : "title" }, heading, view.subject), view.node);
  document.title = view.title + " · " + sanitize(pool?.name || "Mining pool");
  markCurrentPage(kind, access);
  keepConsoleMenu(context, () => withOwnCredential(import("./operator.js")));
  if (navigated) {
    scrollTo(0, 0);
    heading.focus({ preventScroll: true });
  }
}

/** The inverse of `encode`; null for a malformed URL. */
function decode(text) {
  try {
    return decodeURIComponent(text).replaceAll("\uff0e", ".");
  } catch (malformed) {
    return null;
  }
}

function eventsPage(context) {
  return { title: "Status", node: loadOnDemand(context, import("./events.js"), ({ statusPanels }) => statusPanels(context)) };
}

function operatorPage(context, path) {
  return { title: "Operator", untitled: true, node: loadOnDemand(context, withOwnCredential(import("./operator.js")), ({ consolePage }) => consolePage(context, path)) };
}

function accountPage(context, name) {
  const subject = h("p", { class: "subject" }, h("strong", null, safeName(name)));
  return { title: "Account", subject, node: loadOnDemand(context, withOwnCredential(import("./operator.js")), (module) => module.accountPage(context, name)) };
}

// token

function openTokenDialog() {
  byId("token-input").value = hasKeyOrToken() ? token() : "";
  byId("token-dialog").showModal();
}

function useToken(value) {
  setToken(value);
  byId("token-dialog").close();
  showSignInState();
  dismissAll();
  live.stop();
  page?.context.dispose();
  start();
}

/** The page of a link would sign in with that link again, so it is left. */
function useEnteredToken(value) {
  if (LINK_ROUTE.test(location.hash) && value !== token()) {
    location.hash = "#/";
  }
  useToken(value);
}

function showSignInState() {
  setText(byId("token-open"), token() ? "Signed in" : "Sign in");
  byId("nav-operator").hidden = !hasKeyOrToken();
}

async function readPool() {
  const site = signedInLink() && await get("site");
  return site?.ownAccountOnly ? site : get("pool");
}

async function start() {
  const credential = token();
  const { view, problem } = await readPool().then((value) => ({ view: value }), (failure) => ({ problem: failure }));
  if (credential !== token()) {
    return; // The visitor has signed in or out meanwhile, which starts again.
  }
  if (view) {
    setAccess(view.ownAccountOnly ? "account" : "pool");
    page?.context.dispose();
    page = null;
    showPool(view);
    clearConnectionErrors();
  } else if (problem.status !== 401) {
    setAccess(signedInLink() ? "account" : "pool");
    showError(problem);
  } else if (credential) {
    showError(problem); // Starts again without it.
    return;
  } else {
    setAccess("nothing");
  }
  if (!pool || token()) {
    healthBanner.refresh();
  }
  route(false);
}

byId("token-open").addEventListener("click", openTokenDialog);
byId("token-cancel").addEventListener("click", () => byId("token-dialog").close());
byId("token-clear").addEventListener("click", () => useEnteredToken(null));
byId("token-form").addEventListener("submit", (event) => {
  event.preventDefault();
  useEnteredToken(byId("token-input").value.trim() || null);
});
byId("skip").addEventListener("click", (event) => {
  event.preventDefault();
  main.focus();
});
addEventListener("hashchange", () => route(true));
startThemeButton();
setToken(token() ?? credentialInUrl());
showSignInState();
setInterval(refreshTimes, TIME_REFRESH_MS);
setInterval(() => document.hidden || access !== "account" || refreshSite(), SITE_REFRESH_MS);
start();
