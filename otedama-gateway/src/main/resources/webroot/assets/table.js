// Accessible tables that become compact rows on a phone, and paging through the API's lists.
import { get, NO_STORE, query } from "./api.js";
import { fill, h, setText, uniqueId } from "./dom.js";
import { whyPrivate } from "./parts.js";

export const PAGE_SIZES = [25, 50, 100];

/**
 * A table with a caption. A column is `{label, cell(row)}` and optionally:
 * - `number`, `wide` or `text`: right-aligned, truncated, or wrapping.
 * - `sort` and `first`: the API's name for sorting by it, and the initial direction.
 * - `question(row)` and `explain(row)`: a "Why?" button, and the text that it opens below the row.
 * - `spot`: its place in a phone's row. a|b, c|d and e|f are lines with a left and a right half, and g is a full line; a column without a
 *   spot is hidden there. `hint` shows the label, or a shorter one, before the value.
 */
export class DataTable {
  #columns;
  #body;
  #heads = new Map();
  #empty;

  constructor({ caption, columns, empty, onSort }) {
    this.#columns = columns;
    this.#empty = empty;
    const captionId = uniqueId("caption");
    this.#body = h("tbody", { role: "rowgroup" });
    this.table = h("table", { class: "data cards", role: "table", "aria-labelledby": captionId },
      h("caption", { id: captionId, class: "hidden" }, caption),
      h("thead", { role: "rowgroup" }, h("tr", { role: "row" }, columns.map((column) => this.#head(column, onSort)))),
      this.#body);
    this.node = h("div", { class: "table-scroll", role: "group", tabindex: "0", "aria-labelledby": captionId }, this.table);
    this.message("Loading…");
  }

  #head(column, onSort) {
    const label = column.sort && onSort
      ? h("button", { type: "button", class: "sort", click: () => onSort(column) }, column.label)
      : column.label;
    const head = h("th", { scope: "col", role: "columnheader", class: this.#class(column), "data-spot": column.spot }, label);
    if (column.sort && onSort) {
      this.#heads.set(column.sort, head);
      head.setAttribute("aria-sort", "none");
    }
    return head;
  }

  #class(column) {
    return (column.number ? "number" : "") + (column.wide ? " wide" : "") + (column.text ? " text" : "") + (column.sort ? " sortable" : "");
  }

  sorted(sort, order) {
    for (const [key, head] of this.#heads) {
      head.setAttribute("aria-sort", key !== sort ? "none" : order === "asc" ? "ascending" : "descending");
    }
  }

  message(text, ...more) {
    this.table.toggleAttribute("data-empty", true);
    fill(this.#body, h("tr", { role: "row" },
      h("td", { role: "cell", class: "empty", colspan: this.#columns.length }, text, more)));
  }

  show(items, empty = this.#empty) {
    if (items.length === 0) {
      this.message(empty);
      return;
    }
    this.table.toggleAttribute("data-empty", false);
    fill(this.#body, items.map((item) => this.#row(item)));
  }

  /** True while the visitor has the focus or an explanation in it; rows must not be replaced then. */
  get inUse() {
    return this.#body.contains(document.activeElement) || this.#body.querySelector(".explain") !== null;
  }

  #row(item) {
    const row = h("tr", { role: "row" });
    row.append(...this.#columns.map((column) => h("td", { role: "cell", class: this.#class(column), "data-label": column.label, "data-spot": column.spot },
      h("div", { class: "cell", "data-hint": column.hint === true ? column.label : column.hint }, column.cell(item), column.explain ? this.#why(column, item, row) : null))));
    return row;
  }

  #why(column, item, row) {
    const id = uniqueId("why");
    const question = column.question(item);
    const button = h("button", { type: "button", class: "why", "aria-expanded": "false", "aria-label": question, title: question }, "Why?");
    button.addEventListener("click", async () => {
      const open = document.getElementById(id);
      if (open) {
        open.remove();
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
  #next = null;
  #asked = 0;
  #busy = false;
  #outdated = false;
  #items = [];
  #refused = false;
  #empty;
  #pager;
  #page;
  #back;
  #forth;
  #size;
  parameters;

  constructor(context, { path, read, caption, columns, empty, sort, order, limit = PAGE_SIZES[0], sizes = true, paged = true }) {
    this.#context = context;
    this.#read = read ?? ((parameters, cursor, signal) => get(query(path, { ...parameters, cursor }), signal));
    this.#paged = paged;
    this.#empty = empty;
    this.parameters = { limit, sort, order };
    this.#table = new DataTable({ caption, columns, empty, onSort: sort ? (column) => this.#sortBy(column) : null });
    this.#table.sorted(sort, order);
    this.#page = h("span", { class: "page", role: "status" }, "Page 1");
    this.#back = h("button", { type: "button", disabled: true, click: () => this.#turn(-1) }, "Previous");
    this.#forth = h("button", { type: "button", disabled: true, click: () => this.#turn(1) }, "Next");
    this.#size = h("select", { change: (event) => this.set({ limit: Number(event.target.value) }) },
      PAGE_SIZES.map((size) => h("option", { value: size, selected: size === limit }, String(size))));
    this.#pager = h("div", { class: "pager", role: "group", "aria-label": caption + ": pages" },
      sizes ? h("label", null, "Rows ", this.#size) : null, this.#page, this.#back, this.#forth);
    this.node = h("div", { class: "paged" }, this.#table.node, this.#pager);
    this.#controls();
  }

  /** Changes parameters and returns to the first page. */
  set(parameters) {
    Object.assign(this.parameters, parameters);
    this.#cursors = [null];
    return this.load();
  }

  async #sortBy(column) {
    const { sort, order: before } = this.parameters;
    const turned = this.parameters.order === "asc" ? "desc" : "asc";
    const order = this.parameters.sort === column.sort ? turned : column.first ?? "asc";
    this.#table.sorted(column.sort, order);
    await this.set({ sort: column.sort, order });
    if (this.#refused) {
      // An older server may not support this sort order.
      this.#table.sorted(sort, before);
      await this.set({ sort, order: before });
    }
  }

  #turn(step) {
    if (step > 0) {
      this.#cursors.push(this.#next);
    } else {
      this.#cursors.pop();
    }
    this.load().then(() => {
      const button = step > 0 ? this.#forth : this.#back;
      (button.disabled ? this.#table.node : button).focus({ preventScroll: true });
      this.node.scrollIntoView({ block: "nearest" });
    });
  }

  /** `unasked` marks a background refresh, which leaves rows alone while the visitor is using them. */
  async load(unasked = false) {
    this.#asked += 1;
    const mine = this.#asked;
    this.#refused = false;
    this.#busy = true;
    this.#outdated = false;
    this.#table.node.setAttribute("aria-busy", "true");
    try {
      const answer = await this.#read(this.parameters, this.#cursors.at(-1), this.#context.signal);
      if (mine === this.#asked) {
        this.#context.reached();
      }
      if (mine === this.#asked && !(unasked && this.#table.inUse)) {
        this.#items = answer.items ?? [];
        this.#next = answer.next ?? null;
        this.#table.show(this.#items, this.parameters.search ? "Nothing matches this search." : this.#empty);
      }
    } catch (problem) {
      if (mine === this.#asked && !this.#context.signal.aborted) {
        this.#items = [];
        this.#next = null;
        this.#refused = problem.status === 400;
        this.#fail(problem);
      }
    }
    if (mine === this.#asked) {
      this.#table.node.setAttribute("aria-busy", "false");
      this.#controls();
      this.#busy = false;
      if (this.#outdated) {
        this.refresh();
      }
    }
  }

  #fail(problem) {
    if (problem.isNoStore) {
      this.#table.message(NO_STORE);
    } else if (problem.isPrivate) {
      this.#table.message(...whyPrivate(this.#context, problem));
    } else {
      this.#context.failed(problem);
      this.#table.message(problem.message + " ", h("button", { type: "button", click: () => this.load() }, "Try again"));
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
    if (this.#busy) {
      this.#outdated = true;
      return Promise.resolve();
    }
    return this.#table.inUse ? Promise.resolve() : this.load(true);
  }

  #controls() {
    const first = this.#cursors.length === 1;
    this.#back.disabled = first;
    this.#forth.disabled = this.#next === null;
    this.#pager.hidden = !this.#paged || (first && this.#next === null && this.#items.length <= PAGE_SIZES[0]);
    setText(this.#page, "Page " + this.#cursors.length);
  }
}
