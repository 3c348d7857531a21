// Worker rows, the list of all workers, and the page of a single worker.
import { chartPanel } from "./chart.js";
import { debounce, fill, h, redraw } from "./dom.js";
import { badge, encode, hashrate, name, NONE, percent, plain, relative, shortHash, si, statusWord, time, whole } from "./format.js";
import { account, fact, hero, load, loading, section } from "./parts.js";
import { PagedTable } from "./table.js";

const SEARCH_PAUSE_MS = 250;
const REFRESH_MS = 15_000;
/** The pool appends a worker's addresses for merged coins to its name. */
const MERGED_ADDRESSES = /(\.[A-Z0-9]+=[\w:]+)+$/;

/** What the miner called the worker: the part after the address. */
function ownName(full, owner) {
  const named = full.replace(MERGED_ADDRESSES, "");
  return named.startsWith(owner + ".") && named.length > owner.length + 1 ? named.slice(owner.length + 1) : shortHash(named);
}

export function workerLink(full, owner, withAccount = false) {
  const own = ownName(full, owner);
  const short = shortHash(owner);
  return name(full, "#/worker/" + encode(full), withAccount && own !== short && full.startsWith(owner + ".") ? short + "." + own : own);
}

function rejectedPercent(worker) {
  const all = worker.acceptedShares + worker.rejectedShares;
  return all > 0 ? percent(worker.rejectedShares * 100 / all, 1) : NONE;
}

function columns(withAccount) {
  return [
    { label: "Worker", spot: "a", wide: true, sort: "name", first: "asc", cell: (worker) => workerLink(worker.name, worker.account, withAccount) },
    { label: "Status", spot: "c", sort: "status", first: "asc", cell: (worker) => [badge(worker.status), h("span", { class: "phone-only quiet" }, worker.device ? name(worker.device) : null)] },
    { label: "Device", cell: (worker) => h("span", { class: "device" }, worker.device ? name(worker.device) : NONE) },
    { label: "Hashrate", spot: "b", number: true, sort: "hashrate", first: "desc", cell: (worker) => hashrate(worker.hashrate?.fiveMinutes) },
    { label: "Best share", spot: "d", hint: "Best", number: true, sort: "bestShare", first: "desc", cell: (worker) => si(worker.bestEver) },
    { label: "Difficulty", number: true, sort: "difficulty", first: "desc", cell: (worker) => si(worker.difficulty) },
    { label: "Accepted", number: true, sort: "accepted", first: "desc", cell: (worker) => whole(worker.acceptedShares) },
    { label: "Rejected", number: true, sort: "rejected", first: "desc", cell: (worker) => h("span", { title: rejectedPercent(worker) }, whole(worker.rejectedShares)) },
    { label: "Last share", number: true, sort: "lastShare", first: "desc", cell: (worker) => time(worker.lastShareAt) },
  ];
}

/** A table of workers that keeps itself current. */
export function workerTable(context, path, withAccount) {
  const order = withAccount ? { sort: "hashrate", order: "desc" } : { sort: "status", order: "asc" };
  const table = new PagedTable(context, { path, caption: "Workers", columns: columns(withAccount), empty: "No workers yet.", ...order });
  table.load();
  context.every(REFRESH_MS, () => table.refresh());
  return table;
}

export function workersPage(context) {
  const workers = workerTable(context, "workers", true);
  const search = debounce(SEARCH_PAUSE_MS, (text) => workers.set({ search: text.trim() }));
  return {
    title: "Workers",
    node: [section("All workers",
      h("div", { class: "toolbar", role: "search" }, h("label", { for: "search" }, "Search"),
        h("input", { id: "search", type: "search", placeholder: "Address or worker name", autocomplete: "off", spellcheck: "false", maxlength: "128", input: (event) => search(event.target.value) })),
      workers.node)],
  };
}

export function workerPage(context, full) {
  const path = "workers/" + encode(full);
  const body = h("div", { class: "column" }, loading());
  const owner = h("p", { class: "subject" });
  const alert = h("div", { class: "alerts" });
  const banner = hero("Hashrate", "worker-hashrate");
  const details = h("dl", { class: "facts wide-facts" });
  let chart = null;
  const show = (worker) => {
    chart ??= chartPanel(context, "Hashrate of this worker", path + "/hashrate");
    if (!banner.node.isConnected) {
      fill(body, alert, banner.node, chart.node, section("Details", details));
    }
    redraw(owner, worker.account, () => [h("strong", null, name(ownName(full, worker.account))), " of ", account(worker.account)]);
    redraw(alert, worker.reason, () => worker.reason && h("p", { class: "trouble" }, plain(worker.reason)));
    banner.show(worker.hashrate, [
      ["status", "Status", statusWord(worker.status), worker.lastShareAt ? "last share " + relative(worker.lastShareAt) : "no accepted share yet"],
      ["best", "Best share", si(worker.bestEver), "network: " + si(context.pool()?.networkDifficulty)],
      ["accepted", "Accepted shares", whole(worker.acceptedShares), whole(worker.rejectedShares) + " rejected (" + rejectedPercent(worker) + ")"],
      ["difficulty", "Difficulty", si(worker.fixedDifficulty ?? worker.difficulty), worker.fixedDifficulty ? "set by the operator" : "of the last share"],
    ]);
    chart.live(worker.hashrate?.fiveMinutes);
    redraw(details, [worker.device, worker.difficultyExplanation], () => [
      fact("Device", worker.device ? plain(worker.device) : context.pool()?.site?.devices === false ? "Not published" : "Not reported"), fact("Full name", h("code", null, plain(full))),
      fact("Why this difficulty?", plain(worker.difficultyExplanation))]);
  };
  const look = () => load(context, body, path, show);
  look();
  context.every(REFRESH_MS, look);
  return { title: "Worker", subject: owner, node: [body] };
}
