import type { CompiledStatePredicates } from "../../compiler/abi/abi.js";
import type { Atom } from "../../compiler/abi/parts.js";
import type { TlaAtom } from "../temporal/atoms.js";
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
  return {
    isHosted: true,
    eagerPredicates: atoms.length,
    hasLoops: layoutOf(packed.spec, packed.options).isKeyed,
    write(target) {
      const stubs = new Stubs(target, packed);
      const actor = stubs.allocate(4);
      const parameters: GraphParameters = { actor, atoms: atoms.map((atom) => (atom as TlaAtom).index) };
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

export function graphProgram(host: Host, parameters: GraphParameters): readonly Operation[] {
  const { machine, views } = host;
  const { heap } = machine;
  const { atoms, actors } = livenessOf(machine);
  const ids: Value[] = [];
  const idOf = (actor: number): Value => {
    const marks = actors.marksOf(actor).map((mark) => fromInteger(heap, mark));
    return tupleOf(heap, marks);
  };
  const visitor = host.visitor(() => {
    const actor = actors.ofStep();
    ids[actor] ??= idOf(actor);
    views.put(parameters.actor, ids[actor]);
  });
  const expand: Operation = (state) => {
    host.load(state);
    machine.successors(visitor);
    return 0;
  };
  const truths = parameters.atoms.map((atom): Operation => {
    const code = atoms.code(atom);
    return (state) => {
      host.load(state);
      return host.truth(code);
    };
  });
  return [expand, ...truths];
}
