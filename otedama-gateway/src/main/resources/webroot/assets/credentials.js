// The operator's lists of API keys and tokens, with buttons to create and revoke them.
import { adminList } from "./admin-list.js";
import { hasScope, isOwnCredential, post, remove } from "./api.js";
import { actionButton } from "./ask.js";
import { h } from "./dom.js";
import { checkField, fieldGroup, selectField, textField } from "./fields.js";
import { encode, NONE, safeName, sanitize, time } from "./format.js";
import { copyLine } from "./parts.js";

const DAY_S = 86_400;
const KEY_LIFETIMES = [[null, "Never"], [30 * DAY_S, "In 30 days"], [90 * DAY_S, "In 90 days"], [365 * DAY_S, "In 1 year"]];
const TOKEN_LIFETIMES = [[3600, "In 1 hour"], [DAY_S, "In 1 day"], [7 * DAY_S, "In 7 days"], [30 * DAY_S, "In 30 days"]];
const SCOPES = {
  read: "Read everything except the admin routes.",
  miner: "Read only the account that is entered below.",
  "admin:read": "Read the admin routes, such as this page.",
  "admin:write": "Change anything, including the ledger and payouts.",
  "accounts:write": "Create and change customer accounts and their watcher links.",
};

export function keysPanel(context) {
  return credentialList(context, "API keys", "key", {
    fields: () => [textField({ name: "name", label: "Name" }), ...grantFields(KEY_LIFETIMES)],
    body: ({ seconds, ...key }) => ({ ...key, expiresAt: seconds ? Date.now() + seconds * 1000 : undefined }),
  });
}

export function tokensPanel(context) {
  return credentialList(context, "Tokens", "token", { fields: () => grantFields(TOKEN_LIFETIMES), body: (values) => values });
}

function grantFields(lifetimes) {
  const grantable = Object.entries(SCOPES).filter(([scope]) => hasScope(scope) || (scope === "miner" && hasScope("read")));
  const scopes = fieldGroup({ name: "scopes", legend: "Scopes", fields: grantable.map(([name, hint]) => checkField({ name, label: name, hint })) });
  return [
    { ...scopes, read: () => Object.entries(scopes.read()).filter(([, isChecked]) => isChecked).map(([scope]) => scope) },
    textField({ name: "subject", label: "Account", optional: true, hint: "The address or name that the miner scope may read." }),
    selectField({ name: "seconds", label: "Expires", choices: lifetimes })];
}

/** `kind` is key or token, which is also the response field that holds the new secret. */
function credentialList(context, title, kind, { fields, body }) {
  const path = "admin/" + kind + "s";
  const addButton = (refresh) => actionButton("Create a " + kind, "create-" + kind, () => ({
    title: "Create a " + kind,
    text: "It can have only scopes that your own credential has, and cannot outlive it.",
    fields: fields(),
    run: (values) => post(path, body(values)).finally(refresh),
    result: (created) => shownOnce(kind, created[kind]),
    ifUnconfirmed: "If the list has a new " + kind + ", revoke it and create another.",
  }));
  const rowButton = ({ id }, refresh) => actionButton("Revoke", "revoke-" + kind, () => ({
    title: "Revoke " + kind + " " + sanitize(id),
    text: (isOwnCredential(id) ? "You are signed in with this " + kind + ", so revoking it signs you out. " : "")
      + "It stops working immediately, and so do the keys and tokens that were created with it. This cannot be undone.",
    run: () => remove(path + "/" + encode(id)).finally(refresh),
  }), { subject: kind + " " + id });
  return adminList(context, {
    title, path, empty: "None.", addButton, rowButton,
    columns: [
      { label: "ID", spot: "a", cell: (credential) => safeName(credential.id) },
      kind === "key" && { label: "Name", spot: "b", cell: (credential) => sanitize(credential.name) },
      { label: "Scopes", spot: "g", text: true, cell: (credential) => sanitize(credential.scopes.join(", ") + (credential.subject ? " for " + credential.subject : "")) },
      { label: "Created by", cell: (credential) => (credential.maker ? safeName(credential.maker) : NONE) },
      { label: "Last used", spot: "c", hint: true, number: true, cell: (credential) => time(credential.lastUsedAt) },
      { label: "Expires", spot: "e", hint: true, number: true, cell: (credential) => time(credential.expiresAt) },
    ].filter(Boolean),
  });
}

/** Presents a new secret, which the pool does not store. */
export function shownOnce(noun, secret) {
  return [h("p", null, h("strong", null, "Copy the " + noun + " now."), " It cannot be shown again."), h("p", { class: "secret" }, copyLine(secret, noun))];
}
