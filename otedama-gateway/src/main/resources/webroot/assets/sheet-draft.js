// One coin's reconciliation sheet together with the operator's edits. The pool keeps no edits, so every request carries all of them.
import { get, post, saveFile } from "./api.js";
import { coinPath } from "./lists.js";
import { editsAsCsv } from "./sheet-csv.js";

const TIMEOUT_MS = 60_000;
const EDITS_FILE = "edits.csv";
const NO_EDITS = { restore: "", accounts: [], transactions: [], addresses: [], payments: [] };
const STORAGE_KEY = "sheet-edits";

/** By ticker. They last as long as the tab, like its key or token. */
const keptEdits = new Map(storedEdits());
addEventListener("beforeunload", (event) => keptEdits.size > 0 && event.preventDefault());

function storedEdits() {
  try {
    return JSON.parse(sessionStorage.getItem(STORAGE_KEY), (key, value) => (value?.bigint ? BigInt(value.bigint) : value)) ?? [];
  } catch (storageError) {
    return [];
  }
}

/** Null forgets the coin's edits. */
function keep(ticker, edits) {
  if (edits) {
    keptEdits.set(ticker, edits);
  } else {
    keptEdits.delete(ticker);
  }
  try {
    sessionStorage.removeItem(STORAGE_KEY); // Outdated edits must not outlast a write that fails.
    sessionStorage.setItem(STORAGE_KEY, JSON.stringify([...keptEdits], (key, value) => (typeof value === "bigint" ? { bigint: String(value) } : value)));
  } catch (storageError) {
    // They last until the page is left, which asks for confirmation.
  }
}

export class SheetDraft {
  /** Null if there is nothing to reconcile, or it could not be computed. */
  sheet = null;
  /** Why the last recomputation failed; otherwise null. */
  error = null;
  #coin;
  #ticker;
  #path;
  #onChange;
  #onApproval;
  #lastRequest = Promise.resolve();

  constructor(coin, onChange, onApproval) {
    this.#coin = coin;
    this.#ticker = coin.ticker;
    this.#path = coinPath("admin/ledger/reconcile", coin);
    this.#onChange = onChange;
    this.#onApproval = onApproval;
  }

  /** The edits that `sheet` includes, in the API's form. */
  get edits() {
    return keptEdits.get(this.#ticker) ?? NO_EDITS;
  }

  get hasEdits() {
    return keptEdits.has(this.#ticker);
  }

  downloadEdits() {
    saveFile(new Blob([editsAsCsv(this.edits, this.#coin)], { type: "text/csv" }), EDITS_FILE);
  }

  /** Never fails; see `error`. */
  recompute() {
    return this.#inTurn(() => this.#reload());
  }

  discard() {
    return this.#inTurn(() => {
      keep(this.#ticker, null);
      return this.#reload();
    });
  }

  /** Replaces the edits in one list that `isReplaced` selects. If the pool rejects the result, this fails and nothing changes. */
  edit(list, isReplaced, replacements) {
    const { restore } = this.sheet;
    return this.#inTurn(async () => {
      const lines = [...this.edits[list].filter((line) => !isReplaced(line)), ...replacements];
      // A plain error, because a dialog would warn that a lost request may have changed the ledger.
      await this.#load({ ...this.edits, restore, [list]: lines }).catch((problem) => Promise.reject(new Error(problem.message)));
    });
  }

  /** Returns a function that approves the sheet as it is now, whatever is recomputed in the meantime. */
  approval() {
    const request = { approve: this.sheet.id, edits: this.edits };
    return async () => {
      try {
        const report = await this.#post(request);
        keep(this.#ticker, null);
        return report;
      } finally {
        this.recompute().then(this.#onApproval);
      }
    };
  }

  async #post(request) {
    try {
      return await post(this.#path, request, TIMEOUT_MS);
    } catch (problem) {
      throw problem.status !== 413 ? problem : new Error("The sheet has too many edits for the console, so this was not applied. Your earlier edits are kept."
        + " Choose \"Download the edits\", and continue on the pool's host with: "
        + "otedama ledger reconcile --edits edits.csv --csv sheet.csv" + (this.#coin.merged ? " --coin " + this.#ticker : ""));
    }
  }

  /** One request at a time, so that a late response cannot undo an edit. */
  #inTurn(request) {
    const result = this.#lastRequest.then(request);
    this.#lastRequest = result.catch(() => {});
    return result;
  }

  async #reload() {
    try {
      await this.#load(this.edits);
    } catch (problem) {
      this.sheet = null;
      this.error = problem.message;
      this.#onChange();
    }
  }

  async #load(edits) {
    const hasEdits = Object.values(edits).some((lines) => Array.isArray(lines) && lines.length > 0);
    const { sheet } = await (hasEdits ? this.#post({ edits, dryRun: true }) : get(this.#path, undefined, TIMEOUT_MS));
    keep(this.#ticker, hasEdits && sheet ? edits : null);
    this.sheet = sheet;
    this.error = null;
    this.#onChange();
  }
}
