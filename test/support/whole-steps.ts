import { afterAll } from "vitest";
import { steps } from "../../src/steps/language.js";

/*
 * The search with split steps takes longer than a small check, and changes no verdict or count. So the tests of the
 * source go without it, except test/check/atomicity.slow.test.ts. All that runs the built package has it.
 */

const { splitVariants } = steps;

steps.splitVariants = () => undefined;

afterAll(() => void Object.assign(steps, { splitVariants }));
