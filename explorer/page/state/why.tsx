import { describeRising } from "../../../src/check/report/rising-loop.js";
import { truncate } from "../../../src/core/report/printable-text.js";
import { activeTab, hasDetails, MAX_DRAWN_STEPS } from "../layout.js";
import { isVisible } from "../panels.js";
import type { Session, Shown } from "../session/session.js";
import { Prose } from "../widgets/prose.jsx";

/** Further reasons and blocked steps are among the details, so that the state keeps its room. */
const MAX_LISTED = 5;
/** Characters of a claim or of its comment that are shown without the details. */
const MAX_TEXT = 280;

/** Explains the failure of the current trace. It names the failure only if the verdict has several. */
export function Why({ session, shown: { outcome, view } }: { readonly session: Session; readonly shown: Shown }) {
  // A history has its explanation below its bars.
  if (outcome?.status !== "fails" || outcome.failure?.history) return null;
  const run = session.run.value;
  const all = run.kind === "done" && run.report.errors === undefined ? run.report.outcomes : [];
  const isOneOfSeveral = all.some(({ name, status }) => status === "fails" && name !== outcome.name);
  const isBrief = !hasDetails.value;
  const cut = (text: string): string => (isBrief ? truncate(text, MAX_TEXT) : text);
  // Otherwise the panel of the next steps lists them.
  const blocked =
    !isVisible("Next steps") && outcome.name === "no deadlock" && view.ending === "deadlock" ? view.blocked : [];
  const loop = outcome.trace?.loop;
  const last = session.path.value.length - 1;
  const ending = loop?.back
    ? `after state ${last}, the behaviour returns to state ${loop.start} and repeats`
    : `the behaviour stays in state ${last}`;
  // The last row of a whole diagram has these reasons, unless they are those of a refinement.
  const isDrawn = isBrief && activeTab.value === "Space-time" && last > 0 && last <= MAX_DRAWN_STEPS;
  const why = outcome.failure?.why;
  const isInLastRow = loop === undefined ? why?.failing?.length : loop.idle && why;
  const rising = outcome.trace ? describeRising(outcome.trace) : [];
  const repeats = loop && !loop.rising ? [`${ending} forever`] : [];
  const reasons = [...(isInLastRow && isDrawn ? [] : [...outcome.reasons, ...repeats]), ...rising];
  const items = [...reasons.map((text) => ({ text, values: "" })), ...blocked];
  // No state shows why a loop is fair, so none of its reasons is left out.
  const listed = isBrief && loop === undefined ? items.slice(0, MAX_LISTED) : items;
  if (items.length === 0 && !outcome.formula) return null;
  const title = outcome.formula ? "Required in every state" : "Why";
  return (
    <div class={isBrief ? "why brief" : "why"}>
      <h3>{isOneOfSeveral ? `${outcome.name} ${outcome.text}` : title}</h3>
      {outcome.formula && outcome.doc && (
        <p>
          <Prose text={cut(outcome.doc)} />
        </p>
      )}
      {outcome.formula && <code class="formula">{cut(outcome.formula)}</code>}
      {blocked.length > 0 && <p>No step{view.steps.length > 0 && " but a crash"} is enabled in this state.</p>}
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
