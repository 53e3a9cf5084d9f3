import type { Calls } from "../../core/contracts/calls.js";
import { groupBy } from "../../core/report/plain-data.js";
import { hintFor, listSome, quote } from "./errors.js";
import type { Members } from "./plain-values.js";

/** Connects a spec to a program. Each function may return a promise. */
export interface Driver<System = unknown> {
  /** Makes a fresh system for a path. It has to start with the values that this reads from the initial state. */
  start(initial: Members): System | PromiseLike<System>;
  /** Called at the end of each path, also after a failure. */
  stop?(system: System): unknown;
  /**
   * A function for each action, label (`P.wait`, `P.rpc.await`) or process. `args` has the parameters by name, for a
   * label of a procedure also those of the procedure. `choices` has the other names that the step binds: the program
   * has to follow those that the function reads. Likewise, `choices.either` lists the named branches to take.
   */
  readonly actions: Readonly<Record<string, Action<System> | undefined>>;
  /** Returns the values of some variables, parts of variables, or definitions without parameters. */
  observe(system: System): object | PromiseLike<object>;
}

/** This is the type of a method, so a function may declare narrower types for `args` and `choices`. */
export type Action<System> = { take(system: System, args: Members, choices: Members): unknown }["take"];

export function actionOf({ actions }: Driver, name: string): Action<unknown> | undefined {
  const action = actions[name];
  return typeof action === "function" && action !== Reflect.get(Object.prototype, name) ? action : undefined;
}

/** Returns a function that chooses among the names of a step: the one with a function that names the fewest kinds. */
export function chooserOf(driver: Driver, { signatures }: Calls<unknown>) {
  const kinds = groupBy(signatures.flat(), ({ name }) => name);
  const count = ({ name }: { readonly name: string }): number => kinds.get(name)?.length ?? 0;
  return <T extends { readonly name: string }>(names: readonly T[]): T => {
    const [first, ...others] = names.filter(({ name }) => actionOf(driver, name) !== undefined);
    if (first === undefined) throw missing(names.slice(0, 1).map(({ name }) => name));
    return others.reduce((best, each) => (count(each) < count(best) ? each : best), first);
  };
}

function missing(names: readonly string[]): TypeError {
  return new TypeError(`the driver's \`actions\` have no function for ${listSome([...new Set(names)].map(quote))}`);
}

/** @throws TypeError if a function is missing or unused, or has a name that the spec lacks */
export function refuseInvalidDriver(driver: Driver, calls: Calls<unknown>): void {
  const { signatures } = calls;
  for (const name of ["start", "observe", "stop"] as const) {
    const isValid = typeof driver?.[name] === "function" || (name === "stop" && driver.stop === undefined);
    if (!isValid) throw new TypeError(`the driver's \`${name}\` must be a function`);
  }
  if (typeof driver.actions !== "object" || driver.actions === null)
    throw new TypeError("the driver's `actions` must be an object with a function for each action");
  const known = signatures.flat().map(({ name }) => name);
  const unknown = Object.keys(driver.actions).find((name) => !known.includes(name) && actionOf(driver, name));
  if (unknown !== undefined)
    throw new TypeError(`the spec has no action ${quote(unknown)}; ${hintFor(unknown, known)}`);
  const without = signatures.filter((names) => names.every(({ name }) => actionOf(driver, name) === undefined));
  if (without.length > 0) throw missing(without.map(([first]) => first?.name ?? ""));
  const choose = chooserOf(driver, calls);
  const chosen = signatures.map((names) => choose(names).name);
  const unused = known.find((name) => actionOf(driver, name) !== undefined && !chosen.includes(name));
  if (unused !== undefined)
    throw new TypeError(`the function for ${quote(unused)} would never be called, because others take all its steps`);
}
