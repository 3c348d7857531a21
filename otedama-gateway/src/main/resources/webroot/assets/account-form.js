// The dialogs that create and change a customer account. The pool previews every change, including the address delay that it starts.
import { accountStatuses, addressChangeAlert, feeLabel, payoutFacts, scheduleLabel, SCHEDULES } from "./account-settings.js";
import { put } from "./api.js";
import { actionButton } from "./ask.js";
import { h } from "./dom.js";
import { amountField, checkField, fieldGroup, InvalidInput, percentField, readFields, rowsField, selectField, textField } from "./fields.js";
import { badge, basisPointsAsPercent, encode, sanitize, withFullStop } from "./format.js";
import { fact } from "./parts.js";

const MAX_ADDRESSES = 20;
const WHOLE_BASIS_POINTS = 10_000;
const NEW_ACCOUNT = { version: 0, address: false, feeBasisPoints: null, schedule: "EVERY_RUN", payouts: {} };
/** The options of a button that a sign-up service's key may use too. */
export const ACCOUNT_ACTION = { scope: "accounts:write" };
const ADDRESSES_ONLY = "This pool's accounts.logins setting accepts only addresses, so miners cannot log in with a name unless a login plug-in admits them. "
  + "Set it to both or names, and restart the pool.";

export function accountPath(name) {
  return "admin/accounts/" + encode(name);
}

export function accountHref(name) {
  return "#/account/" + encode(name);
}

/** The account's entry for a coin in a map by ticker, such as `payouts`. The API writes those tickers in upper case. */
export function forCoin(byTicker, coin) {
  return byTicker[coin.ticker.toUpperCase()];
}

/** The warning about an account's delayed change of addresses in this coin. */
export function accountAddressAlert(account, coin, action) {
  return addressChangeAlert({ addressChange: forCoin(account.addressChanges, coin), payTo: forCoin(account.payouts, coin)?.payTo }, coin, action);
}

export function accountFacts(account, coins) {
  return h("dl", { class: "facts wide-facts" },
    fact("Status", accountStatuses(account).map((status) => [badge(status), " "])),
    fact("Pool fee", feeLabel(account, coins[0])),
    !account.address && fact("Schedule", scheduleLabel(account)),
    coins.map((coin) => payoutFacts(forCoin(account.payouts, coin) ?? {}, !account.address, coin)));
}

/** Stores `{name, version, ...changes}`. What it omits keeps its value. Repeating it is harmless, because it names the version that it replaces. */
export async function putAccount({ name, ...body }) {
  try {
    return await put(accountPath(name), body);
  } catch (problem) {
    if (problem.type?.endsWith(":stale-version")) {
      throw new Error(body.version === 0 ? "The account " + name + " already exists. Choose another name, or open it from the list."
        : "This account has been changed by someone else, so nothing was saved. Close this dialog to see its current settings, then repeat your change.");
    }
    if (problem.type?.endsWith(":name-in-ledger")) {
      throw new Error("The ledger already knows the name " + name + ". Choose another name, or select \"Adopt an existing balance\" if that balance is this customer's.");
    }
    throw problem;
  }
}

/** Returns the `preview` and `run` of a dialog that stores `request(values)`. `refresh` is called even if the pool rejects it. */
export function withAccountPreview(coins, request, refresh) {
  return {
    async preview(values) {
      const draft = request(values);
      const account = await putAccount({ ...draft, dryRun: true }).finally(refresh);
      const delays = coins.filter((coin) => forCoin(account.addressChanges, coin)).map((coin) => accountAddressAlert(account, coin));
      const warnings = (account.warnings ?? []).map((warning) => h("p", { class: "trouble" }, withFullStop(sanitize(warning))));
      return { request: draft, summary: [h("p", null, "Settings of ", h("strong", null, sanitize(account.name)), ":"), accountFacts(account, coins), warnings, delays] };
    },
    run: (draft) => putAccount(draft).finally(refresh),
  };
}

export function createAccountButton(context) {
  return actionButton("Create an account", "create-account", () => {
    const coins = context.coins().filter(Boolean);
    const { preview, run } = withAccountPreview(coins, (values) => ({ ...values, version: NEW_ACCOUNT.version }));
    return {
      title: "Create an account",
      text: (context.pool()?.logins === "addresses" ? ADDRESSES_ONLY : "Miners log in to it as NAME.WORKER.") + " A name can never be changed or deleted.",
      action: "Create",
      fields: [
        textField({ name: "name", label: "Name", hint: "Lower-case letters, digits, hyphens and underscores. Or an address, to give it its own fee or minimum payout." }),
        ...settingsFields(NEW_ACCOUNT, coins),
        checkField({ name: "adopt", label: "Adopt an existing balance", hint: "Needed if someone has already mined under this name. The account takes over that balance, so make sure that it is theirs." })],
      preview,
      async run(request) {
        location.hash = accountHref((await run(request)).name);
      },
    };
  }, ACCOUNT_ACTION);
}

export function editAccountButton(account, coins, refresh) {
  const { name, version } = account;
  return actionButton("Edit", "edit-account", () => ({
    title: "Edit " + sanitize(name),
    text: account.address ? "An address is always paid to itself." : "Changing payout addresses pauses that coin's payouts for a while, so that a change by a thief can be undone.",
    action: "Save",
    fields: settingsFields(account, coins),
    ...withAccountPreview(coins, (values) => ({ ...values, name, version }), refresh),
  }), { ...ACCOUNT_ACTION, primary: true });
}

function settingsFields(account, coins) {
  const coinGroups = coins.map((coin) => payoutGroup(account, coin));
  return [
    nullIfEmpty(percentField({ name: "feeBasisPoints", label: "Fee", optional: true, value: account.feeBasisPoints, hint: "Leave it empty for the pool's fee." })),
    !account.address && selectField({ name: "schedule", label: "Schedule", choices: Object.entries(SCHEDULES), value: account.schedule }),
    { name: "payouts", node: h("div", { class: "fields", name: "payouts" }, coinGroups.map((group) => group.node)), read: () => readFields(coinGroups) }];
}

/** An omitted setting would keep its value; null clears it. */
export function nullIfEmpty(field) {
  return { ...field, read: () => field.read() ?? null };
}

function payoutGroup(account, coin) {
  const { payTo = [], threshold } = forCoin(account.payouts, coin) ?? {};
  return fieldGroup({
    name: coin.ticker.toUpperCase(),
    legend: sanitize(coin.ticker) + " payouts",
    fields: [
      ...account.address ? [] : [payToField(payTo, coin)],
      nullIfEmpty(amountField({ name: "threshold", label: "Minimum payout", coin, optional: true, value: threshold, hint: "Leave it empty for the pool's minimum." }))],
  });
}

function payToField(payTo, coin) {
  const rows = rowsField({
    name: "payTo", noun: "payout address", values: payTo, max: MAX_ADDRESSES,
    rowFields: (part, index) => [
      textField({ name: "address", label: "Address", value: part?.address }),
      percentField({ name: "basisPoints", label: "Part", value: part?.basisPoints ?? (index === 0 ? WHOLE_BASIS_POINTS : null) })],
  });
  const read = () => {
    const parts = rows.read();
    const total = parts.reduce((subtotal, part) => subtotal + part.basisPoints, 0);
    if (parts.length > 0 && total !== WHOLE_BASIS_POINTS) {
      throw new InvalidInput("The " + coin.ticker + " parts add up to " + basisPointsAsPercent(total) + ". They must add up to 100%.", rows.node.querySelector("[name=basisPoints]"));
    }
    return parts;
  };
  return { ...rows, read };
}
