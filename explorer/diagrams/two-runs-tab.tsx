import { effect, signal } from "@preact/signals";
import type { DeclaredComparison } from "../../src/core/base/claims.js";
import { sanitize } from "../../src/core/report/printable-text.js";
import type { RunRow } from "../../src/tools/stepping/two-runs.js";
import { type Compared, earlierRun } from "../page/session/earlier-run.js";
import { messageOf, type Session, type Shown } from "../page/session/session.js";
import { Prose } from "../page/widgets/prose.jsx";
import { Conclusion, StepTable, Title } from "./side-by-side.jsx";
import { compareShown } from "./two-runs-question.js";
import { unlinked } from "./two-runs-window.jsx";
import "./two-runs.css";

/* The questions and their answers are kept here, so that they outlast a change of the tab. */

const MODES = { replay: "Replay", view: "Same view" } as const;
type Mode = keyof typeof MODES;

type Answer =
  | { readonly kind: "running"; readonly cancel: () => void }
  | { readonly kind: "error"; readonly message: string }
  /** `isNeutral`: the question was asked while the verdict was hidden, so the answer does not give it away. */
  | { readonly kind: "compared"; readonly compared: Compared; readonly isNeutral?: boolean; readonly asked?: Asked };

interface Asked {
  readonly shown: Shown;
  readonly question: DeclaredComparison;
}

const mode = signal<Mode>("replay");
const view = signal("");
const condition = signal("");
/** The model of the second run; undefined until the user chooses one. */
const chosenModel = signal<string | undefined>(undefined);
const answers = { replay: signal<Answer | undefined>(undefined), view: signal<Answer | undefined>(undefined) };

// The replay of an earlier run is the latest answer.
effect(() => {
  if (earlierRun.value === undefined) return;
  answers.replay.value = undefined;
  mode.value = "replay";
});

/** Compares the run that is shown with its replay on another model, or with a run that has the same views. */
export function TwoRunsTab({ session }: { readonly session: Session }) {
  const shown = session.shown.value;
  if (shown === undefined) return <p class="two-runs muted">There is no run to compare.</p>;
  const own = answers[mode.value].value;
  const isHidden = session.verdict.value === "hidden";
  const isOutdated =
    own?.kind === "compared" && (own.compared.first.spec.text !== shown.spec.text || (isHidden && !own.isNeutral));
  const earlier = mode.value === "replay" && !isHidden ? earlierRun.value : undefined;
  const answer: Answer | undefined =
    (isOutdated ? undefined : own) ?? (earlier && { kind: "compared", compared: earlier });
  return (
    <div class="two-runs">
      <Question session={session} shown={shown} />
      {answer === undefined && <p class="muted">{HINTS[mode.value]}</p>}
      {answer === undefined && shown.walk.steps.length > 0 && <FirstRun steps={shown.walk.steps} />}
      <div role="status">
        {answer?.kind === "running" && (
          <p>
            Searching …{" "}
            <button type="button" onClick={answer.cancel}>
              Cancel
            </button>
          </p>
        )}
        {answer?.kind === "error" && (
          <p class="error">
            <Prose text={answer.message} />
          </p>
        )}
        {answer?.kind === "compared" && <Conclusion compared={answer.compared} />}
      </div>
      {answer?.kind === "compared" && <SideBySide session={session} compared={answer.compared} asked={answer.asked} />}
    </div>
  );
}

/** The run that is shown, beside the empty column of the second. */
function FirstRun({ steps }: Pick<Shown["walk"], "steps">) {
  const rows = steps.map(({ step, description }, at): RunRow => {
    const cell = { state: at + 1, text: sanitize(step.says || description), changes: [], notes: [] };
    return { cells: [cell, undefined] };
  });
  const titles = ["This run", "No second run yet"].map((name) => (
    <div key={name} class="run-title">
      <strong>{name}</strong>
    </div>
  ));
  return <StepTable runs={{ rows }} titles={titles} />;
}

function SideBySide({ session, compared, asked }: { session: Session; compared: Compared; asked: Asked | undefined }) {
  const { runs, first, second } = compared;
  const titles = (second === undefined ? [first] : [first, second]).map((run, side) => (
    <Title key={side} session={session} run={run} title={runs.titles[side === 0 ? 0 : 1]} />
  ));
  const draw = (): void => {
    const shown = session.shown.peek();
    const isOfShown = asked && asked.shown.walk === shown?.walk && asked.shown.position === shown.position;
    if (isOfShown) session.comparison.value = asked.question;
    else unlinked.value = compared;
  };
  return (
    <>
      <button type="button" class="as-diagrams" onClick={draw}>
        As space-time diagrams
      </button>
      <StepTable runs={runs} titles={titles} />
    </>
  );
}

const HINTS: Readonly<Record<Mode, string>> = {
  replay:
    "Does a repair stop this run? Edit the spec and choose Check, or change a constant or the model. " +
    "The same steps are then replayed here, up to the first one that is blocked.",
  view:
    "What does a participant know in this state? Enter all that it sees as the view, and a condition. " +
    "If another run has the same views and ends with the condition true, the participant cannot rule it out.",
};

function Question({ session, shown }: { readonly session: Session; readonly shown: Shown }) {
  const { models } = session.settings.value;
  const current = shown.spec.model ?? models[0];
  const isView = mode.value === "view";
  const model =
    models.find((name) => name === chosenModel.value) ??
    (isView ? current : (models.find((name) => name !== current) ?? current));
  const submit = (event: Event): void => {
    event.preventDefault();
    const question = {
      title: "Two runs",
      model: model === current ? undefined : model,
      view: isView ? view.value : undefined,
      ends: isView ? condition.value : undefined,
    };
    void ask(session, { shown, question });
  };
  return (
    <form onSubmit={submit}>
      <fieldset class="switch" aria-label="Second run">
        {(Object.keys(MODES) as Mode[]).map((each) => (
          <button key={each} type="button" aria-pressed={mode.value === each} onClick={() => (mode.value = each)}>
            {MODES[each]}
          </button>
        ))}
      </fieldset>
      {isView && <Field label="View" text={view} placeholder="what it sees" />}
      {isView && <Field label="Ends with" text={condition} placeholder="a condition" />}
      {models.length > 1 && (
        <label>
          {isView ? "In model" : "Current run, on model"}
          <select value={model} onChange={({ currentTarget }) => (chosenModel.value = currentTarget.value)}>
            {models.map((name) => (
              <option key={name} value={name}>
                {name}
              </option>
            ))}
          </select>
        </label>
      )}
      {(isView || models.length > 1) && (
        <button type="submit" class="main">
          {isView ? "Find" : "Replay this run"}
        </button>
      )}
    </form>
  );
}

function Field({ label, text, placeholder }: { label: string; text: typeof view; placeholder: string }) {
  return (
    <label class="field">
      {label}
      <input
        value={text.value}
        placeholder={placeholder}
        required
        spellcheck={false}
        autocomplete="off"
        autocapitalize="off"
        onInput={({ currentTarget }) => (text.value = currentTarget.value)}
      />
    </label>
  );
}

async function ask(session: Session, asked: Asked): Promise<void> {
  const answer = answers[mode.value];
  const isNeutral = session.verdict.value === "hidden";
  if (answer.value?.kind === "running") answer.value.cancel();
  const controller = new AbortController();
  const running: Answer = { kind: "running", cancel: () => controller.abort() };
  answer.value = running;
  const result = await compareShown(session, asked.shown, asked.question, controller.signal).then(
    (compared): Answer => ({ kind: "compared", compared, isNeutral, asked }),
    (error): Answer => ({ kind: "error", message: messageOf(error) }),
  );
  if (answer.value === running) answer.value = result;
}
