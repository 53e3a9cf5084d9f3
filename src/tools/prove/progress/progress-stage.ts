import { present } from "../../../core/base/present.js";
import type { Trace } from "../../../core/contracts/result.js";
import type { Model } from "../../../core/language/model.js";
import { grantProgress } from "../check/grant-proved.js";
import { refusedVerdict } from "../explain-undecided.js";
import type { Problem, Size } from "../problem.js";
import {
  AFTER_ERROR,
  type ClaimProof,
  type LineProof,
  type ProofResult,
  type ProofVerdict,
  worstOf,
} from "../result.js";
import type { Verdicts } from "../verdicts.js";
import { uncounted } from "../work.js";
import { draftOf } from "./draft.js";
import { explainFlaw, type Flaw } from "./explain.js";
import { type Argument, argumentOf, DEADLOCK, type Premise } from "./rule/rule.js";
import { confirmDeadlock } from "./search/deadlock.js";
import { instanceOf, type Scope } from "./search/instances.js";

/** Decides properties and freedom from deadlock. The other stages see only their premises. */
export class ProgressStage {
  /** The verdicts of searches, by the name of a claim. */
  readonly found = new Map<string, ProofVerdict>();
  readonly #arguments: readonly Argument[];
  readonly #deadlocks = new Map<Trace, ProofVerdict | undefined>();
  readonly #flaws = new Map<Trace, Map<string, Flaw | undefined>>();

  /** `problem` and `model` have the premises of the claims. `model` has the symbolic constants. */
  constructor(
    claims: readonly string[],
    private readonly problem: Problem,
    private readonly model: Model,
    private readonly verdicts: Verdicts,
  ) {
    this.#arguments = claims.map((claim) => argumentOf(model, claim));
  }

  /** The claims that neither induction nor `found` has decided. */
  get open(): readonly string[] {
    const { verdicts, model } = this;
    const verdictOn = (name: string) => verdicts.of(model.claims.findIndex((each) => each.name === name));
    return this.#arguments
      .filter((each) => !this.found.has(each.claim) && !grantProgress(each, verdictOn, verdicts.of("errors")))
      .map(({ claim }) => claim);
  }

  /** Replaces the verdicts on the premises by those on their claims. */
  settle(result: ProofResult): ProofResult {
    if (this.#arguments.length === 0) return result;
    const argued = this.#arguments.map((each) => this.#proofOf(each, result));
    const written = this.model.claims.filter(({ premiseOf }) => premiseOf === undefined).map(({ name }) => name);
    const withOwnUses = <Verdict extends ProofVerdict>(verdict: Verdict): Verdict =>
      verdict.uses ? { ...verdict, uses: written.filter((name) => verdict.uses?.includes(name)) } : verdict;
    const claims = [...new Set([...written, DEADLOCK])]
      .flatMap((name) => [...argued, ...result.claims].find((each) => each.name === name) ?? [])
      .map(withOwnUses);
    const errors = withOwnUses(result.errors);
    const isOther = (name: string) => !argued.some((each) => each.name === name);
    return {
      ...result,
      status: worstOf([...claims, errors]).status,
      claims,
      errors,
      notProved: result.notProved.filter(
        ({ kind, name }) => isOther(name) || (kind === "deadlock" && written.includes(name)),
      ),
    };
  }

  #proofOf(argument: Argument, result: ProofResult): ClaimProof {
    const { model } = this;
    const { claim: name, premises, refusal, fairness } = argument;
    const { kind, doc, span } = model.claims.find((each) => each.name === name) ?? {
      kind: "invariant",
      doc: undefined,
      span: present(premises[0]).span,
    };
    const verdictOn = (premise: string) => present(result.claims.find((each) => each.name === premise));
    const lines = premises.map((premise) => this.#lineOf(premise, verdictOn(premise.name), result));
    const granted = grantProgress(argument, verdictOn, result.errors);
    const found = kind === "property" ? this.found.get(name) : this.#deadlockIn(lines.at(-1), result);
    if (granted && found?.status === "fails")
      throw new Error("internal error: a claim has both a proof and a violation");
    const hasDraft = lines.length === 0 && refusal === undefined && found?.status !== "fails";
    return {
      kind,
      name,
      doc,
      span,
      ...(granted ?? found ?? (refusal ? refusedVerdict(refusal, model.source) : undecidedBy(lines, result.errors))),
      ...(granted && kind === "property" && { fairness }),
      ...(lines.length > 0 && { lines }),
      ...(hasDraft && { draft: draftOf(model, name) }),
    };
  }

  #scopeOf({ every }: ProofResult): Scope {
    return { problem: this.problem, sizes: every && { range: every } };
  }

  #deadlockIn(end: LineProof | undefined, result: ProofResult): ProofVerdict | undefined {
    const scope = this.#scopeOf(result);
    // Only some calls have reports of progress.
    return (
      end?.trace && this.#deadlocks.getOrInsertComputed(end.trace, () => uncounted(() => confirmDeadlock(end, scope)))
    );
  }

  /** The explanations of the other stages quote generated formulas, so they are left out. */
  #lineOf({ name, kind, text, span }: Premise, verdict: ProofVerdict, result: ProofResult): LineProof {
    const { status, method, reason, cause, trace, size, constants, refusal, waitsFor } = verdict;
    const head = { kind, text, span, status };
    if (status === "proved") return { ...head, method };
    const counterexample = verdict.counterexample && { ...verdict.counterexample, why: undefined };
    const obstacle = verdict.obstacle && { ...verdict.obstacle, conjunct: undefined };
    const shown = trace ? { trace, size, constants } : counterexample;
    const flaw = shown && this.#flawOf(name, shown.trace, instanceOf(shown, this.#scopeOf(result)).size);
    return { ...head, reason, cause, trace, size, constants, refusal, waitsFor, obstacle, counterexample, ...flaw };
  }

  #flawOf(premise: string, trace: Trace, size: Size | undefined): Flaw | undefined {
    const known = this.#flaws.getOrInsertComputed(trace, () => new Map());
    return known.getOrInsertComputed(premise, () => explainFlaw(this.problem.at(size).model, premise, trace));
  }
}

function undecidedBy(lines: readonly LineProof[], errors: ProofVerdict): ProofVerdict {
  const status = "undecided";
  if (errors.status === "fails") return AFTER_ERROR;
  if (lines.length === 0) return { status, reason: "it has no `progress` block" };
  if (lines.some((each) => each.status === "fails")) return { status, reason: "a run breaks a line of its argument" };
  if (errors.noInitialState) return errors;
  const open = lines.filter((each) => each.status === status);
  if (lines.length > 1 && open.some((each) => each.obstacle ?? (each.counterexample && !each.waitsFor)))
    return { status, reason: "a line of its argument is not proved" };
  const { reason, cause, refusal, waitsFor } = open.find((each) => each.refusal ?? each.waitsFor) ?? open[0] ?? errors;
  return { status, reason, cause, refusal, waitsFor };
}
