// The failover history, and the explanation of one failover as this supervisor recorded it.

import { masterPath } from "./api.js";
import { badge, button, disclosure, element, note, table } from "./dom.js";
import { bytes, dateAndTime, duration, matches, time } from "./text.js";

const MAX_RECORDS = 1000;
const COLUMNS = [
  ["Began", "began"],
  "Master",
  ["Outcome", "outcome"],
  ["Cause", "cause.wide"],
  ["New master", "wide"],
  ["Duration", "number.wide"],
  ["Lost writes", "loss.wide"],
];
const CAUSES = {
  silence: "no valid reply to PING",
  refused: "connections refused or reset",
  "acts-as-replica": "the master became a replica",
  "restart-too-long": "the restart took too long",
  "came-back-empty": "restarted without its data",
  ordered: "requested by an operator",
  unseen: "not seen by this supervisor",
  "went-back": "restarted and lost data",
  "no-term": "the master had to be confirmed",
  isolated: "no replica could reach it",
  superseded: "the monitor line named its successor",
};
const OUTCOMES = {
  switched: ["ok", "switched"],
  kept: ["ok", "master kept"],
  stayed: ["warning", "no failover"],
  "under-way": ["warning", "under way"],
  interrupted: ["warning", "interrupted"],
  aborted: ["critical", "aborted"],
};
const MILESTONES = {
  down: "Marked as down",
  agreed: "Quorum reached",
  voted: "Voted",
  elected: "Leader elected",
  selected: "Replica chosen",
  promoted: "Replica promoted",
  saved: "Clients notified",
  switched: "Switched",
  restarted: "Master restarted",
  aborted: "Aborted",
};

const words = (wireName) => wireName.replaceAll("-", " ");
const cause = (code) => CAUSES[code] ?? words(code);
const outcome = (code) => badge(...(OUTCOMES[code] ?? ["advice", words(code)]));

function loss(certainty, lostBytes) {
  if (certainty === "exact") return lostBytes > 0 ? bytes(lostBytes) : "none";
  if (lostBytes > 0) return `at least ${bytes(lostBytes)}`;
  return certainty ? "unknown" : "–";
}

/** Replaces supervisor IDs with addresses. */
function named(record, text) {
  const names = [[record.supervisor, "this supervisor"], ...Object.entries(record.supervisors)];
  return names.reduce((result, [id, name]) => result.split(id).join(name), text);
}

function chart(record) {
  const moments = record.timeline.filter((moment) => moment.what in MILESTONES).slice(-12);
  const times = moments.map((moment) => Date.parse(moment.at));
  const start = moments[0]?.what === "down" && record.lastSignOfLife ? Date.parse(record.lastSignOfLife) : times[0];
  const percent = (millis) => `${(100 * millis) / Math.max(1, times.at(-1) - start)}%`;
  const steps = moments.map((moment, index) => {
    const from = times[index - 1] ?? start;
    const bar = element("span.bar");
    bar.style.marginLeft = percent(from - start);
    bar.style.width = percent(times[index] - from);
    return element("li.step", element("span", MILESTONES[moment.what]), bar, element("span.number", `${times[index] - start} ms`));
  });
  return element("ol", steps);
}

function decisions(record) {
  const item = (subject, text) => element("li", element("b", named(record, subject)), ` ${named(record, text)}`);
  const choice = ({ voter, candidate }) => (candidate === voter ? "itself" : candidate);
  const votes = record.votes.map((vote) => item(vote.voter, vote.candidate ? `voted for ${choice(vote)}` : `gave no vote (${words(vote.state)})`));
  const replicas = record.candidates.map(({ replica, judgement, reason }) => item(replica, `was ${words(judgement)}${reason && `: ${reason}`}`));
  const elsewhere = record.to && replicas.length === 0 && note("The leader has not said why it chose this replica; 'sentinel explain' asks it again.");
  return element("div", element("ul", replicas), element("ul", votes), elsewhere);
}

function timeline(record) {
  const start = Date.parse(record.timeline[0]?.at);
  const line = ({ at, what, subject, details }) =>
    element("li", element("time", `+${Date.parse(at) - start} ms`), element("span", element("b", words(what)), named(record, ` ${subject} ${details}`)));
  return element("ol.log", record.timeline.map(line), record.omitted > 0 && element("li.note", `${record.omitted} entries were omitted.`));
}

/** When the writes that may be missing were acknowledged. */
function lossWindow({ certainty, atLeastBytes, missingFrom, missingUntil }) {
  if ((certainty === "exact" && !atLeastBytes) || !(missingFrom || missingUntil)) return false;
  const from = missingFrom ? `after ${time(missingFrom)}` : "at any time";
  return note(`The old master accepted any missing writes ${from}${missingUntil ? ` and before ${time(missingUntil)}` : ", until it failed"}.`);
}

function explanation(record, began, open) {
  const key = `timeline ${record.id}`;
  // Beside the leader's proof, a count of unconfirmed bytes would only alarm.
  const isProven = /^no acknowledged write is lost|Only unconfirmed writes can be missing/.test(record.reason);
  const facts = [
    dateAndTime(began),
    `cause: ${cause(record.cause)}`,
    record.orderedBy && `by: ${record.orderedBy}`,
    record.outageMillis !== null && `duration: ${duration(record.outageMillis)}`,
    record.leader && `leader: ${named(record, record.leader)}`,
    !isProven && record.loss.certainty && `lost writes: ${loss(record.loss.certainty, record.loss.atLeastBytes)}`,
  ];
  const change = record.to ? `From ${record.from} to ${record.to}` : record.from;
  return element(
    "div.explanation",
    element("p", outcome(record.outcome), " ", element("b", change), record.reason && `: ${named(record, record.reason)}`),
    note(facts.filter(Boolean).join(" · ")),
    !isProven && lossWindow(record.loss),
    element("div.columns", chart(record), decisions(record)),
    disclosure(key, open.has(key), "Full timeline"),
    open.has(key) && timeline(record),
  );
}

function explained(name, { id, began }, { open, load }) {
  return load(masterPath(name, `explain?failover=${encodeURIComponent(id)}`), (record) => explanation(record, began, open));
}

export function lastFailover(name, page) {
  return page.load(masterPath(name, "history?count=2"), ({ items }) => [
    items.length === 0 ? note("None on record.") : explained(name, items[0], page),
    items.length > 1 && button("link", "filter", { filter: `"${name}"`, view: "failovers" }, "Earlier failovers"),
  ]);
}

function historyRow(item, page) {
  const key = `failover ${item.id} ${item.began}`;
  const isOpen = page.open.has(key);
  const row = element(
    "tr.row",
    { "data-do": "toggle", "data-target": key },
    element("th", { scope: "row" }, disclosure(key, isOpen, dateAndTime(item.began))),
    element("td", { title: item.master }, item.master),
    element("td", outcome(item.outcome)),
    element("td.wide", cause(item.cause)),
    element("td.wide", item["new-address"] || "–"),
    element("td.number.wide", item["outage-ms"] ? duration(Number(item["outage-ms"])) : "–"),
    element("td.wide", loss(item.loss, Number(item["lost-bytes-at-least"]))),
  );
  const cell = isOpen && element("td", { colspan: page.isNarrow ? 3 : COLUMNS.length }, explained(item.master, item, page));
  return element("tbody", { "data-key": key }, row, cell && element("tr.details", cell));
}

export function failoversView(page) {
  return page.load(`history?count=${MAX_RECORDS}`, ({ items }) => {
    const shown = items.filter((item) => matches(page.filter, [item.master, item["old-address"], item["new-address"], item.outcome, cause(item.cause)]));
    if (shown.length > 0) return table("failovers", COLUMNS, shown.map((item) => historyRow(item, page)));
    return element("p.caption", items.length > 0 ? "No failover matches the filter." : "No failover is on record.");
  });
}
