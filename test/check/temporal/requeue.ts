/** The network may lose each job before the worker is ready. `early` is what the worker does until then. */
export function requeue(early: string, options = "max 1", more = ""): string {
  return `spec Requeue
    channel jobs of 1..2 ${options}, fair lossy
    var ready: bool = false
    var served: bool = false
    fair action Submit { when not served  send 1 to jobs }
    fair action Toggle { ready := not ready }
    strongly fair action Work { if ready { receive _ from jobs  served := true } else { ${early} } }
    property Served: eventually served
    done when true
    ${more}`;
}

export const PUT_BACK = "receive j from jobs  send j to jobs";

/** It is no reception, although it has the same effect as `PUT_BACK`. */
export const LOOK = "when jobs != []";
