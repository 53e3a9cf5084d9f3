import { isStackOverflow } from "../../../../../core/base/limits.js";
import { present } from "../../../../../core/base/present.js";
import { EvaluationFault, type Fault } from "../../../../../core/contracts/transition-system.js";
import type { Declaration, Expr, Parameter, Spec } from "../../../../../tla/core.js";
import { action } from "../../../../../tla/evaluate/actions.js";
import { value } from "../../../../../tla/evaluate/compile.js";
import { Cell, type Context, deferred, type Step } from "../../../../../tla/evaluate/context.js";
import { Evaluator, is, Level, type Scope, type Term } from "../../../../../tla/evaluate/index.js";
import { type Binding, ModuleScope, type TermBinding } from "../../../../../tla/evaluate/scope.js";
import { homeOf } from "../../../../../tla/evaluate/unfold.js";
import { enumerators } from "../../../../../tla/evaluate/walks/enumerators.js";
import { fromDatum, type Heap, type Value, ValueError } from "../../../../../tla/values/index.js";
import { spend } from "../../../work.js";
import type { Parts, Path, StepPart, TranslatedPart, Use, ValueProbe } from "../../translate/parts/parts.js";
import { Loops } from "../loops.js";
import { restoreInfinite } from "../original.js";
import type { Forms } from "./forms.js";

/*
 * The evaluator's side of the comparison of parts, at one size. It follows the path of a part with its own rules for
 * arguments, `LET` and instances. From the translation it takes only sample values for bound names and variables.
 */

const MAX_VISITS = 20_000;

/** Something that an expression reads, and where the evaluator expects its value. */
export interface Operand {
  readonly name: string;
  readonly probe: ValueProbe | undefined;
  /** True for a variable that the evaluation may not reach. */
  readonly isOptional: boolean;
  set(value: Value): void;
}

export type Failure = Pick<Fault, "kind" | "message">;
export type Copier = <Node>(node: Node) => Node;

/** Returns a function that copies nodes of a spec, without the replacements of `Nat`, `Int` and `Seq`. */
export function createCopier(): Copier {
  const copies = new Map<unknown, unknown>();
  return <Node>(root: Node): Node => {
    const fresh: Record<string, unknown>[] = [];
    const copy = (node: unknown): unknown => {
      const isPlain = Array.isArray(node) || (node instanceof Object && node.constructor === Object);
      if (!isPlain) return node;
      return copies.getOrInsertComputed(
        node,
        () => fresh[fresh.push(Object.assign(Array.isArray(node) ? [] : {}, node as never)) - 1],
      );
    };
    const result = copy(root);
    for (const node of fresh) for (const key of Object.keys(node)) if (key !== "span") node[key] = copy(node[key]);
    for (const node of fresh) if (node.kind === "call") restoreInfinite(node as unknown as Expr);
    return result as Node;
  };
}

function refuseEffect(): never {
  throw new ValueError("limit", "a proof has no registers and no random values");
}

export class Meanings {
  readonly evaluator: Evaluator;
  readonly #loops: Loops;
  readonly #root: Scope;
  readonly #scopes = new Map<Path, Scope>();
  readonly #cells = new Map<Cell, Operand>();
  #visits = 0;

  constructor(
    spec: Spec,
    readonly copy: Copier,
    subsets: Parts["subsets"],
    forms: Forms,
    heap: Heap,
  ) {
    const { constants } = forms.translation;
    const cut = constants.find(({ kind }) => kind === "cut");
    this.#loops = new Loops(heap, cut ? present(forms.size[cut.id]) : 0, new Set());
    enumerators.set(heap, this.#loops);
    // Each recursive call passes here. A recursion that the translation folds can take the evaluator exponential time.
    heap.checkCredit = () => {
      spend("interpretedNode");
      if (++this.#visits > MAX_VISITS) throw new ValueError("limit", "the evaluation takes too long");
    };
    const hooks = { print: () => {}, random: refuseEffect, get: refuseEffect, set: refuseEffect };
    this.evaluator = new Evaluator(copy(spec), heap, { hooks });
    this.#context().run.scratch = undefined;
    const substitutions = new Map<Declaration, TermBinding>();
    this.#root = new ModuleScope(undefined, substitutions).scope;
    for (const { kind, name, id } of constants) {
      if (kind === "cut") continue;
      const declaration = present(this.evaluator.spec.constants.find((each) => each.name === name));
      const length = forms.size[id] ?? 0;
      const datum = kind === "size" ? { set: Array.from({ length }, (_, at) => forms.element(name, at + 1)) } : length;
      const binding: Binding =
        kind === "subset" ? this.#cellFor(name, subsets.get(name)) : { kind: "value", value: fromDatum(heap, datum) };
      const { span } = declaration;
      const target: Parameter = { kind: "parameter", name, arity: 0, span };
      const scope = this.#root.with([[target, binding]]);
      substitutions.set(declaration, { kind: "term", term: { expr: { kind: "call", target, args: [], span }, scope } });
    }
  }

  operandsOf(part: TranslatedPart): readonly Operand[] {
    const { evaluator } = this;
    const terms = (part.kind === "step" ? part.conjuncts : [part]).map((use) => this.#termOf(use));
    const [variables, cells] = [new Set<Declaration>(), new Set<Cell>()];
    for (const term of terms) this.#context().run.analysis.addFree(term, variables, cells);
    const operands = [...cells].flatMap((cell) => this.#cells.get(cell) ?? []);
    const hasPrimes = part.kind === "step" || terms.some((term) => evaluator.level(term) >= Level.action);
    for (const state of hasPrimes ? (["now", "next"] as const) : (["now"] as const))
      for (const [at, variable] of evaluator.spec.variables.entries()) {
        if (part.kind !== "step" && !variables.has(variable)) continue;
        const probe = part.states[state][at];
        operands.push({
          name: state === "now" ? variable.name : `${variable.name}'`,
          probe,
          isOptional: probe === undefined || (part.kind !== "step" && state === "next"),
          set: (given) => {
            evaluator[state][at] = given;
          },
        });
      }
    return operands;
  }

  /** The result reads the operands. */
  value(use: Use): () => Value | Failure {
    const code = deferred(() => value(this.#termOf(use), this.#context()));
    return () => this.#run(code);
  }

  /** The result reads the operands, and lists the states that complete them. */
  solutions({ conjuncts, solvesFor }: StepPart): (most?: number) => (readonly Value[])[] | Failure {
    const context = this.#context();
    const state = present(context[solvesFor]);
    const goal = { state, level: solvesFor === "now" ? Level.state : Level.action, countsWitnesses: false };
    let [found, wanted]: [(readonly Value[])[], number] = [[], 0];
    const add: Step = () => found.push([...state.values]) < wanted;
    const code = deferred(() =>
      conjuncts.reduceRight((rest, use) => action(this.#termOf(use), context, goal, rest), add),
    );
    return (most = Infinity) => {
      [found, wanted] = [[], most];
      const result = this.#run(code);
      return typeof result === "boolean" ? found : result;
    };
  }

  #run<Result>(code: () => Result): Result | Failure {
    this.#loops.begin({ visits: MAX_VISITS, partial: "all" });
    this.#visits = 0;
    try {
      return code();
    } catch (error) {
      if (error instanceof EvaluationFault) return error.fault;
      if (error instanceof ValueError) return error;
      if (isStackOverflow(error)) return { kind: "recursion", message: "the evaluation is nested too deeply" };
      throw error;
    }
  }

  #context(): Context {
    return this.evaluator.plainContext();
  }

  #termOf({ expr, path }: Use): Term {
    return { expr: this.copy(expr), scope: this.#scopeOf(path) };
  }

  #scopeOf(path: Path | undefined): Scope {
    if (path === undefined) return this.#root;
    return this.#scopes.getOrInsertComputed(path, () => {
      if ("name" in path)
        return this.#scopeOf(path.before).with([[this.copy(path.name), this.#cellFor(path.name.name, path.value)]]);
      const term = this.#termOf({ expr: path.entered, path: path.before });
      // The evaluator does not unfold a constant definition that prints.
      return this.evaluator.unfold(term)?.scope ?? (is(term, "call") ? homeOf(term) : term.scope);
    });
  }

  #cellFor(name: string, probe: ValueProbe | undefined): Binding {
    const cell = new Cell();
    const set = (given: Value): void => {
      cell.value = given;
    };
    this.#cells.set(cell, { name, probe, isOptional: false, set });
    return { kind: "cell", cell };
  }
}
