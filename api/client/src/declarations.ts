import type { StarlingError } from './errors.js';
import type { Link } from './link.js';

const RETRY_MS = 1000;
/** A migration to an older node loses the values without notice, and one from there makes the methods available. */
const REPEAT_MS = 60_000;

/** Keeps values on the server through RPC methods that replace their previous value. Each method has at most one call in flight. */
export class Declarations {
  readonly #link: Link;
  readonly #onUnsupported: () => void;
  readonly #methods = new Map<string, { confirmed: string; repeatMs: number; blockedUntilMs: number }>();

  constructor(link: Link, onUnsupported: () => void) {
    this.#link = link;
    this.#onUnsupported = onUnsupported;
  }

  /** Call it regularly with the current value. */
  declare(method: string, parameters: object, nowMs: number): void {
    const text = JSON.stringify(parameters);
    const last = this.#methods.get(method);
    if (last && (nowMs < last.blockedUntilMs || (last.confirmed === text && nowMs < last.repeatMs))) {
      return;
    }
    const call = { confirmed: '', repeatMs: nowMs + REPEAT_MS, blockedUntilMs: Infinity };
    this.#methods.set(method, call);
    this.#link.rpc(`starling/${method}`, parameters).then(() => {
      call.confirmed = text;
      call.blockedUntilMs = 0;
    }, ({ code }: StarlingError) => {
      call.blockedUntilMs = nowMs + (code === 'unsupported' ? REPEAT_MS : RETRY_MS);
      if (code === 'unsupported' && method !== 'SetAttributes') {
        this.#onUnsupported();
      }
    });
  }

  /** The server may have lost these values, and will not answer the calls in flight. */
  forget(methods = [...this.#methods.keys()]): void {
    methods.forEach((method) => this.#methods.delete(method));
  }
}
