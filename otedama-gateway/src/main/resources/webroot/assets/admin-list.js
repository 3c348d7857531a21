// A panel of the console that lists an admin resource and has a button to add to it.
import { get } from "./api.js";
import { sectionWithControls } from "./parts.js";
import { DataTable } from "./table.js";

const REFRESH_MS = 15_000;

/** `addButton(refresh)` and `rowButton(row, refresh)` create the buttons. */
export function adminList(context, { title, path, empty, columns, addButton, rowButton }) {
  const actions = { label: "Actions", scope: "admin:write", spot: "f", number: true, cell: (row) => rowButton(row, refresh) };
  const table = new DataTable({ caption: "List of " + title, empty, columns: [...columns, actions] });
  let latestRequest = 0;
  const refresh = async () => {
    latestRequest += 1;
    const request = latestRequest;
    const { items, problem } = await get(path, context.signal).catch((failure) => ({ problem: failure }));
    if (request !== latestRequest) {
      return;
    }
    if (problem) {
      table.showMessage(problem.status === 403 ? "This needs the admin:read scope." : problem.message);
    } else {
      table.show(items);
    }
  };
  refresh();
  context.every(REFRESH_MS, () => table.inUse || refresh());
  return sectionWithControls(title, addButton(refresh), table.node);
}
