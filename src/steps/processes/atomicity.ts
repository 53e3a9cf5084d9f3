import type { Diagnostic } from "../../base/diagnostic.js";
import type { Span } from "../../base/source.js";
import { boundText } from "../errors/quote-expression.js";
import { stepNotAtomic } from "../errors/warnings.js";
import { isInSync } from "../modules/sync.js";
import { StateUses } from "../names/state-uses.js";
import {
  type AnySymbol,
  type Call,
  isVarParameter,
  type ProcessSymbol,
  type ResolvedSpec,
  type Routine,
  varArgumentsOf,
} from "../names/symbols.js";
import type * as ast from "../syntax/ast.js";
import { keysOf, namesIn, patternsOf, rootOf, subexpressions } from "../syntax/visit.js";
import { followSteps } from "./control-flow.js";

/** Maps the text of each shared variable to its first use. */
type SharedVariables = ReadonlyMap<string, Span>;

interface AtomicityAnalysis {
  readonly label: string;
  readonly variables: SharedVariables;
}

/**
 * Warns about steps that read or write more than one shared variable on one branch. Such a step is atomic in the spec,
 * but perhaps not in the algorithm. Variables and channels count together with their keys, as written. One with a bound
 * name among its keys counts as several. The process's own locals are not shared.
 */
export function findNonAtomicSteps(resolved: ResolvedSpec): readonly Diagnostic[] {
  const worst = new Map<ast.Name, SharedVariables>();
  for (const process of resolved.processes.values())
    followRoutine(process, new SharedAccessReader(resolved.symbolOf, process, resolved.recursion), resolved, worst);
  const own = [...worst].filter(([label]) => !isInSync(label.span, resolved.source));
  return own.map(([label, variables]) => stepNotAtomic(label, [...variables.keys()], [...variables.values()]));
}

/** Updates `worst` for the labels of a process, or of one call, and for those of the calls in it. */
function followRoutine(
  routine: Routine,
  reader: SharedAccessReader,
  resolved: ResolvedSpec,
  worst: Map<ast.Name, SharedVariables>,
): void {
  followSteps<AtomicityAnalysis>(routine.declaration, resolved, {
    start: (label) => ({ label, variables: new Map() }),
    transfer: ({ label, variables }, statement, parts) => {
      // Passing a variable evaluates only its keys.
      const use = statement.kind === "macro" ? statement : resolved.calls.get(statement)?.use;
      const passed = use === undefined ? [] : varArgumentsOf(use, reader.calleeOf(use));
      const evaluated = parts.flatMap((part) => (passed.includes(part) ? keysOf(part) : [part]));
      return { label, variables: reader.withAccessesOf(evaluated, variables) };
    },
    enter: (use) => reader.enter(use),
    arrive: ({ label, variables }) => {
      const name = routine.labels[routine.labelIndices.get(label) ?? -1];
      if (name !== undefined && variables.size > (worst.get(name)?.size ?? 1)) worst.set(name, variables);
    },
    key: ({ label, variables }) => `${label}: ${[...variables.keys()].toSorted().join("; ")}`,
  });
  for (const { use, procedure } of routine.calls) {
    reader.enter(use);
    followRoutine(procedure, reader, resolved, worst);
  }
}

class SharedAccessReader {
  readonly #uses: StateUses;
  readonly #binders = new Set<ast.Node>();
  /** The arguments of the macros and calls that are being followed, by parameter. */
  readonly #arguments = new Map<AnySymbol, ast.Expr>();

  constructor(
    readonly symbolOf: ReadonlyMap<ast.Node, AnySymbol>,
    readonly process: ProcessSymbol,
    recursion: ResolvedSpec["recursion"],
  ) {
    this.#uses = new StateUses(symbolOf, recursion);
  }

  calleeOf(use: Call["use"]): AnySymbol | undefined {
    return this.symbolOf.get(use.kind === "macro" ? use.name : use.callee);
  }

  enter(use: Call["use"]): ast.Block | undefined {
    const symbol = this.calleeOf(use);
    if (symbol?.kind !== "macro" && symbol?.kind !== "procedure") return undefined;
    const given = use.arguments.map((argument) => this.#inCaller(argument));
    symbol.declaration.parameters.forEach((parameter, i) => {
      const [bound, argument] = [this.symbolOf.get(parameter), given[i]];
      if (bound !== undefined && argument !== undefined) this.#arguments.set(bound, argument);
    });
    return symbol.declaration.body;
  }

  /** Replaces parameters by their arguments, so that accesses to one variable have one text. */
  #inCaller(e: ast.Expr): ast.Expr {
    switch (e.kind) {
      case "name":
        return this.#argumentOf(e) ?? e;
      case "index":
        return { ...e, target: this.#inCaller(e.target), keys: e.keys.map((key) => this.#inCaller(key)) };
      case "field":
        return { ...e, target: this.#inCaller(e.target) };
      default:
        return e;
    }
  }

  #argumentOf(name: ast.Node): ast.Expr | undefined {
    const symbol = this.symbolOf.get(name);
    return symbol && this.#arguments.get(symbol);
  }

  withAccessesOf(parts: readonly ast.Expr[], before: SharedVariables): SharedVariables {
    const variables = new Map(before);
    for (const part of parts) this.#collect(part, variables);
    return variables;
  }

  #collect(e: ast.Expr, variables: Map<string, Span>): void {
    const add = (text: string) => {
      if (!variables.has(text)) variables.set(text, e.span);
    };
    const root = rootOf(e);
    if (root !== undefined && this.#isShared(root)) {
      const text = boundText(this.#inCaller(e));
      add(text);
      for (const key of keysOf(e)) {
        this.#collect(key, variables);
        if (this.#isBoundInExpression(key)) add(`${text} for other ${boundText(key)}`);
      }
      return;
    }
    for (const use of this.#uses.directUses(e)) {
      const { subject } = use;
      if (subject.kind === "local" && !subject.isOwn && !this.#isSelf(e)) add(boundText(e));
      if (subject.kind === "label" && !this.#isSelf(e)) add(`where ${subject.process.name} is`);
      if (use.via !== undefined && (subject.kind === "variable" || subject.kind === "channel"))
        add(subject.symbol.name);
    }
    for (const name of patternsOf(e).flatMap(namesIn))
      if (e.kind !== "let" && e.kind !== "match") this.#binders.add(name);
    for (const part of subexpressions(e)) this.#collect(part, variables);
  }

  #isShared(root: ast.ExprNode<"name">): boolean {
    const own = this.symbolOf.get(root);
    const symbol = isVarParameter(own) ? this.symbolOf.get(rootOf(this.#inCaller(root)) ?? root) : own;
    return symbol?.kind === "variable" || symbol?.kind === "channel";
  }

  /** True if a quantifier or a comprehension binds the key, so that it has several values within the step. */
  #isBoundInExpression(key: ast.Expr): boolean {
    const symbol = this.symbolOf.get(key);
    return symbol?.kind === "binding" && this.#binders.has(symbol.node);
  }

  /** `P(i)` inside `P(i)` itself. */
  #isSelf(e: ast.Expr): boolean {
    const target = e.kind === "field" ? e.target : e.kind === "at" ? e.process : undefined;
    if (target?.kind === "name") return this.symbolOf.get(target) === this.process;
    if (target?.kind !== "call" || this.symbolOf.get(target.callee) !== this.process) return false;
    const [argument] = target.arguments;
    return argument !== undefined && this.symbolOf.get(this.#inCaller(argument)) === this.process.parameter;
  }
}
