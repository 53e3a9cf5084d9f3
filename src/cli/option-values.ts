import { InvalidArgumentError } from "commander";
import { type Axis, type Bounds, boundsFrom, type EventBound } from "../core/base/bounds.js";
import { limits } from "../core/base/limits.js";
import { constantTwice, malformedConstant } from "../node/errors.js";
import { MIN_MEMORY } from "../node/free-memory.js";
import { bytesOf } from "./supervisor/byte-size.js";

/* The values of options: their parsers and their choices. An invalid value is a usage error. */

/** Parses a whole number from 1: `1000`, `1_000` or `1e6`. */
export function parseCount(text: string): number {
  const value = /^[0-9][0-9_]*(e[0-9]+)?$/i.test(text) ? Number(text.replaceAll("_", "")) : Number.NaN;
  if (!Number.isSafeInteger(value) || value < 1)
    throw new InvalidArgumentError("It must be a whole number of 1 or more.");
  return value;
}

/** Parses `messages=3,numbers=2,numbers.term=4` or `events=7,late=0`. */
export function parseBounds(text: string): Bounds {
  const pairs = text
    .split(",")
    .map(
      (each) => /^(messages|lists|events|late|deliveries|numbers(?:\.[^\s=]+)?)=(\d{1,10})$/.exec(each.trim()) ?? [],
    );
  const names = new Set(pairs.map(([, name]) => name));
  if (!names.has(undefined) && names.size === pairs.length)
    return boundsFrom(pairs.map(([, name, most]) => [name as Axis | EventBound, Number(most)]));
  const order = text.includes("=") ? "" : " Write the file before `--bounded`.";
  const examples = "messages=3,numbers=2,lists=1 or events=7,late=0";
  throw new InvalidArgumentError(`It must be like ${examples}, with each name at most once.${order}`);
}

/** Maximum number of useful threads. Each uses some 9 MiB. */
export const MAX_WORKERS = limits.workers.value;

/** Returns a parser of the whole numbers from 1 to `most`. */
export function countUpTo(most: number): (text: string) => number {
  return (text) => {
    const value = parseCount(text);
    if (value > most) throw new InvalidArgumentError(`It must be at most ${most}.`);
    return value;
  };
}

/** Returns a parser of the whole numbers from 0 to `most`. */
function numberUpTo(most: number): (text: string) => number {
  return (text) => {
    if (/^[0-9]+$/.test(text) && Number(text) <= most) return Number(text);
    throw new InvalidArgumentError(`It must be a whole number from 0 to ${most}.`);
  };
}

export const parseWorkers = countUpTo(MAX_WORKERS);
export const parsePort = numberUpTo(65_535);
export const parseSeed = numberUpTo(2 ** 32 - 1);

/** Milliseconds in each unit: 700 × 0.001 is not 0.7. */
const units: ReadonlyMap<string, number> = new Map([
  ["ms", 1],
  ["", 1000],
  ["s", 1000],
  ["m", 60_000],
  ["min", 60_000],
  ["h", 3_600_000],
]);

/** Parses a duration: `30s`, `500ms`, `2m`, `1.5h`. A number without a unit is in seconds. */
export function parseDuration(text: string): number {
  const [, amount = "", unit = "?"] = /^([0-9]+(?:\.[0-9]+)?)([a-z]*)$/.exec(text) ?? [];
  const value = (Number(amount) * (units.get(unit) ?? Number.NaN)) / 1000;
  if (!(value > 0)) throw new InvalidArgumentError("It must be a time such as 30s, 500ms, 2m or 1h.");
  return value;
}

/** One of several parts, which are numbered from 1. */
export interface Shard {
  readonly part: number;
  readonly parts: number;
}

/** Parses `2/4`, the second of four parts. */
export function parseShard(text: string): Shard {
  const [, part, parts] = (/^([0-9]+)\/([0-9]+)$/.exec(text) ?? []).map(Number);
  if (part === undefined || parts === undefined || part < 1 || part > parts || !Number.isSafeInteger(parts))
    throw new InvalidArgumentError("It must be a part and the number of parts, such as 1/4.");
  return { part, parts };
}

/** Parses bytes: `300m`, `12g`, `1.5g`. */
export function parseMemory(text: string): number {
  const [, amount, unit = ""] = /^([0-9]+(?:\.[0-9]+)?)([kmgt])(?:i?b)?$/i.exec(text) ?? [];
  if (amount === undefined) throw new InvalidArgumentError("It must be a size such as 300m, 12g or 1.5g.");
  const value = bytesOf(amount, unit);
  if (value < MIN_MEMORY)
    throw new InvalidArgumentError("It must be at least 128m: the process itself needs most of that.");
  if (value > Number.MAX_SAFE_INTEGER) throw new InvalidArgumentError("No machine has that much.");
  return value;
}

/** Collects the values of an option that can be repeated. */
export function collect(text: string, before: readonly string[] = []): readonly string[] {
  return [...before, text];
}

/** Normalises a name of the spec, so that differently encoded accents are equal. */
export function normalizeName(text: string): string {
  return text.normalize("NFC");
}

export function collectNames(text: string, before: readonly string[] = []): readonly string[] {
  return collect(normalizeName(text), before);
}

/**
 * Parses the `N=4` of every `--const`.
 *
 * @throws CallError E0730, E0731
 */
export function parseConstants(texts: readonly string[]): Record<string, string> {
  const list = texts.find((text) => /=\s*-?\d+(\s*,\s*-?\d+)+\s*$/.test(text));
  if (list !== undefined) throw malformedConstant(list, "--const", `to check each value, write \`--each ${list}\``);
  return parseAssignments(texts, "--const", "N=4");
}

/**
 * Parses the `N=1..4` of every `--each`. A list such as `2,3,5` becomes a set.
 *
 * @param constants the values of `--const`
 * @throws CallError E0730, E0731
 */
export function parseSets(texts: readonly string[], constants: readonly string[]): Record<string, string> {
  const sets = Object.entries(parseAssignments(texts, "--each", "N=1..4"));
  const twice = sets.find(([name]) => Object.hasOwn(parseConstants(constants), name));
  if (twice !== undefined) throw constantTwice(twice[0], "the command");
  const isList = (text: string): boolean => {
    const outer = text.replace(/[([{][^()[\]{}]*[)\]}]|<<[^<]*?>>/g, "");
    return outer === text ? text.includes(",") : isList(outer);
  };
  return Object.fromEntries(sets.map(([name, text]) => [name, isList(text) ? `{${text}}` : text]));
}

function parseAssignments(texts: readonly string[], option: string, example: string): Record<string, string> {
  const values = new Map<string, string>();
  for (const text of texts) {
    const [, name, value] = /^\s*((?:\p{L}[\p{L}\d_]*\.)?\p{L}[\p{L}\d_]*)\s*=(.*)$/su.exec(normalizeName(text)) ?? [];
    if (name === undefined || value === undefined || value.trim() === "")
      throw malformedConstant(text, option, `write \`${option} ${example}\``);
    if (values.has(name)) throw constantTwice(name, `\`${option}\``);
    values.set(name, value.trim());
  }
  return Object.fromEntries(values);
}

export const engines = ["reference", "generated"] as const;

export const graphFormats = ["dot", "mermaid", "svg", "json"] as const;
export type GraphFormat = (typeof graphFormats)[number];
