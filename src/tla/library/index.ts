import { Apalache, Option, Variants } from "./apalache.js";
import { Bags, BagsExt } from "./bags.js";
import { CSV } from "./data/csv.js";
import { IOUtils } from "./data/io-utils.js";
import { Json } from "./data/json.js";
import { _Replay } from "./data/replay.js";
import { GraphViz, SVG } from "./formats.js";
import { Graphs, Relation, UndirectedGraphs, VectorClocks } from "./graphs.js";
import type { LibraryModule, Native } from "./native.js";
import { Bitwise, Combinatorics, DyadicRationals, Integers, Naturals, Reals, RealTime, Statistics } from "./numbers.js";
import { proofModules } from "./proofs.js";
import { Sequences } from "./sequences.js";
import { SequencesExt } from "./sequences-ext.js";
import { FiniteSets, FiniteSetsExt, Folds, Functions, Quorum } from "./sets.js";
import { _Possible, Randomization, ShiViz, TLC, TLCExt, Toolbox } from "./tlc.js";

export { missingVariable } from "./data/errors.js";
export { NumberPlaces, type PlaceKey } from "./data/number-places.js";
export { DataStore } from "./data/store.js";
export type { ArgumentKind, Deferred, Hooks, Native, NativeContext, Operator } from "./native.js";
export { UNREAD_WRITE } from "./tlc.js";

const standard = {
  _Possible,
  _Replay,
  Bags,
  FiniteSets,
  Integers,
  Json,
  Naturals,
  Randomization,
  Reals,
  RealTime,
  Sequences,
  TLC,
  TLCExt,
  Toolbox,
};

const community = {
  Apalache,
  BagsExt,
  Bitwise,
  Combinatorics,
  CSV,
  DyadicRationals,
  FiniteSetsExt,
  Folds,
  Functions,
  Graphs,
  GraphViz,
  IOUtils,
  Option,
  Quorum,
  Relation,
  SequencesExt,
  ShiViz,
  Statistics,
  SVG,
  UndirectedGraphs,
  Variants,
  VectorClocks,
};

const modules = new Map<string, LibraryModule>(Object.entries({ ...standard, ...community, ...proofModules }));

export const libraryNames: readonly string[] = [...modules.keys()];

/** Returns the TLA+ text of a built-in module. A definition whose body is the word `NATIVE` has a `Native`. */
export function libraryModule(name: string): string | undefined {
  const found = modules.get(name);
  return found && `---- MODULE ${name} ----${found.body}====\n`;
}

/** True for the modules that come with TLC. */
export function isStandardModule(name: string): boolean {
  return Object.hasOwn(standard, name);
}

/** What a community module extends now, and instantiated as `LOCAL` in the release of December 2024. */
const ONCE_LOCAL: ReadonlyMap<string, string> = new Map([
  ["FiniteSetsExt", "Integers FiniteSets"],
  ["Functions", "Integers Folds"],
  ["Graphs", "Naturals Sequences FiniteSets SequencesExt Relation"],
  ["Relation", "Naturals FiniteSets"],
  ["SequencesExt", "Sequences Naturals FiniteSets FiniteSetsExt Folds Functions Bags TLC"],
]);

/** True if only some releases of a built-in module export the names of a module that it extends. */
export function isOptionalBase(module: string, base: string): boolean {
  return ONCE_LOCAL.get(module)?.split(" ").includes(base) ?? false;
}

export function nativeOf(module: string, name: string): Native | undefined {
  const natives = modules.get(module)?.natives;
  return natives !== undefined && Object.hasOwn(natives, name) ? natives[name] : undefined;
}
