// How the data nodes of the filtered masters are spread over versions and zones.

import { button, element, table } from "./dom.js";
import { filtered, versionOf } from "./masters.js";

function tally(title, nodes, property) {
  const totals = new Map();
  for (const node of nodes) {
    const value = property(node) ?? "";
    if (!totals.has(value)) totals.set(value, { master: 0, replica: 0, down: 0 });
    totals.get(value)[node.role]++;
    if (node.state === "down") totals.get(value).down++;
  }
  const rows = [...totals]
    .sort(([a], [b]) => !a - !b || a.localeCompare(b, "en", { numeric: true }))
    .map(([value, { master, replica, down }]) =>
      element(
        "tr.row",
        element("th", { scope: "row" }, value ? button("link", "filter", { filter: value }, value) : "unknown"),
        element("td.number", master),
        element("td.number", replica),
        element(down > 0 ? "td.number.short" : "td.number", down),
      ),
    );
  return table("tally", [title, ["Masters", "number"], ["Replicas", "number"], ["Down", "number"]], element("tbody", rows));
}

export function inventoryView({ status, filter }) {
  const nodes = filtered(status.masters, filter).flatMap((master) => master.nodes);
  if (nodes.length === 0) return element("p.caption", "No master matches the filter.");
  return element("div.columns", tally("Version", nodes, versionOf), tally("Zone", nodes, (node) => node.zone));
}
