import { useComputed } from "@preact/signals";
import { ComparisonWindow } from "../diagrams/two-runs-window.jsx";
import { ResumeOffer } from "../game/resume-offer.jsx";
import { weaknessOf } from "../induction/weakness.js";
import { EditNotices, UnsavedEdits } from "./files/edit-notices.jsx";
import { ShareDialog } from "./files/share.jsx";
import { SpecMenu } from "./files/spec-menu.jsx";
import { Header } from "./header.jsx";
import { Help } from "./help.jsx";
import { activeTab, hasDetails, isCalm, isNarrow, showDetails } from "./layout.js";
import { NextSteps } from "./next-steps/next-steps.jsx";
import { isProofVisible, isSourceVisible, isStateBelowSource, isVisible, sizeOf } from "./panels.js";
import { ReplayOffer } from "./result/replay-offer.jsx";
import { Result } from "./result/result.jsx";
import { RunCaption } from "./result/run-caption.jsx";
import type { Session } from "./session/session.js";
import { isOfOneState, StateView } from "./state/state-view.jsx";
import { Why } from "./state/why.jsx";
import { CallsPanel, SourcePanel, TabBar, TabPanel } from "./tabs.jsx";
import { StateNumber, StepControls } from "./trace/step-controls.jsx";
import { TraceList } from "./trace/trace-list.jsx";
import { Fold } from "./widgets/fold.jsx";
import { Loading } from "./widgets/loading.jsx";
import { Prose } from "./widgets/prose.jsx";
import { Splitter } from "./widgets/splitter.jsx";

interface Props {
  readonly session: Session;
}

/** The whole page. All that comes and goes lies below the header and the toolbar, so their buttons never move. */
export function App({ session }: Props) {
  const isArbitrary = useComputed(() => weaknessOf(session) !== undefined).value;
  return (
    <>
      <Header session={session} />
      <main class={isArbitrary ? "arbitrary" : undefined} data-tab={activeTab.value} data-details={hasDetails.value}>
        <div class="source-pane" hidden={!isSourceVisible.value} style={sizeOf("source")}>
          <SourcePanel session={session} />
          {isStateBelowSource.value && <StatePanel session={session} pane="state" />}
          <UnsavedEdits session={session} />
        </div>
        {isSourceVisible.value && <Splitter pane="source" />}
        <div class="stage">
          {!isCalm.value && <Toolbar session={session} />}
          <Notices session={session} />
          <div class="panes">
            <ViewPane session={session} />
            {!isStateBelowSource.value && !isCalm.value && <StatePanel session={session} pane="side" />}
          </div>
        </div>
        {isNarrow.value && <StepControls session={session} />}
      </main>
      <SpecMenu session={session} />
      <ShareDialog session={session} />
      <ComparisonWindow session={session} />
      <Help />
    </>
  );
}

function Toolbar({ session }: Props) {
  return (
    <div class="view-tools">
      <TabBar />
      {!isNarrow.value && (
        <>
          <button
            type="button"
            class="quiet"
            disabled={isProofVisible.value}
            aria-pressed={hasDetails.value}
            onClick={() => showDetails(!hasDetails.value)}
            title="All claims, counts and your expressions (d)"
          >
            Details
          </button>
          <StepControls session={session} />
        </>
      )}
    </div>
  );
}

function Notices({ session }: Props) {
  const notice = session.notice.value;
  return (
    <>
      {notice && (
        <div class="notice" role="alert">
          <span>
            <Prose text={notice} />
          </span>
          <button type="button" onClick={() => (session.notice.value = undefined)}>
            Close
          </button>
        </div>
      )}
      <EditNotices session={session} />
    </>
  );
}

/** The result, above the active view and the next steps. Without a state, as after errors, the result has all room. */
function ViewPane({ session }: Props) {
  const hasState = useComputed(() => session.shown.value !== undefined).value;
  const tab = activeTab.value;
  const hasResult = tab === "Proof" ? session.verdict.value === "hidden" : isVisible("Result") || !hasState;
  // A game has its own line for the claims. While it loads, the verdict would give its solution away.
  const isGame = session.isPlaying.value && tab === "Scene";
  const hasRun = hasState && tab !== "Proof" && tab !== "Spec";
  return (
    <div class="view-pane">
      {hasResult && !isGame && <Result session={session} />}
      {isGame && !hasState && <Loading />}
      <ResumeOffer session={session} />
      {!isGame && <ReplayOffer session={session} />}
      {hasRun && !isGame && <RunCaption session={session} />}
      {(tab === "Space-time" || tab === "Steps") && <CallsPanel session={session} />}
      {(tab === "Proof" || (hasRun && tab !== "Steps")) && <TabPanel session={session} tab={tab} />}
      {hasRun && !isCalm.value && (
        <>
          <div class="run" hidden={tab !== "Steps"}>
            {/* A list that appears scrolls to its current step. */}
            <TraceList key={tab === "Steps"} session={session} />
          </div>
          {(tab !== "Scene" || hasDetails.value) && <Reasons session={session} />}
          {isVisible("Next steps") && <Splitter pane="next" />}
          <NextSteps session={session} />
        </>
      )}
    </div>
  );
}

function Reasons({ session }: Props) {
  const shown = session.shown.value;
  if (shown === undefined || isOfOneState(shown) || weaknessOf(session) !== undefined) return null;
  return (
    <div class="reasons" tabIndex={shown.outcome && 0}>
      <Why session={session} shown={shown} />
    </div>
  );
}

/** The current state. A proof has states of its own. */
function StatePanel({ session, pane }: Props & { readonly pane: "state" | "side" }) {
  const hasState = useComputed(() => session.shown.value !== undefined).value;
  if (!hasState || isProofVisible.value) return null;
  const isOpen = isVisible("State");
  return (
    <>
      {isOpen && <Splitter pane={pane} />}
      <div class={isOpen ? "side" : "side folded"} style={sizeOf(pane)}>
        {!isNarrow.value && (
          <h2 id="state-title" aria-live="polite">
            <Fold panel="State">
              <StateNumber session={session} />
            </Fold>
          </h2>
        )}
        {/* Without the details, the panel has no control from which the keyboard could scroll it. */}
        <div class="current" hidden={!isOpen} tabIndex={hasDetails.value ? undefined : 0}>
          <StateView session={session} />
        </div>
      </div>
    </>
  );
}
