import type { Session } from "./session.js";

/** The number of the current state, and buttons that move along the trace. `aria-disabled` lets them keep the focus. */
export function StepControls({ session }: { readonly session: Session }) {
  const shown = session.shown.value;
  if (shown === undefined) return null;
  const count = session.path.value.length;
  const isFirst = shown.position === 0;
  const isLast = shown.position + 1 >= count && shown.walk.back === undefined;
  const move = (steps: number) => () => session.enqueue(({ position }) => session.go(position + steps));
  return (
    <div class="step-controls">
      <h2 id="state-title" aria-live="polite">
        State {shown.position + 1} <small>of {count}</small>
      </h2>
      <button type="button" aria-disabled={isFirst} onClick={() => session.go(0)} title="First state (Home)">
        Start
      </button>
      <button type="button" aria-disabled={isFirst} onClick={move(-1)} title="Back (←)">
        Back
      </button>
      <button type="button" aria-disabled={isLast} onClick={move(1)} title="Forward (→)">
        Forward
      </button>
    </div>
  );
}
