import { joinWords } from "../../../src/core/report/phrases.js";
import { openProof } from "../../proof/choices.js";
import type { SpecInput } from "../../types.js";
import type { LabReport } from "../../worker/lab.js";
import { openTab } from "../layout.js";
import type { Session } from "../session/session.js";
import { Prose } from "../widgets/prose.jsx";
import { SpecErrors } from "./spec-errors.jsx";

interface LabProps {
  readonly session: Session;
  /** The spec that was graded. */
  readonly spec: SpecInput;
  readonly report: LabReport;
}

const TONES = { right: "good", wrong: "bad", invalid: "bad", broken: "bad", limit: "warn", unproved: "warn" } as const;
const HEADLINES: Partial<Record<LabReport["status"], string>> = {
  right: "Solved",
  broken: "The lab has errors",
  unproved: "Not proved",
};

/** Says whether a lab is solved, and if not, why. */
export function LabResult({ session, spec, report }: LabProps) {
  const { status, cause, errors = [], comment, hint, ignored = [], exercises = [], every } = report;
  if (session.spec.value.text !== spec.text) {
    const lines = session.spec.value.text.split("\n");
    const unedited = errors.filter(({ excerpt }) => excerpt && lines.includes(excerpt));
    return (
      <div class="verdict concealed">
        <strong role="status">Edited, not checked yet</strong>
        <button type="button" onClick={() => session.check()} title="Ctrl+Enter">
          Check my answer
        </button>
        {unedited.length > 0 && <SpecErrors session={session} errors={unedited} />}
      </div>
    );
  }
  if (report.isUntouched) {
    const needsOnlyLemmas = every && !exercises.some((name) => name.startsWith("progress "));
    const task = needsOnlyLemmas
      ? "Add lemmas in the Proof tab"
      : `Write ${listOf(exercises)} at the mark in the editor`;
    return (
      <div class="lab">
        <div class="verdict" role="status">
          <strong>Not started</strong>
          <Sentence text={`${task}, then choose Check.`} />
          {report.run && <Sentence text="The steps show what goes wrong without your answer." kind="comment" />}
        </div>
      </div>
    );
  }
  const sentence = `${cause.charAt(0).toUpperCase()}${cause.slice(1)}.`;
  const [first = sentence, ...lines] = hint?.split(/\n+/) ?? [];
  const lead = status === "unproved" ? `Your answer passes every model, and may be right. ${sentence}` : first;
  const headline = HEADLINES[status] ?? "Not solved";
  return (
    <div class="lab">
      <div class={`verdict ${TONES[status]}`} role="status">
        <strong>{headline}</strong>
        {errors.length === 0 && <Sentence text={lead} />}
        {errors.length > 0 && <SpecErrors session={session} errors={errors} />}
        {comment && <Sentence text={comment} kind="comment" />}
        {lines.map((line, at) => (
          <Sentence key={at} text={line} kind={line.startsWith(" ") ? "comment indented" : "comment"} />
        ))}
        {(status === "wrong" || report.run) && (
          <button
            type="button"
            class="link to-run"
            onClick={every ? () => openProof({ every, without: [] }) : () => openTab("Steps")}
          >
            See why
          </button>
        )}
      </div>
      <div class="footnotes">
        {report.run && <HintRun session={session} run={report.run} />}
        {ignored.length > 0 && (
          <p class="ignored">
            <Prose
              text={`Your edits of ${listOf(ignored)} are ignored. You write ${listOf(exercises)}, and any helpers.`}
            />
          </p>
        )}
        {report.notes?.map((note) => (
          <Sentence key={note} text={`Note: ${note}.`} kind="comment" />
        ))}
        {report.isHandout && (
          <p>This file is a handout, so Solved covers its visible models only. The teacher may have more.</p>
        )}
      </div>
    </div>
  );
}

function listOf(names: readonly string[]): string {
  return joinWords(names.map((name) => `\`${name}\``));
}

function Sentence({ text, kind = "surprise" }: { readonly text: string; readonly kind?: string }) {
  return (
    <p class={kind}>
      <Prose text={text} />
    </p>
  );
}

function HintRun({ session, run }: { readonly session: Session; readonly run: NonNullable<LabReport["run"]> }) {
  const isShown = session.shown.value?.outcome === run.outcome;
  const isOnlyModel = !run.isModelHidden && session.settings.value.models.length <= 1;
  const where = isOnlyModel ? "" : ` in the ${run.isModelHidden ? "hidden " : ""}model \`${run.spec.model}\``;
  return (
    <p class="hint-run">
      {isShown ? (
        <Prose text={`The steps show this run${where}.`} />
      ) : (
        <button type="button" class="link" onClick={() => session.showOutcome(run.spec, run.outcome)}>
          <Prose text={`Show this run${where}`} />
        </button>
      )}
    </p>
  );
}
