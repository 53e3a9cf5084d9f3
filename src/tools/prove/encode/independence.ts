import { AccessWalk, type Facts, isChange, type StateAccess } from "../../../core/model/analysis/accesses.js";
import { temporariesWithin } from "../../../core/model/analysis/scopes.js";
import type { Block, Expr, Model, Pattern, StatementNode } from "../../../core/model/ir.js";
import { statementsIn, unchecked } from "../../../core/model/visit.js";

/* Decides from the text of a loop how its iterations share each variable that they change. */

/** Divides a value so that an iteration uses only its own parts, and those that no iteration changes. */
export type Division =
  | { readonly kind: "unchanged" }
  /** An entry belongs to the iteration whose element is its key, or is reached from the key through these items. */
  | { readonly kind: "owned"; readonly items: readonly number[] }
  | { readonly kind: "entries"; readonly each: Division }
  | { readonly kind: "fields"; readonly fields: ReadonlyMap<number, Division> };

/** The one operation that a loop applies to a variable that it does not read otherwise. */
export type Accumulation = "send" | "receive" | "union" | "difference";

interface Use extends StateAccess {
  /** True for the names that stand for the element of the loop. */
  readonly names: Facts<boolean>;
}

/** Has an entry for each slot that the body changes. It is undefined if the iterations may depend on each other. */
export function sharingOf(pattern: Pattern, body: Block, model: Model) {
  const uses = new Map<number, Use[]>();
  const access = (use: StateAccess, names: Facts<boolean>) => uses.getOrInsert(use.slot, []).push({ ...use, names });
  new AccessWalk(model, { access, factOf: isElement }, namesOf(pattern, body)).visitBlock(body);
  // Each iteration assigns these first, and leaves them blank.
  for (const slot of temporariesWithin(body, model)) uses.delete(slot);
  const changed = [...uses].filter(([, own]) => own.some(isChange));
  return new Map(changed.map(([slot, own]) => [slot, divisionOf(own, 0) ?? accumulationOf(slot, own, body)]));
}

function isElement(expr: Expr, names: Facts<boolean>): boolean {
  const plain = unchecked(expr);
  return plain.kind === "binding" && names.get(plain.binding.number) === true;
}

/** The parameter of a macro has a `let` in each call. It stands for the element only if it does so in all. */
function namesOf(pattern: Pattern, body: Block): Facts<boolean> {
  const names = new Map(pattern.kind === "binding" ? [[pattern.binding.number, true]] : []);
  const lets = statementsIn(body).flatMap((each) =>
    each.kind === "let" && each.pattern.kind === "binding" ? [{ ...each.pattern.binding, value: each.value }] : [],
  );
  for (const { number } of lets)
    if (lets.every((each) => each.number !== number || isElement(each.value, names))) names.set(number, true);
  return names;
}

/** Lists the places of the element in a key. */
function placesIn(key: Expr, names: Facts<boolean>): (readonly number[])[] {
  if (isElement(key, names)) return [[]];
  const plain = unchecked(key);
  const items = plain.kind === "tuple" ? plain.items : plain.kind === "record" ? plain.fields : [];
  return items.flatMap((item, at) => placesIn(item, names).map((rest) => [at, ...rest]));
}

function divisionOf(uses: readonly Use[], depth: number): Division | undefined {
  if (!uses.some(isChange)) return { kind: "unchanged" };
  const places: (readonly number[])[][] = [];
  const byField = new Map<number, Use[]>();
  for (const use of uses) {
    const step = use.path[depth];
    if (step === undefined || step.kind === "element") return undefined;
    if (step.kind === "key") places.push(placesIn(step.key, use.names));
    else byField.getOrInsert(step.field, []).push(use);
  }
  if (byField.size === 0) {
    const items = places[0]?.find((place) => places.every((own) => own.some((other) => `${other}` === `${place}`)));
    if (items !== undefined) return { kind: "owned", items };
    const each = divisionOf(uses, depth + 1);
    return each && { kind: "entries", each };
  }
  const fields = new Map<number, Division>();
  for (const [field, own] of byField) {
    const division = divisionOf(own, depth + 1);
    if (division === undefined) return undefined;
    fields.set(field, division);
  }
  return { kind: "fields", fields };
}

function accumulationOf(slot: number, uses: readonly Use[], body: Block): Accumulation | undefined {
  if (uses.every(({ mode }) => mode === "send")) return "send";
  if (uses.every(({ mode }) => mode === "receive")) return "receive";
  const kinds = statementsIn(body).flatMap((each) =>
    each.kind === "assign" && each.slot === slot ? [setUpdateOf(each)?.kind] : [],
  );
  // Each update is one read and one assignment, which leaves no other use.
  return uses.length === 2 * kinds.length && new Set(kinds).size === 1 ? kinds[0] : undefined;
}

/** Matches `x[k] := x[k] union operand` and `x[k] := x[k] \ operand`, with any number of keys. */
export function setUpdateOf({ slot, path, value }: StatementNode<"assign">) {
  const update = unchecked(value);
  const keys = path.flatMap((access) => (access.kind === "key" ? [access.key] : []));
  if ((update.kind !== "union" && update.kind !== "difference") || keys.length < path.length) return undefined;
  const isTarget = (expr: Expr, depth: number): boolean => {
    const key = keys[depth - 1];
    if (key === undefined) return expr.kind === "variable" && expr.slot === slot;
    return expr.kind === "apply" && isSameExpr(expr.key, key) && isTarget(expr.target, depth - 1);
  };
  const { kind, left, right } = update;
  if (isTarget(left, keys.length)) return { kind, keys, operand: right };
  return kind === "union" && isTarget(right, keys.length) ? { kind, keys, operand: left } : undefined;
}

export function isSameExpr(one: Expr, other: Expr): boolean {
  const textOf = (expr: Expr) => JSON.stringify(expr, (name, part: unknown) => (name === "span" ? undefined : part));
  return textOf(one) === textOf(other);
}
