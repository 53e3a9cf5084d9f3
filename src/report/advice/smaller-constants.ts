import type { Datum } from "../../engine/datum.js";
import type { GivenConstants, Instance } from "../../engine/language.js";
import type { Outline } from "../../engine/outline.js";
import type { NamedValue } from "../../engine/result.js";
import { formatValue } from "../values.js";

/** An assumption like `N > 3 * F` may need a larger size. */
const LARGER_TRIES = 2;
const MAX_CONSTANTS = 6;

/**
 * Lowers the constants that size the model: all to three, or else all but the first to two, or else the first too.
 * Most bugs of majorities show with three processes, and most races with two. One process shows neither.
 */
export function findSmallerConstants(model: Outline, instance: Instance): GivenConstants {
  const texts = [model.source, ...model.source.others.map(({ source }) => source)].map(({ text }) => text).join("\n");
  const sizing = instance.free
    .filter((each) => sizeOf(each.value) > 2 && isSizing(each, texts, model))
    .slice(0, MAX_CONSTANTS);
  const rounds = [
    { least: 3, among: sizing },
    { least: 2, among: sizing.slice(1) },
    { least: 2, among: sizing },
  ];
  for (const { least, among } of rounds) {
    const lowered: Record<string, string> = {};
    for (const { name, value } of among) {
      if (name in lowered) continue;
      const faults = instance.free.find((each) => countsFaults(each, { name, value }, texts));
      // `N > 3 * F` has to stay true even if no assumption says so. One fault is enough.
      const ratio = faults ? Math.min(3, Math.floor((sizeOf(value) - 1) / sizeOf(faults.value))) : 0;
      const floor = hasMajority(name, texts) ? Math.max(2, ratio) : ratio;
      const fewer = faults && faults.value !== 1 && { [faults.name]: "1" };
      const sizes = Array.from({ length: 1 + LARGER_TRIES }, (_, more) => least + more);
      for (const size of sizes.filter((each) => each > floor && each < sizeOf(value))) {
        const smaller = typeof value === "number" ? size : { set: elementsOf(value).slice(0, size) };
        const changes = { [name]: formatValue(smaller, { language: model.language?.name ?? "steps" }), ...fewer };
        const values = instance.evaluate({ ...instance.given, ...lowered, ...changes });
        // Another constant, like a set of quorums, may still have an element that is gone.
        const gone = elementsOf(value).filter((each, at) => at >= size && typeof each !== "number");
        if (!values || gone.some((each) => JSON.stringify(values).includes(JSON.stringify(each)))) continue;
        Object.assign(lowered, changes);
        break;
      }
    }
    if (Object.keys(lowered).length > 0) return lowered;
  }
  return {};
}

/** True for a set that something ranges over, and for a number that ends a range or limits a counter. */
function isSizing({ name, value }: NamedValue, texts: string, { constraints }: Outline): boolean {
  const follows = (before: RegExp) => /^\w+$/.test(name) && new RegExp(`(${before.source})\\s*${name}\\b`).test(texts);
  if (typeof value !== "number") return follows(/\bin\b|\[/);
  // A number that has to be reached is a threshold, like a quorum. Without a constraint, `<=` is mostly in a claim.
  const isLimit = follows(constraints.length > 0 ? /[^<]<=?|\\leq/ : /[^<]</) && !follows(/[^-=~]>=?|\\geq/);
  return isLimit || follows(/\.\.[\s(]*|\b(symmetric|max)\b/);
}

/** True for a smaller number that a threshold combines with the size, as in `N - F` or `2 * F + 1`. */
function countsFaults({ name, value }: NamedValue, size: NamedValue, texts: string): boolean {
  if (typeof value !== "number" || value < 1 || value >= sizeOf(size.value) || !/^\w+$/.test(name)) return false;
  return new RegExp(`\\b(${size.name}\\)?\\s*[-+]|[23]\\s*\\*)\\s*${name}\\b`).test(texts);
}

/** True for `2 * size(acks) > N` and `N div 2`. With two processes, one crash would leave no majority. */
function hasMajority(name: string, texts: string): boolean {
  const doubled = `(\\b2\\s*\\*|\\*\\s*2\\b)[^\\n<>]*[<>]=?\\s*(\\w+\\()?${name}\\b`;
  return /^\w+$/.test(name) && new RegExp(`${doubled}|\\b${name}\\b[\\s)+1]*\\\\?div\\s*2\\b`).test(texts);
}

function sizeOf(value: Datum): number {
  return typeof value === "number" ? value : elementsOf(value).length;
}

/** Returns none for a set of collections or records. */
function elementsOf(value: Datum): readonly Datum[] {
  const isAtom = (each: Datum) => typeof each !== "object" || each === null || "variant" in each || "string" in each;
  return typeof value === "object" && value !== null && "set" in value && value.set.every(isAtom) ? value.set : [];
}
