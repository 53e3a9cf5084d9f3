import { present } from "../../core/base/present.js";
import type { Expr } from "../core.js";
import { equal, isStorable, UNSET, type Value } from "../values/index.js";
import { loops } from "./binders.js";
import { keptTruth, keptValue } from "./compile.js";
import { type Cell, type Code, type Context, deferred, located, type Test } from "./context.js";
import { componentsOf } from "./logic.js";
import { expand } from "./names.js";
import { is, part, type Scope, type Term, type TermOf } from "./scope.js";
import { MovableCode, truthIn } from "./scratch/movables.js";
import { Level } from "./summary.js";
import { isRecursiveCall, placeOf, primed, resolve } from "./unfold.js";

/*
 * Tests actions on the steps of one state after the other. What reads only `now` is evaluated once for all steps of a
 * state: guards, the right side of `x' = e`, and the sets of quantifiers. A disjunct whose guard is false is not
 * entered again. A refinement mapping is evaluated once in `now`, and once in each `next`.
 *
 * The parts are evaluated in the order of logic.ts, and only results without an error are kept. So a test has an error
 * whenever the plain code has one. It can have others, since it lists all cases of a quantifier at once.
 */

/**
 * Bits. Without `varies`, the test has not read `next`, and has the same outcome on each step of this state. `ENABLED`
 * of the action then evaluates the same guards and nothing else. It would go on after a true disjunct, so that varies.
 */
export const Outcome = { no: 1, yes: 2, varies: 4 } as const;
export type StepTest = () => number;

const { no: NO, yes: YES, varies: VARIES } = Outcome;
const SLOTS = 1 << 18;
/** A quantifier with more cases, and an action beyond these limits, is tested as a whole. */
const MAX_CASES = 1 << 12;
const MAX_DEPTH = 100;
const MAX_PARTS = 20_000;
/** In the slot of a quantifier. Any other number but 0 is its first case. */
const NO_CASE = -1;
const TOO_MANY = -2;

/** The slots for the whole, or for one case of a quantifier. A slot is 0 until something is known. */
interface Row {
  size: number;
}

export class StepTests {
  readonly #context: Context;
  readonly #slots = new Int32Array(SLOTS);
  readonly #root: Row = { size: 1 };
  /** The start of the present row, and the end of all rows. */
  #row = 0;
  #end = 0;
  /** The values of the state that the slots are about. */
  readonly #state: Int32Array;
  #isValid = false;
  /** Count the calls of `begin`, and those with a new state. */
  #steps = 0;
  #states = 0;
  #parts = 0;
  #depth = 0;
  /** `Runtime.watch.events` at `begin`. */
  #events: number | undefined;
  readonly #numbers = new Map<Scope, Map<Expr, number>>();
  #numbered: number;
  readonly #values = new Map<number, Code>();
  readonly #subscripts = new Map<string, StepTest>();

  constructor(context: Context) {
    this.#context = context;
    this.#state = new Int32Array(context.now.values.length);
    this.#numbered = this.#state.length;
  }

  /** Must precede the tests of each step. Returns true if the step starts in another state than the one before. */
  begin(): boolean {
    this.#steps += 1;
    this.#row = 0;
    this.#events = this.#context.run.watch?.events;
    if (this.isAboutNow()) return false;
    const state = this.#state;
    const now = this.#context.now.values;
    for (let at = 0; at < now.length; at++) state[at] = now[at] as Value;
    this.#isValid = true;
    this.#states += 1;
    this.#end = 0;
    this.#allocate(this.#root.size);
    return true;
  }

  /** True if the last step started in the state that is in `now`. */
  isAboutNow(): boolean {
    const state = this.#state;
    const now = this.#context.now.values;
    for (let at = 0; at < now.length; at++) if (state[at] !== now[at]) return false;
    return this.#isValid;
  }

  /** True if there was an event of `Runtime.watch` in this step. Each use of a result would have to repeat it. */
  hasEvent(): boolean {
    return this.#events !== this.#context.run.watch?.events;
  }

  /** Drops what is known about the state. */
  forget(): void {
    this.#isValid = false;
  }

  /** Compiles a term without effects. After an exception, no test may run before `begin`. */
  add(term: Term): StepTest {
    this.forget();
    const varies = this.#levelOf(term) <= Level.state ? 0 : VARIES;
    const test = this.#test(term, this.#root);
    const usual: StepTest = () => {
      try {
        return test();
      } finally {
        // It may have been interrupted in a case of a quantifier.
        this.#row = 0;
      }
    };
    const evaluation = new MovableCode(present(this.#context.run.scratch), usual, (twin) => {
      const moved = truthIn(twin, term);
      return () => (moved() ? YES : NO) | varies;
    });
    return () => evaluation.run();
  }

  /** Compiles `UNCHANGED term`. Terms with the same components get the same code. */
  addUnchanged(term: Term): StepTest {
    this.forget();
    return this.#unchanged(term, this.#root);
  }

  #allocate(size: number): number {
    const slots = this.#slots;
    const start = this.#end;
    this.#end += size;
    for (let at = start; at < start + size; at++) slots[at] = 0;
    return start;
  }

  #levelOf(term: Term): Level {
    return this.#context.run.analysis.facts(term).level;
  }

  #test(term: Term, row: Row): StepTest {
    if (this.#levelOf(term) <= Level.state) return this.#whole(term, 0);
    if (++this.#parts > MAX_PARTS || this.#depth >= MAX_DEPTH || row.size > SLOTS / 2) return this.#whole(term, VARIES);
    this.#depth += 1;
    const test = this.#composed(term, row);
    this.#depth -= 1;
    return test ?? this.#whole(term, VARIES);
  }

  #whole(term: Term, varies: number): StepTest {
    let test: Test | undefined;
    return () => {
      test ??= keptTruth(term, this.#context);
      return (test() ? YES : NO) | varies;
    };
  }

  #composed(term: Term, row: Row): StepTest | undefined {
    const { expr, scope } = term;
    const of = (each: Expr): StepTest => this.#test(part(term, each), row);
    const unchanged = (each: Expr): StepTest => this.#unchanged(part(term, each), row);
    switch (expr.kind) {
      case "and":
      case "or":
        return this.#junction(expr.items.map(of), expr.kind === "or" ? YES : NO, row);
      case "exists":
      case "forall":
        return this.#quantifier({ expr, scope } as TermOf<"exists" | "forall">, row);
      case "box":
        return this.#junction([unchanged(expr.subscript), of(expr.action)], YES, row);
      case "angle":
        return this.#junction([negated(unchanged(expr.subscript)), of(expr.action)], NO, row);
      case "if":
        return this.#conditional(of(expr.condition), of(expr.then), of(expr.else), row);
      case "case":
        return expr.arms.reduceRight(
          (other, { guard, value }) => this.#conditional(of(guard), of(value), other, row),
          expr.other === undefined ? this.#whole(term, VARIES) : of(expr.other),
        );
      case "unary":
        if (expr.operator === "unchanged") return unchanged(expr.operand);
        return expr.operator === "not" ? negated(of(expr.operand)) : undefined;
      case "binary": {
        const { operator, left, right } = expr;
        if (operator === "implies") return this.#junction([negated(of(left)), of(right)], YES, row);
        if (operator !== "equal" && operator !== "unequal") return undefined;
        const test = this.#equality(this.#operand(part(term, left), row), this.#operand(part(term, right), row), term);
        return operator === "equal" ? test : negated(test);
      }
      default:
        if (isRecursiveCall(term, this.#context.run)) return undefined;
        return expand(term, this.#context, (inner) => this.#test(inner, row), Level.action);
    }
  }

  /** The first test with the outcome `decisive` decides. */
  #junction(tests: readonly StepTest[], decisive: number, row: Row): StepTest {
    const slots = this.#slots;
    const first = row.size;
    row.size += tests.length;
    return () => {
      const start = this.#row + first;
      let varies = 0;
      for (let at = 0; at < tests.length; at++) {
        let outcome = slots[start + at] as number;
        if (outcome === 0) {
          outcome = (tests[at] as StepTest)();
          if (outcome < VARIES) slots[start + at] = outcome;
          else varies = VARIES;
        }
        if ((outcome & decisive) !== 0) return decisive === YES ? YES | VARIES : NO | varies;
      }
      return (decisive ^ (YES | NO)) | varies;
    };
  }

  #conditional(guard: StepTest, ifTrue: StepTest, ifFalse: StepTest, row: Row): StepTest {
    const kept = (test: StepTest): StepTest => this.#junction([test], NO, row);
    const [condition, then, other] = [kept(guard), kept(ifTrue), kept(ifFalse)];
    return () => {
      const outcome = condition();
      return ((outcome & YES) !== 0 ? then() : other()) | (outcome & VARIES);
    };
  }

  /** A row has the number of the next case, then the values of the names. A case that cannot decide is unlinked. */
  #quantifier(term: TermOf<"exists" | "forall">, outer: Row): StepTest | undefined {
    const { binders, body, kind } = term.expr;
    if (binders.some(({ set }) => set === undefined || this.#levelOf(part(term, set)) > Level.state)) return undefined;
    const slots = this.#slots;
    const slot = outer.size++;
    const decisive = kind === "exists" ? YES : NO;
    const neutral = decisive ^ (YES | NO);
    const whole = this.#whole(term, VARIES);
    const row: Row = { size: 1 };
    let cells: readonly Cell[] = [];
    let test = whole;
    let [last, cases] = [0, 0];
    const list = loops(binders, term, this.#context, (scope) => {
      const bound = binders.flatMap(({ names }) => names.map((name) => scope.get(name)));
      cells = bound.flatMap((binding) => (binding.kind === "cell" ? [binding.cell] : []));
      row.size += cells.length;
      test = this.#test({ expr: body, scope }, row);
      return () => {
        if (++cases > MAX_CASES || this.#end + row.size > SLOTS) return false;
        const start = this.#allocate(row.size);
        for (let at = 0; at < cells.length; at++) slots[start + 1 + at] = (cells[at] as Cell).value;
        slots[last] = start;
        last = start;
        return true;
      };
    });
    return () => {
      const own = this.#row;
      let link = own + slot;
      if (slots[link] === 0) {
        // Slot 0 takes the first case until the list is complete.
        last = 0;
        cases = 0;
        const isComplete = list();
        slots[last] = NO_CASE;
        slots[link] = isComplete ? (slots[0] as number) : TOO_MANY;
      }
      if (slots[link] === TOO_MANY) return whole();
      let result = neutral;
      let isDecided = false;
      for (let start = slots[link] as number; start !== NO_CASE; start = slots[link] as number) {
        for (let at = 0; at < cells.length; at++) (cells[at] as Cell).value = slots[start + 1 + at] as Value;
        this.#row = start;
        const outcome = test();
        if (isDecided) result |= outcome & VARIES;
        else if ((outcome & decisive) !== 0) {
          result = decisive === YES ? YES | VARIES : outcome | (result & VARIES);
          // See symmetry/eager-loops.ts.
          if (this.#context.run.watch === undefined) break;
          isDecided = true;
        } else result |= outcome;
        if (outcome === neutral) slots[link] = slots[start] as number;
        else link = start;
      }
      this.#row = own;
      return result;
    };
  }

  #unchanged(term: Term, row: Row): StepTest {
    const components = componentsOf(term, this.#context);
    const numbers = components.map((each) => this.#numberOf(each));
    const key = numbers.includes(undefined) ? undefined : numbers.join();
    const known = key === undefined ? undefined : this.#subscripts.get(key);
    if (known !== undefined) return known;
    const tests = components.map((each) =>
      this.#equality(this.#value(each, true, row), this.#value(each, false, row), each),
    );
    const test = (): number => {
      for (let at = 0; at < tests.length; at++) if (((tests[at] as StepTest)() & NO) !== 0) return NO | VARIES;
      return YES | VARIES;
    };
    if (key !== undefined) this.#subscripts.set(key, test);
    return test;
  }

  #equality(left: Code, right: Code, { expr }: Term): StepTest {
    const { run } = this.#context;
    return () => {
      const one = left();
      const other = right();
      if (one === other) return YES | VARIES;
      try {
        return (equal(run.heap, one, other) ? YES : NO) | VARIES;
      } catch (error) {
        throw located(error, run, expr.span);
      }
    };
  }

  #operand(term: Term, row: Row): Code {
    if (this.#levelOf(term) <= Level.state) return this.#value(term, false, row);
    const resolved = resolve(term, this.#context);
    const isPrime = is(resolved, "unary") && resolved.expr.operator === "prime";
    if (isPrime) return this.#value(part(resolved, resolved.expr.operand), true, row);
    return deferred(() => keptValue(term, this.#context));
  }

  /** Compiles a term for its value in `now` or `next`. A value with an infinite part is not kept. */
  #value(term: Term, isPrimed: boolean, row: Row): Code {
    const context = (isPrimed ? primed(this.#context) : this.#context) as Context;
    const { heap } = context.run;
    const place = placeOf(resolve(term, context), context);
    if (place !== undefined) {
      const { index, state } = place;
      const { values } = state;
      return () => values[index] as Value;
    }
    const code = deferred(() => keptValue(term, context));
    const number = this.#numberOf(term);
    if (number !== undefined) return this.#shared(2 * number + Number(isPrimed), code, isPrimed);
    if (isPrimed || this.#levelOf(term) > Level.state) return code;
    const slots = this.#slots;
    const slot = row.size++;
    return () => {
      const at = this.#row + slot;
      if (slots[at] !== UNSET) return slots[at] as Value;
      const value = code();
      if (isStorable(heap, value)) slots[at] = value;
      return value;
    };
  }

  /** All uses of a term without bound names share its value. */
  #shared(key: number, code: Code, isPrimed: boolean): Code {
    const { heap } = this.#context.run;
    const kept = { value: UNSET, time: -1 };
    return this.#values.getOrInsertComputed(key, () => () => {
      const time = isPrimed ? this.#steps : this.#states;
      if (kept.time === time) return kept.value;
      kept.value = code();
      if (isStorable(heap, kept.value)) kept.time = time;
      return kept.value;
    });
  }

  /** Numbers the state functions without bound names. Names with one meaning have one number. */
  #numberOf(term: Term): number | undefined {
    const context = this.#context;
    const resolved = resolve(term, context);
    const place = placeOf(resolved, context);
    if (place !== undefined) return place.index;
    const { level, hasCells } = context.run.analysis.facts(term);
    if (hasCells || level > Level.state) return undefined;
    const byExpr = this.#numbers.getOrInsertComputed(resolved.scope, () => new Map<Expr, number>());
    return byExpr.getOrInsertComputed(resolved.expr, () => this.#numbered++);
  }
}

/** Compiles one action. */
export function stepTruth(term: Term, context: Context): Test {
  const tests = new StepTests(context);
  const test = tests.add(term);
  return () => {
    tests.begin();
    try {
      return (test() & YES) !== 0;
    } finally {
      if (tests.hasEvent()) tests.forget();
    }
  };
}

function negated(test: StepTest): StepTest {
  return () => test() ^ (YES | NO);
}
