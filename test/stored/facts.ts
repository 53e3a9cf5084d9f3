import { basename } from "node:path";

/** True for times and sentences, which may differ from release to release. The `message` of a channel is a value. */
function isFree(name: string, value: unknown): boolean {
  if (name === "seconds" || name === "notes") return true;
  // The stages of a proof count its work, and its assumptions are sentences.
  if (name === "stages" || name === "assumptions") return true;
  return (
    ["reason", "message", "hint", "report", "cause", "advice", "flaw", "draft"].includes(name) &&
    typeof value === "string"
  );
}

/** The facts of an older document that a newer one lacks or contradicts, by their places. The newer one may have more members. */
export function missingFacts(then: unknown, now: unknown, place = ""): string[] {
  if (!isObject(then)) return Object.is(then, now) ? [] : [`${place}: was ${print(then)}, is ${print(now)}`];
  if (!isObject(now) || Array.isArray(then) !== Array.isArray(now)) return [`${place}: is ${print(now)}`];
  if (Array.isArray(then) && Array.isArray(now) && then.length !== now.length) {
    return [`${place}: had ${then.length} items, has ${now.length}`];
  }
  return Object.entries(then).flatMap(([name, value]) =>
    isFree(name, value) || (name === "advice" && hasLines(value) && hasLines(now[name]))
      ? []
      : missingFacts(value, now[name], `${place}.${name}`),
  );
}

/** A later release may find other lemmas, and shorter traces. */
const FOUND = ["lemmas", "trace", "counterexample", "why", "uses", "walks"];

/** Keeps of what proofs and random walks have found only its kind, or the kinds of its members. */
export function withoutFound(document: unknown): unknown {
  const kindOf = (value: unknown): string => (Array.isArray(value) ? "array" : typeof value);
  const outline = (value: unknown) =>
    isObject(value) && !Array.isArray(value)
      ? Object.fromEntries(Object.entries(value).map(([name, each]) => [name, kindOf(each)]))
      : kindOf(value);
  return JSON.parse(JSON.stringify(document, (name, value) => (FOUND.includes(name) ? outline(value) : value)));
}

/** Returns the file and the name of each case of a JUnit report, and whether it fails. Leaves out skipped cases. */
export function casesOf(report: string): [file: string, name: string, hasFailed: boolean][] {
  const all = [...report.matchAll(/<testcase ([^>]*?)(?:\/>|>(.*?)<\/testcase>)/gs)];
  const ran = all.filter(([, , body = ""]) => !body.includes("<skipped"));
  return ran.map(([, head = "", body = ""]) => {
    const attribute = (name: string) => new RegExp(`\\b${name}="(.*?)"`).exec(head)?.[1] ?? "";
    return [basename(attribute("file")), attribute("name"), /<failure|<error/.test(body)];
  });
}

function hasLines(value: unknown): boolean {
  return Array.isArray(value) && value.length > 0 && value.every((line) => typeof line === "string");
}

function isObject(value: unknown): value is Record<string, unknown> {
  return typeof value === "object" && value !== null;
}

function print(value: unknown): string {
  return value === undefined ? "missing" : JSON.stringify(value);
}
