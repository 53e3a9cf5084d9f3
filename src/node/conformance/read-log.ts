import { limits } from "../../core/base/limits.js";
import { UNDECODABLE } from "../../core/base/source.js";
import { groupDigits } from "../../core/report/phrases.js";
import { sanitize, truncate } from "../../core/report/printable-text.js";
import { attempt } from "../attempt.js";
import { decodeStream } from "../decode-text.js";
import { undecodableLine } from "../errors.js";
import { hintFor, malformedLog, quote, unknownInLog } from "./errors.js";
import { ACTION, PICKS } from "./itf-paths.js";
import { isObject, type Members } from "./plain-values.js";

/** A line of a log, or a state of an ITF trace. */
export interface Entry {
  /** The number of the line from 1. In ITF, the index of the state from 0. */
  readonly number: number;
  readonly isItf: boolean;
  /** Returns the entry as the log has it. */
  text(): string;
  readonly action: string | undefined;
  readonly args: Members | readonly unknown[] | undefined;
  readonly state: Members | undefined;
}

export interface LogSource {
  readonly name: string;
  readonly chunks: AsyncIterable<Uint8Array> | Iterable<Uint8Array>;
  /** Members of lines, arguments and variables that are not compared. */
  readonly ignore?: readonly string[] | undefined;
}

const MEMBERS = ["action", "args", "state"];
/** No line of a log has one of these members. */
const ITF = /^\s*\{\s*"(#meta|vars|states|params|loop)"\s*:/;
const SNIFFED = 4096;

/** `line 3 of app.log`, `state 2 of run.itf.json` */
export function placeOf({ number, isItf }: Pick<Entry, "number" | "isItf">, name: string): string {
  return `${isItf ? "state" : "line"} ${number} of ${sanitize(name)}`;
}

/**
 * Reads JSON lines as a stream, or a whole ITF trace. Each batch is parsed while it is iterated.
 *
 * @throws CallError E0791, E0792
 */
export async function* readLog(log: LogSource): AsyncGenerator<Iterable<Entry>> {
  let [rest, number] = ["", 0];
  let isItf: boolean | undefined;
  const tooLong = (line: number) => {
    const place = isItf ? sanitize(log.name) : placeOf({ number: line, isItf: false }, log.name);
    return malformedLog(place, `it has more than ${groupDigits(limit())} characters`);
  };
  const limit = (): number => (isItf ? limits.itfSize : limits.logLine).value;
  function* entriesOf(lines: readonly string[]): Generator<Entry> {
    for (const line of lines) {
      number += 1;
      if (line.length > limits.logLine.value) throw tooLong(number);
      const text = line.trim();
      if (text !== "") yield parseLine(text, number, log);
    }
  }
  for await (const text of decodeStream(log.chunks)) {
    const hasBreak = /[\r\n]/.test(text);
    rest += text;
    if (isItf === undefined && (/^\s*\{\s*"[^"]*"\s*:/.test(rest) || rest.trimStart().length > SNIFFED))
      isItf = ITF.test(rest);
    // White space alone does not say which form the log has.
    if (isItf === undefined && rest.length > limit()) isItf = false;
    if (isItf === false && (hasBreak || rest.length > limit())) {
      // A last CR may belong to a CRLF.
      const lines = rest.split(/\r\n|\n|\r(?!$)/);
      rest = lines.pop() ?? "";
      yield entriesOf(lines);
    }
    if (rest.length > limit() + Number(!isItf && rest.endsWith("\r"))) throw tooLong(number + 1);
  }
  yield isItf ? parseItf(rest, log) : entriesOf(rest.split(/\r\n|\n|\r/));
}

/** Invalid bytes could make two strings equal. They do no harm in what is ignored. */
function refuseUndecodable(entry: Entry, name: string): Entry {
  const { action, args, state } = entry;
  if (JSON.stringify([action, args, state]).includes(UNDECODABLE)) throw undecodableLine(placeOf(entry, name));
  return entry;
}

function without(members: Members, ignore: readonly string[] = []): Members {
  if (ignore.length === 0) return members;
  const isPartOf = (name: string, whole: string) => name.startsWith(whole) && "[(.".includes(name.charAt(whole.length));
  return Object.fromEntries(Object.entries(members).filter(([name]) => !ignore.some((each) => isPartOf(name, each))));
}

export function isTooDeep(value: unknown, depth = 0): boolean {
  if (typeof value !== "object" || value === null) return false;
  return depth > limits.nesting.value || Object.values(value).some((part) => isTooDeep(part, depth + 1));
}

function parseLine(text: string, number: number, { name, ignore }: LogSource): Entry {
  const place = (): string => placeOf({ number, isItf: false }, name);
  const malformed = (problem: string) => malformedLog(place(), problem, `the line is ${truncate(sanitize(text), 200)}`);
  const line: unknown = attempt(() => JSON.parse(text));
  if (line === undefined) throw malformed("it is not JSON, and a log has one whole object a line");
  if (!isObject(line)) throw malformed("it is not an object");
  if (text.length > 2 * limits.nesting.value && isTooDeep(line)) throw malformed("it is nested too deeply");
  for (const member in line) {
    if (MEMBERS.includes(member) || ignore?.includes(member)) continue;
    const hint = `${hintFor(member, MEMBERS)} (\`--ignore NAME\` skips a member)`;
    throw unknownInLog(place(), `a line has no member ${quote(member)}`, hint);
  }
  const [action, args, state] = [line.action ?? undefined, line.args ?? undefined, line.state ?? undefined];
  if (action !== undefined && typeof action !== "string") throw malformed("`action` is not a string");
  if (args !== undefined && typeof args !== "object") throw malformed("`args` is neither an object nor an array");
  if (state !== undefined && !isObject(state)) throw malformed("`state` is not an object");
  const named = isObject(args) ? without(args, ignore) : (args as readonly unknown[] | undefined);
  const entry = { number, isItf: false, text: () => text, action, args: named, state: state && without(state, ignore) };
  return text.includes(UNDECODABLE) ? refuseUndecodable(entry, name) : entry;
}

function* parseItf(text: string, { name, ignore }: LogSource): Generator<Entry> {
  let states: unknown;
  let vars: unknown;
  try {
    ({ states, vars } = JSON.parse(text));
  } catch (error) {
    const offset = /at position (\d+)/.exec(String(error))?.[1];
    const number = text.slice(0, offset === undefined ? undefined : Number(offset)).split("\n").length;
    const isKnown = offset !== undefined || String(error).includes("end of JSON");
    const place = isKnown ? placeOf({ number, isItf: false }, name) : sanitize(name);
    throw malformedLog(place, "it begins like ITF, but is not JSON", sanitize(String(error)));
  }
  if (!Array.isArray(states)) throw malformedLog(sanitize(name), "it begins like ITF, but has no array `states`");
  const hasUndecodable = text.includes(UNDECODABLE);
  for (const [number, each] of states.entries()) {
    const malformed = (problem: string) => malformedLog(placeOf({ number, isItf: true }, name), problem);
    if (!isObject(each)) throw malformed("it is not an object");
    if (isTooDeep(each)) throw malformed("it is nested too deeply");
    const missing = Array.isArray(vars)
      ? vars.find((name) => typeof name === "string" && !Object.hasOwn(each, name))
      : undefined;
    if (missing !== undefined) throw malformed(`it lacks ${quote(missing)}, which \`vars\` lists`);
    const { "#meta": _, [ACTION]: action, [PICKS]: picks = {}, ...values } = without(each, ignore);
    if (action !== undefined && typeof action !== "string") throw malformed(`\`${ACTION}\` is not a string`);
    if (!isObject(picks)) throw malformed(`\`${PICKS}\` is not an object`);
    const args = Object.entries(picks).flatMap(([pick, value]) => {
      if (!isObject(value) || (value.tag !== "None" && value.tag !== "Some")) return [[pick, value]];
      return value.tag === "Some" ? [[pick, value.value]] : [];
    });
    // Quint writes the names of modules before that of a variable.
    const variables = Object.entries(values).map(([variable, value]) => [variable.replace(/^.*::/, ""), value]);
    if (new Set(variables.map(([variable]) => variable)).size < variables.length)
      throw malformed("two variables of different modules have the same name");
    const [named, state] = [args, variables].map((entries) => without(Object.fromEntries(entries), ignore));
    const step = number === 0 ? { action: undefined, args: undefined } : { action, args: named };
    const entry = { number, isItf: true, text: () => JSON.stringify(each), ...step, state };
    yield hasUndecodable ? refuseUndecodable(entry, name) : entry;
  }
}
