import { present } from "../../core/base/present.js";
import type { Engine } from "../../core/contracts/engine.js";
import { Unsupported } from "../../core/contracts/language/unsupported.js";
import type { Property, TemporalSemantics } from "../../core/contracts/temporal.js";
import { FAULT, TRUE } from "../../speed/abi/abi.js";
import type { Bytes } from "../../speed/search/storage/paged-list.js";
import type { Graph } from "../liveness/state-graph.js";

/* Compares a graph that lowered code has built with the evaluator. An exception voids all its results. */

/** The gap between two sampled states is a quarter of their number, up to this prime. */
const MAX_GAP = 16_381;

export interface LoweredGraph<S> {
  readonly graph: Graph;
  readonly engine: Engine<S>;
  readonly semantics: TemporalSemantics<S>;
  /** It has the atoms of all properties. */
  readonly property: Property<S>;
  /** The truths of each atom of states. `isUsedIfOpen`: see `CompiledStatePredicates.unusedIfOpen`. */
  readonly tables: readonly { readonly atom: number; readonly truths: Bytes; readonly isUsedIfOpen: boolean }[];
  decode(number: number): S;
}

/** Checks the part of the graph that is new since it had the steps of `first` states. Now it has those of `end`. */
export function verifyLoweredGraph<S>(lowered: LoweredGraph<S>, first: number, end: number): void {
  refuseFailures(lowered, first, end);
  for (let number = first; number < end; number += Math.min(1 + (number >>> 2), MAX_GAP)) {
    if (!lowered.graph.isOpen(number)) requireSame(hasSameTruths(lowered, number) && hasSameSteps(lowered, number));
  }
  // Other code finds the truths in a state without steps, so these states have a sample of their own.
  const ofOpen = { ...lowered, tables: lowered.tables.filter(({ isUsedIfOpen }) => isUsedIfOpen) };
  for (let number = first, open = 0, due = 0; number < end && ofOpen.tables.length > 0; number++) {
    if (!lowered.graph.isOpen(number) || open++ < due) continue;
    requireSame(hasSameTruths(ofOpen, number));
    due += Math.min(1 + due, MAX_GAP);
  }
}

function requireSame(isSame: boolean): void {
  if (!isSame) throw new Error("lowered code and the evaluator disagree about a temporal formula");
}

/** A failure may stand for a warning, which only the evaluator reports. */
function refuseFailures<S>({ graph, tables }: LoweredGraph<S>, first: number, end: number): void {
  for (const { truths, isUsedIfOpen } of tables) {
    for (let number = first; number < end; number++) {
      if (truths.at(number) >= FAULT && (isUsedIfOpen || !graph.isOpen(number)))
        throw new Unsupported("an error or a warning in a temporal formula", undefined);
    }
  }
}

function hasSameTruths<S>({ property, tables, decode }: LoweredGraph<S>, number: number): boolean {
  const state = decode(number);
  return tables.every(({ atom, truths }) => property.truth(atom, state, undefined) === (truths.at(number) === TRUE));
}

/** The actor of a step depends only on its two states. Stuttering steps do not count, and a key stands for a target. */
function hasSameSteps<S>({ graph, engine, semantics, decode }: LoweredGraph<S>, number: number): boolean {
  const ids = present(engine.ids);
  // A decoded state lacks the mark of a step that a constraint forbids.
  const hashOf = (state: S): number => engine.system.hash(ids.stateOf(ids.of(state)));
  const state = decode(number);
  const stuttering = `0 ${hashOf(state)}`;
  const [built, evaluated] = [new Set([stuttering]), new Set([stuttering])];
  for (let step = graph.offsets.at(number); step < graph.offsets.at(number + 1); step++)
    built.add(`${graph.actors.at(step)} ${hashOf(decode(graph.targets.at(step)))}`);
  semantics.steps(state, (next, _, actor) => evaluated.add(`${actor} ${hashOf(next)}`).size > 0);
  return built.size === evaluated.size && built.isSubsetOf(evaluated);
}
