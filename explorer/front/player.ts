import type { Layout } from "../../src/tools/pictures/space-time/layout.js";
import { layoutUntil } from "../../src/tools/pictures/space-time/moment.js";
import { formatShape } from "../../src/tools/pictures/svg-file.js";
import { drawTrace } from "./drawing.js";

/** The time of a step, and the part of it in which the messages move. */
const [STEP_MS, MOTION_MS] = [2200, 1000];
/** How long the whole trace stays after the last step, and when the page opens. */
const [REST_MS, FIRST_REST_MS] = [3500, 1500];

/** Plays the counterexample in a loop. If the user prefers less motion, it waits for Play, and jumps between steps. */
export function startPlayer(figure: Element): void {
  const [button, past] = [figure.querySelector("button"), figure.querySelector(".past")];
  const data = figure.querySelector(".diagram")?.getAttribute("data-layout");
  if (!button || !past || !data) return;
  const layout: Layout = JSON.parse(data);
  const sentences = [...figure.querySelectorAll("li")];
  const stops = layout.rows.map(({ bottom }) => bottom);
  const period = sentences.length * STEP_MS + REST_MS;
  const isCalm = matchMedia("(prefers-reduced-motion: reduce)").matches;
  let time = isCalm ? 0 : period - FIRST_REST_MS;
  let drawn: number | undefined;
  let frame: number | undefined;

  const draw = (): void => {
    const step = Math.min(Math.floor(time / STEP_MS), sentences.length - 1);
    const [from = 0, to = 0] = stops.slice(step);
    const left = isCalm ? 0 : Math.max(0, 1 - (time - step * STEP_MS) / MOTION_MS);
    const y = to - (to - from) * left ** 1.5;
    if (y === drawn) return;
    drawn = y;
    past.innerHTML = formatShape(drawTrace(layoutUntil(layout, y)));
    for (const [at, sentence] of sentences.entries()) sentence.ariaCurrent = at === step ? "step" : null;
    figure.classList.toggle("unfinished", y < layout.height);
  };
  const play = (previous?: number): void => {
    frame = requestAnimationFrame((now) => {
      time = (time + now - (previous ?? now)) % period;
      draw();
      play(now);
    });
  };
  const toggle = (): void => {
    button.textContent = frame === undefined ? "Pause" : "Play";
    if (frame === undefined) play();
    else {
      cancelAnimationFrame(frame);
      frame = undefined;
    }
  };
  button.addEventListener("click", toggle);
  if (!isCalm) toggle();
}
