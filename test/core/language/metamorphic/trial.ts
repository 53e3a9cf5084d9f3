import type { CheckOptions, check, compile, createStepper, Model } from "../../../../src/index.js";
import { withoutFinerSteps } from "../../../support/finer-steps.js";
import { OBSERVED } from "./additions.js";
import { type Difference, differences, type Outcome } from "./compare.js";
import { Draw } from "./draw.js";
import type { Relation } from "./relations.js";
import { randomSpec } from "./spec.js";
import { type Change, printSpec, type Style } from "./text.js";

/** All that these tests use of the code under test. */
export interface Checker {
  readonly compile: typeof compile;
  readonly check: typeof check;
  readonly createStepper: typeof createStepper;
}

export interface Input {
  readonly text: string;
  readonly abstract: string;
  readonly options: CheckOptions;
  /** As `--const` gives them. */
  readonly constants: Readonly<Record<string, string>>;
}

export interface Trial {
  readonly inputs: readonly [Input, Input];
  readonly outcomes: readonly [Outcome, Outcome];
  readonly differences: readonly Difference[];
}

const FULL: CheckOptions = { continue: true, maxStates: 1000, engine: "reference" };

/** Draws a spec, and returns the way to print the inputs of both checks. */
export function drawInputs(relation: Relation, seed: number): (choose?: Style["choose"]) => Trial["inputs"] {
  const d = new Draw(seed, relation.needs);
  const declarations = randomSpec(d);
  // On specs this small the interpreter is faster. The default engine runs one of the checks for half of the specs.
  const compiled = d.oneOf([0, 0, 1, -1, -1, -1]);
  const options = [relation.options?.(d), {}];
  return (choose = () => 0) => {
    const input = (index: number, changes: readonly Change[]): Input => {
      const text = printSpec(declarations, { changes, choose, role: "concrete" });
      const abstract = text.includes("refines") ? printSpec(declarations, { changes, choose, role: "abstract" }) : "";
      return {
        text,
        abstract,
        constants: changes.includes("outside") ? constantsOfModel(text) : {},
        options: { ...FULL, ...options[index], ...(index === compiled && { engine: undefined }) },
      };
    };
    return [input(0, []), input(1, relation.change ? [relation.change] : [])];
  };
}

function constantsOfModel(text: string): Input["constants"] {
  const [, name, value = ""] = /^model \w+ with (\w+) = (.*) \{ \}$/m.exec(text) ?? [];
  return name === undefined ? {} : { [name]: value };
}

/** States in which a query is compared with a claim. */
const QUERIED_STATES = 20;

/** Returns the value of the observed definition in the first states: inside its claim, and as a query. */
function queriedValues(checker: Checker, model: Model): readonly (readonly [unknown, unknown])[] {
  const stepper = checker.createStepper(model);
  const states = [...stepper.initialStates(QUERIED_STATES / 2)];
  for (const state of states)
    if (states.length < QUERIED_STATES) states.push(...stepper.steps(state).flatMap(({ state }) => state ?? []));
  return states.slice(0, QUERIED_STATES).map((state) => {
    const queried = stepper.evaluate(state, OBSERVED.definition);
    const claimed = stepper.claims(state).find(({ name }) => name === OBSERVED.claim)?.value;
    return [claimed ?? "fault", queried.kind === "value" ? queried.value : queried.kind];
  });
}

async function outcomeOf(
  checker: Checker,
  { text, abstract, options, constants }: Input,
  isQueried = false,
): Promise<Outcome> {
  try {
    const { model, diagnostics } = checker.compile(text, { read: () => abstract, constants });
    if (model === undefined) return { refusal: `${diagnostics[0]?.code}: ${diagnostics[0]?.message}` };
    const result = await checker.check(withoutFinerSteps(model), options);
    return { result, queried: isQueried ? queriedValues(checker, model) : [] };
  } catch (error) {
    return { exception: error instanceof Error ? (error.stack ?? error.message) : String(error) };
  }
}

async function runBoth(checker: Checker, relation: Relation, inputs: Trial["inputs"]): Promise<Trial> {
  const outcomes = [
    await outcomeOf(checker, inputs[0]),
    await outcomeOf(checker, inputs[1], relation.needs.isQueried),
  ] as const;
  return { inputs, outcomes, differences: differences(relation, ...outcomes) };
}

/** An internal error in one claim can hide a wrong verdict of another, so the claims are then checked one by one. */
export async function runTrial(checker: Checker, relation: Relation, inputs: Trial["inputs"]): Promise<Trial> {
  const whole = await runBoth(checker, relation, inputs);
  if (!whole.outcomes.some((outcome) => "exception" in outcome)) return whole;
  for (const claim of inputs[0].text.match(/\bClaim[A-Z]\b/g) ?? []) {
    const only = (input: Input): Input => ({ ...input, options: { ...input.options, claims: [claim] } });
    const alone = await runBoth(checker, relation, [only(inputs[0]), only(inputs[1])]);
    if (alone.differences[0]?.kind.startsWith("holds")) return alone;
  }
  return whole;
}

const MAX_SHRINKING_TRIALS = 250;

/** Replaces parts of a spec by simpler ones, as long as its worst difference stays. */
export async function shrink(checker: Checker, relation: Relation, seed: number, failed: Trial): Promise<Trial> {
  const inputsBy = drawInputs(relation, seed);
  const chosen = new Map<readonly unknown[], number>();
  const parts = new Set<readonly unknown[]>();
  const choose: Style["choose"] = (part) => {
    parts.add(part);
    return chosen.get(part) ?? 0;
  };
  const lengthOf = (inputs: Trial["inputs"]) => JSON.stringify(inputs).length;
  const lengthWith = (part: readonly unknown[], index: number) =>
    lengthOf(inputsBy((each) => (each === part ? index : choose(each))));
  let [best, left] = [failed, MAX_SHRINKING_TRIALS];
  for (let before: Trial | undefined; before !== best;) {
    before = best;
    parts.clear();
    inputsBy(choose);
    const candidates = [...parts].flatMap((part) =>
      part.map((_, index) => ({ part, index, length: lengthWith(part, index) })),
    );
    for (const { part, index } of candidates.sort((a, b) => a.length - b.length)) {
      if (lengthWith(part, index) >= lengthOf(best.inputs)) continue;
      if (left-- === 0) return best;
      const trial = await runTrial(
        checker,
        relation,
        inputsBy((each) => (each === part ? index : choose(each))),
      );
      if (!trial.differences.some(({ kind }) => kind === failed.differences[0]?.kind)) continue;
      chosen.set(part, index);
      best = trial;
    }
  }
  return best;
}

export function describeTrial({ inputs, differences }: Trial): string {
  const checks = inputs.map(
    ({ text, abstract, options, constants }) =>
      `// checked with ${JSON.stringify({ ...options, constants })}\n${text}${abstract && `// abstract.steps\n${abstract}`}`,
  );
  return [...differences.map(({ kind, detail }) => `${kind}: ${detail}`), "", ...checks].join("\n");
}
