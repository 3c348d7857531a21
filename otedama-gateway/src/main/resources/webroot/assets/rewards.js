// The rewards in the wallet whose blocks the ledger lacks, and the dialog that shares one of them.
import { amount, symbolOf } from "./amounts.js";
import { actionButton } from "./ask.js";
import { h } from "./dom.js";
import { amountList, factList, withDryRun } from "./dry-run.js";
import { reasonField, selectField } from "./fields.js";
import { alreadyPaidFact } from "./finances.js";
import { count, integer, sanitize } from "./format.js";
import { coinPath } from "./lists.js";
import { accountAmountsField } from "./manual-payment.js";
import { section } from "./parts.js";

const METHODS = [["scheme", "By the payout scheme"], ["list", "By the list below"], ["write-off", "Write off to pool:fee"]];

export function rewardsPanel({ rewards, unassigned }, coin, refresh) {
  const waiting = rewards.filter((reward) => reward.unassigned);
  return waiting.length > 0 && section("Unassigned " + sanitize(coin.ticker) + " rewards",
    h("div", { class: "toolbar trouble" }, "The wallet has received " + amount(unassigned, coin) + " from " + count(waiting.length, "block") + " that the ledger lacks. No miner is credited with it yet.",
      shareButton(waiting, coin, refresh)));
}

function shareButton(rewards, coin, refresh) {
  const choices = rewards.map((reward) => [reward.block, "Block " + integer(reward.height) + " (" + amount(reward.amount, coin) + ")"]);
  const describe = (report) => [
    factList([["Rewards", amount(report.amount, coin) + " from " + count(report.blocks.length, "block")], alreadyPaidFact(report, coin)]),
    amountList("Credits", Object.entries(report.credits).map(([account, credit]) => ({ account, amount: credit })), coin)];
  return actionButton("Share the rewards", "share", () => ({
    title: "Share " + sanitize(coin.ticker) + " rewards",
    text: "Credits the rewards to miners, or writes them off. The payout scheme credits those whom it would pay for a block found now.",
    fields: [
      selectField({ name: "block", label: "Rewards", choices: rewards.length > 1 ? [[undefined, "All unassigned rewards"], ...choices] : choices }),
      selectField({ name: "method", label: "Method", choices: METHODS }),
      accountAmountsField({ name: "amounts", label: "List", coin, optional: true, hint: "One per line: the account and its credit in " + sanitize(symbolOf(coin)) + ", such as alice=1.5. The rest goes to pool:fee." }),
      reasonField()],
    ...withDryRun(coinPath("admin/ledger/share", coin), { describe, refresh }),
  }));
}
