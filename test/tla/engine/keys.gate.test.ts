import { expect, test } from "vitest";
import { present } from "../../../src/core/base/present.js";
import { Candidates } from "../../../src/tla/engine/candidates.js";
import { ImageHashes } from "../../../src/tla/engine/image-hashes.js";
import type { TlaModel } from "../../../src/tla/engine/model.js";
import { Orbits } from "../../../src/tla/engine/orbits.js";
import { compileView } from "../../../src/tla/engine/view.js";
import {
  compare,
  domainOf,
  elementsOf,
  functionFrom,
  type Heap,
  kindOf,
  type Permutation,
  setOf,
  type Value,
  valuesOf,
} from "../../../src/tla/values/index.js";
import { oneOf, seeded } from "../../support/mutations.js";
import { modelOf } from "../packed/modules.js";

/** Each variable gains and loses its model values, and `mixed` is a set or a function. */
const BODY = String.raw`CONSTANT P VARIABLES bag, mixed, owner, n
  Perms == Permutations(P)
  Init == bag = <<>> /\ mixed = {} /\ owner = {} /\ n = 0
  Next == \E p, q \in P, k \in 0..2 :
    /\ bag' = IF k = 0 THEN [m \in {m \in DOMAIN bag : m.from # p \/ m.to # q} |-> bag[m]]
              ELSE ([from |-> p, to |-> q, n |-> n] :> IF k = 1 THEN n ELSE p) @@ bag
    /\ mixed' = IF p = q THEN bag ELSE DOMAIN bag
    /\ owner' \in {{}, {p}, P}
    /\ n' = k
  small == <<owner, <<n, "text">>>>`;

function imageOf(heap: Heap, value: Value, permutation: Permutation): Value {
  const all = (values: Value[]) => values.map((each) => imageOf(heap, each, permutation));
  if (kindOf(heap, value) === "set") return setOf(heap, all(elementsOf(heap, value)));
  if (kindOf(heap, value) !== "function") return permutation.imageOf(value);
  return functionFrom(heap, all(elementsOf(heap, domainOf(heap, value))), all(valuesOf(heap, value)));
}

test.each(["<<small, <<bag, <<>>, n + 1>>, mixed>>", "<<small>>", "mixed"])(
  "the key of the view %s is its least image",
  (view) => {
    const model = modelOf(`${BODY} Seen == ${view}`, "CONSTANT P = {a, b, c} SYMMETRY Perms VIEW Seen");
    const { machine } = model as TlaModel;
    const { heap, now, next, evaluator, spec } = machine;
    const orbits = present(Orbits.of(machine));
    const hashes = new ImageHashes(heap, orbits.group, false);
    const whole = evaluator.value(evaluator.term(present(spec.view).expr));
    const [plain, reduced] = [compileView(machine, undefined), compileView(machine, orbits)];
    const random = seeded(1);
    const states: Int32Array[] = [];
    machine.initial({ state: () => states.push(now.slice()) > 0, fault: () => false });
    for (let step = 0; step < 80; step++) {
      now.set(oneOf(random, states.splice(0)));
      const value = whole();
      const row = hashes.rowOf(value);
      const [least] = orbits.group
        .map((each, at) => ({ hash: present(hashes.table[row + at]), image: imageOf(heap, value, each) }))
        .sort((one, other) => one.hash - other.hash || compare(heap, one.image, other.image));
      expect([plain.keyOf(now), reduced.keyOf(now)]).toEqual([value, least?.image]);
      machine.successors({ state: () => states.push(next.slice()) > 0, fault: () => false });
    }
  },
);

test("all images of a state have one flat key, and one least image even if all hashes collide", () => {
  const config = "CONSTANT P = {a, b, c, d, e} SYMMETRY Perms VIEW Seen";
  const { machine } = modelOf(`${BODY} Seen == <<small, bag, mixed>>`, config, { hasFlatKeys: true }) as TlaModel;
  const { heap, now, next } = machine;
  const orbits = present(Orbits.of(machine));
  const { keyOf } = compileView(machine, orbits);
  const uncached = new Candidates(heap, orbits, 120, false);
  const random = seeded(2);
  const states: Int32Array[] = [];
  machine.initial({ state: () => states.push(now.slice()) > 0, fault: () => false });
  for (let step = 0; step < 8; step++) {
    now.set(oneOf(random, states.splice(0)));
    const images = orbits.group.map((each) => now.map((value) => imageOf(heap, value, each)));
    const results = images.map((image) => {
      const tied = orbits.candidates.leastByHashes(image, new Int32Array(120));
      expect(orbits.candidates.least(image)).toBe(uncached.least(image));
      return `${keyOf(image)} ${image.map((value) => orbits.image(value, tied))}`;
    });
    expect(new Set(results).size).toBe(1);
    expect(valuesOf(heap, keyOf(now))).toHaveLength(5);
    machine.successors({ state: () => states.push(next.slice()) > 0, fault: () => false });
  }
});
