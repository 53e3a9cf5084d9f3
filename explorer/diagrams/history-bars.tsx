import { useLayoutEffect, useMemo, useRef } from "preact/hooks";
import {
  explainHistory,
  formatCaller,
  formatInvocation,
  formatResponse,
  legendOf,
} from "../../src/check/report/history/phrases.js";
import type { History, HistoryCall } from "../../src/core/contracts/history.js";
import { joinWords } from "../../src/core/report/phrases.js";
import { drawHistory } from "../../src/tools/pictures/history.js";
import type { Session, Shown } from "../page/session/session.js";
import { colourByParticipant } from "../page/trace/actors.js";
import { selectedCall } from "../page/trace/selected-call.js";
import { moveFocus } from "../page/widgets/roving-focus.js";
import { PALETTE } from "../palette.js";
import "./history-bars.css";
import { useRoom } from "./space-time-fit.js";
import { render } from "./space-time-shapes.jsx";

/** The calls of a trace that is not linearizable. Selecting one marks its steps. */
export function HistoryBars({ session }: { readonly session: Session }) {
  const shown = session.shown.value;
  const history = shown?.outcome?.failure?.history;
  if (shown === undefined || history === undefined) return null;
  return (
    <section class="calls" aria-label="Calls">
      <Bars session={session} shown={shown} history={history} />
      <p class="explanation">{explainHistory(history)}</p>
      <p class="muted">{legendOf(history)} Select a call to mark its steps.</p>
    </section>
  );
}

/** Less room shrinks the picture, because many short sections hide which calls overlap. */
const MIN_WIDTH = 464;

interface BarsProps {
  readonly session: Session;
  readonly shown: Shown;
  readonly history: History;
}

function Bars({ session, shown, history }: BarsProps) {
  const frame = useRef<HTMLDivElement>(null);
  const room = useRoom(frame, false)?.width ?? MIN_WIDTH;
  const { shapes, areas, width, height } = useMemo(() => draw(history, shown, room), [history, room]);
  const scale = Math.min(1, Math.max(0, room) / width);
  // The unexplained call ends in the last section.
  useLayoutEffect(() => {
    frame.current?.scrollTo(0, height);
  }, [history, height]);
  const select = (call: HistoryCall): void => {
    selectedCall.value = selectedCall.value === call ? undefined : call;
    if (selectedCall.value !== undefined) session.enqueue(() => session.go(call.steps[0] ?? 0));
  };
  const tabStop = areas.find(({ call }) => call === selectedCall.value) ?? areas[0];
  return (
    <div class="bars" ref={frame} role="toolbar" aria-orientation="vertical" onKeyDown={moveFocus}>
      <svg viewBox={`0 0 ${width} ${height}`} width={scale * width} height={scale * height} aria-hidden="true">
        {shapes}
      </svg>
      {areas.map(({ call, box }, at) => (
        <button
          key={at}
          type="button"
          style={Object.fromEntries(Object.entries(box).map(([name, length]) => [name, `${scale * length}px`]))}
          tabindex={areas[at] === tabStop ? 0 : -1}
          title={describeCall(call)}
          aria-pressed={call === selectedCall.value}
          onClick={() => select(call)}
        />
      ))}
    </div>
  );
}

function draw(history: History, { walk, view }: Shown, width: number) {
  const classOf = colourByParticipant(walk, view);
  const colourOf = ({ steps: [first = 0] }: HistoryCall): string => {
    const step = walk.steps[first - 1]?.step;
    return step === undefined ? PALETTE.text : `var(--${classOf(step)})`;
  };
  const picture = drawHistory(history, { width: Math.max(MIN_WIDTH, width), palette: PALETTE, colourOf });
  return { ...picture, shapes: picture.shapes.map(render) };
}

/** `C(2) read(): 0, unexplained, steps 8 and 9` */
function describeCall(call: HistoryCall): string {
  const steps = `${call.steps.length === 1 ? "step" : "steps"} ${joinWords(call.steps.map(String))}`;
  return `${formatCaller(call)} ${formatInvocation(call)}${formatResponse(call)}, ${call.status}, ${steps}`;
}
