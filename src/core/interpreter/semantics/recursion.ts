import { limits } from "../../base/limits.js";
import { present } from "../../base/present.js";
import type { Call } from "../../model/analysis/call-graph.js";
import type { Definition, Expr, Model } from "../../model/ir.js";
import type { Value } from "../../model/values/value.js";
import { childrenOf } from "../../model/visit.js";
import { tooDeep } from "./errors.js";
import { evaluate } from "./expressions.js";
import type { Frame } from "./frame.js";

/*
 * Evaluates calls of recursive definitions. Each has an environment of its own.
 *
 * The limit of the depth must not depend on the host, but the JavaScript stack does. So the calls in progress are a
 * linked list, and only the innermost few are also on that stack. A call that finds no room there is thrown to the loop
 * in `runCalls`, which evaluates it, and then evaluates the body of its caller again. Evaluation is deterministic, so
 * that body makes the same calls in the same order, and takes the results of the finished ones from a list.
 */

/** Levels of expressions that nested calls may put on the JavaScript stack. A level takes less than a kilobyte. */
const STACK_LEVELS = 200;

/** A call in progress. */
export class Activation {
  /** The results of the calls that the body has made. */
  readonly results: Value[] = [];
  /** How many of them the current evaluation of the body has used. */
  used = 0;
  /** Levels of expressions on the JavaScript stack, up to the end of this body. */
  levels = 0;
  /** The number of `recursiveCall` nodes in progress, with this call. */
  readonly depth: number;

  constructor(
    readonly call: Call,
    readonly definition: Definition,
    readonly values: readonly Value[],
    readonly caller: Activation | undefined,
  ) {
    this.depth = (caller?.depth ?? 0) + (call.kind === "recursiveCall" ? 1 : 0);
  }

  /** True while the body repeats work that it has done before. */
  get isRepeating(): boolean {
    return this.used < this.results.length;
  }
}

export function evaluateRecursive(call: Call, frame: Frame): Value {
  const { activation: caller, program } = frame;
  // The arguments may contain calls too, so they are evaluated even if the result is in the list.
  const values = call.arguments.map((argument) => evaluate(argument, frame));
  if (caller?.isRepeating) return present(caller.results[caller.used++]);
  const callee = new Activation(call, present(program.model.definitions[call.definition]), values, caller);
  if (callee.depth > limits.recursion.value) throw tooDeep(callee);
  if (caller === undefined) return runCalls(callee, frame);
  if (caller.levels + heightOf(callee.definition.body, frame.program.model) > STACK_LEVELS) throw callee;
  const result = evaluateBody(callee, caller.levels, frame);
  caller.used = caller.results.push(result);
  return result;
}

function runCalls(outermost: Activation, frame: Frame): Value {
  for (let current = outermost; ;) {
    try {
      const result = evaluateBody(current, 0, frame);
      if (current.caller === undefined) return result;
      current = current.caller;
      current.results.push(result);
    } catch (thrown) {
      if (!(thrown instanceof Activation)) throw thrown;
      current = thrown;
    }
  }
}

function evaluateBody(activation: Activation, levels: number, outer: Frame): Value {
  const { parameters, body } = activation.definition;
  const frame = outer.inCall(activation);
  for (const [at, parameter] of parameters.entries()) frame.bind(parameter, present(activation.values[at]));
  activation.used = 0;
  activation.levels = levels + heightOf(body, frame.program.model);
  return evaluate(body, frame);
}

const heights = new WeakMap<Expr, number>();

/** Returns the levels of an expression, with those of the definitions that it calls without recursion. */
function heightOf(expr: Expr, model: Model): number {
  return heights.getOrInsertComputed(expr, () => {
    const called = expr.kind === "call" ? [present(model.definitions[expr.definition]).body] : [];
    return 1 + [...childrenOf(expr), ...called].reduce((most, part) => Math.max(most, heightOf(part, model)), 0);
  });
}
