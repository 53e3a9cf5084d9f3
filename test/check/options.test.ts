import { expect, expectTypeOf, it } from "vitest";
import { check } from "../../src/agenda/check.js";
import type { Request } from "../../src/check/options/request.js";
import type { Role } from "../../src/check/options/role.js";
import type { Session } from "../../src/check/options/session.js";
import type { InternalOptions } from "../../src/check/options.js";
import { modelOf } from "../support/spec.js";

type FunctionsIn<T> = { [K in keyof T]-?: NonNullable<T[K]> extends (...all: never[]) => unknown ? K : never }[keyof T];

it("only the session has functions, and each option belongs to one part", () => {
  expectTypeOf<FunctionsIn<Request & Role>>().toBeNever();
  expectTypeOf<FunctionsIn<Session>>().not.toBeNever();
  expectTypeOf<(keyof Request & keyof Role) | (keyof (Request & Role) & keyof Session)>().toBeNever();
});

it("a further search inherits the request and the resources, but not the pauses or the profile", async () => {
  const model = modelOf("spec Stuck  var n: 0..3 = 0  action Up { when n < 3  n += 1 }  invariant Low: n < 4");
  const further: InternalOptions[] = [];
  const kept = { claims: ["Low"], symmetry: false, memory: 2 ** 30, signal: new AbortController().signal };
  await check(model, { ...kept, engine: "reference", onProfile() {}, onSearchBegin: (own) => further.push(own) });
  expect(further).toMatchObject([kept]);
  expect([further[0]?.stepsPerTurn, further[0]?.onProfile]).toEqual([undefined, undefined]);
});
