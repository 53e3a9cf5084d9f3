import { Map as ImmutableMap } from "immutable";
import { ORDERS } from "../../core/base/channel-order.js";
import { present } from "../../core/base/present.js";
import { LOW_LABELLING_LIMIT, USUAL_LABELLING_LIMIT } from "../../core/contracts/permutations.js";
import { isTemporary } from "../../core/model/analysis/scopes.js";
import { componentsOf, type Model, type Type, type Variable } from "../../core/model/ir.js";
import { membersOf, type Program } from "../../core/model/program/program.js";
import { toDatum } from "../../core/model/values/datum.js";
import { hasType, sizeOf, valuesOf } from "../../core/model/values/domain.js";
import { symmetricIn } from "../../core/model/values/permute.js";
import {
  asProduct,
  asSequence,
  asSet,
  entriesOf,
  keysOf,
  typedPartsOf,
  type Value,
} from "../../core/model/values/value.js";

/*
 * Symmetry reduction. The values of a type declared `symmetric` are interchangeable: no expression names one. So a
 * permutation of them maps initial states to initial states and steps to steps, and preserves what is true of a state.
 * The states that permutations map to each other are an *orbit*, and it is enough to visit one state of each (Ip and
 * Dill, "Better verification through symmetry", Formal Methods in System Design 9, 1996; Clarke, Enders, Filkorn and
 * Jha, "Exploiting symmetry in temporal logic model checking", same volume).
 *
 * The *marks* of the members select the representative. A mark of a member m is a number that the state has for m, and
 * that moves along with m if members are permuted: whether m is in a set, in how many pairs of a relation it is the
 * first, or the value of a function at m. If that value contains members, the mark uses a sketch that leaves them out.
 *
 * In a representative, the members of each type are sorted by their marks. If several members have equal marks, several
 * states satisfy this. The representative is then the one whose other variables, in the order of the text, come first
 * in the canonical order of values. Marks and that order depend on the state alone, so all states of an orbit have the
 * same representative. If the marks determine everything that a state says about the members, members with equal marks
 * can be exchanged without any change, and nothing is left to compare.
 *
 * If the types have more than `USUAL_LABELLING_LIMIT` permutations, labelling.ts orders the members with equal marks
 * instead. With data that no mark shows, it does so in each state in which they have more orders than a lower limit.
 *
 * Both engines compute the same representative. docs/internals/symmetry.md is an overview.
 */

/** A symmetric type with at least two values that occurs in some variable. */
export interface SymmetricType {
  readonly name: string;
  readonly size: number;
}

/** A number for each member of a type, which distinguishes members. */
export interface Mark {
  readonly slot: number;
  /**
   * Is the variable one of the values, how many of them are elements, what is the sum of the sketches at them, or what
   * is the first field of the record at the value?
   */
  readonly kind: "is" | "member" | "key" | "field";
  /** For each member the values to look up. */
  readonly of: readonly (readonly Value[])[];
  /** Ranks of these values in the canonical order of their type. */
  readonly ranks: readonly (readonly number[])[];
  /** Exclusive upper bound of the mark. */
  readonly size: number;
}

export interface StateSymmetry {
  readonly types: readonly SymmetricType[];
  readonly slots: readonly number[];
  /** The slots that marks do not fully determine. */
  readonly undetermined: readonly number[];
  /** For each type its marks, most significant first. */
  readonly marks: readonly (readonly Mark[])[];
  /** See `Symmetry`. */
  readonly labellingLimit?: number;
}

/** Maximum number of keys or elements that are looked up one by one. */
const MAX_MARKED_VALUES = 64;
/** Exclusive upper bound of all marks of a member together. */
const MARKS_LIMIT = 2 ** 48;

/**
 * Returns the symmetry of a program's states; undefined if no symmetric values can be permuted.
 *
 * @param labellingLimit applies if a variable has data that no mark shows
 */
export function stateSymmetryOf(program: Program, labellingLimit = LOW_LABELLING_LIMIT): StateSymmetry | undefined {
  const { model } = program;
  const sizes = new Map<string, number>();
  const stored = model.variables.filter((each) => !isTemporary(each));
  for (const { type } of stored) eachSymmetric(type, ({ name, size }) => sizes.set(name, size));
  const types = [...sizes].flatMap(([name, size]) => (size > 1 ? [{ name, size }] : []));
  if (types.length === 0) return undefined;
  const slots = model.variables.flatMap((each, slot) =>
    !isTemporary(each) && types.some(({ name }) => symmetricIn(each.type).has(name)) ? [slot] : [],
  );
  const marks = types.map((): Mark[] => []);
  const combinedSizes = types.map(() => 1);
  const undetermined = slots.filter((slot) => {
    const variable = present(model.variables[slot]);
    if (isSortedMailbox(variable, model) || hasKeysOutsideType(variable, program)) return true;
    const variableMarks = marksOf(sketchType(variable), types);
    let isDetermined = variableMarks.isComplete;
    for (const { type, ...mark } of variableMarks.marks) {
      const size = mark.size * (combinedSizes[type] ?? 1);
      if (size > MARKS_LIMIT) isDetermined = false;
      else {
        combinedSizes[type] = size;
        marks[type]?.push({ slot, ...mark });
      }
    }
    return !isDetermined;
  });
  const symmetry = { types, slots, undetermined, marks };
  const isOftenTied = undetermined.some((slot) => hasWideData(present(model.variables[slot]).type));
  if (!isOftenTied || needsLabelling(symmetry) || countPermutations(symmetry) <= labellingLimit) return symmetry;
  const slot = present(undetermined[0]);
  for (const { type, ...mark } of fieldMarksOf(present(model.variables[slot]), types))
    marks[type]?.push({ slot, ...mark });
  return { ...symmetry, labellingLimit };
}

/** What `breakTies` of the compiler adds. Under a limit it is a mark, so that both engines count the same ties. */
function fieldMarksOf({ type, role }: Variable, types: readonly SymmetricType[]): VariableMarks["marks"] {
  if (role.kind !== "variable" || type.kind !== "function" || type.key.kind !== "symmetric") return [];
  const [field] = type.value.kind === "record" ? componentsOf(type.value) : [];
  return field !== undefined && isExact(field) ? marksAt("field", type.key, sizeOf(field), types).marks : [];
}

/** True if a part without members has too many values for a mark. */
function hasWideData(type: Type): boolean {
  return symmetricIn(type).size === 0 ? !isExact(type) : componentsOf(type).some(hasWideData);
}

/** True for a single unordered mailbox. It is sorted again after a permutation, so its positions are no marks. */
function isSortedMailbox({ type, role }: Variable, { channels }: Model): boolean {
  const isSorted = role.kind === "channel" && ORDERS[present(channels[role.channel]).order].isSorted;
  return isSorted && type.kind === "seq" && type.max !== 1;
}

/** True for a label or local of a process with members outside their inferred type. Marks would miss these. */
function hasKeysOutsideType({ type, role }: Variable, program: Program): boolean {
  if (!("process" in role) || type.kind !== "function") return false;
  return membersOf(role.process, program).some((member) => !hasType(member, type.key));
}

/** True if release 0.1.0 took marks from such a mailbox. An orbit could then have several representatives. */
export function hasOldMailboxMarks(program: Program): boolean {
  const { model } = program;
  const types = stateSymmetryOf(program)?.types ?? [];
  return model.variables.some((each) => isSortedMailbox(each, model) && marksOf(each.type, types).marks.length > 0);
}

const mailboxes = new WeakMap<Type, Type>();

/** Returns the type for a variable's marks: of mailboxes only the length counts. */
export function sketchType({ type, role }: Variable): Type {
  if (role.kind !== "channel" || type.kind !== "function" || type.value.kind !== "seq") return type;
  const { key, value } = type;
  return mailboxes.getOrInsertComputed(type, () => ({ kind: "function", key, value: { ...value, max: undefined } }));
}

/** The result is finite, so that JSON can hold it. */
export function countPermutations({ types }: StateSymmetry): number {
  return Math.min(
    Number.MAX_VALUE,
    types.reduce((product, { size }) => product * factorial(size), 1),
  );
}

/** True if labelling orders the members with equal marks in every state. */
export function needsLabelling(symmetry: StateSymmetry): boolean {
  return symmetry.undetermined.length > 0 && countPermutations(symmetry) > USUAL_LABELLING_LIMIT;
}

export function factorial(n: number): number {
  let product = 1;
  for (let factor = 2; factor <= n; factor++) product *= factor;
  return product;
}

function eachSymmetric(type: Type, visit: (type: SymmetricType) => void): void {
  if (type.kind === "symmetric") visit(type);
  for (const part of componentsOf(type)) eachSymmetric(part, visit);
}

interface VariableMarks {
  readonly marks: readonly (Omit<Mark, "slot"> & { readonly type: number })[];
  /** True if the marks determine everything that a value of the type says about members. */
  readonly isComplete: boolean;
}

/** Returns the marks that a variable of a type gives to single members. */
function marksOf(type: Type, types: readonly SymmetricType[]): VariableMarks {
  if (type.kind === "function") {
    const { isComplete, marks } = marksAt("key", type.key, sketchSize(type.value), types);
    return { marks, isComplete: isComplete && isExact(type.value) };
  }
  if (type.kind === "set") return marksAt("member", type.of, 2, types);
  return marksAt("is", type.kind === "option" ? type.of : type, 2, types);
}

/** Makes one mark of the keys or elements that differ only in their members, at the same path. */
function marksAt(kind: Mark["kind"], index: Type, each: number, types: readonly SymmetricType[]): VariableMarks {
  if (sizeOf(index) > MAX_MARKED_VALUES) return { marks: [], isComplete: false };
  const values = valuesOf(index);
  const found = new Map<string, { readonly type: number; readonly ranks: number[][] }>();
  let isComplete = true;
  values.forEach((value, at) => {
    const members = membersIn(value, index, types);
    const shape = shapeOf(value, index, types);
    isComplete &&= members.length <= 1;
    for (const { type, member, path } of members) {
      const name = `${shape} ${type} ${path}`;
      const fresh = { type, ranks: Array.from({ length: present(types[type]).size }, (): number[] => []) };
      const mark = found.getOrInsert(name, fresh);
      if (mark.ranks[member]?.at(-1) !== at) mark.ranks[member]?.push(at);
    }
  });
  const marks = [...found.values()].map(({ type, ranks }) => {
    const terms = kind === "is" ? 1 : (ranks[0]?.length ?? 0);
    const of = ranks.map((each) => each.map((rank) => present(values[rank])));
    return { type, kind, of, ranks, size: 1 + terms * (each - 1) };
  });
  return { marks, isComplete };
}

/** Formats a value as a text that no permutation changes. Of a function with members in its keys, nothing is left. */
function shapeOf(value: Value, type: Type, types: readonly SymmetricType[]): string {
  const hasMembers = (part: Type): boolean => types.some(({ name }) => symmetricIn(part).has(name));
  if (value === null || !hasMembers(type)) return JSON.stringify(toDatum(value));
  if (type.kind === "option") return shapeOf(value, type.of, types);
  if (type.kind === "symmetric" || (type.kind === "function" && hasMembers(type.key))) return "_";
  if (type.kind === "function") {
    const table = entriesOf(value);
    return `(${keysOf(table).map((key) => shapeOf(present(table.get(key)), type.value, types))})`;
  }
  const parts = typedPartsOf(value, type).map(([part, of]) => shapeOf(part, of, types));
  if (type.kind === "set") return `{${[...new Set(parts)].sort()}}`;
  return `${type.kind === "variants" ? asProduct(value).shape.index : ""}(${parts})`;
}

interface Occurrence {
  readonly type: number;
  readonly member: number;
  readonly path: string;
}

/** Returns the symmetric values in a value. A permutation does not change their paths. */
function membersIn(value: Value, type: Type, types: readonly SymmetricType[], path = ""): readonly Occurrence[] {
  if (type.kind === "option") return value === null ? [] : membersIn(value, type.of, types, path);
  if (type.kind !== "symmetric")
    return typedPartsOf(value, type).flatMap(([part, of, at]) => membersIn(part, of, types, `${path}/${at}`));
  const index = types.findIndex(({ name }) => name === type.name);
  return index < 0 ? [] : [{ type: index, member: asProduct(value).shape.index, path }];
}

/*
 * A sketch of a value is a number that permuting members does not change. For a value without members it is the rank in
 * the canonical order of its type. For other values it says whether there is one, which variant it is, or how many
 * elements it has.
 */

/** Maximum number of values of a type whose sketches are their ranks. */
const MAX_RANKED_VALUES = 4096;
/** Sets with at most this many possible elements are bit masks in the compiled engine, which counts their bits. */
const MAX_MASK_ELEMENTS = 64;
/** Longer sequences and larger sets have this length in their sketch. */
export const MAX_SKETCHED_LENGTH = 15;

/** True if the sketch identifies the value of the type. */
export function isExact(type: Type): boolean {
  return symmetricIn(type).size === 0 && sizeOf(type) <= MAX_RANKED_VALUES;
}

/** Returns the exclusive upper bound of the sketches of a type. */
function sketchSize(type: Type): number {
  if (isExact(type)) return Math.max(1, sizeOf(type));
  switch (type.kind) {
    case "option":
      return 1 + sketchSize(type.of);
    case "set":
      return sizeOf(type.of) <= MAX_MASK_ELEMENTS ? sizeOf(type.of) + 1 : MAX_SKETCHED_LENGTH + 1;
    case "seq":
      return Math.min(type.max ?? MAX_SKETCHED_LENGTH, MAX_SKETCHED_LENGTH) + 1;
    case "variants":
      return type.variants.length;
    default:
      return 1;
  }
}

export function sketchOf(value: Value, type: Type): number {
  if (isExact(type)) return present(ranksOf(type).get(value));
  switch (type.kind) {
    case "option":
      return value === null ? 0 : 1 + sketchOf(value, type.of);
    case "set":
    case "seq":
      return Math.min((type.kind === "set" ? asSet(value) : asSequence(value)).size, sketchSize(type) - 1);
    case "variants":
      return asProduct(value).shape.index;
    default:
      return 0;
  }
}

const ranksByType = new WeakMap<Type, ImmutableMap<Value, number>>();

function ranksOf(type: Type): ImmutableMap<Value, number> {
  return ranksByType.getOrInsertComputed(type, () =>
    ImmutableMap(valuesOf(type).map((value, at): [Value, number] => [value, at])),
  );
}
