import { MAX_STEPS } from "../../../check/simulation/shorten-walk.js";
import { attempt, groundOf } from "../../../check/simulation/shortening/by-likeness.js";
import { present } from "../../../core/base/present.js";
import { mix } from "../../../core/contracts/draws.js";
import type { LoopSource, RealLoop } from "../../../core/contracts/language/loops.js";
import { languageOf } from "../../../speed/language.js";
import { FairRuns } from "./fair-runs.js";
import type { HangJudge } from "./judge.js";
import { RunGraph } from "./run-graph.js";

/*
 * Offers the loops of `FairRuns`, and chooses their code. For example, TLA+ begins on interned code, and goes on with
 * the evaluator if that code is refused or fails.
 */

/** A unit of `Ground.work` by the kind of code, and a turn, in the unit of check/agenda/work.ts. */
const WEIGHTS = { compiled: 12, interned: 24, evaluated: 48 };
const TURN = 200_000;

/** The runs end after this many have needed too much work or memory. Each counts as a turn. */
const MAX_FAILURES = 8;

/** Interned code that fails more often gives way to the evaluator at once. */
const RUNS_PER_FAILURE = 16;

export interface RunLimits {
  readonly seed: number;
  readonly maxRuns?: number | undefined;
  /** The most states in a run. */
  readonly maxLength?: number | undefined;
}

export class CompiledLoops<S> implements LoopSource<S> {
  /** The runs that have ended. */
  count = 0;
  #code: keyof typeof WEIGHTS | undefined;
  #runs: FairRuns<S> | undefined;
  #failures = 0;
  /** The work on this code that `seek` has returned. Shortening adds some between two calls. */
  #paid = 0;

  constructor(
    readonly judge: HangJudge<S>,
    public claims: readonly number[],
    readonly limits: RunLimits,
  ) {
    this.#code = languageOf(judge.engine.model).evaluating ? "interned" : "compiled";
  }

  get isAtLimit(): boolean {
    return this.count >= (this.limits.maxRuns ?? Infinity);
  }

  /** Ends the current batch of runs. Returns undefined if no code runs the model. */
  lendGraph(): RunGraph<S> | undefined {
    const runs = this.#started();
    runs?.restart();
    return runs?.graph;
  }

  seek(offer: (loop: RealLoop<S>) => boolean): number {
    const runs = this.#started();
    if (runs === undefined || this.#code === undefined) return 0;
    const { graph } = runs;
    const [weight, judged] = [WEIGHTS[this.#code], this.judge.work];
    const unpaid = (): number => weight * (graph.work + graph.ground.work) - this.#paid;
    while (!this.isAtLimit && unpaid() + this.judge.work - judged < TURN) {
      const before = runs.runs;
      const found = attempt<ReturnType<typeof runs.advance> | "failed">(
        graph.ground,
        () => runs.advance(this.claims),
        "failed",
      );
      if (typeof found === "string") {
        runs.restart();
        const isUnfit = this.#code === "interned" && this.count < RUNS_PER_FAILURE * (this.#failures + 1);
        if (found === "over" || isUnfit || ++this.#failures >= MAX_FAILURES) this.#giveUpCode();
        return TURN;
      }
      this.count += runs.runs - before;
      if (found && offer({ ...found, states: found.states.map((node) => graph.stateOf(node)) })) break;
    }
    const work = unpaid();
    this.#paid += work;
    return Math.max(1, work);
  }

  #started(): FairRuns<S> | undefined {
    const { judge, limits } = this;
    while (this.#runs === undefined && this.#code !== undefined) {
      const atomsOf = (claim: number) =>
        judge.stateAtomsOf(claim).map((at) => present(judge.propertyOf(claim).atoms[at]));
      const atoms = [...new Set(this.claims.flatMap(atomsOf))];
      const ground = groundOf(judge.engine.model, [], this.#code === "interned", atoms);
      const maxLength = Math.min(MAX_STEPS, limits.maxLength ?? Infinity);
      if (ground === undefined) this.#giveUpCode();
      else this.#runs = new FairRuns(new RunGraph(ground, judge, atoms), mix(limits.seed, 0), maxLength);
    }
    return this.#runs;
  }

  #giveUpCode(): void {
    [this.#runs, this.#paid, this.#failures] = [undefined, 0, 0];
    this.#code = this.#code === "interned" ? "evaluated" : undefined;
  }
}
