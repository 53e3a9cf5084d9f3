/* Replaces `pc` and `stack` of a PlusCal algorithm by the places of its processes, in the words of a trace. */
import type { Datum } from "../../../core/contracts/datum.js";
import type { TraceVariable } from "../../../core/contracts/result.js";
import { formatPlace, isInRecursion, type Position, positionsIn } from "../../../core/report/algorithm-state.js";

export class Places {
  /** One for each process or set of processes. */
  readonly variables: readonly TraceVariable[];
  readonly #declared: readonly TraceVariable[];
  readonly #positions = new WeakMap<readonly Datum[], readonly Position[]>();
  /** False if the processes do not account for `pc` in some state. */
  #isComplete = true;
  #hasRecursion = false;

  constructor(declared: readonly TraceVariable[]) {
    const names = new Set(declared.flatMap(({ processes = [] }) => processes.map(({ name }) => name)));
    this.variables = [...names].map((process) => ({ name: `${process} at`, role: "pc", process }));
    this.#declared = declared;
  }

  add(values: readonly Datum[]): void {
    const positions = this.#positionsIn(values);
    this.#isComplete &&= positions.length > 0;
    this.#hasRecursion ||= positions.some(isInRecursion);
  }

  /** Returns the variables to leave out, given the states that were added. */
  hidden(): readonly TraceVariable[] {
    if (!this.#isComplete) return this.variables;
    return this.#declared.filter(({ processes, isStack }) => processes || (isStack && !this.#hasRecursion));
  }

  /** Returns the value of one of `variables`: a function of `self` for a set of processes. */
  read(variable: TraceVariable, values: readonly Datum[]): Datum | undefined {
    const own = this.#positionsIn(values).filter(({ process }) => process.name === variable.process);
    const entries = own.map((each) => [each.process.self ?? null, { variant: formatPlace(each) }] as const);
    return own[0]?.process.arguments.length ? { function: entries } : entries[0]?.[1];
  }

  #positionsIn(values: readonly Datum[]): readonly Position[] {
    return this.#positions.getOrInsertComputed(values, () => positionsIn({ variables: this.#declared }, values));
  }
}
