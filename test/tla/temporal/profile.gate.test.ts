import { afterEach, expect, test, vi } from "vitest";
import type { Profile } from "../../../src/check/outcome/profile.js";
import { TemporalClaims } from "../../../src/check/temporal/claims.js";
import { check } from "../../../src/features/assembly/check.js";
import { modelOf } from "../packed/modules.js";

afterEach(() => {
  vi.restoreAllMocks();
  vi.unstubAllEnvs();
});

test("a pause of the search for a property counts as the time of temporal claims", async () => {
  let now = 0;
  const { decide } = TemporalClaims.prototype;
  vi.stubEnv("EVERYSTEP_OFF", "lowering");
  vi.spyOn(performance, "now").mockImplementation(() => now);
  const decisions = vi.spyOn(TemporalClaims.prototype, "decide");
  decisions.mockImplementation(function (this: TemporalClaims<unknown>, ...given) {
    now += 1000;
    return decide.apply(this, given);
  });
  const body = "VARIABLE x\nInit == x = 1\nNext == \\E k \\in 0..1 : x' = (2 * x + k) % 80000\nProp == <>(x = 1)";
  const profiles: Profile[] = [];
  await check(modelOf(body, "PROPERTY Prop"), { onProfile: (profile) => profiles.push(profile) });
  expect(decisions).toHaveBeenCalledTimes(2);
  expect(profiles).toMatchObject([{ search: 0, behaviours: 2, workers: [{ idle: 0 }] }]);
});
