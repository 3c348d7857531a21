// The operator's finances of one coin, and manual ledger entries: deposits, withdrawals, corrections and the reversal of lost blocks.
import { amount, isPositive, toBaseUnits } from "./amounts.js";
import { actionButton } from "./ask.js";
import { h } from "./dom.js";
import { factList, newReference, withDryRun } from "./dry-run.js";
import { amountField, checkField, reasonField, selectField, textField } from "./fields.js";
import { count, integer, percent, sanitize } from "./format.js";
import { coinPath } from "./lists.js";
import { figures, section } from "./parts.js";

export function financesPanel({ balances, coin, lostBlocks }, refresh) {
  return section(sanitize(balances.ticker) + " finances", financeTiles(balances, coin),
    coin && h("p", { class: "toolbar" }, depositButton(coin, refresh), withdrawButton(balances, coin, refresh), correctButton(coin, refresh)),
    lostBlocks.error ? h("p", { class: "trouble decision" }, "Failed to check for lost blocks: " + sanitize(lostBlocks.error)) : null,
    lostBlocks.items.map((block) => h("div", { class: "toolbar trouble" }, "Block " + integer(block.height) + " left the chain after it had matured.", reverseButton(block, coin, refresh))));
}

/** `keys` selects some of the figures. */
export function financeTiles(balances, coin, keys) {
  const tiles = figures("Finances of " + sanitize(balances.ticker), "boxed");
  const hasShortfall = toBaseUnits(balances.surplus) < 0n;
  tiles.show([
    ["owed", "Owed to miners", amount(balances.payable, coin), isPositive(balances.paying) ? "+ " + amount(balances.paying, coin) + " being sent" : ""],
    ["wallet", "Wallet balance", amount(balances.wallet, coin), balances.wallet !== null ? "including pending change" : balances.nextPayout.state ? "the wallet is unreachable" : "no wallet"],
    toBaseUnits(balances.surplus) !== null && ["surplus", hasShortfall ? "Shortfall" : "Surplus", amount(hasShortfall ? -toBaseUnits(balances.surplus) : balances.surplus, coin), "solvency " + percent(balances.solvency * 100, 0)],
    ["immature", "Immature", amount(balances.immature, coin), "owed once blocks mature"],
    ["fees", "Fee balance", amount(balances.fees, coin), amount(balances.withdrawable, coin) + " withdrawable; " + amount(balances.feesEarned, coin) + " earned"],
    ["reserve", "Reserve", amount(balances.reserve, coin)],
  ].filter((entry) => !keys || keys.includes(entry[0])));
  return tiles.node;
}

function balanceChange({ account, before, after }, coin) {
  return ["Balance of " + sanitize(account), "from " + amount(before, coin) + " to " + amount(after, coin)];
}

function depositButton(coin, refresh) {
  return actionButton("Record a deposit", "deposit", () => {
    const reference = newReference();
    return {
      title: "Record a deposit of " + sanitize(coin.ticker),
      text: "Records in the ledger that you added your own coins to the wallet. Send them first. A correction can then credit them to miners.",
      fields: [selectField({ name: "to", label: "To", choices: [["pool:fee", "Fees"], ["pool:reserve", "Reserve"]] }), amountField({ name: "amount", label: "Amount", coin }), reasonField()],
      ...withDryRun(coinPath("admin/ledger/deposit", coin), {
        refresh,
        body: (values) => ({ ...values, reference }),
        describe: (report) => (report.repeated
          ? h("p", null, "This dialog has already recorded a deposit of " + amount(report.amount, coin) + ". Nothing more is recorded.")
          : factList([["Deposit", amount(report.amount, coin)], balanceChange(report, coin)])),
      }),
    };
  });
}

function withdrawButton(balances, coin, refresh) {
  const sources = [["pool:fee", "Fees", balances.fees], ["pool:reserve", "Reserve", balances.reserve], ["pool:rounding", "Rounding", balances.rounding],
    ["pool:settled", "Settled coins", balances.settled]]
    .filter(([, , balance]) => isPositive(balance))
    .map(([account, label, balance]) => [account, label + " (" + amount(balance, coin) + ")"]);
  return sources.length > 0 && actionButton("Record a withdrawal", "withdraw", () => {
    const reference = newReference();
    return {
      title: "Record a withdrawal of " + sanitize(coin.ticker),
      text: "Records in the ledger that you took the pool's own money out of the wallet. It sends no coins.",
      fields: [selectField({ name: "from", label: "From", choices: sources }), amountField({ name: "amount", label: "Amount", coin, hint: "Include the transaction fee." }), reasonField()],
      ...withDryRun(coinPath("admin/ledger/withdraw", coin), {
        refresh,
        body: (values) => ({ ...values, reference }),
        describe: (report) => (report.repeated
          ? h("p", null, "This dialog has already recorded a withdrawal of " + amount(report.amount, coin) + ". Nothing more is recorded.")
          : factList([["Withdrawal", amount(report.amount, coin)], balanceChange(report, coin)])),
      }),
    };
  });
}

/** For credits that a restored backup may lack, although the wallet has paid them. */
export function additionalField() {
  return checkField({ name: "additional", label: "Owed in addition to earlier payments", hint: "Matters only after a restore by the deprecated procedure, which deducts what the wallet had paid beyond a balance." });
}

/** Explains the `alreadyPaid` of a correction or an assignment. */
export function alreadyPaidFact({ alreadyPaid }, coin) {
  return isPositive(alreadyPaid) && ["Already paid before the restore", amount(alreadyPaid, coin) + ", which goes to pool:fee instead"];
}

function correctButton(coin, refresh) {
  return actionButton("Correct a balance", "correct", () => {
    const reference = newReference();
    return {
      title: "Correct a " + sanitize(coin.ticker) + " balance",
      text: "Moves an unpaid balance from one account to another, for example as a refund. It sends no coins.",
      action: "Move the balance",
      fields: [
        textField({ name: "from", label: "From", hint: "pool:fee, pool:reserve, a named account on hold, or an account that the pool cannot pay, such as a mistyped address." }),
        textField({ name: "to", label: "To", hint: "An address, a named account, pool:fee or pool:reserve." }),
        amountField({ name: "amount", label: "Amount", coin, optional: true, hint: "Leave it empty to move the whole balance." }),
        reasonField(), additionalField()],
      ...withDryRun(coinPath("admin/ledger/correct", coin), {
        refresh,
        body: (values) => ({ ...values, reference }),
        pin: (report) => ({ amount: toBaseUnits(report.amount) }),
        describe: (report) => (report.repeated
          ? h("p", null, "This dialog has already moved " + amount(report.amount, coin) + ". Nothing more is moved.")
          : factList([["Amount", amount(report.amount, coin)], balanceChange(report.from, coin), balanceChange(report.to, coin), alreadyPaidFact(report, coin)])),
      }),
    };
  });
}

function reverseButton(block, coin, refresh) {
  return actionButton("Reverse its credits", "reverse", () => ({
    title: "Reverse " + sanitize(coin?.ticker) + " block " + integer(block.height),
    text: "Takes back the credits of this block that have not been paid yet.",
    fields: [reasonField()],
    ...withDryRun(coinPath("admin/ledger/reverse", coin), {
      refresh,
      body: (values) => ({ ...values, block: block.hash }),
      describe: (report) => factList([["Taken back", amount(report.reversed, coin) + " from " + count(report.miners, "miner")], ["Already paid, which the pool bears", amount(report.alreadyPaid, coin)]]),
    }),
  }));
}
