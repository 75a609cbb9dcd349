// The table of masters, and the details of an open row.

import { takesCommands } from "./api.js";
import { badge, button, disclosure, element, note, table } from "./dom.js";
import { lastFailover } from "./failovers.js";
import { STATES, findingItem, isFault, isPrimary, roleOf } from "./problems.js";
import { bytes, duration, matches, plural } from "./text.js";

const COLUMNS = [
  ["Master", "name"],
  ["State", "state"],
  ["Address", "address.wide"],
  ["Replicas", "number"],
  ["Lag", "number.wide"],
  ["Voters", "number.wide"],
  ["Zone", "zone.wide"],
  ["Version", "wide"],
];

export const masterKey = (name) => `master ${name}`;
export const replicasOf = (master) => master.nodes.filter((node) => node.role === "replica");
export const versionOf = (node) => node.version?.replace(/^the /, "");

const searchable = (master) => [
  master.name,
  STATES[master.health.rank],
  master.pausedMillis !== null ? "paused" : "",
  isPrimary(master) ? "" : master.role,
  master.nodes.map((node) => [node.address, node.zone, node.version]),
  master.proxies?.map((proxy) => proxy.address),
  master.findings.filter(isFault).map((finding) => [finding.code, finding.subject]),
];

export const filtered = (masters, filter) => masters.filter((master) => matches(filter, searchable(master)));

const ratio = (good, all) => element(good < Math.max(1, all) ? "span.short" : "span", `${good}/${all}`);

function row(master, isOpen) {
  const replicas = replicasOf(master);
  const lags = replicas.map((node) => node.lagBytes).filter((lag) => lag !== null);
  const versions = [...new Set(master.nodes.map(versionOf).filter(Boolean))].join(", ");
  const key = masterKey(master.name);
  return element(
    "tr.row",
    { "data-do": "toggle", "data-target": key },
    element("th", { scope: "row", title: master.name }, disclosure(key, isOpen, master.name)),
    element(
      "td",
      badge(master.health.severity, STATES[master.health.rank]),
      !isPrimary(master) && badge("advice", master.role),
      master.pausedMillis !== null && badge("advice", "paused"),
      master.findings.some(({ code, note }) => note && code === "not-compared") && badge("advice", "not fully checked"),
    ),
    element("td.wide", { title: master.address }, master.address),
    element("td.number", ratio(replicas.filter((node) => node.state === "ok").length, replicas.length)),
    element("td.number.wide", lags.length > 0 ? bytes(Math.max(...lags)) : "–"),
    element("td.number.wide", ratio(master.usable, master.voters)),
    element("td.wide", master.nodes[0]?.zone ?? "–"),
    element("td.wide", { title: versions }, versions || "–"),
  );
}

function member(tone, name, state, ...facts) {
  const title = element("div", element("b", name), element("p.note", facts.filter(Boolean).join(" · ")));
  return element("li.member", title, badge(tone, state));
}

function dataNode(node, master) {
  const shouldWrite = node.role === "master" && isPrimary(master);
  const lag = node.lagBytes !== null && `lag ${bytes(node.lagBytes)}`;
  const facts = [node.role, node.zone, versionOf(node), lag, node.priority === 0 && "priority 0"];
  if (node.secondMaster) return member("critical", node.address, "takes writes", ...facts);
  if (node.state === "ok" && shouldWrite && !master.health.writable) return member("critical", node.address, "not writable", ...facts);
  if (node.state === "ok") return member("ok", node.address, "up", ...facts);
  const state = node.state === "unlinked" ? "not replicating" : node.state;
  return member(node.role === "master" ? "critical" : "warning", node.address, state, ...facts);
}

function supervisor({ address, id, zone, state, findsMasterDown }) {
  const facts = [id.slice(0, 8), zone, findsMasterDown && state !== "down" && "sees the master down"];
  return member(state === "ok" ? "ok" : "warning", address, state === "ok" ? "up" : state, ...facts);
}

const proxy = ({ address, zone, clients }) => member("ok", address, "up", zone, plural(clients, "client"));

const part = (className, title, ...children) => element(`section.${className}`, element("h3", title), children);

const GUARANTEE = { "in-effect": "in effect", unverified: "in effect as far as checked", "not-in-effect": "NOT in effect" };

function guarantee({ health, replicaSet }) {
  const state = element(health.lossless === "not-in-effect" ? "b.short" : "b", GUARANTEE[health.lossless]);
  const stay = replicaSet?.whyMembersStay ? `. No member can leave, because ${replicaSet.whyMembersStay}` : "";
  return [
    element("p", "Lossless: ", state, health.losslessReason && ` (${health.losslessReason})`),
    replicaSet?.inSync > 0 && element("p", `Replica set: ${replicaSet.inSync} of ${replicaSet.members.length} members in sync${stay}`),
  ];
}

function readiness(master) {
  const { health, forecast, settings } = master;
  const writable = element(health.writable ? "b" : "b.short", health.writable ? "yes" : "no");
  const outlook = element(forecast.writable ? "b" : "b.short", forecast.text);
  return [
    isPrimary(master) ? element("p", "Clients can write: ", writable) : element("p", `This group is ${roleOf(master)}.`),
    master.state === "ok" && element("p", "If the master failed now, ", outlook, "."),
    Boolean(health.lossless) && guarantee(master),
    note(`Quorum ${settings.quorum} · down after ${duration(settings["down-after-milliseconds"])} · epoch ${master.epoch}`),
    note(`Write safety: ${settings["write-safety"]}`),
  ];
}

function commands({ name, pausedMillis }) {
  const isPaused = pausedMillis !== null;
  const pause = isPaused && note(`Automatic failover is paused for another ${duration(pausedMillis)}.`);
  if (!takesCommands) return element("div.buttons", note("This page can only view. For switchovers and pauses, set metrics-token-file."), pause);
  return element(
    "div.buttons",
    button("", "command", { name, command: "switchover" }, "Switch over…"),
    button("", "command", { name, command: isPaused ? "resume" : "pause" }, isPaused ? "Resume failover…" : "Pause failover…"),
    pause,
  );
}

function details(master, { status, open, load, isSmall }) {
  const self = { address: "This supervisor", id: status.id, zone: status.zone, state: "ok", findsMasterDown: master.state !== "ok" };
  // With few masters, the list of problems is right above.
  const faults = isSmall ? [] : master.findings.filter(isFault);
  const advice = master.findings.filter((finding) => !isFault(finding));
  const adviceKey = `advice ${master.name}`;
  return [
    commands(master),
    element("ol", faults.map(findingItem)),
    element(
      "div.columns",
      part("nodes", "Data nodes", element("ul", master.nodes.map((node) => dataNode(node, master)))),
      part("supervisors", "Supervisors", element("ul", [self, ...master.supervisors].map(supervisor))),
      master.proxies?.length > 0 && part("proxies", "Proxies", element("ul", master.proxies.map(proxy))),
      part("forecast", "Readiness", readiness(master)),
    ),
    part("failover", "Last failover", lastFailover(master.name, { open, load })),
    advice.length > 0 && disclosure(adviceKey, open.has(adviceKey), plural(advice.length, "recommendation")),
    open.has(adviceKey) && element("ol", advice.map(findingItem)),
  ];
}

export function mastersView(page) {
  const all = page.status.masters;
  const shown = filtered(all, page.filter).filter((master) => !page.state || STATES[master.health.rank] === page.state);
  const bodies = shown.map((master) => {
    const isOpen = page.open.has(masterKey(master.name));
    const cell = isOpen && element("td", { colspan: page.isNarrow ? 3 : COLUMNS.length }, details(master, page));
    return element("tbody", { "data-key": master.name }, row(master, isOpen), cell && element("tr.details", cell));
  });
  const isFiltered = page.filter || page.state;
  return [
    isFiltered && element("p.caption", `${shown.length} of ${plural(all.length, "master")}. `, button("link", "filter", { filter: "" }, "Show all")),
    shown.length > 0 && table("masters", COLUMNS, bodies),
  ];
}
