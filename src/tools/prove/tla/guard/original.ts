import { present } from "../../../../core/base/present.js";
import type { Span } from "../../../../core/base/source.js";
import type { Datum } from "../../../../core/contracts/datum.js";
import type { NamedValue } from "../../../../core/contracts/result.js";
import { type Fault, resultOrFault, type Truth } from "../../../../core/contracts/transition-system.js";
import type { Expr, Spec } from "../../../../tla/core.js";
import { Machine } from "../../../../tla/engine/machine.js";
import { load, type State } from "../../../../tla/engine/state.js";
import { reachedFrom } from "../../../../tla/evaluate/index.js";
import { enumerators } from "../../../../tla/evaluate/walks/enumerators.js";
import { passOn } from "../../../../tla/modules/context.js";
import { specOf } from "../../../../tla/modules/index.js";
import { brief, fromDatum, Heap, type Value, ValueError } from "../../../../tla/values/index.js";
import type { Translation } from "../translate/translation.js";
import { choicesIn } from "./choices.js";
import { makeEager } from "./eager.js";
import { Images, NoImage, type Strays } from "./images.js";
import { Loops } from "./loops.js";

/** Returns the value of a constant or variable of the translation. */
export type Reader = (id: string) => Datum | undefined;

/** True for an error of the evaluator that the spec does not have. */
export const isLimit = ({ kind }: Pick<Fault, "kind">): boolean =>
  kind === "limit" || kind === "overflow" || kind === "recursion";

/** The definitions whose replacements a proof ignores. */
const INFINITE = ["Naturals Nat", "Integers Int", "Sequences Seq"];
const MAX_KNOWN = 2000;

/** The TLA+ spec at the constants of one size of its translation, without constraints, view and symmetry. */
export class Original {
  readonly machine: Machine;
  readonly loops: Loops;
  /** The values of the constants that the proof varies. */
  readonly constants: readonly NamedValue[];
  readonly literals: readonly number[];
  readonly #images: Images;
  readonly #known = new Map<string, Map<unknown, Value>>();
  #isInitial: (() => boolean) | undefined;

  /** @param sought decides which sets are choices: those of true steps, or those of false claims */
  constructor(
    given: Spec,
    readonly translation: Translation,
    read: Reader,
    sought: "steps" | "violations" = "steps",
    strays: Strays = "refused",
    isEager = false,
  ) {
    this.#images = new Images(translation, given.order, strays);
    this.constants = constantsOf(translation, read, this.#images);
    const unused = { constraints: [], actionConstraints: [], possible: [], view: undefined, symmetry: undefined };
    const spec = Object.assign(specOf(given.input), unused);
    for (const { name, value } of this.constants) {
      const target = present(spec.names.get(name));
      const definition = target.kind === "definition" ? target : target.kind === "constant" && target.definition;
      if (definition) definition.body = literalOf(value, target.span);
    }
    const steps = [spec.specification, spec.init, spec.next, ...spec.assumptions].flatMap((each) => each?.expr ?? []);
    const claims = [...spec.invariants, ...spec.properties].map(({ expr }) => expr);
    const reached = [...reachedFrom([...steps, ...claims])];
    reached.forEach(restoreInfinite);
    if (isEager) makeEager(spec, reached);
    this.literals = [...new Set(reached.flatMap((expr) => (expr.kind === "integer" ? expr.value : [])))];
    const cut = translation.constants.find(({ kind }) => kind === "cut");
    const heap = Heap.create(this.#images.tokens(translation));
    const choices = sought === "steps" ? choicesIn(steps, true) : choicesIn(claims, false);
    this.loops = new Loops(heap, Math.min(2 ** 31 - 1, Number(cut ? read(cut.id) : 0)), choices);
    enumerators.set(heap, this.loops);
    this.machine = new Machine(spec, heap, { countsWitnesses: isEager });
  }

  /**
   * Returns the image of a state of the translation, or why it has none.
   *
   * @param read returns the value of a variable. Successive states share most values, so their images are kept.
   */
  imageOf<Given>(read: (id: string) => Given, toDatum: (value: Given) => Datum): State | "no image" | "overflow" {
    try {
      const values = this.translation.variables.map(({ id, of }) => {
        const known = this.#known.getOrInsertComputed(id, () => new Map<unknown, Value>());
        const value = read(id);
        if (known.size > MAX_KNOWN) known.clear();
        return known.getOrInsertComputed(value, () =>
          fromDatum(this.machine.heap, this.#images.of(toDatum(value), of)),
        );
      });
      return { values: new Int32Array(values), level: 1 };
    } catch (error) {
      if (!(error instanceof NoImage || error instanceof ValueError)) throw error;
      return error instanceof ValueError && error.kind === "overflow" ? "overflow" : "no image";
    }
  }

  /** Returns the index in `Machine.claims` of a claim of the translation, or -1. */
  claimOf(id: string): number {
    const claim = this.translation.claims.find((each) => each.id === id);
    const part = claim?.kind === "invariant" ? "always" : "step";
    return this.machine.claims.findIndex((each) => each.name === claim?.name && each.part === part);
  }

  truthOf(claim: number, state: State, after?: State): Truth {
    load(this.machine, state, after);
    return resultOrFault(this.machine.claim(claim));
  }

  /** Visits the branches out of a state, or those of `Init`, until `visit` returns false. It has to copy the values. */
  eachBranch(from: State | undefined, visit: (end: Int32Array | Fault, transition: number) => boolean): boolean {
    const { machine } = this;
    if (from === undefined) return machine.initial({ state: (at) => visit(machine.now, at), fault: visit });
    load(machine, from);
    return machine.successors({ state: (at) => visit(machine.next, at), fault: visit });
  }

  /** Tests a state without listing the others. */
  isInitial(state: State): Truth {
    const { machine } = this;
    load(machine, state);
    this.#isInitial ??= machine.predicate(present(machine.behaviour).initial);
    return resultOrFault(this.#isInitial);
  }

  print({ values }: Pick<State, "values">): string {
    const { spec, heap } = this.machine;
    return `(${spec.variables.map(({ name }, at) => `${name} = ${brief(heap, present(values[at]))}`).join(" /\\ ")})`;
  }
}

export function restoreInfinite(expr: Expr): void {
  if (expr.kind !== "call" || expr.target.kind !== "definition") return;
  const { module, name, parameters, span, body } = expr.target;
  if (body.kind !== "native" && INFINITE.includes(`${module} ${name}`))
    expr.target.body = { kind: "native", module, name, args: passOn(parameters, span), span };
}

function constantsOf({ constants }: Translation, read: Reader, images: Images): readonly NamedValue[] {
  return constants.flatMap((constant): NamedValue[] => {
    const { name, kind } = constant;
    const value = read(constant.id);
    if (value === undefined) throw new NoImage();
    if (kind === "cut") return [];
    if (kind === "integer") return [{ name, value }];
    if (kind !== "size") return [{ name, value: images.of(value, { kind: "set", of: constant.of }) }];
    return [{ name, value: { set: Array.from({ length: Number(value) }, (_, at) => images.element(name, at + 1)) } }];
  });
}

function literalOf(value: Datum, span: Span): Expr {
  const of = (item: Datum): Expr => literalOf(item, span);
  if (typeof value === "boolean") return { kind: "boolean", value, span };
  if (typeof value === "number") return { kind: "integer", value, span };
  if (value === null || "function" in value || "tuple" in value) throw new NoImage();
  if ("string" in value) return { kind: "string", value: value.string, span };
  if ("variant" in value) return { kind: "modelValue", name: value.variant, span };
  if ("set" in value) return { kind: "set", items: value.set.map(of), span };
  if ("seq" in value) return { kind: "tuple", items: value.seq.map(of), span };
  return { kind: "record", fields: value.record.map(([name, item]) => ({ name, value: of(item) })), span };
}
