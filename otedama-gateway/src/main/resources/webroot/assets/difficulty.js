// Pins a worker's share difficulty, or returns it to vardiff.
import { put, remove } from "./api.js";
import { actionButton } from "./ask.js";
import { h } from "./dom.js";
import { textField } from "./fields.js";
import { encode, safeName, sanitize } from "./format.js";
import { section } from "./parts.js";

export function difficultyPanel() {
  const path = (worker) => "admin/workers/" + encode(worker) + "/difficulty";
  const workerField = () => textField({ name: "worker", label: "Worker", hint: "Its full name, as its page shows it: ACCOUNT.rig1." });
  const result = ({ name, fixedDifficulty }) => h("p", null, safeName(name), fixedDifficulty ? " is pinned to difficulty " + sanitize(fixedDifficulty) + "." : " uses vardiff again.");
  return section("Worker difficulty",
    h("p", null, "A pinned difficulty replaces vardiff for one worker until you release it."),
    h("p", { class: "toolbar" },
      actionButton("Pin a difficulty", "pin", () => ({
        title: "Pin a difficulty",
        text: "Applies from the worker's next job. The pool's minimum and maximum difficulty still apply.",
        fields: [workerField(), textField({ name: "difficulty", label: "Difficulty", inputmode: "decimal" })],
        run: ({ worker, difficulty }) => put(path(worker), { difficulty }),
        result,
      })),
      actionButton("Return to vardiff", "unpin", () => ({
        title: "Return a worker to vardiff",
        text: "Removes the difficulty that you pinned.",
        fields: [workerField()],
        run: ({ worker }) => remove(path(worker)),
        result,
      }))));
}
