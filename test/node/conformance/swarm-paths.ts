import type { Driver } from "../../../src/node/conformance/index.js";
import { modelOf } from "../../support/spec.js";

/** Shrinking gets 2.5 times as long, so only its limit of work ends it. */
export const PATIENT = { timeout: 600_000 };

export const lease = modelOf(`spec Lease
  type Client = 1..3  var holder: 0..3 = 0  var ttl: 0..2 = 0  var value: 0..2 = 0
  action Acquire(c in Client) { if holder == 0 { holder := c  ttl := 2 } }
  action Renew(c in Client) { if holder == c { ttl := 2 } }
  action Release(c in Client) { if holder == c { holder := 0  ttl := 0 } }
  action Transfer(c in Client, d in Client) { if holder == c { holder := d  ttl := 2 } }
  action Write(c in Client, v in 0..2) { if holder == c { value := v } }
  action Read(c in Client) { skip }
  action Tick { if ttl > 0 { ttl -= 1 }  if ttl == 0 { holder := 0 } }`);

type Event = "renewal" | "change" | "expiry" | "read after a tick";
type Lease = { holder: unknown; ttl: number; value: unknown; count: number; hasTicked: boolean };

/** Breaks at the `limit`-th event of one lease. Expiries count end a lease ends in another way. */
export function leaseWith(event: Event, limit: number): Driver<Lease> {
  const note = (system: Lease, each: Event): void => {
    if (each === event && ++system.count >= limit) throw new Error("the lease is broken");
  };
  const grant = (system: Lease, holder: unknown) => Object.assign(system, { holder, ttl: holder ? 2 : 0, count: 0 });
  return {
    start: () => ({ holder: 0, ttl: 0, value: 0, count: 0, hasTicked: false }),
    actions: {
      Acquire: (system, { c }) => system.holder === 0 && Object.assign(system, { holder: c, ttl: 2 }),
      Renew(system, { c }) {
        if (system.holder !== c) return;
        if (system.ttl < 2) note(system, "renewal");
        system.ttl = 2;
      },
      Release: (system, { c }) => system.holder === c && grant(system, 0),
      Transfer: (system, { c, d }) => system.holder === c && grant(system, d),
      Write(system, { c, v }) {
        if (system.holder !== c) return;
        if (system.value !== v) note(system, "change");
        system.value = v;
      },
      Read(system) {
        if (system.hasTicked) note(system, "read after a tick");
        system.hasTicked = false;
      },
      Tick(system) {
        system.hasTicked = system.ttl === 2;
        if (system.ttl === 0 || --system.ttl > 0) return;
        if (event === "expiry") system.holder = 0;
        else grant(system, 0);
        note(system, "expiry");
      },
    },
    observe: ({ holder, ttl, value }) => ({ holder, ttl, value }),
  };
}

export const namesOf = (replay: readonly string[]): string => replay.map((call) => call.replace(/\(.*/, "")).join(" ");
