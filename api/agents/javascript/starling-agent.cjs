// The entry for require(). libopus-wasm exists only as an ES module, so the first connect() imports the library.
'use strict';

/** The node has refused or ended the connection. It is defined here, so that import and require() share one class. */
class Closed extends Error {
  constructor(code, reason) {
    super(`connection closed: ${code} ${reason}`);
    Object.assign(this, { code, reason });
  }
}

exports.Closed = Closed;
exports.connect = async (...parameters) => (await import('./starling-agent.js')).connect(...parameters);
