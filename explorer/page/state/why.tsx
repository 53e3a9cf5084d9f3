import { isLow } from "../panels.js";
import type { Session } from "../session/session.js";
import { Prose } from "../widgets/prose.jsx";

/** Names the failure of the current trace, and explains it if no single state shows it. */
export function Why({ session }: { readonly session: Session }) {
  const outcome = session.shown.value?.outcome;
  const loop = outcome?.trace?.loop;
  if (outcome?.status !== "fails" || (loop === undefined && !outcome.doc && outcome.reasons.length === 0)) return null;
  const last = session.path.value.length - 1;
  return (
    <details class="why" open={!isLow}>
      <summary>
        {outcome.name} {outcome.text}
      </summary>
      {outcome.doc && (
        <p>
          The claim: <Prose text={outcome.doc} />
        </p>
      )}
      <ul>
        {loop && (
          <li>
            {loop.back === undefined ? (
              `the behaviour stays in state ${last} forever`
            ) : (
              <>
                after state {last}, the behaviour returns to{" "}
                <button type="button" class="link" onClick={() => session.go(loop.start)}>
                  state {loop.start}
                </button>{" "}
                and repeats forever
              </>
            )}
          </li>
        )}
        {outcome.reasons.map((reason) => (
          <li key={reason}>
            <Prose text={reason} />
          </li>
        ))}
      </ul>
    </details>
  );
}
