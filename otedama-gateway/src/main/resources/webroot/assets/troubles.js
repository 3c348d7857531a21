// What is wrong, on top of every page: cause, remedy and since when. The pool's health is asked, since it answers when nothing else does.
import { get, token } from "./api.js";
import { h, redraw } from "./dom.js";
import { plain, time } from "./format.js";

const AGAIN_MS = 10_000;
const HEALTH = "../../health/live";
const STATES = { NEW: "not mining here", STARTING: "starting", DRAINING: "stopping", STOPPED: "stopped", FAILED: "failed" };

function stateWord({ state, hasWork }) {
  return STATES[state] ?? (hasWork === false ? "no work" : "running");
}

/** Keeps `node` current; `told(state)` hears the word for the pool's state, or null when the pool does not answer. */
export function followTroubles(node, told) {
  let heardAt = 0;
  let details = new Map();
  const key = (one) => one.component + "\n" + one.cause;
  const show = (health) => {
    const troubles = (health.troubles ?? []).map((one) => ({ ...one, detail: token() ? details.get(key(one)) : "" }));
    told(stateWord(health));
    redraw(node, troubles, () => troubles.map(trouble));
  };
  const ask = async () => {
    try {
      const health = await get(HEALTH);
      details = new Map((health.troubles ?? []).map((one) => [key(one), one.detail]));
      show(health);
    } catch (problem) {
      if (problem.isTemporary) {
        told(null);
      }
    }
  };
  // only a token gets the details; without one, the pool's own messages say all while they come
  setInterval(() => document.hidden || (!token() && Date.now() - heardAt < AGAIN_MS) || ask(), AGAIN_MS);
  return {
    ask,
    show(pool) {
      heardAt = Date.now();
      show(pool);
    },
  };
}

function trouble(one) {
  return h("div", { class: "trouble", "data-status": plain(one.status) },
    h("p", null, h("strong", null, one.status === "DOWN" ? "Down: " : "Warning: ", plain(one.cause), "."), " ", plain(one.remedy)),
    h("p", { class: "trouble-more" }, plain(one.detail || one.component), one.sinceAt ? [" · began ", time(one.sinceAt)] : null));
}
