import { present } from "../../base/present.js";
import type { Span } from "../../base/source.js";
import type { Access, Block, Expr, Model, Process, Statement } from "../ir.js";
import { eachChild, ownExpressions, statementsIn } from "../visit.js";
import { type Call, isCall } from "./call-graph.js";

/*
 * Lists the parts of the state that expressions and statements may read or change, also through definitions. Sleep
 * sets, caches, symmetry, induction and the cone of influence all rely on this list being complete. A variable that
 * occurs anywhere but at the root of a path counts as read in whole.
 */

export interface StateAccess {
  readonly slot: number;
  /** Leads from the variable to the part. Empty for the whole variable. */
  readonly path: readonly Access[];
  /** `enabled` stands for the reads of a step after `enabled` or `taken`, and is listed for every variable. */
  readonly mode: "read" | "enabled" | "assign" | "send" | "receive";
  /** The statement that changes the part, or the outermost expression that reads it. */
  readonly span: Span;
}

/** Facts about the values of names, by binding number. Each analysis has its own kind of fact. */
export type Facts<F> = ReadonlyMap<number, F>;

export interface AccessVisitor<F> {
  /** `facts` describes the names in the path. */
  access(access: StateAccess, facts: Facts<F>): void;
  /** Returns the fact that an argument passes to its parameter. A definition is visited once for the same facts. */
  factOf?(argument: Expr, facts: Facts<F>): F | undefined;
  /** Receives every subexpression. */
  expr?(expr: Expr): void;
}

export function isChange({ mode }: StateAccess): boolean {
  return mode !== "read" && mode !== "enabled";
}

/** Returns the key of the entry that is accessed, if the variable is a function. */
export function firstKeyOf({ path: [first] }: StateAccess): Expr | undefined {
  return first?.kind === "key" ? first.key : undefined;
}

/** `own` is true for the names that stand for the running member of a process. */
export function isRunningProcess(key: Expr | undefined, own: Facts<boolean>): boolean {
  if (key?.kind === "check") return isRunningProcess(key.operand, own);
  return key?.kind === "binding" && own.get(key.binding.number) === true;
}

/**
 * Returns a walk of code that a process runs. `isOwnKey` is true if the first key of the access is the running member,
 * or if there are no members to tell apart.
 */
export function walkAsMember(
  model: Model,
  running: Process | undefined,
  visit: (access: StateAccess, isOwnKey: boolean) => void,
  more?: Pick<AccessVisitor<boolean>, "expr">,
): AccessWalk<boolean> {
  const parameter = running?.parameter;
  const access = (each: StateAccess, own: Facts<boolean>): void =>
    visit(each, parameter === undefined || isRunningProcess(firstKeyOf(each), own));
  const facts = new Map(parameter && [[parameter.number, true]]);
  return new AccessWalk(model, { ...more, access, factOf: isRunningProcess }, facts);
}

export class AccessWalk<F = never> {
  readonly #model: Model;
  readonly #visitor: AccessVisitor<F>;
  readonly #facts: Facts<F>;
  readonly #factNumbers = new Map<F, number>();
  readonly #visitedCalls = new Set<string>();

  /** `facts` describes the names that are bound outside of what is visited. */
  constructor(model: Model, visitor: AccessVisitor<F>, facts: Facts<F> = new Map()) {
    this.#model = model;
    this.#visitor = visitor;
    this.#facts = facts;
  }

  visitExpr(expr: Expr): void {
    this.#visit(expr, [], this.#facts, expr.span);
  }

  /** Does not list the label of the running process, which each of its steps reads and assigns. */
  visitBlock(block: Block): void {
    for (const statement of statementsIn(block)) {
      for (const change of changesOf(statement, this.#model)) this.#visitor.access(change, this.#facts);
      for (const expr of ownExpressions(statement)) this.visitExpr(expr);
    }
  }

  /** `path` leads to the part of the expression's value that is used. */
  #visit(expr: Expr, path: readonly Access[], facts: Facts<F>, span: Span): void {
    const [model, visitor] = [this.#model, this.#visitor];
    visitor.expr?.(expr);
    if (expr.kind === "variable") visitor.access({ slot: expr.slot, path, mode: "read", span }, facts);
    if (expr.kind === "at") {
      const slot = present(model.processes[expr.process]).pc;
      visitor.access({ slot, path: pathTo(expr.instance), mode: "read", span }, facts);
    }
    if (expr.kind === "enabled" || expr.kind === "taken") {
      for (const slot of model.variables.keys()) visitor.access({ slot, path: [], mode: "enabled", span }, facts);
    }
    if (isCall(expr)) this.#visitCall(expr, facts, span);
    eachChild(expr, (child) => this.#visit(child, pathInto(child, expr, path), facts, span));
  }

  #visitCall(call: Call, facts: Facts<F>, span: Span): void {
    const { parameters, body } = present(this.#model.definitions[call.definition]);
    const passed = new Map<number, F>();
    let key = `${call.definition}`;
    for (const [at, { number }] of parameters.entries()) {
      // A recursive call passes no facts, because it could make new ones without end.
      const fact = call.kind === "call" ? this.#visitor.factOf?.(present(call.arguments[at]), facts) : undefined;
      if (fact === undefined) continue;
      passed.set(number, fact);
      this.#factNumbers.getOrInsert(fact, this.#factNumbers.size);
      key += ` ${at}:${this.#factNumbers.get(fact)}`;
    }
    if (this.#visitedCalls.has(key)) return;
    this.#visitedCalls.add(key);
    this.#visit(body, [], passed, span);
  }
}

/** Returns the path to the used part of a child's value, given the path to the used part of its parent's. */
function pathInto(child: Expr, parent: Expr, path: readonly Access[]): readonly Access[] {
  const { span } = parent;
  switch (parent.kind) {
    case "apply":
      return child === parent.target ? [{ kind: "key", key: parent.key, span }, ...path] : [];
    case "element":
      return child === parent.target ? [{ kind: "element", index: parent.index, span }, ...path] : [];
    case "field":
      return [{ kind: "field", field: parent.field, span }, ...path];
    case "require":
      return path;
    default:
      return [];
  }
}

/** Returns what a statement itself changes, without its nested blocks. */
export function changesOf(statement: Statement, { channels }: Model): readonly StateAccess[] {
  const { span } = statement;
  switch (statement.kind) {
    case "assign":
      return [{ slot: statement.slot, path: statement.path, mode: "assign", span }];
    case "send":
    case "receive": {
      const { slot } = present(channels[statement.channel]);
      return [{ slot, path: pathTo(statement.key), mode: statement.kind, span }];
    }
    case "when":
    case "assert":
    case "let":
    case "if":
    case "either":
    case "pick":
    case "for":
    case "match":
    case "goto":
      return [];
  }
}

function pathTo(key: Expr | undefined): readonly Access[] {
  return key === undefined ? [] : [{ kind: "key", key, span: key.span }];
}
