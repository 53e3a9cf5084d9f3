import { Unsupported } from "../../../core/contracts/language/unsupported.js";
import type { ModuleContext } from "../../../speed/compiler/context/module-context.js";
import type { Layout } from "../../../speed/compiler/layout/state-layout.js";
import type { Callee, Code, Local } from "../../../speed/wasm/function-builder.js";
import type { Orbits } from "../../engine/orbits.js";
import type { Value } from "../../values/index.js";
import type { Cell, Place } from "../shapes/places.js";
import { bitOf, forEachBit, mayMove, StateAt, widthOf } from "./cells.js";

/* The image of a lowered state: the model values in its tags are renamed, and then its bits change places. */

/**
 * Returns where each bit of a state goes, by permutation.
 *
 * @throws Unsupported if the image of some state has no encoding
 */
export function bitTargets(orbits: Orbits, places: readonly Place[], layout: Layout): Uint32Array {
  const bits = 32 * layout.words;
  const targets = new Uint32Array(orbits.group.length * bits).map((_, at) => at % bits);
  for (let permutation = 1; permutation < orbits.group.length; permutation++) {
    const image = (value: Value): Value => orbits.image(value, permutation);
    const moveCell = (from: Cell | undefined, to: Cell | undefined): void => {
      if (from?.low !== to?.low || from?.high !== to?.high) throw notSymmetric();
      if (from === undefined || to === undefined) return;
      for (let at = 0; at < widthOf(from); at++)
        targets[permutation * bits + bitOf(layout, from) + at] = bitOf(layout, to) + at;
    };
    const move = (from: Place, to: Place | undefined): void => {
      if (to === undefined || from.functionTag !== to.functionTag || from.setTag !== to.setTag) throw notSymmetric();
      for (const [atom, tag] of from.atomTags)
        if (to.atomTags.get(atom) !== tag || !to.atomTags.has(image(atom))) throw notSymmetric();
      moveCell(from.tag, to.tag);
      moveCell(from.length, to.length);
      for (const [element, bit] of from.bits) moveCell(bit, to.bits.get(image(element)));
      for (const [key, { flag, place }] of from.entries) {
        const entry = to.entries.get(image(key));
        moveCell(flag, entry?.flag);
        move(place, entry?.place);
      }
    };
    for (const place of places) move(place, place);
  }
  return targets;
}

function notSymmetric(): Unsupported {
  return new Unsupported("a variable whose shape is not symmetric", undefined);
}

export interface Permuted {
  readonly orbits: Orbits;
  /** The variables that a permutation may change. */
  readonly places: readonly Place[];
  /** See `bitTargets`. */
  readonly targets: Uint32Array;
}

/** `image(permutation, into)` writes the image of `source` to another address. */
export function defineImage(context: ModuleContext, permuted: Permuted, source: StateAt): Callee {
  const { layout } = source;
  const defined = context.function(["i32", "i32"], []);
  const { code } = defined;
  const [permutation, into] = code.parameters;
  const [row, target, address] = code.locals("i32", "i32", "i32");
  const renamed = new StateAt(layout, context.allocate(4 * layout.words));
  renamed.copy(code, source);
  writeRenaming(code, context, permuted, renamed, permutation);
  const moved = movedBits(permuted.targets, layout.words);
  for (const [word, mask] of moved.entries())
    renamed
      .pushWord(code.get(into), word)
      .i32(~mask)
      .op("i32.and")
      .memory("i32.store", 4 * word);
  code
    .get(permutation)
    .elementAddress(128 * layout.words, context.storeWords(permuted.targets))
    .set(row);
  for (const [word, mask] of moved.entries()) {
    forEachBit(renamed.pushWord(code, word).i32(mask).op("i32.and"), () => {
      code.elementAddress(4, row).memory("i32.load", 128 * word);
      code.tee(target).i32(5).op("i32.shr_u").elementAddress(4, into).tee(address);
      code.get(address).memory("i32.load").i32(1).get(target).op("i32.shl", "i32.or").memory("i32.store");
    });
  }
  return defined;
}

function movedBits(targets: Uint32Array, words: number): Int32Array {
  const masks = new Int32Array(words);
  targets.forEach((target, at) => {
    if (target !== at % (32 * words)) masks[target >> 5] = (masks[target >> 5] as number) | (1 << target);
  });
  return masks;
}

/** An unused tag stays, though it looks like the first atom. */
function writeRenaming(
  code: Code,
  context: ModuleContext,
  { orbits, places }: Permuted,
  state: StateAt,
  permutation: Local,
): void {
  const index = code.local("i32");
  const tables = new Map<string, number>();
  const renameTag = ({ tag, shape: { atoms, high } }: Place): void => {
    const table = tables.getOrInsertComputed(atoms.join(), () => context.storeWords(tagDistances(orbits, atoms)));
    const bit = bitOf(state.layout, tag);
    state.push(code, tag, high + 1).tee(index);
    code.i32(atoms.length).op("i32.lt_u");
    code.if("none", () => {
      state.pushWord(code.i32(state.address + 4 * (bit >> 5)), bit >> 5);
      code.get(permutation).elementAddress(atoms.length, index).elementAddress(4, table).memory("i32.load");
      code.i32(bit).op("i32.shl", "i32.add").memory("i32.store");
    });
  };
  const rename = (place: Place): void => {
    if (!mayMove(orbits, place)) return;
    if (place.shape.atoms.some((atom) => orbits.isMoved(atom))) renameTag(place);
    state.ifTag(code, place, place.functionTag, () =>
      state.forEachEntry(code, place, (_, entry) => rename(entry.place)),
    );
  };
  places.forEach(rename);
}

/** Returns what each permutation adds to the tag of each atom. */
function tagDistances(orbits: Orbits, atoms: readonly Value[]): Uint32Array {
  const distances = (permutation: number) =>
    atoms.map((atom, at) => atoms.indexOf(orbits.image(atom, permutation)) - at);
  return Uint32Array.from([...orbits.group.keys()].flatMap(distances));
}
