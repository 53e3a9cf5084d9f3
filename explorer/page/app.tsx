import { useComputed } from "@preact/signals";
import { ComparisonWindow } from "../diagrams/two-runs-window.jsx";
import { weaknessOf } from "../induction/weakness.js";
import { EditNotices } from "./files/edit-notices.jsx";
import { ShareDialog } from "./files/share.jsx";
import { SpecMenu } from "./files/spec-menu.jsx";
import { Header } from "./header.jsx";
import { Help } from "./help.jsx";
import { activeTab, hasDetails, isNarrow, isOverview, isTabVisible } from "./layout.js";
import { NextSteps } from "./next-steps/next-steps.jsx";
import { isProofVisible, isVisible, sizeOf } from "./panels.js";
import { ReplayOffer } from "./result/replay-offer.jsx";
import { Result } from "./result/result.jsx";
import type { Session } from "./session/session.js";
import { StateView } from "./state/state-view.jsx";
import { SourcePanel, TabBar, TabPanel } from "./tabs.jsx";
import { StepControls } from "./trace/step-controls.jsx";
import { TraceList } from "./trace/trace-list.jsx";
import { Prose } from "./widgets/prose.jsx";
import { Splitter } from "./widgets/splitter.jsx";

/** The whole page: the spec, the result of its check, and a walk through it. */
export function App({ session }: { readonly session: Session }) {
  const isArbitrary = useComputed(() => weaknessOf(session) !== undefined).value;
  const notice = session.notice.value;
  return (
    <>
      <Header session={session} />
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
      <ReplayOffer session={session} />
      <main class={isArbitrary ? "arbitrary" : undefined}>
        <Stage session={session} />
        <Side session={session} />
      </main>
      <SpecMenu session={session} />
      <ShareDialog session={session} />
      <ComparisonWindow session={session} />
      <Help />
    </>
  );
}

/** The active tab with the source or the steps beside it. The result stands above the last of these columns. */
function Stage({ session }: { readonly session: Session }) {
  const hasView = isTabVisible.value && activeTab.value !== "Spec";
  const [hasSource, hasSteps] = [isVisible("Source"), isVisible("Steps so far")];
  const mayReveal = isProofVisible.value && session.verdict.value === "hidden";
  const result = (isVisible("Result") || mayReveal) && <Result session={session} />;
  return (
    <div class="stage">
      {isNarrow.value && <TabBar />}
      <div class="panes">
        <div class="pane source-pane" hidden={!hasSource} style={sizeOf("source")}>
          {!hasSteps && !hasView && result}
          <SourcePanel session={session} />
        </div>
        {hasSource && hasView && <Splitter pane="source" />}
        {hasView && (
          <div class="pane view-pane">
            {!hasSteps && result}
            <TabPanel session={session} />
          </div>
        )}
        {hasSteps && <Splitter pane="run" />}
        <div class="pane run" hidden={!hasSteps} style={sizeOf("run")}>
          {hasSteps && result}
          {/* A list that appears scrolls to its current step. */}
          <TraceList key={hasSteps} session={session} />
        </div>
      </div>
      {!isVisible("State") && !isVisible("Next steps") && !isProofVisible.value && <StepControls session={session} />}
    </div>
  );
}

/** The current state, above the steps that lead out of it. */
function Side({ session }: { readonly session: Session }) {
  const [hasState, hasNext] = [isVisible("State"), isVisible("Next steps")];
  if (!hasState && !hasNext) return null;
  return (
    <>
      {!isOverview.value && <Splitter pane="side" />}
      <div class="side" style={sizeOf("side")}>
        <StepControls session={session} />
        {/* Without the details, the panel has no control from which the keyboard could scroll it. */}
        <div class="current" hidden={!hasState} tabIndex={hasDetails.value ? undefined : 0}>
          <StateView session={session} />
        </div>
        {hasState && hasNext && <Splitter pane="next" />}
        {hasNext && <NextSteps session={session} />}
      </div>
    </>
  );
}
