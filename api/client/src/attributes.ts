import type { Declarations } from './declarations.js';
import { StarlingError } from './errors.js';
import type { Attributes } from './participant.js';

export type AttributeChanges = Record<string, string | null | undefined>;

/** Too many calls, and a migration. */
const TRANSIENT_RPC_ERRORS = [-32001, -32002];
/** Outlasts the timeout of a call that a takeover has lost. */
const RETRY_MS = 15_000;

/** @internal Keeps the local participant's attributes on the server. Changes that are made while a call is due or in flight share the next call. */
export class OwnAttributes {
  readonly #send: (attributes: Attributes) => Promise<unknown>;
  readonly #onConfirmed: (attributes: Attributes) => void;
  /** Undefined until the first change, so that a page without attributes makes no call. */
  #confirmed: Attributes | undefined;
  #waiting: { changes: AttributeChanges; deadlineMs: number; resolve(): void; reject(error: StarlingError): void }[] = [];
  #isClosed = false;
  #isSending = false;

  constructor(send: (attributes: Attributes) => Promise<unknown>, onConfirmed: (attributes: Attributes) => void) {
    this.#send = send;
    this.#onConfirmed = onConfirmed;
  }

  set(changes: AttributeChanges): Promise<void> {
    if (typeof changes !== 'object' || !changes || !Object.values(changes).every((value) => typeof (value ?? '') === 'string')) {
      throw new StarlingError('invalid-call', 'setAttributes() (expected: an object whose values are strings, or null to remove one)');
    }
    return new Promise((resolve, reject) => this.#waiting.push({ changes: { ...changes }, deadlineMs: performance.now() + RETRY_MS, resolve, reject }));
  }

  /** Call it regularly. It also restores the attributes after a reconnection or a takeover. */
  tick(declarations: Declarations, nowMs: number): void {
    if (this.#isSending) {
      return;
    }
    const calls = this.#waiting.splice(0);
    if (calls.length === 0) {
      if (this.#confirmed) {
        declarations.declare('SetAttributes', { attributes: this.#confirmed }, nowMs);
      }
      return;
    }
    const merged = new Map([this.#confirmed ?? {}, ...calls.map(({ changes }) => changes)].flatMap((each) => Object.entries(each)));
    const attributes = Object.fromEntries([...merged].filter(([, value]) => typeof value === 'string')) as Attributes;
    this.#isSending = true;
    this.#send(attributes).then(() => {
      this.#confirmed = attributes;
      this.#onConfirmed(attributes);
      calls.forEach(({ resolve }) => resolve());
    }, (error: StarlingError) => {
      const isLost = ['timeout', 'not-connected'].includes(error.code);
      // If it has run and finally fails, it has to be undone.
      this.#confirmed ??= isLost ? {} : undefined;
      const isTransient = isLost || TRANSIENT_RPC_ERRORS.includes((error.cause as { code?: number } | undefined)?.code ?? 0);
      const again = calls.filter(({ deadlineMs }) => isTransient && !this.#isClosed && performance.now() < deadlineMs);
      this.#waiting.unshift(...again);
      calls.filter((call) => !again.includes(call)).forEach(({ reject }) => reject(error));
    }).finally(() => {
      this.#isSending = false;
      declarations.forget(['SetAttributes']);
    });
  }

  /** The call has ended. */
  reject(error: StarlingError): void {
    this.#isClosed = true;
    this.#waiting.splice(0).forEach(({ reject }) => reject(error));
  }
}
