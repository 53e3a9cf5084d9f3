import type { Declaration, Expr, Name, Spec } from "../../../../tla/core.js";
import { bodyOf } from "../../../../tla/evaluate/index.js";
import { enabled } from "./actions.js";
import { type Assumption, assumptionsOf } from "./assumptions.js";
import { boundOf, fixed, numberIn, scaled, type Unknown } from "./bounds.js";
import { bare, collection, infix, make, named, natural, not } from "./code.js";
import { atomOf, representationOf, writeType } from "./declarations.js";
import { draft } from "./draft.js";
import { translateValue } from "./expressions.js";
import { Folder } from "./folding.js";
import type { Line } from "./lines.js";
import type { Code } from "./node.js";
import { at, attempt, type Globals, open, type Scope, type Term } from "./scope.js";
import { setType, wholeSet } from "./sets.js";
import { elementsWithin, type Inclusion, inclusionsOf, type NumberSet, numberSetOf } from "./subsets.js";
import {
  type Choices,
  refuse,
  type Sort,
  type SymbolicConstant,
  type TranslateOptions,
  Untranslatable,
} from "./translation.js";
import { integers, type Type } from "./types.js";
import type { Value } from "./value.js";
import { atom, constant, element, opaque, SAFE } from "./values.js";

const SAMPLE_CUT = 3;

export interface SymbolicInteger extends Unknown {
  readonly name: string;
  readonly sample: number;
}

/** Without an inclusion, the configuration shows the sort, and the verdict states that as a condition. */
type Subset = { readonly id: string } & (Inclusion | NumberSet | { readonly sort: Sort; readonly isFamily: boolean });

const signed = (value: number): Code =>
  value < 0 ? make({ kind: "minus", parts: [natural(-value)] }) : natural(value);
const positive = (id: string): Unknown => ({ id, least: 1, mayStartAtOne: false });

const integerIn = (expr: Expr | undefined) => (expr?.kind === "integer" ? expr.value : undefined);

function atomIn(expr: Expr | undefined): string | undefined {
  return expr?.kind === "modelValue" ? expr.name : expr?.kind === "string" ? `"${expr.value}` : undefined;
}

/** The meanings of the constants: fixed by the configuration, or symbolic. */
export class Constants implements Globals {
  readonly choices: Choices;
  readonly overrides: Globals["overrides"] = new Map();
  readonly #cutId = draft.global("cut", "Nat");
  readonly cut = boundOf(positive(this.#cutId));
  readonly root: Scope = { globals: this, names: new Map(), instances: [], now: new Map(), next: new Map(), depth: 0 };
  readonly enabled = enabled;
  readonly sorts: Sort[] = [];
  readonly integers = new Map<Name, SymbolicInteger>();
  readonly assumptions: readonly Assumption[];
  /** The constants of `--every` that are neither sorts nor integers. */
  readonly subsets = new Map<Declaration, Subset>();
  /** Each is also a sort or a subset. */
  readonly numberSets = new Map<Declaration, NumberSet>();
  /** No element of a set of numbers that is a subset exceeds it. */
  readonly #top = positive(draft.global("cut", "Sets"));
  readonly #pending = new Set<Subset>();
  readonly #every: ReadonlySet<Name>;
  readonly #values = new Map<Declaration, Value>();
  readonly #elements = new Map<string, { readonly sort: Sort; readonly index: number }>();
  readonly #folder = new Folder(this, (name) => this.isSymbolic(name));

  /** @param calculated the names of the sets of numbers whose elements are more than names */
  constructor(
    readonly spec: Spec,
    { every = [], choices = "unique" }: TranslateOptions,
    calculated: ReadonlySet<string>,
  ) {
    this.choices = choices;
    const plain = spec.constants.filter(({ arity }) => arity === 0);
    const find = (name: string) =>
      plain.find((each) => each.name === name) ?? refuse(`\`--every ${name}\`, which names no constant`);
    const varying = [...new Set(every.map(find))];
    this.#every = new Set(varying);
    this.assumptions = assumptionsOf(this);
    const sets = plain
      .toSorted((a, b) => this.#inclusionsOf(a).length - this.#inclusionsOf(b).length)
      .map((declaration) => ({ declaration, atoms: this.#atomsIn(declaration) }));
    for (const { declaration, atoms } of sets.sort((a, b) => b.atoms.length - a.atoms.length))
      this.#addSort(declaration, atoms);
    for (const each of varying) {
      const numbers = this.#values.has(each) ? undefined : numberSetOf(each, this.assumptions, this.root);
      if (numbers) this.numberSets.set(each, numbers);
    }
    for (const [each, numbers] of this.numberSets) {
      if (calculated.has(each.name)) this.subsets.set(each, { id: draft.global("c", each.name), ...numbers });
      else this.#addNumberSort(each, numbers);
    }
    for (const each of varying) if (!this.#values.has(each) && !this.subsets.has(each)) this.#addSubset(each);
    // All samples are taken before any integer is symbolic.
    const others = varying.filter((each) => !this.#values.has(each) && !this.subsets.has(each));
    const samples = others.map((each) => attempt(() => this.constant(each)));
    for (const [i, each] of others.entries())
      this.#values.set(each, this.#symbolic(each, samples[i] as Value | Untranslatable));
  }

  isSymbolic(name: Name): boolean {
    return this.#every.has(name);
  }

  constant(declaration: Declaration): Value {
    const { definition, name } = declaration;
    const subset = this.subsets.get(declaration);
    if (subset !== undefined) return opaque(named(subset.id), setType(this.#elementsOf(subset)), SAFE);
    return (
      this.#values.get(declaration) ??
      translateValue(definition?.body ?? refuse(`\`${name}\` without a value`), this.root)
    );
  }

  atom(name: string): Value {
    const { sort, index } = this.#elements.get(name) ?? {};
    if (sort === undefined) return atom(name);
    if (sort.size === undefined) return element(sort, index as number);
    return refuse(
      `the element \`${name.replace(/^".*/, '$&"')}\` of \`${sort.name}\`, whose size varies`,
      undefined,
      `one constant can be named by \`ASSUME c \\in ${sort.name}\`; a set of such elements needs an \`--every\` too`,
    );
  }

  folded(term: Term): Value | undefined {
    return this.#folder.fold(term);
  }

  /** Returns the symbolic constants, and the declarations of them and of the sorts. `needed` has the ids in use. */
  declare(needed: ReadonlySet<string>): {
    readonly constants: readonly SymbolicConstant[];
    readonly lines: readonly Line[];
  } {
    const [cut, top] = [this.#cutId, this.#top.id];
    const hasTop = [...this.subsets.values()].some((each) => "least" in each);
    const largest = Math.max(1, ...[...this.numberSets.values()].flatMap(({ sample }) => sample));
    const constants = [
      ...[...this.integers.values()].map(
        ({ name, id, sample, least }) => ({ kind: "integer", name, id, sample, least }) as const,
      ),
      ...this.sorts.flatMap(({ name, size: id, elements }) =>
        id ? [{ kind: "size", name, id, sample: elements.length } as const] : [],
      ),
      ...(needed.has(cut) ? [{ kind: "cut", name: "Nat", id: cut, sample: SAMPLE_CUT } as const] : []),
      ...(hasTop ? [{ kind: "cut", name: "elements", id: top, sample: largest, isOfSets: true } as const] : []),
    ];
    const lines = constants.flatMap((each): Line[] => [
      { kind: "const", id: each.id, value: signed(each.sample) },
      { kind: "assume", value: bare(">=", named(each.id), signed("least" in each ? each.least : 1)) },
    ]);
    const types = this.sorts.map(({ id, size, elements }): Line => {
      const last = size === undefined ? natural(elements.length) : named(size);
      return { kind: "type", id, type: bare("..", natural(1), last) };
    });
    return { constants, lines: [...lines, ...types] };
  }

  /** Returns the subsets, and their declarations. The prover does not read their values. */
  declareSubsets(): { readonly constants: readonly SymbolicConstant[]; readonly lines: readonly Line[] } {
    const constants = [...this.subsets].map(([{ name }, each]): SymbolicConstant => {
      const within = "sort" in each ? `${each.isFamily ? "SUBSET " : ""}${each.sort.name}` : undefined;
      return { kind: "subset", name, id: each.id, of: representationOf(this.#elementsOf(each)), within };
    });
    const lineOf = (each: Subset): Line => ({ kind: "subset", id: each.id, type: writeType(this.#elementsOf(each)) });
    const all = [...this.subsets.values()];
    const nonempty = all
      .filter((each) => "least" in each)
      .map(({ id }): Line => ({ kind: "assume", value: not(infix("==", named(id), collection("set", []))) }));
    return { constants, lines: [...all.map(lineOf), ...nonempty] };
  }

  /** True if the type of a subset rests on the assumption. */
  isInclusion(assumption: Term): boolean {
    return [...this.subsets.values()].some((each) => "assumption" in each && each.assumption === assumption);
  }

  #inclusionsOf(declaration: Declaration): readonly Inclusion[] {
    return this.assumptions.flatMap((each) => inclusionsOf(declaration, each));
  }

  #addSubset(declaration: Declaration): void {
    const itemsOf = (expr: Expr | undefined) =>
      expr?.kind === "set" ? expr.items.map((item) => this.#resolved(item)) : [undefined];
    const items = itemsOf(this.#resolved(declaration.definition?.body));
    const isFamily = items.every((item) => item?.kind === "set");
    const leaves = isFamily ? items.flatMap(itemsOf) : items;
    const [sort, ...others] = new Set(leaves.map((leaf) => this.#elements.get(atomIn(leaf) ?? "")?.sort));
    const range = this.#inclusionsOf(declaration)[0] ?? (sort && others.length === 0 && { sort, isFamily });
    if (range) this.subsets.set(declaration, { id: draft.global("c", declaration.name), ...range });
  }

  #elementsOf(subset: Subset): Type {
    if ("least" in subset) {
      const top = boundOf(this.#top);
      return integers(subset.least === -Infinity ? scaled(top, -1) : fixed(subset.least), top);
    }
    if ("sort" in subset) {
      const type: Type = [{ kind: "element", sort: subset.sort }];
      return subset.isFamily ? setType(type) : type;
    }
    if (this.#pending.has(subset)) refuse("constants that are subsets of each other", subset.set.expr.span);
    try {
      this.#pending.add(subset);
      return at(subset.set.expr.span, this.root, () => elementsWithin(subset));
    } finally {
      this.#pending.delete(subset);
    }
  }

  /** Follows names without arguments, but not a symbolic constant. */
  #resolved(expr: Expr | undefined): Expr | undefined {
    return expr?.kind === "call" && expr.args.length === 0 && !this.isSymbolic(expr.target)
      ? this.#resolved(bodyOf(expr))
      : expr;
  }

  /** Returns the elements of a constant that lists model values, or also strings if it varies. Otherwise none. */
  #atomsIn(declaration: Declaration): readonly string[] {
    // The elements of a subset do not differ from all other values.
    const isSubset = this.#inclusionsOf(declaration).some(({ set }) => set.expr.kind !== "builtinSet");
    if (isSubset && this.isSymbolic(declaration)) return [];
    const set = this.#resolved(declaration.definition?.body);
    const atoms = (set?.kind === "set" ? set.items : []).map((item) => {
      const expr = this.#resolved(item);
      return expr?.kind === "modelValue" || this.isSymbolic(declaration) ? atomIn(expr) : undefined;
    });
    return atoms.every((each) => each !== undefined) ? [...new Set(atoms)] : [];
  }

  /** Returns a constant with `ASSUME c \in set`. If nothing else tells the elements apart, it can be the first. */
  #memberOf<T>(set: Declaration, elements: readonly T[], elementIn: (expr: Expr | undefined) => T | undefined) {
    for (const { expr, scope } of this.isSymbolic(set) ? this.assumptions : []) {
      if (expr.kind !== "binary" || expr.operator !== "in") continue;
      const [left, right] = [open(expr.left, scope).expr, open(expr.right, scope).expr];
      if (left.kind !== "call" || left.target.kind !== "constant" || right.kind !== "call" || right.target !== set)
        continue;
      const value = elementIn(this.#resolved(left.target.definition?.body));
      if (value !== undefined && elements.includes(value)) return { declaration: left.target, value };
    }
    return undefined;
  }

  #addSort(declaration: Declaration, listed: readonly string[]): void {
    if (listed.length === 0 || listed.some((each) => this.#elements.has(each))) return;
    const member = this.#memberOf(declaration, listed, atomIn);
    const atoms = member ? [...new Set([member.value, ...listed])] : listed;
    const { name } = declaration;
    const size = this.isSymbolic(declaration) ? draft.global("n", name) : undefined;
    const sort = {
      name,
      id: draft.global("S", name),
      elements: atoms.map(atomOf),
      size,
      first: member?.declaration.name,
      isFirstVaried: member && this.isSymbolic(member.declaration),
    };
    if (member) this.#values.set(member.declaration, element(sort, 1));
    this.sorts.push(sort);
    for (const [i, each] of atoms.entries()) this.#elements.set(each, { sort, index: i + 1 });
    const count = size === undefined ? fixed(atoms.length) : boundOf(positive(size));
    this.#values.set(declaration, wholeSet([{ kind: "element", sort }], { size: count }));
  }

  #addNumberSort(declaration: Declaration, { sample, least }: NumberSet): void {
    const { name } = declaration;
    const size = draft.global("n", name);
    const member = this.#memberOf(declaration, sample.slice(0, 1), integerIn)?.declaration;
    const first = member && !this.isSymbolic(member) && !this.#values.has(member) ? member : undefined;
    const sort = { name, id: draft.global("S", name), elements: sample, least, size, first: first?.name };
    if (first) this.#values.set(first, element(sort, 1));
    this.sorts.push(sort);
    this.#values.set(declaration, wholeSet([{ kind: "element", sort }], { size: boundOf(positive(size)) }));
  }

  /** Returns the meaning of a constant of `--every` that is no sort. */
  #symbolic(declaration: Declaration, configured: Value | Untranslatable): Value {
    const { name, span } = declaration;
    const sample = configured instanceof Untranslatable ? undefined : numberIn(configured.bound);
    if (sample === undefined)
      return refuse(
        `every value of \`${name}\``,
        span,
        "`--every` takes an integer, a nonempty set of integers, model values or strings, " +
          `or a set with \`ASSUME ${name} \\subseteq S\` for a finite S`,
      );
    const integer = {
      name,
      id: draft.global("c", name),
      sample,
      least: -Infinity,
      mayStartAtOne: sample > 0,
    };
    this.integers.set(declaration, integer);
    return constant(boundOf(integer));
  }
}
