/*
 * The meaning of time, without any code of src/. It keeps a real `now`, absolute instants, the instant at which each
 * message was sent, and that since which each bounded step is enabled. It finds out what is enabled by running it.
 */

export interface Message {
  readonly kind: "Ping" | "Pong";
  readonly at: number;
  readonly sent: number;
}

export interface World {
  now: number;
  /** By the text of a variable or of its part. Those of a process end in its member. */
  cells: Record<string, number | null>;
  queue: number[];
  boxes: Record<string, Message[]>;
  labels: Record<string, string>;
  enabledSince: Record<string, number | undefined>;
}

/** A branch of a step, so far. */
export interface Branch {
  readonly world: World;
  readonly names: Readonly<Record<string, number>>;
  readonly hasReceived?: boolean;
  readonly hasOverdue?: boolean;
  readonly target?: string;
}

export type Run = (branch: Branch) => readonly Branch[];

export interface Step {
  readonly run: Run;
  readonly within: number | undefined;
}

export interface Channel {
  readonly isFifo: boolean;
  readonly isLossy: boolean;
  readonly isDuplicating: boolean;
  readonly max: number | undefined;
  readonly delay: number | undefined;
}

export interface Program {
  readonly start: World;
  readonly channels: Readonly<Record<string, Channel>>;
  readonly actions: readonly (Step & { readonly name: string; readonly hasParameter: boolean })[];
  /** Those of the process `P`. */
  readonly labels: Readonly<Record<string, Step>>;
  readonly crash: Run | undefined;
}

export const MEMBERS = [1, 2];

interface Instance extends Step {
  readonly name: string;
  readonly i: number;
}

function instancesIn(world: World, { actions, labels }: Program): Instance[] {
  return [
    ...actions.flatMap((each) =>
      each.hasParameter ? MEMBERS.map((i) => ({ ...each, i, name: `${each.name}(${i})` })) : { ...each, i: 0 },
    ),
    ...MEMBERS.flatMap((i) => {
      const step = labels[world.labels[i] ?? ""];
      return step ? { ...step, i, name: `P(${i})` } : [];
    }),
  ];
}

function branchesOf({ run, i }: Pick<Instance, "run" | "i">, world: World): readonly Branch[] {
  return run({ world, names: { i } });
}

/** `moved`: the instance that has taken the step. */
export function withWaits(world: World, program: Program, moved?: string): World {
  const enabled = instancesIn(world, program).filter(
    (each) => each.within !== undefined && branchesOf(each, world).some(({ hasReceived }) => !hasReceived),
  );
  const since = (name: string) => (name === moved ? undefined : world.enabledSince[name]) ?? world.now;
  return { ...world, enabledSince: Object.fromEntries(enabled.map(({ name }) => [name, since(name)])) };
}

export function successorsOf(world: World, program: Program): (readonly [name: string, next: World])[] {
  const found: (readonly [string, World])[] = [];
  const add = (name: string, i: number, { world: next, target }: Branch, suffix = "") => {
    const labels = target === undefined ? next.labels : { ...next.labels, [i]: target };
    found.push([name + suffix, withWaits({ ...next, labels }, program, name)]);
  };
  let mayTick = true;
  for (const each of instancesIn(world, program)) {
    const branches = branchesOf(each, world);
    const since = world.enabledSince[each.name];
    if (since !== undefined && world.now - since >= (each.within ?? Infinity)) mayTick = false;
    if (branches.some(({ hasOverdue }) => hasOverdue)) mayTick = false;
    for (const branch of branches) add(each.name, each.i, branch);
    if (program.crash && each.name.startsWith("P("))
      for (const branch of branchesOf({ run: program.crash, i: each.i }, world)) add(each.name, each.i, branch, "!");
  }
  for (const [box, messages] of Object.entries(world.boxes)) {
    if (!program.channels[box.charAt(0)]?.isLossy) continue;
    for (const at of messages.keys()) {
      const boxes = { ...world.boxes, [box]: messages.toSpliced(at, 1) };
      found.push([`lose ${box.charAt(0)}`, withWaits({ ...world, boxes }, program)]);
    }
  }
  if (mayTick) found.push(["Tick", withWaits({ ...world, now: world.now + 1 }, program)]);
  return found;
}
