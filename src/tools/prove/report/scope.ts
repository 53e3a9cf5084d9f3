import { joinCode } from "../../../core/base/diagnostic.js";
import { joinWords } from "../../../core/report/phrases.js";
import type { EveryScope, ProofBasis } from "../result.js";

const OPERAND = String.raw`\(*-?[\p{L}\p{N}_.]+\)*`;
/** Arithmetic alone, so that a comparison in front of it is the whole condition. */
const ARITHMETIC = new RegExp(`^${OPERAND}(?:(?: ?[-+*] ?| div | mod )${OPERAND})*$`, "u");

/** `every N > 3 * T, and every set Traitors of at most T processes`. It quotes the conditions of any other form. */
export function describeScope({ integers, sets, conditions, text }: EveryScope): string {
  if (text !== undefined) return text;
  const left = new Set(conditions);
  /** Removes a condition that is this text and a number, and returns the number. */
  const take = (start: string): string | undefined => {
    const found = [...left].find((text) => text.startsWith(start) && ARITHMETIC.test(text.slice(start.length)));
    if (found !== undefined) left.delete(found);
    return found?.slice(start.length);
  };
  const limits = sets.map(({ name }) => take(`size(${name}) <= `));
  const ofSets = sets.map(({ name, type }, at) => describeSet(name, type, limits[at]));
  const ofIntegers = integers.flatMap((name) => {
    // "At most T" says that T is not negative.
    if (integers.length > 1 && limits.includes(name) && left.delete(`${name} >= 0`)) return [];
    for (const start of [`${name} > `, `${name} >= `]) {
      const bound = take(start);
      if (bound !== undefined) return start + bound;
    }
    return name;
  });
  const ranges = [...(ofIntegers.length > 0 ? [`every ${joinWords(ofIntegers)}`] : []), ...ofSets].join(", and ");
  return left.size === 0 ? ranges : `${ranges}, such that ${joinWords([...left].map((text) => `\`${text}\``))}`;
}

/** Returns sentences about what a proof of TLA+ assumes and ignores. */
export function listBasis({ assumptions, replaced, ignored }: ProofBasis): string[] {
  const parts = { Assumed: assumptions.join(". "), Replaced: joinCode(replaced), Ignored: joinCode(ignored) };
  return Object.entries(parts).flatMap(([title, text]) => (text === "" ? [] : `${title}: ${text}.`));
}

function describeSet(name: string, type: string, limit: string | undefined): string {
  const [one, many] = /^set of Proc(ess)?$/.test(type)
    ? ["process", "processes"]
    : ["value", "values"].map((noun) => (type.startsWith("set of ") ? noun + type.slice(3) : `${noun} (a ${type})`));
  return `every set ${name} of ${limit === undefined ? "" : `at most ${limit} `}${limit === "1" ? one : many}`;
}
