import { EvaluationFault } from "../../engine/transition-system.js";
import type { Named } from "../core.js";
import { part, type Term } from "../evaluate/index.js";
import { isStorable, type Value } from "../values/index.js";
import type { Machine } from "./machine.js";
import type { Orbits } from "./orbits.js";
import { compileKeys, type Nesting } from "./tuple-keys.js";

/** Bounds the work on definitions that are recursive, or use each other many times. */
const MAX_UNFOLDED = 1000;

export interface View {
  /** Returns the view of a state, or the key of its orbit. */
  readonly keyOf: (state: Int32Array) => Value;
  /** True if the state has to be in `Machine.now`. */
  readonly isEvaluated: boolean;
}

/** Without a `VIEW`, the view is the tuple of all variables. */
export function compileView(machine: Machine, orbits: Orbits | undefined): View {
  const { spec, evaluator } = machine;
  const { view, variables } = spec;
  if (view === undefined) {
    const keys = compileKeys(machine, Array.from({ length: variables.length }), orbits);
    return { keyOf: keys, isEvaluated: false };
  }
  const whole = evaluator.term(view.expr);
  const { nesting, leaves } = split(machine, whole);
  if (nesting === undefined || evaluator.hasEffect(whole)) {
    const code = compileLeaf(machine, view, whole);
    return { keyOf: orbits === undefined ? code : () => orbits.leastOf(code()), isEvaluated: true };
  }
  const keys = compileKeys(machine, nesting, orbits);
  const places = Int32Array.from(leaves, ({ variable }) => variable);
  const codes = leaves.map(({ term, variable }) => (variable < 0 ? compileLeaf(machine, view, term) : undefined));
  const values = new Int32Array(leaves.length);
  const keyOf = (state: Int32Array): Value => {
    for (let at = 0; at < values.length; at++) {
      const place = places[at] as number;
      values[at] = place < 0 ? (codes[at] as () => Value)() : (state[place] as Value);
    }
    return keys(values);
  };
  return { keyOf, isEvaluated: places.includes(-1) };
}

/** Takes nested tuples apart. `variable` is the index of the variable that a leaf is, or -1. */
function split({ spec, evaluator }: Machine, whole: Term) {
  const leaves: { readonly term: Term; readonly variable: number }[] = [];
  let unfolded = 0;
  const visit = (term: Term, meaning = term): Nesting => {
    const { expr } = meaning;
    if (expr.kind === "tuple" && expr.items.length > 0) return expr.items.map((item) => visit(part(meaning, item)));
    const isName = expr.kind === "instance" || (expr.kind === "call" && expr.args.length === 0);
    const inner = isName ? evaluator.unfold(meaning) : undefined;
    if (inner !== undefined && ++unfolded < MAX_UNFOLDED) return visit(term, inner);
    const target = inner === undefined && expr.kind === "call" ? expr.target : undefined;
    leaves.push({ term, variable: target?.kind === "variable" ? spec.variables.indexOf(target) : -1 });
    return undefined;
  };
  return { nesting: visit(whole), leaves };
}

function compileLeaf({ evaluator, heap }: Machine, { name, span }: Named, term: Term): () => Value {
  const code = evaluator.value(term);
  return () => {
    const value = code();
    if (isStorable(heap, value)) return value;
    const message = `the view \`${name}\` has an infinite value, so it cannot identify a state`;
    throw new EvaluationFault({ kind: "limit", span, message, parts: [] });
  };
}
