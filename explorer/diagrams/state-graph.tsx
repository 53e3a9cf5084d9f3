import { useSignal } from "@preact/signals";
import type { ComponentChildren } from "preact";
import { useEffect, useState } from "preact/hooks";
import { isSameDatum } from "../../src/core/report/plain-data.js";
import { weaknessOf } from "../induction/weakness.js";
import type { Session, Shown } from "../page/session/session.js";
import { Prose } from "../page/widgets/prose.jsx";
import { useReply } from "../page/widgets/use-reply.js";
import { WorkerClient } from "../worker/client.js";
import type { Projection } from "../worker/graph.js";
import { Picture } from "./graph-picture.jsx";
import "./diagram.css";
import "./state-graph.css";

/** A layout cannot be interrupted, so graphs have a worker of their own. */
const worker = new WorkerClient();
const EVERY_STATE: readonly string[] = [];

/** The state graph of the spec, or a projection of it. */
export function GraphTab({ session }: { readonly session: Session }) {
  const shown = session.shown.value;
  if (shown === undefined) return <p class="diagram muted">The spec has no state to show.</p>;
  return <StateGraph key={shown.spec} session={session} shown={shown} />;
}

function StateGraph({ session, shown: { spec, position } }: { readonly session: Session; readonly shown: Shown }) {
  const proposals = useReply(() => worker.call("projections", spec), [spec])?.value ?? [];
  const [fallback, setFallback] = useState(0);
  const [withLabels, setWithLabels] = useState<boolean>();
  const [isCancelled, setCancelled] = useState(false);
  const by = session.groupBy.value ?? (fallback > 0 ? proposals[fallback]?.by : undefined) ?? EVERY_STATE;
  const isAutomatic = fallback > 0 && session.groupBy.value === undefined;
  const reply = useReply(
    async (signal) =>
      isCancelled ? undefined : worker.call("drawGraph", { spec, by, withLabels, isAutomatic }, { signal }),
    [by, withLabels, isAutomatic, isCancelled],
  );
  const drawing = reply?.value;
  const graph = drawing?.kind === "done" ? drawing.graph : undefined;
  const error = drawing?.kind === "error" ? drawing.message : reply?.error;

  // Until the user chooses a projection, the tab shows the first one that is small enough.
  const isSkipped = drawing?.kind === "too large" && !session.groupBy.value && fallback + 1 < proposals.length;
  useEffect(() => {
    if (isSkipped) setFallback(fallback + 1);
  }, [isSkipped, fallback]);

  const path = session.path.value;
  const [located, setLocated] = useState({ graph, nodes: [] as readonly number[] });
  useEffect(() => {
    if (graph === undefined) return;
    worker.call("nodesOf", { spec, by, path }).then((nodes) => setLocated({ graph, nodes }), session.reportError);
  }, [graph, path]);

  const go = async (node: number): Promise<void> => {
    const walk = await worker.call("walkToNode", { spec, by, node }).catch(session.reportError);
    if (walk && spec === session.shown.peek()?.spec) await session.show(walk);
  };
  const choose = (next: readonly string[]): void => {
    session.groupBy.value = next;
    setCancelled(false);
  };
  return (
    <div class="diagram state-graph">
      <GroupBy proposals={proposals} by={by} choose={choose}>
        <label>
          <input
            type="checkbox"
            checked={withLabels ?? graph?.hasLabels ?? false}
            onChange={({ currentTarget }) => setWithLabels(currentTarget.checked)}
          />{" "}
          Labels
        </label>
      </GroupBy>
      {weaknessOf(session) && (
        <p class="weak">The graph has only reachable states, so it omits the counterexample to induction.</p>
      )}
      {session.shown.value?.outcome?.failure?.history && (
        <p class="muted">The graph does not mark this failure, because it depends on the calls that led to a state.</p>
      )}
      {isCancelled && <p role="status">Cancelled. A smaller model takes less time.</p>}
      {!isCancelled && (reply === undefined || isSkipped) && (
        <p role="status">
          Drawing …{" "}
          <button type="button" onClick={() => setCancelled(true)}>
            Cancel
          </button>
        </p>
      )}
      {error && (
        <p class="bad" role="alert">
          <Prose text={error} />
        </p>
      )}
      {drawing?.kind === "too large" && !isSkipped && (
        <p role="status">This graph is too large to read. Group the states by an expression with fewer values.</p>
      )}
      {drawing?.kind === "endless" && (
        <p role="status">
          This graph is infinite, because <code>{drawing.growing}</code> grows for ever. To draw a part of it, add a
          constraint.
        </p>
      )}
      {drawing?.kind === "done" && drawing.note && (
        <p class="muted">
          <Prose text={drawing.note} />
        </p>
      )}
      {graph && (
        <Picture
          graph={graph}
          path={located.graph === graph && !weaknessOf(session) ? located.nodes : []}
          position={position}
          go={go}
        />
      )}
    </div>
  );
}

interface GroupByProps {
  readonly proposals: readonly Projection[];
  readonly by: readonly string[];
  readonly children: ComponentChildren;
  choose(by: readonly string[]): void;
}

/** Lets the user choose the expressions by which states are grouped. */
function GroupBy({ proposals, by, children, choose }: GroupByProps) {
  const chosen = proposals.findIndex((projection) => isSameDatum(projection.by, by));
  const typed = useSignal<string | undefined>(undefined);
  const text = typed.value ?? (chosen < 0 ? by.join("; ") : "");
  const submit = (event: SubmitEvent): void => {
    event.preventDefault();
    choose(text.split(";").flatMap((each) => each.trim() || []));
  };
  const select = (index: number): void => {
    typed.value = undefined;
    choose(proposals[index]?.by ?? []);
  };
  return (
    <form class="group-by" onSubmit={submit}>
      <label>
        Group by{" "}
        <select value={chosen} onChange={({ currentTarget }) => select(Number(currentTarget.value))}>
          {proposals.map(({ title }, at) => (
            <option key={title} value={at}>
              {title}
            </option>
          ))}
          {chosen < 0 && <option value={-1}>expressions</option>}
        </select>
      </label>
      <input
        type="text"
        aria-label="Expressions of the projection"
        value={text}
        placeholder="or by: x > 0; y"
        spellcheck={false}
        autocapitalize="off"
        onInput={({ currentTarget }) => (typed.value = currentTarget.value)}
      />
      <button type="submit">Draw</button>
      {children}
    </form>
  );
}
