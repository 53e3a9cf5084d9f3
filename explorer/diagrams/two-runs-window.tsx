import { useLayoutEffect, useRef } from "preact/hooks";
import type { DeclaredComparison } from "../../src/base/claims.js";
import { CopyLink } from "../page/files/share.jsx";
import type { Session, Shown } from "../page/session/session.js";
import { Prose } from "../page/widgets/prose.jsx";
import { useReply } from "../page/widgets/use-reply.js";
import { SideBySide } from "./side-by-side.jsx";
import { compareShown } from "./two-runs-question.js";
import "./two-runs.css";

/** Opens the comparison that the model declares. Its first run is the counterexample, or else a witness. */
export function ComparisonButton({ session }: { readonly session: Session }) {
  const { comparison } = session.settings.value;
  const run = session.run.value;
  if (comparison === undefined || session.verdict.value === "hidden") return null;
  if (run.kind !== "done" || run.report.errors !== undefined) return null;
  const traced = run.report.outcomes.filter(({ trace }) => trace !== undefined);
  const outcome = traced.find(({ status }) => status === "fails") ?? traced[0];
  if (outcome === undefined) return null;
  const open = async (): Promise<void> => {
    await session.showOutcome(run.spec, outcome);
    session.comparison.value = comparison;
  };
  return (
    <button type="button" class="comparison-button" onClick={() => session.enqueue(open)}>
      {comparison.title}
    </button>
  );
}

/** Shows `session.comparison` for the run that is shown, in the whole window. */
export function ComparisonWindow({ session }: { readonly session: Session }) {
  const question = session.comparison.value;
  const shown = question && session.shown.value;
  return question && shown ? <OpenWindow session={session} shown={shown} question={question} /> : null;
}

interface WindowProps {
  readonly session: Session;
  readonly shown: Shown;
  readonly question: DeclaredComparison;
}

function OpenWindow({ session, shown, question }: WindowProps) {
  const dialog = useRef<HTMLDialogElement>(null);
  useLayoutEffect(() => dialog.current?.showModal(), []);
  const reply = useReply((signal) => compareShown(session, shown, question, signal), [shown.walk, question]);
  const close = () => dialog.current?.close();
  return (
    <dialog
      ref={dialog}
      class="comparison"
      aria-label={question.title}
      onClose={() => (session.comparison.value = undefined)}
    >
      <div class="title">
        <h2>{question.title}</h2>
        <CopyLink session={session} />
        <button type="button" onClick={close} autofocus>
          Close
        </button>
      </div>
      {reply?.value ? (
        <SideBySide session={session} compared={reply.value} />
      ) : (
        <p role="status" class={reply && "error"}>
          <Prose text={reply?.error ?? "Searching …"} />
        </p>
      )}
    </dialog>
  );
}
