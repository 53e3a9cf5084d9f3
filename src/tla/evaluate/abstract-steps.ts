import { isSwitchedOff } from "../../base/shortcuts.js";
import { isStorable, type Value } from "../values/index.js";
import type { Code, Context } from "./context.js";
import { part, type Term } from "./scope.js";

/*
 * An action of an instance depends only on the values of the instance's variables before and after a step. Many steps
 * of an implementation have the same ones, so the truth is kept in a direct-mapped table. An entry is the truth
 * and these values.
 */

const BITS = 16;
/** If fewer than `MIN_HITS` of this many lookups hit, the table is not used for the next `REST` steps. */
const WINDOW = 1 << 14;
const MIN_HITS = WINDOW / 8;
const REST = 8 * WINDOW;

/** Returns the variables of instances that a term uses; undefined if it depends on anything else that can change. */
export function abstractVariables(term: Term, { run: { analysis } }: Context): readonly Term[] | undefined {
  const { expr, scope } = term;
  const variables: Term[] = [];
  for (const target of analysis.of(expr).free.keys()) {
    const name = part(term, { kind: "call", target, args: [], span: expr.span });
    if (target.kind === "variable" && scope.module.ownerOf(target) !== undefined) variables.push(name);
    else if (!analysis.isFixed(name)) return undefined;
  }
  return variables.length > 0 && !isSwitchedOff("abstract-steps") ? variables : undefined;
}

/**
 * Keeps the results of `test` by the values of `inputs`.
 *
 * @param mayKeep false if the last result must not be kept
 */
export function keptByInputs(test: () => number, inputs: readonly Code[], mayKeep: () => boolean, { run }: Context) {
  const key = new Int32Array(inputs.length);
  const table = new Int32Array((key.length + 1) << BITS);
  let [lookups, hits] = [0, 0];
  return (): number => {
    if (++lookups > WINDOW) [lookups, hits] = [hits < MIN_HITS ? -REST : 1, 0];
    if (lookups <= 0) return test();
    let hash = 0;
    for (let at = 0; at < key.length; at++) {
      const value = (inputs[at] as Code)();
      key[at] = value;
      hash = Math.imul(hash ^ (hash >>> 15) ^ value, 0x9e37_79b1);
    }
    const entry = (hash >>> (32 - BITS)) * (key.length + 1);
    let same = 0;
    while (same < key.length && table[entry + 1 + same] === key[same]) same += 1;
    if (same === key.length) {
      hits += 1;
      return table[entry] as number;
    }
    const result = test();
    for (let at = 0; at < key.length; at++) if (!isStorable(run.heap, key[at] as Value)) return result;
    if (!mayKeep()) return result;
    table[entry] = result;
    for (let at = 0; at < key.length; at++) table[entry + 1 + at] = key[at] as Value;
    return result;
  };
}
