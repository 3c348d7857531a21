// The REST side. A refusal is a Problem with words for people; nothing else is thrown.

const TIMEOUT_MS = 10_000;
const BUSY_TRIES = 5;
const KEY = "token";
export const NO_STORE = "This pool runs without a store: it keeps no history of this.";

export class Problem extends Error {
  constructor(status, title, detail, type = "") {
    super(detail || title);
    this.status = status;
    this.title = title;
    this.detail = detail;
    this.type = type;
  }

  /** The same may be answered soon: the pool is away, busy or starting. */
  get isTemporary() {
    return [0, 429, 502, 503, 504].includes(this.status);
  }

  /** A pool without a store has no history to tell; that is no failure. */
  get isNoStore() {
    return this.type.endsWith(":no-store");
  }
}

export function token() {
  try {
    return sessionStorage.getItem(KEY);
  } catch (blocked) {
    return null;
  }
}

export function setToken(value) {
  try {
    if (value) {
      sessionStorage.setItem(KEY, value);
    } else {
      sessionStorage.removeItem(KEY);
    }
  } catch (blocked) {
    // a browser that forbids storage goes without
  }
}

export function address(path) {
  return new URL("api/v1/" + path, document.baseURI);
}

/** A path with those parameters that are set. */
export function query(path, parameters) {
  const set = Object.entries(parameters).filter(([, value]) => value !== null && value !== undefined && value !== "");
  const text = new URLSearchParams(set).toString();
  return text ? path + "?" + text : path;
}

/** Waits its turn when the address has asked too often, as many tabs do together. */
export async function get(path, signal) {
  for (let tries = 1; ; tries += 1) {
    try {
      return await request(path, signal);
    } catch (problem) {
      if (problem.status !== 429 || tries === BUSY_TRIES) {
        throw problem;
      }
      await new Promise((go) => setTimeout(go, tries * 1000 * (1 + Math.random())));
    }
  }
}

/** An order of the operator's. */
export function post(path, body = {}) {
  return request(path, undefined, { method: "POST", body: JSON.stringify(body) });
}

async function request(path, signal, order) {
  signal?.throwIfAborted();
  const headers = { Accept: "application/json", ...(order && { "Content-Type": "application/json" }) };
  const credential = token();
  if (credential) {
    headers.Authorization = "Bearer " + credential;
  }
  const stop = new AbortController();
  const timer = setTimeout(() => stop.abort(), TIMEOUT_MS);
  const end = () => stop.abort();
  signal?.addEventListener("abort", end);
  try {
    const response = await fetch(address(path), { ...order, headers, signal: stop.signal, cache: "no-cache", credentials: "same-origin" });
    if (response.ok) {
      return await response.json();
    }
    throw await problemOf(response);
  } catch (failure) {
    if (failure instanceof Problem || signal?.aborted) {
      throw failure;
    }
    throw stop.signal.aborted
      ? new Problem(0, "No answer", "The pool has not answered within " + TIMEOUT_MS / 1000 + " seconds.")
      : new Problem(0, "Not reachable", "The pool cannot be reached. The page keeps trying.");
  } finally {
    clearTimeout(timer);
    signal?.removeEventListener("abort", end);
  }
}

async function problemOf(response) {
  let body = {};
  try {
    body = await response.json();
  } catch (notJson) {
    // a proxy's page: the number says enough
  }
  const title = typeof body.title === "string" ? body.title : "Error " + response.status;
  const detail = typeof body.detail === "string" ? body.detail : "";
  const type = typeof body.type === "string" ? body.type : "";
  return new Problem(response.status, title, detail, type);
}
