import type { Calls, Parameter } from "../../core/contracts/calls.js";
import type { Datum } from "../../core/contracts/datum.js";
import type { Engine } from "../../core/contracts/engine.js";
import { notationOf } from "../../core/contracts/notation.js";
import { isInternal } from "../../core/contracts/scopes.js";
import type { Type } from "../../core/contracts/types.js";
import { hasForm } from "../../core/report/plain-data.js";
import { BLANK, findMisfit, isIntegerText, matches, scalarOf } from "./match-value.js";
import type { Members } from "./plain-values.js";
import { viewOf } from "./shown-values.js";

/** A variable, a definition without parameters, or a part of one: `pc[1]`, `log[2].term`, `P(1).at`. */
export interface Observable {
  /** Returns undefined if the state has no such part, or the definition has an error there. */
  valueIn(state: unknown): Datum | undefined;
  /** Undefined in TLA+. */
  readonly type: Type | undefined;
  /** The index of the variable, if a matching value determines all of it. */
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
  readonly #isTyped: boolean;
  readonly #arguments: ReadonlyMap<string, readonly Parameter[]>;

  constructor(
    readonly engine: Engine<unknown>,
    readonly calls: Calls<unknown>,
  ) {
    this.#isTyped = notationOf(engine.model.language.name).isTyped;
    this.#arguments = new Map(
      calls.signatures.flat().map((each) => [each.name, [...each.parameters, ...each.choices]]),
    );
  }

  get variables(): readonly string[] {
    return this.engine.variables.filter((variable) => !isInternal(variable)).map(({ name }) => name);
  }

  get names(): readonly string[] {
    return [...this.variables, ...this.calls.definitions];
  }

  resolve(values: Members, onUnknown: (name: string) => never): readonly Observed[] {
    return Object.keys(values).map((name) => ({ name, of: this.#find(name) ?? onUnknown(name), value: values[name] }));
  }

  isSame(datum: Datum | undefined, value: unknown, type: Type | undefined): boolean {
    return datum !== undefined && matches(datum, value, this.#isTyped, type);
  }

  /** Returns undefined in TLA+, and if several names of the step are written alike. */
  typeOfArgument(step: string, name: string): Type | undefined {
    const [only, other] = this.#arguments.get(step)?.filter((each) => each.name === name) ?? [];
    return other === undefined && !only?.otherTypes?.length ? only?.type : undefined;
  }

  agrees(state: unknown, observed: readonly Observed[]): boolean {
    return observed.every(({ of, value }) => this.isSame(of.valueIn(state), value, of.type));
  }

  #find(name: string): Observable | undefined {
    if (this.#known.size > MAX_KEPT) this.#known.clear();
    return this.#known.getOrInsertComputed(name, () => this.#parse(this.#withMemberAsKey(name.normalize("NFC"))));
  }

  /** Turns `P(1).x` into `P.x[1]`, and `P(1).rpc.tries` into `P.rpc.tries[1]`. */
  #withMemberAsKey(path: string): string {
    const [, process, member, first, rest] = /^([^([]+)\((.+)\)(\.[^.[]+)(.*)$/s.exec(path) ?? [];
    if (process === undefined) return path;
    const whole = `${process}${first}${rest}`;
    const variable = this.variables.find((name) => [".", "["].some((sign) => `${whole}.`.startsWith(name + sign)));
    const { length } = variable ?? `${process}${first}`;
    return `${whole.slice(0, length)}[${member}]${whole.slice(length)}`;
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
    const slot = this.engine.variables.findIndex((variable) => variable.name === name && !isInternal(variable));
    if (slot < 0) return undefined;
    const view = viewOf(this.engine, this.calls, slot);
    if (view !== undefined) return { ...view, slot: undefined };
    const isBag = this.calls.bags?.includes(slot);
    const declared = this.engine.variables[slot]?.type;
    const type = declared && isBag ? typeOfBags(declared) : declared;
    const convert = isBag ? asBags : (datum: Datum) => datum;
    return { valueIn: (state) => convert(this.calls.value(state, slot)), type, slot };
  };

  readonly #definition = (name: string): Observable | undefined => {
    const query = this.calls.definitions.includes(name) ? this.engine.query(name, "value") : undefined;
    if (query === undefined || "diagnostics" in query) return undefined;
    const valueIn = (state: unknown): Datum | undefined => {
      const result = query.valueIn(state);
      return "value" in result ? result.value : undefined;
    };
    return { valueIn, type: query.type, slot: undefined };
  };
}

/** Turns mailboxes into sets with repeated elements, which match in any order. */
function asBags(channel: Datum): Datum {
  if (hasForm(channel, "function")) return { function: channel.function.map(([key, box]) => [key, asBags(box)]) };
  return hasForm(channel, "seq") ? { set: channel.seq } : channel;
}

function typeOfBags(type: Type): Type {
  if (type.kind === "function") return { ...type, value: typeOfBags(type.value) };
  return type.kind === "seq" ? { kind: "set", of: type.of } : type;
}

/** Returns undefined if the type has no such part. */
function partOf(whole: Observable, selector = ""): Observable | undefined {
  const unquote = (text: string): string => text.trim().replace(/^"(.*)"$/s, "$1");
  const key = unquote(selector);
  const keys = selector
    .replace(/^\s*(?:\((.*)\)|<<(.*)>>)\s*$/s, "$1$2")
    .split(",")
    .map(unquote);
  const type = whole.type && typeOfPart(whole.type, key, keys);
  if (whole.type !== undefined && type === undefined) return undefined;
  const isWanted = (datum: Datum): boolean => {
    const items = hasForm(datum, "tuple") ? datum.tuple : hasForm(datum, "seq") ? datum.seq : undefined;
    if (items === undefined) return scalarOf(datum)?.toString() === key;
    return items.length === keys.length && items.every((item, at) => scalarOf(item)?.toString() === keys[at]);
  };
  const valueIn = (state: unknown): Datum | undefined => {
    const datum = whole.valueIn(state);
    if (datum === BLANK) return BLANK;
    if (hasForm(datum, "record")) return datum.record.find(([name]) => name === key)?.[1];
    if (hasForm(datum, "tuple")) return datum.tuple[Number(key) - 1];
    if (hasForm(datum, "seq")) return isIntegerText(key) ? datum.seq[Number(key) - 1] : undefined;
    if (!hasForm(datum, "function")) return undefined;
    const entry = datum.function.find(([each]) => isWanted(each));
    return entry === undefined && datum.sparse ? null : entry?.[1];
  };
  return { valueIn, type, slot: undefined };
}

function typeOfPart(type: Type, key: string, keys: readonly string[]): Type | undefined {
  if (type.kind === "option") return typeOfPart(type.of, key, keys);
  if (type.kind === "record") return type.fields.find(({ name }) => name === key)?.type;
  if (type.kind === "seq") return isIntegerText(key) ? type.of : undefined;
  if (type.kind === "tuple") return isIntegerText(key) ? type.items[Number(key) - 1] : undefined;
  if (type.kind !== "function") return undefined;
  const [types, texts] = type.key.kind === "tuple" ? [type.key.items, keys] : [[type.key], [key]];
  return types.length === texts.length && types.every((each, at) => isKey(each, texts[at] ?? ""))
    ? type.value
    : undefined;
}

/** A sparse map has `none` for every other text, so only values without parts are keys. */
function isKey(type: Type, text: string): boolean {
  if (type.kind === "option") return isKey(type.of, text);
  if (type.kind === "range") return isIntegerText(text) && type.low <= Number(text) && Number(text) <= type.high;
  if (type.kind === "int") return isIntegerText(text);
  return type.kind === "bool" ? text === "true" || text === "false" : findMisfit(text, type) === undefined;
}
