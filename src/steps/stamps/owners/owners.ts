import { cached } from "../../../base/cached.js";
import { present } from "../../../base/present.js";
import {
  type Binder,
  type Block,
  componentsOf,
  type Expr,
  type Pattern,
  type Statement,
  type Type,
} from "../../../typed/ir/ir.js";
import { eachChild, subpatternsOf } from "../../../typed/ir/visit.js";
import { slotsWrittenIn } from "../../../typed/program/program.js";
import type { Model, Places, StampFamily } from "../../model.js";
import { placesAt } from "../places.js";
import type { Rule } from "../rule.js";
import { fieldTypesOf, isUnbounded, TooComplex } from "../shapes.js";
import { isPlain, type Site, siteOfElement, siteOfField, siteOfSlot, siteOfValue } from "./sites.js";

/*
 * An *atom* of a stored stamp is a key on the way to it, or a plain field beside that way. One atom for each place of a
 * family names an *owner* if all stamps that are compared or copied have equal values there. Each owner then has an
 * order of its own. Equality is shown by symbolic terms: equal terms have equal values.
 */

const MAX_WORK = 200_000;

/** What is known of a value. Each call of `element` means a new, arbitrary one. */
interface Sym {
  readonly term: string;
  /** For a number: the stored stamps from which it may be computed. */
  readonly stamps: readonly Site<string>[];
  /** Present if it is one of these. */
  readonly options?: readonly Sym[];
  field(variant: number, at: number): Sym;
  value(key: Sym): Sym;
  element(): Sym;
}

interface Scope {
  readonly names: ReadonlyMap<number, Sym>;
  /** By slot, the term of its present value. */
  readonly store: readonly string[];
  /** Terms that a guard has shown to be equal to others. */
  readonly equal: ReadonlyMap<string, string>;
}

export const OWNERS: Rule = {
  refine(families, model, { claims }) {
    const owners = findOwners(model, claims, families);
    return owners.some(Boolean) ? families.map((family, at) => ({ ...family, owners: owners[at] })) : undefined;
  },
};

/** Returns the owners of each family, if it has any. */
function findOwners(
  model: Model,
  claims: readonly number[],
  families: readonly StampFamily[],
): StampFamily["owners"][] {
  if (model.memory) return [];
  try {
    const meetings = new Meetings(model, claims);
    return families.map((family) => ownersOf(family, meetings));
  } catch (error) {
    if (error instanceof TooComplex) return [];
    throw error;
  }
}

function ownersOf(family: StampFamily, { model, pairs, changed }: Meetings): StampFamily["owners"] {
  const atomsOf = new Map<string, readonly string[]>();
  const add = ({ path, atoms }: Site<unknown>) =>
    cached(atomsOf, path, () => [...atoms.keys()].filter((atom) => !changed.has(atom)));
  for (const slot of family.slots)
    eachSite(present(model.variables[slot]).type, family.places[slot], siteOfSlot(slot), add);
  // Iteration over a map includes the places added meanwhile: the temporaries.
  for (const path of atomsOf.keys())
    for (const pair of pairs.values()) if (pair.some((site) => site.path === path)) pair.forEach(add);
  const paths = [...atomsOf.keys()];
  const solutions: ReadonlyMap<string, string>[] = [];
  const extend = (chosen: ReadonlyMap<string, string>): void => {
    const termOf = ({ path, atoms }: Site<string>) => atoms.get(present(chosen.get(path)));
    for (const [one, other] of pairs.values())
      if (chosen.has(one.path) && chosen.has(other.path) && termOf(one) !== termOf(other)) return;
    const path = paths[chosen.size];
    if (path === undefined) solutions.push(chosen);
    else
      for (const atom of present(atomsOf.get(path)))
        if (solutions.length < 3) extend(new Map([...chosen, [path, atom]]));
  };
  extend(new Map());
  if (solutions.length === 0) return undefined;
  return new Map(paths.map((path) => [path, solutions.map((each) => present(each.get(path)))]));
}

function eachSite(type: Type, places: Places, site: Site<0>, visit: (site: Site<0>) => void): void {
  if (places === undefined) return;
  if (type.kind === "option") eachSite(type.of, places, site, visit);
  else if (places === true) visit(site);
  else if (type.kind === "function")
    eachSite(
      type.value,
      placesAt(places, 1),
      siteOfValue(site, type.key, () => 0),
      visit,
    );
  else if (type.kind === "set" || type.kind === "seq")
    eachSite(type.of, placesAt(places, 0), siteOfElement(site), visit);
  else
    for (const [variant, types] of fieldTypesOf(type).entries())
      for (const [at, of] of types.entries()) {
        const inner = placesAt(type.kind === "variants" ? placesAt(places, variant) : places, at);
        eachSite(
          of,
          inner,
          siteOfField(site, type, variant, at, () => 0),
          visit,
        );
      }
}

function bare(type: Type): Type {
  return type.kind === "option" ? type.of : type;
}

function elementType(type: Type): Type {
  return present(componentsOf(bare(type)).at(-1));
}

/** Lists the pairs of stored stamps that a step or a claim compares, or of which it copies one to the other. */
class Meetings {
  readonly pairs = new Map<string, readonly [Site<string>, Site<string>]>();
  /** The atoms that can change while their stamps stay, or by which a mailbox that is read is not sorted first. */
  readonly changed = new Set<string>();
  #count = 0;

  constructor(
    readonly model: Model,
    claims: readonly number[],
  ) {
    const start: Scope = { names: new Map(), store: model.variables.map((_, slot) => `v${slot}`), equal: new Map() };
    for (const { parameters, body } of model.actions) this.#block(body, this.#binders(parameters, start));
    for (const { parameter, labels, runsAlone } of model.processes) {
      const scope = parameter ? this.#bind({ kind: "binding", binding: parameter }, this.#plain(), start) : start;
      for (const { body } of labels) this.#block(body, scope);
      if (runsAlone) this.#of(runsAlone, scope);
    }
    const tested = [
      model.done,
      ...[...claims.map((at) => model.claims[at]), ...model.constraints].map((each) => each?.predicate),
    ];
    for (const expr of tested) if (expr) this.#of(expr, start);
    for (const { binders, writtenCondition } of model.fairness)
      if (writtenCondition) this.#of(writtenCondition, this.#binders(binders, start));
  }

  #fresh(): string {
    if (++this.#count > MAX_WORK) throw new TooComplex();
    return `g${this.#count}`;
  }

  /** A value without stamps. */
  #plain(term = this.#fresh()): Sym {
    return {
      term,
      stamps: [],
      field: (variant, at) => this.#plain(`${term}.${variant}.${at}`),
      value: (key) => this.#plain(`${term}[${key.term}]`),
      element: () => this.#plain(),
    };
  }

  #oneOf(given: readonly Sym[]): Sym {
    const options = given.flatMap((each) => each.options ?? [each]);
    if (options.length === 1) return present(options[0]);
    return {
      term: this.#fresh(),
      stamps: options.flatMap(({ stamps }) => stamps),
      options,
      field: (variant, at) => this.#oneOf(options.map((each) => each.field(variant, at))),
      value: (key) => this.#oneOf(options.map((each) => each.value(key))),
      element: () => this.#oneOf(options.map((each) => each.element())),
    };
  }

  #product(variant: number, parts: readonly Sym[]): Sym {
    const term = `${variant}(${parts.map((part) => part.term)})`;
    return { ...this.#plain(term), field: (of, at) => (of === variant ? present(parts[at]) : this.#oneOf([])) };
  }

  #collection(element: () => Sym): Sym {
    return { ...this.#plain(), element };
  }

  #stored(whole: Type, site: Site<string>, term: string): Sym {
    const type = bare(whole);
    if (!isUnbounded(type)) return this.#plain(term);
    const plain = this.#plain(term);
    return {
      term,
      stamps: componentsOf(type).length === 0 ? [site] : [],
      field: (variant, at) => {
        const inner = siteOfField(site, type, variant, at, (other) => plain.field(variant, other).term);
        return this.#stored(present(fieldTypesOf(type)[variant]?.[at]), inner, plain.field(variant, at).term);
      },
      value: (key) => this.#stored(elementType(type), this.#atKey(site, type, key), plain.value(key).term),
      element: () => this.#stored(elementType(type), siteOfElement(site), this.#fresh()),
    };
  }

  #atKey(site: Site<string>, type: Type, key: Sym): Site<string> {
    return siteOfValue(site, present(componentsOf(type)[0]), (at) => (at === undefined ? key : key.field(0, at)).term);
  }

  #pair(one: Site<string>, other: Site<string>, equal: Scope["equal"]): void {
    const normal = ({ path, atoms }: Site<string>): Site<string> => ({
      path,
      atoms: new Map([...atoms].map(([atom, term]) => [atom, rootOf(term, equal)])),
    });
    const [left, right] = [normal(one), normal(other)];
    const shared = [...left.atoms].map(([, term]) => [...right.atoms].map(([, each]) => +(each === term)));
    this.pairs.set(`${left.path} ${right.path} ${shared}`, [left, right]);
  }

  /** In a test for equality, stamps matter only if the plain fields beside them are equal. */
  #meet(left: Sym, right: Sym, whole: Type, isEquality: boolean, equal: Scope["equal"]): void {
    const type = bare(whole);
    if (!isUnbounded(type) && !hasNumber(type)) return;
    if (componentsOf(type).length === 0) {
      for (const one of left.stamps) for (const other of right.stamps) this.#pair(one, other, equal);
    } else if (left.options || right.options) {
      for (const one of left.options ?? [left])
        for (const other of right.options ?? [right]) this.#meet(one, other, type, isEquality, equal);
    } else if (type.kind === "function") {
      const key = this.#plain();
      this.#meet(left.value(key), right.value(key), type.value, isEquality, equal);
    } else if (type.kind === "set" || type.kind === "seq") {
      this.#meet(left.element(), right.element(), type.of, isEquality, equal);
    } else
      for (const [variant, types] of fieldTypesOf(type).entries()) {
        const pairs = types.map((_, at) => [left.field(variant, at), right.field(variant, at)] as const);
        const assumed = pairs
          .filter((_, at) => isEquality && isPlain(present(types[at])))
          .reduce((all, [one, other]) => withEqual(one.term, other.term, all), equal);
        for (const [at, [one, other]] of pairs.entries())
          this.#meet(one, other, present(types[at]), isEquality, assumed);
      }
  }

  #store(value: Sym, whole: Type, site: Site<string>, equal: Scope["equal"]): void {
    const type = bare(whole);
    if (!isUnbounded(type)) return;
    if (componentsOf(type).length === 0) for (const stamp of value.stamps) this.#pair(site, stamp, equal);
    else if (value.options) for (const each of value.options) this.#store(each, type, site, equal);
    else if (type.kind === "function") {
      const key = this.#plain();
      this.#store(value.value(key), type.value, this.#atKey(site, type, key), equal);
    } else if (type.kind === "set" || type.kind === "seq")
      this.#store(value.element(), type.of, siteOfElement(site), equal);
    else
      for (const [variant, types] of fieldTypesOf(type).entries())
        for (const [at, of] of types.entries()) {
          const inner = siteOfField(site, type, variant, at, (other) => value.field(variant, other).term);
          this.#store(value.field(variant, at), of, inner, equal);
        }
  }

  #bind(pattern: Pattern, value: Sym, scope: Scope): Scope {
    if (pattern.kind === "binding")
      return { ...scope, names: new Map([...scope.names, [pattern.binding.number, value]]) };
    const variant = pattern.kind === "variant" ? pattern.variant : 0;
    return [...subpatternsOf(pattern)].reduce(
      (inner, [at, each]) => this.#bind(each, value.field(variant, at), inner),
      scope,
    );
  }

  /** `isInOrder`: the order of the elements may matter, if only for which error comes first. */
  #binders(binders: readonly Binder[], outer: Scope, isInOrder = false): Scope {
    return binders.reduce((scope, { patterns, set }) => {
      const all = this.#of(set, scope);
      if (isInOrder) this.#meet(all.element(), all.element(), elementType(set.type), false, scope.equal);
      return patterns.reduce((inner, pattern) => this.#bind(pattern, all.element(), inner), scope);
    }, outer);
  }

  #assume(condition: Expr, scope: Scope): Scope {
    if (condition.kind === "and") return this.#assume(condition.right, this.#assume(condition.left, scope));
    if (condition.kind !== "equal" || condition.negated) return scope;
    const [left, right] = [this.#of(condition.left, scope), this.#of(condition.right, scope)];
    return { ...scope, equal: withEqual(left.term, right.term, scope.equal) };
  }

  #block(block: Block, outer: Scope): void {
    block.reduce((scope, statement) => this.#afterWrites([statement], this.#statement(statement, scope)), outer);
  }

  #afterWrites(block: Block, scope: Scope): Scope {
    const written = slotsWrittenIn(block, this.model);
    return { ...scope, store: scope.store.map((term, slot) => (written.includes(slot) ? this.#fresh() : term)) };
  }

  #statement(statement: Statement, scope: Scope): Scope {
    const of = (expr: Expr): Sym => this.#of(expr, scope);
    switch (statement.kind) {
      case "assign": {
        let [site, { type }] = [siteOfSlot<string>(statement.slot), present(this.model.variables[statement.slot])];
        let old = this.#plain(scope.store[statement.slot]);
        for (const access of statement.path) {
          const [outer, before] = [bare(type), old];
          if (access.kind === "field") {
            site = siteOfField(site, outer, 0, access.field, (other) => before.field(0, other).term);
            [type, old] = [present(componentsOf(outer)[access.field]), before.field(0, access.field)];
            continue;
          }
          const key = of(access.kind === "key" ? access.key : access.index);
          site = access.kind === "key" ? this.#atKey(site, outer, key) : siteOfElement(site);
          [type, old] = [elementType(outer), access.kind === "key" ? before.value(key) : before.element()];
        }
        this.changed.add(site.path);
        this.#store(of(statement.value), type, site, scope.equal);
        return scope;
      }
      case "when":
      case "assert":
        of(statement.condition);
        return this.#assume(statement.condition, scope);
      case "let":
        return this.#bind(statement.pattern, of(statement.value), scope);
      case "if":
        of(statement.condition);
        this.#block(statement.then, this.#assume(statement.condition, scope));
        this.#block(statement.else, scope);
        return scope;
      case "either":
        for (const branch of statement.branches) this.#block(branch, scope);
        return scope;
      case "match": {
        const subject = of(statement.subject);
        for (const { pattern, body } of statement.arms) this.#block(body, this.#bind(pattern, subject, scope));
        return scope;
      }
      case "pick": {
        const inner = this.#binders(statement.binders, scope);
        this.#block(statement.body, inner);
        return inner;
      }
      case "for":
        this.#block(statement.body, this.#afterWrites(statement.body, this.#binders(statement.binders, scope, true)));
        return scope;
      case "send":
      case "receive": {
        const { slot, message } = present(this.model.channels[statement.channel]);
        const { type } = present(this.model.variables[slot]);
        const site = siteOfElement(
          statement.key ? this.#atKey(siteOfSlot(slot), type, of(statement.key)) : siteOfSlot<string>(slot),
        );
        if (statement.kind === "receive")
          return this.#bind(statement.pattern, this.#stored(message, site, this.#fresh()), scope);
        this.#store(of(statement.message), message, site, scope.equal);
        return scope;
      }
      default:
        return scope;
    }
  }

  /** `isUnordered`: only the length or the set of a mailbox is used. */
  #of(expr: Expr, scope: Scope, isUnordered = false): Sym {
    const value = this.#compute(expr, scope, isUnordered);
    // A set drops equal elements.
    if (["set", "union", "map"].includes(expr.kind) || (expr.kind === "builtin" && expr.name === "range"))
      this.#meet(value.element(), value.element(), elementType(expr.type), true, scope.equal);
    return value;
  }

  #compute(expr: Expr, scope: Scope, isUnordered: boolean): Sym {
    const of = (part: Expr): Sym => this.#of(part, scope);
    const { equal } = scope;
    switch (expr.kind) {
      case "literal":
        return this.#plain(`#${expr.value}`);
      case "constant":
        return this.#plain(`c${expr.index}`);
      case "variable": {
        const { type, role } = present(this.model.variables[expr.slot]);
        const value = this.#stored(type, siteOfSlot(expr.slot), present(scope.store[expr.slot]));
        const channel = role.kind === "channel" ? this.model.channels[role.channel] : undefined;
        if (channel && !channel.fifo && !isUnordered) {
          const mailbox = channel.key ? value.value(this.#plain()) : value;
          this.#meet(mailbox.element(), mailbox.element(), channel.message, false, equal);
        }
        return value;
      }
      case "binding":
        return present(scope.names.get(expr.binding.number));
      case "variant":
        return this.#product(expr.variant, expr.arguments.map(of));
      case "record":
        return this.#product(0, expr.fields.map(of));
      case "tuple":
        return this.#product(0, expr.items.map(of));
      case "set":
      case "seq": {
        const elements = expr.elements.map(of);
        return this.#collection(() => this.#oneOf(elements));
      }
      case "call": {
        const { parameters, body, result } = present(this.model.definitions[expr.definition]);
        if (result) return this.#opaque(expr, scope);
        const values = expr.arguments.map(of);
        const names = new Map([
          ...scope.names,
          ...parameters.map(({ number }, at) => [number, present(values[at])] as const),
        ]);
        return this.#of(body, { ...scope, names });
      }
      case "builtin":
        return this.#builtin(expr, scope);
      case "arithmetic": {
        const [left, right] = [of(expr.left), of(expr.right)];
        this.#meet(left, right, expr.type, false, equal);
        return {
          ...this.#plain(`(${left.term}${expr.operator}${right.term})`),
          stamps: [...left.stamps, ...right.stamps],
        };
      }
      case "compare":
      case "equal":
      case "subset": {
        const isEmpty = expr.right.kind === "seq" && expr.right.elements.length === 0;
        const type = expr.left.kind === "literal" ? expr.right.type : expr.left.type;
        this.#meet(this.#of(expr.left, scope, isEmpty), of(expr.right), type, expr.kind !== "compare", equal);
        return this.#plain();
      }
      case "member":
        this.#meet(of(expr.element), of(expr.set).element(), expr.element.type, true, equal);
        return this.#plain();
      case "interval": {
        const ends = this.#oneOf([of(expr.low), of(expr.high)]);
        return this.#collection(() => ({ ...this.#plain(), stamps: ends.stamps }));
      }
      case "union":
      case "concat":
      case "difference":
      case "intersect": {
        const [left, right] = [of(expr.left), of(expr.right)];
        if (expr.kind !== "concat") this.#meet(left, right, expr.type, true, equal);
        return this.#collection(() => this.#oneOf([left, right]).element());
      }
      case "apply":
        return this.#of(expr.target, scope, isUnordered).value(of(expr.key));
      case "element":
        of(expr.index);
        return of(expr.target).element();
      case "field":
        return of(expr.target).field(0, expr.field);
      case "withField": {
        const [target, value] = [of(expr.target), of(expr.value)];
        return this.#product(
          0,
          componentsOf(bare(expr.type)).map((_, at) => (at === expr.field ? value : target.field(0, at))),
        );
      }
      case "withKey": {
        const [target, key, value] = [of(expr.target), of(expr.key), of(expr.value)];
        return {
          ...this.#plain(),
          value: (asked) => this.#oneOf([target.value(asked), this.#renamed(value, key.term, asked.term)]),
        };
      }
      case "entries": {
        const [base, entries] = [
          expr.base && of(expr.base),
          expr.entries.map(({ key, value }) => [of(key), of(value)] as const),
        ];
        const valueAt = (asked: Sym) => entries.map(([key, value]) => this.#renamed(value, key.term, asked.term));
        return {
          ...this.#plain(),
          value: (asked) => this.#oneOf([...(base ? [base.value(asked)] : []), ...valueAt(asked)]),
        };
      }
      case "function": {
        this.#of(expr.body, this.#binders(expr.binders, scope));
        const patterns = expr.binders.flatMap((binder) => binder.patterns);
        const scopeAt = (key: Sym) =>
          patterns.reduce(
            (inner, pattern, at) => this.#bind(pattern, patterns.length > 1 ? key.field(0, at) : key, inner),
            scope,
          );
        return { ...this.#plain(), value: (key) => this.#of(expr.body, scopeAt(key)) };
      }
      case "if":
        of(expr.condition);
        return this.#oneOf([this.#of(expr.then, this.#assume(expr.condition, scope)), of(expr.else)]);
      case "and":
      case "implies":
        of(expr.left);
        this.#of(expr.right, this.#assume(expr.left, scope));
        return this.#plain();
      case "let":
        return this.#of(expr.body, this.#bind(expr.pattern, of(expr.value), scope));
      case "match": {
        const subject = of(expr.subject);
        return this.#oneOf(expr.arms.map(({ pattern, body }) => this.#of(body, this.#bind(pattern, subject, scope))));
      }
      case "quantifier":
        this.#of(expr.body, this.#binders(expr.binders, scope, true));
        return this.#plain();
      case "the":
      case "filter": {
        this.#of(expr.kind === "the" ? expr.body : expr.predicate, this.#binders([expr.binder], scope));
        const all = of(expr.binder.set);
        return expr.kind === "the" ? all.element() : this.#collection(() => all.element());
      }
      case "map":
        return this.#collection(() => this.#of(expr.element, this.#binders(expr.binders, scope)));
      case "fold": {
        const round = (sum: Sym) =>
          this.#of(
            expr.body,
            this.#bind({ kind: "binding", binding: expr.accumulator }, sum, this.#binders([expr.binder], scope, true)),
          );
        const initial = of(expr.initial);
        const sum = this.#oneOf([initial, round(this.#oneOf([initial, this.#plain()])), this.#plain()]);
        const all = this.#oneOf([sum, round(sum)]);
        this.#meet(all, all, expr.type, false, equal);
        return all;
      }
      case "check":
      case "require":
        return this.#of(expr.operand, scope, isUnordered);
      case "prime":
      case "always":
      case "eventually":
      case "until":
      case "leadsTo":
        eachChild(expr, (child) => this.#of(child, { ...scope, store: scope.store.map(() => this.#fresh()) }));
        return this.#plain();
      default:
        return this.#opaque(expr, scope);
    }
  }

  /** Any other use of a stamp has spoiled its family in infer.ts. A recursive definition may compare stored ones. */
  #opaque(expr: Expr, scope: Scope): Sym {
    if (expr.kind === "withElement" || expr.kind === "call") throw new TooComplex();
    eachChild(expr, (child) => this.#of(child, scope));
    return this.#plain();
  }

  /** Returns the value, given that two terms are equal. */
  #renamed(value: Sym, old: string, term: string): Sym {
    const rename = (each: string): string => (each === old ? term : each);
    const inner = (part: Sym): Sym => this.#renamed(part, old, term);
    if (value.options) return this.#oneOf(value.options.map(inner));
    return {
      term: rename(value.term),
      stamps: value.stamps.map(({ path, atoms }) => ({
        path,
        atoms: new Map([...atoms].map(([atom, each]) => [atom, rename(each)])),
      })),
      field: (variant, at) => inner(value.field(variant, at)),
      value: (key) => inner(value.value(key)),
      element: () => inner(value.element()),
    };
  }

  #builtin({ name, arguments: parts, type }: Extract<Expr, { kind: "builtin" }>, scope: Scope): Sym {
    const values = parts.map((part) =>
      this.#of(part, scope, part.type.kind === "seq" && (name === "len" || name === "range")),
    );
    const first = present(values[0]);
    const element = (): Sym =>
      bare(present(parts[0]).type).kind === "function" ? first.value(this.#plain()) : first.element();
    switch (name) {
      case "min":
      case "max":
        this.#meet(element(), element(), type, false, scope.equal);
        return element();
      case "least":
      case "greatest":
        this.#meet(first, present(values[1]), type, false, scope.equal);
        return this.#oneOf(values);
      case "head":
      case "last":
        return element();
      case "range":
      case "tail":
      case "slice":
        return this.#collection(element);
      case "append":
        return this.#collection(() => this.#oneOf([element(), present(values[1])]));
      case "powerset":
        return this.#collection(() => this.#collection(element));
      default:
        return this.#plain();
    }
  }
}

/** The static type of an expression may bound a stamp. */
function hasNumber(type: Type): boolean {
  return type.kind === "int" || type.kind === "range" || componentsOf(type).some(hasNumber);
}

function rootOf(term: string, equal: Scope["equal"]): string {
  const next = equal.get(term);
  return next === undefined ? term : rootOf(next, equal);
}

function withEqual(one: string, other: string, equal: Scope["equal"]): Scope["equal"] {
  const [left, right] = [rootOf(one, equal), rootOf(other, equal)];
  return left === right ? equal : new Map([...equal, [left, right]]);
}
