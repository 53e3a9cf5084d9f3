import { present } from "../../base/present.js";
import type { InternalOptions } from "../../check/options.js";
import { claimOf, claimResult, witnessOutcome } from "../../check/outcome/claim-outcome.js";
import { confirmTruth, unconfirmed } from "../../check/outcome/confirm.js";
import { describeRun } from "../../check/simulation/describe-walks.js";
import { Grace } from "../../check/simulation/shortening/grace.js";
import { finish } from "../../check/simulation/simulate.js";
import type { Outline } from "../../engine/outline.js";
import type { Bounded, CheckResult, ClaimResult } from "../../engine/result.js";
import type { Levels, Plan } from "../../search/events/levels.js";
import { Portfolio } from "../../search/events/portfolio.js";
import type { InterpretedWalker } from "../../search/walk/interpreted-walker.js";
import type { Find } from "../finds.js";
import { keepFailures } from "../keep-failures.js";
import { COSTS, WEIGHTS } from "../work.js";
import { describeCovered, listSought } from "./describe.js";
import { type PreparedEvents, prepareEvents } from "./prepare.js";
import { followWay, takeFailingStep } from "./real-run.js";

/*
 * Runs the searches by events of a check, and confirms what they find. They start again
 *
 *   without symmetry     if only the eager model has an error (symmetry-reduction.ts)
 *   without a claim      if it has failed, and the check is to continue
 */

export class EventSearch {
  /** In the unit of agenda/work.ts. */
  work = 0;
  isOver = false;
  /** Why the spec cannot be searched, as a clause. */
  refusal: string | undefined;
  failures: Find = { claims: [], faults: [], remarks: [] };
  /** The search that has had the last turn. */
  latest: Levels | undefined;
  #running: { readonly prepared: PreparedEvents; readonly portfolio: Portfolio } | undefined;
  #released: Bounded = {};
  readonly #grace: Grace;
  #hasSymmetry: boolean | undefined;
  /** By name, the `reachable` claims whose first witness was replayed. Undefined if that has an error. */
  readonly #witnesses = new Map<string, ClaimResult | undefined>();

  /** @param only see `Portfolio` */
  constructor(
    readonly model: Outline,
    readonly options: InternalOptions,
    readonly only?: Plan,
  ) {
    this.#hasSymmetry = options.symmetry;
    this.#grace = new Grace(options.signal, options.seconds);
    this.#start();
  }

  get running() {
    return this.#running;
  }

  get hasFailed(): boolean {
    return this.failures.claims.length + this.failures.faults.length > 0;
  }

  /** Works for a few milliseconds, unless it finds a trace. */
  async advance(): Promise<void> {
    const { prepared, portfolio } = present(this.#running);
    const before = portfolio.work;
    const search = portfolio.advance();
    this.work += WEIGHTS.events * (portfolio.work - before);
    this.isOver = search === undefined;
    if (search === undefined) return;
    this.latest = search;
    for (const [index, number] of search.witnesses) {
      const claim = present(listSought(prepared)[index]);
      if (this.#witnesses.has(claimOf(claim, this.model).name)) continue;
      const walker = followWay(prepared, search.code, search.wayTo(number));
      if (walker.violations.length > 0) return this.#addFailure(walker, prepared);
      this.#addWitness(claim, walker, prepared);
    }
    if (search.failure === undefined) return;
    const walker = followWay(prepared, search.code, search.failure);
    takeFailingStep(prepared.engine, walker);
    if (walker.violations.length > 0) return this.#addFailure(walker, prepared);
    if (!prepared.reduction.isDecidedByLevel) throw unconfirmed("a violation of the search by events");
    this.#hasSymmetry = false;
    this.#start();
  }

  /** What the complete searches have shown. */
  get bounded(): Bounded {
    if (this.#running === undefined) return this.#released;
    const { prepared, portfolio } = this.#running;
    const reached = [...this.#witnesses].flatMap(([name, witness]) => (witness ? name : []));
    return describeCovered(prepared, portfolio.covered, reached);
  }

  /** Drops the states of the searches, which cannot go on after that. */
  release(): void {
    this.#released = this.bounded;
    this.#running = undefined;
    this.latest = undefined;
  }

  /** Adds the witnesses that it has found to the open claims of a result. */
  withWitnesses(result: CheckResult): CheckResult {
    const withWitness = (claim: ClaimResult): ClaimResult =>
      (claim.status === "undecided" && this.#witnesses.get(claim.name)) || claim;
    return { ...result, claims: result.claims.map(withWitness) };
  }

  #start(): void {
    const { model, options, only } = this;
    const decided = this.failures.claims.map(({ name }) => name);
    const prepared = prepareEvents(model, { ...options, symmetry: this.#hasSymmetry }, decided);
    this.work += COSTS.compiling;
    this.isOver = typeof prepared === "string";
    if (typeof prepared === "string") this.refusal = prepared;
    else this.#running = { prepared, portfolio: new Portfolio(prepared.module, only) };
  }

  #addWitness(claim: number, { path, state }: InterpretedWalker<unknown>, prepared: PreparedEvents): void {
    const { engine, reduction } = prepared;
    const outline = claimOf(claim, engine.model);
    const truth = engine.system.reachable(engine.reachables.indexOf(claim), state);
    if (!reduction.isDecidedByLevel) confirmTruth(true, truth, `the witness of ${outline.name}`);
    const claims = truth === true ? [claimResult(outline, witnessOutcome(claim, engine, path))] : [];
    this.#witnesses.set(outline.name, prepared.restate({ claims, faults: [] }).claims[0]);
  }

  async #addFailure(walker: InterpretedWalker<unknown>, prepared: PreparedEvents): Promise<void> {
    const described = describeRun(prepared.engine, walker, this.#grace);
    const { claims, faults, remarks } = await keepFailures(prepared, this.options, () => finish(described));
    const earlier = this.failures;
    this.failures = { claims: [...earlier.claims, ...claims], faults, remarks: [...earlier.remarks, ...remarks] };
    this.isOver = true;
    if (this.options.continue && faults.length === 0) this.#start();
  }
}
