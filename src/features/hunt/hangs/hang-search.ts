import { hasEffects } from "../../../check/effects.js";
import type { Failures } from "../../../check/monitor/monitored.js";
import { withAlwaysInvariants } from "../../../check/simulation/properties.js";
import { Grace } from "../../../check/simulation/shortening/grace.js";
import { finish } from "../../../check/simulation/simulate.js";
import { isLeftOut } from "../../../core/base/shortcuts.js";
import type { LoopSource, RealLoop } from "../../../core/contracts/language/loops.js";
import type { Outline } from "../../../core/contracts/outline.js";
import { isExhaustion, type Signal } from "../../../core/contracts/time-slices.js";
import { claimOf } from "../../../core/verdict/claim-outcome.js";
import { selectClaims } from "../../../core/verdict/select-claims.js";
import { watchFailures } from "../../../core/verdict/untraced.js";
import { languageOf } from "../../../speed/language.js";
import { CompiledLoops } from "./compiled-loops.js";
import { HangJudge } from "./judge.js";
import { RisingLoops, type RisingOptions } from "./rising-loops.js";
import { shortenHang } from "./shorten-hang.js";

/*
 * The search for hangs, which a check, a hunt and a simulation share. Its sources offer loops in turns. The judge
 * confirms one, before and after it is shortened. See docs/internals/hangs.md.
 *
 *   const search = new HangSearch(model, hangClaims(model, undefined), { seed: 1 });
 *   while (!search.isOver) report(await search.advance());
 */

/** A source that has nothing to try is asked again after the others have done this much work. */
const PAUSE = 250_000;

export interface HangOptions extends RisingOptions {
  readonly signal?: Signal | undefined;
  /** Called before a hang is described. */
  readonly onFailure?: ((untraced: Failures) => void) | undefined;
}

/** Returns the selected properties, except `always p`, which other runs check as an invariant. */
export function hangClaims(model: Outline, names: readonly string[] | undefined): readonly number[] {
  const properties = selectClaims(model, names).filter((claim) => claimOf(claim, model).kind === "property");
  if (properties.length === 0 || isLeftOut("hangs") || hasEffects(model)) return [];
  const { model: walked, partial } = withAlwaysInvariants(model, properties);
  return properties.filter((claim) => claimOf(claim, walked).kind === "property" || partial.includes(claim));
}

interface Entry {
  readonly source: LoopSource<unknown>;
  work: number;
  isIdle: boolean;
}

export class HangSearch {
  /** The properties that it can refute, and has not yet. */
  claims: readonly number[];
  readonly runs: CompiledLoops<unknown>;
  readonly rising: RisingLoops<unknown>;
  readonly #judge: HangJudge<unknown>;
  readonly #entries: readonly Entry[];
  #sought = 0;

  constructor(
    given: Outline,
    claims: readonly number[],
    readonly options: HangOptions,
  ) {
    const language = languageOf(given);
    const model = language.evaluating?.apart(given) ?? given;
    const judge = new HangJudge(language.engine(model, []));
    watchFailures(judge.engine, options.onFailure);
    this.#judge = judge;
    this.claims = claims.filter((claim) => judge.mayJudge(claim));
    this.runs = new CompiledLoops(judge, this.claims, options);
    this.rising = new RisingLoops(judge, () => this.claims, options);
    this.#entries = this.#listSources().map((source) => ({ source, work: 0, isIdle: false }));
  }

  #listSources(): readonly LoopSource<unknown>[] {
    const { rising } = this;
    if (this.options.isRisingOnly) return [rising];
    return this.claims.some((claim) => this.#judge.ruleOf(claim)) ? [rising, this.runs] : [this.runs];
  }

  /** In the unit of check/agenda/work.ts. */
  get work(): number {
    return this.#sought + this.#judge.work;
  }

  get isOver(): boolean {
    const isAtLimit = this.runs.isAtLimit && this.#next.source === this.runs;
    return isAtLimit || this.claims.length === 0 || this.#entries.every(({ isIdle }) => isIdle);
  }

  get #next(): Entry {
    return this.#entries.reduce((least, each) => (each.work < least.work ? each : least));
  }

  /** Gives a turn to the source with the least work. If memory or the stack runs out, the search is over. */
  async advance(secondsLeft?: number): Promise<Failures | undefined> {
    try {
      const found = this.#seek(this.#next);
      return found && (await this.#describe(found, new Grace(this.options.signal, secondsLeft)));
    } catch (error) {
      if (!isExhaustion(error)) throw error;
      this.claims = [];
      return undefined;
    }
  }

  #seek(entry: Entry): Candidate | undefined {
    const { source } = entry;
    const before = this.work;
    let found: Candidate | undefined;
    const work = source.seek((loop) => {
      const claim = this.claims.find((each) => source.claims.includes(each) && this.#judge.refutes(each, loop));
      if (claim !== undefined) found = { source, claim, loop };
      return found !== undefined;
    });
    this.#sought += work;
    entry.isIdle = work === 0;
    entry.work += entry.isIdle ? PAUSE : this.work - before;
    return found;
  }

  /** Taking a long run again costs more than shortening it. So that is done only if the short one is no hang. */
  async #describe({ source, claim, loop }: Candidate, grace: Grace): Promise<Failures | undefined> {
    const [judge, graph] = [this.#judge, this.runs.lendGraph()];
    const short = graph ? await finish(shortenHang(loop, claim, { graph, source, grace })) : loop;
    const hang = [short, loop].find((each) => judge.refutes(claim, each) && judge.isRun(claim, each));
    if (hang === undefined) return undefined;
    const failures = await finish(judge.describe(claim, hang));
    this.claims = this.claims.filter((each) => each !== claim);
    this.runs.claims = this.claims;
    return failures;
  }
}

interface Candidate {
  readonly source: LoopSource<unknown>;
  readonly claim: number;
  readonly loop: RealLoop<unknown>;
}
