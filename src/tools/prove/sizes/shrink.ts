import { present } from "../../../core/base/present.js";
import type { Deadline } from "../deadline.js";
import type { Size } from "../problem.js";
import { changed, type SizeSpace } from "./space.js";

/** Tries smaller sizes, each once, and goes on from each that fails too. A size that passes says nothing of others. */
export async function shrink(
  size: Size,
  space: SizeSpace,
  fails: (size: Size) => Promise<boolean>,
  deadline: Deadline,
  tried = new Set<Size>(),
): Promise<void> {
  for (const wish of below(size, space)) {
    if (deadline.isOver) return;
    const smaller = space.nearest(wish, "down");
    if (smaller === undefined || tried.has(smaller)) continue;
    tried.add(smaller);
    if (await fails(smaller)) return shrink(smaller, space, fails, deadline, tried);
  }
}

/** Ever shorter strides find the start of a range that fails. Then each value up to the half follows, for lone ones. */
function* below(size: Size, { names, groups }: SizeSpace): Generator<Size> {
  const largest = Math.max(...names.map((name) => present(size[name])));
  for (let stride = 2 ** Math.floor(Math.log2(largest)); stride >= 1; stride /= 2)
    for (const group of groups) yield changed(size, group, (value) => value - stride);
  for (let limit = 1; limit < largest / 2; limit++) yield changed(size, names, (value) => Math.min(value, limit));
}
