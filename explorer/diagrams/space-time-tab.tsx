import { useSignal } from "@preact/signals";
import type { Causality } from "everystep";
import { useEffect, useMemo } from "preact/hooks";
import type { Session, Shown } from "../page/session.js";
import type { Walk } from "../types.js";
import "./diagram.css";
import { SpaceTime } from "./space-time.jsx";

/** The space-time diagram of the walk that is shown, beside its run. */
export function SpaceTimeTab({ session }: { readonly session: Session }) {
  const shown = session.shown.value;
  if (shown === undefined) return <p class="diagram muted">There are no steps to show.</p>;
  return (
    <div class="diagram">
      <CausalPanel session={session} shown={shown} />
    </div>
  );
}

interface CausalPanelProps {
  readonly session: Session;
  readonly shown: Shown;
}

/** A longer walk is drawn in part: this many steps around the state that is shown. */
const MAX_STEPS = 200;

/** Returns the part of a walk to draw, and the index of its first state. It changes only after many steps. */
function windowOf(walk: Walk, position: number): { readonly first: number; readonly part: Walk } {
  const { start, steps, back } = walk;
  if (steps.length <= MAX_STEPS) return { first: 0, part: walk };
  const quarter = MAX_STEPS / 4;
  const wanted = quarter * (Math.round(position / quarter) - 2);
  const first = Math.max(0, Math.min(wanted, steps.length - MAX_STEPS));
  const end = first + MAX_STEPS;
  const part = { start: steps[first - 1]?.state ?? start, steps: steps.slice(first, end) };
  const isEnd = end === steps.length && back !== undefined;
  return { first, part: isEnd ? { ...part, back } : part };
}

function CausalPanel({ session, shown: { spec, walk: whole, position } }: CausalPanelProps) {
  const { first } = windowOf(whole, position);
  const walk = useMemo(() => windowOf(whole, position).part, [whole, first]);
  const { stepper } = session.workers;
  const causality = useSignal<Causality | undefined>(undefined);
  const withVariables = useSignal(false);
  const hasVariables = withVariables.value;
  useEffect(() => {
    let isCurrent = true;
    const order = hasVariables ? "variables" : undefined;
    stepper.call("causalOrder", { spec, walk, order }).then((found) => {
      const events = found.events.map((event) => ({ ...event, state: first + event.state }));
      if (isCurrent) causality.value = { ...found, events };
    }, session.reportError);
    return () => {
      isCurrent = false;
    };
  }, [spec, stepper, walk, first, hasVariables, causality]);
  const found = causality.value;
  // The answer for another walk may still be there.
  const steps = walk.back === undefined ? walk.steps : [...walk.steps, walk.back.step];
  if (found === undefined || found.events.length !== steps.length) return null;
  if (found.events.length === 0) return <p class="muted">Take a step to begin the diagram.</p>;
  const hasMessages = found.arrows.some(({ kind }) => kind !== "variable");
  return (
    <div class="causal">
      <p class="muted">
        {hasMessages
          ? "Arrows are messages, dashed while in transit. "
          : "Arrows are shared variables that one step writes and another one uses. "}
        Point at a step to mark the steps that are causally before it, after it, or concurrent with it.
      </p>
      {walk.steps.length < whole.steps.length && (
        <p>
          States {first + 1} to {first + walk.steps.length + 1} of {whole.steps.length + 1}
        </p>
      )}
      {hasMessages && (
        <label>
          <input
            type="checkbox"
            checked={hasVariables}
            onChange={(event) => {
              withVariables.value = event.currentTarget.checked;
            }}
          />{" "}
          Also order steps by shared variables
        </label>
      )}
      <SpaceTime
        causality={found}
        texts={steps.map(({ description, step }) => step.says ?? description)}
        first={first}
        position={position}
        loop={walk.back && whole.back?.to}
        go={(state) => session.go(state)}
      />
    </div>
  );
}
