import type { Datum } from "../../../core/contracts/datum.js";
import { waitingWritesIn } from "../../../core/contracts/memory/buffers.js";
import type { ShowLine, TraceState, TraceVariable } from "../../../core/contracts/result.js";
import { isInternal, shownName } from "../../../core/contracts/scopes.js";
import { groupBy, hasForm } from "../../../core/report/plain-data.js";
import { sanitize } from "../../../core/report/printable-text.js";
import { entriesOf } from "../../../core/report/untyped-values.js";
import { currentNotation, formatDatum } from "../../../core/report/values.js";
import { Places } from "./places.js";
import { elementsOf, fieldOf, type Key, KIND, Shape } from "./shape.js";

export type State = Pick<TraceState, "values" | "shows">;

/** A variable, a `show`, or a field of one of them. */
export interface Part {
  /** Unique in a spec: `log`, `P.j`, `nodes.keys`, `show eating`. */
  readonly id: string;
  readonly name: string;
  /** The end of the name, for the header of a column: `j`, `keys`. */
  readonly label: string;
  /** `mapped`: a variable of a refined spec. */
  readonly role: TraceVariable["role"] | "show" | "mapped";
  readonly process: string | undefined;
  /** True for the sentence of a `show`. */
  readonly isProse: boolean;
  /** Undefined unless the part is a function. */
  readonly keys: ReadonlyMap<string, Key> | undefined;
  /** The shape of the value; for a function, the shape of its values. */
  readonly shape: Shape;
  read(state: State): Datum | undefined;
  /** Missing for a `show`. */
  readonly variable?: TraceVariable;
}

type Source = Omit<Part, "keys">;

/** `addSome` adds at most this many states. */
const MAX_STATES = 200;
/** It adds fewer if together they have a longer text than this, so that large states do not block the page. */
const MAX_CHARACTERS = 1_000_000;
/** A function to variants gets a column per field if their text is longer than this. */
const MAX_VARIANT_WIDTH = 22;

/** Collects the shapes of the variables and `show` lines in states of one model. */
export class Survey {
  readonly #states: State[] = [];
  readonly #seen = new WeakSet<State>();
  readonly #sources = new Map<string, Source>();
  readonly #places: Places;
  #stateWidth = 1;

  constructor(variables: readonly TraceVariable[]) {
    const places = new Places(variables);
    const sources = [
      ...variables.flatMap((each, slot) =>
        isInternal(each) ? [] : variableSource(each, ({ values }) => values[slot]),
      ),
      ...variables.flatMap((each, slot) => (each.isBuffer ? bufferSource(each, slot) : [])),
      ...places.variables.map((each) => variableSource(each, ({ values }) => places.read(each, values))),
    ];
    for (const source of sources) this.#sources.set(source.id, source);
    this.#places = places;
  }

  /** The states that were added. The list only grows. */
  get states(): readonly State[] {
    return this.#states;
  }

  add(state: State): void {
    if (this.#seen.has(state)) return;
    this.#seen.add(state);
    this.#places.add(state.values);
    if (this.#states.push(state) === 1 && currentNotation().recordIsFunction) this.#findFunctionsOnStrings(state);
    for (const name of showsByState.getOrInsertComputed(state, showsOf).keys())
      this.#sources.getOrInsertComputed(`show ${name}`, () => showSource(name, state));
    let width = 1;
    for (const { shape, read } of this.#sources.values()) width += shape.add(read(state) ?? null);
    this.#stateWidth = width;
  }

  /** In TLA+, a function on strings is a record. Variables with the same fields are shown by their keys. */
  #findFunctionsOnStrings(first: State): void {
    const records = [...this.#sources.values()].filter(
      ({ read, role }) => role === "pc" || hasForm(read(first), "record"),
    );
    const keysOf = ({ read }: Source) => entriesOf(read(first) ?? null).map(([key]) => JSON.stringify(key));
    const byFields = groupBy(records, (source) => keysOf(source).sort().join());
    for (const source of [...byFields.values()].filter(({ length }) => length > 1).flat()) {
      const read = (state: State): Datum | undefined => {
        const value = source.read(state);
        return hasForm(value, "record")
          ? { function: value.record.map(([string, each]) => [{ string }, each]) }
          : value;
      };
      this.#sources.set(source.id, { ...source, read });
    }
  }

  /** Adds all states of a short run, and evenly spaced states of a long one. */
  addSome(states: readonly State[]): void {
    const last = states.at(-1);
    if (last === undefined || this.#seen.has(last)) return;
    this.add(last);
    const gap = Math.ceil(states.length / Math.min(MAX_STATES, MAX_CHARACTERS / this.#stateWidth));
    // A power of two selects the same states again when the run grows.
    const stride = 2 ** Math.ceil(Math.log2(gap));
    for (const [at, state] of states.entries()) if (at % stride === 0) this.add(state);
  }

  /** Returns the parts: `show` lines, then the labels of processes, then the rest in the order of declaration. */
  parts(): readonly Part[] {
    const rank = ({ role }: Source): number => (role === "show" ? 0 : role === "pc" ? 1 : 2);
    const hidden = this.#places.hidden().map(({ name }) => sanitize(name));
    const shown = [...this.#sources.values()].filter(({ id }) => !hidden.includes(id));
    return shown.toSorted((one, other) => rank(one) - rank(other)).flatMap(splitValue);
  }
}

function variableSource(variable: TraceVariable, read: Source["read"]): Source {
  const { role, process: owner } = variable;
  const name = sanitize(shownName(variable));
  const process = owner === undefined ? undefined : sanitize(owner);
  const local = name.startsWith(`${process}.`) ? name.slice(`${process}.`.length) : name;
  const label = role === "pc" ? `${process} at` : role === "local" ? local : name;
  return {
    id: sanitize(variable.name),
    variable,
    name: role === "pc" ? label : name,
    label,
    role,
    process,
    isProse: false,
    shape: new Shape(),
    read,
  };
}

/** Shows the writes that wait in a process like a local: `[flag[0] := true, turn := 1]`. */
function bufferSource({ scope, type, ...variable }: TraceVariable, slot: number): Source {
  const describe = (queue: Datum): Datum => {
    if (hasForm(queue, "function")) return { function: queue.function.map(([key, own]) => [key, describe(own)]) };
    return {
      seq: waitingWritesIn(queue).map(({ place, value }) => ({ variant: `${place} := ${formatDatum(value)}` })),
    };
  };
  const name = `${variable.process}.waiting writes`;
  return variableSource({ ...variable, name }, ({ values }) => describe(values[slot] ?? null));
}

function showSource(name: string, example: State): Source {
  return {
    id: `show ${name}`,
    name,
    label: name,
    // Variables of a refined spec have a dot in their name, and a `show` has none.
    role: name.includes(".") ? "mapped" : "show",
    process: undefined,
    isProse: example.shows.some((line) => nameOf(line) === name && hasForm(line.value, "said")),
    shape: new Shape(),
    read: (state) => showsByState.getOrInsertComputed(state, showsOf).get(name),
  };
}

const showsByState = new WeakMap<State, ReadonlyMap<string, Datum>>();

/** Returns the value of each `show`. The lines of one with parameters make a function. A text becomes a name. */
function showsOf(state: State): ReadonlyMap<string, Datum> {
  const shows = new Map<string, Datum>();
  const added = state.shows.filter(({ alias }) => alias !== "variable");
  for (const [name, lines] of groupBy(added, nameOf)) {
    const entries = lines.flatMap((line) => (line.key === undefined ? [] : [[line.key, datumOf(line)] as const]));
    shows.set(name, entries.length === 0 ? datumOf(lines[0]) : { function: entries });
  }
  return shows;
}

function nameOf({ name, key }: ShowLine): string {
  return sanitize(key === undefined ? name : name.replace(/\(.*/s, ""));
}

function datumOf({ value }: ShowLine): Datum {
  if (hasForm(value, "said")) return { variant: value.said };
  return hasForm(value, "fault") ? { variant: `? (${value.fault})` } : value;
}

/** Splits a record into its fields. */
function splitValue(source: Source): readonly Part[] {
  const { shape, read } = source;
  const { sequenceIsFunction } = currentNotation();
  if (sequenceIsFunction && shape.is("seq") && shape.length > 1 && shape.leastLength === shape.length)
    return splitEntries(asFunction(source));
  if (shape.is("function") && !shape.forms.has("none"))
    return splitEntries({ ...source, keys: shape.keys, shape: shape.element });
  if (!shape.is("record") || shape.forms.has("none")) return [{ ...source, keys: undefined }];
  return [...shape.fields].flatMap(([field, inner]) => {
    const named = withField(source, field);
    return splitValue({ ...named, label: named.name, shape: inner, read: (state) => fieldOf(read(state), field) });
  });
}

/** In TLA+, a function on `1..n` is a sequence. One that always has the same length is shown by its keys. */
function asFunction(source: Source): Part {
  const keys = Array.from(
    { length: source.shape.length },
    (_, at) => [`${at + 1}`, { key: at + 1, isUsed: true }] as const,
  );
  const read = (state: State): Datum => ({
    function: elementsOf(source.read(state)).map((each, at) => [at + 1, each]),
  });
  return { ...source, keys: new Map(keys), shape: source.shape.element, read };
}

/** Splits a function to records, or to long variants with the same fields, into a function for each field. */
function splitEntries(part: Part): readonly Part[] {
  const { shape, read } = part;
  const isLongVariant = shape.is("variant", "name") && shape.forms.has("variant") && shape.width > MAX_VARIANT_WIDTH;
  const hasSameFields = [...shape.fields.values()].every((field) => shape.isCommon(field));
  if (!shape.is("record") && !(isLongVariant && hasSameFields)) return [part];
  return [...shape.fields].flatMap(([field, inner]) => {
    if (shape.forms.has("none")) inner.add(null);
    const readField = (state: State): Datum => {
      const whole = read(state);
      const entries = hasForm(whole, "function") ? whole.function : [];
      return {
        function: entries.flatMap(([key, value]) => {
          const own = fieldOf(value, field);
          return own === undefined ? [] : [[key, own] as const];
        }),
      };
    };
    return splitEntries({ ...withField(part, field), shape: inner, read: readField });
  });
}

function withField<Whole extends Source>(whole: Whole, field: string): Whole {
  if (field === KIND) return whole;
  const label = `.${sanitize(field)}`;
  return { ...whole, id: whole.id + label, name: whole.name + label, label };
}
