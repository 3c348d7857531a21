// The REST client. Every failure is thrown as a Problem whose message can be shown to the visitor.
import { parseJson, toJson } from "./amounts.js";

const TIMEOUT_MS = 10_000;
const BUSY_TRIES = 5;
const KEY = "token";
export const NO_STORE = "This history is unavailable because the pool runs without a data directory.";

export class Problem extends Error {
  constructor(status, title, detail, type = "") {
    super(detail || title);
    this.status = status;
    this.title = title;
    this.detail = detail;
    this.type = type;
  }

  /** A retry may succeed: the pool is unreachable, busy or starting. */
  get isTemporary() {
    return [0, 429, 502, 503, 504].includes(this.status);
  }

  /** The visitor lacks permission for this, as opposed to having an invalid credential. */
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
    // Without storage, the visitor stays signed out.
  }
}

export function address(path) {
  return new URL("api/v1/" + path, document.baseURI);
}

/** Appends the parameters that are set to a path. */
export function query(path, parameters) {
  const set = Object.entries(parameters).filter(([, value]) => value !== null && value !== undefined && value !== "");
  const text = new URLSearchParams(set).toString();
  return text ? path + (path.includes("?") ? "&" : "?") + text : path;
}

/** Retries after a rate limit, which many tabs from one address can hit together. */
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

export function post(path, body = {}) {
  return request(path, undefined, { method: "POST", body: toJson(body) });
}

/** Saves a response as a file. */
export async function download(path, file) {
  const link = document.createElement("a");
  link.href = URL.createObjectURL(await request(path, undefined, undefined, (response) => response.blob()));
  link.download = file;
  link.click();
  setTimeout(() => URL.revokeObjectURL(link.href), TIMEOUT_MS);
}

async function request(path, signal, order, read = async (response) => parseJson(await response.text())) {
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
      return await read(response);
    }
    throw await problemOf(response);
  } catch (failure) {
    if (failure instanceof Problem || signal?.aborted) {
      throw failure;
    }
    throw stop.signal.aborted
      ? new Problem(0, "Timeout", "The pool did not respond within " + TIMEOUT_MS / 1000 + " seconds.")
      : new Problem(0, "Offline", "The pool is unreachable. Retrying…");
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
    // Probably a proxy's error page; the status code is enough.
  }
  const title = typeof body.title === "string" ? body.title : "Error " + response.status;
  const detail = typeof body.detail === "string" ? body.detail : "";
  const type = typeof body.type === "string" ? body.type : "";
  return new Problem(response.status, title, detail, type);
}
