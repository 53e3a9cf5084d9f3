// Processes that run at the same time take short turns, so a slow second of the machine affects them all alike.

const TURN_MS = 300;

/** Only the first one runs. */
const queue = [];
let timer;

/** Lets a new process wait for its turn. One that is alone gets no signal. Windows cannot pause a process. */
export function takeTurns(child) {
  if (process.platform === "win32" || child.pid === undefined) return;
  queue.push(child);
  if (queue.length > 1) child.kill("SIGSTOP");
  timer ??= setInterval(rotate, TURN_MS).unref();
  child.on("exit", () => {
    queue.splice(queue.indexOf(child), 1);
    queue[0]?.kill("SIGCONT");
    timer.refresh();
  });
}

function rotate() {
  if (queue.length < 2) return;
  queue[0].kill("SIGSTOP");
  queue.push(queue.shift());
  queue[0].kill("SIGCONT");
}
