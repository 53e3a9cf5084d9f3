import type { CallBranch, Parameter, Signature, WantedCall } from "../../core/contracts/calls.js";
import type { Engine } from "../../core/contracts/engine.js";
import { pluralize } from "../../core/report/phrases.js";
import { groupBy } from "../../core/report/plain-data.js";
import { PossibleStates } from "../../speed/search/possible-states.js";
import { hintFor, malformedLog, quote, unknownInLog } from "./errors.js";
import { eachInitialState } from "./initial-states.js";
import { findMisfit } from "./match-value.js";
import { type Observed, Observer } from "./observer.js";
import { isObject } from "./plain-values.js";
import { type Entry, placeOf } from "./read-log.js";

/*
 * Follows a log with the set of all states in which a behaviour that matches it can be. Nothing else is stored, so the
 * memory does not grow with the log. Constraints and claims play no part.
 */

export interface MatchOptions {
  /** The most steps that may be missing before each line. Default 0. */
  readonly unlogged?: number | undefined;
  /** The names of the steps that may be missing. Default: all. */
  readonly unloggedActions?: readonly string[] | undefined;
  /** True if a line without action and arguments may repeat the state. */
  readonly stuttering?: boolean | undefined;
  /** The most states that may be possible at one time. */
  readonly maxStates?: number | undefined;
}

export const MAX_POSSIBLE_STATES = 100_000;

/** An entry in the terms of the spec. */
export interface Line {
  readonly entry: Entry;
  readonly wanted: WantedCall | undefined;
  readonly args: readonly (readonly [name: string, value: unknown])[];
  readonly observed: readonly Observed[];
  /** True if it may describe a state of `LogMatcher.sources` itself, and true if it may describe a successor. */
  readonly mayStay: boolean;
  readonly mayStep: boolean;
}

export class LogMatcher {
  observer: Observer;
  /** The number of entries that have matched. */
  count = 0;
  /** The states after them. */
  states: readonly unknown[] = [];
  /** The states in which the last entry was tried: those before it, and those after unlogged steps. */
  sources: readonly unknown[] = [];
  readonly #signatures: ReadonlyMap<string, readonly Signature[]>;

  constructor(
    engine: Engine<unknown>,
    readonly name: string,
    readonly options: MatchOptions,
  ) {
    this.observer = new Observer(engine, engine.calls());
    this.#signatures = groupBy(this.observer.calls.signatures.flat(), (signature) => signature.name);
    for (const action of options.unloggedActions ?? []) this.#signaturesOf(action, () => "`--unlogged-action`");
  }

  /** @throws CallError E0791, E0792 */
  parse(entry: Entry): Line {
    const place = (): string => placeOf(entry, this.name);
    // Quint writes `step` if that has no alternatives.
    const isAny = entry.isItf && entry.action === "step" && !this.#signatures.has("step");
    const action = isAny ? undefined : entry.action?.normalize("NFC");
    const signatures = this.#signaturesOf(action, place);
    // Quint lists the picks of a whole step, also those that only other actions use.
    const all = namedArguments(entry, entry.isItf ? this.#signaturesOf(undefined, place) : signatures, place);
    const isOwn = (name: string) => signatures.flatMap(parametersOf).some((each) => each.name === name);
    const args = entry.isItf ? all.filter(([name]) => isOwn(name)) : all;
    const observed = this.observer.resolve(entry.state ?? {}, (name) => {
      const hint = hintFor(name, this.observer.names);
      throw unknownInLog(place(), `the spec has no variable, definition or part ${quote(name)}`, hint);
    });
    const scalars = new Map<string, number | string>();
    for (const [name, value] of args) {
      if (typeof value === "number" || typeof value === "string") scalars.set(name, value);
      else if (isObject(value) && typeof value["#bigint"] === "string") scalars.set(name, Number(value["#bigint"]));
    }
    const isState = action === undefined && args.length === 0;
    const isStart = this.count === 0 && isState && (entry.isItf || observed.length > 0);
    const mayStay = isStart || (isState && this.options.stuttering === true);
    const wanted = action === undefined ? undefined : { name: action, scalars };
    return { entry, wanted, args, observed, mayStay, mayStep: !(isStart && entry.isItf) };
  }

  /**
   * Advances by one line. Returns false, and stays, if no behaviour matches it.
   *
   * @throws CallError E0791 or E0792 if that is because of a value of another type; E0794
   * @throws TooManyStates
   */
  advance(line: Line): boolean {
    const { observer, options } = this;
    const { calls, engine } = observer;
    const { observed, wanted } = line;
    if (this.count === 0) this.states = this.#initialStates();
    const [next, sources] = [this.#newStates(), this.#newStates()];
    for (const state of this.states) sources.add(state);
    this.sources = sources.list;
    const unlogged = options.unlogged ?? 0;
    const slots = unlogged === 0 ? undefined : new Set(observed.flatMap(({ of }) => of.slot ?? []));
    const fits = (branch: CallBranch<unknown>): boolean =>
      branch.next !== undefined && observer.agrees(branch.next, observed) && this.isCalled(branch, line);
    for (let [missing, done] = [0, 0]; done < sources.list.length; missing++) {
      const level = sources.list.slice(done);
      done = sources.list.length;
      for (const state of level) {
        if (line.mayStay && observer.agrees(state, observed)) next.add(state);
        if (line.mayStep) next.addSteps(calls, state, wanted, (branch) => (fits(branch) ? branch.next : undefined));
      }
      // If the line has all variables, further steps cannot find another state.
      if (missing === unlogged || (next.list.length > 0 && slots?.size === engine.variables.length)) break;
      for (const state of level) for (const each of this.#unloggedSuccessors(state)) sources.add(each);
    }
    if (next.list.length === 0) return this.#refuseMisfits(line);
    this.count += 1;
    const renewed = calls.renew?.(next.list);
    if (renewed !== undefined) this.observer = new Observer(renewed.engine, renewed.engine.calls());
    this.states = renewed?.states ?? next.list;
    return true;
  }

  /** True if a branch has the action and the arguments of a line. */
  isCalled(branch: CallBranch<unknown>, { wanted, args }: Line): boolean {
    if (wanted === undefined && args.length === 0) return true;
    return branch.calls.some(
      (call) =>
        (wanted === undefined || call.name === wanted.name) &&
        args.every(([name, value]) => {
          const isIt = (each: { readonly name: string }): boolean => each.name === name;
          const datum = (call.args.find(isIt) ?? branch.choices(call.name).find(isIt))?.value;
          const type = typeof value === "object" ? this.observer.typeOfArgument(call.name, name) : undefined;
          return this.observer.isSame(datum, value, type);
        }),
    );
  }

  #newStates(): PossibleStates<unknown> {
    return new PossibleStates(this.observer.calls, this.options.maxStates ?? MAX_POSSIBLE_STATES);
  }

  #initialStates(): readonly unknown[] {
    const states = this.#newStates();
    eachInitialState(this.observer.engine, this.observer.calls, (state) => {
      states.add(state);
      return true;
    });
    return states.list;
  }

  #unloggedSuccessors(state: unknown): readonly unknown[] {
    const { calls } = this.observer;
    const ofName = (name: string) =>
      calls
        .branches(state, { name, scalars: new Map() })
        .filter((each) => each.calls.some((call) => call.name === name));
    const branches = this.options.unloggedActions?.flatMap(ofName) ?? calls.branches(state);
    return branches.flatMap(({ next }) => (next === undefined ? [] : [next]));
  }

  #signaturesOf(action: string | undefined, place: () => string): readonly Signature[] {
    const found = action === undefined ? [...this.#signatures.values()].flat() : this.#signatures.get(action);
    if (found !== undefined) return found;
    const hint = hintFor(action ?? "", this.#signatures.keys());
    throw unknownInLog(place(), `the spec has no action ${quote(action ?? "")}`, hint);
  }

  /** A value that matches has the right type, so only a failing line needs this test. */
  #refuseMisfits({ entry, wanted, args, observed }: Line): false {
    const place = placeOf(entry, this.name);
    const parameters = this.#signaturesOf(wanted?.name, () => place).flatMap(parametersOf);
    const values = [
      ...args.map(([name, value]) => ({
        name,
        value,
        of: parameters.filter((each) => each.name === name).flatMap(withEachType),
      })),
      ...observed.map(({ name, value, of }) => ({ name, value, of: [of] })),
    ];
    for (const { name, value, of } of values) {
      const misfits = of.map(({ type }) => type && findMisfit(value, type));
      const [misfit] = misfits;
      if (misfit === undefined || misfits.includes(undefined)) continue;
      const { problem, unknown } = misfit;
      if (unknown === undefined) throw malformedLog(place, `in ${quote(name)}, ${problem}`);
      throw unknownInLog(place, `in ${quote(name)}, ${problem}`, hintFor(unknown.name, unknown.known));
    }
    return false;
  }
}

function withEachType(parameter: Parameter): readonly Parameter[] {
  return [parameter, ...(parameter.otherTypes ?? []).map((type) => ({ ...parameter, type }))];
}

function parametersOf({ parameters, choices }: Signature): readonly Parameter[] {
  return [...parameters, ...choices];
}

function namedArguments({ action, args = {}, isItf }: Entry, signatures: readonly Signature[], place: () => string) {
  if (isObject(args)) {
    return Object.entries(args).map(([written, value]) => {
      const name = written.normalize("NFC");
      const isIt = (each: Parameter): boolean => each.name === name;
      if (signatures.some(({ parameters, choices }) => parameters.some(isIt) || choices.some(isIt)))
        return [name, value] as const;
      const known = signatures.flatMap(parametersOf).map((each) => each.name);
      const owner = action === undefined || isItf ? "no action has an" : `${quote(action)} has no`;
      throw unknownInLog(place(), `${owner} argument ${quote(name)}`, hintFor(name, known));
    });
  }
  if (action === undefined) throw malformedLog(place(), "`args` is an array, which needs an `action`");
  const { parameters } = signatures.find((each) => each.parameters.length === args.length) ?? {};
  if (parameters !== undefined) return parameters.map(({ name }, at) => [name, args[at]] as const);
  const count = pluralize(signatures[0]?.parameters.length ?? 0, "parameter");
  throw malformedLog(place(), `${quote(action)} has ${count}, and \`args\` has ${pluralize(args.length, "value")}`);
}
