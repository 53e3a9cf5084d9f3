import {
  type Interpreter,
  type Outcome,
  present,
  type State,
  TooMuchWork,
} from "../../../core/language/procedures/random/interpreter.js";
import { armText, type Claim } from "./objects.js";
import { ArmError, armsOf, type Call, ordersOf, precedes } from "./orders.js";

/* Enumerates the histories of a program. It keeps each one whole, and imports nothing from the product. */

const MAX_STATES = 200;
const MAX_RUNS = 3000;
const MAX_CALLS = 6;

export interface Node {
  readonly id: number;
  readonly state: State;
  readonly isInitial: boolean;
  readonly edges: Edge[];
}

export interface Edge {
  /** The index of a stack, or -1 for an action. */
  readonly client: number;
  readonly isCrash: boolean;
  readonly returns: State["returns"];
  readonly to: Node;
}

/** Returns `undefined` if the program has too many states, or an error. */
export function graphOf(code: Interpreter): readonly Node[] | undefined {
  const nodes = new Map<string, Node>();
  const nodeOf = (state: State, isInitial = false): Node => {
    const key = JSON.stringify([Object.values(state.globals), state.channel, state.stacks]);
    if (!nodes.has(key)) nodes.set(key, { id: nodes.size, state, isInitial, edges: [] });
    return present(nodes.get(key));
  };
  try {
    for (const state of code.initial()) {
      if (state === "error") return undefined;
      nodeOf(state, true);
    }
    for (const { state, edges } of nodes.values()) {
      if (nodes.size > MAX_STATES) return undefined;
      const crashes: readonly Outcome[] = code.crashes(state);
      for (const next of [...code.steps(state), ...crashes]) {
        if (next === "error") return undefined;
        // A step copies the stack of its own process, and no other.
        const client = next.stacks.findIndex((stack, at) => stack !== state.stacks[at]);
        edges.push({ client, isCrash: crashes.includes(next), returns: next.returns, to: nodeOf(next) });
      }
    }
  } catch (error) {
    if (error instanceof TooMuchWork) return undefined;
    throw error;
  }
  return [...nodes.values()];
}

export interface Run {
  readonly node: Node;
  readonly length: number;
  readonly history: readonly Call[];
}

export interface Verdict {
  /** All runs of up to this many steps were tried. It is infinite if there are no others. */
  horizon: number;
  /** The steps of a shortest run that is not linearizable. */
  failure: number | undefined;
  hasError: boolean;
  /** True if some order leaves out more abandoned calls than the bound. Such a run is not continued. */
  isCut: boolean;
  /** The texts of the arms that explain a call when it returns. */
  readonly usedArms: Set<string>;
}

export class Histories {
  /** The situations that some run has met. */
  readonly seen = new Set<string>();

  constructor(
    readonly code: Interpreter,
    private readonly nodes: readonly Node[],
    readonly claim: Claim,
  ) {}

  initial(): readonly Run[] {
    return this.nodes.flatMap((node) => (node.isInitial ? { node, length: 0, history: [] } : []));
  }

  after(run: Run, edge: Edge): Run {
    return { node: edge.to, length: run.length + 1, history: this.historyAfter(run, edge) };
  }

  /** Returns the operation of each frame, if it is one. */
  private operationsAt({ state }: Node, client: number) {
    const names = (state.stacks[client] ?? []).map(({ at }) => this.code.position(at).routine.name);
    return names.map((name) => this.claim.operations.find((each) => each.name === name));
  }

  private note(situation: string, isMet: boolean): void {
    if (isMet) this.seen.add(situation);
  }

  private historyAfter({ node, length, history }: Run, { client, isCrash, returns, to }: Edge): readonly Call[] {
    const frames = this.operationsAt(node, client);
    const depth = frames.findIndex(Boolean);
    const operation = frames[depth];
    if (operation === undefined) return history;
    const open = history.find((call) => call.client === client && call.status === "open");
    this.note("crash before the first step", isCrash && !open);
    if (isCrash && !open) return history;

    const { locals } = present(node.state.stacks[client]?.[depth]);
    const values = Object.fromEntries(operation.parameters.map(({ name }) => [name, present(locals[name])]));
    const steps = [...(open?.steps ?? []), length + 1];
    let call: Call = { client, operation, arguments: values, steps, status: isCrash ? "crashed" : "open" };
    const end = isCrash ? undefined : returns.find((each) => each.depth === depth);
    if (end) {
      const isPending = armsOf(call).some(({ arm, read }) => arm.pending?.value(read) === end.result);
      call = { ...call, status: isPending ? "pending" : "returned", result: operation.arms[0]?.returns && end.result };
    }

    const isNested = depth < frames.length - 1;
    this.note("result", call.status === "returned" && call.result !== undefined);
    this.note("overlap", !open && history.some(({ status }) => status === "open"));
    this.note("overlap with an abandoned call", !open && history.some(isAbandoned));
    this.note("begins in a nested procedure", isNested && !open);
    this.note("ends in a nested procedure", isNested && end !== undefined);
    this.note("operation in an operation", frames.filter(Boolean).length > 1);
    this.note("wrapper", depth > 1);
    if (isCrash || end) this.note(`${call.status} and called in one step`, this.operationsAt(to, client).some(Boolean));
    return open ? history.map((each) => (each === open ? call : each)) : [...history, call];
  }

  decide(): Verdict {
    const verdict: Verdict = {
      horizon: Infinity,
      failure: undefined,
      hasError: false,
      isCut: false,
      usedArms: new Set(),
    };
    const runs = new Map(this.initial().map((run) => [`${run.node.id} `, run]));
    const mayContinue = new Map<string, boolean>();
    for (const run of runs.values()) {
      if (runs.size > MAX_RUNS || run.history.length > MAX_CALLS) return { ...verdict, horizon: run.length };
      for (const edge of run.node.edges) {
        const next = this.after(run, edge);
        const history = keyOf(next.history);
        const last = next.history.find((call) => call.status === "returned" && call.steps.includes(next.length));
        const event = `${last?.client} ${history}`;
        if (!mayContinue.has(event)) mayContinue.set(event, this.examine(next, last, verdict));
        const key = `${next.node.id} ${history}`;
        if (mayContinue.get(event) && !runs.has(key)) runs.set(key, next);
      }
    }
    return verdict;
  }

  /** Adds a run to the verdict, and returns true if it may continue. `last` has returned in its last step. */
  private examine({ history, length }: Run, last: Call | undefined, verdict: Verdict): boolean {
    try {
      const orders = ordersOf(this.claim, history);
      if (orders.length === 0) verdict.failure ??= length;
      for (const { call, arm } of orders.flat()) if (call === last) verdict.usedArms.add(armText(call.operation, arm));
      const abandoned = history.filter((call) => isAbandoned(call) && call.operation.arms.some((arm) => arm.becomes));
      const leftOut = orders.map((order) => abandoned.filter((call) => order.every((each) => each.call !== call)));
      const isCut = leftOut.some((calls) => calls.length > (this.claim.maxPending ?? 3));
      verdict.isCut ||= isCut;
      return orders.length > 0 && !isCut;
    } catch (error) {
      if (!(error instanceof ArmError)) throw error;
      verdict.hasError = true;
      return false;
    }
  }
}

function isAbandoned({ status }: Call): boolean {
  return status === "pending" || status === "crashed";
}

/** Two histories have the same key if they have the same calls, and the same ones precede each other. */
function keyOf(history: readonly Call[]): string {
  const calls = [...history].sort((a, b) => a.client - b.client);
  const keys = calls.map((call) => {
    const earlier = calls.reduce((bits, other) => 2 * bits + Number(precedes(other, call)), 0);
    return `${call.client}${call.operation.name}(${Object.values(call.arguments)})${call.status}${call.result} ${earlier}`;
  });
  return keys.join();
}
