export * from "../../base/editor/protocol.js";
