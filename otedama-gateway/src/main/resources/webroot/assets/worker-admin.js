// The operator's panel on a worker's page: its IP addresses, with buttons to ban them and to pin its difficulty.
import { adminElsewhere, get, hasScope } from "./api.js";
import { banButton, banWorkerButton } from "./bans.js";
import { pinButton, unpinButton } from "./difficulty.js";
import { h, redraw } from "./dom.js";
import { dismissButton } from "./fleet.js";
import { count, encode, integer, sanitize, time, withFullStop } from "./format.js";
import { copyLine, loading, sectionWithControls } from "./parts.js";
import { DataTable } from "./table.js";

const REFRESH_MS = 15_000;

/** Returns null for a credential that may not read the panel. */
export function workerAdminPanel(context, name) {
  const panel = (content) => sectionWithControls("Connection and difficulty", h("span", { class: "badge" }, "Operator only"), content);
  if (!hasScope("admin:read")) {
    return adminElsewhere() ? panel(h("p", { class: "quiet" }, "IP addresses, bans and pins are on the pool's own gateway, because this one is read-only.")) : null;
  }
  const body = h("div", { class: "worker-admin" }, loading());
  let latestRequest = 0;
  const refresh = async () => {
    latestRequest += 1;
    const request = latestRequest;
    const worker = await get("admin/workers/" + encode(name), context.signal).catch((problem) => ({ error: problem.message }));
    if (request === latestRequest) {
      redraw(body, worker, () => (worker.error ? h("p", { class: "empty" }, withFullStop(sanitize(worker.error))) : [addresses(worker, refresh), difficulty(worker, refresh), dismissal(worker, refresh)]));
    }
  };
  refresh();
  context.every(REFRESH_MS, refresh);
  return panel(body);
}

function addresses({ name, addresses: items, region, unlistedConnections }, refresh) {
  const table = new DataTable({
    caption: "IP addresses of this worker",
    columns: [
      { label: "IP address", spot: "a", text: true, cell: (item) => copyLine(item.address, "IP address") },
      { label: "Connections", spot: "c", cell: (item) => (item.connections > 0 ? count(item.connections, "connection") : ["Disconnected ", time(item.seenAt)]) },
      { label: "Other workers", spot: "e", hint: "Other workers at this address:", number: true, cell: (item) => integer(item.otherWorkers) },
      { label: "Ban", spot: "g", number: true, cell: (item) => banCell(item, name, refresh) },
    ],
  });
  table.show(items);
  return [
    region && h("p", null, "This worker mines through the regional server ", h("strong", null, sanitize(region)), ". Its IP address, bans and difficulty there are on that server's own dashboard."),
    items.length > 0 ? table.node : !region && h("p", null, "Its IP address is unknown, because it has not connected since the pool started."),
    unlistedConnections > 0 && h("p", { class: "quiet" }, "It also has " + count(unlistedConnections, "connection") + " from further addresses.")];
}

function banCell(item, name, refresh) {
  if (!item.bannable) {
    return h("span", { class: "badge", title: "It is listed under guard.exempt or guard.allow" }, "Exempt");
  }
  const badge = (text) => h("a", { class: "badge", "data-tone": "bad", href: "#/operator/workers" }, text);
  return item.banned ? badge("Banned")
    : h("span", { class: "ban-choices" }, item.workerBanned ? badge("Worker banned") : banWorkerButton(refresh, item.address, name), banButton(refresh, item));
}

function dismissal({ name, problem }, refresh) {
  return problem && h("div", { class: "toolbar" }, h("p", null, problem === "UNDERPERFORMING" ? "It is underperforming." : "It is not mining."), dismissButton({ name, state: problem }, refresh));
}

/** A pin does not reach a regional server. */
function difficulty(worker, refresh) {
  const minesElsewhere = Boolean(worker.region) && worker.addresses.every((item) => item.connections === 0);
  const state = worker.fixedDifficulty ? ["Its difficulty is pinned to ", h("strong", null, sanitize(worker.fixedDifficulty)), minesElsewhere ? " on the main pool only." : "."] : "Its difficulty is not pinned.";
  return (worker.fixedDifficulty || !minesElsewhere) && h("div", { class: "toolbar" }, h("p", null, state), !minesElsewhere && pinButton(refresh, worker), worker.fixedDifficulty && unpinButton(worker, refresh));
}
