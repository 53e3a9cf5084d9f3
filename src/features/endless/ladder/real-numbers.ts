import { contextOf, listQuestions } from "../../../check/caveats.js";
import { withChanges } from "../../../check/options.js";
import { type Bounds, listAxes } from "../../../core/base/bounds.js";
import { joinList } from "../../../core/base/diagnostic.js";
import { NO_PLACE } from "../../../core/contracts/note.js";
import { remarkOn, withRemarks } from "../../../core/contracts/remark.js";
import type { Question } from "../../../core/contracts/remarks/doubt.js";
import type { CheckResult } from "../../../core/contracts/result.js";
import { Climb, type Ground } from "./climb.js";
import { withDoubtsWithin, withoutMarks } from "./findings.js";

/*
 * A renumbered rung has no real traces, and the copies that its doubts search would be endless. So plain rungs follow
 * it. They keep its bounds, and raise only the numbers.
 */

/** The doubts use the first rung with these states, and with this share of those of the renumbered one. */
const FOR_DOUBTS = { states: 500, share: 1 / 4 };

/** The search for a witness ends at a rung with these states, or with those of the renumbered one. */
const FOR_WITNESSES = 50_000;

/** A rung is given up at this multiple of that. */
const MAX_EXCESS = 4;

export class RealNumbers {
  readonly climb: Climb;
  readonly #budget: number;

  /** @param renumbered the result of a complete rung of the variant */
  constructor(
    readonly ground: Ground,
    readonly renumbered: CheckResult,
    bounds: Bounds,
  ) {
    const { options, rungs } = ground;
    this.#budget = Math.max(FOR_WITNESSES, renumbered.counts.states);
    const maxStates = Math.min(MAX_EXCESS * this.#budget, options.request.maxStates ?? Infinity);
    const own = { options: withChanges(options, { request: { maxStates } }), fixed: listAxes(bounds), isBeside: true };
    const silent = { ...ground, ...own, onRung: () => {}, covered: () => undefined };
    this.climb = new Climb(silent, { ...rungs.lowest, ...bounds }, false);
  }

  /** Returns the renumbered result with what the doubts find in a plain rung, and names what they leave out. */
  async withDoubts(): Promise<CheckResult> {
    const { ground, renumbered, climb } = this;
    const questions = this.#listQuestions();
    const decisive = questions.filter(({ decides }) => decides !== undefined);
    const open = decisive.reduce((result, each) => each.leaveOpen("`numbers` has no bound")(result), renumbered);
    const sought = questions.flatMap((each) => (each.decides === "known" ? [] : each.sought));
    if (sought.length === 0) return open;
    await this.#climbTo(Math.max(FOR_DOUBTS.states, FOR_DOUBTS.share * renumbered.counts.states));
    const rung = climb.complete;
    const searched = rung && { ...withoutMarks(rung, ground.model), remarks: renumbered.remarks };
    const { remarks, gaps: found = [] } = searched ? await withDoubtsWithin(searched, rung, ground) : renumbered;
    const unsearched = (climb.end === "top" ? [] : (open.gaps ?? []))
      .filter((gap) => !renumbered.gaps?.includes(gap))
      .map((gap) => ({ ...gap, repair: `To search on, bound \`numbers\` too. ${gap.repair}` }));
    const gaps = [...found, ...unsearched];
    // A limit that ends one of these searches changes no status.
    const named = remarks.map((each) => (each.code === "variant unfinished" ? { ...each, level: "caveat" } : each));
    const scope = rung ? `only runs with ${joinList(rung.conditions)} were` : "no run was";
    const message = `${scope} searched for ${joinList(sought)}: to choose these runs, bound \`numbers\` too`;
    const unexamined = remarkOn("doubts unexamined", { claims: [], span: NO_PLACE, message });
    const doubted = { ...renumbered, remarks: named, ...(gaps.length > 0 && { gaps }) };
    return withRemarks(doubted, climb.end === "top" ? [] : [unexamined]);
  }

  /** Climbs until each of these claims has a witness, within a budget. */
  seekWitnesses(claims: readonly string[]): Promise<void> {
    return this.#climbTo(this.#budget, () => claims.every((name) => this.climb.witnesses.has(name)));
  }

  /** It stops only between two rungs, so no search is left in a pause. */
  async #climbTo(states: number, isDone = (): boolean => false): Promise<void> {
    const { climb } = this;
    while (!climb.turns.isOver && (climb.complete?.found.counts.states ?? 0) < states && !isDone())
      await climb.turns.take();
  }

  /** Returns the first question of each doubt, with what it seeks. */
  #listQuestions(): (Question & { readonly sought: string })[] {
    const { model, options, clock } = this.ground;
    const all: (Question & { readonly sought: string })[] = [];
    listQuestions(model, (doubt) => {
      const [first] = doubt.questions?.(this.renumbered, model, contextOf(options, clock)) ?? [];
      if (first !== undefined) all.push({ ...first, sought: doubt.sought ?? first.name });
      return [];
    });
    return all;
  }
}
