import { useSignal } from "@preact/signals";
import { isMessage } from "../../src/tools/pictures/space-time/parts.js";
import { ShownWeakness } from "../induction/check-result.jsx";
import { downloadFile, stemOf } from "../page/files/local-files.js";
import { hasDetails, isAtFailure } from "../page/layout.js";
import type { Session, Shown } from "../page/session/session.js";
import { played, playing } from "../page/trace/playback.js";
import { selectedStepsOf } from "../page/trace/selected-call.js";
import { Loading } from "../page/widgets/loading.jsx";
import type { DiagramRequest } from "../worker/causal-order.js";
import "./diagram.css";
import { ExampleRun } from "./example-run.jsx";
import { SpaceTime } from "./space-time.jsx";
import { requestOf, useStory } from "./space-time-walk.jsx";

/** The space-time diagram of the walk that is shown, beside its run. */
export function SpaceTimeTab({ session }: { readonly session: Session }) {
  const shown = session.shown.value;
  if (shown === undefined) return null;
  if (shown.outcome?.weakness) return <ShownWeakness session={session} />;
  return (
    <div class="diagram causal">
      <CausalPanel session={session} shown={shown} />
    </div>
  );
}

interface CausalPanelProps {
  readonly session: Session;
  readonly shown: Shown;
}

function CausalPanel({ session, shown }: CausalPanelProps) {
  const { spec, walk, position } = shown;
  const withVariables = useSignal(false);
  const request: DiagramRequest = {
    ...requestOf(session, shown),
    order: withVariables.value ? "variables" : undefined,
  };
  const story = useStory(session, request, position);
  if (story === undefined) return <Loading />;
  const { events, arrows } = story.causality;
  if (events.length === 0) return <ExampleRun session={session} spec={spec} start={walk.start} />;
  const hidesFuture = playing.value !== undefined || played.value === shown;
  return (
    <SpaceTime
      story={story}
      position={position}
      go={(state) => session.go(state)}
      hidesFuture={hidesFuture}
      ofCall={selectedStepsOf(shown)}
      fillsHeight
    >
      {(hasDetails.value || !isAtFailure.value) && arrows.some(isMessage) && (
        <label>
          <input
            type="checkbox"
            checked={withVariables.value}
            onChange={(event) => {
              withVariables.value = event.currentTarget.checked;
            }}
          />{" "}
          Also order steps by shared variables
        </label>
      )}
      <button type="button" onClick={() => save(session, request).catch(session.reportError)}>
        Save as SVG
      </button>
    </SpaceTime>
  );
}

async function save(session: Session, request: DiagramRequest): Promise<void> {
  const svg = await session.workers.stepper.call("spaceTimeSvg", request);
  downloadFile(`${stemOf(request.spec.file)}.svg`, svg);
}
