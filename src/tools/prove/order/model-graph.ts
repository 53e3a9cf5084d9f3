/* The parts of a model that a proof reads, as a graph without names and without the order of declarations. */

import { ORDERS } from "../../../core/base/channel-order.js";
import { present } from "../../../core/base/present.js";
import type {
  Access,
  Binder,
  Block,
  Bound,
  Expr,
  Model,
  Pattern,
  Statement,
  Stepper,
  Type,
} from "../../../core/model/ir.js";
import { componentsOf, type ExprNode, type FieldType, fieldTypesOf, unwrapped } from "../../../core/model/ir.js";
import { initialExprOf } from "../../../core/model/program/program.js";
import { blocksOf, childrenOf, ownExpressions, subpatternsOf } from "../../../core/model/visit.js";
import { Graph, type Vertex } from "./graph.js";

/** The symbols of a variant and of its fields. A record is a single variant. */
export interface VariantSymbols {
  readonly tag: Vertex;
  readonly fields: readonly Vertex[];
}

/** The members of expressions and statements that tell two of one kind apart. */
const ATTRIBUTES = ["operator", "negated", "quantifier", "name", "label", "labels", "moves"] as const;

const typeKeys = new WeakMap<Type, string>();

/** Types whose values can be compared have the same key. Types with the same key have the same variants and fields. */
export function typeKeyOf(type: Type): string | undefined {
  const namesOf = (fields: readonly FieldType[]): string => `{${fields.map(({ name }) => name)}}`;
  if (type.kind === "record") return typeKeys.getOrInsertComputed(type, () => namesOf(type.fields));
  if (type.kind !== "variants") return undefined;
  return typeKeys.getOrInsertComputed(
    type,
    () => `${type.name} ${type.variants.map(({ name, fields }) => name + namesOf(fields))}`,
  );
}

export function conjunctsIn(expr: Expr): readonly Expr[] {
  return expr.kind === "and" ? [...conjunctsIn(expr.left), ...conjunctsIn(expr.right)] : [expr];
}

/** True if each arm has a variant of its own, so that their order has no meaning. `m.field` is lowered to such arms. */
export function areDisjoint(arms: readonly { readonly pattern: Pattern }[]): boolean {
  return (
    new Set(arms.flatMap(({ pattern }) => (pattern.kind === "variant" ? pattern.variant : []))).size === arms.length
  );
}

function labelOf(node: { readonly kind: string } & { readonly [Key in (typeof ATTRIBUTES)[number]]?: unknown }) {
  return node.kind + ATTRIBUTES.map((key) => node[key]).join("");
}

export class ModelGraph {
  /** By declaration, stepper, expression, arm or type. */
  readonly vertices = new Map<object, Vertex>();
  /** By `typeKeyOf`. */
  readonly members = new Map<string, readonly VariantSymbols[]>();
  readonly #graph = new Graph();

  constructor(private readonly model: Model) {
    const graph = this.#graph;
    const { constants, variables, assumptions, claims, definitions, proof } = model;
    const declare = (part: object, label: string, parts: readonly Vertex[]) =>
      this.vertices.getOrInsertComputed(part, () => graph.list(label, parts));
    const root = graph.bag("model", [
      ...this.#constants(),
      ...this.#variables(),
      this.#block(model.init),
      ...model.steppers.map((each) => this.vertices.getOrInsertComputed(each, () => this.#stepper(each))),
      ...claims.map((each) =>
        declare(each, each.kind, each.kind.endsWith("invariant") ? this.#exprs([each.predicate]) : []),
      ),
      ...definitions.map((_, index) => this.#definition(index)),
      ...[...assumptions, ...(proof?.sets?.assumptions ?? [])].map((each) =>
        declare(each, "assume", [this.#expr(each.condition)]),
      ),
    ]);
    for (const each of proof?.conditions ?? []) declare(each, "<=", [this.#bound(each.low), this.#bound(each.high)]);
    const members = [...this.members.values()].flat().flatMap(({ tag, fields }) => [tag, ...fields]);
    graph.colour(root, [...[...constants, ...variables].map((each) => present(this.vertices.get(each))), ...members]);
  }

  #constants(): Vertex[] {
    return this.model.constants.map((constant) => {
      const { name, type, value, isSymbolic } = constant;
      const symbol = this.vertices.getOrInsertComputed(constant, () => this.#bound(name));
      return this.#graph.list("const", [symbol, isSymbolic ? this.#type(type) : this.#expr(value)]);
    });
  }

  #variables(): Vertex[] {
    const { variables, initialisations, channels, processes } = this.model;
    const about = (slot: number, label: string, parts: readonly Vertex[]) =>
      this.#graph.list(label, [this.#variable(slot), ...parts]);
    return [
      ...variables.map(({ role, type }, slot) => {
        const owners = "process" in role ? [this.#variable(present(processes[role.process]).pc)] : [];
        return about(slot, role.kind, role.kind === "pc" ? [] : [this.#type(type), ...owners]);
      }),
      ...initialisations.map((each) => about(each.slot, each.initial.kind, this.#exprs([initialExprOf(each)]))),
      ...channels.map(({ slot, order, duplicating }) => about(slot, `${ORDERS[order].isQueue} ${duplicating}`, [])),
    ];
  }

  #variable(slot: number): Vertex {
    return this.vertices.getOrInsertComputed(present(this.model.variables[slot]), () =>
      this.#graph.symbol("variable", slot),
    );
  }

  #stepper(stepper: Stepper): Vertex {
    const graph = this.#graph;
    const { actions, processes, channels } = this.model;
    if (stepper.kind === "lose") return graph.list("lose", [this.#variable(present(channels[stepper.channel]).slot)]);
    if (stepper.kind === "action") {
      return this.vertices.getOrInsertComputed(present(actions[stepper.action]), () => {
        const { parameters, body } = present(actions[stepper.action]);
        const head = [...this.#patterns(parameters), ...this.#exprs(parameters.map(({ set }) => set))];
        return graph.list("action", [graph.symbol("action", stepper.action), ...head, this.#block(body)]);
      });
    }
    return this.vertices.getOrInsertComputed(present(processes[stepper.process]), () => {
      const { pc, set, labels } = present(processes[stepper.process]);
      const head = [graph.symbol("process", stepper.process), this.#variable(pc), ...this.#exprs([set])];
      return graph.list("process", [...head, ...labels.map(({ body }) => this.#block(body))]);
    });
  }

  #definition(index: number): Vertex {
    const definition = present(this.model.definitions[index]);
    return this.vertices.getOrInsertComputed(definition, () => {
      const parameters = definition.parameters.map(({ number }) => this.#graph.symbol("binding", number));
      return this.#graph.list("def", [...parameters, this.#expr(definition.body)]);
    });
  }

  #block(block: Block): Vertex {
    const statements = block.map((statement) =>
      this.#graph.list(labelOf(statement), [
        ...this.#namesIn(statement),
        ...this.#exprs(ownExpressions(statement)),
        ...blocksOf(statement).map((inner) => this.#block(inner)),
      ]),
    );
    return this.#graph.list("block", statements);
  }

  #exprs(exprs: readonly (Expr | undefined)[]): Vertex[] {
    return exprs.flatMap((expr) => (expr === undefined ? [] : this.#expr(expr)));
  }

  #expr(expr: Expr): Vertex {
    return this.vertices.getOrInsertComputed(expr, () => {
      if (expr.kind === "literal") return this.#graph.list(`${expr.value}`);
      if (expr.kind === "and") return this.#graph.bag("and", this.#exprs(conjunctsIn(expr)));
      if (expr.kind === "match" && areDisjoint(expr.arms)) return this.#disjointMatch(expr);
      const parts = this.#exprs(childrenOf(expr));
      if (expr.kind === "record" || expr.kind === "variant")
        return this.#product(unwrapped(expr.type), expr.kind === "record" ? 0 : expr.variant, [...parts.entries()]);
      return this.#graph.list(labelOf(expr), [...this.#namesIn(expr), ...parts]);
    });
  }

  #disjointMatch({ subject, arms }: ExprNode<"match">): Vertex {
    const partsOf = ({ pattern, body }: (typeof arms)[number]) => [
      this.#pattern(pattern, subject.type),
      this.#expr(body),
    ];
    const cases = arms.map((arm) =>
      this.vertices.getOrInsertComputed(arm, () => this.#graph.list("arm", partsOf(arm))),
    );
    return this.#graph.bag("match", [this.#expr(subject), ...cases]);
  }

  /** Returns what a node refers to or binds, apart from its expressions and blocks. */
  #namesIn(node: Expr | Statement): readonly Vertex[] {
    const [graph, model] = [this.#graph, this.model];
    switch (node.kind) {
      case "constant":
        return [this.#bound(present(model.constants[node.index]).name)];
      case "variable":
        return [this.#variable(node.slot)];
      case "binding":
        return [graph.symbol("binding", node.binding.number)];
      case "call":
        return [this.#definition(node.definition)];
      case "at":
        return [graph.symbol("process", node.process)];
      case "enabled":
      case "taken":
        return [graph.symbol(node.step.kind, node.step.index)];
      case "domain":
        return [this.#type(node.of)];
      case "field":
      case "withField":
        return [this.#field(unwrapped(node.target.type), 0, node.field)];
      case "assign":
        return [this.#variable(node.slot), ...this.#path(present(model.variables[node.slot]).type, node.path)];
      case "let":
        return [this.#pattern(node.pattern, node.value.type)];
      case "match":
        return node.arms.map(({ pattern }) => this.#pattern(pattern, node.subject.type));
      case "send":
      case "receive": {
        const { slot, message } = present(model.channels[node.channel]);
        return [this.#variable(slot), ...(node.kind === "receive" ? [this.#pattern(node.pattern, message)] : [])];
      }
      default:
        if ("binder" in node) return this.#patterns([node.binder]);
        return "binders" in node ? this.#patterns(node.binders) : [];
    }
  }

  #path(type: Type | undefined, [access, ...rest]: readonly Access[]): Vertex[] {
    if (type === undefined || access === undefined) return [];
    const whole = unwrapped(type);
    if (access.kind !== "field") return this.#path(componentsOf(whole).at(-1), rest);
    return [this.#field(whole, 0, access.field), ...this.#path(componentsOf(whole)[access.field], rest)];
  }

  #patterns(binders: readonly Binder[]): Vertex[] {
    return binders.flatMap(({ patterns, set }) =>
      patterns.map((pattern) => this.#pattern(pattern, componentsOf(unwrapped(set.type))[0])),
    );
  }

  #pattern(pattern: Pattern, type: Type | undefined): Vertex {
    if (pattern.kind === "binding") return this.#graph.symbol("binding", pattern.binding.number);
    if (pattern.kind === "literal") return this.#graph.list(`${pattern.value}`);
    if (pattern.kind === "wildcard" || type === undefined) return this.#graph.list("_");
    const variant = pattern.kind === "variant" ? pattern.variant : 0;
    const types = fieldTypesOf(unwrapped(type))[variant];
    const items = [...subpatternsOf(pattern)].map(([at, item]) => [at, this.#pattern(item, types?.[at])] as const);
    return this.#product(unwrapped(type), variant, items);
  }

  #type(type: Type): Vertex {
    const graph = this.#graph;
    return this.vertices.getOrInsertComputed(type, () => {
      if (type.kind === "symmetric") return graph.list(type.kind, [this.#bound(type.sizeBound ?? type.size)]);
      if (type.kind === "range")
        return graph.list(type.kind, [
          this.#bound(type.lowBound ?? type.low),
          this.#bound(type.highBound ?? type.high),
        ]);
      const variants = fieldTypesOf(type).map((types, variant) => {
        const items = types.map((item, at) => [at, this.#type(item)] as const);
        return this.#product(type, variant, items);
      });
      return graph.bag(
        type.kind,
        type.kind === "seq" ? [...variants, this.#bound(type.maxBound ?? type.max ?? 0)] : variants,
      );
    });
  }

  #bound(bound: Bound): Vertex {
    if (typeof bound === "number") return this.#graph.list(`${bound}`);
    if (typeof bound === "string") return this.#graph.symbol("constant", bound);
    return this.#graph.list(bound.operator, [this.#bound(bound.left), this.#bound(bound.right)]);
  }

  #product(type: Type, variant: number, items: readonly (readonly [field: number, item: Vertex])[]): Vertex {
    const tag = this.#symbolsOf(type)[variant]?.tag ?? this.#graph.list(`${variant}`);
    const fields = items.map(([at, item]) => this.#graph.list("item", [this.#field(type, variant, at), item]));
    return this.#graph.bag("product", [tag, ...fields]);
  }

  /** The parts of types without names for them, such as tuples, keep their positions. */
  #field(type: Type, variant: number, at: number): Vertex {
    return this.#symbolsOf(type)[variant]?.fields[at] ?? this.#graph.list(`${at}`);
  }

  #symbolsOf(type: Type): readonly VariantSymbols[] {
    const key = typeKeyOf(type);
    if (key === undefined) return [];
    return this.members.getOrInsertComputed(key, () =>
      fieldTypesOf(type).map((types, variant) => ({
        tag: this.#graph.symbol("variant", `${key} ${variant}`),
        fields: types.map((_, at) => this.#graph.symbol("field", `${key} ${variant} ${at}`)),
      })),
    );
  }
}
