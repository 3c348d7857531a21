// The REST client. Every failure is thrown as a Problem whose message can be shown to the visitor.
import { parseJson, toJson } from "./amounts.js";

const TIMEOUT_MS = 10_000;
const MAX_ATTEMPTS = 5;
const TOKEN_KEY = "token";
export const NO_STORE_MESSAGE = "This history is unavailable because the pool runs without a data directory.";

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
    return null;
  }
}

export function setToken(value) {
  try {
    if (value) {
      sessionStorage.setItem(TOKEN_KEY, value);
    } else {
      sessionStorage.removeItem(TOKEN_KEY);
    }
  } catch (storageError) {
    // Without storage, the visitor stays signed out.
  }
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

/** Retries after a rate limit, which many tabs from one address can hit together. */
export async function get(path, signal) {
  for (let attempt = 1; ; attempt += 1) {
    try {
      return await request(path, signal);
    } catch (problem) {
      if (problem.status !== 429 || attempt === MAX_ATTEMPTS) {
        throw problem;
      }
      await new Promise((resolve) => setTimeout(resolve, attempt * 1000 * (1 + Math.random())));
    }
  }
}

export function post(path, body = {}) {
  return request(path, undefined, { method: "POST", body: toJson(body) });
}

/** Saves a response as a file. */
export async function download(path, fileName) {
  const link = document.createElement("a");
  link.href = URL.createObjectURL(await request(path, undefined, undefined, (response) => response.blob()));
  link.download = fileName;
  link.click();
  setTimeout(() => URL.revokeObjectURL(link.href), TIMEOUT_MS);
}

async function request(path, signal, init, readBody = async (response) => parseJson(await response.text())) {
  signal?.throwIfAborted();
  const headers = { Accept: "application/json", ...(init && { "Content-Type": "application/json" }) };
  const credential = token();
  if (credential) {
    headers.Authorization = "Bearer " + credential;
  }
  const controller = new AbortController();
  const timer = setTimeout(() => controller.abort(), TIMEOUT_MS);
  const abort = () => controller.abort();
  signal?.addEventListener("abort", abort);
  try {
    const response = await fetch(apiUrl(path), { ...init, headers, signal: controller.signal, cache: "no-cache", credentials: "same-origin" });
    if (response.ok) {
      return await readBody(response);
    }
    throw await problemOf(response);
  } catch (failure) {
    if (failure instanceof Problem || signal?.aborted) {
      throw failure;
    }
    throw controller.signal.aborted
      ? new Problem(0, "Timeout", "The pool did not respond within " + TIMEOUT_MS / 1000 + " seconds.")
      : new Problem(0, "Offline", "The pool is unreachable. Retrying…");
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
  return new Problem(response.status, title, detail, type);
}
