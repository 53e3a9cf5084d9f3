import { formatDuration, joinWords, pluralize } from "../../../src/core/report/phrases.js";
import { sanitize, truncate } from "../../../src/core/report/printable-text.js";
import { ComparisonButton } from "../../diagrams/two-runs-window.jsx";
import { StartButton } from "../../game/start-button.jsx";
import { InductionNotes } from "../../induction/check-result.jsx";
import { changedFiles, isProposed } from "../../spec-texts.js";
import type { SpecInput } from "../../types.js";
import type { CheckProgress, CheckReport, Outcome } from "../../worker/check.js";
import type { LabReport } from "../../worker/lab.js";
import { NotChecked } from "../files/left-out.jsx";
import { activeTab, hasDetails, hasScene, isCalm, isNarrow } from "../layout.js";
import { labOf } from "../session/lab.js";
import type { Session } from "../session/session.js";
import { CorrectLink, ProofLink } from "../site-links.jsx";
import { Prose } from "../widgets/prose.jsx";
import { Advice, CrashTraces, FollowUpButton, Proposal } from "./advice.jsx";
import { ErrorResult } from "./error-result.jsx";
import { LabResult } from "./lab-result.jsx";
import { Meaning } from "./meaning.jsx";
import { SpecErrors } from "./spec-errors.jsx";
import { UncheckedOffer } from "./unchecked-offer.jsx";

/** The result of the check: the verdict, its basis, and each claim with its trace. */
export function Result({ session }: { readonly session: Session }) {
  const run = session.run.value;
  return (
    <section class="result" aria-labelledby="result-title">
      <h2 id="result-title" class="hidden">
        Result
      </h2>
      {run.kind === "running" && <Running session={session} progress={run.progress} />}
      {run.kind === "failed" && (
        <p class="verdict bad" role="alert">
          The check has no result. {run.message}
        </p>
      )}
      {run.kind === "done" && run.lab === undefined && run.report.errors === undefined && session.isStale.value && (
        <p class="stale">
          The spec has changed since this check. <kbd>Ctrl</kbd> <kbd>Enter</kbd> checks it again.
        </p>
      )}
      {run.kind === "done" && run.lab === undefined && <Done session={session} {...run} />}
      {run.kind === "done" && run.lab !== undefined && <Graded session={session} {...run} lab={run.lab} />}
    </section>
  );
}

/** The grade of a lab, above the check of the chosen model. */
function Graded({ session, spec, report, lab }: DoneProps & { readonly lab: LabReport }) {
  const isChecked = report.errors?.length !== 0;
  if (session.verdict.value === "hidden" && report.errors === undefined) return <Hidden session={session} />;
  const { models } = session.settings.value;
  return (
    <>
      <LabResult session={session} spec={spec} report={lab} />
      {isChecked && !session.isStale.value && (
        <details class="one-model">
          <summary>Details of the check{models.length > 1 && ` in the model ${spec.model ?? models[0]}`}</summary>
          <Done session={session} spec={spec} report={report} />
        </details>
      )}
    </>
  );
}

function Hidden({ session }: { readonly session: Session }) {
  return (
    <div class="verdict concealed">
      <strong role="status">The verdict is hidden</strong>
      <button
        type="button"
        onClick={() => session.setVerdict("revealed").catch(session.reportError)}
        title="Reveal (v)"
      >
        Reveal
      </button>
      {hasScene.value && <StartButton session={session} />}
    </div>
  );
}

function Running({ session, progress }: { readonly session: Session; readonly progress: CheckProgress | undefined }) {
  const news = session.verdict.value === "hidden" ? [] : progress?.news;
  const place = progress?.isAmongInitial ? "finding the initial states" : `depth ${progress?.depth}`;
  return (
    <div class="verdict running">
      <strong role="status">Checking …</strong>
      {progress && (
        <p class="basis">
          {pluralize(progress.states, "state")}, {progress.activity ?? place}, {formatDuration(progress.seconds)}
        </p>
      )}
      {news?.map((line) => (
        <p key={line} class="surprise" role="status">
          <Prose text={line} />
        </p>
      ))}
    </div>
  );
}

interface DoneProps {
  readonly session: Session;
  readonly spec: SpecInput;
  readonly report: CheckReport;
}

function Done({ session, spec, report }: DoneProps) {
  if (report.errors !== undefined) return <ErrorResult session={session} spec={spec} errors={report.errors} />;
  if (session.verdict.value === "hidden") return <Hidden session={session} />;
  const { status, noStart, headline, surprises, caveat, comment, basis, outcomes, findings } = report;
  const original = session.edits.origin.value?.original;
  // The model describes the text before the edit, so another result is no surprise.
  const isOutdated = Boolean(surprises?.length) && original !== undefined && changedFiles(spec, original).length > 0;
  const isExpected = surprises === undefined || isOutdated ? status === "holds" : surprises.length === 0;
  const remark = isOutdated ? undefined : report.remark;
  const leftOut = session.edits.leftOutOf(spec);
  const tones = isExpected
    ? {
        holds: report.hasGap || leftOut.length > 0 ? "warn" : isProposed(spec) ? "expected" : "good",
        fails: "expected",
      }
    : { holds: "warn", fails: "bad" };
  // Any other failure would come first.
  if (outcomes[0]?.weakness !== undefined) tones.fails = "weak";
  // Only the grade of a lab has a colour.
  const tone = labOf(spec) !== undefined ? "expected" : status === "incomplete" ? "warn" : tones[status];
  const selected = outcomes.filter((outcome) => outcome.status !== "not selected");
  const unselected = outcomes.filter((outcome) => outcome.status === "not selected").map(({ name }) => name);
  // The headline of a *holds* names the others.
  const omitted = unselected.filter((name) => status !== "holds" || name === "no deadlock");
  // A failure has its trace as evidence. Any other verdict rests on the claims and the counts.
  const hasSeveral = outcomes.slice(1).some(({ weakness }) => weakness);
  const isBrief = status === "fails" && !hasDetails.value && !hasSeveral && outcomes[0]?.trace !== undefined;
  const isStoppedEarly = status === "fails" && outcomes.some((outcome) => outcome.status === "undecided");
  const maxOpenNotes = isCalm.value ? 0 : MAX_OPEN_NOTES;
  // One next step is enough, and a lab shows no advice.
  const offersTime = report.isTimedOut && labOf(spec) === undefined && !report.advice.some(({ followUp }) => followUp);
  return (
    <>
      <div class={`verdict ${tone}`} role="status">
        <div class="headline">
          <strong>
            <Prose text={isBrief && isCalm.value ? headline.replace(ASIDES, "") : headline} />
            <NotChecked files={leftOut} />
          </strong>{" "}
          <Meaning status={status} outcomes={outcomes} shown={session.shown.value?.outcome} />
          {remark && <span class="remark">{remark}</span>}
          {tone === "good" && <ProofLink session={session} text="Why is it true?" />}
          {hasScene.value && (status === "holds" || activeTab.value === "Scene") && <StartButton session={session} />}
          {report.fault && <SpecErrors session={session} errors={[report.fault]} class="errors fault" />}
        </div>
        {report.rungs.length > 0 && (
          <p class="surprise rung">
            <Prose text={report.rungs.join(" ")} />
          </p>
        )}
        {offersTime && (
          <p class="suggestion offers">
            <FollowUpButton session={session} followUp={{ kind: "check" }} />
          </p>
        )}
        {report.rejection && <pre class="rejection">{report.rejection}</pre>}
        {[...(surprises ?? []), ...noStart].map((line) => (
          <p key={line} class="surprise">
            <Prose text={line} />
          </p>
        ))}
        {comment && !isOutdated && (
          <p class="comment">
            <Prose text={comment} />
            {status === "fails" && <CorrectLink spec={spec} />}
          </p>
        )}
        {!comment && isBrief && isNarrow.value && <Requirement outcome={session.shown.value?.outcome} />}
        <InductionNotes session={session} spec={spec} outcomes={outcomes} />
        <DataFiles spec={spec} />
        {caveat && !isBrief && <p class="surprise muted">{caveat}</p>}
        {labOf(spec) === undefined && (
          <Advice session={session} advice={[...report.advice, ...(isOutdated ? report.modelAdvice : [])]} />
        )}
        <Proposal session={session} spec={spec} />
        <CrashTraces traces={report.crashTraces} />
        {labOf(spec) === undefined && <UncheckedOffer session={session} claims={report.unchecked} />}
        <Assumptions lines={report.assumed} isHidden={isBrief} />
        <ComparisonButton session={session} />
      </div>
      <ul class="outcomes" aria-label="Claims" hidden={isBrief}>
        {mergeUndecided(selected).map((outcome) => (
          <OutcomeLine key={outcome.name + outcome.reasons[0]} session={session} spec={spec} outcome={outcome} />
        ))}
      </ul>
      <div class="footnotes" hidden={isBrief}>
        <p class="basis">{basis}</p>
        {omitted.length > 0 && <p class="omitted">Not checked in this model: {omitted.join(", ")}.</p>}
        {(spec.allClaims || isStoppedEarly) && (
          <button type="button" class="link" onClick={() => session.configure({ allClaims: !spec.allClaims })}>
            {spec.allClaims ? "Return to the default check" : "Check all claims"}
          </button>
        )}
        {spec.checksDeadlock === false && (
          <p>
            <button type="button" class="link" onClick={() => session.configure({ checksDeadlock: undefined })}>
              Check for deadlocks too
            </button>
          </p>
        )}
        {findings.length > 0 && (
          <details class="notes" open={report.hasUnquotedDoubt && report.hasGap && findings.length <= maxOpenNotes}>
            <summary>{pluralize(findings.length, "finding")}</summary>
            <SpecErrors session={session} errors={findings} class="places" />
          </details>
        )}
        {report.notes.length > 0 && (
          <details class="notes" open={report.notes.length <= maxOpenNotes}>
            <summary>{pluralize(report.notes.length, "note")}</summary>
            <SpecErrors session={session} errors={report.notes} class="places" />
          </details>
        )}
      </div>
    </>
  );
}

const MAX_OPEN_NOTES = 3;
/** These sentences of a headline take nothing from a failure, so a projected page leaves their room to the picture. */
const ASIDES = / (The trace is from|Also true without) [^.]*\./g;

/** Folded, they take one line, which counts them and begins with the first. */
function Assumptions({ lines, isHidden }: { readonly lines: readonly string[]; readonly isHidden: boolean }) {
  const [first, ...others] = lines;
  if (first === undefined) return null;
  return (
    <details class="assumed" hidden={isHidden} open={hasDetails.value}>
      <summary>
        {others.length > 0 && <b>{lines.length} assumptions. </b>}
        <Prose text={first} />
      </summary>
      {others.map((line) => (
        <p key={line}>
          <Prose text={line} />
        </p>
      ))}
    </details>
  );
}

/** About three lines on a phone. */
const MAX_REQUIREMENT = 120;

/** Shows the formula of a violated claim without a comment. A wide screen has this beside the diagram. */
function Requirement({ outcome }: { readonly outcome: Outcome | undefined }) {
  const text = truncate(outcome?.formula ?? "", MAX_REQUIREMENT);
  if (outcome?.status !== "fails" || outcome.doc || outcome.weakness || text === "") return null;
  return (
    <p class="comment">
      Required: <code>{text}</code>
    </p>
  );
}

const MAX_PATHS_LENGTH = 300;

function DataFiles({ spec }: { readonly spec: SpecInput }) {
  const paths = (spec.data?.files ?? []).flatMap(({ path, text }) => (text === undefined ? [] : sanitize(path)));
  return paths.length === 0 ? null : <p class="comment">Data: {truncate(joinWords(paths), MAX_PATHS_LENGTH)}</p>;
}

/** Joins the claims that are undecided for the same reason into one line. */
function mergeUndecided(outcomes: readonly Outcome[]): readonly Outcome[] {
  return outcomes.flatMap((outcome) => {
    if (outcome.status !== "undecided") return [outcome];
    const same = outcomes.filter(({ text }) => text === outcome.text);
    return same[0] === outcome ? [{ ...outcome, name: same.map(({ name }) => name).join(", ") }] : [];
  });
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
  readonly spec: SpecInput;
  readonly outcome: Outcome;
}

function OutcomeLine({ session, spec, outcome }: OutcomeProps) {
  const [sign, tone] = outcome.weakness ? ["↛", "weak"] : signs[outcome.status];
  const isSaidBySign = outcome.status === "holds" || (outcome.status === "holds within" && !hasDetails.value);
  const isPlain = isSaidBySign && !outcome.isQualified;
  const title = outcome.text.replaceAll("`", "");
  const content = (
    <>
      <span class={`sign ${outcome.isQualified ? "warn" : tone}`} aria-hidden="true">
        {sign}
      </span>
      <span>
        <span class="name">{outcome.name}</span>{" "}
        <span class={isPlain ? "text brief" : "text"}>
          <Prose text={outcome.text} />
        </span>
      </span>
    </>
  );
  const isShown = session.shown.value?.outcome === outcome;
  return (
    <li title={title}>
      {outcome.trace === undefined ? (
        <div class="outcome">{content}</div>
      ) : (
        <button
          type="button"
          class="outcome"
          aria-pressed={isShown}
          title={`Show the trace: ${title}`}
          onClick={() => session.showOutcome(spec, outcome)}
        >
          {content}
        </button>
      )}
    </li>
  );
}
