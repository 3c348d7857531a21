// The REST client. Every failure is thrown as a Problem whose message can be shown to the visitor.
import { parseJson, toJson } from "./amounts.js";

const TIMEOUT_MS = 10_000;
const MAX_ATTEMPTS = 5;
const TOKEN_KEY = "token";
/** What precedes a link's secret in its credential, by the link's page. */
const LINK_PREFIXES = { watch: "otw_", owner: "oto_" };
export const NO_STORE_MESSAGE = "This history is unavailable because the pool runs without a data directory.";

/** Without storage, a sign-in lasts until the page is reloaded. */
let unstoredToken = null;
/** The `{id, scopes}` of the key or token in use; null while they are unknown. */
let ownCredential = null;

export class Problem extends Error {
  /** `errors` are the invalid fields of the request, each `{field, detail}`. */
  constructor(status, title, detail, type = "", errors = []) {
    super(detail || title);
    this.status = status;
    this.title = title;
    this.detail = detail;
    this.type = type;
    this.errors = errors;
  }

  /** A retry may succeed: the pool is unreachable, busy or starting. */
  get isTemporary() {
    return [0, 429, 502, 503, 504].includes(this.status);
  }

  /** The request may have been carried out although it failed, because the response was lost or the pool failed while handling it. */
  get isOutcomeUnknown() {
    return this.status === 0 || this.status >= 500;
  }

  /** The resource is private: the visitor is signed out or lacks the scope. False if the token itself was rejected. */
  get isPrivate() {
    return this.status === 403 || (this.status === 401 && !token());
  }

  /** A pool without a query store has no history, which is not an error. */
  get isNoStore() {
    return this.type.endsWith(":no-store");
  }
}

export function token() {
  try {
    return sessionStorage.getItem(TOKEN_KEY);
  } catch (storageError) {
    return unstoredToken;
  }
}

export function setToken(value) {
  ownCredential = null;
  try {
    if (value) {
      sessionStorage.setItem(TOKEN_KEY, value);
    } else {
      sessionStorage.removeItem(TOKEN_KEY);
    }
  } catch (storageError) {
    unstoredToken = value;
  }
}

export function linkCredential(page, secret) {
  return LINK_PREFIXES[page] + secret;
}

/** The watcher link or owner's link with which this tab is signed in, or null. */
export function signedInLink() {
  const page = Object.keys(LINK_PREFIXES).find((name) => token()?.startsWith(LINK_PREFIXES[name]));
  return page ? "#/" + page + "/" + token().slice(LINK_PREFIXES[page].length) : null;
}

/** Whether the visitor has entered a key or token, rather than opened a link. */
export function hasKeyOrToken() {
  return Boolean(token()) && signedInLink() === null;
}

/** Reads what the key or token in use may do, unless that is known. Call it before `hasScope` and `isOwnCredential`. Never fails. */
export async function loadOwnCredential() {
  const credential = token();
  if (ownCredential === null && hasKeyOrToken()) {
    // A standalone gateway rejects every admin request with 405, and says where to send it.
    const loaded = await get("admin/credential").catch(({ status, message }) => (status === 403 ? { scopes: [] } : status === 405 ? { scopes: [], elsewhere: message } : null));
    if (credential === token()) {
      ownCredential = loaded;
    }
  }
}

/** A standalone gateway's explanation of where the admin routes are; undefined on the pool's own gateway. */
export function adminElsewhere() {
  return ownCredential?.elsewhere;
}

/**
 * Whether the visitor has a scope, provided that one of theirs opens the admin routes. Buttons, table columns and the console's pages name
 * the scope that they need, and are hidden without it. True while a credential's scopes are unknown, which leaves the decision to the pool.
 */
export function hasScope(scope) {
  return hasKeyOrToken() && (ownCredential?.scopes.some((own) => own === scope || (own === "admin:write" && scope === "accounts:write")) ?? true);
}

export function isOwnCredential(id) {
  return ownCredential?.id === id;
}

export function apiUrl(path) {
  return new URL("api/v1/" + path, document.baseURI);
}

/** Appends query parameters to a path, omitting those that are null, undefined or empty. */
export function query(path, parameters) {
  const present = Object.entries(parameters).filter(([, value]) => value !== null && value !== undefined && value !== "");
  const text = new URLSearchParams(present).toString();
  return text ? path + (path.includes("?") ? "&" : "?") + text : path;
}

export function get(path, signal, timeoutMs) {
  return getAs(token(), path, signal, timeoutMs);
}

/** Retries after a rate limit, which many tabs from one address can hit together. */
export async function getAs(credential, path, signal, timeoutMs) {
  for (let attempt = 1; ; attempt += 1) {
    try {
      return await request(path, { credential, signal, timeoutMs });
    } catch (problem) {
      if (problem.status !== 429 || attempt === MAX_ATTEMPTS) {
        throw problem;
      }
      await new Promise((resolve) => setTimeout(resolve, attempt * 1000 * (1 + Math.random())));
    }
  }
}

export function post(path, body = {}, timeoutMs = TIMEOUT_MS) {
  return request(path, { method: "POST", body: toJson(body), timeoutMs });
}

export function put(path, body) {
  return request(path, { method: "PUT", body: toJson(body) });
}

export function remove(path) {
  return request(path, { method: "DELETE" });
}

/** Saves a response as a file. */
export async function download(path, fileName, timeoutMs) {
  saveFile(await request(path, { timeoutMs, readBody: (response) => response.blob() }), fileName);
}

export function saveFile(blob, fileName) {
  const link = document.createElement("a");
  link.href = URL.createObjectURL(blob);
  link.download = fileName;
  link.click();
  setTimeout(() => URL.revokeObjectURL(link.href), TIMEOUT_MS);
}

async function readJson(response) {
  return response.status === 204 ? null : parseJson(await response.text());
}

async function request(path, { method = "GET", body, credential = token(), signal, readBody = readJson, timeoutMs = TIMEOUT_MS }) {
  signal?.throwIfAborted();
  const headers = { Accept: "application/json", ...(body && { "Content-Type": "application/json" }) };
  if (credential) {
    headers.Authorization = "Bearer " + credential;
  }
  const controller = new AbortController();
  const timer = setTimeout(() => controller.abort(), timeoutMs);
  const abort = () => controller.abort();
  signal?.addEventListener("abort", abort);
  try {
    const response = await fetch(apiUrl(path), { method, body, headers, signal: controller.signal, cache: "no-cache", credentials: "same-origin" });
    if (response.ok) {
      return await readBody(response);
    }
    throw await problemOf(response);
  } catch (failure) {
    if (failure instanceof Problem || signal?.aborted) {
      throw failure;
    }
    throw controller.signal.aborted
      ? new Problem(0, "Timeout", "The pool did not respond within " + timeoutMs / 1000 + " seconds.")
      : new Problem(0, "Offline", "The pool is unreachable." + (method === "GET" ? " Retrying…" : ""));
  } finally {
    clearTimeout(timer);
    signal?.removeEventListener("abort", abort);
  }
}

async function problemOf(response) {
  let body = {};
  try {
    body = await response.json();
  } catch (notJson) {
    // Probably a proxy's error page; the status code is enough.
  }
  const title = typeof body.title === "string" ? body.title : "Error " + response.status;
  const detail = typeof body.detail === "string" ? body.detail : "";
  const type = typeof body.type === "string" ? body.type : "";
  return new Problem(response.status, title, detail, type, Array.isArray(body.errors) ? body.errors : []);
}
