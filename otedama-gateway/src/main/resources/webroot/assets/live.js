// The WebSocket client. It reconnects with exponential backoff, and falls back to polling after a few failed attempts.
import { parseJson } from "./amounts.js";
import { apiUrl, get, token } from "./api.js";
import { encode } from "./format.js";

const INITIAL_BACKOFF_MS = 500;
const MAX_BACKOFF_MS = 30_000;
/** Three heartbeat intervals. */
const IDLE_TIMEOUT_MS = 45_000;
const POLL_MS = 5_000;
const FAILURES_BEFORE_POLLING = 3;

/** Keeps one connection for all topics; `onStateChange(state)` receives live, reconnecting or polling. */
export class LiveFeed {
  #topics = new Map();
  #socket = null;
  #lastMessageId = null;
  #failures = 0;
  #isStopped = true;
  #retryTimer = 0;
  #idleTimer = 0;
  #pollTimer = 0;
  #onStateChange;
  #onError;

  constructor(onStateChange, onError) {
    this.#onStateChange = onStateChange;
    this.#onError = onError;
    addEventListener("online", () => this.#isStopped || this.reconnect());
  }

  /** Subscribes to a topic and returns a function that unsubscribes. `{type: "refresh"}` means that messages may have been missed. */
  on(topic, listener) {
    const isNewTopic = !this.#topics.has(topic);
    const listeners = this.#topics.get(topic) ?? new Set();
    this.#topics.set(topic, listeners.add(listener));
    if (isNewTopic) {
      this.#send({ subscribe: [topic] });
    }
    return () => {
      listeners.delete(listener);
      if (listeners.size === 0 && this.#topics.get(topic) === listeners) {
        this.#topics.delete(topic);
        this.#send({ unsubscribe: [topic] });
      }
    };
  }

  /** Reconnects immediately with the current token. */
  reconnect() {
    this.#isStopped = false;
    this.#disconnect();
    this.#open();
  }

  /** Stays disconnected until the next `reconnect`. */
  stop() {
    this.#isStopped = true;
    this.#disconnect();
    clearInterval(this.#pollTimer);
    this.#pollTimer = 0;
  }

  #open() {
    clearTimeout(this.#retryTimer);
    const url = apiUrl("live");
    url.protocol = url.protocol === "https:" ? "wss:" : "ws:";
    const socket = new WebSocket(url);
    this.#socket = socket;
    this.#resetIdleTimer(IDLE_TIMEOUT_MS);
    socket.addEventListener("open", () => this.#handleOpen(socket));
    socket.addEventListener("message", (event) => this.#handleMessage(socket, event.data));
    socket.addEventListener("close", () => this.#handleClose(socket));
  }

  #handleOpen(socket) {
    if (socket !== this.#socket) {
      return;
    }
    const credential = token();
    if (credential) {
      this.#send({ token: credential });
    }
    this.#send({ subscribe: [...this.#topics.keys()], after: this.#lastMessageId });
    const isReconnect = this.#failures > 0;
    clearInterval(this.#pollTimer);
    this.#pollTimer = 0;
    this.#onStateChange("live");
    if (isReconnect && this.#lastMessageId === null) {
      this.#refreshAll();
    }
  }

  #send(message) {
    if (this.#socket?.readyState === WebSocket.OPEN) {
      this.#socket.send(JSON.stringify(message));
    }
  }

  #handleMessage(socket, text) {
    if (socket !== this.#socket) {
      return;
    }
    this.#resetIdleTimer(IDLE_TIMEOUT_MS);
    let message;
    try {
      message = parseJson(text);
    } catch (notJson) {
      return;
    }
    if (message.id !== undefined && message.id !== null) {
      this.#lastMessageId = message.id;
    }
    if (message.type === "error") {
      this.#onError(String(message.detail ?? "The live connection reports an error."));
    } else if (message.type === "lagged" || (message.type === "resumed" && message.lost > 0)) {
      this.#refreshAll();
    } else if (message.topic) {
      this.#failures = 0; // Reset only here, so a connection that delivers only errors counts as failed.
      this.#publish(message.topic, message);
    }
  }

  #publish(topic, message) {
    for (const listener of [...(this.#topics.get(topic) ?? [])]) {
      listener(message);
    }
  }

  #refreshAll() {
    for (const topic of [...this.#topics.keys()]) {
      this.#refresh(topic);
    }
  }

  /** Fetches by REST what the socket would have delivered. */
  async #refresh(topic) {
    try {
      if (topic === "pool") {
        this.#publish(topic, { topic, type: "pool", data: await get("pool") });
      } else if (topic.startsWith("miner:")) {
        this.#publish(topic, { topic, type: "miner", data: await get("miners/" + encode(topic.slice(6))) });
      } else {
        this.#publish(topic, { topic, type: "refresh" });
      }
    } catch (unreachable) {
      // The connection indicator already shows this.
    }
  }

  #resetIdleTimer(milliseconds) {
    clearTimeout(this.#idleTimer);
    this.#idleTimer = setTimeout(() => {
      const idleSocket = this.#socket;
      idleSocket?.close();
      if (idleSocket) {
        this.#handleClose(idleSocket);
      }
    }, milliseconds);
  }

  #handleClose(socket) {
    if (socket !== this.#socket) {
      return;
    }
    this.#disconnect();
    this.#failures += 1;
    if (this.#failures > FAILURES_BEFORE_POLLING && !this.#pollTimer) {
      this.#pollTimer = setInterval(() => this.#refreshAll(), POLL_MS);
      this.#refreshAll();
    }
    this.#onStateChange(this.#pollTimer ? "polling" : "reconnecting");
    const backoff = Math.min(MAX_BACKOFF_MS, INITIAL_BACKOFF_MS * 2 ** (this.#failures - 1));
    this.#retryTimer = setTimeout(() => this.#open(), backoff * (0.5 + Math.random() / 2));
  }

  #disconnect() {
    const socket = this.#socket;
    this.#socket = null;
    clearTimeout(this.#idleTimer);
    clearTimeout(this.#retryTimer);
    socket?.close();
  }
}
