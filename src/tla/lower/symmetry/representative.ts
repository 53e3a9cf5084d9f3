import { present } from "../../../core/base/present.js";
import { Unsupported } from "../../../core/contracts/language/unsupported.js";
import type { ModuleContext } from "../../../speed/compiler/context/module-context.js";
import type { Callee } from "../../../speed/wasm/function-builder.js";
import { Orbits } from "../../engine/orbits.js";
import type { Heap } from "../../values/index.js";
import type { UnrolledCode } from "../code.js";
import type { Place } from "../shapes/places.js";
import { mayMove, StateAt } from "./cells.js";
import { PlaceHashes } from "./hashes.js";
import { bitTargets, defineImage, type Permuted } from "./images.js";
import { defineIsLess } from "./order.js";

/*
 * `Orbits.least` on cells. It selects the same state of each orbit, so a lowered search visits the same states in the
 * same order, and the evaluator can replay its paths.
 */

/** The most permutations times bits of a state. The tables have about two words for each. */
const MAX_TABLE = 1 << 20;
/** Only integers of 31 bits are their own hashes. */
const MAX_INTEGER = 2 ** 30 - 1;

/**
 * Returns what writes `representative(frame)`, which replaces an unpacked state by the representative of its orbit.
 *
 * @param order the indices of the variables, as they are compared
 * @throws Unsupported
 */
export function representativeOf(
  { machine, layout, places: all }: Pick<UnrolledCode, "machine" | "layout" | "places">,
  order: readonly number[],
): (context: ModuleContext) => Callee {
  const orbits = present(Orbits.of(machine));
  const span = machine.spec.symmetry?.span;
  if (orbits.group.length * 32 * layout.words > MAX_TABLE)
    throw new Unsupported("a `SYMMETRY` with this many permutations", span);
  const places = order.map((at) => present(all[at])).filter((place) => mayMove(orbits, place));
  if (places.some(hasLargeIntegers)) throw new Unsupported("a `SYMMETRY` of values with integers of 32 bits", span);
  const permuted = { orbits, places, targets: bitTargets(orbits, places, layout) };
  return (context) => defineRepresentative(context, machine.heap, permuted);
}

function hasLargeIntegers({ shape: { low, high }, entries }: Place): boolean {
  return Math.max(-low, high) > MAX_INTEGER || [...entries.values()].some(({ place }) => hasLargeIntegers(place));
}

function defineRepresentative(context: ModuleContext, heap: Heap, permuted: Permuted): Callee {
  const { layout } = context;
  const { orbits, places } = permuted;
  const newState = (): StateAt => new StateAt(layout, context.allocate(4 * layout.words));
  const [source, best, other] = [newState(), newState(), newState()];
  const words = [...new Array(layout.words).keys()];
  const kept = context.allocate(4 * orbits.group.length);
  const [keepLeast, image] = [defineKeepLeast(context, kept), defineImage(context, permuted, source)];
  const isLess = defineIsLess(context, heap, places, other, best);
  const hashes = new PlaceHashes(context, orbits, source);
  const defined = context.function(["i32"], []);
  const { code } = defined;
  const [frame] = code.parameters;
  const [candidates, count, row, at] = code.locals("i32", "i32", "i32", "i32");
  for (const word of words)
    code
      .i32(source.address)
      .get(frame)
      .memory("i32.load", 4 * word)
      .memory("i32.store", 4 * word);
  code.i32(context.storeWords(Uint32Array.from(orbits.group.keys()))).set(candidates);
  code.i32(orbits.group.length).set(count);
  code.block("none", (decided) => {
    for (const place of places) {
      hashes.pushRow(code, place).tee(row);
      code.if("none", () =>
        code.get(row).get(candidates).get(count).call(keepLeast).set(count).i32(kept).set(candidates),
      );
      code.get(count).i32(1).op("i32.eq").brIf(decided);
    }
  });
  code.get(candidates).memory("i32.load").tee(at);
  code.if(
    "none",
    () => code.get(at).i32(best.address).call(image),
    () => best.copy(code, source),
  );
  code.for(at, 1, count, () => {
    code.get(at).elementAddress(4, candidates).memory("i32.load").i32(other.address).call(image).i32(0);
    for (const word of words) other.pushWord(best.pushWord(code, word), word).op("i32.xor", "i32.or");
    code.if("none", () => code.call(isLess).if("none", () => best.copy(code, other)));
  });
  for (const word of words) best.pushWord(code.get(frame), word).memory("i32.store", 4 * word);
  return defined;
}

/** `keepLeast(row, candidates, count) → count` lists at `kept` the permutations with the least hash. */
function defineKeepLeast(context: ModuleContext, kept: number): Callee {
  return context.define("keep least", ["i32", "i32", "i32"], ["i32"], ({ code }, row, candidates, count) => {
    const [least, length, at, candidate, hash] = code.locals("i32", "i32", "i32", "i32", "i32");
    code.i32(0x7fff_ffff).set(least);
    // No branch depends on a hash: it could not be predicted.
    code.for(at, 0, count, () => {
      code.get(at).elementAddress(4, candidates).memory("i32.load").tee(candidate);
      code.elementAddress(4, row).memory("i32.load").set(hash);
      code.i32(0).get(length).get(hash).get(least).op("i32.lt_s", "select").tee(length);
      code.elementAddress(4, kept).get(candidate).memory("i32.store");
      code.get(length).get(hash).get(least).op("i32.le_s", "i32.add").set(length);
      code.get(hash).get(least).get(hash).get(least).op("i32.lt_s", "select").set(least);
    });
    code.get(length);
  });
}
