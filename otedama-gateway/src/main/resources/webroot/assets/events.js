// The Status page: health checks and the event feed. An event of an unknown type is shown as it arrived.
import { amount } from "./amounts.js";
import { get, query } from "./api.js";
import { fill, h } from "./dom.js";
import { name, plain, statusWord, time, whole } from "./format.js";
import { healthPanels } from "./health.js";
import { load, loading, sectionWith } from "./parts.js";

const MAX_EVENTS = 200;
const REFRESH_MS = 15_000;

const SENTENCES = {
  "block-found": (event, coin) => ["Block ", strong(whole(event.height)), " found", by(event.finder ?? event.worker), worth(event, coin), "."],
  "block-submitted": (event) => ["Block ", strong(whole(event.height)), event.accepted === false ? " has not been accepted by any node yet." : " was accepted by the network.",
    answers(event.answers)],
  "block-status": (event) => ["Block ", strong(whole(event.height)), " is now ", strong(statusWord(event.status).toLowerCase()), "."],
  "merged-block": (event) => ["Block ", strong(whole(event.height)), " of ", plain(event.chain), " is now ", strong(statusWord(event.status).toLowerCase()), "."],
  "upstream-block": (event) => ["Block ", strong(whole(event.height)), " found for upstream pool ", plain(event.source), "."],
  source: (event) => ["The miners now work for ", strong(plain(event.source)), "."],
  job: (event) => ["Job ", h("code", null, plain(event.jobId)), " for height ", whole(event.height), event.newBlock ? ", on a new block." : "."],
  state: (event) => ["The pool is now ", strong(plain(event.state).toLowerCase()), "."],
  alarm: (event) => ["Alarm ", strong(plain(event.kind ?? "")), event.subject ? [" about ", name(event.subject)] : null, event.detail ? ": " + plain(event.detail) : "."],
  ban: (event) => [name(event.network ?? event.address ?? ""), " was banned", event.reason ? ": " + plain(event.reason) : "."],
};
const TONES = { "block-found": "good", "block-submitted": "good", "block-status": "busy", "merged-block": "busy", "upstream-block": "good", alarm: "warn", ban: "warn", state: "busy" };
const LABELS = { "block-found": "Block found", "block-submitted": "Submitted", "block-status": "Block", "merged-block": "Merged block", "upstream-block": "Upstream block", source: "Work source", job: "Job", state: "State", alarm: "Alarm", ban: "Ban" };

/** A block that no node accepted may have lost a race, or the nodes may be down; a later event has the outcome. */
function tone(event) {
  return event.accepted === false ? "warn" : event.status === "ORPHANED" ? "bad" : TONES[event.type] ?? "busy";
}

function strong(text) {
  return h("strong", null, text);
}

function by(who) {
  return who ? [" by ", name(who)] : null;
}

function worth(event, coin) {
  return event.value ? [", worth ", amount(event.value, coin)] : null;
}

function answers(lines) {
  return Array.isArray(lines) && lines.length > 0 ? h("span", { class: "quiet" }, " " + lines.map(plain).join("; ")) : null;
}

function unknown(event) {
  const known = new Set(["id", "at", "type"]);
  return Object.entries(event).filter(([key, value]) => !known.has(key) && value !== null && typeof value !== "object")
    .map(([key, value]) => plain(key) + " " + plain(value)).join(", ");
}

function item(event, coin) {
  const sentence = SENTENCES[event.type];
  return h("li", { "data-type": plain(event.type) },
    h("span", { class: "badge", "data-tone": tone(event) }, LABELS[event.type] ?? plain(event.type)),
    h("span", { class: "event-text" }, sentence ? sentence(event, coin) : unknown(event)),
    time(event.at));
}

/** A live feed, newest first. Jobs are too frequent to be interesting, so they are fetched only on request. */
function eventFeed(context) {
  const node = h("div", null, loading());
  let jobs = false;
  let events = [];
  let after = null;

  const path = () => query("events", { after, limit: MAX_EVENTS, jobs: jobs ? null : false });
  const show = () => {
    const shown = events.filter((event) => jobs || event.type !== "job").slice(-MAX_EVENTS).reverse();
    fill(node, shown.length > 0
      ? h("ol", { class: "events" }, shown.map((event) => item(event, context.coins()[0])))
      : h("p", { class: "empty" }, "No events yet."));
  };
  const take = (items) => {
    const known = new Set(events.map((event) => event.id));
    events = [...events, ...items.filter((event) => !known.has(event.id))].sort((one, other) => one.id - other.id).slice(-MAX_EVENTS * 2);
    after = events.at(-1)?.id ?? after;
    show();
  };
  const more = async () => {
    try {
      const answer = await get(path(), context.signal);
      context.reached();
      if ((answer.items ?? []).length > 0) {
        take(answer.items);
      }
    } catch (problem) {
      if (!context.signal.aborted) {
        context.failed(problem);
      }
    }
  };
  const begin = () => load(context, node, path(), (answer) => take(answer.items ?? []));
  const showJobs = (wanted) => {
    jobs = wanted;
    events = [];
    after = null;
    begin();
  };
  begin();
  context.on("blocks", more);
  context.every(REFRESH_MS, more);
  return { node, showJobs };
}

export function eventsPage(context) {
  const feed = eventFeed(context);
  const box = h("input", { type: "checkbox", id: "show-jobs", change: (event) => feed.showJobs(event.target.checked) });
  return {
    title: "Status",
    node: [healthPanels(context).node, sectionWith("Events", h("label", { for: "show-jobs", class: "check" }, box, " Show jobs"), feed.node)],
  };
}
