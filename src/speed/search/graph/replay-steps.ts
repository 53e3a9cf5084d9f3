import { present } from "../../../core/base/present.js";
import type { CompiledStatePredicates, EmitTarget, EmittedStatePredicates } from "../../abi/abi.js";
import { entry, type StepLog, TRUTHS_PER_WORD } from "../packed/step-log.js";
import type { GraphBlock } from "./batch.js";
import { type BlockPlan, BRANCH, truthAddress } from "./batch-code.js";

/** The steps that a search has recorded, and for each predicate of the graph its index among the log's atoms. */
export interface RecordedSteps {
  readonly log: StepLog;
  readonly predicates: readonly number[];
}

/** Undefined unless the log has all the atoms. */
export function recordedSteps(log?: StepLog, atoms?: readonly number[]): RecordedSteps | undefined {
  const predicates = atoms?.map((atom) => log?.atoms.indexOf(atom) ?? -1);
  return log && predicates?.every((index) => index >= 0) ? { log, predicates } : undefined;
}

/** Returns a model without steps, for a block that only replays. Its predicates are those of the search's code. */
export function withoutCode(model: CompiledStatePredicates): CompiledStatePredicates {
  const write = ({ module, host, base }: EmitTarget): EmittedStatePredicates => {
    const truths = present(model.atomNumbers).map((atom) => {
      const defined = module.function({ parameters: ["i32"], results: ["i32"] });
      defined.code.i32(atom).get(defined.code.parameters[0]).i32(0).call(present(host.evaluate));
      return defined;
    });
    const expand = module.function({ parameters: ["i32"], results: [] });
    return { expand, truths, actor: base, actors: 0, end: base + 8, heap: undefined };
  };
  return { ...model, mayAsk: true, write };
}

/**
 * Writes what `load`, `expand` and `truths` of a block would for `count` states from the number `first` on, from a log.
 * A numbered log gives the numbers of the targets in place of their words. Returns how many states are done: it stops
 * at one that has no entry or whose branches have no room.
 */
export function replaySteps(
  block: GraphBlock,
  { log, predicates }: RecordedSteps,
  first: number,
  count: number,
  unusedIfOpen?: ReadonlySet<number>,
) {
  const { plan, views } = block;
  const { firstStep, isNumbered } = log;
  if (isNumbered) block.loadExcluded(first, count);
  else block.load(first, count);
  const areas = predicates.map((_, predicate) => truthAddress(predicate, plan));
  const { words, bytes } = views;
  let [done, branches] = [0, 0];
  for (; done < count; done++) {
    if (bytes[plan.excluded + done] === 0) {
      const found = log.entryFrom(first + done);
      if (found === undefined || (found[entry.state] as number) >>> 0 !== first + done) break;
      const end = branches + (found[entry.branches] as number);
      if (end > plan.branches) break;
      for (let next = firstStep; branches < end; branches++) {
        writeBranch(found[next++] as number, words, plan, done, branches);
        if (isNumbered) words[(plan.numbers >>> 2) + branches] = found[next++] as number;
        else next = readTarget(found, next, words, plan, done, branches);
      }
      for (let predicate = 0; predicate < areas.length; predicate++) {
        const index = predicates[predicate] as number;
        const word = found[entry.truths + Math.floor(index / TRUTHS_PER_WORD)] as number;
        bytes[(areas[predicate] as number) + done] = (word >>> (2 * index)) & 3;
      }
    }
    words[(plan.ends >>> 2) + done] = branches;
  }
  words[plan.found >>> 2] = branches;
  for (let at = 0; at < done; at++) {
    if (views.bytes[plan.excluded + at] === 0) continue;
    if (isNumbered) block.loadStates(first + at, 1, at);
    block.evaluateIn(at, unusedIfOpen);
  }
  return done;
}

/** Writes a branch of the state with the index `at`. It has a target of its own. */
function writeBranch(actor: number, words: Int32Array, plan: BlockPlan, at: number, branch: number): void {
  const out = (plan.out + BRANCH * branch) >>> 2;
  words[out] = branch + 1;
  words[out + 1] = actor;
  words[(plan.records + branch * (plan.state + 8) + plan.state + 4) >>> 2] = at;
}

/** Reads the target at the index `from` of an entry, whose state has the index `at`. Returns the index after it. */
function readTarget(found: Int32Array, from: number, words: Int32Array, plan: BlockPlan, at: number, branch: number) {
  const [state, target] = [(plan.states + at * plan.state) >>> 2, (plan.targets + branch * plan.state) >>> 2];
  let next = from;
  words[target + 2 * plan.words64 - 1] = 0;
  for (let word = 0, mask = 0; word < plan.words; word++) {
    if ((word & 31) === 0) mask = found[next++] as number;
    words[target + word] = (mask & (1 << word) ? found[next++] : words[state + word]) as number;
  }
  return next;
}
