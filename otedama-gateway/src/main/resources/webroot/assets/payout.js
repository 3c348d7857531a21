// Describes a miner's next payout: when it comes, the minimum, and how much is still missing.
import { withEffectiveFee } from "./account-settings.js";
import { about, amount, isPositive, sum } from "./amounts.js";
import { dateTime, futureTime, integer, NONE } from "./format.js";

/** Describes when the next payout run takes place. */
export function nextRun({ state, at, needsApproval }) {
  if (state === "HELD" || state === "RETRYING") {
    return "Delayed";
  }
  if (needsApproval || state === "AWAITING_APPROVAL") {
    return "After operator approval";
  }
  return at ? futureTime(at) : "When the operator starts it";
}

/** Whether all work goes to upstream pools, so that the pool finds no blocks. Takes the pool or an account. */
export function isAllUpstream({ upstreamPercent }) {
  return upstreamPercent === 100;
}

/** Whether the pool has no blocks to show: it is not looking for any, and has never found one. */
export function hasNoBlocks(pool) {
  return Boolean(pool) && isAllUpstream(pool) && !pool.blocks && !pool.orphans;
}

/** Whether shares earn only a fixed price. A plug-in shows that by its hashprice; a hybrid also has a part in the next block. */
export function isPaidPerShare({ scheme, nextBlock }, coin) {
  return scheme === "pps" || scheme === "fpps" || (coin?.hashPrice > 0 && !nextBlock);
}

/** Whether there can be no payments to list: a solo miner's block pays its finder in full. Takes the pool or an account. */
export function hasNoPayments({ scheme, nextPayout: next }) {
  return !next?.state && (next?.by === "NOBODY" || (next?.by === "COINBASE" && scheme === "solo"));
}

/** The note on how a reward is paid if the coinbase has no room for its output. */
function remainderNote(next, balance, scheme, minimum) {
  if (next.threshold) {
    return isPositive(balance?.payable) ? ". " + minimum + " for the rest" : "";
  }
  return scheme === "solo" ? "" : ". If it has no room for you, the operator must pay you";
}

/** What a balance below the minimum waits for. Earnings that are on their way count towards it. */
function untilMinimum({ nextPayout: next, balance, unsettled, settings, terms }, coin) {
  const lacking = sum(next.missing) - sum(balance?.immature);
  const fee = sum(terms?.feeBasisPoints ?? withEffectiveFee(settings, coin).feeBasisPoints);
  const expected = sum(unsettled) * (10_000n - fee) / 10_000n;
  if (lacking <= 0n) {
    return "Once your rewards mature";
  }
  return lacking <= expected ? "After the upstream pool pays" : (expected > 0n ? about : amount)(lacking - expected, coin) + " to go";
}

/** Returns `[when, details]` for what the API reports about one account and coin. */
export function nextPayout(miner, coin) {
  const { nextPayout: next, balance, scheme, maturity, settings, terms } = miner;
  const minimum = "Minimum payout " + amount(next?.threshold, coin);
  if (settings?.held || terms?.held) {
    return ["On hold", "Until the operator resumes your payouts"];
  }
  if (settings?.addressChange) {
    const { effectiveAt, awaitsWarning } = settings.addressChange;
    return ["Paused", awaitsWarning && effectiveAt < Date.now()
      ? "Until the warning about your new address has reached your contacts and the address delay has passed again, or the operator approves it"
      : "Until the address change takes effect on " + dateTime(effectiveAt)];
  }
  switch (next?.by) {
    case "WALLET":
      return [isPositive(next.missing) ? untilMinimum(miner, coin) : nextRun(next), minimum];
    case "COINBASE":
      return [scheme === "solo" ? "When you find a block" : "With the next block",
        "Paid in the block itself, spendable after " + integer(maturity) + " confirmations" + remainderNote(next, balance, scheme, minimum)];
    case "OPERATOR":
      return ["By the operator", settings?.named ? "This account has no payout address" : "Manually, at no fixed time"];
    case "NOBODY":
      return ["None", "Rewards go to the pool's own address or account"];
    default:
      return [NONE, ""];
  }
}
