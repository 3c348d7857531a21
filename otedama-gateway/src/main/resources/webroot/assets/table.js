// Accessible tables that become compact rows on a phone, and paging through the API's lists.
import { get, hasScope, NO_STORE_MESSAGE, query } from "./api.js";
import { fill, h, setText, uniqueId } from "./dom.js";
import { signInPrompt } from "./parts.js";

export const PAGE_SIZES = [25, 50, 100];

/**
 * A table with a caption. A column is `{label, cell(row)}` and optionally:
 * - `number`, `wide` or `text`: right-aligned, truncated, or wrapping.
 * - `scope`: the column is left out for a credential that lacks it.
 * - `sort` and `initialOrder`: the API's name for sorting by it, and the initial direction.
 * - `question(row)` and `explain(row)`: a "Why?" button, and the text that it opens below the row.
 * - `spot`: its grid area in the phone layout. a|b, c|d and e|f are lines with a left and a right half, and g and h are full lines; a column without a
 *   spot is hidden there. `hint` shows the label, or a shorter one, before the value.
 */
export class DataTable {
  #columns;
  #body;
  #sortableHeaders = new Map();
  #empty;

  constructor({ caption, columns, empty, onSort }) {
    this.#columns = columns.filter(({ scope }) => !scope || hasScope(scope));
    this.#empty = empty;
    const captionId = uniqueId("caption");
    this.#body = h("tbody", { role: "rowgroup" });
    this.table = h("table", { class: "data cards", role: "table", "aria-labelledby": captionId },
      h("caption", { id: captionId, class: "hidden" }, caption),
      h("thead", { role: "rowgroup" }, h("tr", { role: "row" }, this.#columns.map((column) => this.#header(column, onSort)))),
      this.#body);
    this.node = h("div", { class: "table-scroll", role: "group", tabindex: "0", "aria-labelledby": captionId }, this.table);
    this.showMessage("Loading…");
  }

  #header(column, onSort) {
    const label = column.sort && onSort
      ? h("button", { type: "button", class: "sort", click: () => onSort(column) }, column.label)
      : column.label;
    const header = h("th", { scope: "col", role: "columnheader", class: this.#className(column), "data-spot": column.spot }, label);
    if (column.sort && onSort) {
      this.#sortableHeaders.set(column.sort, header);
      header.setAttribute("aria-sort", "none");
    }
    return header;
  }

  #className(column) {
    return (column.number ? "number" : "") + (column.wide ? " wide" : "") + (column.text ? " text" : "") + (column.sort ? " sortable" : "");
  }

  markSorted(sort, order) {
    for (const [key, header] of this.#sortableHeaders) {
      header.setAttribute("aria-sort", key !== sort ? "none" : order === "asc" ? "ascending" : "descending");
    }
  }

  showMessage(text, ...extra) {
    this.table.toggleAttribute("data-empty", true);
    fill(this.#body, h("tr", { role: "row" },
      h("td", { role: "cell", class: "empty", colspan: this.#columns.length }, text, extra)));
  }

  show(items, empty = this.#empty) {
    if (items.length === 0) {
      this.showMessage(empty);
      return;
    }
    this.table.toggleAttribute("data-empty", false);
    fill(this.#body, items.map((item) => this.#row(item)));
  }

  /** True while a row has the focus or an explanation is open; rows must not be replaced then. */
  get inUse() {
    return this.#body.contains(document.activeElement) || this.#body.querySelector(".explain") !== null;
  }

  #row(item) {
    const row = h("tr", { role: "row" });
    row.append(...this.#columns.map((column) => h("td", { role: "cell", class: this.#className(column), "data-label": column.label, "data-spot": column.spot },
      h("div", { class: "cell", "data-hint": column.hint === true ? column.label : column.hint }, column.cell(item), column.explain ? this.#explainButton(column, item, row) : null))));
    return row;
  }

  #explainButton(column, item, row) {
    const id = uniqueId("why");
    const question = column.question(item);
    const button = h("button", { type: "button", class: "why", "aria-expanded": "false", "aria-label": question, title: question }, "Why?");
    button.addEventListener("click", async () => {
      const openRow = document.getElementById(id);
      if (openRow) {
        openRow.remove();
        button.setAttribute("aria-expanded", "false");
        button.removeAttribute("aria-controls");
        return;
      }
      const text = h("p", { class: "explanation" }, "Loading…");
      row.after(h("tr", { role: "row", class: "explain", id }, h("td", { role: "cell", colspan: this.#columns.length },
        h("h3", null, question), text)));
      button.setAttribute("aria-expanded", "true");
      button.setAttribute("aria-controls", id);
      try {
        text.textContent = (await column.explain(item)) || "No explanation is available.";
      } catch (problem) {
        text.textContent = problem.message;
      }
    });
    return button;
  }
}

/** Pages through the list at `path`, or through whatever `read(parameters, cursor, signal)` resolves to as `{items, next}`. */
export class PagedTable {
  #read;
  #paged;
  #context;
  #table;
  #cursors = [null];
  #nextCursor = null;
  #latestRequest = 0;
  #loading = false;
  #refreshPending = false;
  #items = [];
  #rejected = false;
  #empty;
  #pager;
  #pageLabel;
  #previousButton;
  #nextButton;
  #sizeSelect;
  parameters;

  constructor(context, { path, read, caption, columns, empty, sort, order, limit = PAGE_SIZES[0], sizes = true, paged = true }) {
    this.#context = context;
    this.#read = read ?? ((parameters, cursor, signal) => get(query(path, { ...parameters, cursor }), signal));
    this.#paged = paged;
    this.#empty = empty;
    this.parameters = { limit, sort, order };
    this.#table = new DataTable({ caption, columns, empty, onSort: sort ? (column) => this.#sortBy(column) : null });
    this.#table.markSorted(sort, order);
    this.#pageLabel = h("span", { class: "page", role: "status" }, "Page 1");
    this.#previousButton = h("button", { type: "button", disabled: true, click: () => this.#turnPage(-1) }, "Previous");
    this.#nextButton = h("button", { type: "button", disabled: true, click: () => this.#turnPage(1) }, "Next");
    this.#sizeSelect = h("select", { change: (event) => this.setParameters({ limit: Number(event.target.value) }) },
      PAGE_SIZES.map((size) => h("option", { value: size, selected: size === limit }, String(size))));
    this.#pager = h("div", { class: "pager", role: "group", "aria-label": caption + ": pages" },
      sizes ? h("label", null, "Rows ", this.#sizeSelect) : null, this.#pageLabel, this.#previousButton, this.#nextButton);
    this.node = h("div", { class: "paged" }, this.#table.node, this.#pager);
    this.#updateControls();
  }

  /** Changes parameters and returns to the first page. */
  setParameters(parameters) {
    Object.assign(this.parameters, parameters);
    this.#cursors = [null];
    return this.load();
  }

  async #sortBy(column) {
    const { sort, order: previousOrder } = this.parameters;
    const reversed = this.parameters.order === "asc" ? "desc" : "asc";
    const order = this.parameters.sort === column.sort ? reversed : column.initialOrder ?? "asc";
    this.#table.markSorted(column.sort, order);
    await this.setParameters({ sort: column.sort, order });
    if (this.#rejected) {
      // An older server may not support this sort order.
      this.#table.markSorted(sort, previousOrder);
      await this.setParameters({ sort, order: previousOrder });
    }
  }

  #turnPage(step) {
    if (step > 0) {
      this.#cursors.push(this.#nextCursor);
    } else {
      this.#cursors.pop();
    }
    this.load().then(() => {
      const button = step > 0 ? this.#nextButton : this.#previousButton;
      (button.disabled ? this.#table.node : button).focus({ preventScroll: true });
      this.node.scrollIntoView({ block: "nearest" });
    });
  }

  /** Loads the current page. A `background` load does not replace rows while the visitor is using them. */
  async load(background = false) {
    this.#latestRequest += 1;
    const request = this.#latestRequest;
    this.#rejected = false;
    this.#loading = true;
    this.#refreshPending = false;
    this.#table.node.setAttribute("aria-busy", "true");
    try {
      const response = await this.#read(this.parameters, this.#cursors.at(-1), this.#context.signal);
      if (request === this.#latestRequest) {
        this.#context.reached();
      }
      if (request === this.#latestRequest && !(background && this.#table.inUse)) {
        this.#items = response.items ?? [];
        this.#nextCursor = response.next ?? null;
        this.#table.show(this.#items, this.parameters.search ? "Nothing matches this search." : this.#empty);
      }
    } catch (problem) {
      if (request === this.#latestRequest && !this.#context.signal.aborted) {
        this.#items = [];
        this.#nextCursor = null;
        this.#rejected = problem.status === 400;
        this.#showError(problem);
      }
    }
    if (request === this.#latestRequest) {
      this.#table.node.setAttribute("aria-busy", "false");
      this.#updateControls();
      this.#loading = false;
      if (this.#refreshPending) {
        this.refresh();
      }
    }
  }

  #showError(problem) {
    if (problem.isNoStore) {
      this.#table.showMessage(NO_STORE_MESSAGE);
    } else if (problem.isPrivate) {
      this.#table.showMessage(...signInPrompt(this.#context, problem));
    } else {
      this.#context.showError(problem);
      this.#table.showMessage(problem.message + " ", h("button", { type: "button", click: () => this.load() }, "Try again"));
    }
  }

  /**
   * Reloads the current page, unless the visitor is using it. A request in flight completes first; otherwise a pool that finds blocks
   * faster than it responds would never show any.
   */
  refresh() {
    if (!this.node.isConnected) {
      return Promise.resolve();
    }
    if (this.#loading) {
      this.#refreshPending = true;
      return Promise.resolve();
    }
    return this.#table.inUse ? Promise.resolve() : this.load(true);
  }

  #updateControls() {
    const isFirstPage = this.#cursors.length === 1;
    this.#previousButton.disabled = isFirstPage;
    this.#nextButton.disabled = this.#nextCursor === null;
    this.#pager.hidden = !this.#paged || (isFirstPage && this.#nextCursor === null && this.#items.length <= PAGE_SIZES[0]);
    setText(this.#pageLabel, "Page " + this.#cursors.length);
  }
}
