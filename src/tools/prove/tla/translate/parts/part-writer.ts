import { present } from "../../../../../core/base/present.js";
import { cover, type Span } from "../../../../../core/base/source.js";
import type { Expr, Parameter } from "../../../../../tla/core.js";
import { bodyOf, reachedFrom } from "../../../../../tla/evaluate/index.js";
import type { Constants } from "../constants.js";
import { draft } from "../draft.js";
import type { Code } from "../node.js";
import { isRecursive } from "../recursion.js";
import { elementTypeOf } from "../relations.js";
import { attempt, bind, reaches, type State, type Term } from "../scope.js";
import { described, listed } from "../sets.js";
import { membership } from "../strict.js";
import { Untranslatable } from "../translation.js";
import { soleOf, type Type } from "../types.js";
import type { Value } from "../value.js";
import { codeOf, local, tuple } from "../values.js";
import { type Variables, variableId } from "../variables.js";
import type { Parts, Path, States, TranslatedPart, ValuePart, ValueProbe } from "./parts.js";
import { type Locals, ProbeWriter } from "./probe-writer.js";
import type { Entry, Move, Solving, Trail } from "./recording.js";

const [MAX_ENTRIES, MAX_PARTS] = [40_000, 8000];

/** The position of the message among the arguments. */
const MESSAGES: Readonly<Record<string, number>> = { Print: 0, PrintT: 0, Assert: 1 };

/** Where a trail leads. */
interface Place {
  readonly path: Path | undefined;
  readonly states: States;
  readonly locals: Locals;
  /** True in the step of a fold, where a recursive call stands for any partial result. */
  readonly isInFold: boolean;
}

type EntryOf<Kind> = Entry & { readonly kind: Kind };

const useOf = (target: Parameter): Expr => ({ kind: "call", target, args: [], span: target.span });

/** Turns the recording of the last round into parts. */
export class PartWriter {
  readonly probes = new ProbeWriter();
  readonly #inputs: Pick<Parts, "variables" | "subsets">;
  readonly #root: Place;
  readonly #places = new Map<Trail, Place>();
  readonly #codes = new Map<Value, Code | Untranslatable>();
  readonly #numbers = new Map<unknown, number>();
  readonly #paths = new Map<string, Path>();
  readonly #states = new Map<string, States>();
  readonly #unbuilt = draft.recording.unbuiltFilters;
  readonly #seen = new Set<string>();

  constructor(
    readonly constants: Constants,
    readonly variables: Variables,
  ) {
    const { probes } = this;
    const now = variables.all.map((each) =>
      probes.addInput(variableId(each), variables.typeOf(each), variableId(each)),
    );
    const next = variables.all.map((each) => probes.addInput(`${variableId(each)}'`, variables.typeOf(each)));
    const subsets = [...constants.subsets].map(([declaration, { id }]) => {
      const set = constants.constant(declaration);
      probes.addInput(id, set.type, id);
      return [declaration.name, probes.value(codeOf(set), set.type, new Set())] as const;
    });
    this.#inputs = { variables: { now, next }, subsets: new Map(subsets) };
    const states = this.#statesOf({ now: variables.state(), next: variables.state(true) }, new Set());
    this.#root = { ...states, path: undefined, isInFold: false };
  }

  /** Takes the first use of each expression, then the second, and so on, up to the limits. */
  write(): Omit<Parts, "declarations" | "constants" | "atoms"> {
    const uses = new Map<string, number>();
    const tasks = draft.recording.entries.map((entry) => {
      const span = this.#spanOfEntry(entry);
      const key = `${entry.kind} ${span.start} ${span.end}`;
      const rank = uses.get(key) ?? Number(entry.kind === "step");
      uses.set(key, rank + 1);
      return { entry, span, rank, parts: [] as readonly TranslatedPart[] };
    });
    const omitted: Span[] = [];
    for (const [at, task] of tasks.toSorted((a, b) => a.rank - b.rank).entries()) {
      draft.resetWork();
      const hasRoom = at < MAX_ENTRIES && this.#seen.size < MAX_PARTS;
      const parts = hasRoom ? attempt(() => this.#partsOf(task.entry, task.span)) : undefined;
      if (parts === undefined || parts instanceof Untranslatable) omitted.push(task.span);
      else task.parts = parts;
    }
    const all = tasks.flatMap(({ parts }) => parts);
    return { ...this.#inputs, probes: [...this.probes.probes.values()], all, omitted };
  }

  #partsOf(entry: Entry, span: Span): readonly TranslatedPart[] {
    if (entry.kind === "step") return this.#ofStep(entry, span);
    if (entry.kind === "bindings") return this.#ofBindings(entry, span);
    const { expr, value } = entry;
    const written = [...(draft.recording.written.get(value) ?? [])];
    const parts = [
      ...(value.isLazy ? [] : this.#inOwnType("value", expr, entry)),
      ...written.flatMap(([type, code]) => this.#ofCode("value", expr, entry, code, type)),
    ];
    const isTested = value.has || value.isLazy || soleOf(elementTypeOf(value))?.kind === "integer";
    return isTested && !value.members && !value.chosen ? [...parts, ...this.#ofMembership(entry)] : parts;
  }

  /** `element \in S`. It needs no list of the elements, which may be too many. */
  #ofMembership({ expr: right, scope, value: set }: EntryOf<"value">): readonly ValuePart[] {
    const type = elementTypeOf(set).map((part) => (part.kind === "integer" ? { kind: part.kind } : part));
    const [, element] = local(type);
    const value = attempt(() => membership(element, set));
    if (type.length === 0 || value instanceof Untranslatable) return [];
    const expr: Expr = { kind: "binary", operator: "in", left: useOf(ELEMENT), right, span: right.span };
    return this.#inOwnType("membership", right, {
      kind: "value",
      expr,
      scope: bind(scope, [ELEMENT], [element]),
      value,
    });
  }

  /** `{<<x, y>> : x \in S, y \in T}`, by the ways that a quantifier or a choice has taken. */
  #ofBindings({ binders, scope, sets, ways }: EntryOf<"bindings">, span: Span): readonly ValuePart[] {
    const names = binders.flatMap((binder) => binder.names);
    const rows = ways.map(({ heads, guard, value }) => {
      const items = names.map((name) => value.names.get(name) as Value);
      return { heads, guard, value: items.length > 1 ? tuple(items) : present(items[0]) };
    });
    const body: Expr = names.length > 1 ? { kind: "tuple", items: names.map(useOf), span } : useOf(present(names[0]));
    const value = attempt(() => described(() => rows, sets, {}));
    if (value instanceof Untranslatable) return [];
    const expr: Expr = { kind: "image", binders, body, span };
    return this.#inOwnType("bindings", binders, { kind: "value", expr, scope, value });
  }

  /** What cannot be written is in no proof. */
  #inOwnType(kind: ValuePart["kind"], origin: object, entry: EntryOf<"value">): readonly ValuePart[] {
    const code = this.#codeOf(entry.value);
    return code === undefined ? [] : this.#ofCode(kind, origin, entry, code, entry.value.type);
  }

  #ofCode(kind: ValuePart["kind"], origin: object, entry: EntryOf<"value">, code: Code, type: Type): ValuePart[] {
    const { expr, scope, value, claimed } = entry;
    if (value.type.length === 0 || ("value" in expr && "value" in code && expr.value === code.value)) return [];
    const { path, states, locals, isInFold } = this.#placeOf(scope.trail);
    if (isInFold && hasPartialResult(entry)) return [];
    const probe = this.probes.value(code, type, locals);
    const variable =
      expr.kind === "call" && expr.target.kind === "variable" ? this.variables.all.indexOf(expr.target) : -1;
    if (states.now[variable] === probe && !isInInstance(path)) return [];
    if (!this.#isNew(expr.kind === "string" ? [expr.value, probe] : [kind, origin, path, states, probe])) return [];
    const claims = { isSafe: value.isSafe === true, isExact: value.isExact === true && type === value.type, claimed };
    return [
      { kind, span: this.#spanOf(expr), expr, path, states, probe, ...claims, hasUnread: () => this.#hasUnread(entry) },
    ];
  }

  #ofStep({ conjuncts: terms, states: solving, block }: EntryOf<"step">, span: Span): readonly TranslatedPart[] {
    if (draft.recording.guarded.has(block)) return [];
    const conjuncts = terms.map(({ expr, scope }) => ({ expr, path: this.#placeOf(scope.trail).path }));
    const bound = terms.flatMap(({ scope }) => [...this.#placeOf(scope.trail).locals]);
    const { states, locals } = this.#statesOf(solving, new Set(bound));
    const probe = this.probes.action(block, locals);
    const hasUnread = () => terms.some((term) => this.#hasUnread(term));
    return [{ kind: "step", span, conjuncts, solvesFor: solving.next ? "next" : "now", states, probe, hasUnread }];
  }

  /** Those are elements of an unbuilt filter, parts of a message, and entries of a function that a recursion gets. */
  #hasUnread(term: Term): boolean {
    const has = (args: readonly Expr[], kind: Expr["kind"]) =>
      [...reachedFrom(args)].some((each) => each.kind === kind);
    return reaches(term, (expr) => {
      if (expr.kind !== "call" || expr.target.kind !== "definition") return this.#unbuilt.has(expr);
      const { target, args } = expr;
      if (target.body.kind !== "native") return isRecursive(target) && has(args, "function");
      const message = args[MESSAGES[target.body.name] ?? -1];
      return message !== undefined && message.kind !== "string";
    });
  }

  #spanOfEntry(entry: Entry): Span {
    if (entry.kind === "value") return this.#spanOf(entry.expr);
    if (entry.kind === "step") return entry.conjuncts[0] ? this.#spanOf(entry.conjuncts[0].expr) : entry.span;
    // The brackets around a tuple of names have no span.
    const quoted = entry.binders.flatMap(({ names, isTuple, set }) => [...(isTuple ? [] : names), present(set)]);
    return quoted.map(({ span }) => span).reduce(cover);
  }

  /** A name in the configuration stands for its definition. */
  #spanOf(expr: Expr): Span {
    const { source, input } = this.constants.spec;
    const isConfigured = source.fileAt(expr.span.start).source.name === input.config.name;
    return ((isConfigured && bodyOf(expr)) || expr).span;
  }

  #placeOf(trail: Trail | undefined): Place {
    if (trail === undefined) return this.#root;
    return this.#places.getOrInsertComputed(trail, () => this.#moved(this.#placeOf(trail.before), trail.move));
  }

  #moved(place: Place, move: Move): Place {
    switch (move.kind) {
      case "prime":
        return { ...place, states: this.#sameStates({ now: place.states.next, next: [] }) };
      case "solve":
        return { ...place, ...this.#statesOf(move, place.locals) };
      case "enter": {
        const { expr } = move;
        const isGlobal = expr.kind === "call" && expr.target.kind === "definition" && !expr.target.isInLet;
        // All uses of such a definition mean the same.
        if (isGlobal && expr.args.length === 0 && !isInInstance(place.path)) return { ...place, path: undefined };
        const path = { before: place.path, entered: expr };
        return { ...place, path: this.#paths.getOrInsert(this.#keyOf([place.path, expr]), path) };
      }
      case "bind": {
        const { name, scope } = move;
        if (name.kind !== "parameter") return { ...place, isInFold: true };
        const meant = move.value.recur?.([], scope) ?? move.value;
        // The step of a fold over a set sees only one element.
        const { value, locals } = this.#operand(meant.chosen ? listed([meant.chosen]) : meant, place.locals);
        const path = { before: place.path, name, value };
        return { ...place, locals, path: this.#paths.getOrInsert(this.#keyOf([place.path, name, value]), path) };
      }
    }
  }

  #statesOf({ now, next }: Solving, outer: Locals): Pick<Place, "states" | "locals"> {
    let locals = outer;
    const valuesIn = (state: State | undefined) =>
      this.variables.all.map((variable) => {
        const operand = this.#operand(state?.get(variable), locals);
        ({ locals } = operand);
        return operand.value;
      });
    return { states: this.#sameStates({ now: valuesIn(now), next: valuesIn(next) }), locals };
  }

  #sameStates(states: States): States {
    return this.#states.getOrInsert(this.#keyOf([...states.now, "'", ...states.next]), states);
  }

  #operand(given: Value | undefined, outer: Locals): { value: ValueProbe | undefined; locals: Locals } {
    const code = given && this.#codeOf(given);
    if (given === undefined || code === undefined) return { value: undefined, locals: outer };
    const locals = this.probes.withLocals(outer, code);
    return { value: this.probes.value(code, given.type, locals), locals };
  }

  #codeOf(value: Value): Code | undefined {
    const write = () => draft.recording.written.get(value)?.get(value.type) ?? attempt(() => codeOf(value));
    const code = this.#codes.getOrInsertComputed(value, write);
    return code instanceof Untranslatable ? undefined : code;
  }

  #isNew(members: readonly unknown[]): boolean {
    const { size } = this.#seen;
    return this.#seen.add(this.#keyOf(members)).size > size;
  }

  #keyOf(members: readonly unknown[]): string {
    return members.map((each) => this.#numbers.getOrInsert(each, this.#numbers.size)).join();
  }
}

const ELEMENT: Parameter = { kind: "parameter", name: "the element", arity: 0, span: { start: 0, end: 0 } };

function isInInstance(path: Path | undefined): boolean {
  return path !== undefined && (("entered" in path && path.entered.kind === "instance") || isInInstance(path.before));
}

/** Only the whole fold has a counterpart in the module. */
function hasPartialResult(term: Term): boolean {
  const folded: unknown[] = [];
  for (let { trail } = term.scope; trail !== undefined; trail = trail.before)
    if (trail.move.kind === "bind" && trail.move.name.kind === "definition") folded.push(trail.move.name);
  return reaches(term, (expr) => expr.kind === "call" && folded.includes(expr.target));
}
