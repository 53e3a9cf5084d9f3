import { present } from "../../../../core/base/present.js";
import { TooComplex } from "../../../../core/language/flow/shapes.js";
import { siteOfElement, siteOfField, siteOfSlot } from "../../../../core/language/flow/sites.js";
import type { Model } from "../../../../core/language/model.js";
import { type Block, componentsOf, type Statement, type StatementNode, unwrapped } from "../../../../core/model/ir.js";
import { slotsWrittenIn } from "../../../../core/model/program/program.js";
import { Evaluator, type Scope, withFacts } from "./expressions.js";
import { Meetings } from "./meetings.js";
import { elementTypeOf, Symbols, siteAtKey, type Term } from "./symbols.js";

/** Runs each step, and each predicate that a search evaluates, from an arbitrary state. */
export function findMeetings(model: Model, selected: readonly number[]): Meetings {
  const symbols = new Symbols();
  const evaluator = new Evaluator(model, new Meetings(symbols));
  const runner = new Runner(model, evaluator);
  const start: Scope = { names: new Map(), store: model.variables.map(() => symbols.fresh()), facts: [] };
  for (const { parameters, body } of model.actions) runner.run(body, evaluator.bindAny(parameters, start));
  for (const { parameter, labels, runsAlone } of model.processes) {
    const scope = parameter ? evaluator.bind({ kind: "binding", binding: parameter }, symbols.plain(), start) : start;
    for (const { body } of labels) runner.run(body, scope);
    if (runsAlone) evaluator.of(runsAlone, scope);
  }
  if (model.done) evaluator.of(model.done, start);
  for (const { predicate } of model.constraints) evaluator.of(predicate, start);
  const claims = selected.map((at) => present(model.claims[at]));
  for (const { kind, predicate } of claims)
    if (kind === "invariant") evaluator.demand(present(predicate), start);
    else evaluator.of(present(predicate), { ...start, isInFormula: kind === "property" });
  if (claims.some(({ kind }) => kind === "property"))
    for (const { binders, writtenCondition } of model.fairness)
      if (writtenCondition) evaluator.of(writtenCondition, evaluator.bindAny(binders, start));
  return evaluator.meetings;
}

class Runner {
  readonly #symbols: Symbols;

  constructor(
    readonly model: Model,
    readonly evaluator: Evaluator,
  ) {
    this.#symbols = evaluator.meetings.symbols;
  }

  run(block: Block, outer: Scope): void {
    block.reduce((scope, statement) => this.#afterWrites([statement], this.#statement(statement, scope)), outer);
  }

  /** Forgets the values of the variables that a block may change. */
  #afterWrites(block: Block, scope: Scope): Scope {
    const written = slotsWrittenIn(block, this.model);
    const store = scope.store.map((term, slot) => (written.includes(slot) ? this.#symbols.fresh() : term));
    return { ...scope, store };
  }

  /** Returns the names and facts for the statements that follow. */
  #statement(statement: Statement, scope: Scope): Scope {
    const { evaluator } = this;
    switch (statement.kind) {
      case "assign":
        this.#assign(statement, scope);
        return scope;
      case "when":
      case "assert":
        if (statement.kind === "assert") evaluator.demand(statement.condition, scope);
        else evaluator.of(statement.condition, scope);
        return withFacts(evaluator.factsIf(true, statement.condition, scope), scope);
      case "let":
        return evaluator.bind(statement.pattern, evaluator.of(statement.value, scope), scope);
      case "if":
        evaluator.of(statement.condition, scope);
        this.run(statement.then, withFacts(evaluator.factsIf(true, statement.condition, scope), scope));
        this.run(statement.else, withFacts(evaluator.factsIf(false, statement.condition, scope), scope));
        return scope;
      case "either":
        for (const branch of statement.branches) this.run(branch, scope);
        return scope;
      case "match": {
        const subject = evaluator.of(statement.subject, scope);
        for (const { pattern, body } of statement.arms) this.run(body, evaluator.bind(pattern, subject, scope));
        return scope;
      }
      case "pick": {
        const inner = evaluator.bindAny(statement.binders, scope);
        this.run(statement.body, inner);
        return inner;
      }
      case "for": {
        // It is one loop for each set. The next set, or the body, is evaluated after any number of rounds.
        const inner = statement.binders.reduce(
          (outer, binder) => this.#afterWrites(statement.body, evaluator.bindInOrder([binder], outer)),
          scope,
        );
        this.run(statement.body, inner);
        return scope;
      }
      case "send":
      case "receive":
        return this.#transfer(statement, scope);
      case "goto":
        return scope;
      default:
        throw new TooComplex();
    }
  }

  #assign({ slot, path, value }: StatementNode<"assign">, scope: Scope): void {
    const { evaluator } = this;
    let site = siteOfSlot<Term>(slot);
    let { type } = present(this.model.variables[slot]);
    let old = this.#symbols.plain(present(scope.store[slot]));
    for (const access of path) {
      const [outer, before] = [unwrapped(type), old];
      if (access.kind === "field") {
        site = siteOfField(site, outer, 0, access.field, (other) => before.field(0, other).term);
        [type, old] = [present(componentsOf(outer)[access.field]), before.field(0, access.field)];
      } else if (access.kind === "key") {
        const key = evaluator.of(access.key, scope);
        [site, type, old] = [siteAtKey(site, outer, key), elementTypeOf(outer), before.value(key)];
      } else {
        const index = evaluator.of(access.index, scope);
        [site, type, old] = [siteOfElement(site), elementTypeOf(outer), before.element(index.term)];
      }
    }
    evaluator.meetings.assigned.add(site.path);
    evaluator.meetings.copy(evaluator.of(value, scope), type, site, scope.facts);
  }

  #transfer(statement: StatementNode<"send" | "receive">, scope: Scope): Scope {
    const { evaluator } = this;
    const { slot, message, order } = present(this.model.channels[statement.channel]);
    // With an order that compares messages, their stamps would meet here.
    order satisfies "unordered" | "fifo";
    const { type } = present(this.model.variables[slot]);
    const whole = siteOfSlot<Term>(slot);
    const site = siteOfElement(statement.key ? siteAtKey(whole, type, evaluator.of(statement.key, scope)) : whole);
    if (statement.kind === "receive")
      return evaluator.bind(statement.pattern, this.#symbols.stored(message, site, this.#symbols.fresh()), scope);
    evaluator.meetings.copy(evaluator.of(statement.message, scope), message, site, scope.facts);
    return scope;
  }
}
