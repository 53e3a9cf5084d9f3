import { Unsupported } from "../../core/contracts/language/unsupported.js";
import { claimKinds, FAULT } from "../../speed/abi/abi.js";
import { EFFECT, type HostEvaluator } from "../../speed/abi/hosted.js";
import type { Definition, ExprNode } from "../core.js";
import type { Effects } from "../engine/effects.js";
import type { Predicate } from "../engine/machine.js";
import { type EffectPlan, isPure } from "../engine/run-time-effects.js";
import type { Value } from "../values/index.js";
import type { Host, Operation } from "./host.js";

/*
 * Effects in hosted code. An evaluation throws just before its first effect, so no memoised result stands for one, and
 * an effect that is never reached costs nothing. A search reports the throw like an error, and repeats the batch on
 * its slow path: in one thread, in order and without memoisation. There `Print` runs. Any other effect throws again,
 * and is left to the reference engine.
 */

class EffectReached extends Unsupported {
  constructor(readonly call: ExprNode<"native">) {
    super(`\`${call.name}\` during the search`, call.span);
  }
}

/** Each call can repeat a batch. This many are reported. */
const MANY_CALLS = 100;

const INVARIANT = claimKinds.indexOf("invariant");

export class EffectGate {
  /** While it is true, `Print` does nothing. */
  isSilent: boolean;
  readonly #host: Host;
  readonly #plan: EffectPlan;
  readonly #evaluator: HostEvaluator;
  /** Those of the reference engine. Undefined in other threads. */
  readonly #origin: Effects | undefined;
  /** The constant definitions that have printed before. */
  readonly #printed: Set<Definition>;
  #constant: Definition | undefined;
  #mayPrint = false;
  #calls = 0;

  constructor(host: Host, plan: EffectPlan, evaluator: HostEvaluator, origin: Effects | undefined) {
    this.#host = host;
    this.#plan = plan;
    this.#evaluator = evaluator;
    this.#origin = origin;
    this.#printed = new Set(origin?.evaluatedConstants);
    // A copy without the view is searched beside the spec itself, which has all the output.
    this.isSilent = plan.mode === "silent" || host.machine.options.ignoresView === true;
    host.machine.effects.onPrint = origin?.onPrint;
    host.machine.evaluator.gate = this;
  }

  before(call: ExprNode<"native">): void {
    const constant = this.#constant;
    if (isPure(call, this.#plan, constant !== undefined)) return;
    if (!call.name.startsWith("Print")) throw new EffectReached(call);
    if (this.isSilent || (constant !== undefined && this.#printed.has(constant))) return;
    if (!this.#mayPrint) {
      // The first worker prints it now.
      if (constant !== undefined && this.#origin === undefined) this.#printed.add(constant);
      throw new EffectReached(call);
    }
    if (++this.#calls !== MANY_CALLS) return;
    const message = `\`${call.name}\` runs often, and the states around each call are searched slowly, by one worker`;
    this.#origin?.onSlowdown({ name: "printing", span: call.span, message, mayVary: true });
  }

  inConstant(definition: Definition, evaluate: () => Value): Value {
    const outer = this.#constant;
    this.#constant = definition;
    try {
      const value = this.#printed.has(definition) ? this.#host.machine.effects.aside(evaluate) : evaluate();
      if (this.#mayPrint) this.#origin?.evaluatedConstants.add(definition);
      return value;
    } finally {
      this.#constant = outer;
    }
  }

  /** Guards the operation that is `initial`, `expand` or `checkState`. */
  guard(name: "initial" | "expand" | "checkState", operation: Operation): Operation {
    const { mode, isOnlyPrinting } = this.#plan;
    if (mode === "thrown") return operation;
    const { machine } = this.#host;
    const { evaluator, effects } = machine;
    return (first, second) => {
      const { slowPath, newLevel } = this.#evaluator;
      machine.level = newLevel?.() ?? 0;
      const isInOrder = mode === "ordered" && (slowPath !== undefined || name === "initial");
      const { isPlain } = evaluator;
      const mayPrint = this.#mayPrint;
      evaluator.isPlain = isInOrder;
      // If another effect follows, the reference engine starts again and repeats the output.
      this.#mayPrint = isInOrder && (isOnlyPrinting || slowPath?.isLate === true);
      try {
        return isInOrder ? effects.live(() => operation(first, second)) : operation(first, second);
      } catch (error) {
        if (!(error instanceof EffectReached)) throw error;
        const location = EFFECT + error.call.span.start;
        if (name !== "checkState") return this.#host.fault(name === "initial" ? -1 : 0, location);
        this.#host.verdict(INVARIANT, 0, FAULT + location, second);
        return 1;
      } finally {
        evaluator.isPlain = isPlain;
        this.#mayPrint = mayPrint;
      }
    };
  }

  /** Holds back the output of a step invariant until the search arrives at its step. */
  ofStep(claim: Predicate, isUndecided: () => boolean): Predicate {
    const { effects } = this.#host.machine;
    const { onPrint } = effects;
    const later = (text: string) => this.#evaluator.slowPath?.atStep(() => isUndecided() && onPrint?.(text));
    return () => {
      effects.onPrint = later;
      try {
        return claim();
      } finally {
        effects.onPrint = onPrint;
      }
    };
  }
}
