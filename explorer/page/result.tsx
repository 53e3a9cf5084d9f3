import { formatDuration, pluralize } from "../../src/report/phrases.js";
import type { Checked, Outcome } from "../engine/checking.js";
import type { SpecChoice } from "../props.js";
import { Prose } from "./prose.jsx";
import type { Session } from "./session.js";

/** What the check found: the verdict, its basis, and each claim with its trace. */
export function Result({ session }: { readonly session: Session }) {
  const run = session.run.value;
  return (
    <section class="result" aria-labelledby="result-title">
      <h2 id="result-title" class="hidden">
        Result
      </h2>
      {run.kind === "running" && <Running run={run} />}
      {run.kind === "failed" && (
        <p class="verdict bad" role="alert">
          The check ended with an error: {run.message}
        </p>
      )}
      {run.kind === "done" && session.isStale.value && (
        <p class="stale">
          The spec has changed since this check. <kbd>Ctrl</kbd> <kbd>Enter</kbd> checks it again.
        </p>
      )}
      {run.kind === "done" && <Done session={session} {...run} />}
    </section>
  );
}

function Running({ run }: { readonly run: Extract<Session["run"]["value"], { kind: "running" }> }) {
  const { progress } = run;
  return (
    <div class="verdict" role="status">
      <strong>Checking …</strong>
      {progress && (
        <p class="basis">
          {pluralize(progress.states, "state")}, depth {progress.depth}, {formatDuration(progress.seconds)}
        </p>
      )}
      <progress aria-label="The check is running" />
    </div>
  );
}

interface DoneProps {
  readonly session: Session;
  readonly spec: SpecChoice;
  readonly checked: Checked;
  /** The time limit that the check had. */
  readonly seconds?: number | undefined;
}

function Done({ session, spec, checked, seconds }: DoneProps) {
  if (checked.errors !== undefined) {
    return (
      <div class="verdict bad" role="status">
        <strong>{checked.errors.length === 1 ? "The spec has an error" : "The spec has errors"}</strong>
        <ul class="errors">
          {checked.errors.map(({ message, line }) => (
            <li key={`${line} ${message}`}>
              {line === undefined ? (
                <Prose text={message} />
              ) : (
                <button type="button" class="link" onClick={() => (session.line.value = { line })}>
                  Line {line}: <Prose text={message} />
                </button>
              )}
            </li>
          ))}
        </ul>
      </div>
    );
  }
  const { result, headline, basis, outcomes, findings } = checked;
  const tone = { holds: "good", fails: "bad", incomplete: "warn" }[result.status];
  const named = [
    ...outcomes.filter(({ status }) => status === "fails"),
    ...outcomes.filter(({ status }) => status !== "fails" && status !== "not selected"),
  ];
  return (
    <>
      <div class={`verdict ${tone}`} role="status">
        <strong>{headline}</strong>
        <p class="basis">{basis}</p>
        {result.status === "incomplete" && seconds !== undefined && (
          <p class="basis">
            <b>Check</b> searches without a time limit.
          </p>
        )}
      </div>
      <ul class="outcomes" aria-label="Claims">
        {named.map((outcome) => (
          <OutcomeLine key={outcome.name} session={session} spec={spec} outcome={outcome} />
        ))}
      </ul>
      {findings.length > 0 && (
        <details class="notes">
          <summary>{pluralize(findings.length, "finding")}</summary>
          <ul>
            {findings.map((finding) => (
              <li key={finding}>
                <Prose text={finding} />
              </li>
            ))}
          </ul>
        </details>
      )}
    </>
  );
}

const signs = {
  holds: ["✓", "good"],
  "holds within": ["✓", "good"],
  fails: ["✗", "bad"],
  undecided: ["?", "warn"],
  "not checked yet": ["?", "warn"],
  "not selected": ["–", "muted"],
} as const;

interface OutcomeProps {
  readonly session: Session;
  readonly spec: SpecChoice;
  readonly outcome: Outcome;
}

function OutcomeLine({ session, spec, outcome }: OutcomeProps) {
  const [sign, tone] = signs[outcome.status];
  const content = (
    <>
      <span class={`sign ${tone}`} aria-hidden="true">
        {sign}
      </span>
      <span>
        <span class="name">{outcome.name}</span> <span class="text">{outcome.text}</span>
      </span>
    </>
  );
  const isShown = session.shown.value?.outcome === outcome;
  return (
    <li>
      {outcome.trace === undefined ? (
        <div class="outcome">{content}</div>
      ) : (
        <button
          type="button"
          class="outcome"
          aria-pressed={isShown}
          title="Show the trace"
          onClick={() => session.showOutcome(spec, outcome)}
        >
          {content}
        </button>
      )}
    </li>
  );
}
