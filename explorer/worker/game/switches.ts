import type { StepAccount } from "../../../src/check/report/steps/step-account.js";
import { groupBy } from "../../../src/core/report/plain-data.js";
import { formatBrief, formatDatum } from "../../../src/core/report/values.js";

/*
 * Finds the independent choices of a step. If its branches give each of several listeners one of some values, in every
 * combination, then five switches replace a list of 32 moves.
 */

/** The position of one switch that selects a move. */
export interface Setting {
  /** The receiver of a message, or the first key of a cell. */
  readonly listener: string;
  /** The name of the switch if the listener has no card. */
  readonly label: string;
  readonly value: string;
}

/** The moves of one `panel` differ in their settings, and have every combination of them. */
export interface Switched {
  readonly panel: number;
  readonly settings: readonly Setting[];
}

/** A branch of a step, with its index among all moves. */
interface Branch {
  readonly index: number;
  readonly account: StepAccount;
}

const MAX_VALUE = 40;

/** Returns the switches of the moves that have any, by their indices. */
export function switchesOf(accounts: readonly (StepAccount | undefined)[]): ReadonlyMap<number, Switched> {
  const branches = accounts.flatMap((account, index) => (account ? { index, account } : []));
  const steps = groupBy(branches, ({ account: { step, participant, messages } }) => {
    const taken = messages.filter(({ kind }) => kind !== "send").map(({ mailbox, message }) => [mailbox, message]);
    return JSON.stringify([step.name, step.arguments, step.from, participant, taken]);
  });
  const switched = [...steps.values()].flatMap((all, panel) => {
    const slots = new Set(all.flatMap(({ account }) => account.changes.map(({ slot }) => slot)));
    const readings = [sentBy, ...[...slots].map((slot) => (account: StepAccount) => writtenBy(account, slot))];
    const found = readings.map((read) => factor(all, read)).find(({ length }) => length > 0) ?? [];
    return found.map(({ index, settings }) => [index, { panel, settings }] as const);
  });
  return new Map(switched);
}

function sentBy({ messages }: StepAccount): readonly Setting[] {
  return messages.flatMap(({ kind, to, label }) => (kind === "send" ? { listener: to, label: to, value: label } : []));
}

function writtenBy({ changes }: StepAccount, wanted: number): readonly Setting[] {
  return changes.flatMap(({ slot, keys: [key], variable, after }) => {
    if (slot !== wanted || key === undefined) return [];
    const listener = formatDatum(key);
    return { listener, label: `${variable}[${listener}]`, value: formatBrief(after ?? null, MAX_VALUE) };
  });
}

/** Returns one branch for each combination; none unless two listeners or more vary, and do so independently. */
function factor(branches: readonly Branch[], read: (account: StepAccount) => readonly Setting[]) {
  const all = branches.map(({ account }) => read(account));
  const switches = [...groupBy(all.flat(), ({ listener }) => listener)].flatMap(([listener, [{ label }]]) => {
    const given = all.map((own) => own.flatMap((each) => (each.listener === listener ? each.value : [])));
    const values = given.map((own) => own.join(", ") || "nothing");
    const { size } = new Set(values);
    return size > 1 ? { listener, label, values, size } : [];
  });
  switches.sort((one, other) => one.listener.localeCompare(other.listener, "en", { numeric: true }));
  const rows = branches.map(({ index }, at) => ({
    index,
    settings: switches.map(({ listener, label, values }) => ({ listener, label, value: values[at] ?? "" })),
  }));
  const combinations = [...groupBy(rows, ({ settings }) => JSON.stringify(settings)).values()];
  const isProduct = combinations.length === switches.reduce((product, { size }) => product * size, 1);
  return switches.length > 1 && isProduct ? combinations.map(([first]) => first) : [];
}
