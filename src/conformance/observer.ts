import type { Calls } from "../engine/calls.js";
import type { Engine } from "../engine/engine.js";
import type { Type } from "../model/ir/types.js";
import { hasForm } from "../report/plain-data.js";
import type { Datum } from "../values/datum.js";
import { matches, scalarOf } from "./match-value.js";
import type { Members } from "./plain-values.js";

/** A variable, a definition without parameters, or a part of one: `pc[1]`, `log[2].term`, `P(1).at`. */
export interface Observable {
  /** Returns undefined if the state has no such part, or the definition has an error there. */
  valueIn(state: unknown): Datum | undefined;
  /** Undefined in TLA+ and for definitions. */
  readonly type: Type | undefined;
  /** The index of the variable, if it is a whole one. */
  readonly slot: number | undefined;
}

/** A value in the JSON form that a program has shown. */
export interface Observed {
  readonly name: string;
  readonly of: Observable;
  readonly value: unknown;
}

const NAME = /^[\p{L}\p{N}_]+(?:[.!][\p{L}\p{N}_]+)*/u;
const SELECTORS = /\[([^\]]+)\]|\.([\p{L}\p{N}_]+)/guy;
/** A log can name ever new parts. */
const MAX_KEPT = 10_000;

/** Compares states with what a driver observes or a log records. */
export class Observer {
  readonly #known = new Map<string, Observable | undefined>();
  readonly #hasOptions: boolean;

  constructor(
    readonly engine: Engine<unknown>,
    readonly calls: Calls<unknown>,
  ) {
    this.#hasOptions = engine.model.language === undefined;
  }

  get variables(): readonly string[] {
    return this.engine.variables.map(({ name }) => name);
  }

  resolve(values: Members, onUnknown: (name: string) => never): readonly Observed[] {
    return Object.keys(values).map((name) => ({ name, of: this.#find(name) ?? onUnknown(name), value: values[name] }));
  }

  isSame(datum: Datum | undefined, value: unknown): boolean {
    return datum !== undefined && matches(datum, value, this.#hasOptions);
  }

  agrees(state: unknown, observed: readonly Observed[]): boolean {
    return observed.every(({ of, value }) => this.isSame(of.valueIn(state), value));
  }

  #find(name: string): Observable | undefined {
    if (this.#known.size > MAX_KEPT) this.#known.clear();
    if (!this.#known.has(name))
      this.#known.set(name, this.#parse(name.normalize("NFC").replace(/^([^([]+)\((.+)\)(\.[^.[]+)/, "$1$3[$2]")));
    return this.#known.get(name);
  }

  /** The name of a variable can contain dots, so the longest name counts. */
  #parse(path: string): Observable | undefined {
    const words = NAME.exec(path)?.[0].split(".", 4) ?? [];
    const names = words.map((_, at) => words.slice(0, words.length - at).join("."));
    for (const find of [this.#variable, this.#definition]) {
      for (const name of names) {
        const whole = find(name);
        if (whole === undefined) continue;
        const selectors = [...path.slice(name.length).matchAll(SELECTORS)];
        if (name + selectors.map(([text]) => text).join("") !== path) return undefined;
        return selectors.reduce<Observable | undefined>((of, [, key, field]) => of && partOf(of, key ?? field), whole);
      }
    }
    return undefined;
  }

  readonly #variable = (name: string): Observable | undefined => {
    const slot = this.variables.indexOf(name);
    const type = this.engine.variables[slot]?.type;
    return slot < 0 ? undefined : { valueIn: (state) => this.calls.value(state, slot), type, slot };
  };

  readonly #definition = (name: string): Observable | undefined => {
    const query = /^\d+$/.test(name) ? undefined : this.engine.query(name, "value");
    if (query === undefined || "diagnostics" in query) return undefined;
    const valueIn = (state: unknown): Datum | undefined => {
      const result = query.valueIn(state);
      return "value" in result ? result.value : undefined;
    };
    return { valueIn, type: undefined, slot: undefined };
  };
}

/** Returns undefined if the type has no such part. */
function partOf(whole: Observable, selector = ""): Observable | undefined {
  const key = selector.trim().replace(/^"(.*)"$/s, "$1");
  const keys = key.split(",").map((each) => each.trim().replace(/^"(.*)"$/s, "$1"));
  const type = whole.type && typeOfPart(whole.type, key);
  if (whole.type !== undefined && type === undefined) return undefined;
  const isKey = (datum: Datum): boolean => {
    const items = hasForm(datum, "tuple") ? datum.tuple : hasForm(datum, "seq") ? datum.seq : undefined;
    if (items === undefined) return scalarOf(datum)?.toString() === key;
    return items.length === keys.length && items.every((item, at) => scalarOf(item)?.toString() === keys[at]);
  };
  const valueIn = (state: unknown): Datum | undefined => {
    const datum = whole.valueIn(state);
    if (hasForm(datum, "record")) return datum.record.find(([name]) => name === key)?.[1];
    if (hasForm(datum, "seq")) return datum.seq[Number(key) - 1];
    if (!hasForm(datum, "function")) return undefined;
    const entry = datum.function.find(([each]) => isKey(each));
    return entry === undefined && datum.sparse ? null : entry?.[1];
  };
  return { valueIn, type, slot: undefined };
}

function typeOfPart(type: Type, key: string): Type | undefined {
  if (type.kind === "option") return typeOfPart(type.of, key);
  if (type.kind === "record") return type.fields.find(({ name }) => name === key)?.type;
  if (type.kind === "seq") return /^\d+$/.test(key) ? type.of : undefined;
  return type.kind === "function" && mayBeKey(type.key, key) ? type.value : undefined;
}

function mayBeKey(type: Type, key: string): boolean {
  if (type.kind === "range") return /^-?\d+$/.test(key) && type.low <= Number(key) && Number(key) <= type.high;
  return type.kind !== "variants" || type.variants.some(({ name }) => name === key);
}
