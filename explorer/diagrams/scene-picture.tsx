import type { ComponentChildren } from "preact";
import { useLayoutEffect, useMemo, useRef } from "preact/hooks";
import {
  type DrawnMessage,
  type DrawnScene,
  drawScene,
  type Scene,
  type Stage,
  stageOf,
} from "../../src/tools/pictures/scene/scene.js";
import { PALETTE } from "../palette.js";
import { useRoom } from "./space-time-fit.js";
import { render } from "./space-time-shapes.jsx";

/** Play shows a state for a second. */
const GLIDE = { duration: 600, easing: "ease-in-out" };

interface PictureProps {
  readonly scene: Scene;
  readonly index: number;
  /** Returns what lies on top of the picture, in a box of exactly its size. */
  readonly overlay: (stage: Stage, drawn: DrawnScene) => ComponentChildren;
}

/** One frame of a scene, as large as its room. */
export function ScenePicture({ scene, index, overlay }: PictureProps) {
  const frame = useRef<HTMLDivElement>(null);
  const room = useRoom(frame, true);
  const stage = useMemo(() => room && stageOf(scene, { width: room.width, height: room.height ?? 0 }), [scene, room]);
  const drawn = useMemo(() => stage && drawScene(stage, index, PALETTE), [stage, index]);
  const before = useRef<{ readonly index: number; readonly messages: readonly DrawnMessage[] } | undefined>(undefined);
  useLayoutEffect(() => {
    const old = before.current;
    before.current = drawn && { index, messages: drawn.messages };
    if (!old || old.index === index || matchMedia("(prefers-reduced-motion: reduce)").matches) return;
    const elements = frame.current?.querySelectorAll(".message");
    // A message glides from where it lay, or from its sender.
    for (const [number, { id, at, from }] of drawn?.messages.entries() ?? []) {
      const lay = old.messages.find((each) => id !== "" && each.id === id)?.at;
      const start = lay ?? (index > old.index ? from : at);
      elements?.[number]?.animate({ translate: [`${start.x - at.x}px ${start.y - at.y}px`, "0 0"] }, GLIDE);
    }
  }, [drawn, index]);
  const { caption, refused, isFailing } = scene.frames[index] ?? {};
  return (
    <div class="picture" ref={frame} tabindex={-1}>
      {stage && drawn && (
        <svg viewBox={`0 0 ${stage.width} ${stage.height}`} role="img" aria-label={describe(scene, index)}>
          {drawn.shapes.map(render)}
          {drawn.messages.map(({ shape }, number) => (
            <g key={`${index} ${number}`} class="message">
              {render(shape)}
            </g>
          ))}
        </svg>
      )}
      {stage && drawn && (
        <div class="overlay" style={{ "--ratio": stage.width / stage.height }}>
          {overlay(stage, drawn)}
        </div>
      )}
      <p class="hidden" role="status">
        {[caption, refused, isFailing && scene.ending.verdict].filter(Boolean).join(" ")}
      </p>
    </div>
  );
}

/** Returns all that a frame shows, in words. */
function describe({ frames, memory }: Scene, index: number): string {
  const frame = frames[index];
  if (frame === undefined) return "";
  const { number, caption, cards, shared, letters, ending } = frame;
  const heading = `${frame.isFailing ? `Step ${number} fails` : `State ${number}`}: ${caption}`;
  if (memory !== undefined) {
    const titles = cards.map(({ title, isDown }) => `${title}${isDown ? " is down" : ""}`);
    const parts = [heading, ...describeMemory(memory, index, titles), ...ending];
    return parts.filter(Boolean).join(". ");
  }
  const list = (rows: typeof shared): string =>
    rows
      .map(({ name, text, cells }) =>
        `${name} ${cells?.map((cell) => `${cell.key}: ${cell.text}`).join(", ") ?? text}`.trim(),
      )
      .join("; ");
  const nameOf = (card: number): string => cards[card]?.title ?? "the shared variables";
  return [
    heading,
    ...cards.map(({ title, rows, isDown }) => `${title}${isDown ? " is down" : ""}: ${list(rows)}`),
    ...letters.map(({ label, from, to, phase }) => `${label} from ${nameOf(from)} to ${nameOf(to)}, ${phase}`),
    list(shared),
    ...ending,
  ]
    .filter(Boolean)
    .join(". ");
}

function describeMemory(
  { codes, cells, frames }: NonNullable<Scene["memory"]>,
  index: number,
  titles: readonly string[],
): readonly string[] {
  const { processes = [], values = [], read, write } = frames[index] ?? {};
  const cards = processes.map(({ code, line, words, locals, reads, wait, buffer }, at) => {
    const next = codes[code]?.lines[line];
    const place = next && `at ${next.label}: ${next.text}`;
    return `${titles[at]}: ${[words, place, next?.note, locals, reads, wait, buffer].filter(Boolean).join("; ")}`;
  });
  const shared = cells.map((name, at) => {
    const marks = [read?.cells.includes(at) ? " (last read)" : "", write?.cells.includes(at) ? " (last write)" : ""];
    return `${name} = ${values[at]}${marks.join("")}`;
  });
  return [...cards, shared.join("; ")];
}
