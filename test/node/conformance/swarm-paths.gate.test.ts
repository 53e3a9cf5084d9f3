import { expect, it } from "vitest";
import { type Driver, testProgram } from "../../../src/node/conformance/index.js";
import { modelOf } from "../../support/spec.js";
import { failureOf } from "./support.js";
import { lease, leaseWith, namesOf, PATIENT } from "./swarm-paths.js";

it("a call that the spec does not need comes between the others", async () => {
  // About one seed in five draws such a path.
  let failure = "";
  for (let seed = 1; seed <= 20 && failure === ""; seed++)
    failure = await testProgram(lease, leaseWith("read after a tick", 3), { timeout: Infinity, seed }).then(
      () => "",
      String,
    );
  expect(failure).toContain("the lease is broken");
});

it("a path goes on to its goal in a spec without cycles", async () => {
  const model = modelOf(`spec Clock  var now: 0..9 = 0  var end: 0..11 = 2
    action Tick { when now < 9  now += 1 }  action Renew { when now < end  end := now + 2 }
    action Reset(k in 1..4) { skip }`);
  const driver: Driver<{ now: number; end: number; count: number }> = {
    start: () => ({ now: 0, end: 2, count: 0 }),
    actions: {
      Tick: (system) => system.now++,
      Renew(system) {
        system.count = system.end === system.now + 1 ? system.count + 1 : 0;
        system.end = system.count === 6 ? 0 : system.now + 2;
      },
      Reset: (system) => Object.assign(system, { count: 0 }),
    },
    observe: ({ now, end }) => ({ now, end }),
  };
  const { replay } = await failureOf(testProgram(model, driver, PATIENT));
  expect(namesOf(replay)).toMatch(/^(Tick Renew ?){6}$/);
});
