import { present } from "../../core/base/present.js";
import { BUILTIN_TRAITS } from "../../core/model/builtin-traits.js";
import { type Binder, componentsOf, type Expr, type Pattern, type Statement, type Type } from "../../core/model/ir.js";
import { membersOf, type Program } from "../../core/model/program/program.js";
import { hasType, MAX_SET_SIZE, sizeOf } from "../../core/model/values/domain.js";
import { childrenOf, ownExpressions, subpatternsOf } from "../../core/model/visit.js";
import { absoluteBoundOf, hasInexactKeys, hasOption, isWithinType } from "./value-ranges.js";

/** For the number of each bound name, the structures of the sequences in which its value is a valid position. */
type Positions = ReadonlyMap<number, readonly string[]>;

const NO_POSITIONS: Positions = new Map();

const results = new WeakMap<Expr, boolean>();

/** True if evaluating the expression never fails. It may be false for some expressions that never fail. */
export function isTotal(expr: Expr, program: Program): boolean {
  return results.getOrInsertComputed(expr, () => isTotalAt(expr, NO_POSITIONS, program));
}

/** The same for a statement, without its nested blocks. */
export function isStatementTotal(statement: Statement, program: Program): boolean {
  if (!ownExpressions(statement).every((expr) => isTotal(expr, program))) return false;
  const { variables, channels } = program.model;
  switch (statement.kind) {
    case "assign": {
      const [first, ...others] = statement.path;
      if (first === undefined) return true;
      const { type, role } = present(variables[statement.slot]);
      const isMember = first.kind === "key" && first.key.type.kind === "symmetric";
      return isMember && others.length === 0 && type.kind === "function" && role.kind === "variable";
    }
    case "send":
    case "receive": {
      const [key, keys] = [statement.key, present(channels[statement.channel]).key];
      return key === undefined || (isSupertype(present(keys), key.type) && isWithinType(key, program));
    }
    case "let":
      return statement.pattern.kind === "binding";
    default:
      return ["when", "if", "match", "either", "pick", "for", "goto"].includes(statement.kind);
  }
}

function isTotalAt(expr: Expr, positions: Positions, program: Program): boolean {
  switch (expr.kind) {
    case "quantifier":
      return isTotalInside(expr.binders, expr.body, positions, program);
    case "map":
      if (!isWithinSizeLimit(expr, program)) return false;
      return isTotalInside(expr.binders, expr.element, positions, program);
    case "filter":
      // A filter of an interval that is too large to be held may itself be too large.
      if (!isTotalAt(expr.binder.set, positions, program)) return false;
      return isTotalInside([expr.binder], expr.predicate, positions, program);
    case "fold":
      if (!isTotalAt(expr.initial, positions, program)) return false;
      return isTotalInside([expr.binder], expr.body, positions, program);
    case "function":
      if (!hasAllKeys(expr)) return false;
      return isTotalInside(expr.binders, expr.body, positions, program);
    case "element":
      return isPosition(expr.index, expr.target, positions) && isTotalAt(expr.target, positions, program);
    default:
      return isNodeTotal(expr, program) && childrenOf(expr).every((child) => isTotalAt(child, positions, program));
  }
}

/** True if a set comprehension cannot have more elements than a set may have. */
function isWithinSizeLimit({ binders, element }: Extract<Expr, { kind: "map" }>, program: Program): boolean {
  if (isWithinType(element, program) && sizeOf(element.type) <= MAX_SET_SIZE) return true;
  const sizes = binders.flatMap(({ patterns, set }) => patterns.map(() => maxSizeOf(set, program)));
  return sizes.reduce((product, size) => product * size, 1) <= MAX_SET_SIZE;
}

function isTotalInside(binders: readonly Binder[], body: Expr, positions: Positions, program: Program): boolean {
  let inside = positions;
  for (const { set, patterns } of binders) {
    // An interval that is only enumerated need not be held, however large it is.
    const parts = set.kind === "interval" ? [set.low, set.high] : [set];
    if (!parts.every((each) => isTotalAt(each, inside, program)) || set.type.kind !== "set") return false;
    const { of } = set.type;
    if (!patterns.every((pattern) => isIrrefutable(pattern, of))) return false;
    const sequences = withPositions(set);
    for (const pattern of patterns) {
      if (pattern.kind === "binding") inside = new Map([...inside, [pattern.binding.number, sequences]]);
    }
  }
  return isTotalAt(body, inside, program);
}

/** Returns the sequences that have every element of a set of ints as a position. */
function withPositions(set: Expr): readonly string[] {
  if (set.kind === "builtin" && set.name === "domain") return set.arguments.map(structureOf);
  if (set.kind !== "interval" || set.low.kind !== "literal" || Number(set.low.value) < 1) return [];
  return sequencesNotShorterThan(set.high);
}

/** Returns the sequences that have at least as many elements as an int says. */
function sequencesNotShorterThan(length: Expr): readonly string[] {
  if (length.kind !== "builtin") return [];
  if (length.name === "len") return length.arguments.map(structureOf);
  return length.name === "least" ? length.arguments.flatMap(sequencesNotShorterThan) : [];
}

function isPosition(index: Expr, target: Expr, positions: Positions): boolean {
  if (index.kind !== "binding") return false;
  return positions.get(index.binding.number)?.includes(structureOf(target)) === true;
}

function isNodeTotal(expr: Expr, program: Program): boolean {
  switch (expr.kind) {
    case "call":
      return isTotal(present(program.model.definitions[expr.definition]).body, program);
    case "builtin":
      if (expr.name !== "powerset") return BUILTIN_TRAITS[expr.name].isTotal;
      return Math.max(valuesIn(expr.type), 2 ** maxSizeOf(present(expr.arguments[0]), program)) <= MAX_SET_SIZE;
    case "compare":
      return !hasOption(expr.left.type) && !hasOption(expr.right.type);
    case "negate":
    case "arithmetic":
      return absoluteBoundOf(expr, program) !== undefined;
    case "interval":
      return [expr.low, expr.high].every((end) => (absoluteBoundOf(end, program) ?? MAX_SET_SIZE) < MAX_SET_SIZE / 2);
    case "domain":
      return sizeOf(expr.of) <= MAX_SET_SIZE;
    case "apply":
      return isWithinType(expr.key, program) && hasKeys(expr.target, expr.key.type, program);
    case "at":
      if (expr.instance === undefined) return true;
      return isWithinType(expr.instance, program) && hasMembers(expr.process, expr.instance.type, program);
    case "check":
      return isSupertype(expr.type, expr.operand.type) && isWithinType(expr.operand, program);
    case "let":
      return isIrrefutable(expr.pattern, expr.value.type);
    case "entries":
      return expr.entries.length === 0;
    default:
      return TOTAL_KINDS.has(expr.kind);
  }
}

/** Returns a text that is the same for two expressions only if they differ in nothing but their spans and types. */
export function structureOf(expr: Expr): string {
  return JSON.stringify(expr, (key, value: unknown) => (key === "span" || key === "type" ? undefined : value));
}

/** These nodes fail only if an operand does. */
const TOTAL_KINDS = new Set<Expr["kind"]>([
  ...(["literal", "constant", "variable", "binding", "enabled", "taken"] as const),
  ...(["variant", "record", "tuple", "set", "seq", "concat", "field", "withField"] as const),
  ...(["not", "and", "or", "implies", "iff", "equal", "if", "match"] as const),
  ...(["member", "subset", "union", "difference", "intersect"] as const),
]);

/** Returns an upper bound for the number of elements of a set, as far as the text shows. */
export function maxSizeOf(set: Expr, program: Program): number {
  switch (set.kind) {
    case "interval": {
      const [low, high] = [absoluteBoundOf(set.low, program), absoluteBoundOf(set.high, program)];
      return low === undefined || high === undefined ? Number.POSITIVE_INFINITY : low + high + 1;
    }
    case "filter":
      return maxSizeOf(set.binder.set, program);
    case "difference":
      return maxSizeOf(set.left, program);
    default:
      return isWithinType(set, program) ? valuesIn(set.type) : Number.POSITIVE_INFINITY;
  }
}

function valuesIn(set: Type): number {
  return set.kind === "set" ? sizeOf(set.of) : Number.POSITIVE_INFINITY;
}

/** True if a function expression covers every key of its type. */
function hasAllKeys({ type, binders }: Extract<Expr, { kind: "function" }>): boolean {
  if (type.kind !== "function" || sizeOf(type.key) > MAX_SET_SIZE) return false;
  const { key } = type;
  const sets = binders.flatMap(({ set, patterns }) => patterns.map(() => set));
  const parts = sets.length > 1 && key.kind === "tuple" ? key.items : [key];
  return (
    sets.length === parts.length &&
    parts.every((part, at) => {
      const set = sets[at];
      return set?.kind === "domain" && isSupertype(part, set.of) && sizeOf(set.of) === sizeOf(part);
    })
  );
}

function hasKeys(target: Expr, key: Type, program: Program): boolean {
  if (target.type.kind !== "function" || !isSupertype(target.type.key, key)) return false;
  if (target.kind === "function") return true;
  if (target.kind !== "variable") return !hasInexactKeys(target.type) || isWithinType(target, program);
  const { role } = present(program.model.variables[target.slot]);
  return (role.kind !== "pc" && role.kind !== "local") || hasMembers(role.process, key, program);
}

/** True if every value of the type is a member of the process. */
function hasMembers(process: number, type: Type, program: Program): boolean {
  const members = membersOf(process, program);
  return members.length === sizeOf(type) && members.every((member) => hasType(member, type));
}

/** True if every value of type `key` is a value of type `keys`, as the types show. */
function isSupertype(keys: Type, key: Type): boolean {
  switch (key.kind) {
    case "range":
      return keys.kind === "range" && keys.low <= key.low && key.high <= keys.high;
    case "int":
      return false;
    case "option":
      return keys.kind === "option" && isSupertype(keys.of, key.of);
    case "tuple":
      return keys.kind === "tuple" && key.items.every((item, at) => isSupertype(present(keys.items[at]), item));
    case "bool":
    case "variants":
    case "symmetric":
      return keys.kind === key.kind && sizeOf(keys) === sizeOf(key);
    case "record":
    case "set":
    case "seq":
    case "function":
      return keys.kind === key.kind && hasSameParts(keys, key);
  }
}

function hasSameParts(left: Type, right: Type): boolean {
  const parts = componentsOf(right);
  const hasSameBound = left.kind !== "seq" || right.kind !== "seq" || left.max === right.max;
  return hasSameBound && componentsOf(left).every((part, at) => isSameType(part, present(parts[at])));
}

function isSameType(left: Type, right: Type): boolean {
  return isSupertype(left, right) && isSupertype(right, left);
}

function isIrrefutable(pattern: Pattern, type: Type): boolean {
  if (pattern.kind === "wildcard" || pattern.kind === "binding") return true;
  if (pattern.kind !== type.kind) return false;
  return [...subpatternsOf(pattern)].every(([at, inner]) => isIrrefutable(inner, present(componentsOf(type)[at])));
}
