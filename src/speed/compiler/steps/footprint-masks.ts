import { present } from "../../../core/base/present.js";
import { isSwitchedOff } from "../../../core/base/shortcuts.js";
import { isTemporary } from "../../../core/model/analysis/scopes.js";
import { hasCrashes } from "../../../core/model/crashes.js";
import type { Expr } from "../../../core/model/ir.js";
import type { Value } from "../../../core/model/values/value.js";
import { type CacheableMember, MAX_CACHED_MEMBERS, MAX_CACHED_WORDS } from "../../abi/abi.js";
import type { ModuleContext } from "../context/module-context.js";
import { rankOfKey } from "../expressions/access.js";
import { isInterned, rowOf, widthOf } from "../layout/value-encoding.js";
import { OWN, stepsOf, variablesReadBy } from "./independence.js";
import { type SleepSetPlan, sleepSetEffect } from "./sleep-sets.js";

/*
 * The footprints of independence.ts as masks over the bits of a packed state, for the caches in speed/search/caches/.
 */

interface Field {
  readonly bit: number;
  readonly width: number;
}

/** Returns the members of all steppers in the order of `expand`. Undefined if their steps are not worth caching. */
export function cacheableMembers(
  context: ModuleContext,
  sleepSets: SleepSetPlan | undefined,
): readonly Omit<CacheableMember, "expand">[] | undefined {
  const { model, program } = context;
  if (!isSmall(context) || context.symmetry !== undefined || isSwitchedOff("transitions")) return undefined;
  if (model.processes.some(({ runsAlone }) => runsAlone)) return undefined;
  // A state whose steps come from the cache is tested for deadlock only if it has none.
  if (hasCrashes(model)) return undefined;
  const all: Omit<CacheableMember, "expand">[] = [];
  let transition = 0;
  for (const [index, steps] of stepsOf(model).entries()) {
    const stepper = present(model.steppers[index]);
    if (stepper.kind === "lose") return undefined;
    if (stepper.kind === "action" && present(model.actions[stepper.action]).parameters.length > 0) return undefined;
    const pc = stepper.kind === "process" ? present(model.processes[stepper.process]).pc : undefined;
    for (const member of stepper.kind === "process" ? present(program.members[stepper.process]) : [undefined]) {
      const label = pc === undefined ? { bit: 0, width: 0 } : fieldOf(pc, member, context);
      const labels = steps.map(({ uses }, at) => ({
        mask: maskOf([...uses].map(([slot, how]) => fieldOf(slot, how & ~OWN ? undefined : member, context))),
        ...sleepSetEffect(sleepSets, transition + at, all.length),
      }));
      if (all.length === MAX_CACHED_MEMBERS || labels.every(({ mask }) => mask === wholeState(context)))
        return undefined;
      const done = { mask: maskOf([label]), column: undefined, pattern: 0n };
      all.push({ label, labels: [...labels, done] });
    }
    transition += steps.length;
  }
  return all;
}

/** Returns the bits that predicates read. Undefined if their truths are not worth caching. */
export function predicateMask(predicates: readonly Expr[], context: ModuleContext): bigint | undefined {
  if (!isSmall(context) || isSwitchedOff("checked-bits")) return undefined;
  const mask = maskOf(variablesReadBy(predicates, context.model).map((slot) => fieldOf(slot, undefined, context)));
  return mask === wholeState(context) ? undefined : mask;
}

function isSmall({ layout }: ModuleContext): boolean {
  return layout.words <= MAX_CACHED_WORDS && layout.chunks.length === 0;
}

function wholeState(context: ModuleContext): bigint {
  const stored = context.model.variables.flatMap((each, slot) => (isTemporary(each) ? [] : slot));
  return maskOf(stored.map((slot) => fieldOf(slot, undefined, context)));
}

/** Returns the bits of a variable's element, or of the whole variable if it has no such key. */
function fieldOf(slot: number, key: Value | undefined, context: ModuleContext): Field {
  const { type, bit } = context.slot(slot);
  const whole = { bit, width: widthOf(type) };
  if (key === undefined || type.kind !== "function" || isInterned(type)) return whole;
  const [row, rank] = [rowOf(type), rankOfKey(key, type.key)];
  return rank < 0 ? whole : { bit: bit + row.bit + rank * row.stride, width: widthOf(row.type) };
}

function maskOf(fields: readonly Field[]): bigint {
  return fields.reduce((mask, { bit, width }) => mask | (((1n << BigInt(width)) - 1n) << BigInt(bit)), 0n);
}
