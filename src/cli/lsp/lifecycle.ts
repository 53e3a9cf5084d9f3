import { ErrorCodes, Message, type MessageStrategy, ResponseError } from "vscode-languageserver/node";

/** Serves a client only between `initialize` and `shutdown`. The protocol library leaves that to the server. */
export class Lifecycle implements MessageStrategy {
  /** A request that comes at the wrong time goes to this method, with its error as the parameter. */
  static readonly refusal = "everystep/refusal";

  static refuse({ code, message }: Refusal): ResponseError {
    return new ResponseError(code, message);
  }

  #phase: Phase = "new";

  handleMessage: MessageStrategy["handleMessage"] = (message, next) => {
    if (Message.isNotification(message) && this.#phase !== "running" && message.method !== "exit") return;
    if (!Message.isRequest(message)) return next(message);
    const { method } = message;
    if (this.#phase !== (method === "initialize" ? "new" : "running")) {
      const refused = { ...message, method: Lifecycle.refusal, params: REFUSALS[this.#phase] };
      return next(refused);
    }
    this.#phase = method === "shutdown" ? "shut down" : "running";
    return next(message);
  };
}

type Phase = "new" | "running" | "shut down";
type Refusal = Pick<ResponseError, "code" | "message">;

const REFUSALS: Readonly<Record<Phase, Refusal>> = {
  new: { code: ErrorCodes.ServerNotInitialized, message: "the first request must be `initialize`" },
  running: { code: ErrorCodes.InvalidRequest, message: "the server is already initialized" },
  "shut down": { code: ErrorCodes.InvalidRequest, message: "the server has been shut down" },
};
