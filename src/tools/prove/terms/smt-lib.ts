/* Prints terms as SMT-LIB 2.6, together with the declarations and the bounds of their symbols. */

import { type Bounds, type FunctionSymbol, isNode, nodesOf, type Term, type TermNode } from "./term.js";

type Named = TermNode | FunctionSymbol;

const literal = (value: boolean | number) => (Number(value) < 0 ? `(- ${-value})` : String(value));
const call = (name: string, operands: readonly string[]) =>
  operands.length ? `(${name} ${operands.join(" ")})` : name;

function limitsOf(text: string, { low, high }: Bounds): string[] {
  const lower = low === -Infinity ? [] : [`(<= ${literal(low)} ${text})`];
  return high === Infinity ? lower : [...lower, `(<= ${text} ${literal(high)})`];
}

/** A sequence of commands. Its names depend only on the order of the calls, so that the solver's work repeats. */
export class Script {
  private commands: string[] = [];
  private readonly names = new Map<Named, string>();

  /**
   * @param quantifiers with "atoms", each quantified formula is a boolean constant of its own, which weakens the query
   * @param isForReaders true to add the names of the spec to the symbols. Z3's search depends on their spelling.
   */
  constructor(
    private readonly quantifiers: "atoms" | "kept",
    private readonly isForReaders = false,
  ) {}

  /** Returns the commands since the last call. */
  take(): string {
    const text = this.commands.join("\n");
    this.commands = [];
    return text;
  }

  /** Opens a scope, and returns the function that closes it. */
  push(): () => void {
    const size = this.names.size;
    this.commands.push("(push 1)");
    return () => {
      this.commands.push("(pop 1)");
      for (const named of [...this.names.keys()].slice(size)) this.names.delete(named);
    };
  }

  /** Lists the declared constants with their names: variables, applications and quantified formulas. */
  constants(): [TermNode, string][] {
    return [...this.names].filter((entry): entry is [TermNode, string] => "operator" in entry[0]);
  }

  assert(formula: Term): void {
    if (formula === true) return;
    const text = this.prepare(formula);
    this.commands.push(`(assert ${text})`);
  }

  /** Declares a boolean constant that implies the formula. The name must have no underscore. */
  assume(name: string, formula: Term): void {
    const text = this.prepare(formula);
    this.commands.push(`(declare-const ${name} Bool)`, `(assert (=> ${name} ${text}))`);
  }

  private prepare(formula: Term): string {
    const isGround = this.quantifiers === "atoms";
    for (const node of nodesOf([formula], (node) => !this.names.has(node))) {
      if (node.symbol && !this.names.has(node.symbol)) this.declareFunction(node.symbol);
      const isAtom = isGround && node.loose.length === 0 && (node.operator === "forall" || node.operator === "apply");
      if (isAtom || node.operator === "variable") this.declareConstant(node);
    }
    return this.print(formula, new Map());
  }

  private newName(named: Named): string {
    const suffix = this.isForReaders ? named.name.replace(/[^A-Za-z0-9]+/g, "_").slice(0, 30) : "";
    const name = `s${this.names.size}_${suffix}`;
    this.names.set(named, name);
    return name;
  }

  private declareFunction(symbol: FunctionSymbol): void {
    const name = this.newName(symbol);
    this.commands.push(`(declare-fun ${name} (${symbol.parameters.join(" ")}) ${symbol.sort})`);
    if (this.quantifiers === "atoms") return;
    const keys = symbol.parameters.map((_, index) => `k${index}`);
    const binders = symbol.parameters.map((sort, index) => `(k${index} ${sort})`).join(" ");
    for (const limit of limitsOf(call(name, keys), symbol)) {
      this.commands.push(`(assert ${binders ? `(forall (${binders}) ${limit})` : limit})`);
    }
  }

  private declareConstant(node: TermNode): void {
    const definition = node.symbol && this.print(node, new Map());
    const name = this.newName(node);
    this.commands.push(`(declare-const ${name} ${node.sort})`);
    if (definition) this.commands.push(`(assert (= ${name} ${definition}))`);
    for (const limit of limitsOf(name, node)) this.commands.push(`(assert ${limit})`);
  }

  /** Prints each node once, with one `let` for all nodes of the same height. `local` has the names in scope. */
  private print(root: Term, local: Map<TermNode, string>): string {
    const nameOf = (term: Term) => (isNode(term) ? (local.get(term) ?? this.names.get(term) ?? "") : literal(term));
    const heights = new Map<Term, number>();
    const levels: string[] = [];
    for (const node of nodesOf([root], (node) => nameOf(node) === "")) {
      const height = node.operands.reduce<number>((most, operand) => Math.max(most, heights.get(operand) ?? 0), 0);
      const isInScope = node.loose.every((variable) => local.has(variable));
      heights.set(node, isInScope ? height + 1 : height);
      if (!isInScope) continue;
      const text =
        node.operator === "forall"
          ? this.printQuantifier(node, new Map(local))
          : call(node.symbol ? (this.names.get(node.symbol) as string) : node.operator, node.operands.map(nameOf));
      local.set(node, node === root ? text : `t${local.size}`);
      if (node !== root) levels[height] = `${levels[height] ?? ""}(${nameOf(node)} ${text})`;
    }
    return levels.map((level) => `(let (${level}) `).join("") + nameOf(root) + ")".repeat(levels.length);
  }

  private printQuantifier(node: TermNode, local: Map<TermNode, string>): string {
    const [body, ...variables] = node.operands as [Term, ...TermNode[]];
    if (variables.some((variable) => local.has(variable))) throw new Error("a quantifier contains a copy of itself");
    for (const variable of variables) local.set(variable, `t${local.size}`);
    const binders = variables.map((variable) => `(${local.get(variable)} ${variable.sort})`);
    return `(forall (${binders.join(" ")}) ${this.print(body, local)})`;
  }
}

/** Returns a whole query that is unsatisfiable only if the formulas are. */
export function standaloneQuery(formulas: readonly Term[], quantifiers: "atoms" | "kept"): string {
  const script = new Script(quantifiers, true);
  for (const formula of formulas) script.assert(formula);
  return `(set-logic ALL)\n${script.take()}\n(check-sat)\n`;
}
