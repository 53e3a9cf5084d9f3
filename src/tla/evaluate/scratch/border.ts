import { present } from "../../../core/base/present.js";
import { isSwitchedOff } from "../../../core/base/shortcuts.js";
import type { Declaration, Definition, Parameter } from "../../core.js";
import { internWords, isNode, wordsOf } from "../../values/copy.js";
import { NotInScratch } from "../../values/heap.js";
import type { Heap, Value } from "../../values/index.js";
import { FILTERED, HAS_LAZY, LAZY_FUNCTION, SET, TAG } from "../../values/nodes.js";
import { type AsymmetryWatch, mayHaveModelValues } from "../asymmetry.js";
import { Cell } from "../context.js";
import { type Binding, ModuleScope, Scope, type Term, type TermBinding } from "../scope.js";

/* Copies all that passes between an evaluator and its twin on a scratch heap. They share no id and no compiled code. */

/** The copy of a value with more words is remembered. */
const MANY_WORDS = 64;

export class Border {
  /** Words, in both directions. */
  copiedWords = 0;
  readonly #keepsCopies = !isSwitchedOff("heap-copies");
  readonly #inward = new Map<Value, Value>();
  readonly #outward = new Map<Value, Value>();
  readonly #scopes = new WeakMap<Scope, Scope>();
  readonly #modules = new WeakMap<ModuleScope, ModuleScope>();

  constructor(
    readonly main: Heap,
    readonly scratch: Heap,
  ) {}

  readonly copyIn = (value: Value): Value =>
    isNode(value) ? (this.#inward.get(value) ?? this.#copy(value, true)) : value;

  readonly copyOut = (value: Value): Value =>
    isNode(value) ? (this.#outward.get(value) ?? this.#copy(value, false)) : value;

  #copy(value: Value, isInward: boolean): Value {
    const words = wordsOf(isInward ? this.main : this.scratch, value);
    if (dependsOnHeap(words[0] as number)) throw new NotInScratch();
    const before = this.copiedWords;
    this.copiedWords += words.length;
    const copy = isInward ? internWords(this.scratch, words, this.copyIn) : internWords(this.main, words, this.copyOut);
    if (this.copiedWords - before > MANY_WORDS) this.#remember(isInward ? value : copy, isInward ? copy : value);
    return copy;
  }

  #remember(outer: Value, inner: Value): void {
    if (!this.#keepsCopies) return;
    present(this.scratch.regions).whenFreed(inner, () => {
      this.#inward.delete(outer);
      this.#outward.delete(inner);
    });
    this.#inward.set(outer, inner);
    this.#outward.set(inner, outer);
  }

  /** The term must use no name whose value is in a cell. */
  term({ expr, scope }: Term): Term {
    return { expr, scope: this.#scope(scope) };
  }

  #scope(scope: Scope): Scope {
    const module = this.#module(scope.module);
    if (scope === scope.module.scope) return module.scope;
    const outer = scope.outer && this.#scope(scope.outer);
    const known = this.#scopes.get(scope);
    if (known !== undefined) return known;
    const names = new Map<Parameter | Definition, Binding>();
    const copy = new Scope(module, outer, names);
    // The definitions of a `LET` refer to their own scope.
    this.#scopes.set(scope, copy);
    for (const [name, binding] of scope.names) names.set(name, this.#binding(binding));
    return copy;
  }

  #binding(binding: Binding): Binding {
    if (binding.kind === "cell") return { kind: "cell", cell: new Cell() };
    if (binding.kind === "term") return { kind: "term", term: this.term(binding.term) };
    return { kind: "value", value: this.scratch.lasting(this.copyIn(binding.value)) };
  }

  /** An instance that has one scope for all its uses has one in the twin, too: `ENABLED` compares them. */
  #module(module: ModuleScope): ModuleScope {
    return this.#modules.getOrInsertComputed(module, () => {
      const outer = module.outer && this.#module(module.outer);
      const copy = (): ModuleScope => {
        const substitutions = new Map<Declaration, TermBinding>();
        for (const [name, { term }] of module.substitutions)
          substitutions.set(name, { kind: "term", term: this.term(term) });
        return new ModuleScope(outer, substitutions);
      };
      const [instance] = [...(module.outer?.instances ?? [])].find(([, each]) => each === module) ?? [];
      return outer && instance ? outer.instances.getOrInsertComputed(instance, copy) : copy();
    });
  }

  /** Returns a watch for the twin that counts its events in the given one. */
  watch(outer: AsymmetryWatch): AsymmetryWatch {
    return {
      get events() {
        return outer.events;
      },
      set events(events) {
        outer.events = events;
      },
      get cause() {
        return outer.cause;
      },
      set cause(cause) {
        outer.cause = cause;
      },
      get repeats() {
        return outer.repeats;
      },
      set repeats(repeats) {
        outer.repeats = repeats;
      },
      permutations: outer.permutations,
      comparesFields: outer.comparesFields,
      otherOrders: (set) => outer.otherOrders(this.copyOut(set)).map((order) => order.map(this.copyIn)),
      isMoved: (value) => mayHaveModelValues(this.scratch, value) && outer.isMoved(this.copyOut(value)),
    };
  }
}

/** True for a node with code, and for a set of lazy values, which are sorted by their ids. */
function dependsOnHeap(header: number): boolean {
  const tag = header & TAG;
  return tag === FILTERED || tag === LAZY_FUNCTION || (tag === SET && (header & HAS_LAZY) !== 0);
}
