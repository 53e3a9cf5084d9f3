import type { Span } from "../../core/base/source.js";
import { type Datum, partsOf } from "../../core/contracts/datum.js";
import type { Engine } from "../../core/contracts/engine.js";
import type { Comparison } from "../../core/contracts/language.js";
import type { Outline } from "../../core/contracts/outline.js";
import { componentsOf, isUnboundedInt, type Type } from "../../core/contracts/types.js";
import { stepTo } from "../../core/search/path.js";
import { languageOf } from "../../speed/language.js";

/*
 * Splits variables into the parts that can grow on their own. A function of records has one part for each field:
 * `node[n].term` and `node[n].log`. The shapes are those of an initial state, because TLA+ has no types.
 */

export interface VariablePart {
  /** Of the variable. */
  readonly name: string;
  readonly span: Span;
  readonly slot: number;
  /** The fields that lead to it. `null` stands for all keys. */
  readonly path: readonly (string | null)[];
  /** As in `node[n].term`. */
  readonly place: string;
  /** The place if it has a field, and otherwise the name. */
  readonly label: string;
  /** Its initial value for the first keys. */
  readonly initial: Datum;
  /** False if its type is finite. */
  readonly mayGrow: boolean;
}

type Place = Pick<VariablePart, "path" | "place">;

/** Returns the parts of the variables that have no declared bound. */
export function listParts<S>(engine: Engine<S>, initial: readonly Datum[]): readonly VariablePart[] {
  const { model, variables } = engine;
  const unbounded = languageOf(model).unbounded(model);
  return unbounded.flatMap(({ name, span }) => {
    const slot = variables.findIndex((each) => each.name === name);
    const keyName = variables[slot]?.keyName ?? "";
    const withKey = ({ path, place }: Place, valueType: Type | undefined): Place => {
      const letter = keyName.charAt(0).toLowerCase();
      const isNamed = path.length === 0 && valueType?.kind !== "option" && isFreeName(letter, model);
      const key = isNamed ? letter : `k${path.filter((step) => step === null).length + 1}`;
      return { path: [...path, null], place: `${place}[${key}]` };
    };
    const split = (at: Place, value: Datum, declared: Type | undefined): readonly VariablePart[] => {
      const type = declared?.kind === "option" ? declared.of : declared;
      const inner = type ? componentsOf(type) : [];
      const fields = fieldsOf(value);
      if (fields !== undefined)
        return fields.flatMap(([field, part], index) =>
          split({ ...at, path: [...at.path, field], place: `${at.place}.${field}` }, part, inner[index]),
        );
      const entries = entriesOf(value) ?? [];
      const [first] = entries;
      // In TLA+, a function on 1..N is a sequence.
      const isKeyed = type ? type.kind === "function" && !isInfinite(type.key) : entries.length > 1;
      if (isKeyed && first !== undefined) return split(withKey(at, inner[1]), first, inner[1]);
      const label = at.path.some((step) => step !== null) ? at.place : name;
      return [{ name, span, slot, ...at, label, initial: value, mayGrow: type === undefined || isInfinite(type) }];
    };
    return split({ path: [], place: name }, initial[slot] ?? null, variables[slot]?.type);
  });
}

/** Returns the values of a part for all keys. A value that has changed its shape stays whole. */
export function valuesOfPart(
  { slot, path }: Pick<VariablePart, "slot" | "path">,
  state: readonly Datum[],
): readonly Datum[] {
  let values = [state[slot] ?? null];
  for (const step of path)
    values = values.flatMap(
      (value) => (step === null ? entriesOf(value) : fieldsOf(value)?.find(([name]) => name === step)?.[1]) ?? [value],
    );
  return values;
}

/** The magnitude of a number, or the size of a collection. */
export function extentOf(value: Datum): number {
  if (typeof value === "number") return Math.abs(value);
  return typeof value === "object" && value !== null && !("string" in value) ? partsOf(value).length : 0;
}

function fieldsOf(value: Datum): readonly (readonly [string, Datum])[] | undefined {
  return typeof value === "object" && value !== null && "record" in value ? value.record : undefined;
}

function entriesOf(value: Datum): readonly Datum[] | undefined {
  if (typeof value !== "object" || value === null) return undefined;
  return "function" in value || "seq" in value ? partsOf(value) : undefined;
}

function isInfinite(type: Type): boolean {
  return isUnboundedInt(type) || (type.kind === "seq" && type.max === undefined) || componentsOf(type).some(isInfinite);
}

function isFreeName(letter: string, { source }: Outline): boolean {
  const declaration = `(\\b(var|const|def|channel|type\\s+\\w+\\s*=)|\\|)\\s*\\b${letter}\\b`;
  return /^[a-z]$/.test(letter) && !new RegExp(declaration).test(source.allText);
}

interface Start {
  readonly engine: Engine<unknown>;
  /** Undefined if there is none, or if listing it again would repeat an effect. */
  readonly state: unknown;
  readonly comparisons: readonly Comparison[];
  readonly numbers: Map<string, readonly number[]>;
}

const starts = new WeakMap<Outline, Start>();

/** Returns the first initial state, and what else the bounds of parts need. */
function startOf(model: Outline): Start {
  return starts.getOrInsertComputed(model, () => {
    const language = languageOf(model);
    const engine = language.engine(model, []);
    const first =
      language.evaluating?.maySearchAgain(model) === false ? undefined : stepTo(engine.system, undefined, 0);
    const state = first && "state" in first ? first.state : undefined;
    return { engine, state, comparisons: language.comparisons(model), numbers: new Map() };
  });
}

/** `len(node[n].log) + 1` without its keys. The group is the last name. */
const SUBJECT = /^(?:(?:len|size|Len|Cardinality)\()?(?:\w+(?:\(\w+\))?'?\.)*(\w+)'?\)?(?:\s*[-+]\s*\w+)?$/;

/** Returns the greatest constant that a guard compares with a part or its size, or -Infinity. Goes by the last name. */
function greatestCompared(part: VariablePart, model: Outline): number {
  const isOwn = ({ subject }: Comparison): boolean => SUBJECT.exec(withoutKeys(subject))?.[1] === lastNameOf(part);
  const own = startOf(model).comparisons.filter(isOwn);
  return Math.max(...own.flatMap(({ constant }) => numberOf(constant, model)));
}

export function lastNameOf({ path, name }: Pick<VariablePart, "path" | "name">): string {
  return path.findLast((step) => step !== null) ?? name.slice(name.lastIndexOf(".") + 1);
}

/** Returns the value of a constant expression, if it is a number. */
export function numberOf(text: string, model: Outline): readonly number[] {
  const { engine, state, numbers } = startOf(model);
  return numbers.getOrInsertComputed(text, () => {
    if (/^\d+$/.test(text)) return [Number(text)];
    const query = state === undefined ? undefined : engine.query(text, "value");
    const result = query && "valueIn" in query ? query.valueIn(state) : undefined;
    return result && "value" in result && typeof result.value === "number" ? [result.value] : [];
  });
}

/** True if a guard may be what keeps a part at this extent, as `when n <= 3` keeps `n` at 4. */
export function isWithinGuard(part: VariablePart, extent: number, model: Outline): boolean {
  return extent <= 1 + greatestCompared(part, model);
}

function withoutKeys(text: string): string {
  const shorter = text.replace(/\[[^[\]]*\]/g, "");
  return shorter === text ? text : withoutKeys(shorter);
}
