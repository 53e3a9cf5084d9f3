import { type Interpreter, type Outcome, type State, TooMuchWork } from "./interpreter.js";

export interface Graph {
  /** In breadth-first order, each with the number of steps that lead to it. */
  readonly nodes: readonly { readonly state: State; readonly distance: number }[];
  readonly steps: number;
  /** The distance of the nearest state with an error in a step, or -1 for an error in `init`. */
  readonly error: number | undefined;
  readonly deadlock: number | undefined;
  /** Each valuation of the globals and the channel, and each change from one to another. */
  readonly visible: ReadonlySet<string>;
}

function valuationOf({ globals, channel }: State): string {
  return `${Object.values(globals).join("")} [${channel}]`;
}

/** Returns `undefined` if there are more states than `limit`, or too many branches. */
export function search(interpreter: Interpreter, limit: number): Graph | undefined {
  try {
    return breadthFirst(interpreter, limit);
  } catch (error) {
    if (error instanceof TooMuchWork) return undefined;
    throw error;
  }
}

function breadthFirst(interpreter: Interpreter, limit: number): Graph | undefined {
  const nodes = new Map<string, Graph["nodes"][number]>();
  const visible = new Set<string>();
  let steps = 0;
  let error: number | undefined;
  let deadlock: number | undefined;
  const visit = (state: Outcome, distance: number, before: string): void => {
    if (state === "error") {
      error ??= distance - 1;
      return;
    }
    if (distance > 0) steps++;
    const after = valuationOf(state);
    if (after !== before) visible.add(`${before} → ${after}`);
    const key = after + JSON.stringify(state.stacks);
    if (!nodes.has(key)) nodes.set(key, { state, distance });
  };
  for (const state of interpreter.initial()) visit(state, 0, "start");
  for (const { state, distance } of nodes.values()) {
    if (nodes.size > limit) return undefined;
    const outcomes = interpreter.steps(state);
    if (outcomes.length === 0 && !state.stacks.every((stack) => interpreter.isDone(stack))) deadlock ??= distance;
    for (const next of [...outcomes, ...interpreter.crashes(state)]) visit(next, distance + 1, valuationOf(state));
  }
  return { nodes: [...nodes.values()], steps, error, deadlock, visible };
}
