import { signal } from "@preact/signals";
import { useLayoutEffect, useRef } from "preact/hooks";
import { downloadFile, stemOf } from "../page/files/local-files.js";
import { CopyLink } from "../page/files/share.jsx";
import type { Compared } from "../page/session/earlier-run.js";
import type { Session } from "../page/session/session.js";
import { Prose } from "../page/widgets/prose.jsx";
import { useReply } from "../page/widgets/use-reply.js";
import { Conclusion } from "./side-by-side.jsx";
import { compareShown } from "./two-runs-question.js";
import "./two-runs.css";

/** Two runs for the window, if the first is not the run that is shown. A link cannot store them. */
export const unlinked = signal<Compared | undefined>(undefined);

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
  const [question, compared] = [session.comparison.value, unlinked.value];
  if (compared) return <OpenWindow session={session} title="Two runs" compare={async () => compared} />;
  const shown = question && session.shown.value;
  if (question === undefined || shown === undefined) return null;
  const compare = (signal: AbortSignal) => compareShown(session, shown, question, signal);
  return <OpenWindow session={session} title={question.title} compare={compare} />;
}

interface WindowProps {
  readonly session: Session;
  readonly title: string;
  compare(signal: AbortSignal): Promise<Compared>;
}

function OpenWindow({ session, title, compare }: WindowProps) {
  const dialog = useRef<HTMLDialogElement>(null);
  useLayoutEffect(() => dialog.current?.showModal(), []);
  const load = async (signal: AbortSignal) => {
    const [compared, picture] = await Promise.all([compare(signal), import("./two-runs-picture.jsx")]);
    const isNeutral = session.verdict.peek() === "hidden";
    const two = await session.workers.search.call("twoStories", { ...compared, isNeutral }, { signal });
    const save = () =>
      downloadFile(`${stemOf(compared.first.spec.file)}-two-runs.svg`, picture.formatTwoRunsSvg(two, title));
    return { compared, save, diagrams: <picture.TwoDiagrams two={two} /> };
  };
  const { value, error } = useReply(load, [session.shown.value, session.comparison.value, unlinked.value]) ?? {};
  const onClose = (): void => {
    session.comparison.value = unlinked.value = undefined;
  };
  return (
    <dialog ref={dialog} class="two-runs comparison" aria-label={title} onClose={onClose}>
      <div class="title">
        <h2>{title}</h2>
        <button type="button" disabled={value === undefined} onClick={value?.save}>
          Save as SVG
        </button>
        {unlinked.value === undefined && <CopyLink session={session} />}
        <button type="button" onClick={() => dialog.current?.close()} autofocus>
          Close
        </button>
      </div>
      <div role="status" class={error && "error"}>
        {value ? <Conclusion compared={value.compared} /> : <Prose text={error ?? "Searching …"} />}
      </div>
      {value?.diagrams}
    </dialog>
  );
}
