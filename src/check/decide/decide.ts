import { quoteForShell } from "../../core/base/advised-command.js";
import type { PlusCalUsed, Renewed } from "../../core/base/pluscal.js";
import { present } from "../../core/base/present.js";
import type { Span } from "../../core/base/source.js";
import { type Combination, combinationError, formatCombination } from "../../core/contracts/language/combinations.js";
import type { Outline } from "../../core/contracts/outline.js";
import type { Gap } from "../../core/contracts/remarks/gap.js";
import type { Status } from "../../core/contracts/result.js";
import { languageOf } from "../../speed/language.js";
import { startClock } from "../clock.js";
import { type Decision, isWorse } from "./decision.js";
import { recall } from "./recall.js";
import { type Outcome, type Policy, type Row, takeTurns } from "./turns.js";
import type { Result, Values, Way } from "./way.js";

/*
 * The one way to a verdict, for every host. A search sees one model, but a user asks about all that the text says:
 * each value of `with N in 2..4`, a PlusCal algorithm and also its differing translation, and the words that a warning
 * says have no effect. The host lends only the search:
 *
 *   const { status, result } = await decide(compilation, CHECKS, { run: (model) => check(model) });
 *
 * See docs/internals/decide.md.
 */

/** It has a model, or only its `combinations`. */
export interface Compiled<C> {
  readonly model: Outline | undefined;
  readonly combinations?: readonly Combination[] | undefined;
  readonly excludedBy?: Span | undefined;
  readonly renewed?: Renewed<C> | undefined;
}

export interface Host<C, R> extends Policy {
  /** Searches one model. It may return undefined for an algorithm, which then stays undecided. */
  run(model: Outline, visit: Visit<C, R>): Promise<R | undefined>;
  /** Compiles one combination, and throws its errors. Without this, a model with several values is refused. */
  readonly compile?: ((values: Combination) => Promise<C>) | undefined;
  /** The constants whose values `run` covers at once, as a proof does. */
  readonly varying?: readonly string[] | undefined;
}

export interface Visit<C, R> {
  readonly compilation: C;
  /** Its part of the time limit. */
  readonly seconds: number | undefined;
  /** The number of earlier turns of this combination. */
  readonly turns: number;
  readonly hasOtherVersion: boolean;
  /** Present for an algorithm: the result of its translation. */
  readonly ofFile: R | undefined;
  /** Returns what the verdict on this combination would be if the search ended with a result. */
  conclude(result: R): Decision<C, R>;
}

/** @throws CallError E0769 if the host cannot visit several values, or if the assumptions exclude all */
export async function decide<C extends Compiled<C>, R extends Result>(
  compiled: C,
  way: Way<R>,
  host: Host<C, R>,
): Promise<Decision<C, R>> {
  const { combinations } = compiled;
  if (combinations && way.values && host.compile) return visitValues(combinations, way, way.values, host);
  refuseSeveral(compiled, host.varying);
  return visitVersions(compiled, way, host, 0);
}

/** @throws CallError E0769 if a constant that is not among `varying` has several values */
export function refuseSeveral(
  { model, combinations = model?.combinations }: Compiled<unknown>,
  varying: readonly string[] = [],
): void {
  const [first = {}] = combinations ?? [];
  const name = Object.keys(first).find((each) => !varying.includes(each));
  if (name === undefined) return;
  const allowed = model && languageOf(model).instance(model).given[name];
  const example = quoteForShell(`${name}=${allowed ?? first[name]}`);
  const hint = `choose one, as in \`--const ${example}\`. The commands \`check\` and \`test\` try each`;
  throw combinationError(`the model gives \`${name}\` several values, and only one can be used here`, hint);
}

async function visitValues<C extends Compiled<C>, R extends Result>(
  combinations: readonly Combination[],
  way: Way<R>,
  { isOutOfTime, compareHolding, withVerdicts }: Values<R>,
  host: Host<C, R>,
): Promise<Decision<C, R>> {
  const decisions = new Map<Combination, Decision<C, R>>();
  const { rows } = await takeTurns(combinations, host, async ({ values, turns, beginSearch }): Promise<Outcome> => {
    const compiled = await present(host.compile)(values);
    if (compiled.excludedBy !== undefined) return { status: "skipped" };
    const decision = await visitVersions(compiled, way, { ...host, seconds: beginSearch() }, turns);
    decisions.set(values, decision);
    // A model can be large, so only one of those that hold stays.
    const holding = [...decisions].filter(([, { status }]) => status === "holds");
    const [, lesser] = holding.toSorted(([, one], [, other]) => compareHolding(one.result, other.result));
    if (lesser !== undefined) decisions.delete(lesser[0]);
    const { status, result } = decision;
    return recall({ status, isOutOfTime: status === "incomplete" && isOutOfTime(result) });
  });

  const [shown, { result, compilation }] = [...decisions].reduce((worst, each) =>
    isWorse(each[1].status, worst[1].status) ? each : worst,
  );
  const verdicts = rows.map(({ values, outcome }) => {
    const status = outcome === undefined || outcome.status === "error" ? "not checked" : outcome.status;
    return { constants: values, status, ...(values === shown && { isShown: true as const }) } as const;
  });
  const gaps = way.statusOf(result) === "holds" ? listUnvisited(rows) : [];
  const results = new Map([...decisions].map(([values, each]) => [values, each.result]));
  return conclude(withVerdicts(way.withhold(result, gaps), verdicts, results), compilation, way);
}

function listUnvisited(rows: readonly Row<Outcome>[]): readonly Gap[] {
  const { values } = rows.find(({ outcome }) => outcome === undefined) ?? {};
  if (values === undefined) return [];
  const reason = `the check ended before ${formatCombination(values)}`;
  return [{ code: "values not checked", reason, repair: "Let it run longer." }];
}

async function visitVersions<C extends Compiled<C>, R extends Result>(
  compiled: C,
  way: Way<R>,
  host: Host<C, R>,
  turns: number,
): Promise<Decision<C, R>> {
  const { renewed } = compiled;
  const clock = startClock(host);
  const asWritten = (result: R, { model }: C): R => way.withhold(result, model?.misreadings ?? []);
  const join = (file: R, algorithm?: R) => joinVersions(compiled, way, file, algorithm, host.seconds);
  const visit = { turns, hasOtherVersion: renewed !== undefined };

  const afterFile = (result: R) => join(asWritten(result, compiled));
  const first = { ...visit, compilation: compiled, seconds: host.seconds, ofFile: undefined, conclude: afterFile };
  const ofFile = asWritten(present(await host.run(present(compiled.model), first)), compiled);
  if (renewed === undefined || !way.versions?.mayGoOn(ofFile)) return join(ofFile);

  const { compilation } = renewed;
  const afterBoth = (result: R) => join(ofFile, asWritten(result, compilation));
  const second = { ...visit, compilation, seconds: clock.secondsLeft(), ofFile, conclude: afterBoth };
  const ofAlgorithm = await host.run(present(compilation.model), second);
  return ofAlgorithm === undefined ? join(ofFile) : afterBoth(ofAlgorithm);
}

const UNVISITED_ALGORITHM: Gap = {
  code: "algorithm not checked",
  reason: "the algorithm differs from its translation, and was not checked",
  repair: "Translate it again with `everystep pcal`, or choose with `--pluscal algorithm` or `--pluscal file`.",
};

function joinVersions<C extends Compiled<C>, R extends Result>(
  compiled: C,
  way: Way<R>,
  ofFile: R,
  ofAlgorithm: R | undefined,
  seconds: number | undefined,
): Decision<C, R> {
  const { renewed } = compiled;
  const files = renewed?.files ?? compiled.model?.tla?.differingAlgorithms;
  if (files === undefined) return conclude(ofFile, compiled, way);
  const file = way.statusOf(ofFile);
  if (renewed === undefined || ofAlgorithm === undefined) {
    const open = way.withhold(ofFile, file === "holds" ? [UNVISITED_ALGORITHM] : []);
    return conclude(withVersions(open, files, file, "incomplete"), compiled, way);
  }

  // An algorithm may break no claim, but have no value without the edits of its translation.
  const { listErrors, join } = present(way.versions);
  const errors = listErrors(ofAlgorithm);
  if (errors.length > 0 && errors.every(({ kind }) => renewed.excusedFaults.includes(kind)))
    return conclude(amended(ofFile, files, { error: errors[0]?.message }), compiled, way);

  const algorithm = way.statusOf(ofAlgorithm);
  const isRenewed = isWorse(algorithm, file);
  const [worse, other] = isRenewed ? [ofAlgorithm, ofFile] : [ofFile, ofAlgorithm];
  const result = withVersions(join(worse, other, { isRenewed, seconds }), files, file, algorithm);
  return conclude(result, isRenewed ? renewed.compilation : compiled, way);
}

export function withVersions<R extends Result>(result: R, files: readonly string[], file: Status, algorithm: Status) {
  return amended(result, files, { verdicts: { file, algorithm } });
}

function amended<R extends Result>(result: R, files: readonly string[], more: Partial<PlusCalUsed>): R {
  if (result.pluscal === undefined) return result;
  return {
    ...result,
    pluscal: result.pluscal.map((each) => (files.includes(each.file) ? { ...each, ...more } : each)),
  };
}

function conclude<C, R>(result: R, compilation: C, way: Way<R>): Decision<C, R> {
  return recall({ status: way.statusOf(result), result: recall(result), compilation });
}
