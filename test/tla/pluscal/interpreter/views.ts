/*
 * What a claim can see of a state, as text that is the same for the interpreter and for a translation. A view leaves out
 * the variables of procedures that are not running, and each name that a translation may have to change. The values
 * behind such names still show in the later states.
 */
import { present } from "../../../../src/core/base/present.js";
import type { Datum } from "../../../../src/core/contracts/datum.js";
import type { Table, Value } from "./evaluate.js";
import { AWKWARD } from "./generator.js";
import { type Instance, instancesOf, type State } from "./interpreter.js";
import { type Algorithm, labelsIn, type Routine, UNWRITTEN, variablesOf } from "./tree.js";

function fromDatum(datum: Datum): Value {
  if (typeof datum !== "object") return datum;
  if (datum === null) return "none";
  if ("string" in datum) return datum.string;
  if ("seq" in datum) return Object.fromEntries(datum.seq.map((item, at) => [at + 1, fromDatum(item)]));
  if ("record" in datum) return Object.fromEntries(datum.record.map(([field, item]) => [field, fromDatum(item)]));
  if ("function" in datum) return Object.fromEntries(datum.function.map((pair) => pair.map(fromDatum)));
  return JSON.stringify(datum);
}

const format = (value: Value | undefined) =>
  typeof value === "object" ? JSON.stringify(Object.entries(value).sort()) : value;

export class Views {
  readonly #instances: Instance[];
  readonly #kept: ReadonlySet<string>;
  readonly #procedureAt: ReadonlyMap<string, Routine>;

  /** `variables` are those of the translation. It has no `pc` if each process stays at its only label. */
  constructor(
    private readonly algorithm: Algorithm,
    private readonly variables: readonly string[],
  ) {
    const { globals, procedures, processes } = algorithm;
    const names = [...procedures, ...processes].flatMap((each) => [...variablesOf(each), ...labelsIn(each.body)]);
    names.push(...globals.map(({ name }) => name));
    const isKept = (name: string) =>
      names.indexOf(name) === names.lastIndexOf(name) && !AWKWARD.includes(name) && !name.startsWith(UNWRITTEN);
    this.#kept = new Set(names.filter(isKept));
    this.#instances = instancesOf(algorithm);
    this.#procedureAt = new Map(procedures.flatMap((each) => labelsIn(each.body).map((label) => [label, each])));
  }

  ofInterpreter({ globals, stacks }: State): string {
    return this.#view(globals, (_, at) => {
      const [inner, outer] = [present(stacks[at]?.[0]), present(stacks[at]?.at(-1))];
      return { label: inner.label, read: (name) => inner.variables[name] ?? outer.variables[name] };
    });
  }

  ofTranslation(values: readonly Datum[]): string {
    const state: Table = Object.fromEntries(values.map((value, at) => [this.variables[at], fromDatum(value)]));
    return this.#view(state, ({ process, self }) => {
      const read = (name: string) => {
        const isIndexed =
          variablesOf(process).includes(name) && name !== "pc"
            ? process.identifier?.isChoice
            : process.identifier !== undefined;
        return isIndexed ? (state[name] as Table | undefined)?.[self] : state[name];
      };
      return { label: String(read("pc") ?? process.body[0]?.label), read };
    });
  }

  #view(
    globals: Table,
    open: (instance: Instance, at: number) => { label: string; read(name: string): Value | undefined },
  ): string {
    const list = (names: string[], read: (name: string) => Value | undefined) =>
      names.filter((name) => this.#kept.has(name)).map((name) => `${name}=${format(read(name))}`);
    const processes = this.#instances.flatMap((instance, at) => {
      const { label, read } = open(instance, at);
      const shown = this.#kept.has(label) || label === "Done" || label === "Error" ? label : "some label";
      const running = [instance.process, this.#procedureAt.get(shown) ?? []].flat();
      return [`| ${instance.self} at ${shown}`, ...list(running.flatMap(variablesOf), read)];
    });
    return [
      ...list(
        this.algorithm.globals.map(({ name }) => name),
        (name) => globals[name],
      ),
      ...processes,
    ].join(" ");
  }
}
