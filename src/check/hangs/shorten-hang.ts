import { present } from "../../base/present.js";
import { PLAIN_DRAW } from "../../engine/draws.js";
import type { LoopSource, RealLoop } from "../../engine/language/loops.js";
import type { TimeSliced } from "../../engine/time-slices.js";
import type { Stop } from "../../search/rarity/ground.js";
import { Shortener } from "../../search/rarity/shorten.js";
import { attempt, metered } from "../simulation/shortening/by-likeness.js";
import type { Grace } from "../simulation/shortening/grace.js";
import type { RunGraph } from "./run-graph.js";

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
  const hangIn = (run: readonly Stop[]): (() => RealLoop<S>) | undefined => {
    const path = run.flatMap(({ words }) => (words ? graph.nodeOf(words) : []));
    const read = () => path.map((node) => graph.stateOf(node));
    const states = source.close && read();
    for (let start = path.length - 1; start >= 0; start--) {
      const isEqual = path[start] === path.at(-1);
      const alike = isEqual ? undefined : states && source.close?.(states, start);
      if ((isEqual || alike) && graph.seemsHang({ states: path, start }, [claim]))
        return () => alike ?? { states: read(), start };
    }
    return undefined;
  };
  const workOfTests = (): number => graph.work + graph.judge.work / JUDGED_PER_WORK;
  const shortener = new Shortener(ground, (run) => {
    const before = workOfTests();
    const isHang = hangIn(run) !== undefined;
    ground.work += workOfTests() - before + run.length / 8;
    return isHang;
  });
  const path = attempt(ground, () => graph.follow(given.states), []);
  if (path.length < given.states.length) return given;
  const run = [undefined, ...path].map((node) => ({ words: node?.words, draw: PLAIN_DRAW }));
  const isIntact = (yield* grace.allow(metered(ground, shortener.shorten(run)), GRACE_SECONDS)) !== false;
  const read = () => hangIn(present(shortener.run))?.();
  return (isIntact && shortener.run && attempt(ground, read, undefined)) || given;
}
