import type { Engine } from "../../core/contracts/engine.js";
import type { Outline } from "../../core/contracts/outline.js";
import type { TraceState, TraceStep, Wait } from "../../core/contracts/result.js";
import type { Transition } from "../../core/contracts/transition-system.js";
import { engineFactoryOf } from "../../speed/language.js";

const engines = new WeakMap<Outline, Engine<unknown>>();

const EVALUATED: readonly string[] = ["invariant", "inductive invariant", "reachable", "step invariant"];

/** Returns the engine whose states people see. It is made once. */
export function engineOf(model: Outline): Engine<unknown> {
  const engine = storedEngineOf(model);
  return engine.withRealNow?.() ?? engine;
}

/** Returns the reference engine of a model, with all its claims about single states and steps. It is made once. */
export function storedEngineOf(model: Outline): Engine<unknown> {
  return engines.getOrInsertComputed(model, () => {
    const claims = model.claims.flatMap(({ kind, linearizable }, claim) =>
      EVALUATED.includes(kind) && !linearizable ? [claim] : [],
    );
    return engineFactoryOf(model)(model, claims);
  });
}

export function plainState<S>(engine: Engine<S>, state: S): Pick<TraceState, "values" | "shows"> {
  return { values: engine.values(state), shows: engine.shows(state) };
}

export function actionsOf(model: Outline): readonly Transition[] {
  return engineOf(model).system.transitions.filter(({ kind }) => kind === "action");
}

/** Returns the values of the successor of a branch; undefined if it has none. */
export function valuesOf<S>(engine: Engine<S>, next: S | undefined): TraceState["values"] | undefined {
  return next === undefined ? undefined : engine.values(next);
}

/** Returns the conditions that block some branches. `isWanted` gets the step up to the point at which it is blocked. */
export function waitsOf<S>(engine: Engine<S>, state: S, isWanted: (step: TraceStep) => boolean): readonly Wait[] {
  if (engine.code !== undefined) return engine.code.waits(state, isWanted);
  const blank = {
    kind: "action",
    from: undefined,
    to: undefined,
    says: undefined,
    doc: undefined,
    messages: [],
  } as const;
  return engine.blocked(state).flatMap((wait) => {
    const ways = wait.ways.filter((way) => isWanted({ ...blank, ...way, name: wait.name }));
    return ways.length === 0 ? [] : [{ ...wait, ways, untold: 0 }];
  });
}
