import { test } from "vitest";
import { sweepSteps, sweepStepsWithConstraint, sweepStepsWithSymmetry } from "./liveness-steps.js";
import { sweepTla } from "./liveness-tla.js";

/* The engines that liveness-languages.test.ts leaves out. */

test("fairness and claims of `.steps`, in the interpreter", () => sweepSteps("reference"));

test("the same with symmetry", () => sweepStepsWithSymmetry("reference"));

test("a constraint of `.steps`, in the compiled engine", () => sweepStepsWithConstraint("generated"));

test.each(["reference", "generated"] as const)("fairness and claims of TLA+, in the %s engine", (name) =>
  sweepTla({ name }),
);

test.each(["lowering", "interning"])("fairness of TLA+, with forced %s", (code) =>
  sweepTla({ name: "generated", isLowered: true }, { hasConstraint: true, code }),
);
