import { Header } from "./header.jsx";
import { Help } from "./help.jsx";
import { isRunVisible } from "./layout.js";
import { Prose } from "./prose.jsx";
import { Result } from "./result.jsx";
import type { Session } from "./session.js";
import { SpecMenu } from "./spec-menu.jsx";
import { StateView } from "./state-view.jsx";
import { StepControls } from "./step-controls.jsx";
import { TabBar, TabPanel } from "./tabs.jsx";
import { TraceList } from "./trace-list.jsx";

/** The whole page: the spec, the result of its check, and a walk through it. */
export function App({ session }: { readonly session: Session }) {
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
      <main>
        <TabBar />
        <TabPanel session={session} />
        <div class="run" hidden={!isRunVisible.value}>
          <Result session={session} />
          <TraceList session={session} />
        </div>
        <StepControls session={session} />
        <div class="current" hidden={!isRunVisible.value}>
          <StateView session={session} />
        </div>
      </main>
      <SpecMenu session={session} />
      <Help />
    </>
  );
}
