import type { Refused } from "../../core/contracts/engine.js";
import type { CompileModelOptions } from "../../speed/abi/compiling.js";
import type { ExprNode } from "../core.js";
import { accessOf, reachedBy, searchedIn } from "../evaluate/index.js";
import { nativeOf, UNREAD_WRITE } from "../library/index.js";
import { Heap } from "../values/index.js";
import { lateAccess, takeFirstStep } from "./data.js";
import { CONSTANT_KEYS } from "./effects.js";
import { effectsInSearch, isPrint, unrepeatableCall, volatileCall } from "./findings.js";
import { Machine } from "./machine.js";
import { droppedWritesOf } from "./registers/last-writes.js";

/* Decides whether compiled code can run until it reaches an effect: see packed/effect-gate.ts. */

type EffectMode = NonNullable<CompileModelOptions["effects"]>;

export interface EffectPlan {
  readonly mode: EffectMode;
  readonly isOnlyPrinting: boolean;
  /** True if reading data is an effect, because not all of it was read before the search. */
  readonly hasLateAccess: boolean;
  /** True if `TLCSet` is no effect: see engine/registers/last-writes.ts. */
  readonly dropsWrites?: boolean;
}

/**
 * Returns undefined if the search can reach no effect. Refuses one whose mere presence changes the search, or for
 * which the caller has no `mode`. Writes are dropped only in place of a refusal, or on request.
 */
export function planEffects(
  machine: Machine,
  mode: EffectMode | undefined,
  dropsWrites = false,
): EffectPlan | Refused | undefined {
  const { spec, options } = machine;
  if (options.isNewestFirst) return { construct: "a depth-first search", span: undefined };
  const [possible] = spec.possible;
  if (possible !== undefined) return { construct: "`_POSSIBLE`", span: possible.expr.span };
  const hasLateAccess = lateAccess(spec) !== undefined;
  if (effectsInSearch(machine).length === 0 && !hasLateAccess) return undefined;
  const unrepeatable = unrepeatableCall(machine);
  const decisive = volatileCall(machine);
  // The values of a `TLCCache` depend on the order of evaluation.
  const hasCache = callsOf(machine).some(({ target }) => /(^|!)TLCCache$/.test(target.name));
  const isWorthDropping = dropsWrites || decisive !== undefined;
  if (mode === "ordered" && isWorthDropping && !hasCache && droppedWritesOf(machine) !== undefined)
    return { mode, isOnlyPrinting: false, hasLateAccess, dropsWrites: true };
  if (mode === undefined || decisive !== undefined || hasCache) return refusalAt(machine, decisive?.span.start);
  const plan = { mode, isOnlyPrinting: unrepeatable === undefined && !hasLateAccess, hasLateAccess };
  return (mode === "silent" && firstEffect(machine, plan)) || plan;
}

/** A spec whose first step has an effect relies on it. */
function firstEffect(machine: Machine, plan: EffectPlan): Refused | undefined {
  let found: Refused | undefined;
  const { spec, options } = machine;
  const trial = new Machine(spec, Heap.create(spec.order), options);
  trial.evaluator.gate = {
    before: (call) => {
      if (!isPure(call, plan)) found ??= refusalAt(machine, call.span.start);
    },
  };
  takeFirstStep(trial);
  return found;
}

function callsOf({ spec }: Machine): readonly ExprNode<"call">[] {
  return reachedBy(searchedIn(spec)).filter((expr) => expr.kind === "call");
}

/** Describes the effect at an offset, or else the first one. */
export function refusalAt(machine: Machine, offset: number | undefined): Refused {
  const calls = effectsInSearch(machine);
  const isAccess = callsOf(machine).some((call) => call.span.start === offset && accessOf(call) !== undefined);
  const call =
    calls.find(({ span }) => span.start === offset) ?? (isAccess ? undefined : (unrepeatableCall(machine) ?? calls[0]));
  if (call === undefined)
    return { construct: "access to files during the search", span: lateAccess(machine.spec)?.span };
  // Compiled code prints only if no other effect can make the search start again.
  const other = isPrint(call) ? unrepeatableCall(machine) : undefined;
  const cause = other === undefined ? "" : ` together with \`${other.target.name}\``;
  return { construct: `\`${call.target.name}\`${cause} during the search`, span: call.span };
}

/** True if a call that reaches outside the spec changes nothing, and has the same result in every thread. */
export function isPure({ module, name, args: [key] }: ExprNode<"native">, plan: EffectPlan, isInConstant = false) {
  if (name === "TLCGet") return key?.kind === "string" && CONSTANT_KEYS.includes(key.value);
  if (name === UNREAD_WRITE || (name === "TLCSet" && plan.dropsWrites)) return true;
  if (name.startsWith("Random")) return isInConstant;
  return nativeOf(module, name)?.hasEffect !== true && !plan.hasLateAccess;
}
