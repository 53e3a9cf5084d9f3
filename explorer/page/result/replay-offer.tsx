import { useEffect } from "preact/hooks";
import { activeTab, openTab } from "../layout.js";
import { dismissEarlierRun, earlierRun, followRuns, isOffered } from "../session/earlier-run.js";
import { isEmbedded } from "../session/embedded.js";
import type { Session } from "../session/session.js";
import { Prose } from "../widgets/prose.jsx";
import "./replay-offer.css";

/** Says what has become of the earlier run, after a change of the model or the text. */
export function ReplayOffer({ session }: { readonly session: Session }) {
  // A host decides which trace its page shows.
  useEffect(() => (isEmbedded ? undefined : followRuns(session)), [session]);
  const earlier = earlierRun.value;
  const isBesideRun = !["Two runs", "Proof", "Spec"].includes(activeTab.value);
  if (earlier === undefined || !isOffered.value || !isBesideRun || session.verdict.value === "hidden") return null;
  const isSameModel = earlier.first.spec.model === earlier.second?.spec.model;
  const isBesideOther = session.shown.value?.outcome?.status === "fails";
  // After an edit, the replay would seem to describe the new counterexample. The tab "Two runs" still has it.
  if ((isBesideOther && isSameModel) || session.shown.value === undefined) return null;
  const name = isSameModel ? "the earlier run" : `the run of ${earlier.runs.titles[0].name}`;
  return (
    <section class="replay-offer" aria-label="Replay">
      <p role="status">
        <strong>Replay of {name}:</strong> <Prose text={earlier.runs.headline} />
        {isBesideOther && " The counterexample below is a new one."}
      </p>
      <button type="button" onClick={() => openTab("Two runs")}>
        Side by side
      </button>
      <button type="button" onClick={dismissEarlierRun}>
        Close
      </button>
    </section>
  );
}
