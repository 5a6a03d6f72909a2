import { ignore } from './errors.js';
import type { Room, RoomOptions, StarlingError } from './index.js';
import { isSame } from './update.js';

/** A failure renders the component, and credentials that differ in each render must not flood the node. */
const RETRY_MS = 1000;

const readToken = ({ token = '' }: RoomOptions) => (typeof token === 'function' ? token() : token);
const credentialsOf = ({ token, authMetadata }: RoomOptions) => JSON.stringify([token, authMetadata]);

function hasToken(options: RoomOptions): boolean {
  try {
    const token = readToken(options);
    Promise.resolve(token).catch(ignore);
    return !!token;
  } catch {
    return false;
  }
}

/** Passes the options of each render to a room, and joins it. A call that has ended stays ended, so that no device goes live by itself. */
export class AutoJoin {
  readonly #room: Room;
  #options: RoomOptions;
  #isStarted = false;
  #timer: number | undefined;
  /** What the last connection attempt sent. Undefined while a join is scheduled. */
  #attempt: { credentials: string; hasToken: boolean } | undefined;
  #failure: StarlingError | undefined;

  constructor(room: Room, options: RoomOptions) {
    this.#room = room;
    this.#options = options;
  }

  start(): void {
    this.#isStarted = true;
    // Deferred, because StrictMode runs an effect, its cleanup and the effect again.
    this.#joinAfter(0);
  }

  stop(): void {
    this.#isStarted = false;
    clearTimeout(this.#timer);
    void this.#room.leave();
  }

  update(options: RoomOptions): void {
    const before = this.#options;
    this.#options = options;
    // First, because a new join takes the options that a running call would refuse.
    this.#joinWithNewCredentials();
    const names = Object.keys({ ...before, ...options }) as (keyof RoomOptions)[];
    this.#room.setOptions(Object.fromEntries(names.filter((name) => !isSame(before[name], options[name]))
      .map((name) => [name, name === 'token' ? this.#token : options[name]])));
  }

  readonly #token = () => {
    const token = readToken(this.#options);
    this.#attempt = { credentials: credentialsOf(this.#options), hasToken: !!token };
    return token;
  };

  #joinWithNewCredentials(): void {
    const { state, error } = this.#room;
    const failure = error === this.#failure ? error : undefined;
    if (!this.#isStarted || !this.#attempt || (state === 'idle' && !failure)) {
      return;
    }
    if (!this.#attempt.hasToken && hasToken(this.#options)) {
      void this.#room.leave();
      this.#joinAfter(0);
    } else if ((failure?.code === 'token' || failure?.code === 'refused') && this.#attempt.credentials !== credentialsOf(this.#options)) {
      this.#joinAfter(RETRY_MS);
    }
  }

  #joinAfter(delayMs: number): void {
    this.#attempt = undefined;
    this.#timer = setTimeout(() => this.#room.join({ token: this.#token }).catch((error: StarlingError) => {
      this.#failure = error;
      this.#joinWithNewCredentials();
    }), delayMs);
  }
}
