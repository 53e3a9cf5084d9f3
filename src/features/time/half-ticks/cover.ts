import type { Cut } from "../../../core/contracts/cut.js";
import { excerptOf } from "../../../core/contracts/outline.js";
import { describeCut } from "../../../core/contracts/remarks/phrases.js";
import type { CheckResult } from "../../../core/contracts/result.js";
import { type Model, withDeadlockAllowed } from "../../../core/language/model.js";
import { allStatements } from "../../../core/model/steps.js";
import { isUnrefutedInside } from "../../../core/verdict/grant-holds.js";
import { DEADLOCK, faultsOf, hasPassed, stepsOf } from "../../shared/doubts/claims.js";
import { guidedBy } from "../guide.js";
import { withOpenTies } from "../open-ties.js";
import { withFinerTicks } from "../time.js";
import { findViolation, type Violation } from "./violation.js";

/*
 * Decides what verdicts in whole ticks say about the time between them. Each stage gets the claims that are left:
 *
 *   1. The spec is closed, or passes with open ties: invariants and assertions hold in continuous time.
 *   2. Finer ticks can follow a trace of open ties: it is a violation.
 *   3. Half ticks are searched to their end. That is a test, so a brief search in thirds follows.
 *
 * `deadlock` also stands for assertions and other errors of steps.
 */

/** A `whole` search has only the limits of the caller. The others have budgets, in this order of size. */
export type SearchSize = "brief" | "like the first" | "large" | "whole";

export type Search = (variant: Model, claims: readonly string[], size: SearchSize) => Promise<CheckResult>;

/** Claims that half ticks leave undecided. `reason` is a clause. */
export interface Uncovered {
  readonly claims: readonly string[];
  readonly reason: string;
  /** Present if a limit has ended the search. */
  readonly cut?: Cut | undefined;
  /** How to search on, unless `cut` shows that. */
  readonly advice?: string | undefined;
}

interface Verdicts {
  /** True if they are only about the states inside the constraints. */
  readonly isConstrained: boolean;
  /** The written constraints that they do not name, because whole ticks never leave them. */
  readonly unnamed?: readonly string[] | undefined;
  /** True if one of them is about the errors of steps, even without an assertion. */
  readonly needsErrors?: boolean;
  /** True if a step ends in an error in whole ticks. Between ticks, it may get past that. */
  readonly hasErrors?: boolean;
}

export class Cover {
  readonly continuous: string[] = [];
  readonly halved: string[] = [];
  readonly violations: Violation[] = [];
  uncovered: Uncovered | undefined;
  #left: readonly string[];
  /** False if only a deadlock is left of `deadlock`. That is a statement about whole ticks. */
  #mayHideErrors: boolean;
  readonly #original: Model;
  readonly #open: ReturnType<typeof withOpenTies>;

  constructor(
    readonly model: Model,
    claims: readonly string[],
    readonly verdicts: Verdicts,
  ) {
    this.#original = model.time?.original ?? model;
    this.#left = claims;
    this.#mayHideErrors = verdicts.needsErrors || allStatements(this.#original).some(({ kind }) => kind === "assert");
    this.#open = withOpenTies(this.#original);
    if (this.#open?.closed && !verdicts.hasErrors) this.#settle([DEADLOCK, ...this.#open.closed], this.continuous);
  }

  /** The claims that need a search. */
  get left(): readonly string[] {
    return this.#left;
  }

  /** Those of them that stay undecided unless it ends. */
  get dependent(): readonly string[] {
    return this.#left.filter((name) => name !== DEADLOCK || this.#mayHideErrors);
  }

  async search(search: Search): Promise<this> {
    await this.#searchOpenTies(search);
    await this.#searchHalves(search);
    const states = this.model.claims.filter(({ kind }) => kind === "invariant").map(({ name }) => name);
    const tested = this.halved.filter((name) => states.includes(name) || (name === DEADLOCK && this.#mayHideErrors));
    const thirds = tested.length > 0 && withFinerTicks(this.#original, 3);
    if (thirds) this.#addViolation(await search(withDeadlockAllowed(thirds), tested, "brief"), tested, 3);
    return this;
  }

  async #searchOpenTies(search: Search): Promise<void> {
    const open = this.#open;
    const claims = this.#left.filter((name) => name === DEADLOCK || open?.claims.includes(name));
    if (open === undefined || claims.length === 0) return;
    const found = await search(this.#withDeadlockRule(open.model), claims, "large");
    // An error ends its branch, so the states behind it are missing.
    const hasError = found.faults.some(({ step }) => step !== undefined);
    if (hasError) this.#mayHideErrors = true;
    else if (found.exact && this.#staysInside(found)) {
      this.#mayHideErrors = false;
      this.#settle(this.#listPassed(found, claims), this.continuous);
    }
    for (const claim of found.claims.filter(({ name }) => claims.includes(name))) {
      const [failure] = [...faultsOf(claim, found), ...(claim.kind !== DEADLOCK && claim.trace ? [claim] : [])];
      if (failure && this.#left.includes(claim.name)) await this.#giveInstants(stepsOf(failure), search);
    }
  }

  /** The steps of a trace need at most as many fractions of a tick as their number, and one for its end. */
  async #giveInstants(steps: ReturnType<typeof stepsOf>, search: Search): Promise<void> {
    const guided = guidedBy(steps, this.#original);
    const needed = steps.filter(({ isTick }) => !isTick).length + 1;
    const claims = this.#left.filter((name) => name === DEADLOCK || this.#open?.claims.includes(name));
    for (let parts = 2; parts < 2 * needed; parts = parts === 2 ? 3 : 2 * parts) {
      const finer = withFinerTicks(guided, parts);
      const found = finer && (await search(withDeadlockAllowed(finer), claims, "brief"));
      if (found === undefined || this.#addViolation(found, claims, parts) || !found.exact) return;
    }
  }

  /** A search that continued after a violation might never end, so the other claims get a new one. */
  async #searchHalves(search: Search): Promise<void> {
    if (this.#left.length === 0) return;
    const counting = this.model.time?.countsTicks;
    if (counting) {
      const reason = `\`${excerptOf(counting, this.model)}\` counts whole ticks, so half ticks do not apply`;
      return this.#leaveOpen({ reason, advice: "To search on, only compare ages, as in `now - t >= 3`." });
    }
    const halved = withFinerTicks(this.#original, 2);
    if (halved === undefined)
      return this.#leaveOpen({
        reason: "the durations are too long for half ticks",
        advice: "To search on, choose a longer tick.",
      });
    while (this.#left.length > 0) {
      const claims = this.#left;
      const size = this.dependent.length > 0 ? "whole" : "like the first";
      const found = await search(this.#withDeadlockRule(halved), claims, size);
      if (this.#addViolation(found, claims, 2)) continue;
      if (!this.#staysInside(found))
        return this.#leaveOpen({
          reason: "only half ticks leave the constraints",
          advice: "To search on, loosen them.",
        });
      this.#settle(this.#listPassed(found, claims), this.halved);
      const { cut, faults } = found;
      const [open] = found.claims.filter(({ name }) => this.#left.includes(name));
      const why = faults.length > 0 ? "a step ends in an error" : open?.reason;
      const end = cut ? `was ${describeCut(cut)}` : `has no verdict: ${why}`;
      this.#leaveOpen({ reason: `the search with half ticks ${end}`, cut });
    }
  }

  #withDeadlockRule(variant: Model): Model {
    const isChecked = this.#left.includes(DEADLOCK) && !this.model.isDeadlockAllowed;
    return isChecked ? variant : withDeadlockAllowed(variant);
  }

  #staysInside({ counts, constraints }: CheckResult): boolean {
    const { isConstrained, unnamed = [] } = this.verdicts;
    return isConstrained ? !constraints.some(({ name }) => unnamed.includes(name)) : counts.outside === 0;
  }

  /** A `reachable` is asked only if whole ticks miss it. It passes if these ticks miss it too. */
  #listPassed(found: CheckResult, claims: readonly string[]): string[] {
    const passed = found.claims.filter((claim) =>
      claim.kind === "reachable"
        ? claim.status === "fails"
        : hasPassed(claim, found) || (isUnrefutedInside(claim) && faultsOf(claim, found).length === 0),
    );
    return passed.map(({ name }) => name).filter((name) => claims.includes(name));
  }

  #addViolation(found: CheckResult, claims: readonly string[], parts: number): boolean {
    const violation = findViolation(found, claims, this.model.tree.spec.name.span, parts);
    if (violation === undefined) return false;
    this.violations.push(violation);
    this.#settle(violation.remark.claims, []);
    return true;
  }

  #leaveOpen(cause: Omit<Uncovered, "claims">): void {
    const claims = this.dependent;
    if (claims.length > 0) this.uncovered = { claims, ...cause };
    this.#left = [];
  }

  #settle(claims: readonly string[], settled: string[]): void {
    settled.push(...this.#left.filter((name) => claims.includes(name)));
    this.#left = this.#left.filter((name) => !claims.includes(name));
  }
}
