import type { Declarations } from './declarations.js';
import { ignore, StarlingError } from './errors.js';
import type { Attributes } from './participant.js';

export type AttributeChanges = Record<string, string | null | undefined>;

/** Keeps the local participant's attributes on the server. Changes that are made while a call is due or in flight share the next call. */
export class OwnAttributes {
  readonly #send: (attributes: Attributes) => Promise<unknown>;
  readonly #onConfirmed: (attributes: Attributes) => void;
  /** Undefined until the first change, so that a page without attributes makes no call. */
  #confirmed: Attributes | undefined;
  #waiting: { changes: AttributeChanges; settle(result: Promise<void>): void }[] = [];
  #isSending = false;

  constructor(send: (attributes: Attributes) => Promise<unknown>, onConfirmed: (attributes: Attributes) => void) {
    this.#send = send;
    this.#onConfirmed = onConfirmed;
  }

  set(changes: AttributeChanges): Promise<void> {
    if (typeof changes !== 'object' || !changes || !Object.values(changes).every((value) => typeof (value ?? '') === 'string')) {
      throw new StarlingError('invalid-call', 'setAttributes() (expected: an object whose values are strings, or null to remove one)');
    }
    return new Promise((settle) => this.#waiting.push({ changes: { ...changes }, settle }));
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
    const result = this.#send(attributes).then(() => {
      this.#confirmed = attributes;
      this.#onConfirmed(attributes);
    }, (error: StarlingError) => {
      if (error.code === 'timeout') {
        this.#confirmed ??= {}; // the call may have run, and has to be undone
      }
      throw error;
    }).finally(() => {
      this.#isSending = false;
      declarations.forget(['SetAttributes']);
    });
    result.catch(ignore);
    calls.forEach(({ settle }) => settle(result));
  }

  /** The call has ended. */
  reject(error: StarlingError): void {
    this.#waiting.splice(0).forEach(({ settle }) => settle(Promise.reject(error)));
  }
}
