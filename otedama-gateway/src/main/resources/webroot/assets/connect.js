// Getting started: the address lookup for a miner's page, and the settings to copy into a device.
import { signedInLink } from "./api.js";
import { fill, h, redraw } from "./dom.js";
import { basisPointsAsPercent, minerHref, sanitize, si } from "./format.js";
import { copyLine, fact, loading, section, sectionWithControls, switcher } from "./parts.js";
import { isAllUpstream } from "./payout.js";

const ACCOUNT_KEY = "address";
const LOOKUP_LABELS = { names: "Your account name", both: "Your payout address or account name" };
/** A port in `pool.stratum`. It has no host if the pool listens on all interfaces. */
const PORT = /^(?:stratum\+(tcp|ssl):\/\/)?(?:port |(\S+):)(\d+)( \(TLS\))?$/;

/** The address that was last looked up in this browser. */
export function rememberedAccount() {
  try {
    return localStorage.getItem(ACCOUNT_KEY) ?? "";
  } catch (storageError) {
    return "";
  }
}

function rememberAccount(account) {
  try {
    localStorage.setItem(ACCOUNT_KEY, account);
  } catch (storageError) {
    // Without storage, the visitor types it again next time.
  }
}

export function lookupPanel(pool, value = rememberedAccount()) {
  const label = LOOKUP_LABELS[pool?.logins] ?? "Your payout address";
  const input = h("input", { id: "lookup", type: "text", value, autocomplete: "off", spellcheck: "false", placeholder: label, maxlength: "128", "aria-label": label });
  const submit = (event) => {
    event.preventDefault();
    const account = input.value.trim();
    rememberAccount(account);
    if (account) {
      location.hash = minerHref(account);
    }
  };
  return section("Your stats", h("form", { class: "lookup joined", submit }, input, h("button", { type: "submit", class: "primary" }, "Show")));
}

/** What a regional server shows in place of earnings; null in any other pool. */
export function regionalServerPanel(pool) {
  return pool?.regionalServer ? section("Regional server " + sanitize(pool.regionalServer),
    h("p", null, "Shares that this server accepts are credited by the main pool. See the main pool's dashboard for workers, balances and payments.")) : null;
}

/** An embedding application may describe its ports only as text. */
function endpointsOf({ endpoints = [], stratum = [] }) {
  return endpoints.length > 0 ? endpoints : stratum.map((text) => {
    const [match, scheme, host, port, tls] = PORT.exec(text) ?? [];
    return match ? { host, port, tls: Boolean(tls) || scheme === "ssl" } : { url: text };
  });
}

/** Servers behind one load balancer share an address, which is offered once, under its host name. */
function regionEndpoints({ regions = [] }) {
  return [...new Set(regions.map((region) => region.stratum).filter(Boolean))].map((address) => {
    const [match, , host, port] = PORT.exec(address) ?? [];
    const servers = regions.filter((region) => region.stratum === address);
    return { ...match ? { host, port } : { url: address }, label: servers.length === 1 ? servers[0].name : host };
  });
}

function endpointLabel({ label, url, port, tls, authorityKey }) {
  return label || url ? sanitize(label ?? url) : (authorityKey ? "V2 " : tls ? "TLS " : "V1 ") + port;
}

function endpointFacts(endpoint) {
  if (endpoint.url) {
    return fact("Pool URL", copyLine(endpoint.url, "pool URL"));
  }
  const { port, tls, authorityKey, difficulty, vardiff } = endpoint;
  const host = endpoint.host ?? location.hostname;
  const scheme = authorityKey ? "stratum2+tcp" : tls ? "stratum+ssl" : "stratum+tcp";
  return [
    fact("Pool URL", copyLine(scheme + "://" + host + ":" + port + (authorityKey ? "/" + authorityKey : ""), "pool URL")),
    h("div", { class: "half" }, h("dt", null, "Host"), h("dd", null, copyLine(host, "host"))),
    h("div", { class: "half" }, h("dt", null, "Port"), h("dd", null, copyLine(port, "port"))),
    authorityKey ? fact("Authority public key", copyLine(authorityKey, "authority key")) : null,
    difficulty ? fact("Difficulty", vardiff ? "Variable (vardiff), starting at " : "Fixed at ", si(difficulty)) : null];
}

function userPlaceholder({ logins, scheme, coinUnit }, mergedTickers) {
  if (logins === "names") {
    return "your account";
  }
  return scheme === "" ? "name" : "your " + (mergedTickers.length > 0 ? sanitize(coinUnit) + " " : "") + "address";
}

function loginFacts(pool, endpoint, account) {
  // A named account earns merged coins without addresses in its login.
  const isNamed = pool.logins === "names" || pool.ownAccountOnly;
  const tickers = isNamed ? [] : (pool.coins ?? []).slice(1).map((coin) => sanitize(coin.ticker));
  const passwordRequired = pool.site?.passwordRequired;
  const user = account ?? userPlaceholder(pool, tickers);
  const addresses = tickers.map((ticker) => ticker + "=your address");
  const hint = (...text) => h("span", { class: "hint" }, text);
  const notes = [
    isNamed && !account ? hint("Miners log in with an account name. Ask the operator for one.") : null,
    pool.logins === "both" && !pool.ownAccountOnly ? hint("If the operator has given you an account name, use it instead of any address.") : null,
    passwordRequired ? hint("This pool is private. Ask the operator for the password.") : null,
    tickers.length > 0 ? hint("Merged mining: without your " + tickers.join(" and ") + " address you earn none of it.") : null];
  if (endpoint.authorityKey) {
    // Stratum V2 has no password field, so everything goes into the user name.
    return fact("User name", h("code", null, [sanitize(user), "rig1", ...addresses, ...passwordRequired ? ["password=pool password"] : []].join(".")), notes);
  }
  return [
    fact("User name", account ? copyLine(account + ".rig1", "user name") : h("code", null, user + ".rig1"), hint("Replace rig1 with a name for the device.")),
    fact("Password", h("code", null, [...passwordRequired ? ["pool password"] : [], ...addresses].join(",") || "x"), notes)];
}

/** Monero miners run xmrig, so they need a command line rather than the fields of an ASIC's settings page. */
function xmrigFact(pool, { url, host, port, tls }, account) {
  if (pool.algorithm !== "randomx" || url) {
    return null;
  }
  const options = [
    "--url", (host ?? location.hostname) + ":" + port,
    "--user", (account ?? (pool.logins === "names" ? "YOUR_ACCOUNT" : "YOUR_ADDRESS")) + ".rig1",
    "--pass", pool.site?.passwordRequired ? "POOL_PASSWORD" : "x",
    "--coin monero --keepalive", ...tls ? ["--tls"] : []];
  return fact("Command line", copyLine("xmrig " + options.join(" "), "xmrig command line"));
}

/** The scheme does not apply to work for an upstream pool, and a customer's own fee is on their page. */
function payoutFact(pool) {
  const fee = pool.coins?.[0]?.feeBasisPoints;
  return !signedInLink() && fact("Payout", isAllUpstream(pool) && pool.scheme && !pool.regionalServer ? "Your part of what the upstream pool pays. The standard fee is " + basisPointsAsPercent(fee)
    : sanitize(pool.payout || "Rewards go to the pool's own address or account"));
}

/** The connection settings for each port. Given an account, it shows a complete user name with a copy button. */
export function connectPanel(context, account) {
  const body = h("div", null, loading());
  const ports = h("div");
  const settings = h("dl", { class: "facts connect" });
  context.onPool((pool) => redraw(body, [pool.stratum, pool.endpoints, pool.regions, pool.payout, pool.site], () => {
    const endpoints = [...endpointsOf(pool), ...regionEndpoints(pool)];
    const showEndpoint = (index) => redraw(settings, [endpoints[index], pool.payout, pool.site], () => [endpointFacts(endpoints[index]), loginFacts(pool, endpoints[index], account),
      xmrigFact(pool, endpoints[index], account),
      payoutFact(pool)]);
    fill(ports, endpoints.length > 1 && switcher(pool.regions?.length > 0 ? "Port or region" : "Port", endpoints.map((endpoint, index) => [index, endpointLabel(endpoint)]), 0, showEndpoint));
    if (endpoints.length === 0) {
      return h("p", { class: "empty" }, "The pool is not accepting miners at the moment.");
    }
    showEndpoint(0);
    return settings;
  }));
  return sectionWithControls("Connect", ports, body);
}
