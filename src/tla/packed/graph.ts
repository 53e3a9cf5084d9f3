import type { Atom } from "../../core/contracts/spec-parts.js";
import { type CompiledStatePredicates, FAULT } from "../../speed/abi/abi.js";
import type { StepRecorder } from "../../speed/abi/hosted.js";
import type { Predicate } from "../engine/machine.js";
import { type TlaAtom, unusedIfOpen } from "../temporal/atoms.js";
import { livenessOf } from "../temporal/liveness.js";
import { fromInteger, tupleOf, type Value } from "../values/index.js";
import type { Host, Operation } from "./host.js";
import { layoutOf } from "./layout.js";
import { type PackedSpec, Stubs } from "./stubs.js";

/*
 * The steps and state predicates of the graph for temporal claims, as hosted code. The actor of a branch is the tuple
 * of its marks (temporal/actors.ts). All workers share the heap, so they have the same id for it.
 */

interface GraphParameters {
  /** The address of the actor. */
  readonly actor: number;
  readonly atoms: readonly number[];
}

export function statePredicates(packed: PackedSpec, atoms: readonly Atom[]): CompiledStatePredicates {
  const atomNumbers = atoms.map((atom) => (atom as TlaAtom).index);
  return {
    isHosted: true,
    atomNumbers,
    eagerPredicates: atoms.length,
    unusedIfOpen: unusedIfOpen(atoms as readonly TlaAtom[]),
    hasLoops: layoutOf(packed.spec, packed.options).isKeyed,
    write(target) {
      const stubs = new Stubs(target, packed);
      const actor = stubs.allocate(4);
      const parameters: GraphParameters = { actor, atoms: atomNumbers };
      return {
        expand: stubs.define(1, "none"),
        truths: atoms.map(() => stubs.define(1, "i32")),
        actor,
        actors: 0,
        ...stubs.finish("graph", parameters),
      };
    },
  };
}

/** What the graph has of steps and states besides their values. The search uses it too, if it records its steps. */
export interface Labels {
  /** Returns the actor of the step from `now` to `next`. */
  actor(): Value;
  /** Evaluates the atom with this index among the given ones in `now`. */
  truth(index: number): number;
}

export function labelsOf(host: Host, numbers: readonly number[]): Labels {
  const { heap } = host.machine;
  const { atoms, actors } = livenessOf(host.machine);
  const codes = numbers.map((atom) => atoms.code(atom));
  const ids: Value[] = [];
  const idOf = (actor: number): Value => {
    const marks = actors.marksOf(actor).map((mark) => fromInteger(heap, mark));
    return tupleOf(heap, marks);
  };
  return {
    actor() {
      const actor = actors.ofStep();
      ids[actor] ??= idOf(actor);
      return ids[actor];
    },
    truth: (index) => host.truth(codes[index] as Predicate),
  };
}

export function graphProgram(host: Host, parameters: GraphParameters): readonly Operation[] {
  const { machine, views, gate } = host;
  if (gate !== undefined) gate.isSilent = true;
  const labels = labelsOf(host, parameters.atoms);
  const visitor = host.visitor(() => views.put(parameters.actor, labels.actor()));
  const { steps } = livenessOf(machine).atoms;
  const expand: Operation = (state) => {
    host.load(state);
    steps.successors(visitor);
    return 0;
  };
  const countEvents = (): number => machine.effects.warnings.size + machine.randomCalls.offsets.size;
  const truths = parameters.atoms.map(
    (_, index): Operation =>
      (state) => {
        host.load(state);
        const known = countEvents();
        const truth = labels.truth(index);
        // The first worker then evaluates the state again, and finds the warning or the draw itself.
        return host.isHelper && countEvents() > known ? FAULT : truth;
      },
  );
  return [expand, ...truths];
}

/** Returns a function that expands the state in `now` like `host.visitor(onStep)`, and records its steps. */
export function recording(host: Host, recorder: StepRecorder, onStep?: (transition: number) => void): () => void {
  const labels = labelsOf(host, recorder.atoms);
  const { steps } = livenessOf(host.machine).atoms;
  let actor = 0;
  const visitor = host.visitor(
    (transition) => {
      onStep?.(transition);
      actor = labels.actor();
    },
    (target) => recorder.addStep(target, actor),
  );
  return () => {
    if (steps.successors(visitor)) recorder.end(labels.truth);
  };
}
