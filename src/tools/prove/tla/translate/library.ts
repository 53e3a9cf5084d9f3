import { arithmetic, intervalOf } from "./arithmetic.js";
import { fixed, leastOf } from "./bounds.js";
import { and, call, comprehension, FAILED_ASSERTION, implies, infix, make, or, over, TRUE } from "./code.js";
import { typed } from "./declarations.js";
import { functionSet, sequences } from "./function-sets.js";
import { apply, asSequence, domainOf, functionOf, merged, tableOf } from "./functions.js";
import type { Code } from "./node.js";
import { elementTypeOf, equal, mapWays, member, quantify, waysOf, writeSet } from "./relations.js";
import { filtered, imageOf, listed, literalsOf, range, subsets, union, unionOfAll } from "./sets.js";
import { membership, relation } from "./strict.js";
import { refuse } from "./translation.js";
import { compared, integers, isWithin, join, type Part, partOf, soleOf, type Type, widened } from "./types.js";
import type { Value } from "./value.js";
import {
  after,
  areSafe,
  asSet,
  boolean,
  choice,
  codeOf,
  constant,
  failure,
  integer,
  local,
  numberOf,
  numeral,
  only,
  opaque,
  single,
  truthOf,
  valueAfter,
} from "./values.js";
import { freeNames } from "./walk.js";

/* The native operators of the built-in modules. */

export type Operator = (...args: Value[]) => Value;

/** The arguments of a call, each translated on demand. */
export interface Arguments {
  value(index: number): Value;
  operator(index: number): Operator;
  /** Returns a Boolean that is true, or has the errors of an argument that is only printed. */
  printed(index: number): Value;
}

const itemTypeOf = (sequence: Value): Type => partOf(sequence.type, "sequence")?.of ?? [];
const writeSequence = (sequence: Value, of: Type): Code => sequence.as([{ kind: "sequence", of }]);
const image = (set: Value, of: Operator): Value => imageOf([set], (name) => mapWays(waysOf(set, name), of));
const valuesOf = (f: Value): Value => f.selection?.items() ?? image(domainOf(f), (key) => apply(f, key));
const forAll = (set: Value, test: (value: Value) => Code): Code => quantify("forall", waysOf(set), test);
const copies = (bag: Value, key: Value): Value =>
  choice(
    member(key, domainOf(bag)),
    () => apply(bag, key),
    () => numeral(0),
  );
const isPositive = (value: Value): Code => truthOf(arithmetic[">"](value, numeral(0)));
const isBag = (f: Value): Code => forAll(valuesOf(f), isPositive);
const positive = (count: Value): Value => integer(numberOf(count), { lo: fixed(1), hi: intervalOf(count).hi });

/** Returns the value, or an error if it is no bag. */
function asBag(f: Value): Value {
  const isCount = (part: Part): boolean => part.kind === "integer" && leastOf(part.lo) > 0;
  return choice(elementTypeOf(valuesOf(f)).every(isCount) ? TRUE : isBag(f), () => f, failure);
}

function bagSum(a: Value, b: Value): Value {
  const keys = union(domainOf(asBag(a)), domainOf(asBag(b)));
  return functionOf(keys, (key) => positive(arithmetic["+"](copies(a, key), copies(b, key))));
}

function bagDifference(a: Value, b: Value): Value {
  const left = (key: Value): Value => arithmetic["-"](apply(a, key), copies(b, key));
  const keys = filtered(domainOf(a), (key) => boolean(isPositive(left(key))), [b]);
  return functionOf(keys, (key) => positive(left(key)));
}

export function cardinality(set: Value): Value {
  if (set.size !== undefined) return constant(set.size);
  return integer(
    call("size", [writeSet(set, compared(elementTypeOf(set)))]),
    { lo: fixed(0) },
    { isSafe: asSet(set).isSafe },
  );
}

function withSequence(value: Value, use: (code: Code, sequence: Value) => Value): Value {
  if (partOf(value.type, "atom")?.atoms.some((atom) => atom.startsWith('"')) && value.type.length === 1)
    refuse("a string as a sequence");
  const sequence = asSequence(value);
  return sequence.type.length === 0 ? failure() : use(codeOf(sequence), sequence);
}

export function length(value: Value): Value {
  if (value.selection) return cardinality(value.selection.positions());
  if (value.isSafe && value.items && !partOf(value.type, "record")) return numeral(value.items.length);
  return withSequence(value, (code, { isSafe }) => integer(call("len", [code]), { lo: fixed(0) }, { isSafe }));
}

export function slice(value: Value, from: Value, to: Value): Value {
  return withSequence(value, (code, { type }) =>
    opaque(make({ kind: "slice", parts: [code, numberOf(from), numberOf(to)] }), type),
  );
}

function extreme(name: "min" | "max", set: Value): Value {
  const numbers = soleOf(elementTypeOf(set))?.kind === "integer" ? set : image(set, (each) => only(each, "integer"));
  return opaque(call(name, [writeSet(numbers)]), elementTypeOf(numbers));
}

function total(set: Value, term: Operator): Value {
  const [x, element] = local(compared(elementTypeOf(set)));
  const summand = term(element);
  const lo = leastOf(intervalOf(summand).lo) >= 0 || summand.type.length === 0 ? fixed(0) : undefined;
  const body = numberOf(summand);
  return integer(over("sum", [{ pattern: x, set: writeSet(set) }], body), { lo });
}

const refuseOrder = (): never => refuse("a fold over a set, other than a sum or a union");

/** Returns what `result` adds to `rest`, which is a number or a set. */
function addedTo(rest: Value, result: Value, nothing: Value): Value {
  const { cases, operands, type } = result;
  if (result === rest) return nothing;
  if (type.length === 0) return failure();
  if (cases)
    return choice(
      cases[0],
      () => addedTo(rest, cases[1], nothing),
      () => addedTo(rest, cases[2], nothing),
    );
  const other = operands?.includes(rest) ? operands.find((each) => each !== rest) : undefined;
  return other && soleOf(type)?.kind === soleOf(rest.type)?.kind ? other : refuseOrder();
}

/** TLA+ leaves the order open, so `step(element, rest)` has to be a sum or a union of `rest` and something else. */
export function foldSet(step: Operator, base: Value, set: Value): Value {
  const termOf =
    (type: Type, nothing: Value): Operator =>
    (element) => {
      const [{ id }, rest] = local(type);
      const added = addedTo(rest, step(element, rest), nothing);
      return freeNames(codeOf(added)).has(id) ? refuseOrder() : added;
    };
  const kind = soleOf(base.type)?.kind;
  if (kind === "integer") return arithmetic["+"](base, total(set, termOf(integers(), numeral(0))));
  if (kind !== "set") return base.type.length === 0 ? base : refuseOrder();
  // This refuses an infinite set.
  writeSet(set);
  // A step may conclude something from the type of `rest`, so that has to contain each partial result.
  for (let { type } = base; ;) {
    const result = union(base, unionOfAll(image(set, termOf(type, listed([])))));
    if (isWithin(result.type, type)) return result;
    type = widened(type, join(type, result.type));
  }
}

/** `source` is a sequence or a range, whose items have the type `of`. */
export function foldInOrder(step: Operator, base: Value, source: Code, of: Type): Value {
  if (of.length === 0) return valueAfter([opaque(source, [{ kind: "sequence", of }])], base);
  const [x, item] = local(of);
  for (let { type } = base; ;) {
    const [pattern, sofar] = local(type);
    const next = step(sofar, item);
    if (isWithin(next.type, type)) {
      const parts = [typed(base.as(type), type), next.as(type)] as const;
      return opaque(make({ kind: "fold", pattern, heads: [{ pattern: x, set: source }], parts }), type);
    }
    type = widened(type, join(type, next.type));
  }
}

/** Those that read all their arguments, as values. */
const ON_VALUES: Readonly<Record<string, Operator>> = {
  ...arithmetic,
  "\\leq": arithmetic["<="],
  "\\geq": arithmetic[">="],
  "-.": (a) => arithmetic["-"](numeral(0), a),
  "..": range,
  Cardinality: cardinality,
  // A set that has code is finite.
  IsFiniteSet: (set) => boolean(set.isExact ? TRUE : after([opaque(writeSet(set), asSet(set).type)], TRUE)),
  Max: (set) => extreme("max", set),
  Min: (set) => extreme("min", set),
  kSubset: (k, set) => filtered(subsets(set), (each) => relation([k], equal(cardinality(each), k)), [k]),
  Seq: sequences,
  SeqOf: (set, most) => {
    const lengths = literalsOf(range(numeral(0), most)) ?? refuse("`SeqOf` with a length that is not a small constant");
    return unionOfAll(listed(lengths.map((n) => functionSet(range(numeral(1), n), set))));
  },
  Len: length,
  Head: (s) => s.head ?? withSequence(s, (code, sequence) => opaque(call("head", [code]), itemTypeOf(sequence))),
  Tail: (s) => withSequence(s, (code, { type }) => opaque(call("tail", [code]), type)),
  SubSeq: slice,
  Append: (s, item) =>
    withSequence(s, (_, a) =>
      single(
        { kind: "sequence", of: join(itemTypeOf(a), item.type) },
        ({ of }) => call("append", [writeSequence(a, of), item.as(of)]),
        { isSafe: areSafe([a, item]) },
      ),
    ),
  "\\o": (s, t) =>
    withSequence(s, (_, a) =>
      withSequence(t, (_, b) =>
        single({ kind: "sequence", of: join(itemTypeOf(a), itemTypeOf(b)) }, ({ of }) =>
          infix("++", writeSequence(a, of), writeSequence(b, of)),
        ),
      ),
    ),
  Contains: (s, item) => membership(item, valuesOf(asSequence(s))),
  IsPrefix: (s, t) =>
    boolean(and([truthOf(arithmetic["<="](length(s), length(t))), equal(s, slice(t, numeral(1), length(s)))])),
  ":>": (key, value) => tableOf([[key, value]]),
  "@@": merged,
  Range: valuesOf,
  IsInjective: (f) =>
    boolean(
      forAll(domainOf(f), (a) => forAll(domainOf(f), (b) => implies(equal(apply(f, a), apply(f, b)), equal(a, b)))),
    ),
  TLCEval: (value) => value,
  IsABag: (bag) => boolean(isBag(bag)),
  BagCardinality: (bag) => total(domainOf(asBag(bag)), (key) => apply(bag, key)),
  "\\oplus": bagSum,
  "\\ominus": bagDifference,
};

const OTHERS: Readonly<Record<string, (args: Arguments) => Value>> = {
  Assert: ({ value, printed }) => boolean(and([truthOf(printed(1)), or([truthOf(value(0)), FAILED_ASSERTION])])),
  Print: ({ value, printed }) => valueAfter([printed(0)], value(1)),
  PrintT: ({ printed }) => printed(0),
  SelectSeq: ({ value, operator }) =>
    withSequence(value(0), (code, sequence) => {
      const [x, item] = local(itemTypeOf(sequence));
      const test = operator(1);
      const positions = () => filtered(domainOf(sequence), (at) => test(apply(sequence, at)));
      const items = () => filtered(valuesOf(sequence), test);
      const selection = { positions, items };
      const selected = comprehension("list", x, [{ pattern: x, set: code }], truthOf(test(item)));
      return opaque(selected, sequence.type, { selection });
    }),
  FoldSet: ({ value, operator }) => foldSet(operator(0), value(1), value(2)),
  FoldFunctionOnSet: ({ value, operator }) =>
    foldSet((key, rest) => operator(0)(apply(value(2), key), rest), valueAfter([value(2)], value(1)), value(3)),
  FoldLeft: ({ value, operator }) =>
    withSequence(value(2), (code, sequence) => foldInOrder(operator(0), value(1), code, itemTypeOf(sequence))),
};

/** True if the evaluator gives the operator the one value that TLA+ defines. */
export function isDetermined(name: string): boolean {
  return Object.hasOwn(ON_VALUES, name) || ["Nat", "Int", "SelectSeq", "Permutations", "SetToSeqs"].includes(name);
}

export function callNative(name: string, count: number, args: Arguments): Value {
  const result = ON_VALUES[name]?.(...Array.from({ length: count }, (_, i) => args.value(i))) ?? OTHERS[name]?.(args);
  return result ?? refuse(`the operator \`${name}\``);
}
