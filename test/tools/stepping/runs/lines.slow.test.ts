import { it } from "vitest";
import { expectLinesOfSeed } from "./compare.js";

const first = Number(process.env.SEED ?? 4);
const seeds = Array.from({ length: Number(process.env.SPECS ?? 40) }, (_, at) => first + at);

it.each(seeds)("exactly one of `STEP` and `refused STEP` fits, with seed %i", expectLinesOfSeed);
