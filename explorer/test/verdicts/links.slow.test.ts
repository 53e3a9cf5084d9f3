import { it } from "vitest";
import { expectStatedFailures } from "./links.js";

it("each link to a failing model of specs/ shows the failure that it is about", async () => {
  await expectStatedFailures("specs");
});

it("each link to a failing model of examples/ shows the failure that it is about", async () => {
  await expectStatedFailures("examples");
});
