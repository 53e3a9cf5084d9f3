import { hasDetails, isAtFailure } from "../layout.js";
import { isOffered } from "../session/earlier-run.js";
import type { Session } from "../session/session.js";
import { Prose } from "../widgets/prose.jsx";
import "./run-caption.css";
import { SpecErrors } from "./spec-errors.jsx";

/** Offers the runs that the spec declares for this model. The one that is shown has its comment, or why it fails. */
export function RunCaption({ session }: { readonly session: Session }) {
  const { runs = [] } = session.settings.value;
  const shown = session.shown.value;
  if (shown === undefined || runs.length === 0 || session.verdict.value === "hidden") return null;
  // A counterexample and a replay need the room.
  const isCrowded = isAtFailure.value || isOffered.value;
  if (shown.run === undefined && isCrowded && !hasDetails.value) return null;
  const { name = "", doc, errors = [], details = [] } = shown.run ?? {};
  const choose = (chosen: string): void => session.enqueue(({ spec }) => session.showRun(spec, [chosen]));
  return (
    <section class={errors.length > 0 ? "run-caption misfit" : "run-caption"} aria-label="Run of the spec">
      <label>
        Run{" "}
        <select value={name} onChange={({ currentTarget }) => choose(currentTarget.value)}>
          {name === "" && <option value="">–</option>}
          {runs.map((each) => (
            <option key={each} value={each}>
              {each}
            </option>
          ))}
        </select>
      </label>
      {doc && (
        <p class="caption">
          <Prose text={doc} />
        </p>
      )}
      {errors.length > 0 && (
        <div role="alert">
          <SpecErrors session={session} errors={errors} class="places" />
          {details.map((line) => (
            <p key={line}>
              <Prose text={line} />
            </p>
          ))}
        </div>
      )}
    </section>
  );
}
