import { present } from "../../../../core/base/present.js";
import { type ArmSet, hasArm, quoteStart } from "../../../../core/contracts/arms.js";
import { emptiedClaimOf, findingOn } from "../../../../core/contracts/finding.js";
import { noteOn } from "../../../../core/contracts/note.js";
import { type CodeOf, listRemarks, type Remark, replaceRemarks } from "../../../../core/contracts/remark.js";
import type { CheckResult } from "../../../../core/contracts/result.js";
import { resultOrFault } from "../../../../core/contracts/transition-system.js";
import type { Expr, ExprNode, Named } from "../../../../tla/core.js";
import { oneLine } from "../../../../tla/engine/explain/text.js";
import type { Machine } from "../../../../tla/engine/machine.js";
import { load, type State } from "../../../../tla/engine/state.js";
import { mayBeEndless } from "../../../../tla/engine/vacuity/endless.js";
import { armOf } from "../../../../tla/engine/vacuity/probes.js";
import {
  type Fork,
  isBox,
  type Premise,
  premisesOf,
  type Requirement,
} from "../../../../tla/engine/vacuity/requirements.js";
import { bodyOf, Level, part, reachedFrom, setsOf, type Term } from "../../../../tla/evaluate/index.js";
import type { StateSample } from "../../../shared/doubts/state-sample.js";
import { KeptValues } from "../../../shared/doubts/tla/kept-values.js";
import { Meanings } from "../../../shared/doubts/tla/meanings.js";
import { StateStrings, stringsReachedFrom } from "../../../shared/doubts/tla/strings.js";
import { SwitchedOff, withoutWarnings } from "../../../shared/doubts/tla/switched-off.js";
import { Tautologies } from "../../../shared/doubts/tla/tautologies.js";

/*
 * A requirement is empty if one of its premises is never met, or if it is true by its form. A claim with only such
 * requirements is a finding. In any other claim, they are notes.
 */

interface Judge {
  readonly machine: Machine;
  readonly arms: ArmSet;
  readonly sample: StateSample<State>;
  readonly meanings: Meanings;
  readonly strings: StateStrings;
  /** Follows "never" and "always". */
  readonly scope: string;
  isSwitchedOff(condition: Term): boolean;
}

/** Adds the findings and notes about the claims that hold after a complete search. */
export function withEmptyClaims(
  result: CheckResult,
  machine: Machine,
  arms: ArmSet,
  sample: StateSample<State>,
): CheckResult {
  if (!result.exact || result.faults.length > 0 || result.counts.states === 0) return result;
  const { spec, evaluator } = machine;
  const scope = result.counts.outside > 0 ? " within the constraints" : "";
  let analysis: SwitchedOff | undefined;
  const isSwitchedOff = (condition: Term): boolean =>
    withoutWarnings(machine, () => {
      analysis ??= new SwitchedOff(machine, new Set(machine.transitions.map(({ name }) => name)));
      return analysis.isOff(condition);
    });
  const judge = {
    isSwitchedOff,
    machine,
    arms,
    sample,
    scope,
    meanings: new Meanings(evaluator),
    strings: new StateStrings(spec),
  };
  const notes: Remark[] = [];
  let findings = listRemarks("finding", result);
  for (const named of new Map([...spec.invariants, ...spec.properties].map((each) => [each.name, each])).values()) {
    const parts = result.claims.filter(({ kind, name }) => kind !== "deadlock" && name === named.name);
    if (!parts.every(({ status }) => status === "holds" || status === "holds within")) continue;
    const claim = new JudgedClaim(named, judge);
    // Constants break such a model on purpose. In one that holds, they may be set by mistake.
    if (result.status === "fails" && claim.isSwitchedOff()) continue;
    findings = [...findings.map((finding) => claim.withHint(finding)), ...claim.findings()];
    notes.push(...claim.notes());
  }
  // Claims often share definitions.
  return replaceRemarks("finding", result, [...findings, ...distinct(notes)]);
}

class JudgedClaim {
  readonly #absent: ReadonlyMap<string, ExprNode<"string">>;
  readonly #requirements: readonly Requirement[];
  readonly #reasons: readonly (Remark | undefined)[];
  readonly #isEmpty: boolean;
  readonly #unmet = new Map<Requirement, Premise | undefined>();
  readonly #hinted = new Set<string>();

  constructor(
    private readonly named: Named,
    private readonly judge: Judge,
  ) {
    const { claims, requirements } = judge.machine;
    const parts = [...claims.keys()].filter((index) => claims[index]?.name === named.name);
    this.#absent = judge.strings.absentIn(named.expr);
    this.#requirements = requirements.all.filter(({ claim }) => parts.includes(claim));
    this.#reasons = this.#requirements.map((requirement) => this.#whyEmpty(requirement));
    const isCovered = parts.every((index) => this.#requirements.some(({ claim }) => claim === index));
    this.#isEmpty = isCovered && !this.#reasons.includes(undefined);
  }

  isSwitchedOff(): boolean {
    return this.#isEmpty && this.#requirements.every((each) => this.#unmetPremiseOf(each) && this.#isDeliberate(each));
  }

  findings(): readonly Remark[] {
    if (!this.#isEmpty || this.#testsConstants()) return [];
    const reasons = this.#reasons.map((reason) => present(reason));
    const unmet = reasons.filter(({ code }) => code !== "true of every behaviour");
    if (unmet.length > 0) return distinct(unmet);
    const { name, expr } = this.named;
    const { evaluator } = this.judge.machine;
    const body = evaluator.unfold(evaluator.term(expr))?.expr ?? expr;
    const hint = this.#requirements.every((each) => this.#isTautology(each)) ? "" : this.#hintOn(body);
    const message = `${name} is always true${hint || ", whatever the steps do"}`;
    return [this.#reason("true of every behaviour", body, message)];
  }

  notes(): readonly Remark[] {
    if (this.#testsConstants()) {
      const { name, expr } = this.named;
      const message = `${name} reads no variable, so it tests only the constants, like an \`ASSUME\``;
      return [noteOn("unchanged variables", { name, message, span: (bodyOf(expr) ?? expr).span })];
    }
    if (this.#isEmpty) return [];
    // A definition may be idle for only some of its arguments.
    const tested = new Set(this.#requirements.flatMap(({ term }, at) => (this.#reasons[at] ? [] : term.expr)));
    const isNoted = (each: Requirement): boolean =>
      !tested.has(each.term.expr) && !this.#isDeliberate(each) && !this.#repeatsPremise(each);
    const reasons = this.#requirements.flatMap((each, at) => (isNoted(each) ? (this.#reasons[at] ?? []) : []));
    const remarks = [...reasons, ...this.#misspellings()];
    return remarks.map(({ message, span }) => noteOn("idle part", { name: this.named.name, message, span }));
  }

  /** True for `2 * Quorum > N`, which other constants can violate, unlike `TRUE` or `1 = 1`. */
  #testsConstants(): boolean {
    const { machine, meanings } = this.judge;
    const claim = machine.evaluator.term(this.named.expr);
    if (!this.#isEmpty || machine.evaluator.level(claim) !== Level.constant) return false;
    const isConstant = (expr: Expr): boolean =>
      expr.kind === "call" &&
      expr.args.length === 0 &&
      expr.target.kind !== "parameter" &&
      bodyOf(expr)?.kind !== "native";
    const body = machine.evaluator.resolve(claim);
    return [...reachedFrom([body.expr])].some(isConstant) && !new Tautologies(meanings).has(body);
  }

  /** Finds the other strings that differ from one of the states only in case or punctuation. */
  #misspellings(): readonly Pick<Remark, "message" | "span">[] {
    const lettersOf = (text: string): string => text.toLowerCase().replaceAll(/[\s_-]/g, "");
    return [...this.#absent].flatMap(([text, { span }]) => {
      const similar = this.#hinted.has(text) ? undefined : this.judge.strings.similarTo(text);
      if (similar === undefined || lettersOf(similar) !== lettersOf(text)) return [];
      return { message: `in ${this.named.name}, ${this.#describeAbsent(text)}`, span };
    });
  }

  /** Completes a finding about a temporal formula. */
  withHint(finding: Remark): Remark {
    const { code } = finding;
    const isOfLeftSide = code === "leads from nowhere" || code === "left side never true";
    if (!isOfLeftSide || emptiedClaimOf(finding) !== this.named.name) return finding;
    const { start, end } = finding.span;
    const left = [...reachedFrom([this.named.expr])].find(({ span }) => span.start === start && span.end === end);
    if (left === undefined || this.#hintOn(left) === "") return finding;
    const operator = code === "leads from nowhere" ? "~>" : "=>";
    return this.#about(code, left, `is never true, so its \`${operator}\` holds trivially`);
  }

  #whyEmpty(requirement: Requirement): Remark | undefined {
    const premise = this.#unmetPremiseOf(requirement);
    if (premise !== undefined) return this.#whyUnmet(premise);
    if (!this.#isTautology(requirement, this.#absent)) return undefined;
    return this.#about("true of every behaviour", requirement.term.expr, "cannot make the claim fail");
  }

  #isTautology({ slice }: Requirement, absent?: ReadonlyMap<string, unknown>): boolean {
    const { machine, meanings } = this.judge;
    const tautologies = new Tautologies(meanings, absent);
    return slice.every((term) => machine.evaluator.level(term) === Level.constant || tautologies.has(term));
  }

  #whyUnmet({ kind, subject: { expr }, fork, outer, isOfStep }: Premise): Remark {
    const subscript = isOfStep ? subscriptAround({ premise: outer }) : undefined;
    const steps = subscript === undefined ? "" : ` when ${this.#quote(subscript.expr)} changes`;
    const scope = steps + this.judge.scope;
    if (kind === "element")
      return this.#about("always over an empty set", expr, `ranges over a set that is always empty${scope}`);
    const result = fork.kind === "if" ? "its `THEN` never applies" : "its `=>` holds trivially";
    const predicate = {
      true: `is never true${scope}, so ${result}`,
      false: `is never false${scope}, so its \`ELSE\` never applies`,
      case: `is a case that never applies${scope}`,
      change: `never changes${scope}, so no step is tested`,
    };
    return this.#about("left side never true", expr, predicate[kind]);
  }

  /** True for a remark on constants, or a part that they switch off. */
  #isDeliberate(requirement: Requirement): boolean {
    const premise = this.#unmetPremiseOf(requirement);
    if (premise?.kind === "true" && this.judge.isSwitchedOff(premise.subject)) return true;
    const causes = premise === undefined ? [requirement.term] : causesOf(premise);
    return causes.every((term) => this.judge.machine.evaluator.level(term) === Level.constant);
  }

  /** True for the second `A` in `A => A /\ B`, which a helper can cause. If all parts are idle, the first stays. */
  #repeatsPremise(requirement: Requirement): boolean {
    const condition = premisesOf(requirement).find(({ kind }) => kind === "true");
    if (condition === undefined || this.#unmetPremiseOf(requirement) || !this.#isTautology(requirement)) return false;
    const position = this.#requirements.indexOf(requirement);
    return this.#requirements.some(
      (other, at) => premisesOf(other).includes(condition) && (at < position || this.#reasons[at] === undefined),
    );
  }

  #unmetPremiseOf(requirement: Requirement): Premise | undefined {
    return this.#unmet.getOrInsertComputed(requirement, () => this.#findUnmetPremise(requirement));
  }

  #findUnmetPremise(requirement: Requirement): Premise | undefined {
    const { machine, arms, meanings } = this.judge;
    const unmet = premisesOf(requirement).filter((each) => !hasArm(arms, armOf(each, machine)));
    const subscript = unmet.length > 0 ? subscriptAround(requirement) : undefined;
    // `[A => UNCHANGED v]_v` claims that `A` is true on no step that changes `v`.
    const isIntended = subscript !== undefined && new Tautologies(meanings).forbidsChange(requirement, subscript);
    const first = unmet.find(({ isOfStep }) => !(isOfStep && isIntended));
    return first && this.#isMetElsewhere(first, requirement) ? undefined : first;
  }

  /** True if some state meets a premise that the claim has never met. See docs/internals/findings.md. */
  #isMetElsewhere(premise: Premise, requirement: Requirement): boolean {
    const { evaluator } = this.judge.machine;
    const isConstant = (fork: Fork): boolean =>
      causesOf(fork).every((term) => evaluator.level(term) === Level.constant);
    if (isBox(premise) || isConstant(premise) || this.#isTautology(requirement)) return false;
    if (premise.isOfStep && premise.kind !== "element")
      return this.#isLeftOpen(requirement) && this.#isEverFalse(requirement.probeOfSuccess());
    // Only a test of the element alone says that no such element is left. A relation to the state was never tested.
    if (evaluator.level(requirement.term) > Level.constant) return false;
    const outer = premisesOf({ premise: premise.outer }).map(({ fork }) => fork);
    let isWider = premise.isOfStep;
    const probe = present(requirement.premise).probeWithout((fork, inside) => {
      if (!outer.includes(fork.fork)) return isBox(fork);
      const isOmitted = fork.kind === "element" ? readsNoName(inside, fork.fork) : premise.kind === "element";
      isWider ||= isOmitted && !isBox(fork) && !isConstant(fork);
      return isOmitted || isBox(fork);
    });
    return isWider && this.#isEverFalse(probe);
  }

  /** True if the requirement has a prime, and a variable that its premises do not keep. */
  #isLeftOpen(requirement: Requirement): boolean {
    const { evaluator } = this.judge.machine;
    const { term } = requirement;
    const values = new KeptValues(evaluator);
    const conditions = premisesOf(requirement).filter(({ kind }) => kind === "true");
    const kept = conditions.flatMap(({ subject }) => values.variablesKeptBy(subject));
    return evaluator.level(term) > Level.state && [...evaluator.uses(term)].some((each) => !kept.includes(each));
  }

  /** Evaluates a probe on stuttering steps. */
  #isEverFalse(probe: readonly Term[]): boolean {
    const { machine, sample } = this.judge;
    if (probe.some((term) => mayBeEndless(machine.evaluator, term))) return false;
    const code = machine.predicate(probe);
    return withoutWarnings(machine, () =>
      sample.some((state) => {
        load(machine, state, state);
        return resultOrFault(code) === false;
      }),
    );
  }

  #about(code: CodeOf<"finding">, expr: Expr, predicate: string): Remark {
    const subject = this.#quote(expr);
    const searched = "binders" in expr && code === "always over an empty set" ? setsOf(expr.binders) : [expr];
    return this.#reason(code, expr, `in ${this.named.name}, ${subject} ${predicate}${this.#hintOn(...searched)}`);
  }

  #quote(expr: Expr): string {
    return quoteStart(oneLine(this.judge.machine.evaluator, expr));
  }

  #reason(code: CodeOf<"finding">, { span }: Expr, message: string): Remark {
    return findingOn(code, { name: this.named.name, message, span });
  }

  /** Names a string of the expressions that occurs in no state, preferably one with a similar string that does. */
  #hintOn(...exprs: readonly Expr[]): string {
    const { strings } = this.judge;
    const texts = stringsReachedFrom(exprs, this.named.expr);
    const absent = texts.filter((text) => this.#absent.has(text));
    const text = absent.find((each) => strings.similarTo(each) !== undefined) ?? absent[0];
    if (text === undefined) return "";
    this.#hinted.add(text);
    return `: ${this.#describeAbsent(text)}`;
  }

  #describeAbsent(text: string): string {
    const similar = this.judge.strings.similarTo(text);
    const advice = similar === undefined ? "" : `; did you mean ${JSON.stringify(similar)}?`;
    return `${JSON.stringify(text)} occurs in no state${advice}`;
  }
}

function readsNoName(formula: Expr, quantifier: Expr): boolean {
  const names = new Set<unknown>("binders" in quantifier ? quantifier.binders.flatMap((each) => each.names) : []);
  return ![...reachedFrom([formula])].some((expr) => expr.kind === "call" && names.has(expr.target));
}

function causesOf({ kind, subject }: Fork): readonly Term[] {
  const { expr } = subject;
  return kind === "element" && "binders" in expr ? setsOf(expr.binders).map((set) => part(subject, set)) : [subject];
}

function subscriptAround(place: Pick<Requirement, "premise">): Term | undefined {
  return premisesOf(place).findLast(({ kind }) => kind === "change")?.subject;
}

function distinct<T extends Pick<Remark, "span">>(remarks: readonly T[]): T[] {
  const keys = remarks.map(({ span }) => `${span.start} ${span.end}`);
  return remarks.filter((_, at) => keys.indexOf(present(keys[at])) === at);
}
