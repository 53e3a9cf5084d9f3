import type { Deadline } from "../../deadline.js";
import type { Size } from "../../problem.js";
import { announce, isSmall, type ProofState } from "../../proof-state.js";
import type { ProofVerdict } from "../../result.js";
import type { Stage } from "../../schedule.js";
import { maySearch } from "../../search-stage.js";
import type { ProgressStage } from "../progress-stage.js";
import { describeFairness, fairSourcesOf } from "../rule/fairness.js";
import { blockOf, meansDeadlock } from "../rule/rule.js";
import { checkCompletely } from "./check-property.js";
import { instanceOf } from "./instances.js";
import { firstAmong, LassoSearch } from "./lasso-search.js";

/*
 * A behaviour that violates a property also breaks a premise of its argument, and the other stages soon find a shallow
 * break. So a property gets little work here while its argument may still be proved.
 */

/** The number of sizes, beyond those that confirm a proof, at which a likely theorem gets some walks. */
const WALKED_SIZES = 2;
/** The work for finding a smaller or shorter violation than that of these walks. */
const SHRINKING_SECONDS = 1;
/** Of a turn, for each of the two searches at the size of a broken line. */
const BROKEN_SHARE = 0.2;

type Task = (name: string, deadline: Deadline) => Promise<ProofVerdict | undefined>;

/** Gives turns to the searches for fair behaviours that violate the open properties. */
export class LassoStage {
  /** True after the time limit has ended a search. */
  isCut = false;
  /** For properties whose argument is open. */
  readonly brief: Stage;
  readonly long: Stage;
  /** One turn for each property, as soon as it has no argument that can be proved. */
  readonly unargued: Stage;
  readonly #searches = new Map<string, LassoSearch>();
  readonly #finished = new Set<string>();
  /** The limit on work after a complete search for violations of invariants does not apply. */
  readonly #deadline: Deadline;

  constructor(
    private readonly state: ProofState,
    private readonly progress: ProgressStage,
  ) {
    this.#deadline = state.deadline;
    const argued = () => (state.isSearched ? [] : this.#open());
    const unargued = () => this.#open().filter((name) => this.#lacksArgument(name));
    this.brief = this.#stage("fair walks", 0.4, 1, argued, (...given) => this.#walk(...given));
    this.long = this.#stage("fair loops", 4, 2, argued, (...given) => this.#overSizes(...given));
    const last = this.#stage("properties", 4, Infinity, unargued, (...given) => this.#finish(...given));
    // A further turn is for another property, so the budget does not double.
    this.unargued = { ...last, run: () => last.run(last.seconds) };
  }

  #stage(title: string, seconds: number, maxTurns: number, due: () => readonly string[], task: Task): Stage {
    const run = async (budget: number): Promise<void> => {
      this.isCut = true;
      for (const name of due()) {
        const verdict = await task(name, this.#deadline.renewed(budget));
        if (verdict === undefined) continue;
        this.progress.found.set(name, verdict);
        this.state.verdicts.abandon(name);
      }
      this.isCut = false;
    };
    return { name: title, seconds, maxTurns, isDue: () => due().length > 0, run };
  }

  #open(): readonly string[] {
    const { verdicts, problem } = this.state;
    const { status, noInitialState } = verdicts.of("errors");
    if (status === "fails" || noInitialState) return [];
    return this.progress.open.filter((name) => !meansDeadlock(name, problem.model) && !this.#finished.has(name));
  }

  #verdictsOnPremises(name: string): readonly ProofVerdict[] {
    const { verdicts, problem } = this.state;
    return problem.model.claims.flatMap(({ premiseOf }, claim) => (premiseOf === name ? verdicts.of(claim) : []));
  }

  #lacksArgument(name: string): boolean {
    const premises = this.#verdictsOnPremises(name);
    return premises.length === 0 || premises.some(({ status, refusal }) => status === "fails" || refusal);
  }

  async #finish(name: string, given: Deadline): Promise<ProofVerdict | undefined> {
    const { problem, options } = this.state;
    const seconds = given.secondsLeft;
    this.#finished.add(name);
    if (maySearch(options) && blockOf(name, problem.model) === undefined) {
      announce(this.state, "searching all behaviours");
      const verdict = await checkCompletely(problem.model, name, given);
      const fairness = [
        ...fairSourcesOf(problem.model).map(describeFairness),
        ...problem.model.channels.flatMap(({ name, hasFairLoss }) => (hasFairLoss ? `fair loss in \`${name}\`` : [])),
      ];
      if (verdict !== undefined) return { ...verdict, ...(verdict.status === "proved" && { fairness }) };
      return this.#searchAt(undefined, name).walk(undefined, given.renewed(BROKEN_SHARE * seconds));
    }
    const broken = this.#verdictsOnPremises(name).filter(({ status }) => status === "fails");
    for (const verdict of broken) {
      const instance = instanceOf(verdict, this.state);
      const search = this.#searchAt(instance.size, name);
      const turn = () => given.renewed((BROKEN_SHARE * seconds) / broken.length);
      // A search from the initial states finds shorter traces.
      const short = isSmall(instance.size ?? {}) ? await search.within(instance, turn()) : undefined;
      const found = short ?? search.after(verdict, turn());
      if (found !== undefined) return found;
    }
    return this.#overSizes(name, given);
  }

  async #walk(name: string, deadline: Deadline): Promise<ProofVerdict | undefined> {
    const { sizes } = this.state;
    const larger = sizes?.growing.filter((size) => !sizes.confirming.includes(size)).slice(0, WALKED_SIZES);
    return firstAmong(larger ?? [undefined], deadline, async (size, turn) => {
      const found = await this.#searchAt(size, name).walk(size, turn);
      if (found === undefined) return undefined;
      const smaller = sizes?.confirming ?? [];
      return (await this.#atEach([...smaller, size], name, deadline.renewed(SHRINKING_SECONDS))) ?? found;
    });
  }

  #overSizes(name: string, deadline: Deadline): Promise<ProofVerdict | undefined> {
    const { sizes, suspectSizes } = this.state;
    const all = sizes
      ? new Set([...sizes.confirming, ...sizes.least, ...[...suspectSizes].filter(isSmall)])
      : [undefined];
    return this.#atEach([...all], name, deadline);
  }

  #atEach(sizes: readonly (Size | undefined)[], name: string, deadline: Deadline): Promise<ProofVerdict | undefined> {
    return firstAmong(sizes, deadline, (size, turn) => this.#searchAt(size, name).at(size, turn));
  }

  #searchAt(size: Size | undefined, name: string): LassoSearch {
    announce(this.state, "searching for a fair loop", size);
    return this.#searches.getOrInsertComputed(name, () => new LassoSearch(this.state, name));
  }
}
