import { attempt, metered } from "../../../check/simulation/shortening/by-likeness.js";
import type { Grace } from "../../../check/simulation/shortening/grace.js";
import { present } from "../../../core/base/present.js";
import { PLAIN_DRAW } from "../../../core/contracts/draws.js";
import type { LoopSource, RealLoop } from "../../../core/contracts/language/loops.js";
import type { TimeSliced } from "../../../core/contracts/time-slices.js";
import type { Stop } from "../../../speed/search/walk/likeness/ground.js";
import { Shortener } from "../../../speed/search/walk/likeness/shorten.js";
import type { RunGraph, RunState } from "./run-graph.js";

/*
 * Shortens the prefix and the loop of a hang together, as one run. A trial leaves steps out, and counts if its end is
 * still a hang. For example, two elections that only precede a lost retry vanish, and so does a process that merely
 * circles beside it. The judge has to confirm the result.
 */

/** The seconds of grace after which the trials end. */
const GRACE_SECONDS = 3;

/** This much of `HangJudge.work` takes about as long as a unit of `Ground.work`. */
const JUDGED_PER_WORK = 16;

export function* shortenHang<S>(
  given: RealLoop<S>,
  claim: number,
  { graph, source, grace }: { graph: RunGraph<S>; source: LoopSource<S>; grace: Grace },
): TimeSliced<RealLoop<S>> {
  const { ground } = graph;
  const pathOf = (run: readonly Stop[]) => run.flatMap(({ words }) => (words ? graph.nodeOf(words) : []));
  const statesOf = (path: readonly RunState<S>[]) => path.map((node) => graph.stateOf(node));
  const rises = (round: readonly RunState<S>[]): boolean => source.close?.(statesOf(round), 0) !== undefined;
  const workOfTests = (): number => graph.work + graph.judge.work / JUDGED_PER_WORK;
  const isMet = (run: readonly Stop[], start: number): boolean => {
    const [before, path] = [workOfTests(), pathOf(run)];
    const [first, last] = [present(path[start]), present(path.at(-1))];
    // Reading states is costly, and the two ends refute most loops. No trial leaves a constraint.
    const isLoop = first === last || (rises([first, last]) && rises(path.slice(start)));
    const isHang = isLoop && graph.seemsHang({ states: path, start }, [claim]);
    ground.work += workOfTests() - before + run.length / 8;
    return isHang;
  };
  const shortener = new Shortener(ground, { start: given.start, mayRise: source.close !== undefined, isMet });
  const path = attempt(ground, () => graph.follow(given.states), []);
  if (path.length < given.states.length) return given;
  const run = [undefined, ...path].map((node) => ({ words: node?.words, draw: PLAIN_DRAW }));
  const isIntact = (yield* grace.allow(metered(ground, shortener.shorten(run)), GRACE_SECONDS)) !== false;
  const read = () => shortener.run && { states: statesOf(pathOf(shortener.run)), start: shortener.start };
  return (isIntact && attempt(ground, read, undefined)) || given;
}
