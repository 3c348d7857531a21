// The next payout in words: when, from which amount on, and how much is missing.
import { ahead, amount, NONE, whole } from "./format.js";

const DELAYS = { HELD: "on hold", RETRYING: "delayed", AWAITING_APPROVAL: "when the operator approves it" };

/** When the wallet pays next. */
export function nextRun({ state, at }) {
  return DELAYS[state] ?? (at ? ahead(at) : "when the operator starts it");
}

/** `{when, why}` of what the API tells of an account and one of its coins. */
export function nextPayout({ nextPayout: next, balance, scheme, maturity }, unit) {
  const from = next?.threshold ? "from " + amount(next.threshold, unit) + " on" : null;
  switch (next?.by) {
    case "WALLET":
      return next.missing > 0
        ? { when: amount(next.missing, unit) + " to go", why: ["Paid " + from + "; you have " + amount(balance.payable, unit) + ". The pool pays next: ", nextRun(next)] }
        : { when: nextRun(next), why: "Paid " + from + (balance ? "; you have " + amount(balance.payable, unit) + "." : ", if you have that much: the pool does not tell your balance.") };
    case "COINBASE":
      return {
        when: scheme === "solo" ? "with the block that you find" : "with the pool's next block",
        why: ["The block itself pays you; its coins can be spent after " + whole(maturity) + " confirmations.", from && balance?.payable > 0 ? rest(next, from, unit) : null],
      };
    case "OPERATOR":
      return { when: "by hand", why: "The operator pays what is ready, at no fixed time." };
    case "NOBODY":
      return { when: "none", why: "This pool keeps what it finds." };
    default:
      return { when: NONE, why: "" };
  }
}

function rest(next, from, unit) {
  return [" What did not fit into a block is paid " + from, next.missing > 0 ? ", " + amount(next.missing, unit) + " to go" : null, ". Next: ", nextRun(next)];
}
