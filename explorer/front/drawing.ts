import type { Layout } from "../../src/tools/pictures/space-time/layout.js";
import { drawArrow, drawEvent, drawLanes, group, type Shape } from "../../src/tools/pictures/space-time/shapes.js";
import { PALETTE } from "../palette.js";

/** Draws the lanes of a diagram with their arrows and events. */
export function drawTrace(layout: Layout): Shape {
  return group("trace", [
    ...drawLanes(layout, PALETTE),
    ...layout.arrows.map((arrow) => drawArrow(arrow, PALETTE)),
    ...layout.events.map((event) => drawEvent(event, PALETTE)),
  ]);
}
