// The dialog of an operator's action: a form, then an optional preview, then an optional result. An error is shown in the dialog, under its
// field if it has one, so nothing that was typed is lost.
import { hasScope } from "./api.js";
import { fill, h, setText, uniqueId } from "./dom.js";
import { asInvalidInput, clearFieldErrors, readFields, showFieldError } from "./fields.js";
import { sanitize, withFullStop } from "./format.js";

const OUTCOME_UNKNOWN = "The pool did not confirm this request, so it may or may not have been carried out. ";

/**
 * A button that opens a dialog. `order` identifies the action in the markup. `describe()` is called at each click, so that every dialog
 * starts with fresh fields, and returns:
 * - `title`, `text` and `fields` (see fields.js), and `action` if the confirming button should not repeat `label`.
 * - `preview(values)`, optional: resolves to `{summary, request}`. The summary is shown, and `run` receives that request unchanged.
 * - `run(request)`: performs the action. Without a preview it receives the fields' values.
 * - `result(response)`, optional: what to show afterwards. Without it the dialog closes.
 * - `ifUnconfirmed`, for an action that is unsafe to repeat: how to find out whether it was carried out. No retry is offered then.
 *
 * The button is hidden from a credential that lacks its `scope`, unless that is null.
 */
export function actionButton(label, order, describe, { primary, subject, scope = "admin:write" } = {}) {
  const open = () => new ActionDialog({ action: label, ...describe() }).open();
  return h("button", { type: "button", hidden: scope !== null && !hasScope(scope), class: primary ? "primary" : null, "data-order": order, "aria-label": subject ? label + " " + sanitize(subject) : null, click: open }, label);
}

class ActionDialog {
  #options;
  #dialog;
  #inputs;
  #summary = h("div", { class: "summary", tabindex: "-1" });
  #error = h("p", { class: "error", role: "alert" });
  #backButton = h("button", { type: "button", click: () => this.#onBack() });
  // The second click of a double click would confirm a preview that nobody has read.
  #submitButton = h("button", { type: "submit", class: "primary", click: (event) => event.detail > 1 && event.preventDefault() });
  #onBack;
  #onSubmit;
  #busy = false;

  constructor({ fields = [], ...options }) {
    this.#options = { fields: fields.filter(Boolean), ...options };
    const titleId = uniqueId("ask");
    this.#inputs = h("div", { class: "fields" }, h("p", null, options.text), this.#options.fields.map((field) => field.node));
    const submit = (event) => {
      event.preventDefault();
      this.#submit();
    };
    this.#dialog = h("dialog", { class: "ask", "aria-labelledby": titleId, close: () => this.#dialog.open || this.#dialog.remove(), cancel: (event) => this.#busy && event.preventDefault() },
      h("form", { class: "dialog", submit }, h("h2", { id: titleId }, options.title), this.#inputs, this.#summary, this.#error,
        h("div", { class: "dialog-buttons" }, this.#backButton, this.#submitButton)));
  }

  open() {
    this.#showForm();
    this.#reveal();
    if (this.#options.preview && this.#options.fields.length === 0) {
      this.#submit();
    }
  }

  /** Browsers let a second Escape close even a busy dialog, so it is opened again to show an outcome. */
  #reveal() {
    if (!this.#dialog.open) {
      document.body.append(this.#dialog);
      this.#dialog.showModal();
    }
  }

  async #submit() {
    if (this.#busy || !this.#onSubmit) {
      return;
    }
    this.#setBusy(true);
    setText(this.#error, "");
    clearFieldErrors(this.#inputs);
    try {
      await this.#onSubmit();
    } catch (problem) {
      this.#showError(problem);
    } finally {
      this.#setBusy(false);
    }
  }

  #showError(problem) {
    const rejected = this.#inputs.hidden ? [] : (problem.errors ?? []).map((error) => asInvalidInput(this.#inputs, error));
    const shown = rejected.length > 0 && rejected.every(Boolean) ? rejected : [problem];
    this.#reveal();
    if (shown[0].input) {
      shown.map(showFieldError)[0].scrollIntoView({ block: "nearest" });
      shown[0].input.focus();
    } else {
      setText(this.#error, sanitize(problem.message));
      this.#error.scrollIntoView({ block: "nearest" });
    }
  }

  /** The buttons are not `disabled`, which would drop the keyboard focus. */
  #setBusy(busy) {
    this.#busy = busy;
    [this.#backButton, this.#submitButton].forEach((button) => button.setAttribute("aria-disabled", String(busy)));
  }

  /** `back` and `submit` are `[label, handler]`; a step without `submit` is the last. */
  #showStep(step, back, submit) {
    this.#dialog.dataset.step = step;
    this.#inputs.hidden = step !== "form";
    this.#summary.hidden = step === "form";
    setText(this.#error, "");
    setText(this.#backButton, back[0]);
    this.#onBack = () => this.#busy || back[1]();
    setText(this.#submitButton, submit?.[0] ?? "");
    this.#submitButton.hidden = !submit;
    this.#onSubmit = submit?.[1];
  }

  /** Focuses the text rather than a button, so that it is read out and a held Enter key confirms nothing. */
  #showSummary(...children) {
    this.#reveal();
    fill(this.#summary, children).focus();
  }

  #showForm() {
    const { fields, preview, action } = this.#options;
    this.#showStep("form", ["Back", () => this.#dialog.close()],
      preview ? ["Preview", async () => this.#showPreview(await preview(readFields(fields)))] : [action, () => this.#run(readFields(fields))]);
  }

  #showPreview({ summary, request }) {
    const { fields, action, text } = this.#options;
    this.#showStep("preview", ["Back", () => (fields.length > 0 ? this.#showForm() : this.#dialog.close())], [action, () => this.#run(request)]);
    this.#showSummary(h("p", null, h("strong", null, "Preview."), " Nothing has been changed yet."), fields.length === 0 ? h("p", null, text) : null, summary);
  }

  async #run(request) {
    const { run, result, ifUnconfirmed } = this.#options;
    let response;
    try {
      response = await run(request);
    } catch (problem) {
      // A conflict is also how the pool reports a ledger write that timed out.
      if (ifUnconfirmed && (problem.isOutcomeUnknown || problem.status === 409)) {
        this.#showLastStep("unconfirmed", h("p", { class: "trouble" }, problem.isOutcomeUnknown ? OUTCOME_UNKNOWN : withFullStop(sanitize(problem.message)) + " ", ifUnconfirmed));
        return;
      }
      throw problem.isOutcomeUnknown ? new Error(OUTCOME_UNKNOWN + "It is safe to send it again from this dialog.") : problem;
    }
    if (result) {
      this.#showLastStep("result", result(response));
    } else {
      this.#dialog.close();
    }
  }

  #showLastStep(step, content) {
    this.#showStep(step, ["Close", () => this.#dialog.close()]);
    this.#showSummary(content);
  }
}
