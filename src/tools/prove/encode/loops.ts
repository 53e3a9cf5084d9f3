import { present } from "../../../core/base/present.js";
import { isTemporary } from "../../../core/model/analysis/scopes.js";
import { type StatementNode, type Type, unwrapped } from "../../../core/model/ir.js";
import { kindOf } from "../../../core/model/values/infer-bounds.js";
import { statementsIn } from "../../../core/model/visit.js";
import type { Term, Variable } from "../terms/term.js";
import {
  and,
  exists,
  forall,
  implies,
  intVariable,
  isNode,
  ite,
  le,
  lt,
  not,
  some,
  substitute,
  sum,
  variablesOf,
} from "../terms/term.js";
import { bagOn, copiesOf } from "./bags.js";
import { equal } from "./compare.js";
import { refuse, refuseUnlisted } from "./errors.js";
import { functionOn } from "./functions.js";
import { type Accumulation, type Division, sharingOf } from "./independence.js";
import { conjunctsOf, forSome } from "./logic.js";
import { mapItems, orderedItems, withItems } from "./products.js";
import { joinedFaults, report, under, type Witness } from "./scope.js";
import { filter, image, union, unlistedSet } from "./sets.js";
import type { Flow } from "./statements.js";
import { substituteIn, substituteInMember } from "./substitution.js";
import type { Unknown } from "./system.js";
import type { Member, SymbolicSet, SymbolicValue } from "./values.js";
import { asKind, asOption, isBag, isOption, isTerm, itemsOf, merge, option, variant } from "./values.js";

/*
 * A `for` over a set that is not listed, as one update. The body runs once, from the state before the loop, for a
 * variable that stands for any element. That is exact if no iteration reads what another writes: see independence.ts.
 * The variable has no bounds, so any term can replace it. It never occurs free in the result.
 */

/** The loops of this kind around a statement. */
export interface Iteration {
  /** One for each loop. A choice is a function of them. */
  readonly variables: readonly Variable[];
  /** Receives the changes of the slots that accumulate. The state keeps their old values until the loop ends. */
  readonly changes: ReadonlyMap<number, Change[]>;
}

/** Sends, receives, adds or removes elements at some keys, for all values of the variables that make the guard true. */
export interface Change {
  readonly variables: readonly Variable[];
  readonly guard: Term;
  readonly keys: readonly SymbolicValue[];
  readonly elements: SymbolicSet;
}

/** Runs the loop of the pattern at `position`. `body` includes the loops of the later patterns. */
export function runAtOnce(
  loop: StatementNode<"for">,
  position: number,
  set: SymbolicSet,
  flow: Flow,
  body: (element: SymbolicValue, flow: Flow) => Flow,
): Flow {
  const { type, sharing } = analyse(loop, position, flow);
  flow.spec.universe.hasUnlistedLoop = true;
  const variable = intVariable("each");
  const element: SymbolicValue = type.kind === "symmetric" ? { ...variant(0), tag: variable } : variable;
  const isMember = and(isTerm(element) || le(0, variable), set.has(element));
  const outer = flow.iteration;
  const accumulating = [...sharing].filter(([slot, how]) => typeof how === "string" || outer?.changes.has(slot));
  const changes = new Map(accumulating.map(([slot]): [number, Change[]] => [slot, []]));
  const iteration = { variables: [...(outer?.variables ?? []), variable], changes };
  const known = and(flow.known, flow.guard, isMember);
  const witnesses: Witness[] | undefined = flow.witnesses && [];
  const entered: Flow["entered"] = flow.entered && [];
  const end = body(element, { ...flow, guard: true, path: true, known, faults: [], witnesses, entered, iteration });
  for (const { guard, value } of entered ?? [])
    flow.entered?.push({ guard: and(flow.guard, exists([variable], and(isMember, guard))), value });
  for (const witness of witnesses ?? []) {
    if (variablesOf([witness.guard]).includes(variable))
      refuseUnlisted(
        "a `min`, `max` or `the` that differs between the iterations of a `for` over",
        "choose the element: `pick m in S when forall x in S: x <= m`",
      );
    flow.witnesses?.push(witness);
  }

  const passes = implies(isMember, end.guard);
  const earlier = intVariable("earlier");
  // If an earlier iteration blocks, the branch is no step either.
  const isReached =
    flow.ignoresFaults ||
    forall([earlier], implies(lt(earlier, variable), substitute(passes, new Map([[variable, earlier]]))));
  report(joinedFaults(end.faults), flow, (fault) => exists([variable], and(isMember, fault, isReached)));

  const state = flow.spec.mapSlots(flow.state, (before, slot) => {
    const [how, passedOn] = [sharing.get(slot), outer?.changes.get(slot)];
    const own = (changes.get(slot) ?? []).map((change) => {
      const guard = and(passedOn === undefined || flow.path, isMember, change.guard);
      const elements = how === "receive" ? withVariable(change.elements, variable, end.guard) : change.elements;
      return { ...change, variables: [variable, ...change.variables], guard, elements };
    });
    passedOn?.push(...own);
    if (how === undefined || passedOn !== undefined) return before;
    if (typeof how === "string") return accumulate(slot, how, own, flow);
    return assemble(how, before, present(end.state[slot]), (owner, old, changed) =>
      substituteIn(merge(isMember, changed, old), new Map([[variable, owner]])),
    );
  });
  return under({ ...flow, state }, forall([variable], passes));
}

/** Puts the variable for each field that an iteration needs to equal it, as in `receive Ack(== q) from c`. */
function withVariable(messages: SymbolicSet, variable: Variable, passes: Term): SymbolicSet {
  const fields = [...conjunctsOf(passes)]
    .flatMap((part) => (isNode(part) && part.operator === "=" && part.operands.includes(variable) ? part.operands : []))
    .filter(isNode)
    .filter(({ operator }) => operator === "apply");
  return image(messages, (message) => substituteIn(message, new Map(fields.map((field) => [field, variable]))));
}

function analyse(loop: StatementNode<"for">, position: number, flow: Flow) {
  const loops = loop.binders.flatMap(({ patterns, set }, at) => patterns.map((pattern) => ({ pattern, set, at })));
  const { pattern, set, at } = present(loops[position]);
  const type = kindOf(unwrapped(set.type), "set").of;
  if (!["int", "range", "symmetric"].includes(type.kind))
    refuseUnlisted("a `for` over the compound values of", "loop over numbers: `for q in Proc when Ask(q) in sent`");
  if (statementsIn(loop.body).some(({ kind }) => kind === "goto")) refuseUnlisted("a jump out of a `for` over");
  // Each iteration evaluates the sets of the later binders again.
  const sharing = sharingOf(pattern, [{ ...loop, binders: loop.binders.slice(at + 1) }], flow.spec.model);
  for (const [slot, how] of sharing)
    if (how === undefined || ((how === "send" || how === "receive") && !flow.spec.holdsBags(slot)))
      refuseDependent(slot, flow);
  return { type, sharing };
}

function refuseDependent(slot: number, { spec }: Flow): never {
  const variable = present(spec.model.variables[slot]);
  const { name, role, span } = variable;
  if (isTemporary(variable)) refuseSharedTemporary(spec.model.source.slice(span));
  return refuse(
    `a \`for\` whose iterations share \`${name}\`, over a set whose elements cannot be listed`,
    role.kind === "channel"
      ? "make the loop variable a key of the mailbox. Without `fifo` and `max`, it can be a field of the message, " +
          "if the loop only sends, or has one `receive Ack(== q)` outside any branch"
      : `use \`${name}\` only with the loop variable as a key, or assign it once with a comprehension or \`size\``,
    "unlisted set",
  );
}

function refuseSharedTemporary(name: string): never {
  if (name === "break")
    refuseUnlisted("a `break` in a `for` over", "find the element without a loop, by `exists`, `min` or `pick`");
  return refuse(
    `a \`for\` whose iterations share \`${name}\`, over a set whose elements cannot be listed`,
    `compute \`${name}\` without a loop, by a comprehension, a quantifier, \`size\` or \`sum\``,
    "unlisted set",
  );
}

/** Returns the integer or the tag of an element. */
function scalarOf(element: SymbolicValue): Term {
  return isTerm(element) ? element : asKind(element, "product").tag;
}

type Select = (owner: Term, before: SymbolicValue, after: SymbolicValue) => SymbolicValue;

/** Takes each part of a value from the iteration that owns it. `after` is the result of a single iteration. */
function assemble(
  division: Division | undefined,
  before: SymbolicValue,
  after: SymbolicValue,
  select: Select,
): SymbolicValue {
  const [old, changed] = [asOption(before).content, asOption(after).content];
  if (!division || division.kind === "unchanged" || before === after || !old || !changed) return before;
  if (isOption(before)) return option(before.isSome, assemble(division, old, changed, select));
  if (division.kind === "fields") {
    const fieldAt = (field: SymbolicValue, at: number) =>
      assemble(division.fields.get(at), field, present(itemsOf(changed)[at]), select);
    return withItems(old, mapItems(itemsOf(old), 0, asKind(old, "product").order, fieldAt));
  }
  const [map, next] = [asKind(old, "function"), asKind(changed, "function")];
  return functionOn(map.keys, (key) => {
    if (division.kind === "entries") return assemble(division.each, map.at(key), next.at(key), select);
    const owner = division.items.reduce(
      (whole: SymbolicValue | undefined, at) => whole && asOption(present(itemsOf(whole)[at])).content,
      asOption(key).content,
    );
    return owner === undefined ? map.at(key) : select(scalarOf(owner), map.at(key), next.at(key));
  });
}

function accumulate(slot: number, how: Accumulation, changes: readonly Change[], flow: Flow): SymbolicValue {
  // A change counts as one copy of a message in a mailbox, so these two have to determine the iteration.
  const isUnique = ({ unknowns, value }: Member) => unknowns.every((each) => solve(each, value, value) !== undefined);
  if (flow.spec.holdsBags(slot) && !changes.flatMap(targetsOf).every(isUnique)) refuseDependent(slot, flow);
  // Two `receive`s could take the same copy.
  if (how === "receive" && changes.length > 1) refuseDependent(slot, flow);
  const more = how === "receive" ? -1 : 1;
  const update = (old: SymbolicValue, type: Type, keys: readonly SymbolicValue[]): SymbolicValue => {
    if (changes.length === 0) return old;
    if (isOption(old)) return option(old.isSome, old.content && update(old.content, type, keys));
    if (type.kind === "option") return update(old, type.of, keys);
    if (type.kind === "function") {
      const map = asKind(old, "function");
      return functionOn(map.keys, (key) => update(map.at(key), type.value, [...keys, key]));
    }
    const hits = (element: SymbolicValue): Term[] =>
      changes.flatMap(targetsOf).map((target) => isAmong(variant(0, [variant(0, keys), element]), target));
    if (isBag(old))
      return bagOn(old.counts.keys, (each) =>
        sum([copiesOf(each, old), ...hits(each).map((hit) => ite(hit, more, 0))]),
      );
    if (how === "difference") return filter(asKind(old, "set"), (element) => not(some(hits(element))));
    const members = () =>
      changes.flatMap(targetsOf).map(({ unknowns, guard, value }) => {
        const [at, element] = itemsOf(value);
        return { unknowns, guard: and(guard, equal(present(at), variant(0, keys))), value: present(element) };
      });
    const added = unlistedSet(members, (element) => some(hits(element)));
    return flow.spec.universe.conform(union(asKind(old, "set"), added), type);
  };
  return update(present(flow.state[slot]), present(flow.spec.types[slot]), []);
}

/** Returns the pairs of keys and element that a change affects, with new unknowns. */
function targetsOf({ variables, guard, keys, elements }: Change): readonly Member[] {
  const renamed = new Map(variables.map((variable) => [variable, intVariable(variable.name)]));
  return elements.members().map((member) => {
    const [unknowns, value] = [[...renamed.values(), ...member.unknowns], variant(0, [variant(0, keys), member.value])];
    return substituteInMember({ unknowns, guard: and(guard, member.guard), value }, renamed);
  });
}

/** True if the member stands for the value. Only the unknowns that the value leaves open get a quantifier. */
function isAmong(wanted: SymbolicValue, { unknowns, guard, value }: Member): Term {
  const solved = new Map<Variable, Term>();
  const open = unknowns.filter((unknown) => {
    if (!("operator" in unknown) || unknown.low > -Infinity || unknown.high < Infinity) return true;
    const term = solve(unknown, value, wanted);
    if (term !== undefined) solved.set(unknown, term);
    return term === undefined;
  });
  return forSome(open, substitute(and(guard, equal(value, wanted)), solved));
}

/** Returns the only value of an unknown with which `value` can equal `wanted`, if the unknown is one of its fields. */
function solve(unknown: Unknown, value: SymbolicValue, wanted: SymbolicValue | undefined): Term | undefined {
  const other = wanted === undefined ? undefined : asOption(wanted).content;
  if (other === undefined || (!isTerm(value) && value.kind !== "product")) return undefined;
  if (scalarOf(value) === unknown) return scalarOf(other);
  if (isTerm(value) || typeof value.tag !== "number") return undefined;
  const [items = [], others = []] = [value.items.get(value.tag), asKind(other, "product").items.get(value.tag)];
  return orderedItems(items, value.tag, value.order)
    .map(([at, item]) => solve(unknown, item, others[at]))
    .find((term) => term !== undefined);
}
