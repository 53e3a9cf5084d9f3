import type { Expr } from "../core.js";
import { type ArgumentKind, type Deferred, type Native, nativeOf, type Operator } from "../library/index.js";
import { force, fromInteger, fromString, TRUE, toInteger, UNSET, type Value } from "../values/index.js";
import { briefly } from "../values/regions.js";
import { watchedNative } from "./asymmetry.js";
import { lazy, value } from "./compile.js";
import { type Cell, type Code, type Context, deferred, failing, located, type Test } from "./context.js";
import { type Binding, is, part, type Term, type TermOf } from "./scope.js";
import { countedFilter } from "./sets.js";
import { watchedFold } from "./symmetry/folds.js";

/* Calls of the operators that the library implements. Arithmetic on small integers, the odd ids, is inline. */

const COMPARISONS = new Set(["<", ">", "<=", ">="]);

/** Calls a native operator with two values. */
type Slow = (left: Value, right: Value) => Value;

function isArithmetic({ module }: TermOf<"native">["expr"]): boolean {
  return module === "Naturals";
}

export function isComparison(expr: Expr): boolean {
  return expr.kind === "native" && isArithmetic(expr) && COMPARISONS.has(expr.name);
}

function operator(term: Term, context: Context): Operator {
  if (!is(term, "lambda")) throw new Error("internal error: an operator argument that is no lambda");
  const { parameters, body } = term.expr;
  const cells = parameters.map(() => context.frame.add());
  const bound = (at: number): Binding => ({ kind: "cell", cell: cells[at] as Cell });
  const code = value({ expr: body, scope: term.scope.with(parameters.map((name, at) => [name, bound(at)])) }, context);
  const { heap } = context.run;
  const pass = briefly(heap, code);
  return (...values) => {
    for (let at = 0; at < cells.length; at++) (cells[at] as Cell).value = force(heap, values[at] as Value);
    return pass(UNSET);
  };
}

function argument(kind: ArgumentKind | undefined, term: Term, context: Context): () => Value | Operator | Deferred {
  if (kind === "value") return value(term, context);
  if (kind === "lazy") return lazy(term, context);
  const passed = kind === "operator" ? operator(term, context) : lazy(term, context);
  return () => passed;
}

function slow({ expr }: TermOf<"native">, found: Native, { run }: Context): Slow {
  return (left, right) => {
    try {
      return found.run(run.natives, left, right);
    } catch (error) {
      throw located(error, run, expr.span, expr.args, [left, right]);
    }
  };
}

export function comparison(term: TermOf<"native">, context: Context): Test {
  const { module, name, args } = term.expr;
  const [left, right] = args.map((each) => value(part(term, each), context)) as [Code, Code];
  const call = slow(term, nativeOf(module, name) as Native, context);
  const isBelow = name.startsWith("<");
  const ifEqual = name.endsWith("=");
  return () => {
    const one = left();
    const other = right();
    if ((one & other & 1) === 0) return call(one, other) === TRUE;
    return one === other ? ifEqual : one < other === isBelow;
  };
}

function sum(left: Code, right: Code, sign: 1 | -1, call: Slow): Code {
  return () => {
    const one = left();
    const other = right();
    const result = one + sign * (other - 1);
    return (one & other & 1) === 1 && (result | 0) === result ? result | 0 : call(one, other);
  };
}

/** Under a prime, `TLCGet` of `"level"` and `"action"` describes the successor. */
function inNextState(get: Native): Native {
  const run: Native["run"] = (natives, key) => {
    const { heap } = natives;
    if (key === fromString(heap, "action")) return get.run(natives, fromString(heap, "action'"));
    const found = get.run(natives, key);
    return key === fromString(heap, "level") ? fromInteger(heap, toInteger(heap, found) + 1) : found;
  };
  return { ...get, run };
}

/** Like `nativeOf`, with the events of `Runtime.watch`. */
function watched(term: TermOf<"native">, context: Context): Native | undefined {
  const found = nativeOf(term.expr.module, term.expr.name);
  if (found === undefined || context.run.watch === undefined) return found;
  const run = watchedFold(term, found, context);
  return run === undefined ? watchedNative(term.expr, found, context.run) : { ...found, run };
}

function gated(found: Native, { expr }: TermOf<"native">, context: Context): Native {
  if (found.hasEffect === undefined && found.access === undefined) return found;
  const { natives, onDraw, onAccess } = context.run;
  const random = (bound: number, isIrrelevant = false): number => {
    if (bound > 1 && !isIrrelevant) onDraw?.(expr.span.start);
    return natives.random(bound);
  };
  const reporting = { ...natives, random };
  const run: Native["run"] = (_, ...operands) => {
    context.run.gate?.before(expr);
    if (found.access !== "environment") {
      context.run.heap.forbidRestart();
      onAccess?.(expr);
    }
    return found.run(reporting, ...operands);
  };
  return { ...found, run };
}

export function native(term: TermOf<"native">, context: Context, isForced = false): Code {
  const { module, name, args } = term.expr;
  const isCount = module === "FiniteSets" && name === "Cardinality";
  const counted = isCount ? countedFilter(part(term, args[0] as Expr), context) : undefined;
  if (counted === undefined) return nativeCall(term, context, isForced);
  const call = deferred(() => nativeCall(term, context, isForced));
  return () => counted() || call();
}

function nativeCall(term: TermOf<"native">, context: Context, isForced: boolean): Code {
  const { module, name, args, span } = term.expr;
  const own = watched(term, context);
  const found = own && gated(context.isPrimed && name === "TLCGet" ? inNextState(own) : own, term, context);
  if (found === undefined) return failing("limit", span, `\`${name}\` of the module ${module} is not supported`);
  const { run } = context;
  const { heap, natives } = run;
  const codes = args.map((each, at) => argument(found.arguments[at], part(term, each), context));
  const [first, second] = codes;
  if (isArithmetic(term.expr) && (name === "+" || name === "-")) {
    return sum(first as Code, second as Code, name === "+" ? 1 : -1, slow(term, found, context));
  }
  if (first !== undefined && codes.length <= 2) {
    return () => {
      const one = first();
      const other = second === undefined ? one : second();
      try {
        const result = second === undefined ? found.run(natives, one) : found.run(natives, one, other);
        return isForced ? force(heap, result) : result;
      } catch (error) {
        throw located(error, run, span, args, [one, other]);
      }
    };
  }
  return () => {
    const values = codes.map((code) => code());
    try {
      const result = found.run(natives, ...values);
      return isForced ? force(heap, result) : result;
    } catch (error) {
      throw located(error, run, span, args, values);
    }
  };
}
