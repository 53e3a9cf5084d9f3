import { present } from "../../../core/base/present.js";
import { isInternal } from "../../../core/contracts/scopes.js";
import { catchFault } from "../../../core/contracts/transition-system.js";
import { componentsOf } from "../../../core/contracts/types.js";
import { evaluate } from "../../../core/interpreter/semantics/expressions.js";
import { Frame } from "../../../core/interpreter/semantics/frame.js";
import { programOf } from "../../../core/interpreter/semantics/program.js";
import { type Model, withTree } from "../../../core/language/model.js";
import { type Expr, type FieldType, type Type, typeName } from "../../../core/model/ir.js";
import type { Program } from "../../../core/model/program/program.js";
import { hasSymbolicBound, printBound } from "../../../core/model/symbolic-bounds.js";
import { sizeOf } from "../../../core/model/values/domain.js";
import { freeNamesIn } from "../../../core/model/values/evaluation-rules.js";
import { asSet, elementsOf } from "../../../core/model/values/value.js";
import { hasPart } from "../../../core/model/visit.js";
import { orderOf, type StructuralOrder } from "../order/structural-order.js";
import type { NominalParts, VocabularyLimits } from "../problem.js";
import { Flow, type Sort } from "./flow.js";
import { type Index, isScalar, isWithin, kindsIn } from "./term.js";

/** A larger type has no binder of its own. */
const MAX_INDEX_SIZE = 32;

export interface VocabularyOptions {
  readonly limits?: VocabularyLimits | undefined;
  /** True if sequences have any length. Then their elements cannot be counted. */
  readonly hasLists?: boolean | undefined;
  /** The same spec with symbolic constants, if the lemmas have to hold for all of their values. */
  readonly general?: Model | undefined;
  /** Adds what slows most searches down: lemmas about three processes and, with `general`, sums over processes. */
  readonly isWide?: boolean | undefined;
  /** See lean.ts. */
  readonly isLean?: boolean | undefined;
}

/** The facts about a spec that all parts of its vocabulary use. */
export class Survey {
  readonly model: Model;
  readonly program: Program;
  readonly order: StructuralOrder;
  readonly flow: Flow;
  /** True if the lemmas have to hold for every value of some constants. */
  readonly isGeneral: boolean;
  readonly isWide: boolean;
  readonly hasLists: boolean;
  readonly indices: Index[] = [];
  readonly #ordered: ReadonlySet<Sort>;
  readonly #names: readonly Sort[];
  readonly #cuts: readonly string[];
  readonly #declared: ReadonlySet<string>;

  constructor(proved: Model, { general, limits, isWide = false, hasLists = false }: VocabularyOptions) {
    const model = withTree(proved.proof?.written ?? proved);
    this.hasLists = hasLists;
    this.model = model;
    this.program = programOf(proved);
    this.order = orderOf(model);
    this.flow = new Flow(model);
    this.isGeneral = general !== undefined;
    this.isWide = isWide;
    this.#declared = declaredNames(model);
    for (const { set } of this.order.sorted(model.processes)) if (set !== undefined) this.#addSet(set);
    for (const slot of this.order.positions(model.variables)) {
      const variable = present((general?.proof?.written ?? general ?? model).variables[slot]);
      if (isInternal(variable)) continue;
      const { type, role } = variable;
      const sort = this.flow.variable(slot);
      const isByMember = "process" in role && model.processes[role.process]?.set !== undefined;
      if (isByMember && type.kind === "function") this.#addKeysIn(type.value, sort.element);
      else this.#addKeysIn(type, sort);
    }
    this.#ordered = orderedSorts(this.flow);
    this.#cuts = limits?.cuts ?? [];
    this.#names = model.variables.flatMap(({ name, type }, slot) =>
      nominalSorts(type, this.flow.variable(slot), limits?.nominal.find(({ variable }) => variable === name)?.parts),
    );
  }

  /** Returns the text of an expression on one line. */
  textOf({ span }: Pick<Expr, "span">): string {
    return this.model.source.slice(span).replace(/(\s|\/\/.*)+/g, " ");
  }

  /** Returns the first wish that the spec does not declare, or else a numbered name. */
  freshName(wishes: readonly string[], taken: readonly string[] = []): string {
    const isFree = (name: string): boolean => !this.#declared.has(name) && !taken.includes(name);
    let name = wishes.find(isFree);
    for (let number = 2; name === undefined; number++) name = [`${wishes[0]}${number}`].find(isFree);
    return name;
  }

  /** Returns the fields of a record with their positions, in structural order. */
  fieldsOf(type: Extract<Type, { kind: "record" }>): [at: number, field: FieldType][] {
    const positions = this.order.membersOf(type)?.[0]?.fields ?? [...type.fields.keys()];
    return positions.map((at) => [at, present(type.fields[at])]);
  }

  isIndex(sort: Sort): boolean {
    return this.indices.some((index) => index.sort.is(sort));
  }

  /** True if a variable counts around a ring with these keys. */
  hasCursor({ moduli }: Sort): boolean {
    return this.model.variables.some((_, slot) =>
      [...moduli].some((each) => this.flow.variable(slot).moduli.has(each)),
    );
  }

  /** True for an index whose order the spec never uses. */
  isNominal(sort: Sort): boolean {
    return this.isOnlyName(sort) || (this.isIndex(sort) && !this.#ordered.has(sort.root));
  }

  /** True for numbers that the user knows only as names. */
  isOnlyName(sort: Sort): boolean {
    return this.#names.some((each) => each.is(sort));
  }

  /** True if a text uses a cut other than as the end of a range. */
  readsCut(text: string): boolean {
    return this.#cuts.some((cut) => new RegExp(`(?<!\\.\\. ?\\(?)\\b${cut}\\b(?!\\)? ?\\.\\.)`).test(text));
  }

  /** Returns the set of all values of a type. */
  indexOf(type: Type, sort: Sort): Index | undefined {
    return this.indices.find((each) => each.sort.is(sort) && isWithin(each.type, type) && each.size === sizeOf(type));
  }

  readsState(expr: Expr): boolean {
    return hasPart(expr, this.model.definitions, ({ kind }) => kind === "variable" || kind === "at");
  }

  #addSet(expr: Expr): void {
    const set = this.textOf(expr);
    const sort = this.flow.of(expr).element;
    const known = this.indices.find((index) => index.set === set);
    known?.sort.join(sort);
    if (known !== undefined || expr.type.kind !== "set") return;
    const values = catchFault(
      () => elementsOf(asSet(evaluate(expr, new Frame(this.program)))),
      () => [],
    );
    const [low, high] = [values[0], values.at(-1)];
    const isRange = typeof low === "number" && typeof high === "number";
    this.indices.push({ set, sort, size: values.length, type: isRange ? { kind: "range", low, high } : expr.type.of });
  }

  #addKeysIn(type: Type, sort: Sort): void {
    if (type.kind === "function") {
      this.#addKey(type.key, sort.key);
      this.#addKeysIn(type.value, sort.element);
    } else if (type.kind === "set" && isScalar({ type: type.of })) this.#addKey(type.of, sort.element);
    else if (type.kind === "option") this.#addKeysIn(type.of, sort);
    else if (type.kind === "record")
      for (const [at, field] of this.fieldsOf(type)) this.#addKeysIn(field.type, sort.field(at));
  }

  #addKey(type: Type, sort: Sort): void {
    if (type.kind === "tuple") for (const [at, item] of type.items.entries()) this.#addKey(item, sort.field(at));
    if (type.kind === "option") this.#addKey(type.of, sort);
    for (const [at, { of }] of kindsIn(type).entries()) if (of) this.#addKey(of, sort.field(0, at));
    if (!(isScalar({ type }) || type.kind === "bool") || sizeOf(type) > MAX_INDEX_SIZE) return;
    if (this.indexOf(type, sort) !== undefined) return;
    const sets = [...this.flow.expressions].filter(([expr, of]) => expr.type.kind === "set" && of.element.is(sort));
    const isName = (expr: Expr): boolean => this.#declared.has(this.textOf(expr));
    const written =
      sets.find(([expr]) => expr.kind === "domain" && typeName(expr.of) === typeName(type) && isName(expr)) ??
      sets.find(([expr]) => this.#isIntervalOf(expr, type));
    const text = written && this.textOf(written[0]);
    this.indices.push({ set: this.#symbolicSet(type, text) ?? text ?? typeName(type), type, sort, size: sizeOf(type) });
  }

  /** Writes a range whose bounds are symbolic. `written` has the same elements, but perhaps only at this size. */
  #symbolicSet(type: Type, written: string | undefined): string | undefined {
    if (type.kind !== "range" || !hasSymbolicBound(type)) return undefined;
    const range = `${printBound(type.lowBound ?? type.low)}..${printBound(type.highBound ?? type.high)}`;
    const isRange = (text: string): boolean => text.replaceAll(" ", "") === range.replaceAll(" ", "");
    const names = this.model.tree.spec.declarations.flatMap((each) =>
      each.kind === "type" && isRange(this.textOf(each.definition)) ? [each.name.text] : [],
    );
    return names.find((name) => name === written) ?? names[0] ?? range;
  }

  #isIntervalOf(expr: Expr, type: Type): boolean {
    if (expr.kind !== "interval" || this.readsState(expr) || freeNamesIn(expr).length > 0) return false;
    const frame = new Frame(this.program);
    return catchFault(
      () => `${evaluate(expr.low, frame)}..${evaluate(expr.high, frame)}` === typeName(type),
      () => false,
    );
  }
}

function nominalSorts(type: Type, sort: Sort, parts: NominalParts = []): Sort[] {
  if (parts === true) return [sort];
  const sortAt = (at: number): Sort | undefined => {
    if (type.kind === "variants")
      return type.variants.flatMap(({ fields }, variant) => fields.map((_, field) => sort.field(field, variant)))[at];
    if (type.kind === "record" || type.kind === "tuple") return sort.field(at);
    return type.kind === "option" ? sort : type.kind === "function" && at === 0 ? sort.key : sort.element;
  };
  return componentsOf(type).flatMap((part, at) => (parts[at] ? nominalSorts(part, sortAt(at) ?? sort, parts[at]) : []));
}

function orderedSorts(flow: Flow): ReadonlySet<Sort> {
  const sorts = [...flow.expressions].flatMap(([expr, sort]) => {
    if (expr.kind === "compare") return [flow.of(expr.left)];
    const isExtreme = expr.kind === "builtin" && ["min", "max", "least", "greatest"].includes(expr.name);
    return isExtreme || expr.kind === "arithmetic" ? [sort] : [];
  });
  // Tuples are compared item by item.
  return new Set(sorts.flatMap((sort) => [sort, ...[0, 1, 2].map((at) => sort.field(at))]).map(({ root }) => root));
}

function declaredNames({ tree, variables, processes, aliases = [] }: Model): ReadonlySet<string> {
  const declared = tree.spec.declarations.flatMap((each) => [
    ...("name" in each ? [each.name.text] : []),
    ...(each.kind === "type" && each.definition.kind === "variantsType"
      ? each.definition.variants.map(({ name }) => name.text)
      : []),
  ]);
  const inner = [...variables, ...processes.flatMap(({ labels }) => labels)].flatMap(({ name }) => name.split("."));
  return new Set([...declared, ...inner, ...aliases]);
}
