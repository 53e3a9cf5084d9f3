import { withCause } from "../../../core/base/cause.js";
import type { Diagnostic } from "../../../core/base/diagnostic.js";
import type { Model } from "../../../core/language/model.js";
import { compileTla } from "../../../features/assembly/tla/language.js";
import type { SpecInput } from "../../../tla/core.js";
import type { TlaModel } from "../../../tla/engine/model.js";
import { Problem, type ProofInput, ProofRefused } from "../problem.js";
import type { CounterexampleToInduction, EveryRange, ProofObstacle, ProofResult, ProofVerdict } from "../result.js";
import { withChoiceAxioms } from "../solver/choice-axioms.js";
import type { Solver } from "../solver/session.js";
import { cutConditions } from "./cut-conditions.js";
import { cannotTake, unknownConstant } from "./errors.js";
import { type Confirmation, Guard } from "./guard/guard.js";
import { vocabularyLimits } from "./lemmas/lemmas.js";
import { restateValues } from "./no-initial-state.js";
import { addedConditions, quote, type Scope, scopeOf } from "./scope.js";
import { translate } from "./translate/translate.js";
import {
  ANY_CHOICE,
  type Choices,
  FREE_CHOICE,
  LARGE_CHOICE,
  OPEN_CHOICE,
  type TranslateOptions,
  type Translation,
  Untranslatable,
} from "./translate/translation.js";
import { nameOf, restateClause, restateRefusal, sitesAround, trueAsChecked, withEveryChoice } from "./wording.js";

/** @throws ProofRefused if the model has errors */
export function compileInput(input: SpecInput): TlaModel {
  const findModule = (name: string) => input.modules.find(({ module }) => module === name);
  const { model, diagnostics, source } = compileTla(input.text, { renewed: [], ...input, findModule });
  if (model === undefined) throw new ProofRefused(diagnostics.map((each) => ({ source, ...each })));
  return model as TlaModel;
}

/** Returns the error for diagnostics whose spans are in the file table of the model. */
export function refusalOf({ source }: TlaModel, diagnostics: readonly Diagnostic[]): ProofRefused {
  const located = diagnostics.map((each) => ({ ...each, source, ...(each.span && source.locate(each.span)) }));
  return new ProofRefused([...new Map(located.map((each) => [`${each.span?.start} ${each.message}`, each])).values()]);
}

/** A TLA+ model as a task for the prover, and the only way back for the prover's answers. */
export class TranslatedProof {
  readonly translation: Translation;
  readonly input: ProofInput;
  readonly problem: Problem;
  readonly guard: Guard;
  readonly choices: Choices;
  readonly #symbolic: Model;
  readonly #replays = new Map<string | undefined, Map<object, ProofVerdict>>();
  readonly #counterexamples = new Map<object, { readonly found: CounterexampleToInduction | undefined }>();
  #confirmation: Confirmation | undefined;
  /** False if its verdicts only decide whether the lemmas of another proof are printed as proved. */
  comparesParts = true;

  /** @throws ProofRefused if the model has no translation that compiles */
  constructor(
    readonly model: TlaModel,
    { claims, every = [], choices = "unique" }: Pick<TranslateOptions, "claims" | "every" | "choices">,
  ) {
    const known = model.spec.constants.map(({ name }) => name);
    const unknown = every.flatMap((name) => (model.spec.names.has(name) ? [] : unknownConstant(name, known)));
    if (unknown.length > 0) throw refusalOf(model, unknown);
    try {
      this.translation = translate(model.spec, { claims, every, choices });
      this.choices = this.translation.sites.some(({ doubt }) => doubt === ANY_CHOICE) ? choices : "unique";
      const cut = this.translation.constants.find((each) => each.kind === "cut" && !each.isOfSets)?.id;
      this.input = {
        text: this.translation.text,
        name: model.name,
        cut,
        freeChoice: this.choices === "any" ? FREE_CHOICE : undefined,
        vocabulary: vocabularyLimits(this.translation),
      };
      ({ problem: this.problem, model: this.#symbolic } = Problem.forEvery(this.input, this.every));
    } catch (error) {
      throw this.error(error);
    }
    this.guard = new Guard(model.spec, this.translation);
  }

  /** The option `every` for the prover. */
  get every(): readonly string[] {
    return this.translation.every;
  }

  /** True if another value of `choices` lets some `CHOOSE` have several candidates. */
  get mayFreeChoices(): boolean {
    return this.translation.sites.some(({ doubt }) => doubt === OPEN_CHOICE);
  }

  /** Returns the solver for `input`. */
  solverFrom(solver: Solver): Solver {
    return this.choices === "any" ? withChoiceAxioms(solver) : solver;
  }

  /** Restates a refusal of the translator or the prover. Other errors stay. */
  error(error: unknown): unknown {
    if (error instanceof Untranslatable) return refusalOf(this.model, [cannotTake(error.what, error.span, error.help)]);
    if (!(error instanceof ProofRefused)) return error;
    const [first] = error.diagnostics.filter(({ severity }) => severity === "error");
    return Object.assign(refusalOf(this.model, first ? [this.refusal(first)] : []), { cause: error });
  }

  refusal(diagnostic: Diagnostic): Diagnostic {
    return restateRefusal(diagnostic, this.translation);
  }

  /** Restates an activity or a reason. */
  text(clause: string, cause?: ProofVerdict["cause"]): string {
    return restateClause(clause, this.translation, cause);
  }

  scope({ every }: Pick<ProofResult, "every">): Scope {
    const hidden = cutConditions(every, this.#symbolic, this.#cuts).map(({ text }) => text);
    const shown = addedConditions(every, this.#symbolic).filter((text) => !hidden.includes(text));
    return scopeOf(this.model, this.translation, every, shown);
  }

  /** Returns why no proof of the translation for this range counts for the model. */
  doubt(range: EveryRange | undefined): string | undefined {
    if (this.#hasFixedChoices) return trueAsChecked(this.model, this.translation);
    if (cutConditions(range, this.#symbolic, this.#cuts).some(({ allowsAllLarge }) => !allowsAllLarge))
      return "the proof does not cover all numbers that can be chosen";
    this.#confirmation ??= this.#confirm();
    return this.#confirmation.difference;
  }

  get #hasFixedChoices(): boolean {
    return this.choices === "first" || this.choices === "last";
  }

  get #cuts(): readonly string[] {
    return this.translation.constants.flatMap(({ kind, id }) => (kind === "cut" ? id : []));
  }

  #confirm(): Confirmation {
    const whole = this.guard.confirm(this.problem);
    if (whole.difference !== undefined || !this.comparesParts) return whole;
    const { difference, unconfirmed } = this.guard.confirmParts();
    return { difference, unconfirmed: [...whole.unconfirmed, ...unconfirmed] };
  }

  /**
   * Returns `proved` only if the evaluator of TLA+ confirms the translation, and `fails` only if it replays the trace.
   *
   * @param claim its id; undefined for the absence of errors
   * @param range that of the prover's result
   */
  verdict(verdict: ProofVerdict, claim: string | undefined, range: EveryRange | undefined): ProofVerdict {
    const { status, reason, cause, refusal, uses = [], usesLemmas, noInitialState, mayBeEmpty } = verdict;
    if (status === "fails") {
      const replays = this.#replays.getOrInsertComputed(claim, () => new Map<object, ProofVerdict>());
      return replays.getOrInsertComputed(verdict.trace ?? verdict, () => this.#replay(verdict, claim));
    }
    if (refusal !== undefined) return refusedVerdict(this.refusal(refusal));
    if (noInitialState !== undefined)
      return { status, reason, noInitialState: restateValues(noInitialState, this.model.spec, this.translation) };
    const counterexample = verdict.counterexample && this.counterexample(verdict.counterexample, claim);
    if (status === "undecided")
      return {
        status,
        reason: reason && this.#reason(reason, cause),
        cause,
        counterexample,
        ...(verdict.obstacle && { obstacle: this.#obstacle(verdict.obstacle, claim) }),
        ...(verdict.waitsFor && { waitsFor: verdict.waitsFor.map((id) => nameOf(id, this.translation) ?? id) }),
      };
    const doubt = this.doubt(range);
    if (doubt !== undefined)
      return { status: "undecided", reason: doubt, ...(this.#hasFixedChoices && { cause: "other choice" }) };
    const ofProver = (verdict.unconfirmed ?? []).map((id) => nameOf(id, this.translation) ?? id);
    const unconfirmed = [...new Set([...ofProver, ...(this.#confirmation?.unconfirmed ?? [])])];
    const names = [...new Set(uses.flatMap((id) => nameOf(id, this.translation) ?? []))];
    return {
      status,
      uses: names,
      usesLemmas,
      counterexample,
      ...(unconfirmed.length > 0 && { unconfirmed }),
      ...(mayBeEmpty && { mayBeEmpty }),
    };
  }

  /** Returns undefined if the evaluator does not take the step. */
  counterexample(given: CounterexampleToInduction, claim: string | undefined): CounterexampleToInduction | undefined {
    return this.#counterexamples.getOrInsertComputed(given, () => ({ found: this.guard.counterexample(given, claim) }))
      .found;
  }

  #obstacle({ step, conjunct }: ProofObstacle, claim: string | undefined): ProofObstacle {
    const whole = this.translation.claims.find(({ id }) => id === claim)?.span;
    const span = sitesAround(conjunct?.span, this.translation).find((site) => site.span !== whole)?.span;
    return { step: step && nameOf(step, this.translation), conjunct: span && { text: quote(span, this.model), span } };
  }

  #reason(clause: string, cause: ProofVerdict["cause"]): string {
    const text = this.text(clause, cause);
    return this.choices === "unique" || cause === "error" ? text : withEveryChoice(text, this.model, this.translation);
  }

  #replay(verdict: ProofVerdict, claim: string | undefined): ProofVerdict {
    const replayed = this.guard.replay(verdict, claim);
    if (replayed.status === "fails" || verdict.fault === undefined) return replayed;
    const sites = sitesAround(verdict.fault.fault.span, this.translation);
    const site = sites.find(({ doubt }) => doubt !== undefined) ?? sites[0];
    const doubt = site?.doubt ?? "a value that this expression has in some run";
    const hint = [OPEN_CHOICE, LARGE_CHOICE].includes(doubt)
      ? "if any candidate will do, take it with `\\E`, or `with`"
      : undefined;
    const refusal = cannotTake(doubt, site?.span, hint);
    if (![OPEN_CHOICE, LARGE_CHOICE, ANY_CHOICE].includes(doubt)) return refusedVerdict(refusal);
    return refusedVerdict(withCause(refusal, doubt === OPEN_CHOICE ? "open choice" : "other choice"));
  }
}

export function refusedVerdict(refusal: Diagnostic): ProofVerdict {
  return { status: "undecided", reason: refusal.message, refusal };
}
