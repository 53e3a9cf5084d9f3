import { present } from "../../../core/base/present.js";
import type { Definition, Expr, Parameter } from "../../core.js";
import { childrenOf, reachedFrom } from "../../expressions.js";
import { Site } from "../../memo/index.js";
import { FALSE, isStorable, TRUE, UNSET, type Value } from "../../values/index.js";
import type { Compile } from "../compile.js";
import { type Cell, type Code, type Context, deferred, Frame, type Runtime } from "../context.js";
import { type Binding, is, part, type Term, type TermOf } from "../scope.js";
import { isLazy } from "../sets.js";
import { insideSite, maySite } from "../sites.js";
import { isPlain, Level } from "../summary.js";
import { definitionOf, resolve } from "../unfold.js";
import { isComputed, loopsOf, mayPass, wholeValue } from "./arguments.js";

/*
 * A site is keyed by all that its arguments are computed from, so it misses where different sources give equal
 * arguments. A costly operator that reads no variable therefore has a second tree, by the values of its arguments.
 *
 * Arguments stay lazy. Their cells start empty, and a read of an empty one ends the run of the body. The tree keeps
 * that demand as it keeps a result. The caller then evaluates the argument, and asks again.
 */

/** A body with fewer loops and nodes loses more by its misses than it gains by its hits. */
const MIN_LOOPS = 2;
const MIN_SIZE = 64;
const MISS_COST = 1;
const MAX_SPLITS = 4;
/** A call has code for names and for values. Without a limit, each nested call would double the code. */
export const KEYED_LEVELS = 3;

const worthKeeping = new WeakMap<Definition, boolean>();

function isCostlyAndPure(definition: Definition, { analysis }: Runtime): boolean {
  const { size } = analysis.of(definition.body);
  if (analysis.hasFree(definition.body, "variable")) return false;
  const reached = [...reachedFrom([definition.body])];
  const loops = reached.reduce((sum, expr) => sum + loopsOf(expr, analysis), 0);
  return loops >= MIN_LOOPS || (loops > 0 && size >= MIN_SIZE);
}

interface Passed {
  readonly kind: "cell";
  readonly cell: Cell;
  readonly argument: Term;
}

/** Returns the call with a new name for each argument that may pass by value. */
function withCells(term: TermOf<"call">, context: Context, frame: Frame): { call: Term; passed: Passed[] } {
  const passed: Passed[] = [];
  let splits = 0;
  const bindingFor = (argument: Term): Binding | undefined => {
    if (!mayPass(argument, context)) return undefined;
    const set = resolve(argument, context);
    const { expr } = set;
    // A set like `(1..n) \ S` may never be built, so its operands pass instead.
    if ((expr.kind === "binary" || expr.kind === "native") && isLazy(set, context) && ++splits <= MAX_SPLITS) {
      const { exprs, scope } = renamed(set, childrenOf(expr), bindingFor);
      const operands = expr.kind === "native" ? { args: exprs } : { left: present(exprs[0]), right: present(exprs[1]) };
      return { kind: "term", term: { expr: { ...expr, ...operands }, scope } };
    }
    passed.push({ kind: "cell", cell: frame.add(), argument });
    return passed.at(-1);
  };
  const { exprs, scope } = renamed(term, term.expr.args, bindingFor);
  return { call: { expr: { ...term.expr, args: exprs }, scope }, passed };
}

/** Replaces each part of a term that gets a binding with a new name. */
function renamed(term: Term, parts: readonly Expr[], bindingFor: (part: Term) => Binding | undefined) {
  const names = new Map<Parameter, Binding>();
  const exprs = parts.map((expr): Expr => {
    const binding = bindingFor(part(term, expr));
    if (binding === undefined) return expr;
    const target: Parameter = { kind: "parameter", name: "argument", arity: 0, span: expr.span };
    names.set(target, binding);
    return { kind: "call", target, args: [], span: expr.span };
  });
  return { exprs, scope: term.scope.with(names) };
}

export function isPureCall(term: Term, context: Context): boolean {
  if (!is(term, "call") || term.expr.args.length === 0 || !context.memo?.keyedLevels) return false;
  const { run } = context;
  const definition = definitionOf(term);
  if (definition === undefined || definition.body.kind === "native") return false;
  if (!worthKeeping.getOrInsertComputed(definition, () => isCostlyAndPure(definition, run))) return false;
  if (!maySite(term, context) || !isPlain(run.analysis.facts(term).traits)) return false;
  const { call, passed } = withCells(term, context, new Frame());
  const mayGain = passed.some(({ argument }) => isComputed(argument, context));
  return mayGain && run.analysis.facts(call).level === Level.constant;
}

/** A negative even number is no value. */
const demandFor = (index: number): number => -2 * (index + 1);
const indexOf = (demand: number): number => -demand / 2 - 1;
const isDemand = (result: number): boolean => result < 0 && (result & 1) === 0;

/** The code returns a value, a demand, or `UNSET` to pass by name. An unbuilt value could read a cell later. */
function untilDemand(body: Code, passed: readonly Passed[], { heap, watch }: Runtime): () => number {
  return () => {
    const [events, cause] = [watch?.events, watch?.cause];
    try {
      const result = body();
      return isStorable(heap, result) ? result : UNSET;
    } catch (thrown) {
      const index = passed.findIndex((each) => each === thrown || each.cell === thrown);
      if (index < 0) throw thrown;
      // A fold that is cut off counts an event. The next run counts the real ones.
      if (watch !== undefined) Object.assign(watch, { events, cause });
      return passed[index] === thrown ? UNSET : demandFor(index);
    }
  };
}

/** Compiles the code of the site of a call for which `isPureCall` is true. `compile` passes arguments by name. */
export function pureCall(term: Term, context: Context, compile: Compile<Value>): Code {
  const { run, frame } = context;
  const memoising = present(context.memo);
  const { memo } = memoising;
  const inner = { ...context, memo: { ...memoising, keyedLevels: memoising.keyedLevels - 1 } };
  const { call, passed } = withCells(term as TermOf<"call">, context, frame);
  const inputs = new Set(passed.map(({ cell }) => cell));
  run.analysis.addFree(call, new Set(), inputs);
  const site = memo.register(new Site([...inputs], MISS_COST));
  const body = untilDemand(compile(call, insideSite(inner, frame)), passed, run);
  const codes = passed.map(({ argument }) => deferred(() => wholeValue(argument, inner)));
  const byName = deferred(() => compile(term, context));
  const byValue = (): Value => {
    for (const { cell } of passed) cell.value = UNSET;
    for (;;) {
      const isKnown = memo.find(site, false);
      if (!isKnown && !memo.arePlain(site.inputs)) break;
      const result = isKnown ? memo.leaf : memo.record(site, body, Number, false);
      if (result === UNSET) break;
      if (!isDemand(result)) {
        if (isKnown) site.hit();
        return result;
      }
      const found = present(codes[indexOf(result)])();
      if (found === UNSET) break;
      present(passed[indexOf(result)]).cell.value = found;
    }
    site.miss();
    return byName();
  };
  // The two ways read different parts of the state, so the tree of the call first asks for the way.
  const isResting = Int32Array.of(FALSE);
  const way = present(memo.variablesOf(isResting)[0]);
  return () => {
    if (memo.isOn) memo.note(way);
    if (site.resting > 0) site.resting -= 1;
    const result = isResting[0] === TRUE ? byName() : byValue();
    isResting[0] = site.resting > 0 ? TRUE : FALSE;
    return result;
  };
}
