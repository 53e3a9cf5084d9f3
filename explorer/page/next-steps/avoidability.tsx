import { useSignal } from "@preact/signals";
import type { Session, Shown } from "../session/session.js";
import { useReply } from "../widgets/use-reply.js";
import { stepNumbers } from "./step-keys.js";

/** While it is open, shows in each state which of the next steps make a failure unavoidable. */
export function Avoidability({ session }: { readonly session: Session }) {
  const isOpen = useSignal(false);
  const shown = session.shown.value;
  const run = session.run.value;
  if (run.kind === "done" && run.report.errors === undefined && run.report.status === "holds") return null;
  return (
    <details class="avoidability" onToggle={({ currentTarget }) => (isOpen.value = currentTarget.open)}>
      <summary>Can a failure still be avoided?</summary>
      {isOpen.value && shown && <Answer session={session} shown={shown} />}
    </details>
  );
}

function Answer({ session, shown }: { readonly session: Session; readonly shown: Shown }) {
  const path = session.path.value.slice(0, shown.position + 1);
  const request = { spec: shown.spec, path, numbers: stepNumbers(shown.view) };
  const reply = useReply((signal) => session.workers.search.call("avoidability", request, { signal }), [shown]);
  const lines = reply?.value ?? [reply?.error ?? "Searching …"];
  return (
    <div class="answer" role="status">
      {lines.map((line) => (
        <p key={line}>{line}</p>
      ))}
    </div>
  );
}
