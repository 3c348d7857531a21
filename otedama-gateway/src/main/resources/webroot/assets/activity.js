// The console's Activity page: who made which administrative change, and when.
import { debounce, h, uniqueId } from "./dom.js";
import { asTyped, dateTime, safeName, sanitize } from "./format.js";
import { section } from "./parts.js";
import { PagedTable } from "./table.js";

const REFRESH_MS = 15_000;
const SEARCH_DEBOUNCE_MS = 250;
const HISTORY_ROWS = 10;
const DAY_MS = 86_400_000;
const SOURCES = { KEY: "API key", TOKEN: "Token", COMMAND: "Command", JAVA: "Java API", OWNER: "Owner's link" };
const OUTCOMES = { DONE: ["Done", "good"], STARTED: ["Started", "busy"], FAILED: ["Failed", "bad"], UNKNOWN: ["Unknown", "warn"] };

const COLUMNS = [
  { label: "Time", spot: "c", cell: ({ at }) => dateTime(at) },
  { label: "Who", spot: "a", cell: actor },
  { label: "Change", spot: "g", text: true, cell: change },
  { label: "Outcome", spot: "b", number: true, cell: ({ outcome }) => h("span", { class: "badge", "data-tone": OUTCOMES[outcome]?.[1] }, OUTCOMES[outcome]?.[0] ?? sanitize(outcome)) },
];

function actor({ source, actor: name, credential }) {
  return h("div", { class: "activity-lines" }, name ? safeName(name, null, source === "JAVA" ? name.split(".").slice(-2).join(".") : name) : null, h("span", { class: "quiet" }, (SOURCES[source] ?? sanitize(source)) + " " + sanitize(credential)));
}

function change({ action, details, note }) {
  return h("div", { class: "activity-lines" }, h("strong", null, sanitize(action)), note ? h("span", null, asTyped(note)) : null, details ? h("code", { class: "quiet" }, asTyped(details)) : null);
}

/** The changes of one account. */
export function historyTable(context, path) {
  const difference = ({ setting, before, after }) => h("span", null, h("strong", null, sanitize(setting) + ":"), " " + sanitize(before) + " → " + sanitize(after));
  const columns = [...COLUMNS.slice(0, 2), { label: "Change", spot: "g", text: true, cell: ({ changes }) => h("div", { class: "activity-lines" }, changes.map(difference)) }];
  return new PagedTable(context, { path, caption: "Changes of this account", columns, empty: "No changes are recorded.", limit: HISTORY_ROWS, sizes: false });
}

export function activityPage(context) {
  const table = new PagedTable(context, { path: "admin/activity", caption: "List of changes", columns: COLUMNS, empty: "No changes match." });
  const labelled = (label, input) => {
    input.id = uniqueId("activity");
    return h("div", null, h("label", { for: input.id }, label), input);
  };
  const select = (name, choices, parse = (value) => value) => h("select", { name, change: (event) => table.setParameters({ [name]: parse(event.target.value) }) },
    choices.map(([value, label]) => h("option", { value }, label)));
  const search = debounce(SEARCH_DEBOUNCE_MS, (text) => table.setParameters({ search: text.trim() }));
  const filters = h("div", { class: "activity-filters", role: "search" },
    labelled("Search", h("input", { type: "search", name: "search", placeholder: "Key, account or action", autocomplete: "off", spellcheck: "false", maxlength: "128", input: (event) => search(event.target.value) })),
    labelled("Source", select("source", [["", "All"], ...Object.entries(SOURCES)])),
    labelled("Outcome", select("outcome", [["", "All"], ...Object.entries(OUTCOMES).map(([value, [label]]) => [value, label])])),
    labelled("Period", select("from", [["", "All"], ["1", "24 hours"], ["7", "7 days"], ["30", "30 days"]], (days) => days && Date.now() - days * DAY_MS)));
  table.load();
  context.every(REFRESH_MS, () => table.refresh());
  return section("Activity", filters, h("div", { class: "activity" }, table.node),
    h("p", { class: "quiet" }, "Changes that were requested of this server, newest first. HTTP requests appear as they were sent, so their amounts are in base units."));
}
