import { it } from "vitest";
import { compareRealNow } from "./real-now.js";

it.each(Array.from({ length: 20 }, (_, seed) => seed + 1))("a real `now` changes no step: seed %i", (seed) => {
  compareRealNow(seed, 60);
});
