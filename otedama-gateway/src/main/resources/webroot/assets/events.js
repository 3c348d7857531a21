// The Status page: health checks and the event feed. An event of an unknown type is shown as a list of its fields.
import { amount } from "./amounts.js";
import { get, query } from "./api.js";
import { fill, h } from "./dom.js";
import { asTyped, dateTime, integer, safeName, sanitize, statusLabel, time } from "./format.js";
import { healthPanels } from "./health.js";
import { load, loading, sectionWithControls } from "./parts.js";

const MAX_EVENTS = 200;
const REFRESH_MS = 15_000;

const SENTENCES = {
  "block-found": (event, coin) => ["Block ", strong(integer(event.height)), " found", foundBy(event.finder ?? event.worker), worth(event, coin), "."],
  "block-submitted": (event) => ["Block ", strong(integer(event.height)), event.accepted === false ? " has not been accepted by any node yet." : " was accepted by the network.",
    nodeResponses(event.answers)],
  "block-status": (event) => ["Block ", strong(integer(event.height)), " is now ", strong(statusLabel(event.status).toLowerCase()), "."],
  "merged-block": (event) => ["Block ", strong(integer(event.height)), " of ", sanitize(event.chain), " is now ", strong(statusLabel(event.status).toLowerCase()), "."],
  "upstream-block": (event) => ["Block ", strong(integer(event.height)), " found for upstream pool ", sanitize(event.source), "."],
  source: (event) => ["The miners now work for ", strong(sanitize(event.source)), "."],
  job: (event) => ["Job ", h("code", null, sanitize(event.jobId)), " for height ", integer(event.height), event.newBlock ? ", on a new block." : "."],
  state: (event) => ["The pool is now ", strong(sanitize(event.state).toLowerCase()), "."],
  alarm: (event) => ["Alarm ", strong(sanitize(event.kind ?? "")), event.subject ? [" about ", safeName(event.subject)] : null, event.detail ? ": " + asTyped(event.detail) : "."],
  ban: (event) => [safeName(event.network ?? event.address ?? ""), " was banned", event.reason ? ": " + sanitize(event.reason) : "."],
  "worker-silent": (event) => ["Worker ", safeName(event.worker), " has stopped submitting shares."],
  "worker-resumed": (event) => ["Worker ", safeName(event.worker), " is submitting shares again."],
  "payout-address-changed": (event) => ["The ", sanitize(event.ticker), " payout addresses of ", strong(safeName(event.account)),
    event.addresses.length > 0 ? " were changed to " + sanitize(event.addresses.join(", ")) : " were removed", event.effectiveAt > event.at ? ". This takes effect on " + dateTime(event.effectiveAt) + "." : "."],
};
const TONES = { "block-found": "good", "block-submitted": "good", "block-status": "busy", "merged-block": "busy", "upstream-block": "good", alarm: "warn", ban: "warn", state: "busy",
  "worker-silent": "warn", "worker-resumed": "good", "payout-address-changed": "warn" };
const LABELS = { "block-found": "Block found", "block-submitted": "Submitted", "block-status": "Block", "merged-block": "Merged block", "upstream-block": "Upstream block", source: "Work source", job: "Job", state: "State", alarm: "Alarm", ban: "Ban",
  "worker-silent": "Worker", "worker-resumed": "Worker", "payout-address-changed": "Account" };

/** A block that no node accepted may have lost a race, or the nodes may be down; a later event has the outcome. */
function tone(event) {
  return event.accepted === false ? "warn" : event.status === "ORPHANED" ? "bad" : TONES[event.type] ?? "busy";
}

function strong(text) {
  return h("strong", null, text);
}

function foundBy(finder) {
  return finder ? [" by ", safeName(finder)] : null;
}

function worth(event, coin) {
  return event.value ? [", worth ", amount(event.value, coin)] : null;
}

function nodeResponses(lines) {
  return Array.isArray(lines) && lines.length > 0 ? h("span", { class: "quiet" }, " " + lines.map(sanitize).join("; ")) : null;
}

function describeUnknown(event) {
  const commonFields = new Set(["id", "at", "type"]);
  return Object.entries(event).filter(([key, value]) => !commonFields.has(key) && value !== null && typeof value !== "object")
    .map(([key, value]) => sanitize(key) + " " + sanitize(value)).join(", ");
}

function eventItem(event, coin) {
  const sentence = SENTENCES[event.type];
  return h("li", { "data-type": sanitize(event.type) },
    h("span", { class: "badge", "data-tone": tone(event) }, LABELS[event.type] ?? sanitize(event.type)),
    h("span", { class: "event-text" }, sentence ? sentence(event, coin) : describeUnknown(event)),
    time(event.at));
}

/** A live feed, newest first. Jobs are too frequent to be interesting, so they are fetched only on request. */
function eventFeed(context) {
  const node = h("div", null, loading());
  let includeJobs = false;
  let events = [];
  let after = null;

  const path = () => query("events", { after, limit: MAX_EVENTS, jobs: includeJobs ? null : false });
  const render = () => {
    const shown = events.filter((event) => includeJobs || event.type !== "job").slice(-MAX_EVENTS).reverse();
    fill(node, shown.length > 0
      ? h("ol", { class: "events" }, shown.map((event) => eventItem(event, context.coins()[0])))
      : h("p", { class: "empty" }, "No events yet."));
  };
  const addEvents = (items) => {
    const knownIds = new Set(events.map((event) => event.id));
    events = [...events, ...items.filter((event) => !knownIds.has(event.id))].sort((a, b) => a.id - b.id).slice(-MAX_EVENTS * 2);
    after = events.at(-1)?.id ?? after;
    render();
  };
  const fetchNewEvents = async () => {
    try {
      const response = await get(path(), context.signal);
      context.reached();
      if ((response.items ?? []).length > 0) {
        addEvents(response.items);
      }
    } catch (problem) {
      if (!context.signal.aborted) {
        context.showError(problem);
      }
    }
  };
  const loadFeed = () => load(context, node, path(), (response) => addEvents(response.items ?? []));
  const showJobs = (enabled) => {
    includeJobs = enabled;
    events = [];
    after = null;
    loadFeed();
  };
  loadFeed();
  context.on("blocks", fetchNewEvents);
  context.every(REFRESH_MS, fetchNewEvents);
  return { node, showJobs };
}

export function statusPanels(context) {
  const feed = eventFeed(context);
  const checkbox = h("input", { type: "checkbox", id: "show-jobs", change: (event) => feed.showJobs(event.target.checked) });
  return [healthPanels(context).node, sectionWithControls("Events", h("label", { for: "show-jobs", class: "check" }, checkbox, " Show jobs"), feed.node)];
}
