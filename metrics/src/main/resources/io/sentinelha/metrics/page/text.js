// Formats figures, and matches the filter.

export function duration(millis) {
  if (millis < 1000) return `${millis} ms`;
  if (millis < 10_000) return `${(millis / 1000).toFixed(1)} s`;
  if (millis < 120_000) return `${Math.floor(millis / 1000)} s`;
  if (millis < 7_200_000) return `${Math.floor(millis / 60_000)} min`;
  if (millis < 172_800_000) return `${Math.floor(millis / 3_600_000)} h`;
  return `${Math.floor(millis / 86_400_000)} days`;
}

export function bytes(count) {
  const power = Math.min(3, Math.floor(Math.log2(Math.max(1, count)) / 10));
  return power === 0 ? `${count} B` : `${(count / 1024 ** power).toFixed(1)} ${"KMG"[power - 1]}iB`;
}

const twoDigits = (...numbers) => numbers.map((number) => String(number).padStart(2, "0"));

/** Times are in UTC, as in the command line's output. */
export function time(moment) {
  const date = new Date(moment);
  return `${twoDigits(date.getUTCHours(), date.getUTCMinutes(), date.getUTCSeconds()).join(":")} UTC`;
}

export function dateAndTime(moment) {
  const date = new Date(moment);
  if (Number.isNaN(date.getTime())) return "unknown time";
  return `${twoDigits(date.getUTCFullYear(), date.getUTCMonth() + 1, date.getUTCDate()).join("-")} ${time(date)}`;
}

export const plural = (count, noun) => `${count} ${noun}${count === 1 ? "" : "s"}`;

/** Whether each word of the filter occurs in one of the values, ignoring case. A word in double quotes must be a whole value. */
export function matches(filter, values) {
  const all = values.flat(Infinity).map((value) => String(value ?? "").toLowerCase());
  const has = (word) => (/^".+"$/.test(word) ? all.includes(word.slice(1, -1)) : all.some((value) => value.includes(word)));
  return filter.toLowerCase().split(/\s+/).every(has);
}
