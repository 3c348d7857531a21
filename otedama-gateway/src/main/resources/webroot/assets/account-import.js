// The dialog that imports accounts from a CSV file. The pool reads the file, and previews every change.
import { ACCOUNT_ACTION } from "./account-form.js";
import { amount, isPositive } from "./amounts.js";
import { post } from "./api.js";
import { actionButton } from "./ask.js";
import { fill, h, uniqueId } from "./dom.js";
import { InvalidInput } from "./fields.js";
import { count, dateTime, integer, safeName, sanitize, withFullStop } from "./format.js";
import { PagedTable } from "./table.js";

const PATH = "admin/accounts/import";
const MAX_FILE_MIB = 16;
const TIMEOUT_MS = 60_000;
const ROWS = 10;

const COLUMNS = [
  { label: "Line", spot: "b", hint: true, number: true, cell: (change) => integer(change.line) },
  { label: "Account", spot: "a", text: true, cell: (change) => safeName(change.name) },
  { label: "Action", spot: "c", cell: (change) => (change.created ? "Create" : "Change") },
  { label: "Settings", spot: "g", text: true, cell: describeSettings },
];

function describeSettings({ settings, delayedUntil }) {
  const value = (text) => h("code", null, sanitize(text));
  return h("ul", { class: "import-settings" },
    settings.length === 0 && h("li", null, "The defaults"),
    settings.map(({ column, before, after }) => h("li", null, sanitize(column) + ": ", before !== null && [value(before), " → "], value(after))),
    Object.entries(delayedUntil).map(([ticker, at]) => h("li", null, h("strong", null, "No " + sanitize(ticker) + " payouts until " + dateTime(at)))));
}

function describeBalances(balances) {
  const { credited, repeated, total, fromFees } = balances;
  return credited + repeated > 0 && h("p", null,
    credited > 0 && [h("strong", null, "Opening balances of " + amount(total, balances)), " for " + count(credited, "account") + ", covered by the wallet. "],
    isPositive(fromFees) && amount(fromFees, balances) + " of that comes from your fees and booked deposits. ",
    repeated > 0 && "Skipped " + count(repeated, "opening balance") + " that an earlier import has credited.");
}

function totals(context, { created, changed, unchanged, openingBalances, warnings }) {
  return [
    h("p", null, h("strong", null, count(created, "new account") + ", " + integer(changed) + " changed"), ", " + integer(unchanged) + " unchanged."),
    describeBalances({ ...openingBalances, symbol: context.coin(openingBalances.ticker)?.symbol }),
    warnings.map((warning) => h("p", { class: "trouble" }, withFullStop(sanitize(warning))))];
}

function describe(context, report) {
  const { changes, addressChanges } = report;
  const read = async (parameters, cursor) => {
    const end = (cursor ?? 0) + ROWS;
    return { items: changes.slice(end - ROWS, end), next: end < changes.length ? end : null };
  };
  const table = new PagedTable(context, { caption: "Changes", columns: COLUMNS, empty: "The accounts already have the settings in this file.", sizes: false, read });
  table.load();
  const unlisted = report.created + report.changed - changes.length;
  return [
    totals(context, report),
    addressChanges > 0 && h("p", { class: "trouble" }, "The payout addresses of " + count(addressChanges, "account") + " change. These are listed first."),
    table.node,
    unlisted > 0 && h("p", null, "And " + integer(unlisted) + " more.")];
}

/** The bytes are sent as they are, because the pool detects the encoding. */
function toBase64(file) {
  return new Promise((resolve, reject) => {
    const reader = new FileReader();
    reader.addEventListener("load", () => resolve(reader.result.split(",")[1] ?? ""));
    reader.addEventListener("error", () => reject(new Error("The file cannot be read. If you have changed it since you chose it, choose it again.")));
    reader.readAsDataURL(file);
  });
}

export function importButton(context, refresh) {
  return actionButton("Import", "import-accounts", () => {
    const problems = h("ul", { class: "import-problems", id: uniqueId("problems") });
    const input = h("input", { type: "file", name: "file", "aria-describedby": problems.id, change: () => fill(problems) });
    input.accept = ".csv,.tsv,.txt";
    const read = () => {
      const [file] = input.files;
      if (!file || file.size > MAX_FILE_MIB * 2 ** 20) {
        throw new InvalidInput("Choose a CSV file of at most " + MAX_FILE_MIB + " MiB.", input);
      }
      return file;
    };
    const showProblems = (problem) => {
      if (!(problem.errors?.length > 0)) {
        throw problem;
      }
      fill(problems, problem.errors.map(({ detail }) => h("li", null, withFullStop(sanitize(detail.replace(/^the file line/, "Line").replace(/^the/, "The"))))));
      input.value = ""; // A browser does not read a file again once it has been edited.
      throw new InvalidInput("Nothing was changed. Correct the file, and choose it again.", input);
    };
    return {
      title: "Import accounts",
      text: "Edit an export, or begin a sheet with the heading \"name\" and any of \"fee\", \"schedule\", \"held\", \"closed\", \"pay to\", \"threshold\" and \"opening balance\". Amounts are in coins, such as 0.005. An empty cell keeps its setting. A name can never be deleted.",
      fields: [{ name: "file", node: h("div", { class: "field" }, h("label", null, "CSV file", input), problems), read }],
      async preview({ file }) {
        const request = { file: await toBase64(file) };
        return { request, summary: describe(context, await post(PATH, { ...request, dryRun: true }, TIMEOUT_MS).catch(showProblems)) };
      },
      run: (request) => post(PATH, request, TIMEOUT_MS).finally(refresh),
      result: (report) => [h("p", null, h("strong", null, "Imported.")), totals(context, report)],
    };
  }, ACCOUNT_ACTION);
}
