import { useState } from "preact/hooks";
import { joinWords } from "../../src/core/report/phrases.js";
import { TABS } from "../page/layout.js";
import type { Session } from "../page/session/session.js";
import { useReply } from "../page/widgets/use-reply.js";
import { openProof } from "../proof/choices.js";
import type { SpecInput } from "../types.js";
import type { Outcome } from "../worker/check.js";

/* What the panels of a check say about induction. The pictures load on demand. */

/** Shows the counterexample to induction of the current outcome. */
export function ShownWeakness({ session }: { readonly session: Session }) {
  const { value, error } = useReply(() => import("./induction-view.jsx"), []) ?? {};
  const { spec, outcome } = session.shown.value ?? {};
  if (value === undefined) return <p aria-busy={!error}>{error}</p>;
  return spec && outcome?.weakness ? <value.InductionView {...{ session, spec }} weakness={outcome.weakness} /> : null;
}

interface NotesProps {
  readonly session: Session;
  readonly spec: SpecInput;
  readonly outcomes: readonly Outcome[];
}

/** Names the invariants that are inductive, and leads from one that is not to the proof. */
export function InductionNotes({ session, spec, outcomes }: NotesProps) {
  const [isDrawn, setDrawn] = useState(false);
  const picture = useReply(async () => (isDrawn ? import("./state-sets.jsx") : undefined), [isDrawn])?.value;
  const inductive = outcomes.filter(({ inductiveWithin }) => inductiveWithin).map(({ name }) => name);
  const within = [...new Set(outcomes.flatMap(({ inductiveWithin = [] }) => inductiveWithin))];
  const scope = within.length === 0 ? "" : ` within ${joinWords(within)}`;
  const weakness = outcomes[0]?.weakness;
  return (
    <>
      {inductive.length > 0 && (
        <p class="comment inductive">
          <b class="good">✓ {joinWords(inductive)}</b>{" "}
          {inductive.length === 1 ? `is inductive${scope}: it` : `are inductive${scope}: each`} holds initially, and
          every step {scope && "from inside "}preserves it.{" "}
          {weakness === undefined && (
            <button type="button" class="link" aria-expanded={isDrawn} onClick={() => setDrawn(!isDrawn)}>
              Picture
            </button>
          )}
        </p>
      )}
      {picture && <picture.StateSets session={session} spec={spec} claims={inductive} />}
      {weakness && TABS.includes("Proof") && spec.lab === undefined && (
        <p class="suggestion">
          {weakness.others.length > 0 && "A check takes each invariant alone. "}
          <button type="button" onClick={() => openProof()}>
            {weakness.others.length > 0 ? "Prove them together" : "Add a lemma in the proof"}
          </button>
        </p>
      )}
    </>
  );
}
