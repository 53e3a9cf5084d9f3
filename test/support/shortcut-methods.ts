import { FlatQueue } from "../../src/search/archive/flat-queue.js";
import { KeySet } from "../../src/search/archive/key-set.js";
import { MaskedCache } from "../../src/search/caches/masked-cache.js";
import { TransitionCache } from "../../src/search/caches/transition-cache.js";
import { Expander } from "../../src/search/cluster/expander.js";
import { Block, GraphBlock } from "../../src/search/graph/batch.js";
import { GraphBuilder } from "../../src/search/graph/build-graph.js";
import { StateJoin } from "../../src/search/graph/state-join.js";
import { EdgeBuffer } from "../../src/search/graph/worker.js";
import { Archive } from "../../src/search/packed/archive.js";
import { DelayedDuplicates } from "../../src/search/packed/delayed-duplicates.js";
import { StepLog } from "../../src/search/packed/step-log.js";
import { ValueBudget } from "../../src/search/packed/value-budget.js";
import { Workers } from "../../src/search/packed/workers.js";
import { PagedList } from "../../src/search/storage/paged-list.js";
import { RunFile } from "../../src/search/visited/run-file.js";
import { Shard } from "../../src/search/visited/shard.js";
import { CompiledWalker } from "../../src/search/walk/compiled-walker.js";
import { WalksAhead } from "../../src/search/walk/walks-ahead.js";
import { Border } from "../../src/tla/evaluate/scratch/border.js";
import { SharedAction } from "../../src/tla/evaluate/solving/shared-action.js";
import { Memo } from "../../src/tla/memo/memo.js";
import { SleepSets } from "../../src/typed/compiler/steps/sleep-sets.js";

export interface ShortcutMethod {
  readonly prototype: object;
  readonly name: string;
  /** True if only a call with a truthy result counts. */
  readonly needsResult: boolean;
}

function callOf<T extends object>({ prototype }: { prototype: T }, name: keyof T & string): ShortcutMethod {
  return { prototype, name, needsResult: false };
}

function resultOf<T extends object>({ prototype }: { prototype: T }, name: keyof T & string): ShortcutMethod {
  return { prototype, name, needsResult: true };
}

/** For each shortcut, a method that only it calls. A method that writes code shows that the code has the shortcut. */
export const SHORTCUTS = {
  "cached transitions": callOf(TransitionCache, "forEachState"),
  cluster: callOf(Expander, "search"),
  "compiled walks": callOf(CompiledWalker, "move"),
  "delayed duplicates": callOf(DelayedDuplicates, "restore"),
  "dropped values": callOf(Archive, "dropValues"),
  "evicted pages": callOf(PagedList, "onEvict"),
  "graph workers": callOf(EdgeBuffer, "stepTargets"),
  "growing graph": callOf(GraphBuilder, "grow"),
  "interned walks": callOf(CompiledWalker, "copyFrom"),
  "joined states": callOf(StateJoin, "find"),
  "loaded archive": callOf(KeySet, "load"),
  "masked cache": callOf(MaskedCache, "lookUp"),
  memo: callOf(Memo, "record"),
  "narrow levels": callOf(Shard, "probeFew"),
  "parked records": callOf(ValueBudget, "relieveInBatch"),
  "restarted code": { prototype: GraphBlock.prototype, name: "clearHeap", needsResult: false },
  "scratch heap": callOf(Border, "term"),
  "shared actions": callOf(SharedAction, "instance"),
  "shared archive": callOf(FlatQueue, "appendForms"),
  "shared batches": resultOf(Workers, "shareIfWide"),
  "sleep sets": callOf(SleepSets, "entryOf"),
  "states on disk": callOf(RunFile, "read"),
  "step log": resultOf(StepLog, "entryFrom"),
  "steps taken again": callOf(Block, "expand"),
  "walks ahead": resultOf(WalksAhead, "find"),
};
