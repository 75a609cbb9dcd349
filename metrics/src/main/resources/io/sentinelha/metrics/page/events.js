// The live events. The stream is open only while they are shown, because browsers allow few connections.

import * as api from "./api.js";
import { element } from "./dom.js";
import { matches, time } from "./text.js";

const MAX_EVENTS = 500;

let events = [];
let stream = null;

/** Opens the stream unless it is open; the next call reopens one that has ended. */
export async function listen(onEvents) {
  if (stream) return;
  const own = (stream = new AbortController());
  let received = [];
  try {
    for await (const batch of api.events(own.signal)) {
      events = received = [...batch.reverse(), ...received].slice(0, MAX_EVENTS);
      onEvents();
    }
  } catch (failure) {
    // Without a response the status request fails too, and the page reports that.
    if (failure.cause) events = [{ timeMillis: Date.now(), event: "No live events:", details: failure.message }];
  }
  if (stream === own) stream = null;
}

export function stopListening() {
  stream?.abort();
  stream = null;
}

export function eventsView({ filter, isOffline }) {
  const lines = events
    .filter(({ event, details }) => matches(filter, [event, details]))
    .map(({ timeMillis, event, details }) =>
      element("li", { "data-key": `${timeMillis} ${event} ${details}` }, element("time", time(timeMillis)), element("span", element("b", event), ` ${details}`)),
    );
  return lines.length > 0 ? element("ol.log", { "aria-label": "Events, newest first" }, lines) : element("p.caption", isOffline ? "The events cannot be loaded now." : "No recent events.");
}
