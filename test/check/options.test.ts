import { expect, expectTypeOf, it } from "vitest";
import type { REQUEST_NAMES, Request } from "../../src/check/options/request.js";
import type { ROLE_NAMES, Role } from "../../src/check/options/role.js";
import type { Session } from "../../src/check/options/session.js";
import { type Changes, type InternalOptions, type Options, splitOptions } from "../../src/check/options.js";
import { check } from "../../src/features/assembly/check.js";
import { modelOf } from "../support/spec.js";

type FunctionsIn<T> = { [K in keyof T]-?: NonNullable<T[K]> extends (...all: never[]) => unknown ? K : never }[keyof T];

it("only the session has functions, and each option belongs to one part", () => {
  expectTypeOf<FunctionsIn<Request & Role>>().toBeNever();
  expectTypeOf<FunctionsIn<Session>>().not.toBeNever();
  expectTypeOf<(keyof Request & keyof Role) | (keyof (Request & Role) & keyof Session)>().toBeNever();
});

it("the lists name each option of their parts, so that none is put into the session by mistake", () => {
  expectTypeOf<(typeof REQUEST_NAMES)[number]>().toEqualTypeOf<keyof Request>();
  expectTypeOf<(typeof ROLE_NAMES)[number]>().toEqualTypeOf<keyof Role>();
  const [request, role, session] = [{ maxStates: 5, why: undefined }, { isVariant: true }, { workers: 2 }];
  expect(splitOptions({ ...request, ...role, ...session })).toStrictEqual({ request, role, session });
});

it("the types refuse an option in a wrong part, outside the parts, or split twice", () => {
  expectTypeOf<{ request: { maxStates: 5 } }>().toExtend<Changes>();
  expectTypeOf<{ request: { maxStates: 5; workers: 2 } }>().not.toExtend<Changes>();
  expectTypeOf<{ request: { maxStates: 5 }; workers: 2 }>().not.toExtend<Changes>();
  expectTypeOf<Options & { workers: 2 }>().not.toExtend<InternalOptions>();
});

it("a further search inherits the request and the resources, but not the pauses or the profile", async () => {
  const model = modelOf("spec Stuck  var n: 0..3 = 0  action Up { when n < 3  n += 1 }  invariant Low: n < 4");
  const further: Options[] = [];
  const kept = { claims: ["Low"], symmetry: false, memory: 2 ** 30, signal: new AbortController().signal };
  const onSearchBegin = (request: Request, role: Role, session: Session) => further.push({ request, role, session });
  await check(model, { ...kept, engine: "reference", onProfile() {}, onSearchBegin });
  expect(further).toMatchObject([splitOptions(kept)]);
  expect([further[0]?.role.stepsPerTurn, further[0]?.session.onProfile]).toEqual([undefined, undefined]);
});
