import { OutOfWork, withinUnits } from "../../../core/base/meter.js";
import { present } from "../../../core/base/present.js";
import { isSwitchedOff } from "../../../core/base/shortcuts.js";
import { unlessThrown } from "../../../core/base/unless-thrown.js";
import { Unsupported } from "../../../core/contracts/language/unsupported.js";
import type { Expr } from "../../core.js";
import { traverse } from "../../evaluate/children.js";
import { is, part, type Term } from "../../evaluate/index.js";
import { COSTLY } from "../../evaluate/summary.js";
import { argumentOf, placeOf, resolve, unfold } from "../../evaluate/unfold.js";
import { isStorable } from "../../values/index.js";
import { hasBoundValue, leadingTests, opened } from "./conjuncts.js";
import { events } from "./events.js";
import type { Frame } from "./frame.js";
import { halt, TRUE, top } from "./runtime/nodes.js";
import { isModelValue, kindBitsOf } from "./runtime/sets.js";
import {
  allNamed,
  bitAnd,
  bitOr,
  bitXor,
  choice,
  either,
  inTurn,
  load,
  not,
  rare,
  same,
  store,
  type Word,
  when,
} from "./runtime/words.js";

/*
 * Most instances of actions end at their first guards. Many have the same ones, or compare the same `pc[self]` with
 * their own label. Such an operand is evaluated once for each state, if the guards before it hold. The *gate* of an
 * instance compares the result with the value that it needs. An instance that passes tests its guards again.
 */

const MAX_TESTS = 4;
/** Each operand has code of its own, while the instances of an action share theirs. */
const MAX_OPERANDS = 128;
/** The most work of the evaluator for a constant of one instance. */
const MAX_UNITS = 1 << 8;
/** The result of an operand that fails, has an event, or has a kind that may clash. It opens all gates. */
const DOUBTFUL = 0;
/** The result after a false guard. No value has this word. */
const UNREACHED = 4;

/** An instance has a step only if `operand` is the scalar `wanted`. */
interface Need {
  /** Equal for operands with one value in each state, if they follow the same guards and want the same kind. */
  readonly key: string;
  readonly operand: Term;
  readonly wanted: number;
  readonly before: Need | undefined;
}

export class Gates {
  readonly #frame: Frame;
  /** For each action, its last need with a shared operand. */
  readonly #needs: readonly (Need | undefined)[];
  /** By key. Each follows those before it. */
  readonly #shared = new Map<string, { readonly need: Need; readonly address: number }>();

  constructor(actions: readonly Term[], frame: Frame) {
    const { unit } = frame;
    const needs = (isSwitchedOff("interned-gates") ? [] : actions).map((action) => {
      const { result, hasEvent } = unit.withEvents(() => needsOf(action, frame));
      return hasEvent ? [] : result;
    });
    // A need has no more users than the one before it, so the sort keeps their order.
    const shared = [...Map.groupBy(needs.flat(), ({ key }) => key)].filter(([, users]) => users.length > 1);
    for (const [key, users] of shared.sort(([, a], [, b]) => b.length - a.length).slice(0, MAX_OPERANDS))
      this.#shared.set(key, { need: present(users[0]), address: unit.module.allocate(4) });
    this.#frame = frame;
    this.#needs = needs.map((own) => own.findLast(({ key }) => this.#shared.has(key)));
  }

  /** Evaluates the shared operands in the state of the frame. */
  get evaluation(): Word {
    const statements = this.#shared.values().map(({ need: { operand, wanted, before }, address }) => {
      const evaluate = allNamed([events.value, this.#frame.value(operand)], (counted, value) => {
        const mayClash = isModelValue(wanted) ? 0 : bitAnd(bitXor(value, wanted), kindBitsOf(wanted));
        const isDoubtful = bitOr(bitOr(halt.value, mayClash), bitXor(events.value, counted));
        return inTurn(store(address, value), when(isDoubtful, rare(store(address, DOUBTFUL), halt.set(0), top.set(0))));
      });
      if (before === undefined) return evaluate;
      const earlier = this.#resultOf(before);
      return either(same(earlier, before.wanted), evaluate, store(address, choice(earlier, UNREACHED, DOUBTFUL)));
    });
    return inTurn(...statements);
  }

  /** Returns false only if the action at an index has no step and no error. */
  isOpen(at: number): Word {
    const need = this.#needs[at];
    return need === undefined ? 1 : bitOr(same(this.#resultOf(need), need.wanted), not(this.#resultOf(need)));
  }

  #resultOf({ key }: Need): Word {
    return load(present(this.#shared.get(key)).address);
  }
}

function needsOf(action: Term, frame: Frame): readonly Need[] {
  const { context } = frame;
  const needs: Need[] = [];
  for (const given of leadingTests(action, context, MAX_TESTS)) {
    if (context.run.analysis.facts(given).size >= COSTLY || !hasPlainConstants(given, frame)) break;
    if (frame.scalar(given) === TRUE) continue;
    const test = opened(given, context);
    const isEquation = is(test, "binary") && test.expr.operator === "equal";
    const scalar = isEquation ? frame.scalar(part(test, test.expr.right)) : undefined;
    const operand = isEquation && scalar !== undefined ? part(test, test.expr.left) : given;
    const [wanted, before] = [scalar ?? TRUE, needs.at(-1)];
    const key = `${before?.key} ${before?.wanted} ${wanted & kindBitsOf(wanted)} ${keyOf(operand, frame)}`;
    needs.push({ key, operand, wanted, before });
  }
  return needs;
}

/**
 * The values of an instance make more terms constant than in its template, such as `SUBSET (1..n)`. The search may
 * never reach them. So each has to be one of those values, or a scalar that takes little work.
 */
function hasPlainConstants(test: Term, frame: Frame): boolean {
  const { run } = frame.context;
  const isCheap = (term: Term): boolean =>
    unlessThrown([OutOfWork, Unsupported], () => withinUnits(MAX_UNITS, () => frame.scalar(term))) !== undefined;
  let arePlain = true;
  traverse(test, run, (term, mayEnter) => {
    const isFixed = frame.isFixed(term);
    const isName = isFixed && is(argumentOf(term), "call") && unfold(argumentOf(term), run) === undefined;
    arePlain &&= isFixed ? isName || !hasBoundValue(term, run, () => true) || isCheap(term) : mayEnter;
    return arePlain && !isFixed;
  });
  return arePlain;
}

/** A part of a variable, and a comparison of such parts and constants, have one key wherever they are written. */
function keyOf(given: Term, frame: Frame): string {
  const { context, unit } = frame;
  const term = resolve(given, context);
  const { expr } = term;
  // A constant function may be too costly to build, or have errors at other keys.
  const value = frame.isFixed(given) && expr.kind !== "function" ? frame.fixed(given) : undefined;
  if (value !== undefined && isStorable(context.run.heap, value)) return `${value}`;
  const of = (...parts: Expr[]): string => `(${parts.map((each) => keyOf(part(term, each), frame))})`;
  const place = placeOf(term, context);
  if (place !== undefined) return `variable ${place.index}`;
  if (expr.kind === "apply") return `apply${of(expr.function, expr.key)}`;
  if (expr.kind === "binary" && (expr.operator === "equal" || expr.operator === "unequal"))
    return `${expr.operator}${of(expr.left, expr.right)}`;
  // Each unfolding makes a new expression for a native operator.
  return `[${unit.translation.keys.of(expr.kind === "native" ? given : term)}]`;
}
