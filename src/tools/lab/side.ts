import { present } from "../../core/base/present.js";
import { unlessThrown } from "../../core/base/unless-thrown.js";
import type { Datum } from "../../core/contracts/datum.js";
import type { Engine } from "../../core/contracts/engine.js";
import type { Trace, TraceState } from "../../core/contracts/result.js";
import { visitBranches } from "../../core/contracts/transition-system.js";
import { interpret } from "../../core/interpreter/engine.js";
import type { State } from "../../core/interpreter/semantics/frame.js";
import type { Model } from "../../core/language/model.js";
import type { Claim, Expr, Process } from "../../core/model/ir.js";
import type { PathState } from "../../core/search/path.js";
import { traceStateOf } from "../../core/verdict/trace.js";
import type { Lab } from "./lab.js";

/** One model of a lab, with the answer or with the solution. */
export class Side {
  readonly engine: Engine<State>;
  /** The slots in the order of their names, without temporaries. An answer can declare its locals in another order. */
  readonly #slots: readonly number[];

  /** `claims`: names of the invariants and step invariants to evaluate. They are numbered in this order. */
  constructor(model: Model, claims: readonly string[] = []) {
    const indices = claims.map((name) => model.claims.findIndex((claim) => claim.name === name));
    this.engine = interpret(model, indices);
    const names = model.variables.map(({ name }) => name);
    this.#slots = lastingNames(model, [...names.keys()]).map((name) => names.indexOf(name));
  }

  /** Returns a text that is the same for equal states of both sides. */
  keyOf(state: State): string {
    return this.keyOfValues(this.engine.values(state));
  }

  keyOfValues(values: readonly Datum[]): string {
    return JSON.stringify(this.#slots.map((slot) => values[slot]));
  }

  /** Converts the values of a state of the other side. */
  valuesFrom(other: Side, values: readonly Datum[]): readonly Datum[] {
    return this.engine.variables.map(({ scope }, slot) => {
      if (scope?.kind === "temporary") return this.#blankOf(slot);
      return values[present(other.#slots[this.#slots.indexOf(slot)])] ?? null;
    });
  }

  /** A temporary has the same value in all states. */
  #blankOf(slot: number): Datum {
    const [initial] = this.successors(undefined, () => false).values();
    return (initial && this.engine.values(initial.state)[slot]) ?? null;
  }

  /**
   * Returns the distinct successors of a state by their keys, or without a state the initial states. Branches that end
   * in an error are omitted. Once `mayContinue` returns false, the result is incomplete.
   */
  successors(from: State | undefined, mayContinue: () => boolean): Map<string, PathState<State>> {
    const found = new Map<string, PathState<State>>();
    const add = (state: State, branch: number): boolean => {
      const key = this.keyOf(state);
      found.getOrInsert(key, { state, branch });
      return mayContinue();
    };
    visitBranches(this.engine.system, from, add, () => mayContinue());
    return found;
  }

  /**
   * Returns the longest beginning of a trace of the other side that is a path of this one, and whether that is all of
   * it, with the step that closes a loop. A stuttering step that this side lacks is skipped.
   */
  follow(other: Side, trace: Trace, mayContinue: () => boolean): Followed {
    const path: PathState<State>[] = [];
    const indices: number[] = [];
    const { states, loop } = trace;
    const wanted = loop?.back === undefined ? states : [...states, present(states[loop.start])];
    for (const { values } of wanted) {
      const [key, from] = [other.keyOfValues(values), path.at(-1)?.state];
      const next =
        trace.arbitrary && from === undefined
          ? this.#anyState(other, values)
          : this.successors(from, mayContinue).get(key);
      if (next !== undefined) path.push(next);
      else if (from === undefined || this.keyOf(from) !== key) return { path, indices, isWhole: false };
      indices.push(path.length - 1);
    }
    return { path, indices, isWhole: true };
  }

  traceOf(path: readonly PathState<State>[]): Trace {
    const states = path.map((each, at) => this.describe(path[at - 1]?.state, each));
    return { variables: this.engine.variables, states };
  }

  describe(from: State | undefined, reached: PathState<State>): TraceState {
    return traceStateOf(this.engine, reached, from && { state: from, branch: 0 });
  }

  #anyState(other: Side, values: readonly Datum[]): PathState<State> | undefined {
    return unlessThrown([RangeError], () => ({
      state: this.engine.stateOf(this.valuesFrom(other, values)),
      branch: 0,
    }));
  }
}

/** Returns the sorted names of some variables, without temporaries. */
function lastingNames({ variables }: Model, slots: readonly number[]): readonly string[] {
  const lasting = slots.map((slot) => present(variables[slot])).filter(({ scope }) => scope?.kind !== "temporary");
  return lasting.map(({ name }) => name).sort();
}

export interface Followed {
  readonly path: readonly PathState<State>[];
  /** For each state of the trace that the path covers, its index in the path. */
  readonly indices: readonly number[];
  readonly isWhole: boolean;
}

/** Returns a process whose labels or locals differ in two models. If there is one, their states cannot be compared. */
export function findReshapedProcess(answer: Model, solution: Model): string | undefined {
  const shapeOf = (model: Model, process: Process | undefined): string =>
    JSON.stringify([
      process?.parameter === undefined,
      process?.labels.map(({ name }) => name).sort(),
      process && lastingNames(model, process.locals),
    ]);
  const namesake = ({ name }: Process) => answer.processes.find((each) => each.name === name);
  return solution.processes.find((each) => shapeOf(solution, each) !== shapeOf(answer, namesake(each)))?.name;
}

/** True if the student writes the claim, or a definition that is one of its conjuncts. */
export function isAnsweredClaim(lab: Lab, model: Model, claim: Pick<Claim, "name" | "predicate">): boolean {
  const isAnswered = (kind: string, name: string | undefined): boolean =>
    lab.exercises.some((each) => each.declaration.kind === kind && each.name.text === name);
  const hasAnswer = (expr: Expr): boolean => {
    if (expr.kind === "and") return hasAnswer(expr.left) || hasAnswer(expr.right);
    if (expr.kind === "quantifier") return expr.quantifier === "forall" && hasAnswer(expr.body);
    if (expr.kind === "check") return hasAnswer(expr.operand);
    return expr.kind === "call" && isAnswered("def", model.definitions[expr.definition]?.name);
  };
  return isAnswered("claim", claim.name) || (claim.predicate !== undefined && hasAnswer(claim.predicate));
}
