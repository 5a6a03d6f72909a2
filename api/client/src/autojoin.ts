import { ignore } from './errors.js';
import type { Room, RoomOptions, StarlingError } from './index.js';
import { MAX_OFFLINE_MS } from './link.js';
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
  #failedMs = 0;
  /** The room's count when the last join was scheduled. A higher one means that the application has left. */
  #leaves = 0;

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
    this.#attempt = { credentials: credentialsOf(this.#options), hasToken: false };
    const token = readToken(this.#options);
    this.#attempt.hasToken = !!token;
    return token;
  };

  #joinWithNewCredentials(): void {
    const { state, error } = this.#room;
    const failure = error === this.#failure ? error : undefined;
    // The user may have walked away from an older refusal.
    const isRecent = Date.now() - this.#failedMs <= (this.#options.maxOfflineMs ?? MAX_OFFLINE_MS);
    if (!this.#isStarted || !this.#attempt || this.#room.leaves !== this.#leaves || (state === 'idle' && !failure)) {
      return;
    }
    if (!this.#attempt.hasToken && hasToken(this.#options)) {
      void this.#room.leave();
      this.#joinAfter(0);
    } else if ((failure?.code === 'token' || failure?.code === 'refused') && isRecent && this.#attempt.credentials !== credentialsOf(this.#options)) {
      this.#joinAfter(RETRY_MS);
    }
  }

  #joinAfter(delayMs: number): void {
    this.#attempt = undefined;
    this.#leaves = this.#room.leaves;
    this.#timer = setTimeout(() => this.#room.leaves === this.#leaves && this.#room.join({ token: this.#token }).catch((error: StarlingError) => {
      this.#failure = error;
      this.#failedMs = Date.now();
      this.#joinWithNewCredentials();
    }), delayMs);
  }
}
