import { isCalm, isNarrow } from "../layout.js";
import { isProofVisible } from "../panels.js";
import type { Session } from "../session/session.js";
import { playing, togglePlay } from "./playback.js";

/** Buttons that move along the trace. At its ends, `aria-disabled` lets them keep the focus. */
export function StepControls({ session }: { readonly session: Session }) {
  const shown = isProofVisible.value ? undefined : session.shown.value;
  const position = shown?.position ?? 0;
  const isFirst = position === 0;
  const isLast = position >= session.path.value.length - 1 && shown?.walk.back === undefined;
  const move = (steps: number) => () => session.enqueue((now) => session.go(now.position + steps));
  return (
    <fieldset class="step-controls" aria-label="Move along the trace" disabled={shown === undefined}>
      {(isNarrow.value || isCalm.value) && shown && (
        <h2 id="state-title" aria-live="polite">
          <StateNumber session={session} />
        </h2>
      )}
      <button type="button" aria-disabled={isFirst} onClick={() => session.go(0)} title="First state (Home)">
        <Icon name="Start" path="M4 3v10M12 3 7 8l5 5" />
      </button>
      <button type="button" aria-disabled={isFirst} onClick={move(-1)} title="Back (←)">
        <Icon name="Back" path="M13 8H3m5-5L3 8l5 5" />
      </button>
      <button type="button" aria-disabled={isLast} onClick={move(1)} title="Forward (→)">
        <Icon name="Forward" path="M3 8h10M8 3l5 5-5 5" />
      </button>
      <button type="button" class="play" onClick={() => togglePlay(session)} title="One step a second (p)">
        {playing.value === undefined ? "Play" : "Pause"}
      </button>
    </fieldset>
  );
}

export function StateNumber({ session }: { readonly session: Session }) {
  const last = session.path.value.length - 1;
  return (
    <span>
      State {session.shown.value?.position}
      {last > 0 && <small> of {last}</small>}
    </span>
  );
}

function Icon({ name, path }: { readonly name: string; readonly path: string }) {
  return (
    <svg class="icon" viewBox="0 0 16 16" role="img" aria-label={name}>
      <path d={path} />
    </svg>
  );
}
