import { present } from "../../base/present.js";
import type { Span } from "../../base/source.js";
import type { Place } from "../analysis/cells.js";
import type * as ir from "../ir.js";
import { type Block, componentsOf, type Expr, type Statement, type Type } from "../ir.js";
import { BOOL, patternOf, readBinding, Terms } from "../terms.js";
import { withFreshNames } from "./fresh-names.js";

/** Returns a call of a definition. */
export type Callable = (...values: Expr[]) => Expr;

/** A variable that the text does not have. In a process, all but `of` mean the part of the running member. */
export interface AddedVariable {
  readonly slot: number;
  get(): Expr;
  of(member: Expr | undefined): Expr;
  put(value: Expr): Statement;
  /** Gives it its initial value. */
  blank(): Statement;
}

/** Also builds statements, definitions and variables, for one model. */
export class Builder extends Terms {
  readonly definitions: ir.Definition[];
  bindings: number;
  readonly variables: ir.Variable[];
  readonly #initialisations: ir.Initialisation[];

  constructor(
    readonly model: ir.Model,
    span: Span,
  ) {
    super(span);
    this.definitions = [...model.definitions];
    this.bindings = model.bindings;
    this.variables = [...model.variables];
    this.#initialisations = [...model.initialisations];
  }

  protected newBinding(type: Type): ir.Binding {
    return { number: this.bindings++, name: "", type };
  }

  /** Adds a definition. One with a `result` is recursive, and its body has to add no other. */
  define(
    types: readonly Type[],
    write: Callable,
    more?: Pick<ir.Definition, "result" | "isOfMonitor" | "isOutlined">,
  ): Callable {
    const names = types.map((type) => this.name(type));
    const body = write(...names.map(({ value }) => value));
    const parameters = names.map(({ binding }) => binding);
    const definition = this.definitions.length;
    this.definitions.push({ name: "", doc: undefined, span: this.span, parameters, body, ...more });
    return (...values) => this.node("call", body.type, { definition, arguments: values });
  }

  /** Calls the definition whose body is being written. */
  recur(result: Type, ...values: Expr[]): Expr {
    return this.node("recursiveCall", result, { definition: this.definitions.length, arguments: values });
  }

  /** Returns the model with the added variables, definitions and names. */
  complete<M extends ir.Model>(model: M): M {
    const { variables, definitions, bindings } = this;
    const processes = model.processes.map((process, index) => {
      const added = this.addedSlots().filter((slot) => {
        const { role } = present(variables[slot]);
        return role.kind === "local" && role.process === index;
      });
      return { ...process, locals: [...process.locals, ...added] };
    });
    return { ...model, variables, definitions, bindings, processes, initialisations: this.#initialisations };
  }

  addedSlots(): readonly number[] {
    return [...this.variables.keys()].slice(this.model.variables.length);
  }

  /** Builds nodes with this span. */
  at<T>(span: Span, build: () => T): T {
    const outer = this.span;
    this.span = span;
    const built = build();
    this.span = outer;
    return built;
  }

  statement<K extends keyof ir.StatementOf>(kind: K, parts: ir.StatementOf[K]): Statement {
    return { kind, span: this.span, ...parts } as unknown as Statement;
  }

  branch(condition: Expr, then: Block, otherwise: Block = []): Statement {
    return this.statement("if", { condition, then, else: otherwise });
  }

  when(condition: Expr): Statement {
    return this.statement("when", { condition });
  }

  /** Returns a `let` that traces do not list. */
  bindPattern(pattern: ir.Pattern, value: Expr): Statement {
    return this.statement("let", { pattern, value, isParameter: true });
  }

  /** Appends a `let` to `out`, and returns its name, which has the span of the value. */
  bind(value: Expr, out: Statement[]): Expr {
    const { pattern, binding } = this.name(value.type);
    out.push(this.bindPattern(pattern, value));
    return readBinding(binding, value.span);
  }

  use(binding: ir.Binding): Expr {
    return readBinding(binding, this.span);
  }

  /** Returns the conjunction, or `true`. */
  all(conditions: readonly Expr[]): Expr {
    return conditions.length === 0 ? this.truth(true) : this.join("and", ...conditions);
  }

  /** Returns "the condition is true of each member". A single process has the member `undefined`. */
  forMembers({ set }: ir.Process, write: (member: Expr | undefined) => Expr): Expr {
    return set ? this.quantify("forall", this.renamed(set), write) : write(undefined);
  }

  /** Returns the set of the keys of a function type. */
  allKeys(type: Type): Expr {
    return this.domain(present(componentsOf(type)[0]));
  }

  into(whole: Expr, access: ir.Access): Expr {
    const target = this.#required(whole);
    if (access.kind === "key") return this.apply(target, access.key);
    if (access.kind === "field") return this.field(target, access.field);
    return this.element(target, access.index);
  }

  /** Returns a copy of `whole` that has `value` at the path. */
  updated(whole: Expr, [access, ...path]: readonly ir.Access[], value: Expr): Expr {
    if (access === undefined) return value;
    const target = this.#required(whole);
    const part = this.updated(this.renamed(this.into(whole, access)), path, value);
    if (access.kind === "field") return this.withField(target, access.field, part);
    if (access.kind === "key") return this.withKey(target, access.key, part);
    return this.node("withElement", target.type, { target, index: access.index, value: part });
  }

  #required(value: Expr): Expr {
    return value.type.kind === "option" ? this.node("require", value.type.of, { operand: value }) : value;
  }

  /** Returns the expression that reads a place. */
  place({ slot, path }: Place): Expr {
    const variable = this.node("variable", present(this.variables[slot]).type, { slot });
    return path.reduce((whole, access) => this.into(whole, access), variable);
  }

  /** Returns a copy in which each name that a pattern binds has a new number. */
  renamed<T>(part: T): T {
    return withFreshNames(part, () => this.bindings++);
  }

  /** Returns the body of a definition that is not recursive, inside a `let` for each argument. */
  inlined(call: ir.ExprNode<"call">): Expr {
    const { parameters, body } = present(this.definitions[call.definition]);
    const copy = this.renamed({ patterns: parameters.map(patternOf), body });
    const { type, span } = call;
    return copy.patterns.reduceRight<Expr>(
      (inner, pattern, at) => ({ kind: "let", type, span, pattern, value: present(call.arguments[at]), body: inner }),
      copy.body,
    );
  }

  /** Adds a hidden local to a process, or without a process a temporary. */
  variable(name: string, type: Type, initial: Expr, process?: number): AddedVariable {
    const owner = process === undefined ? undefined : present(this.model.processes[process]);
    const parameter = owner?.parameter;
    const labels = owner && present(this.variables[owner.pc]).type;
    const slot = this.variables.length;
    const { span } = this;
    this.variables.push({
      name: `${name}#${slot}`,
      doc: undefined,
      role: process === undefined ? { kind: "variable" } : { kind: "local", process },
      type: labels?.kind === "function" ? { ...labels, value: type } : type,
      scope: owner ? { kind: "hidden", labels: [...owner.labels.keys()] } : { kind: "temporary", labels: [] },
      span,
    });
    this.#initialisations.push({ slot, initial: { kind: "value", value: this.check(initial, type) }, parameter, span });
    const partOf = (key: Expr | undefined): Place => ({ slot, path: key ? [{ kind: "key", key, span }] : [] });
    const own = (): Place => partOf(parameter && this.use(parameter));
    return {
      slot,
      get: () => this.place(own()),
      of: (member) => this.place(partOf(member)),
      put: (value) => this.statement("assign", { ...own(), value: this.check(value, type), implicit: "fill" }),
      blank: () => this.statement("assign", { ...own(), value: this.check(initial, type), implicit: "blank" }),
    };
  }

  /** Adds a hidden variable that belongs to no process. */
  hiddenVariable(name: string, type: Type, initial: Expr): AddedVariable {
    const added = this.variable(name, type, initial);
    this.variables[added.slot] = { ...present(this.variables[added.slot]), scope: { kind: "hidden", labels: [] } };
    return added;
  }
}

/** Returns the statements that `write` appends. */
export function blockOf(write: (out: Statement[]) => void): Block {
  const out: Statement[] = [];
  write(out);
  return out;
}

export function addHiddenBit(name: string, t: Builder): AddedVariable {
  return t.hiddenVariable(name, BOOL, t.truth(false));
}
