import type { CheckOptions } from "../../check/options.js";
import { formatBlockedLines } from "../../check/report/blocked-steps.js";
import { present } from "../../core/base/present.js";
import { isInGroup, withoutRemarks } from "../../core/contracts/remark.js";
import type {
  CheckResult,
  ClaimResult,
  FaultResult,
  Trace,
  TraceState,
  TraceStep,
  Wait,
} from "../../core/contracts/result.js";
import type { Compilation } from "../../core/language/compilation.js";
import type { Model } from "../../core/language/model.js";
import { isSameDatum } from "../../core/report/plain-data.js";
import { sanitize } from "../../core/report/printable-text.js";
import { formatStateLines } from "../../core/report/state.js";
import { describeChanges } from "../../core/report/state-changes.js";
import { formatMessageLines, formatStep } from "../../core/report/step.js";
import { plain } from "../../core/report/style.js";
import { formatBrief } from "../../core/report/values.js";
import { grantHolds } from "../../core/verdict/grant-holds.js";
import { StepMatcher } from "../stepping/match-step.js";
import { isSameActor } from "../stepping/step-choices.js";
import { createStepper, type StepperStep } from "../stepping/stepper.js";
import { withoutLineNumber } from "./hint-text.js";
import type { Hint, Lab } from "./lab.js";
import { Secrets, withoutText } from "./secrets.js";

/** One model of a lab, and the result of checking it with an answer. */
export interface HintInput {
  readonly lab: Lab;
  /** The model with the answer in it. It has no errors. */
  readonly answer: Compilation;
  /** The same model with the solution. Undefined for a handout. */
  readonly solution: Compilation | undefined;
  readonly result: CheckResult;
  /** The limits of further searches. */
  readonly options: CheckOptions;
}

/** The first sentence of a hint, and the claim whose comment follows it. */
export interface Topic {
  readonly lead: string;
  readonly claim?: ClaimResult | undefined;
}

/** What a hint shows. Its trace is described by the model with the answer, so no text of the solution is in it. */
type Shown = { readonly claim: ClaimResult } | { readonly fault: FaultResult } | { readonly trace: Trace };

const MAX_CONSTANT_LENGTH = 60;
const MAX_OTHER_STEPS = 3;

/** Puts hints together, and removes from them what is hidden. */
export class HintBuilder {
  readonly model: Model;
  readonly #input: HintInput;
  readonly #secrets: Secrets;
  readonly #start = performance.now();

  constructor(input: HintInput) {
    this.#input = input;
    this.model = present(input.answer.model);
    this.#secrets = new Secrets(input.lab, this.model);
  }

  /** The time that is left for searches; undefined without a limit. */
  get seconds(): number | undefined {
    const { seconds } = this.#input.options;
    return seconds === undefined ? undefined : Math.max(0, seconds - (performance.now() - this.#start) / 1000);
  }

  readonly hasTime = (): boolean => this.#input.options.signal?.aborted !== true && this.seconds !== 0;

  /** `why`: lines that follow the run. */
  build(kind: Hint["kind"], { lead, claim }: Topic, shown?: Shown, why: readonly string[] = []): Hint {
    const constants = this.#secrets.constants(this.#input.result.constants);
    const values = constants.map(({ name, value }) => `${name} = ${formatBrief(value, MAX_CONSTANT_LENGTH)}`);
    const { name, doc } = present(this.model.chosen);
    const model = `The model is \`${name}\`${values.length === 0 ? "" : `, with ${values.join(", ")}`}.`;
    const isHidden = (kind: string, text: string): boolean =>
      this.#input.lab.hidden.some((d) => d.kind === kind && "name" in d && d.name.text === text);
    // A hint has one comment. If a claim fails only in a hidden model, the model says what is special about it.
    const isOfClaim = claim?.status === "fails" && (!isHidden("model", name) || isHidden("claim", claim.name));
    const about = claim?.doc && (isOfClaim || !doc) ? [...indent(claim.doc), model] : [model, ...indent(doc)];
    const lines = [lead, ...about, ...(why.length === 0 ? [] : ["", ...why])];
    return {
      kind,
      text: lines.map(sanitize).join("\n"),
      result: shown && { ...this.#resultOf(shown), constants },
      source: this.#input.answer.source,
    };
  }

  /**
   * Shows a run of the answer up to a step of the solution that the answer lacks.
   *
   * @param wanted that step and its successor, with the answer's order of variables. Without a step, an initial state
   */
  missingStep(topic: Topic, run: Trace, wanted: Omit<TraceState, "shows">): Hint {
    const last = run.states.at(-1);
    if (last === undefined || wanted.step === undefined) {
      const state = formatStateLines(run, wanted.values).map(({ text }) => `  ${text}`);
      return this.build("forbids", topic, undefined, ["Your answer lacks this initial state:", ...state]);
    }
    const after = { step: withoutText(wanted.step), values: wanted.values, shows: [] };
    const stepper = createStepper(this.model);
    const matcher = new StepMatcher(stepper, { ...run, states: [...run.states, after] }, undefined);
    const match = matcher.match({ step: wanted.step, before: last, after }, last);
    const effect = [...formatMessageLines(run, last, after, after.step), ...describeChanges(run, last, after)];
    const blocked = match.kind === "step" ? [] : this.explainBlocked(match.waits);
    const isSameInstance = ({ step }: StepperStep): boolean =>
      isSameActor(step, after.step) && isSameDatum(step.arguments, after.step.arguments);
    const others = (match.kind === "step" ? [match.step] : stepper.steps(last).filter(isSameInstance))
      .slice(0, MAX_OTHER_STEPS)
      .flatMap(({ step, fault, changes }) => formatEffect(step, fault ? ["ends in an error"] : changes));
    const isBlocked = blocked.length > 0 && (match.kind === "blocked" || others.length === 0);
    const instead =
      others.length === 0 ? ["With your answer, it is not enabled."] : ["Your answer does this instead:", ...others];
    return this.build("forbids", topic, { trace: run }, [
      `In state ${run.states.length - 1}, the solution can take this step:`,
      ...formatEffect(after.step, effect),
      ...(isBlocked ? ["With your answer, it is blocked:", ...blocked] : instead),
    ]);
  }

  /** Returns indented lines with the conditions that block steps, and their values. */
  explainBlocked(waits: readonly Wait[]): string[] {
    return formatBlockedLines(this.#secrets.waits(waits), plain).map((line) => withoutLineNumber(line).slice(3));
  }

  #resultOf(shown: Shown): CheckResult {
    // A remark can quote hidden text.
    const result = withoutRemarks(
      this.#input.result,
      (each) => isInGroup("general", each) || isInGroup("finding", each),
    );
    const empty = { ...result, claims: [], faults: [], constraints: [], noStart: undefined };
    if ("fault" in shown) return { ...empty, faults: [this.#secrets.fault(shown.fault)] };
    if ("claim" in shown) return { ...empty, claims: [this.#secrets.claim(shown.claim)] };
    const trace = this.#secrets.trace(shown.trace);
    const unset = { doc: undefined, span: undefined, reason: undefined, why: undefined, within: [] };
    const granted = grantHolds({ of: "witness", trace });
    return { ...empty, claims: [{ ...unset, kind: "reachable", name: "LastState", trace, ...granted }] };
  }
}

function formatEffect(step: TraceStep, changes: readonly string[]): string[] {
  const lines = changes.length === 0 && step.from === step.to ? ["nothing changes"] : changes;
  return [`  ${formatStep(step)}`, ...lines.map((line) => `    ${line}`)];
}

export function indent(comment: string | undefined): string[] {
  return (comment?.split("\n") ?? []).filter((line) => line.trim() !== "").map((line) => `  ${line}`);
}
