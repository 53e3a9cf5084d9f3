import { isOverview } from "../layout.js";
import type { Session } from "../session/session.js";
import { playing, togglePlay } from "./playback.js";

/** The number of the current state, and buttons that move along the trace. `aria-disabled` lets them keep the focus. */
export function StepControls({ session }: { readonly session: Session }) {
  const shown = session.shown.value;
  if (shown === undefined) return null;
  const last = session.path.value.length - 1;
  const isFirst = shown.position === 0;
  const isLast = shown.position >= last && shown.walk.back === undefined;
  const move = (steps: number) => () => session.enqueue(({ position }) => session.go(position + steps));
  return (
    <div class="step-controls">
      <h2 id="state-title" aria-live="polite">
        State {shown.position}
        {last > 0 && <small> of {last}</small>}
      </h2>
      {!isOverview.value && (
        <button type="button" aria-disabled={isFirst} onClick={() => session.go(0)} title="First state (Home)">
          <Icon name="Start" path="M4 3v10M12 3 7 8l5 5" />
        </button>
      )}
      <button type="button" aria-disabled={isFirst} onClick={move(-1)} title="Back (←)">
        <Icon name="Back" path="M13 8H3m5-5L3 8l5 5" />
      </button>
      <button type="button" aria-disabled={isLast} onClick={move(1)} title="Forward (→)">
        <Icon name="Forward" path="M3 8h10M8 3l5 5-5 5" />
      </button>
      <button
        type="button"
        class={isOverview.value ? "play main" : "play"}
        onClick={() => togglePlay(session)}
        title="One step a second (p)"
      >
        {playing.value === undefined ? "Play" : "Pause"}
      </button>
    </div>
  );
}

function Icon({ name, path }: { readonly name: string; readonly path: string }) {
  return (
    <svg class="icon" viewBox="0 0 16 16" role="img" aria-label={name}>
      <path d={path} />
    </svg>
  );
}
