import { h, type VNode } from "preact";
import type { Shape } from "../../src/tools/pictures/space-time/shapes.js";

export function render({ tag, attributes, content }: Shape): VNode {
  return h(tag, attributes, typeof content === "string" ? content : content?.map(render));
}
