import { Expander } from "../../src/features/cluster/expander.js";
import { SleepSets } from "../../src/speed/compiler/steps/sleep-sets.js";
import { FlatQueue } from "../../src/speed/search/archive/flat-queue.js";
import { KeySet } from "../../src/speed/search/archive/key-set.js";
import { MaskedCache } from "../../src/speed/search/caches/masked-cache.js";
import { TransitionCache } from "../../src/speed/search/caches/transition-cache.js";
import { Block, GraphBlock } from "../../src/speed/search/graph/batch.js";
import { GraphBuilder } from "../../src/speed/search/graph/build-graph.js";
import { StateJoin } from "../../src/speed/search/graph/state-join.js";
import { EdgeBuffer } from "../../src/speed/search/graph/worker.js";
import { Archive } from "../../src/speed/search/packed/archive.js";
import { DelayedDuplicates } from "../../src/speed/search/packed/delayed-duplicates.js";
import { StepLog } from "../../src/speed/search/packed/step-log.js";
import { ValueBudget } from "../../src/speed/search/packed/value-budget.js";
import { Workers } from "../../src/speed/search/packed/workers.js";
import { PagedList } from "../../src/speed/search/storage/paged-list.js";
import { RunFile } from "../../src/speed/search/visited/run-file.js";
import { Shard } from "../../src/speed/search/visited/shard.js";
import { CompiledWalker } from "../../src/speed/search/walk/compiled-walker.js";
import { WalksAhead } from "../../src/speed/search/walk/walks-ahead.js";
import { Border } from "../../src/tla/evaluate/scratch/border.js";
import { SharedAction } from "../../src/tla/evaluate/solving/shared-action.js";
import { Memo } from "../../src/tla/memo/memo.js";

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
