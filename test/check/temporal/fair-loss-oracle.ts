/*
 * Random specs with one channel, and their verdicts. It imports nothing of src/. It has its own steps, and decides
 * fairness by trying each set of messages that may be lost and of strongly fair groups that may be enabled. A
 * stuttering step is an edge like any other, but belongs to no group.
 */

interface Action {
  readonly fairness: "" | "fair" | "strongly fair";
  readonly from: number | undefined;
  /** The messages that it receives in turn. Undefined stands for any. */
  readonly receives: readonly (number | undefined)[];
  /** With any other value of `x`, it sends the received messages back, and does nothing else. */
  readonly readyAt: number | undefined;
  readonly sends: readonly { readonly message: number; readonly toOther: boolean }[];
  readonly to: number | undefined;
}

export interface Shape {
  readonly max: number;
  readonly fifo: boolean;
  readonly duplicating: boolean;
  /** True if a message is a node: 0 is the one that takes the step, and 1 the other. */
  readonly sendsNodes: boolean;
  readonly actions: readonly Action[];
}

export function randomShape(seed: number): Shape {
  let state = Math.imul(seed + 1, 0x9e3779b1);
  const below = (bound: number): number => {
    state = (Math.imul(state, 1103515245) + 12345) | 0;
    return (state >>> 16) % bound;
  };
  const maybe = (bound: number) => (below(2) === 0 ? undefined : below(bound));
  const times = <T>(count: number, make: () => T): T[] => Array.from({ length: count }, make);
  const action = (receives: number, sends: number): Action => ({
    fairness: (["", "fair", "fair", "fair", "fair", "strongly fair"] as const)[below(6)] ?? "",
    from: below(4) === 0 ? below(3) : undefined,
    receives: times(receives, () => maybe(2)),
    readyAt: receives > 0 && below(3) === 0 ? below(3) : undefined,
    sends: times(sends, () => ({ message: below(2), toOther: below(2) === 0 })),
    to: receives > 0 && below(4) > 0 ? below(3) : maybe(3),
  });
  const max = 1 + below(2);
  const more = times(below(2), () => action(below(max + 1), below(2)));
  const actions = [action(0, 1 + below(max)), action(1, 0), action(1, below(2)), ...more];
  return { max, fifo: below(2) === 0, duplicating: below(4) === 0, sendsNodes: below(2) === 0, actions };
}

export function textOf({ max, fifo, duplicating, sendsNodes, actions }: Shape, loss: string): string {
  const messageOf = (message: number) => (sendsNodes ? "io"[message] : message);
  const lines = actions.map(({ fairness, from, receives, readyAt, sends, to }, at) => {
    const work = [
      ...sends.map(({ message, toOther }) => `send ${messageOf(message)} to c[${toOther ? "o" : "i"}]`),
      to === undefined ? "skip" : `x[i] := ${to}`,
    ].join("  ");
    const putBack = receives.map((each, n) => `send ${each === undefined ? `m${n}` : messageOf(each)} to c[i]`);
    const nameOf = (n: number) => (readyAt === undefined ? "_" : `m${n}`);
    const body = [
      ...(from === undefined ? [] : [`when x[i] == ${from}`]),
      ...receives.map((each, n) => `receive ${each === undefined ? nameOf(n) : `== ${messageOf(each)}`} from c[i]`),
      readyAt === undefined ? work : `if x[i] == ${readyAt} { ${work} } else { ${putBack.join("  ")} }`,
    ];
    return `${fairness} action A${at}(i in Node) { pick o in Node \\ {i} { ${body.join("  ")} } }`;
  });
  const options = `${fifo ? ", fifo" : ""}, ${loss}${duplicating ? ", duplicating" : ""}`;
  return `spec Random
    type Node = symmetric 2
    channel c: Node of ${sendsNodes ? "Node" : "0..1"} max ${max}${options}
    var x: Node -> 0..2 = [i in Node: 0]
    ${lines.join("\n    ")}\n`;
}

export const PROPERTIES = `
  property Often0: forall i in Node: always eventually x[i] == 0
  property Often1: forall i in Node: always eventually x[i] == 1
  property Leaves: forall i in Node: always eventually x[i] != 0
  property Settles: forall i in Node: eventually always x[i] != 2
  property Answers: forall i in Node: (always eventually x[i] == 1) => always eventually x[i] == 2
  property Some: always eventually exists i in Node: x[i] != 0`;

interface State {
  readonly x: readonly number[];
  readonly c: readonly (readonly number[])[];
}

/** A message is `2 * mailbox + value`. */
interface Step {
  readonly to: State;
  readonly group?: number | undefined;
  readonly lost?: number;
  readonly received: readonly number[];
}

type Edge = Omit<Step, "to"> & { readonly from: number; readonly to: number };

function stepsOf(state: State, shape: Shape): Step[] {
  const withMailbox = ({ x, c }: State, at: number, list: readonly number[]): State => ({
    x,
    c: c.with(at, shape.fifo ? list : list.toSorted()),
  });
  const losses = state.c.flatMap((list, i) =>
    list.map((value, at) => ({ to: withMailbox(state, i, list.toSpliced(at, 1)), lost: 2 * i + value, received: [] })),
  );
  const run = ({ from, receives, readyAt, sends, to }: Action, i: number, group: number): Step[] => {
    const actual = (message: number) => (shape.sendsNodes ? message ^ i : message);
    let steps: Step[] = from === undefined || state.x[i] === from ? [{ to: state, group, received: [] }] : [];
    for (const wanted of receives) {
      steps = steps.flatMap((step) => {
        const list = step.to.c[i] ?? [];
        return list.flatMap((value, at) => {
          if ((shape.fifo && at > 0) || (wanted !== undefined && actual(wanted) !== value)) return [];
          const kept = { ...step, received: [...step.received, 2 * i + value] };
          return [
            { ...kept, to: withMailbox(step.to, i, list.toSpliced(at, 1)) },
            ...(shape.duplicating ? [kept] : []),
          ];
        });
      });
    }
    if (readyAt !== undefined && state.x[i] !== readyAt) {
      return steps.flatMap((step) => {
        const list = [...(step.to.c[i] ?? []), ...step.received.map((message) => message % 2)];
        return list.length > shape.max ? [] : { ...step, to: withMailbox(step.to, i, list) };
      });
    }
    for (const { message, toOther } of sends) {
      const at = toOther ? 1 - i : i;
      steps = steps.flatMap((step) => {
        const list = [...(step.to.c[at] ?? []), actual(message)];
        return list.length > shape.max ? [] : { ...step, to: withMailbox(step.to, at, list) };
      });
    }
    return steps.map((step) => (to === undefined ? step : { ...step, to: { ...step.to, x: state.x.with(i, to) } }));
  };
  return [...losses, ...shape.actions.flatMap((action, at) => [0, 1].flatMap((i) => run(action, i, 2 * at + i)))];
}

function subsetsOf(items: readonly number[]): number[][] {
  return Array.from({ length: 2 ** items.length }, (_, mask) => items.filter((_, at) => (mask >> at) & 1));
}

/** Kosaraju's algorithm. Each state is in a component. */
function componentsOf(states: readonly number[], edges: readonly Edge[]): number[][] {
  const search = (roots: readonly number[], start: "from" | "to", end: "from" | "to"): number[][] => {
    const next = new Map(states.map((state) => [state, [] as number[]]));
    for (const edge of edges) next.get(edge[start])?.push(edge[end]);
    const visit = (state: number): number[] => {
      const targets = next.get(state);
      return next.delete(state) ? [...(targets ?? []).flatMap(visit), state] : [];
    };
    return roots.map(visit).filter(({ length }) => length > 0);
  };
  return search(search(states, "from", "to").flat().reverse(), "to", "from");
}

interface Wanted {
  readonly within?: (x: readonly number[]) => boolean;
  readonly often?: (x: readonly number[]) => boolean;
  /** A message that is lost infinitely often, and eventually never received. */
  readonly starved?: number;
}

export class Oracle {
  readonly states: State[] = [{ x: [0, 0], c: [[], []] }];
  readonly #edges: Edge[] = [];
  readonly #enabled: Set<number | undefined>[] = [];

  /** @param hasStuttering false for a wrong oracle, which shows whether stuttering steps matter to a spec */
  constructor(
    readonly shape: Shape,
    hasStuttering = true,
  ) {
    const numbers = new Map([[JSON.stringify(this.states[0]), 0]]);
    for (const [from, state] of this.states.entries()) {
      const edges = stepsOf(state, shape).flatMap((step) => {
        const key = JSON.stringify(step.to);
        const to = numbers.get(key) ?? this.states.push(step.to) - 1;
        numbers.set(key, to);
        if (to !== from) return { ...step, from, to };
        return hasStuttering ? { ...step, group: undefined, from, to } : [];
      });
      this.#edges.push(...edges);
      this.#enabled.push(new Set(edges.map(({ group }) => group)));
    }
  }

  /** The nodes are alike, so the first stands for both. */
  statuses(hasFairLoss: boolean): Record<string, string> {
    const statusOf = (wanted: Wanted) => (this.#hasBehaviour(wanted, hasFairLoss) ? "fails" : "holds");
    return {
      Often0: statusOf({ within: (x) => x[0] !== 0 }),
      Often1: statusOf({ within: (x) => x[0] !== 1 }),
      Leaves: statusOf({ within: (x) => x[0] === 0 }),
      Settles: statusOf({ often: (x) => x[0] === 2 }),
      Answers: statusOf({ within: (x) => x[0] !== 2, often: (x) => x[0] === 1 }),
      Some: statusOf({ within: (x) => x[0] === 0 && x[1] === 0 }),
    };
  }

  /** True if the spec with `lossy` refines the one with `fair lossy`. */
  get isFairAnyway(): boolean {
    return [0, 1].every((starved) => !this.#hasBehaviour({ starved }, false));
  }

  #hasBehaviour({ within = () => true, often = () => true, starved }: Wanted, hasFairLoss: boolean): boolean {
    const groupsWith = (word: string) =>
      this.shape.actions.flatMap(({ fairness }, at) => (fairness === word ? [2 * at, 2 * at + 1] : []));
    const [weak, strong, messages] = [groupsWith("fair"), groupsWith("strongly fair"), [0, 1, 2, 3]];
    const xOf = (state: number) => this.states[state]?.x ?? [];
    const isEnabled = (state: number, group: number) => this.#enabled[state]?.has(group) === true;
    const pairOf = ({ from, to }: Edge) => `${from} ${to}`;
    const receipts = new Set(this.#edges.filter(({ received }) => received.includes(starved ?? -1)).map(pairOf));
    // A refinement compares behaviours up to stuttering, so it suffices that a stuttering step could receive.
    const possible = this.#edges.filter(
      (edge) => !receipts.has(pairOf(edge)) && !receipts.has(pairOf({ ...edge, to: edge.from })),
    );
    return subsetsOf(strong).some((live) => {
      const dead = strong.filter((group) => !live.includes(group));
      const states = [...this.states.keys()].filter((at) => within(xOf(at)) && !dead.some((g) => isEnabled(at, g)));
      return (hasFairLoss ? subsetsOf(messages) : [messages]).some((losable) => {
        const edges = possible.filter(({ lost }) => lost === undefined || losable.includes(lost));
        return componentsOf(states, edges).some((component) => {
          const members = new Set(component);
          const inside = edges.filter(({ from, to }) => members.has(from) && members.has(to));
          const isTaken = (group: number) => inside.some((edge) => edge.group === group);
          return (
            component.some((state) => often(xOf(state))) &&
            live.every(isTaken) &&
            weak.every((group) => isTaken(group) || component.some((state) => !isEnabled(state, group))) &&
            (!hasFairLoss || losable.every((message) => inside.some(({ received }) => received.includes(message)))) &&
            (starved === undefined || inside.some(({ lost }) => lost === starved))
          );
        });
      });
    });
  }
}
