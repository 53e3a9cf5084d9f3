import type { Count, Datum } from "./datum.js";

/** A column of a diagram. `Worker(1)` has both members, `Tick` only a name, and `Zoe` only a value. */
export interface Lane {
  readonly name?: string | undefined;
  readonly value?: Datum | undefined;
}

/** A declared set. Its value has the lane of the only process that has it as a member, or else one with `name`. */
export interface LaneSet {
  /** Absent if a value needs no name before it. */
  readonly name?: string | undefined;
  readonly processes: readonly string[];
}

/** The set of a key, or of a field that holds the sender or the receiver of a message. */
export interface PartSet extends LaneSet {
  /** The position among the keys, or a result of `fieldPart`. */
  readonly part: Count | string;
}

/** What the declarations of a spec say about lanes. */
export interface DeclaredLanes {
  /** By action. The first entry that applies to a step chooses its lane. */
  readonly actions: ReadonlyMap<string, readonly LaneSource[]>;
  /** The lane of all actions, if their sentences have one subject: `the ferryman`. */
  readonly subject?: string | undefined;
  /** By variable, channel or `show`. */
  readonly parts: ReadonlyMap<string, readonly PartSet[]>;
}

export interface LaneSource extends LaneSet {
  /** The position of an argument, or the variable in which the step finds a message. */
  readonly origin: Count | string;
  /** Present if the participant is in this field of that value. */
  readonly part?: PartSet["part"] | undefined;
}

/** The steps that receive from a channel. */
export interface Receiver {
  readonly channel: string;
  readonly readers: readonly Reader[];
}

/** A `receive` of an action or a label. */
export interface Reader {
  readonly lane: string;
  /** The variables that the action uses. Absent for a label, and if `by` names the lane. */
  readonly variables?: readonly string[];
  /** The parts of its key: a fixed number or name, true for the parameter of the process, or null for any value. */
  readonly key?: readonly (number | string | true | null)[];
  /** The only variant that it takes. */
  readonly kind?: string | undefined;
  /** Present if the lane depends on a value: `lane` is then a process with members, or says nothing. */
  readonly varies?: "by member" | "freely";
}

/** `Vote.to` for a variant, and `.to` for a record. */
export function fieldPart(variant: string | undefined, field: string): string {
  return `${variant ?? ""}.${field}`;
}

export function laneIn({ name, processes }: LaneSet, value: Datum, hasMember: (process: string) => boolean): Lane {
  const owners = processes.filter(hasMember);
  const chosen = owners.length === 1 ? owners[0] : name;
  return chosen === undefined ? { value } : { name: chosen, value };
}
