export type ErrorCode =
  | 'aborted' | 'invalid-call' | 'unsupported' | 'timeout' | 'not-connected' | 'not-permitted' | 'request-failed'
  | 'token' | 'unreachable' | 'refused' | 'removed' | 'disconnected' | 'offline' | 'encryption'
  | 'waiting-refused' | 'waiting-timeout' | 'waiting-full'
  | 'device-denied' | 'device-missing' | 'device-lost' | 'device-failed' | 'processor';

/** Every error of this package. */
export class StarlingError extends Error {
  override readonly name = 'StarlingError';
  readonly code: ErrorCode;
  /** The server's close reason, such as `CHANNEL-LOCKED`. */
  readonly reason: string | undefined;
  declare readonly cause?: unknown;

  constructor(code: ErrorCode, message: string, cause?: unknown, reason?: string) {
    super(message, { cause });
    this.code = code;
    this.reason = reason;
  }
}

export function wrap(code: ErrorCode, context: string, cause: unknown): StarlingError {
  return cause instanceof StarlingError ? cause : new StarlingError(code, `${context}: ${cause instanceof Error ? cause.message : cause}`, cause);
}

export const notConnected = () => new StarlingError('not-connected', "the room is not connected (expected: the state 'connected')");

export const viewerError = (what: string) => new StarlingError('not-permitted', `the role recvonly cannot send ${what} (expected: sendrecv or sendonly)`);

export function deviceError(source: string, cause: unknown): StarlingError {
  if (!navigator.mediaDevices) {
    return new StarlingError('unsupported', `this page cannot use the ${source} (expected: https or a loopback address)`);
  }
  switch ((cause as Error).name) {
    case 'NotAllowedError':
      return new StarlingError('device-denied', `access to the ${source} was denied: allow it in the browser`, cause);
    case 'NotFoundError':
    case 'OverconstrainedError':
      return new StarlingError('device-missing', `no ${source} was found: connect one`, cause);
    default:
      return wrap('device-failed', `the ${source} did not start`, cause);
  }
}

/** For a rejection that is reported elsewhere, or that only says that the connection has ended. */
export const ignore = () => {};
