import type { Outline } from "../../engine/outline.js";
import type { Trace, TraceStep } from "../../engine/result.js";
import { drawSpaceTime, type SpaceTimeDiagram } from "../../report/messages/space-time-diagram.js";

export function drawWithParticipants(trace: Trace, _model: Outline, failing: TraceStep | undefined): SpaceTimeDiagram {
  return drawSpaceTime(trace, failing);
}
