import { truncate } from "../../../src/report/printable-text.js";
import type { ClaimView } from "../../worker/describe-state.js";
import { hasDetails } from "../layout.js";
import type { Session, Shown } from "../session/session.js";
import { Prose } from "../widgets/prose.jsx";
import { ClaimParts } from "./claim-values.jsx";

/** Further reasons, parts and blocked steps are among the details, so that the state keeps its room. */
const MAX_LISTED = 6;
/** Characters of an invariant that are shown without the details. */
const MAX_FORMULA = 220;

/** Explains the failure of the current trace. It names the failure only if the verdict has several. */
export function Why({
  session,
  shown: { outcome, view, position },
}: {
  readonly session: Session;
  readonly shown: Shown;
}) {
  if (outcome?.status !== "fails") return null;
  const run = session.run.value;
  const all = run.kind === "done" && run.report.errors === undefined ? run.report.outcomes : [];
  const isOneOfSeveral = all.some(({ name, status }) => status === "fails" && name !== outcome.name);
  const isBrief = !hasDetails.value;
  // The details have these two in panels of their own.
  const claim = view.claims.find(({ name, value }) => isBrief && name === outcome.name && value === false);
  const blocked = isBrief && outcome.name === "no deadlock" && view.ending === "deadlock" ? view.blocked : [];
  const loop = outcome.trace?.loop;
  const last = session.path.value.length - 1;
  const ending = loop?.back
    ? `after state ${last}, the behaviour returns to state ${loop.start} and repeats`
    : `the behaviour stays in state ${last}`;
  const reasons = [...(loop ? [`${ending} forever`] : []), ...outcome.reasons];
  const items = [...reasons.map((text) => ({ text, values: "" })), ...blocked];
  const listed = isBrief ? items.slice(0, MAX_LISTED) : items;
  if (items.length === 0 && !outcome.doc && !outcome.formula && claim === undefined) return null;
  return (
    <div class={isBrief ? "why brief" : "why"}>
      <h3>{isOneOfSeveral ? `${outcome.name} ${outcome.text}` : "Why"}</h3>
      {outcome.doc && (
        <p>
          <Prose text={outcome.doc} />
        </p>
      )}
      {outcome.formula && <code class="formula">{truncate(outcome.formula, isBrief ? MAX_FORMULA : Infinity)}</code>}
      {outcome.formula && !claim && <p>is false in state {last}</p>}
      {claim && (
        <>
          <p class="bad">
            {!outcome.formula && claim.name} is false in state {position}
            {claim.witnesses && ` for ${claim.witnesses}`}
          </p>
          <ClaimParts
            parts={innermost(claim.parts)
              .filter(({ text }) => text !== outcome.formula)
              .slice(-MAX_LISTED)}
          />
        </>
      )}
      {blocked.length > 0 && <p class="bad">No step is enabled in this state.</p>}
      <ul>
        {listed.map(({ text, values }) => (
          <li key={text + values}>
            <Prose text={text} /> <span class="change">{values}</span>
          </li>
        ))}
      </ul>
      {listed.length < items.length && <p class="muted">Details shows {items.length - listed.length} more.</p>}
    </div>
  );
}

/** Leaves out each operation whose two operands follow it with their values. */
function innermost(parts: ClaimView["parts"]): ClaimView["parts"] {
  return parts.filter(({ text }, at) => {
    const later = parts.slice(at + 1);
    const hasLeft = later.some((part) => text.startsWith(`${part.text} `));
    return !(hasLeft && later.some((part) => text.endsWith(` ${part.text}`)));
  });
}
