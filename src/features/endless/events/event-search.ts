import type { Find } from "../../../check/agenda/finds.js";
import { keepFailures } from "../../../check/agenda/keep-failures.js";
import type { Options } from "../../../check/options.js";
import { describeRun } from "../../../check/simulation/describe-walks.js";
import { Grace } from "../../../check/simulation/shortening/grace.js";
import { finish } from "../../../check/simulation/simulate.js";
import { present } from "../../../core/base/present.js";
import type { Outline } from "../../../core/contracts/outline.js";
import type { Bounded, CheckResult, ClaimResult } from "../../../core/contracts/result.js";
import { isExhaustion } from "../../../core/contracts/time-slices.js";
import { claimOf, claimResult, witnessOutcome } from "../../../core/verdict/claim-outcome.js";
import { confirmTruth, unconfirmed } from "../../../core/verdict/confirm.js";
import type { InterpretedWalker } from "../../../speed/search/walk/interpreted-walker.js";
import { describeCovered, listSought } from "./describe.js";
import { TooWide } from "./levels/event-code.js";
import { Levels, type Plan } from "./levels/levels.js";
import { type PreparedEvents, prepareEvents } from "./prepare.js";
import { followWay, takeFailingStep } from "./real-run.js";

/*
 * Runs a search by events, and confirms what it finds. It starts again
 *
 *   without symmetry     if only the eager model has an error (symmetry-reduction.ts)
 *   without a claim      if it has failed, and the check is to continue
 */

interface Running {
  readonly prepared: PreparedEvents;
  readonly search: Levels;
  readonly strides: Generator<void>;
}

export class EventSearch {
  isOver = false;
  /** True if it was given up for a lack of stack or memory. */
  isExhausted = false;
  /** Why the spec cannot be searched, as a clause. */
  refusal: string | undefined;
  failures: Find = { claims: [], faults: [], remarks: [] };
  #running: Running | undefined;
  readonly #grace: Grace;
  #hasSymmetry: boolean | undefined;
  /** By name, the `reachable` claims whose first witness was replayed. Undefined if that has an error. */
  readonly #witnesses = new Map<string, ClaimResult | undefined>();

  constructor(
    readonly model: Outline,
    readonly options: Options,
    readonly plan: Plan,
  ) {
    this.#hasSymmetry = options.request.symmetry;
    this.#grace = new Grace(options.session.signal, options.request.seconds);
    this.#start();
  }

  /** Requires that there is no `refusal`. */
  get running(): Running {
    return present(this.#running);
  }

  get hasFailed(): boolean {
    return this.failures.claims.length + this.failures.faults.length > 0;
  }

  /** Works for a few milliseconds, unless it finds a trace. */
  async advance(): Promise<void> {
    const { prepared, search, strides } = this.running;
    try {
      this.isOver = strides.next().done === true;
    } catch (error) {
      if (!(error instanceof TooWide || error instanceof WebAssembly.RuntimeError || isExhaustion(error))) throw error;
      this.isOver = true;
      this.isExhausted = true;
    }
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

  /** What its complete levels have shown. */
  get bounded(): Bounded {
    const reached = [...this.#witnesses].flatMap(([name, witness]) => (witness ? name : []));
    return describeCovered(this.running.prepared, this.running.search, reached);
  }

  /** Adds the witnesses that it has found to the open claims of a result. */
  withWitnesses(result: CheckResult): CheckResult {
    const withWitness = (claim: ClaimResult): ClaimResult =>
      (claim.status === "undecided" && this.#witnesses.get(claim.name)) || claim;
    return { ...result, claims: result.claims.map(withWitness) };
  }

  #start(): void {
    const { model, options, plan } = this;
    const decided = this.failures.claims.map(({ name }) => name);
    const prepared = prepareEvents(model, { ...options.request, symmetry: this.#hasSymmetry }, decided);
    this.isOver = typeof prepared === "string";
    if (typeof prepared === "string") this.refusal = prepared;
    else {
      const search = new Levels(prepared.module, plan);
      this.#running = { prepared, search, strides: search.run() };
    }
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
    const { claims, faults, remarks } = await keepFailures(prepared, this.options.session, () => finish(described));
    const earlier = this.failures;
    this.failures = { claims: [...earlier.claims, ...claims], faults, remarks: [...earlier.remarks, ...remarks] };
    this.isOver = true;
    if (this.options.request.continue && faults.length === 0) this.#start();
  }
}
