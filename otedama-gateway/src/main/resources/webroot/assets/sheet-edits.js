// The dialogs that edit a reconciliation sheet. Each one recomputes the sheet, and books nothing.
import { amount, coinsAsInput, parseDecimal, symbolOf, withoutTicker } from "./amounts.js";
import { actionButton } from "./ask.js";
import { h } from "./dom.js";
import { amountField, rowsField, selectField, textField } from "./fields.js";
import { sanitize, shortHash } from "./format.js";

const MAX_ATTRIBUTIONS = 100;
const ACTION = "Recompute";

export const KINDS = { PAYMENT: "Payment", WITHDRAWAL: "Withdrawal", TRANSFER: "Transfer", IGNORE: "Ignore", LATER: "Later" };

/** An optional amount that may be zero and, if `isSigned`, negative. */
function cellField({ coin, label, value, isSigned, ...options }) {
  const parse = (text) => {
    const [, sign, digits] = /^([-−+]?)(.*)$/.exec(withoutTicker(text, coin));
    const magnitude = parseDecimal(digits, coin.decimals);
    const isNegative = sign !== "" && sign !== "+";
    if (magnitude === null || (isNegative && !isSigned)) {
      throw new Error("enter an amount such as " + (isSigned ? "1.5 or -1.5" : "1.5 or 0") + ", with at most " + coin.decimals + " decimal places and no thousands separators.");
    }
    return isNegative ? -magnitude : magnitude;
  };
  // A phone's decimal keypad has no minus sign.
  return textField({ ...options, label: label + " in " + sanitize(symbolOf(coin)), value: coinsAsInput(value, coin).replace("−", "-"), optional: true, inputmode: isSigned ? null : "decimal", parse });
}

/** Edits `row`, or adds an account if it is null. */
export function accountButton(draft, coin, row) {
  return actionButton(row ? "Edit" : "Add an account", row ? "edit-account" : "add-account", () => {
    const earlier = draft.edits.accounts.find((edit) => edit.account === row?.account);
    return {
      title: row ? "Edit " + sanitize(row.account) : "Add an account",
      text: "The parts of all accounts must add up to the lost income. If you change one, change the part of pool:fee by the same amount in the other direction.",
      action: ACTION,
      fields: [
        !row && textField({ name: "account", label: "Account", hint: "An address or a named account." }),
        row?.account !== "pool:fee" && cellField({ name: "correction", label: "Correction", coin, value: earlier?.correction, isSigned: true, hint: "Repeats corrections that the backup lacks, at the expense of pool:fee. Negative for a debit." }),
        cellField({ name: "part", label: "Part", coin, value: earlier?.part, isSigned: true, hint: "Its part of the lost income." + (row ? " Leave it empty for the proposed " + amount(row.proposed, coin) + "." : "") })],
      run: ({ account = row.account, correction, part }) => draft.edit("accounts", (edit) => edit.account === account,
        correction || part !== undefined ? [{ account, correction, part }] : []),
    };
  }, { subject: row?.account });
}

export function transactionButton(draft, { txid, kind, account }) {
  return actionButton("Edit", "edit-transaction", () => ({
    title: "Edit transaction " + shortHash(txid),
    text: "A payment is debited from the miners whom it paid. A withdrawal took the pool's own money. A transfer stayed in the wallet, and costs only its fee. Ignoring it changes no balance. A later one was made after the restore, and is booked after the approval.",
    action: ACTION,
    fields: [
      selectField({ name: "kind", label: "Kind", value: kind, choices: Object.entries(KINDS) }),
      textField({ name: "account", label: "Account", value: account === "pool:fee" ? "" : account, optional: true, hint: "The pool's account that bears a withdrawal or a transfer. Leave it empty for pool:fee." })],
    run: (values) => draft.edit("transactions", (edit) => edit.txid === txid, [{ txid, ...values }]),
  }), { subject: "transaction " + shortHash(txid) });
}

export function addressButton(draft, coin, { address, received, candidates }) {
  return actionButton("Edit", "edit-address", () => {
    const earlier = draft.edits.addresses.filter((edit) => edit.address === address);
    return {
      title: "Whose money did this address receive?",
      text: sanitize(address) + " received " + amount(received, coin) + ". Remove the accounts that it was not paid for.",
      action: ACTION,
      fields: [rowsField({
        name: "lines", noun: "account", max: MAX_ATTRIBUTIONS, values: earlier.length > 0 ? earlier : candidates.map((account) => ({ account })),
        hint: "An account is a named account or the address itself. Leave one amount empty for all that the others leave.",
        rowFields: (line) => [textField({ name: "account", label: "Account", value: line?.account }), cellField({ name: "amount", label: "Amount", coin, value: line?.amount })],
      })],
      run: ({ lines }) => draft.edit("addresses", (edit) => edit.address === address, lines.map((line) => ({ address, ...line }))),
    };
  }, { subject: "address " + address });
}

/** With `txid`, it adds a payee to that wallet transaction. */
export function paymentButton(draft, coin, txid) {
  return actionButton(txid ? "Add a payee" : "Add a payment", txid ? "add-payee" : "add-payment", () => ({
    title: "Add a payment",
    text: "What one account received in the missing period from another wallet, or from a transaction whose payees the wallet does not know.",
    action: ACTION,
    fields: [textField({ name: "txid", label: "Transaction ID", value: txid }), textField({ name: "account", label: "Account" }), amountField({ name: "amount", label: "Amount", coin })],
    run: (payment) => draft.edit("payments", () => false, [payment]),
  }), { subject: txid && "to transaction " + shortHash(txid) });
}

export function downloadButton(draft) {
  return draft.hasEdits && h("button", { type: "button", "data-sheet": "download", click: () => draft.downloadEdits() }, "Download the edits");
}

/** Removes one edit from a list. */
export function undoButton(draft, list, edit, subject) {
  return actionButton("Undo", "undo-edit", () => ({
    title: "Undo this edit", text: sanitize(subject), action: ACTION, run: () => draft.edit(list, (other) => other === edit, []),
  }), { subject });
}
