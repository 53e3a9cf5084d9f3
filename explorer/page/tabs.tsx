import { useSignal } from "@preact/signals";
import type { ComponentChildren, ComponentType } from "preact";
import { useEffect } from "preact/hooks";
import { textOf } from "../spec-texts.js";
import { FileTabs } from "./files/file-tabs.jsx";
import { activeTab, hasScene, openTab, type Tab, tabs } from "./layout.js";
import { Constants } from "./result/constants.jsx";
import { LabTask } from "./result/lab-task.jsx";
import { isEmbedded } from "./session/embedded.js";
import type { Session } from "./session/session.js";
import { Loading } from "./widgets/loading.jsx";

interface TabProps {
  readonly session: Session;
}

type LazyTab = Exclude<Tab, "Steps">;
type LazyPart = LazyTab | "Calls";

const loaders: Readonly<Record<LazyPart, () => Promise<ComponentType<TabProps>>>> = {
  Spec: async () => (await import("../editor/editor.jsx")).Editor,
  "Space-time": async () => (await import("../diagrams/space-time-tab.jsx")).SpaceTimeTab,
  Scene: async () => (await import("../diagrams/scene-tab.jsx")).SceneTab,
  Table: async () => (await import("../table/table-tab.jsx")).TableTab,
  "State graph": async () => (await import("../diagrams/state-graph.jsx")).GraphTab,
  "Two runs": async () => (await import("../diagrams/two-runs-tab.jsx")).TwoRunsTab,
  Proof: async () => (await import("../proof/proof-tab.jsx")).ProofTab,
  Calls: async () => (await import("../diagrams/history-bars.jsx")).HistoryBars,
};

/** The tabs that would give a hidden verdict away. */
const SPOILERS: readonly Tab[] = ["State graph", "Proof"];

export function TabBar() {
  return (
    <nav class="tabs" aria-label="Views">
      {tabs.value.map((tab) => (
        <button
          key={tab}
          type="button"
          class={tab === "Scene" && !hasScene.value && activeTab.value !== tab ? "absent" : undefined}
          aria-pressed={activeTab.value === tab}
          onClick={() => openTab(tab)}
        >
          {tab}
        </button>
      ))}
    </nav>
  );
}

/** The editor stays mounted while it is hidden, to keep its undo history. */
export function SourcePanel({ session }: TabProps) {
  if (isEmbedded) return null;
  return (
    <section class={session.verdict.value === "hidden" ? "source concealed" : "source"} aria-label="Spec">
      {session.spec.value.lab === undefined ? <Constants session={session} /> : <LabTask session={session} />}
      <FileTabs session={session} />
      <Lazy tab="Spec" session={session}>
        <pre class="text">{textOf(session.spec.value, session.edits.file.value)}</pre>
      </Lazy>
    </section>
  );
}

export function TabPanel({ session, tab }: TabProps & { readonly tab: LazyTab }) {
  return (
    <section class="tab-panel" aria-label={tab}>
      {session.verdict.value === "hidden" && SPOILERS.includes(tab) ? (
        <p class="withheld">This view shows failures. It appears when you reveal the verdict.</p>
      ) : (
        <Lazy key={tab} tab={tab} session={session}>
          <Loading />
        </Lazy>
      )}
    </section>
  );
}

export function CallsPanel({ session }: TabProps) {
  return session.shown.value?.outcome?.failure?.history ? <Lazy tab="Calls" session={session} /> : null;
}

/** Loads the component of a tab after the first verdict. Shows its children until then. */
function Lazy({
  tab,
  session,
  children,
}: TabProps & { readonly tab: LazyPart; readonly children?: ComponentChildren }) {
  const loaded = useSignal<ComponentType<TabProps> | undefined>(undefined);
  useEffect(() => {
    session.workers.startup.then(loaders[tab]).then((component) => (loaded.value = component), session.reportError);
  }, [tab, session, loaded]);
  const Component = loaded.value;
  return Component === undefined ? children : <Component session={session} />;
}
