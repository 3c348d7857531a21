// What each coin's ledger lacks: the reconciliation sheet after a restore, or else the rewards that are still to be shared.
import { amount } from "./amounts.js";
import { get } from "./api.js";
import { actionButton } from "./ask.js";
import { h, redraw } from "./dom.js";
import { factList, withDryRun } from "./dry-run.js";
import { count, dateTime, sanitize } from "./format.js";
import { coinPath } from "./lists.js";
import { section } from "./parts.js";
import { rewardsPanel } from "./rewards.js";
import { sentence, sheetPanel } from "./sheet.js";
import { SheetDraft } from "./sheet-draft.js";
import { downloadButton } from "./sheet-edits.js";

/**
 * Returns `{node, update(balances, coin)}`. These panels are apart from the finances, whose redrawing would interrupt work on a sheet.
 * `refresh` reloads the page's figures.
 */
export function restorePanels(context, refresh) {
  const node = h("div", { class: "column restores" });
  const panels = new Map();
  return {
    node,
    update(balances, coin) {
      if (!panels.has(coin.ticker)) {
        panels.set(coin.ticker, new RestorePanel(context, coin, refresh));
        node.append(panels.get(coin.ticker).node);
      }
      panels.get(coin.ticker).update(balances).catch((problem) => context.signal.aborted || context.showError(problem));
    },
  };
}

class RestorePanel {
  #context;
  #coin;
  #refresh;
  #draft;
  #sheet;
  #others = h("div", { class: "column" });
  #restore = null;
  #isHeld = false;
  #rewards = { rewards: [] };
  #lastSigns;

  constructor(context, coin, refresh) {
    this.#context = context;
    this.#coin = coin;
    this.#refresh = refresh;
    this.#draft = new SheetDraft(coin, () => this.#show(), refresh);
    this.#sheet = sheetPanel(context, coin, this.#draft);
    this.node = h("div", { class: "column" }, this.#sheet.node, this.#others);
  }

  /** A sheet reads the wallet's history and may list every account, so it is not polled. One opens with a restore or a hold on payouts. */
  async update({ restore, nextPayout }) {
    this.#restore = restore;
    this.#isHeld = nextPayout.state === "HELD";
    const signs = [Boolean(restore), this.#isHeld].join();
    if (signs !== this.#lastSigns) {
      this.#lastSigns = signs;
      await this.#draft.recompute();
    }
    this.#rewards = await get(coinPath("admin/ledger/rewards", this.#coin), this.#context.signal);
    this.#showOthers();
  }

  #show() {
    this.#sheet.show();
    this.#showOthers();
  }

  /** A sheet divides the rewards itself. */
  #showOthers() {
    const { sheet, error } = this.#draft;
    const isRejected = error && (this.#restore || this.#isHeld || this.#draft.hasEdits);
    redraw(this.#others, [Boolean(sheet), error, isRejected, this.#restore, this.#rewards], () => !sheet && [
      isRejected && this.#withoutSheet(error), rewardsPanel(this.#rewards, this.#coin, this.#refresh)]);
  }

  #withoutSheet(reason) {
    const coin = this.#coin;
    return section(sanitize(coin.ticker) + " restore",
      h("p", { class: "trouble" }, "The reconciliation sheet is unavailable: ", sentence(reason)),
      h("p", { class: "toolbar" }, h("button", { type: "button", click: () => this.#draft.recompute() }, "Try again"), downloadButton(this.#draft),
        this.#draft.hasEdits && h("button", { type: "button", click: () => this.#draft.discard() }, "Discard all edits")),
      this.#restore && [
        h("p", null, "If this restore was begun with the deprecated procedure, finish its steps and close it."),
        describeRestore(this.#restore, coin), h("p", { class: "toolbar" }, closeButton(coin, this.#refresh))]);
  }
}

function describeRestore(restore, coin) {
  return factList([
    ["Missing period", dateTime(restore.fromAt) + " to " + dateTime(restore.toAt)],
    ["Lost payments booked", amount(restore.booked, coin) + " in " + count(restore.payments, "payment")],
    ["Paid beyond the restored balances", amount(restore.excess, coin)],
    ["Lost rewards to share", amount(restore.rewardAmount, coin) + " from " + count(restore.rewards, "block")],
    ["Remaining steps", restore.steps.map((step) => h("div", null, sentence(step)))],
  ]);
}

function closeButton(coin, refresh) {
  return actionButton("Close the restore", "close-restore", () => ({
    title: "Close the " + sanitize(coin.ticker) + " restore",
    text: "Declares that you have finished these steps. It changes no balance, and statements keep naming the missing period.",
    ...withDryRun(coinPath("admin/ledger/close-restore", coin), {
      refresh,
      body: () => ({}),
      describe: ({ restore }) => (restore ? describeRestore(restore, coin) : h("p", null, "The restore is already closed.")),
    }),
  }));
}
