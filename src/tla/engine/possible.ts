import type { CheckResult } from "../../core/contracts/result.js";
import { type Fault, resultOrFault } from "../../core/contracts/transition-system.js";
import type { Named } from "../core.js";
import { Level } from "../evaluate/index.js";
import { fromDatum, fromString, toDatum } from "../values/index.js";
import type { Machine, Predicate } from "./machine.js";
import { load, type State } from "./state.js";

/*
 * `_POSSIBLE` lists predicates that must be true of some state or step inside the constraints. As in TLC, a register
 * counts how often each was true, and postconditions can read it.
 */

const REGISTER = "s:_possible";

function readCounts({ heap, effects }: Machine): Map<string, number> {
  const counts = toDatum(heap, effects.hooks.get(fromString(heap, REGISTER)));
  const fields = typeof counts === "object" && counts !== null && "record" in counts ? counts.record : [];
  return new Map(fields.map(([name, count]) => [name, Number(count)]));
}

function writeCounts({ heap, effects }: Machine, counts: ReadonlyMap<string, number>): void {
  effects.hooks.set(fromString(heap, REGISTER), fromDatum(heap, { record: [...counts] }));
}

/** Must be called before the first search. */
export function prepareCounts(machine: Machine): void {
  const counts = new Map(machine.spec.possible.map(({ name }) => [name, 0]));
  if (counts.size > 0) machine.effects.live(() => writeCounts(machine, counts));
}

/** Returns the predicates that were never true in the search. */
export function neverTrue(machine: Machine): readonly Named[] {
  return machine.spec.possible.filter(({ name }) => !readCounts(machine).get(name));
}

/** @param isDecided true if the search was complete, and had no failure */
export function possibleMember(machine: Machine, isDecided: boolean): Pick<CheckResult, "possible"> {
  const missed = neverTrue(machine);
  const statusOf = (each: Named) => (!missed.includes(each) ? "holds" : isDecided ? "fails" : "undecided");
  const possible = machine.spec.possible.map((each) => ({ name: each.name, status: statusOf(each) }) as const);
  return possible.length === 0 ? {} : { possible };
}

/** Counts the predicates that are true of a new initial state or successor. Returns the error in one, if any. */
export type CountPossible = (state: State) => Fault | undefined;

export function compilePossible(machine: Machine): CountPossible | undefined {
  const { spec, evaluator, effects } = machine;
  if (spec.possible.length === 0) return undefined;
  const constraints = machine.constraints();
  const predicates = spec.possible.map(({ name, expr }) => {
    const term = evaluator.term(expr);
    return { name, isOfSteps: evaluator.level(term) > Level.state, code: machine.predicate([term], name) };
  });
  const truthOf = (code: Predicate) => effects.aside(() => resultOrFault(code));
  return (state) => {
    const { before, identity } = state;
    load(machine, state);
    if (!constraints.every((constraint) => truthOf(constraint) === true)) return undefined;
    for (const { name, isOfSteps, code } of predicates) {
      if (!isOfSteps) load(machine, state);
      else if (before === undefined || identity?.dropped) continue;
      else load(machine, before, state);
      const truth = truthOf(code);
      if (truth === false) continue;
      if (truth !== true) return truth;
      effects.searching(() => {
        const counts = readCounts(machine);
        writeCounts(machine, counts.set(name, (counts.get(name) ?? 0) + 1));
      });
    }
    return undefined;
  };
}
