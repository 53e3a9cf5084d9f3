import { it } from "vitest";
import { expectLinesOfSeed } from "./compare.js";

it.each([3])("exactly one of `STEP` and `refused STEP` fits, with seed %i", expectLinesOfSeed);
